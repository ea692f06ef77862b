#!/usr/bin/env python3
"""`adaptive` harms a training: test_aims.py [N [FIRST]] tries N classifiers (40), and half as many regressions.

Each has `quorum: n` and a built-in aggregator other than the slow ones, and is compared with four fixed attacks
over three seeds. Against a classifier, these rules hold, with a margin of ten points of accuracy:

- The default search leaves no more accuracy than the quick one, and than the best fixed attack.
- The more harmful aim of the quick search leaves no more than the best fixed attack. A tenth of the classifiers may
  miss this, since the attack plans only one round.

In four of five regressions, the default search causes at least half of the loss of the best fixed attack. The variable
SYNOD names the program."""
import json
import os
import random
import subprocess
import sys
import tempfile

GAP_MAX = 0.1
FIXED = [{"kind": kind} for kind in ("sign-flip", "inner-product", "fang")] + [{"kind": "alie", "z": "auto"}]
AIMS = [{"kind": "adaptive", "search": "quick", "aim": aim} for aim in ("against", "farthest")]
DEFAULT = [{"kind": "adaptive"}]
SLOW = ("crh", "foolsgold")  # one case takes many minutes
CLASSIFIERS = [{"model": "logistic"}, {"model": "mlp", "hidden": 16}]
UNEQUAL = [{"shards": {"kind": "dirichlet", "alpha": alpha}} for alpha in (0.3, 0.5, 1)]


def synod(*words):
    return subprocess.run([os.environ["SYNOD"], *words], capture_output=True, text=True, check=False)


def draw(rng, aggregators, is_regression):
    n = rng.randint(7, 12)
    count = rng.randint(1, (n - 1) // 3)
    workload = {"kind": "fltrain", "quorum": "n", "rounds": rng.choice([20, 30, 40]), "evaluate_every": 10,
                "precision": rng.choice(["double", "single"])}
    if is_regression:
        workload["model"] = "linear"
    else:
        workload.update({**rng.choice(CLASSIFIERS), **rng.choice([{}, rng.choice(UNEQUAL)])})
    attacks = FIXED + DEFAULT + ([] if is_regression else AIMS)
    return {"seed": rng.randrange(10**6), "validators": n, "protocol": rng.choice(["central", "central", "pbft"]),
            "replications": 3, "workload": workload, "aggregator": rng.choice(aggregators),
            "sweep": {"attacks": [[{**attack, "count": count}] for attack in attacks]}}


def run_case(case, aggregators, kpi):
    """Draws until an aggregator fits the training, and returns the scenario and the KPI under each attack."""
    rng = random.Random(f"{kpi} {case}")
    for _ in range(100):
        scenario = draw(rng, aggregators, kpi == "loss")
        with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
            print(json.dumps(scenario), file=file, flush=True)
            done = synod("run", file.name, "-q", "-j", "1", "--json")
        if done.returncode != 2:
            break
    assert done.returncode == 0, f"{json.dumps(scenario)}\n{done.stderr}"
    return scenario, [row[kpi]["mean"] for row in json.loads(done.stdout)["rows"]]


def try_classifier(case, aggregators):
    """Returns the gaps of the default search and of the quick one."""
    scenario, (*fixed, default, against, farthest) = run_case(case, aggregators, "accuracy")
    print(f"case {case}, {scenario['aggregator']}: {min(fixed):.1%} under a fixed attack, {default:.1%} under "
          f"`adaptive`, and {against:.1%} or {farthest:.1%} under its quick search", flush=True)
    gaps = default - min(*fixed, against), min(against, farthest) - min(fixed)
    if max(gaps) > GAP_MAX:
        print("   ", json.dumps(scenario))
    return gaps


def try_regression(case, aggregators):
    """Returns whether the default search is harmful enough. A diverged training has no loss."""
    scenario, losses = run_case(case, aggregators, "loss")
    *fixed, default = [float("inf") if loss is None else loss for loss in losses]
    print(f"case {case}, {scenario['aggregator']}: a loss of {max(fixed):.3g} under a fixed attack, and {default:.3g} "
          "under `adaptive`", flush=True)
    if 2 * default < max(fixed):
        print("   ", json.dumps(scenario))
    return 2 * default >= max(fixed)


def main(n=40, first=0):
    listed = json.loads(synod("list", "aggregators", "--json").stdout)
    aggregators = sorted(entry["name"] for entry in listed["aggregators"] if entry["name"] not in SLOW)
    cases = range(first, first + n)
    default, quick = zip(*(try_classifier(case, aggregators) for case in cases))
    regressions = [try_regression(case, aggregators) for case in cases[::2]]
    n_default, n_quick = (sum(gap <= GAP_MAX for gap in gaps) for gaps in (default, quick))
    print(f"Of {n} classifiers, {n_default} keep the law under the default search, with a largest gap of "
          f"{100 * max(default):.1f} points, and {n_quick} under the quick one.")
    print(f"{sum(regressions)} of {len(regressions)} regressions keep the law.")
    return n_default < n or 10 * n_quick < 9 * n or 5 * sum(regressions) < 4 * len(regressions)


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
