#!/usr/bin/env python3
"""Robust aggregators keep their digits: test_outliers.py [N [FIRST]] tries N tables (100) on all aggregators.

An outlier moves from 10^9 to 10^15 times the honest values, beside up to two smaller ones. No number of the result may
change by more than the range of the honest values. The variable SYNOD names the program."""
import collections
import json
import math
import os
import random
import subprocess
import sys

# These rules follow an outlier by their own definition. The means ignore its size, and `foolsgold` judges only
# directions. The weights of `crh` are logarithms of shares of the total loss, which the largest outlier sets.
UNBOUNDED = {"mean", "weighted-mean", "inverse-variance", "foolsgold", "crh"}


def synod(*words, table=None):
    return subprocess.run([os.environ["SYNOD"], *words], input=table, capture_output=True, text=True, check=False)


def aggregate(rule, options, rows):
    """None: the rule does not take such a table, or leaves it undecided."""
    table = [[f"x{k}" for k in range(len(rows[0]))]] + rows
    if rule == "pyth":
        table = [table[0] + ["sd"]] + [row + [rows[0][0] / 100] for row in rows]
    done = synod("eval", rule, "-", *options, table="".join(",".join(map(str, row)) + "\n" for row in table))
    assert done.returncode in (0, 2), done.stderr
    if done.returncode == 2 or done.stdout.startswith("undecided"):
        return None
    return [float(word) for word in done.stdout.splitlines()[0].split(",")]


def try_case(case, rules):
    """Yields each rule that takes the table, and whether it keeps the law."""
    rng = random.Random(case)
    dims, size, n_faulty = [1, 3, 1, 20][case % 4], 10 ** rng.uniform(-2, 3), rng.randint(1, 3)

    def row(factor):
        return [factor * size * rng.gauss(1, 0.05) for _ in range(dims)]

    honest = [row(1) for _ in range(3 * n_faulty + rng.randint(3, 6))]
    if case % 3 == 2:  # rounded, with repeated rows
        step = 2.0 ** round(math.log2(size / 40))
        honest = [[round(x / step) * step for x in own] for own in honest]
        honest += [rng.choice(honest)] * 2
        rules = [rule for rule in rules if rule != "dawid-skene"]  # it takes these values for classes, without sizes
    rows = honest + [row(rng.choice([-1, 1]) * 10 ** rng.uniform(1, 5)) for _ in range(n_faulty - 1)]
    outlier, place = row(rng.choice([-1, 1])), rng.randint(1, len(rows))
    options = ["--faulty", str(n_faulty), *rng.choice([[], [], ["--set", "before=nnm"], ["--set", "before=arc"]])]
    for rule in rules:
        own = options + (["--set", "trusted=0"] if rule == "fltrust" else [])
        near, far = (aggregate(rule, own, rows[:place] + [[factor * x for x in outlier]] + rows[place:])
                     for factor in (1e9, 1e15))
        if near is not None:
            holds = all(abs(a - b) <= max(column) - min(column) for a, b, column in zip(near, far, zip(*honest)))
            if not holds:
                print(f"case {case}: {rule} {' '.join(own)} moves from {near[:3]} to {far[:3]}", flush=True)
            yield rule, holds


def main(n=100, first=0):
    rules = {entry["name"] for entry in json.loads(synod("list", "aggregators", "--json").stdout)["aggregators"]}
    results = [result for case in range(first, first + n) for result in try_case(case, sorted(rules - UNBOUNDED))]
    tried, n_failed = collections.Counter(rule for rule, _ in results), sum(not holds for _, holds in results)
    print(f"{n_failed} of {len(results)} results of {len(tried)} aggregators moved too far.")
    print("These take none of the tables:", ", ".join(sorted(rules - UNBOUNDED - set(tried))))
    return n_failed > 0 or not results


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
