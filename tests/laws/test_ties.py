#!/usr/bin/env python3
"""Ties are no special case: test_ties.py [N [FIRST]] tries N tables (1,000) with rounded values and repeated rows.

If all values change their sign, so does each aggregate. No row, and no point that Weiszfeld's method finds, has a
smaller total distance than the geometric median. Some rules also break the ties of decimal fractions like those of
whole numbers. The variable SYNOD names the program.

Several aggregators prefer the prediction that arrived first. `krum`, `multi-krum` and `bulyan` do so if two
predictions have the same score. As in Flower, Bulyan always computes a score from at least one neighbour.
`mean-around-median` and `bulyan` do so if two values are equally far from the median, and `monna` and `before: nnm`
if two predictions are equally far from the centre. `mda` does so if two subsets have the same diameter, and `dnc`
if two predictions are equally far along the direction of the largest variance, although rounding errors settle some
of these ties.

Negating all predictions normally negates the aggregate. The exceptions are `chainlink`, `majority`, `pyth`,
`select`, `weighted-majority` and `yuma`, whose definitions are asymmetric. For example, `chainlink` takes the upper
of two middle values."""
import collections
import json
import math
import random
import sys

from test_outliers import synod

# These rules have a direction by their own definition.
DIRECTED = {
    "chainlink": "takes the upper of two middle values",
    "pyth": "rounds the price of whole numbers down",
    "select": "takes every f-th value from the lowest one on",
    "weighted-majority": "takes the lower of two middle winners",
    "yuma": "takes weights, and clips them only from above",
}
# A bin of `majority` includes only its lower edge, so no value may lie on an edge.
OPTIONS = {"fltrust": ["--set", "trusted=0"], "majority": ["--set", "bin=0.05", "--set", "ties=first"]}
WITH_DECIMAL_TIES = ["mda", "mean-around-median", "monna"]
DNC_SHARE = 0.05  # of the tables, in which rounding may settle a tie between projections


def draw(rng):
    """Returns rows, and the number of attackers that the rules expect."""
    n, dims = rng.randint(5, 13), rng.choice([1, 1, 1, 2, 3, 6, 14, 30])
    centre, noise, scale = rng.choice([0, 20]), rng.choice([0.7, 1.5, 4]), rng.choice([1, 1, 4, 10])
    rows = [[round(rng.gauss(centre, noise)) / scale for _ in range(dims)] for _ in range(n - rng.randint(1, n // 2))]
    if rng.random() < 0.3:
        rows[0] = [1000] + [0] * (dims - 1)
    while len(rows) < n:
        rows.append(rng.choice([rows[-1], rng.choice(rows)]))
    rng.shuffle(rows)
    return rows, rng.randint(1, (n - 1) // 3)


def aggregate(rule, rows, n_faulty):
    """None: the rule does not take such a table, or leaves it undecided."""
    table = [[f"x{k}" for k in range(len(rows[0]))]] + rows
    options = ["--faulty", str(n_faulty)] + OPTIONS.get(rule, [])
    done = synod("eval", rule, "-", *options, table="".join(",".join(map(str, row)) + "\n" for row in table))
    assert done.returncode in (0, 2), done.stderr
    if done.returncode == 2 or done.stdout.startswith("undecided"):
        return None
    return [float(word) for word in done.stdout.splitlines()[0].split(",")]


def total_distance(point, rows):
    return math.fsum(math.dist(point, row) for row in rows)


def weiszfeld(rows):
    columns = list(zip(*rows))
    point = [sum(column) / len(rows) for column in columns]
    for _ in range(200):
        weights = [1 / max(math.dist(point, row), 1e-13) for row in rows]
        point = [sum(w * x for w, x in zip(weights, column)) / sum(weights) for column in columns]
    return point


def fault_of(rule, rows, plain, mirrored):
    """An empty text: the results keep the law."""
    if plain is None or mirrored is None:
        return "answers for only one sign"
    if not all(abs(a + b) <= 1e-7 for a, b in zip(plain, mirrored)):
        return f"gives {plain[:3]}, but {mirrored[:3]} for the negated rows"
    if rule == "geometric-median":
        least = min(total_distance(point, rows) for point in [*rows, weiszfeld(rows)])
        if total_distance(plain, rows) > least * (1 + 1e-12):
            return f"has the total distance {total_distance(plain, rows)}, but {least} is possible"
    return ""


def main(n=1000, first=0):
    rules = {entry["name"] for entry in json.loads(synod("list", "aggregators", "--json").stdout)["aggregators"]}
    rules -= set(DIRECTED)
    tried, failed = collections.Counter(), collections.Counter()
    for case in range(first, first + n):
        rows, n_faulty = draw(random.Random(case))
        for rule in sorted(rules):
            plain, mirrored = (aggregate(rule, [[sign * x for x in row] for row in rows], n_faulty) for sign in (1, -1))
            if plain is None and mirrored is None:
                continue
            tried[rule] += 1
            fault = fault_of(rule, rows, plain, mirrored)
            if not fault and rule in WITH_DECIMAL_TIES:
                tenths = aggregate(rule, [[round(x / 10 + 18.1, 3) for x in row] for row in rows], n_faulty)
                if not all(abs(a / 10 + 18.1 - b) <= 1e-7 for a, b in zip(plain, tenths)):
                    fault = f"gives {plain[:3]}, but {tenths[:3]} for a tenth of the rows plus 18.1"
            if fault:
                failed[rule] += 1
                print(f"case {case}: {rule} {fault}", flush=True)
    print(f"{sum(failed.values())} of {sum(tried.values())} results of {len(tried)} aggregators broke the law.",
          *(f"{rule}: {count}." for rule, count in sorted(failed.items())))
    print("These take none of the tables:", ", ".join(sorted(rules - set(tried))))
    for rule, reason in DIRECTED.items():
        print(f"The rule `{rule}` is directed, since it {reason}.")
    return bool(set(failed) - {"dnc"}) or failed["dnc"] > math.ceil(DNC_SHARE * n) or tried["geometric-median"] < n


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
