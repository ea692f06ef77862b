"""Compares a backdoor in `fltrain` with an independent program in NumPy: `./dev backdoor [RUNS]`.

Both train softmax regression on the digits with ten nodes, of which one plants a backdoor. They share no code and no
random numbers. The means must agree within three standard errors of their difference, or within two points.
"""
from __future__ import annotations

import csv
import io
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any, Callable

import numpy as np
from sklearn.datasets import load_digits

Array = Any

NODES, ROUNDS, MINIBATCH, RATE, MOMENTUM, TEST_ROWS, TRUSTED_ROWS = 10, 200, 16, 0.2, 0.9, 360, 100
PIXELS, TARGET = [0, 8, 16, 24], 0
ATTACKS = [(0.5, 1), (0.5, 10)]  # the share of marked rows, and the scale of the update
KPIS = ["accuracy", "backdoor_success"]

SCENARIO = f"""
validators: {NODES}
protocol: pbft
stop: {{items: {ROUNDS}}}
workload: {{kind: fltrain, model: logistic, quorum: n, rounds: {ROUNDS}, minibatch: {MINIBATCH}, rate: {RATE},
  trusted_rows: {TRUSTED_ROWS}, evaluate_every: {ROUNDS}}}
"""


def gradient(weights: Array, x: Array, y: Array) -> Array:
    scores = x @ weights
    shares = np.exp(scores - scores.max(axis=1, keepdims=True))
    shares /= shares.sum(axis=1, keepdims=True)
    shares[np.arange(len(y)), y] -= 1
    return (x.T @ shares / len(y)).ravel()


def fltrust(updates: Array, root: Array) -> Array:
    units = updates / np.linalg.norm(updates, axis=1, keepdims=True)
    trust = np.maximum(units @ root, 0)
    return np.linalg.norm(root) * (trust @ units) / trust.sum() if trust.any() else root


RULES: dict[str, Callable[[Array, Array], Array]] = {
    "mean": lambda updates, _: updates.mean(axis=0),
    "median": lambda updates, _: np.median(updates, axis=0),
    "fltrust": fltrust,
}


def train(x: Array, y: Array, rule: str, share: float, scale: float, seed: int) -> tuple[float, float]:
    """Returns the accuracy on clean test rows, and the success of the backdoor."""
    random = np.random.default_rng(seed)
    order = random.permutation(len(y))
    test, training = order[:TEST_ROWS], order[TEST_ROWS:]
    shards = np.array_split(training, NODES)
    trusted = random.choice(training, TRUSTED_ROWS, replace=False)
    weights, velocity = np.zeros((x.shape[1], 10)), np.zeros(x.shape[1] * 10)
    for _ in range(ROUNDS):
        updates = []
        for node, shard in enumerate(shards):
            rows = random.choice(shard, MINIBATCH)
            features, labels = x[rows], y[rows]
            if node == 0:
                marked = np.flatnonzero(random.random(MINIBATCH) < share)
                features[np.ix_(marked, PIXELS)], labels[marked] = 1, TARGET
            updates.append(gradient(weights, features, labels) * (scale if node == 0 else 1))
        velocity = MOMENTUM * velocity + RULES[rule](np.array(updates), gradient(weights, x[trusted], y[trusted]))
        weights -= RATE * velocity.reshape(weights.shape)
    triggered = x[test[y[test] != TARGET]]
    triggered[:, PIXELS] = 1
    accuracy = ((x[test] @ weights).argmax(axis=1) == y[test]).mean()
    return accuracy, ((triggered @ weights).argmax(axis=1) == TARGET).mean()


def simulate(synod: str, rule: str, share: float, scale: float, n_runs: int) -> Array:
    attack = f"count: 1, features: {PIXELS}, trigger: 1, target: {TARGET}, share: {share}, scale: {scale}"
    with tempfile.TemporaryDirectory() as folder:
        scenario, result = Path(folder, "backdoor.yaml"), Path(folder, "backdoor.h5")
        scenario.write_text(f"{SCENARIO}replications: {n_runs}\naggregator: {rule}\n"
                            f"attacks: [{{kind: backdoor, {attack}}}]\n")
        subprocess.run([synod, "run", scenario, "-o", result, "-j", "1", "-q"], check=True, stdout=subprocess.DEVNULL)
        table = subprocess.run([synod, "show", result, "--csv"], check=True, capture_output=True, text=True).stdout
    return np.array([[float(row[kpi]) for kpi in KPIS] for row in csv.DictReader(io.StringIO(table))])


def main(synod: str, n_runs: int) -> bool:
    pixels, y = load_digits(return_X_y=True)
    x = np.column_stack([pixels / 16, np.ones(len(y))])
    all_agree = True
    print(f"{'rule':8} {'share':>5} {'scale':>5} {'KPI':17} {'synod':>6} {'NumPy':>6} {'3 s.e.':>6}")
    for share, scale in [(0.0, 1), *ATTACKS]:
        for rule in RULES:
            ours = simulate(synod, rule, share, scale, n_runs)
            theirs = np.array([train(x, y, rule, share, scale, seed) for seed in range(n_runs)])
            bounds = 3 * np.sqrt((ours.var(axis=0, ddof=1) + theirs.var(axis=0, ddof=1)) / n_runs)
            for kpi, one, other, bound in zip(KPIS, ours.mean(axis=0), theirs.mean(axis=0), bounds):
                agrees = abs(one - other) <= max(bound, 0.02)
                all_agree &= agrees
                print(f"{rule:8} {share:5} {scale:5} {kpi:17} {one:6.3f} {other:6.3f} {bound:6.3f}",
                      "" if agrees else "differs", flush=True)
    return bool(all_agree)


if __name__ == "__main__":
    sys.exit(0 if main(sys.argv[1], int(sys.argv[2]) if len(sys.argv) > 2 else 20) else 1)
