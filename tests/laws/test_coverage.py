#!/usr/bin/env python3
"""The law of coverage: test_coverage.py [N [FIRST]]

On an unshuffled table, at least 85 % of the printed intervals of `mae` cover the mean over all ways to deal the
training rows. NumPy estimates this mean with its own generator. No validator learns from a later row.
"""
import re
import sys

from studies import Study, cases

try:
    import numpy
except ImportError:
    print("NOT TRIED, for want of NumPy")
    sys.exit(77)

DEALS = 1000


def expected_error(rng, x, y, n):
    """Each of n validators fits a line to its share of the first half. Their median predicts the second half."""
    half = len(x) // 2
    orders = numpy.argsort(rng.random((DEALS, half)))
    predictions = []
    for share in numpy.array_split(orders, n, axis=1):
        centre, level = x[share].mean(axis=1, keepdims=True), y[share].mean(axis=1, keepdims=True)
        slope = ((x[share] - centre) * y[share]).sum(axis=1) / ((x[share] - centre) ** 2).sum(axis=1)
        predictions.append(level + slope[:, None] * (x[half:] - centre))
    return abs(numpy.median(predictions, axis=0) - y[half:]).mean()


def covers(case):
    rng = numpy.random.default_rng(case)
    n, half = int(rng.integers(3, 9)), rng.integers(80, 140)
    x = rng.normal(size=2 * half) + rng.choice([0, 0.05]) * numpy.arange(2 * half)
    y = rng.normal() * x + rng.normal() * numpy.sin(x) + rng.normal(size=2 * half)
    study = Study({"seed": case, "validators": n, "protocol": {"kind": "none", "replicas": "one"},
                   "aggregator": "median", "predictor": "linear", "replications": 20, "record": ["training"],
                   "workload": {"kind": "readings", "data": "t.csv", "target": "y", "quorum": "n"}},
                  {"t.csv": ["xy", *zip(x, y)]})
    assert {row["truth"] for row in study.table("training")} == set(y[:half]), "a model learns from a later row"
    interval = re.search(r"([\d.]+) ±([\d.]+)", study.call("show", "s.h5", "--kpi", "mae"))
    return interval is not None and abs(float(interval[1]) - expected_error(rng, x, y, n)) <= float(interval[2])


if __name__ == "__main__":
    results = [covers(case) for case in cases(100)]
    print(f"{sum(results)} of {len(results)} intervals cover the mean.")
    sys.exit(int(sum(results) < 0.85 * len(results)))
