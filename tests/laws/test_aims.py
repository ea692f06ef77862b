#!/usr/bin/env python3
"""`adaptive` harms a training: test_aims.py [N [FIRST]] tries N classifiers (50).

Each has `quorum: n` and a built-in aggregator other than the slow `foolsgold`. Over three seeds, the more harmful aim
of the quick search must leave an accuracy at most ten points above the lowest one under four fixed attacks. A tenth of
the classifiers may miss this, since the attack plans only one round. The variable SYNOD names the program."""
import json
import os
import random
import subprocess
import sys
import tempfile

GAP_MAX = 0.1
FIXED = [{"kind": kind} for kind in ("sign-flip", "inner-product", "alie", "fang")]
AIMS = [{"kind": "adaptive", "search": "quick", "aim": aim} for aim in ("against", "farthest")]


def synod(*words):
    return subprocess.run([os.environ["SYNOD"], *words], capture_output=True, text=True, check=False)


def draw(rng, aggregators):
    n = rng.randint(7, 12)
    count = rng.randint(1, (n - 1) // 3)
    workload = {"kind": "fltrain", "quorum": "n", "rounds": rng.choice([20, 30, 40]), "evaluate_every": 10,
                **rng.choice([{"model": "logistic"}, {"model": "mlp", "hidden": 16}]),
                **rng.choice([{}, {"shards": {"kind": "dirichlet", "alpha": rng.choice([0.3, 0.5, 1])}}])}
    return {"seed": rng.randrange(10**6), "validators": n, "protocol": "central", "replications": 3,
            "workload": workload, "aggregator": rng.choice(aggregators),
            "sweep": {"attacks": [[{**attack, "count": count}] for attack in FIXED + AIMS]}}


def try_case(case, aggregators):
    """Draws until an aggregator fits the training, and returns the gap."""
    rng = random.Random(case)
    for _ in range(100):
        scenario = draw(rng, aggregators)
        with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
            print(json.dumps(scenario), file=file, flush=True)
            done = synod("run", file.name, "-q", "-j", "1", "--json")
        if done.returncode != 2:
            break
    assert done.returncode == 0, f"{json.dumps(scenario)}\n{done.stderr}"
    accuracies = [row["accuracy"]["mean"] for row in json.loads(done.stdout)["rows"]]
    fixed, aimed = min(accuracies[:len(FIXED)]), accuracies[len(FIXED):]
    print(f"case {case}, {scenario['aggregator']}: {fixed:.1%} under a fixed attack, and",
          " or ".join(f"{accuracy:.1%}" for accuracy in aimed), "under `adaptive`", flush=True)
    if min(aimed) - fixed > GAP_MAX:
        print("   ", json.dumps(scenario))
    return min(aimed) - fixed


def main(n=50, first=0):
    listed = json.loads(synod("list", "aggregators", "--json").stdout)
    aggregators = sorted(entry["name"] for entry in listed["aggregators"] if entry["name"] != "foolsgold")
    gaps = [try_case(case, aggregators) for case in range(first, first + n)]
    n_kept = sum(gap <= GAP_MAX for gap in gaps)
    print(f"{n_kept} of {n} classifiers keep the law. The largest gap is {100 * max(gaps):.1f} points.")
    return 10 * n_kept < 9 * n


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
