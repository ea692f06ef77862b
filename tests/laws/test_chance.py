#!/usr/bin/env python3
"""The law of chance: `effect --defaults` reports a change in at most a tenth of the studies where no default matters.

The validators have equal sensors, and each item waits for its quorum. The protocols' timers then decide which reports
arrive first after a loss, but not the distribution of the error. Each claim lies near its bound.

Usage: test_chance.py [N [FIRST]]. $SYNOD is the program. With fewer than 100 studies, the bound allows for chance."""
import json
import math
import os
import random
import subprocess
import sys
import tempfile


def draw(case):
    rng = random.Random(case)
    return {"seed": case, "validators": 4, "replications": rng.choice([3, 5, 10]),
            "network": {"latency": {"kind": "lognormal", "median": "20 ms", "sigma": .5}, "loss": .1},
            "workload": {"kind": "readings", "data": {"kind": "walk", "noise": 1, "every": "200 ms"}, "quorum": 2,
                         "deadline": "1000 s"},
            "aggregator": "mean", "stop": {"items": rng.choice([5, 15])}, "sweep": {"protocol": ["raft", "pbft"]},
            "claims": [{"says": "The error is small.", "that": "mae < 0.75"}]}


def main(n=100, first=0):
    n_changed = 0
    for case in range(first, first + n):
        with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
            json.dump(draw(case), file)
            file.flush()
            said = subprocess.run([os.environ["SYNOD"], "effect", file.name, "--defaults", "--strict", "--kpi",
                                   "mae,rmse", "-q", "-j1"], capture_output=True, text=True, check=False)
        assert said.returncode in (0, 1) and "Not varied" in said.stdout and "is repeated with" in said.stdout, said
        n_changed += "No value that was tried has" not in said.stdout
    print(f"{n_changed} of {n} studies have a change by chance")
    return n_changed > n / 10 + (2 * math.sqrt(n * .09) if n < 100 else 0)


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
