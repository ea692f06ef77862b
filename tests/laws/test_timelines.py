#!/usr/bin/env python3
"""No figure over time shows the effect of a crash before the crash: test_timelines.py [CASES [FIRST]]

Each figure has two curves from the same seeds. One has the crash early, and the other near the end.
The law follows both as gnuplot draws them. If the crash lies within a step, only this step may begin before it."""
import collections
import json
import math
import random
import re
import sys

from studies import Study

END_S = 12
COLUMNS = ["accepted_per_s", "outstanding", "latency_mean_s", "mae", "arrived"]
REGULAR = {"kind": "regular", "rate": "10 /s"}
SETTINGS = {
    "series": {"workload": {"kind": "readings", "arrivals": REGULAR}},
    "readings": {"workload": {"kind": "readings", "data": {"kind": "walk", "every": "250 ms", "noise": 0.3}}},
    "reputation": {"workload": {"kind": "jobs", "workers": 6, "arrivals": REGULAR}},
    "strategies": {"workload": {"kind": "dimweight", "arrivals": REGULAR}, "predictor": "oracle", "scorer": "mad",
                   "rewards": {"kind": "proportional", "sessions": 30, "epochs": 1},
                   "attacks": [{"kind": "choose", "nodes": [3], "every": 3}]},
}
seen = collections.Counter()


def drawn_lines(study):
    """The corners of each line in the order of the script. A row without a value, or an empty line, gives None."""
    blocks = (study.path / "f.dat").read_text().split("\n\n\n")
    lines = []
    for block, style in re.findall(r"index (\d+) using 1:2 with (lines|steps) ls", (study.path / "f.gp").read_text()):
        corners = []
        for row in blocks[int(block)].split("\n")[1:]:
            x, y = map(float, row.split()[:2]) if row else (0, math.nan)
            if style == "steps" and corners and corners[-1]:
                corners.append((x, corners[-1][1]))
            corners.append(None if math.isnan(y) else (x, y))
        lines.append([(a, b) for a, b in zip(corners, corners[1:]) if a and b and a[0] < b[0]])
    return lines


def height(line, x):
    return next((y0 + (y1 - y0) * (x - x0) / (x1 - x0) for (x0, y0), (x1, y1) in line if x0 <= x < x1), None)


def first_difference(a, b):
    for x in (step / 100 + 0.003 for step in range(100 * END_S)):
        y, z = height(a, x), height(b, x)
        if (y is None) != (z is None) or (y is not None and not math.isclose(y, z, rel_tol=1e-6, abs_tol=1e-9)):
            return x
    return math.inf


def check(case):
    rng = random.Random(case)
    kind = list(SETTINGS)[case % len(SETTINGS)]
    window_ms = rng.choice([250, 500, 1000, 2000])
    crash_ms = window_ms * rng.randint(3000 // window_ms + 1, 6000 // window_ms) + rng.choice([0, 0, 130])
    scenario = {"seed": case, "validators": 4, "protocol": rng.choice(["raft", "pbft"]),
                "network": {"latency": "2 ms"}, "stop": {"time": f"{END_S} s"}, "record": [kind],
                "series": {"window": f"{window_ms} ms"},
                "faults": [{"kind": "crash", "nodes": [0, 1], "lasts": "2 s"}],
                "sweep": {"faults.0.from": [f"{crash_ms} ms", "10 s"]}, **SETTINGS[kind]}
    study = Study(scenario)
    options = ["--kpi", rng.choice(COLUMNS)] if kind == "series" and rng.random() < 0.5 else []
    study.call("plot", "s.h5", "--kind", kind, "--by", "faults.0.from", *options, "-o", "f.svg")
    lines = drawn_lines(study)
    half = len(lines) // 2
    pairs = zip(lines[:half], lines[half:]) if kind == "readings" else zip(lines[::2], lines[1::2])
    for early, late in pairs:
        allowed_s = crash_ms / 1000
        if kind == "series":
            allowed_s = crash_ms // window_ms * window_ms / 1000
        elif kind == "strategies":
            allowed_s = min([x0 for (x0, y0), (x1, y1) in late if x0 <= allowed_s < x1 and y0 == y1] + [allowed_s])
        at_s = first_difference(early, late)
        assert at_s >= allowed_s, f"case {case}: `{kind}` shows the crash at {at_s:.2f} s: {json.dumps(scenario)}"
        seen[kind] += at_s < 8
    return study


if __name__ == "__main__":
    n_cases, first = (list(map(int, sys.argv[1:])) + [400, 0][len(sys.argv) - 1:])[:2]
    for number in range(first, first + n_cases):
        last = check(number)
    # The axis of `survival` is a duration. `seats` has no windows, and cli/member_outputs checks its exact times.
    # `errors` has the windows of `series`.
    over_time = re.findall(r"^  (\S+) .*(?:over time|time windows)", last.call("plot", "--list"), re.MULTILINE)
    assert set(over_time) == {*SETTINGS, "survival", "seats", "errors"}, over_time
    print("curves that show the crash:", dict(seen))
    assert n_cases < 16 or all(seen[kind] for kind in SETTINGS)
