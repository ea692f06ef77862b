#!/usr/bin/env python3
"""The law of units: test_units.py [N [FIRST]]

Each aggregator keeps its defaults, alone and after each step of `before`. If another unit of the data changes the
relative error, scaling a default that the setup names must restore it.
"""
import json
import math
import os
import random
import re
import subprocess
import sys

from studies import Study, cases

SDS = [f"sd_{source}" for source in "abcdefghijk"]
OF_EXCHANGES = ("clipped-gossip", "balance")


def error_and_named(rows, factor, aggregator, vector):
    scaled = [[*"abcdefghijk", "truth", *SDS], *([factor * value for value in row + [2] * 11] for row in rows)]
    protocol = "exchange" if aggregator["kind"] in OF_EXCHANGES else "central"
    study = Study({"protocol": protocol, "aggregator": aggregator,
                   "workload": {"kind": "readings", "data": "t.csv", "quorum": "n", **(vector or {"sd": SDS})}},
                  {"t.csv": scaled})
    named = re.findall(r"^summary\.values\.aggregator\.(?!faulty|count)(\w+)\t(\d[\d.e+-]*)\t",
                       study.call("show", "s.h5", "--settings"), re.MULTILINE)
    return study.table()[0]["mae"] / factor, named


def obeys(rng, aggregator, vector):
    truths = [rng.uniform(5, 50) for _ in range(24)]
    rows = [[*(rng.gauss(truth + 9 * (i < 2), 2) for i in range(11)), truth] for truth in truths]
    error, named = error_and_named(rows, 1, aggregator, vector)
    for factor in 1 / 1024, 1024:
        restored = {**aggregator, **{key: factor * float(value) for key, value in named}}
        other = error_and_named(rows, factor, restored, vector)[0]
        if not math.isclose(error, other, rel_tol=1e-4):
            print(f"{restored} has the relative error {other:.6g} instead of {error:.6g} at the factor {factor:.3g}")
            return False
    return True


def main():
    listed = json.loads(subprocess.check_output([os.environ["SYNOD"], "list", "aggregators", "--json"]))["aggregators"]
    # The first two are the user's own, the next two need gradients or classes, and `yuma` gives shares without a unit.
    others = ("lua", "external", "fltrust", "dawid-skene", "yuma", "bulyan", "grouped")
    kinds = [entry["name"] for entry in listed if entry["name"] not in others]
    rules = [({"kind": kind}, {"vector": 3} if kind == "foolsgold" else {}) for kind in kinds]
    rules += [({"kind": "bulyan", "faulty": 2}, {}), ({"kind": "grouped", "count": 3}, {})]
    rules += [({"kind": "mean", "before": step}, {}) for step in ("nnm", "bucketing", "clipping", "arc")]
    results = [obeys(random.Random(case), *rule) for case in cases(10) for rule in rules]
    print(f"{sum(results)} of {len(results)} cases keep their relative error.")
    return int(not all(results))


if __name__ == "__main__":
    sys.exit(main())
