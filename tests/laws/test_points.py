#!/usr/bin/env python3
"""Each point of a sweep has the numbers of its scenario run alone, although no scenario sets `stop`.

A sweep is refused if, and only if, its points with a timed fault have different lengths.

usage: test_points.py [N [FIRST]]
"""
import copy
import itertools
import json
import os
import random
import subprocess
import sys

from studies import Study, cases, draw_between

KPIS = ["digest", "verdict", "items", "simulated_s", "throughput_per_s", "latency_p99_s", "messages", "availability"]


def draw(rng, case):
    crash = [{"kind": "crash", "nodes": [rng.randrange(3)], "from": f"{rng.choice([2, 7, 40])} s"}]
    choices = {
        "protocol": ["raft", "pbft", "none", "hotstuff", "tendermint", {"kind": "authority", "interval": "2 s"}],
        "validators": [4, 5, 7],
        "network.latency": ["15 ms", "90 ms", "700 ms", {"kind": "pareto", "min": "10 ms", "shape": 1.5}],
        "network.loss": [0, 0.01],
        "workload.arrivals": [f"{draw_between(rng, low, 2 * low)} /s" for low in (3, 10, 25)],
        "faults": [[], crash, [{"kind": "slow-link", "delay": "20 ms"}]]}
    scenario = {"seed": case, "network": {}, "workload": {"kind": rng.choice(["requests", "kv", "dimweight"])}}
    swept = rng.sample(sorted(choices), 2)
    scenario = at_point(scenario, {key: rng.choice(values) for key, values in choices.items() if key not in swept})
    return scenario, {key: rng.sample(choices[key], 2) for key in swept}


def at_point(scenario, values):
    point = copy.deepcopy(scenario)
    for key, value in values.items():
        parent, _, name = key.rpartition(".")
        (point[parent] if parent else point)[name] = value
    return point


def checked(scenario):
    done = subprocess.run([os.environ["SYNOD"], "check", "-", "--json"], input=json.dumps(scenario), text=True,
                          capture_output=True)
    return json.loads(done.stdout)


def failure_of(case):
    scenario, sweep = draw(random.Random(case), case)
    points = [at_point(scenario, dict(zip(sweep, values))) for values in itertools.product(*sweep.values())]
    whole = scenario | {"sweep": sweep}
    lengths = {checked(point)["settings"]["stop"]["arrivals"] for point in points
               if any("from" in fault for fault in point["faults"])}
    codes = [error["code"] for error in checked(whole)["errors"]]
    if codes != (["unequal_lengths"] if len(lengths) > 1 else []):
        return f"the lengths are {lengths}, and the errors {codes}", whole
    if codes:
        return None
    for run, point in zip(Study(whole).table(), points, strict=True):
        alone, = Study(point).table()
        differing = [kpi for kpi in KPIS if str(run[kpi]) != str(alone[kpi])]
        if differing:
            return f"point {run['point']:.0f} differs in {differing}", whole
    return None


def main():
    failures = {case: failure_of(case) for case in cases(100)}
    for case, failure in failures.items():
        if failure:
            print(f"case {case}: {failure[0]}\n  {json.dumps(failure[1])}")
    n_failed = sum(map(bool, failures.values()))
    print(f"{len(failures) - n_failed} passed, {n_failed} failed")
    sys.exit(n_failed > 0)


if __name__ == "__main__":
    main()
