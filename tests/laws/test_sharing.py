#!/usr/bin/env python3
"""The law of shared models: each point of a sweep has the numbers that it has alone, with one and with two threads.

Usage: test_sharing.py [N [FIRST]]. $SYNOD is the program. The cases sweep each parameter of `trees` and `forest` in
turn, and then other keys that change a training. They have poisoning, retraining, and parcels or a table.
tests/runs/predictions/test_models.c compares runs with and without a cache.
"""
import csv
import json
import os
import random
import subprocess
import sys
import tempfile

TREES = {"rounds": [2, 3], "trees": [2, 3], "depth": [1, 3], "eta": [0.3, 0.9], "lambda": [0, 9], "subsample": [0.5, 1],
         "colsample": [0.5, 1], "child_weight": [1, 9], "method": ["exact", "hist"], "train": [70, 90],
         "shards": ["own", "shared", "skewed"], "label_noise": [0, 0.5], "retrain": ["off", "40 ms"],
         "retrain_at": [["30 ms"], ["60 ms"]], "drift": ["none", {"kind": "jump", "size": 1}], "cost": ["0 s", "1 ms"]}
PREDICTORS = {"trees": {"rounds": 3}, "forest": {"trees": 2, "subsample": 1, "colsample": 1}, "linear": {},
              "gp": {"points": 17, "length": 2, "noise": 0.1},
              "ensemble": {"of": ["ridge", {"kind": "trees", "rounds": 2}, {"kind": "trees", "rounds": 3}]}}
OTHERS = {"workload.shuffle": [False, True], "workload.noise": [0, 0.3], "workload.training": [0.5, 0.7],
          "validators": [4, 5], "aggregator": ["mean", "inverse-variance"], "attacks.0.count": [0, 1, 2]}


def synod(*words):
    done = subprocess.run([os.environ["SYNOD"], *words], capture_output=True, text=True, check=False)
    if done.returncode != 0:
        sys.exit(done.stderr)
    return done.stdout


def parameters_of(kind):
    """From the program, so that a new parameter needs its values in TREES."""
    listed = json.loads(synod("list", "predictors", "--json"))["predictors"]
    return [one["name"] for plugin in listed if plugin["name"] == kind for one in plugin["parameters"]]


def numbers(scenario, n_threads, *words):
    with open("s.yaml", "w") as file:
        json.dump(scenario, file)
    synod("run", "s.yaml", "-q", f"-j{n_threads}", "--force", "-o", "s.h5", *words)
    return [(row["digest"], row["mae"], row["rmse"])
            for row in csv.DictReader(synod("show", "s.h5", "--csv").splitlines())]


def draw_scenario(rng, kind, key):
    has_table = key.startswith("workload.") or (key != "predictor.train" and rng.random() < 0.7)
    predictor = {"kind": kind, **PREDICTORS[kind], "shards": rng.choice(["own", "shared"])}
    if "retrain" not in key and rng.random() < 0.5:
        predictor["retrain"] = "50 ms"
    with open("t.csv", "w") as file:
        file.write("site,u,v,y\n")
        for _ in range(600):
            site, u, v = rng.randrange(3), rng.gauss(0, 1), rng.gauss(0, 1)
            file.write(f"{'abc'[site]},{u:.4f},{v:.4f},{site + u * u + v + rng.gauss(0, 0.3):.4f}\n")
    table = {"kind": "readings", "data": "t.csv", "target": "y"}
    return {"seed": rng.randrange(1000), "replications": 3, "validators": 4, "protocol": "central",
            "stop": {"items": 12}, "workload": table if has_table else "dimweight",
            "predictor": predictor if has_table else {**predictor, "train": 70},
            "aggregator": rng.choice(["mean", "inverse-variance"]),
            "attacks": [{"kind": rng.choice(["poisoning", "label-flip", "targeted"]), "count": 1}]}


def differs(case, sweeps):
    rng = random.Random(case)
    kind, key, values = sweeps[case % len(sweeps)]
    scenario = draw_scenario(rng, kind or rng.choice(list(PREDICTORS)), key)
    alone = [row for value in values for row in numbers(scenario, 1, "--set", f"{key}={json.dumps(value)}")]
    assert len(alone) == 3 * len(values)
    wrong = any(numbers({**scenario, "sweep": {key: values}}, n_threads) != alone for n_threads in (1, 2))
    if wrong:
        print(f"case {case}: a sweep over `{key}` changes the numbers of {json.dumps(scenario)}")
    return wrong


def main():
    n_cases = int(sys.argv[1]) if len(sys.argv) > 1 else 350
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    with open("s.yaml", "w") as file:
        json.dump({"validators": 4, "protocol": "central", "workload": "dimweight", "predictor": "trees"}, file)
    if "XGBoost" in subprocess.run([os.environ["SYNOD"], "check", "s.yaml"], capture_output=True, text=True).stderr:
        print("NOT TRIED, for want of XGBoost")
        sys.exit(77)
    sweeps = [(kind, f"predictor.{name}", TREES[name]) for kind in ("trees", "forest") for name in parameters_of(kind)]
    sweeps += [(None, key, values) for key, values in OTHERS.items()] + [("gp", "workload.shuffle", [False, True])]
    n_wrong = sum(differs(case, sweeps) for case in range(first, first + n_cases))
    if n_wrong > 0:
        sys.exit(f"{n_wrong} of {n_cases} sweeps have other numbers than their points alone.")
    print(f"All {n_cases} sweeps have the numbers of their points alone, with one and two threads.")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        main()
