#!/usr/bin/env python3
"""A training with repeated crashes ends by itself: test_endings.py [CASES [FIRST]]

A stated number of `rounds` removes the time limit. A stalled run waits for a hundred liveness bounds while crashes
go on, which takes up to about a million events. The limits here are several times as high.

Each third training also runs without its crashes. If it then completes, it also does with a cost of the aggregator.
PBFT stands in for `none` there, whose validators can strand each other by chance after any change of the times.
"""
import collections
import json
import os
import random
import subprocess
import sys
import tempfile

PROTOCOLS = ["none"] * 6 + ["pbft", "raft", "central", "hotstuff", "tendermint", "qbft", "jolteon", "mysticeti"]


def draw(rng):
    n = rng.choice([3, 4, 4, 5, 7])
    options = {"staleness": rng.choice([0, 0, 2, 20]), "patience": rng.choice([1, 1, 3]), "quorum": rng.randint(1, n),
               "lookahead": rng.choice([0, 8, 100]), "store": {"availability": .8}}
    workload = {key: value for key, value in options.items() if rng.random() < .4}
    other = rng.choice([{}] * 5 + [{"sessions": 2}, {"pause_at": "2 s", "resume_at": "5 s"},
                                   {"committee": {"kind": "random", "size": 1, "keep": 1}},
                                   {"population": 8, "cohort": 3}])
    if "population" in other or "committee" in other:
        workload.pop("quorum", None)
    crash = {"kind": "crash", "nodes": sorted(rng.sample(range(n), rng.choice([n, n, rng.randint(1, n)]))),
             "every": f"{rng.choice([1, 3, 10])} s", "lasts": f"{rng.choice([100, 1000, 3000])} ms",
             **rng.choice([{}, {}, {"at_once": n}])}
    return {"seed": rng.randrange(10**6), "validators": n, "protocol": rng.choice(PROTOCOLS), "faults": [crash],
            "network": {"latency": rng.choice(["20 ms", {"kind": "lognormal", "median": "20 ms", "sigma": .5}])},
            "workload": {"kind": "fltrain", "data": "synthetic", "rows": 30, "features": 1, "classes": 2,
                         "rounds": rng.choice([20, 60]), "compute": f"{rng.choice([0, 100, 700])} ms",
                         **workload, **other},
            "aggregator": "mean"}


def verdict_of(drawn):
    with open("s.yaml", "w") as file:
        json.dump({**drawn, "stop": {"events": 5_000_000, "memory": "512 MiB"}}, file)
    done = subprocess.run([os.environ["SYNOD"], "run", "s.yaml", "-q", "-j1", "--json"], capture_output=True,
                          text=True, check=False)
    if done.returncode != 0:
        return f"failed: {done.stderr}"
    (verdict,) = json.loads(done.stdout)["rows"][0]["verdicts"]
    return verdict


def verdict_with_cost(drawn, rng):
    """Returns the verdict and the scenario. A training that fails without the cost counts as completed."""
    free = drawn | {"faults": [], "protocol": "pbft" if drawn["protocol"] == "none" else drawn["protocol"]}
    priced = free | {"aggregator": {"kind": "mean", "cost": f"{rng.choice([1, 50, 400])} ms"}}
    verdict = verdict_of(priced)
    is_due_to_cost = verdict != "completed" and verdict_of(free) == "completed"
    return f"{verdict} because of a cost" if is_due_to_cost else "completed", priced


if __name__ == "__main__":
    n_cases = int(sys.argv[1]) if len(sys.argv) > 1 else 2000
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    verdicts = collections.Counter()
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        for case in range(first, first + n_cases):
            scenario = draw(random.Random(case))
            verdict = verdict_of(scenario)
            if case % 3 == 0 and verdict in ("completed", "stalled"):
                priced_verdict, priced = verdict_with_cost(scenario, random.Random(case + .5))
                if priced_verdict != "completed":
                    verdict, scenario = priced_verdict, priced
            verdicts[verdict.split(":")[0]] += 1
            if verdict not in ("completed", "stalled"):
                print(f"case {case}: {verdict}\n{json.dumps(scenario)}", flush=True)
    print(f"The verdicts of {n_cases} trainings: {dict(verdicts.most_common())}")
    sys.exit(verdicts["completed"] + verdicts["stalled"] < n_cases)
