#!/usr/bin/env python3
"""The default training learns as well as one that waits for all gradients: test_learning.py [CASES [FIRST]]

A case has no attackers, may have slow nodes, and states no quorum, staleness or rate. Over five seeds, its mean
accuracy must be within three points of that with `quorum: n`. A regression may have twice the loss. A twentieth of the
cases may miss this, but none may diverge unless the training with `quorum: n` does. SYNOD names the program.
"""
import csv
import json
import os
import random
import statistics
import subprocess
import sys
import tempfile

ROUNDS = 200  # the default; stating it lifts the limit of time
NETWORKS = ["10 ms", {"kind": "lognormal", "median": "20 ms", "sigma": .25},
            {"kind": "lognormal", "median": "20 ms", "sigma": .6}, {"kind": "regions", "matrix": "aws"}]
SHARDS = ["equal", "equal", "sorted", {"kind": "dirichlet", "alpha": .3}]


def draw(rng, case):
    model = ["mlp", "linear", "logistic"][case % 3]
    data = "synthetic" if model == "linear" else rng.choice(["digits", "digits", "digits", "synthetic"])
    shards = rng.choice(SHARDS)
    n = rng.randint(4, 16)
    slowdown = rng.choice([1, 1.5, 3, 10, 30])
    compute = [f"{100 * (slowdown if rng.random() < .3 else 1):g} ms" for _ in range(n)]
    return {"seed": rng.randrange(10**6), "replications": 5, "validators": n, "aggregator": "mean",
            "protocol": rng.choice(["raft", "pbft", "hotstuff", "central", "none", "none"]),
            "network": {"latency": rng.choice(NETWORKS)},
            "workload": {"kind": "fltrain", "model": model, "data": data, "shards": shards, "rounds": ROUNDS,
                         "evaluate_every": ROUNDS, "compute": compute},
            "sweep": {"workload.quorum": ["auto", "n"]}}


def runs_of(drawn):
    """Returns the runs with the default quorum, and those that wait for all."""
    with open("s.yaml", "w") as file:
        json.dump(drawn, file)
    subprocess.run([os.environ["SYNOD"], "run", "s.yaml", "-q", "-j1", "--no-table", "--force", "-o", "s.h5"],
                   capture_output=True, check=True)
    shown = subprocess.check_output([os.environ["SYNOD"], "show", "s.h5", "--csv"], text=True)
    runs = list(csv.DictReader(shown.splitlines()))
    assert len(runs) == 10 and all(run["verdict"] == "completed" for run in runs), json.dumps(drawn)
    return [[run for run in runs if run["point"] == point] for point in "01"]


def diverges(runs):
    return any("diverged" in run["note_records"].split() for run in runs)


if __name__ == "__main__":
    n_cases = int(sys.argv[1]) if len(sys.argv) > 1 else 300
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    n_missed = n_diverged = 0
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        for case in range(first, first + n_cases):
            scenario = draw(random.Random(case), case)
            kpi = "loss" if scenario["workload"]["model"] == "linear" else "accuracy"
            default, waiting = both = runs_of(scenario)
            own, best = [statistics.fmean(float(run[kpi] or "nan") for run in runs) for runs in both]
            is_missed = not (own <= 2 * best if kpi == "loss" else own >= best - .03)
            is_diverged = diverges(default) and not diverges(waiting)
            n_missed += is_missed
            n_diverged += is_diverged
            if is_missed or is_diverged:
                print(f"case {case}: {kpi} {own:.3g} against {best:.3g}\n{json.dumps(scenario)}", flush=True)
    print(f"{n_cases - n_missed} of {n_cases} default trainings learn as well as with `quorum: n`, "
          f"and {n_diverged} diverge alone.")
    sys.exit(n_missed > n_cases / 20 or n_diverged > 0)
