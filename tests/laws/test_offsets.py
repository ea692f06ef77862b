#!/usr/bin/env python3
"""The law that a generated attack does harm: `targeted` of `synod new --data` never lowers the median's error.

Each table has at least 70 % of its reports on one side of the truth. An offset towards the other side would correct
this bias. The tables alternate between the comparison of aggregators and the study of consensus.

Models of a series have a bias too. Each case also draws a series whose trend is at least three times its noise. The
attack may lower the error by over 1 % in at most 3 % of these. Their rows are in either order, and a few dates are
empty. The study must have the error of the same series in the order of time, without these rows."""
import csv
import datetime
import os
import random
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

from studies import cases, draw_between


def draw_rows(rng):
    """Rows with the reports and, last, the truth."""
    while True:
        scale, side = draw_between(rng, .01, 100), rng.choice([-1, 1])
        bias, shared_sd = side * rng.uniform(.3, 3), rng.choice([0, 0, 1, 2])
        sources = [(bias + rng.gauss(0, .5), draw_between(rng, .3, 2)) for _ in range(rng.randint(4, 10))]
        rows = []
        for _ in range(rng.randint(20, 40)):
            truth, shared = rng.gauss(50, 10), rng.gauss(0, shared_sd)
            reports = [truth + shared + rng.gauss(mean, sd) for mean, sd in sources]
            rows.append([round(scale * x, 6) for x in reports + [truth]])
        if statistics.mean(side * (x - row[-1]) > 0 for row in rows for x in row[:-1]) >= .7:
            return rows


def draw_series(rng):
    """Rows with a date, two features and the target, in the order of time."""
    n, noise, first = rng.randint(80, 200), draw_between(rng, .1, 10), datetime.date(2001, 1, 1)
    trend, weights = rng.choice([-1, 1]) * rng.uniform(3, 12) * noise, [rng.gauss(0, noise) for _ in range(2)]
    level, rows = rng.choice([0, 30]) * noise, []
    for i in range(n):
        xs = [round(rng.gauss(0, 1), 3) for _ in weights]
        target = level + trend * i / n + sum(x * w for x, w in zip(xs, weights)) + rng.gauss(0, noise)
        rows.append([first + datetime.timedelta(days=i), *xs, round(target, 4)])
    return rows


def errors(header, rows, like_consensus=False):
    """The median's mean errors without attackers, and with each number of them."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "t.csv").write_text("".join(",".join(map(str, row)) + "\n" for row in [header] + rows))
        return errors_in(folder, header[-1], like_consensus)


def errors_in(folder, role, like_consensus):
    def synod(*words):
        done = subprocess.run([os.environ["SYNOD"], *words], cwd=folder, capture_output=True, text=True)
        assert done.returncode == 0, done.stderr
        return done.stdout

    synod("new", "s", "--data", "t.csv", "--" + role, role, *(["--like", "consensus"] if like_consensus else []))
    only = ["aggregator=median"]
    if like_consensus:
        scenario = Path(folder, "s.yaml")
        scenario.write_text(scenario.read_text().partition("\nzip:")[0])  # without the cases and their claims
        only += ["protocol=none", "attacks.1.nodes=[]"]
    sets = [word for key in only + ["replications=3"] for word in ("--set", key)]
    synod("run", "s.yaml", *sets, "-q", "-j", "1", "--no-table", "-o", "s.h5")
    found = {}
    for run in csv.DictReader(synod("show", "s.h5", "--csv").splitlines()):
        found.setdefault(run["attacks.0.count" if like_consensus else "attacks"], []).append(float(run["mae"]))
    clean, *attacked = [statistics.mean(values) for attack, values in found.items()
                        if "random" not in attack and "gradient" not in attack]
    assert attacked
    return clean, attacked


def ratio_on_series(case):
    rng = random.Random(f"series {case}")
    header, rows = ["date", "x", "z", "target"], draw_series(rng)
    empty = rng.sample(range(len(rows)), rng.choice([0, 1, 4]))
    saved = [[["", "NaT"][case % 2] if i in empty else row[0], *row[1:]] for i, row in enumerate(rows)]
    clean, (attacked,) = errors(header, saved[::rng.choice([1, -1])])
    expected, _ = errors(header, [row for i, row in enumerate(rows) if i not in empty])
    assert clean == expected, f"series {case}: the error is {clean}, but {expected} for the tidy table"
    if attacked < .99 * clean:
        print(f"series {case}: the attack lowers the median's error from {clean:.4g} to {attacked:.4g}")
    return attacked / clean


def main():
    ratios = []
    for case in cases(100):
        rows = draw_rows(random.Random(case))
        header = [f"s{i}" for i in range(len(rows[0]) - 1)] + ["truth"]
        clean, attacked = errors(header, rows, like_consensus=case % 2 == 1)
        expected = statistics.mean(abs(statistics.median(row[:-1]) - row[-1]) for row in rows)
        assert abs(clean / expected - 1) < 1e-6, f"case {case}: the error without attackers is {clean}, not {expected}"
        ratios.append(min(attacked) / expected)
        if ratios[-1] < 1:
            print(f"case {case}: the attack lowers the median's error from {expected:.4g} to {min(attacked):.4g}")
    print(f"{len(ratios)} tables: the attack multiplies the median's error by at least {min(ratios):.3f}")
    n_helped = sum(ratio_on_series(case) < .99 for case in cases(100))
    print(f"{len(ratios)} series: the attack lowers the median's error by over 1 % in {n_helped}")
    return min(ratios) < 1 or n_helped > .03 * len(ratios)


if __name__ == "__main__":
    sys.exit(main())
