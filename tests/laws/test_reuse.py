#!/usr/bin/env python3
"""The reuse of a training's memory changes no result: test_reuse.py [CASES [FIRST]]

A run that records its gradients keeps all of them and all models, and so gives the right numbers. Long and uneven
delays let validators read old rounds as late as possible.
"""
import json
import os
import random
import subprocess
import sys
import tempfile


def draw_fault(rng, n):
    node, delay = [rng.randrange(n)], f"{rng.choice([30, 200, 900, 2500])} ms"
    fault = rng.choice([{"kind": kind, "nodes": node} for kind in ("crash", "crash", "crash", "pause", "isolate")] + [
        {"kind": "loss", "probability": 0.01},
        {"kind": "duplicate", "probability": 1, "delay": delay},
        {"kind": "reorder", "probability": 0.05, "delay": delay},
        {"kind": "rule", "action": "hold", "to_nodes": node},
        {"kind": "rule", "action": "delay", "delay": delay, rng.choice(["to_nodes", "from_nodes"]): node}])
    return {**fault, "from": f"{rng.randrange(800)} ms", "lasts": f"{rng.choice([5, 300, 1000, 3000])} ms"}


def scenario(n, sigma, workload, **keys):
    return {"validators": n, "protocol": "none", "replications": 4,
            "network": {"latency": {"kind": "lognormal", "median": "20 ms", "sigma": sigma}},
            "workload": {"kind": "fltrain", "data": "synthetic", "rows": 50, "features": 2, "minibatch": 1,
                         "rounds": 40, **workload}, **keys}


def draw(rng):
    n = rng.choice([4, 4, 5, 7, 10])
    options = {"staleness": rng.choice([0, 2, 3, 20]), "patience": rng.choice([1, 2]), "epoch": "100 ms",
               "precision": "single", "reputation": True, "lookahead": rng.choice([0, 1, 8, 100]),
               "stale_power": 1, "compute": [f"{rng.choice([0, 10, 60, 400])} ms" for _ in range(n)]}
    workload = {key: value for key, value in options.items() if rng.random() < 0.4}
    workload.update(rng.choice([{}, {}, {"quorum": rng.randint(1, n)},
                                {"committee": {"kind": "random", "size": 1, "keep": 1}}]))
    attacks = rng.choice([[], [], [], [{"kind": "sign-flip", "count": 1}], [{"kind": "equivocate", "nodes": [0]}],
                          [{"kind": "sign-flip", "nodes": [0], "heard_by": [1]}]])
    if not attacks and rng.random() < 0.2:
        workload = {"population": 12, "cohort": 5}
    return scenario(n, rng.choice([0.1, 0.5, 1, 1.5]), workload, seed=rng.randrange(10**6), attacks=attacks,
                    protocol=rng.choice(["none"] * 5 + ["pbft", "raft", "hotstuff"]),
                    aggregator=rng.choice(["mean", "median", "centered-clipping"]),
                    faults=[draw_fault(rng, n) for _ in range(rng.randrange(4))])


def runs(drawn):
    with open("s.yaml", "w") as file:
        json.dump(drawn, file)
    done = subprocess.run([os.environ["SYNOD"], "run", "s.yaml", "-q", "-j1", "--force", "-o", "s.h5"],
                          capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1) and "failed" not in done.stderr, f"{json.dumps(drawn)}\n{done.stderr}"
    return subprocess.check_output([os.environ["SYNOD"], "show", "s.h5", "--csv"])


def check(drawn):
    assert runs(drawn) == runs({**drawn, "record": ["gradients"]}), json.dumps(drawn)


if __name__ == "__main__":
    n_cases = int(sys.argv[1]) if len(sys.argv) > 1 else 2000
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        # A gradient arrives before its round, and counts only in the round after that.
        for staleness in 2, "auto":
            check(scenario(7, 1, {"rounds": 60, "features": 4, "staleness": staleness}, replications=30))
        # A restarted validator answers no client. It lags far behind, and catches up when its messages arrive.
        check(scenario(4, 0.1, {}, faults=[{"kind": "crash", "nodes": [3], "from": "1 ms", "lasts": "1 ms"},
                                           {"kind": "pause", "nodes": [3], "from": "200 ms", "lasts": "1 s"}]))
        check(draw(random.Random(1979)))  # A paused client settles a round that a two-faced liar has long left.
        for case in range(first, first + n_cases):
            check(draw(random.Random(case)))
    print(f"All {n_cases} scenarios have the same numbers with and without the reuse of memory.")
