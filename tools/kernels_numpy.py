"""Measures the work of `synod bench kernels` in NumPy 2 on one thread, and prints both times.

`./dev performance aggregators` prints the results next to those of synod.

    micromamba create -p /tmp/numpy -c conda-forge 'numpy>=2' scipy
    /tmp/numpy/bin/python tools/kernels_numpy.py build/synod [KERNEL ...]

The two programs take turns for each case. Each time is the least processor time of three measurements, in ms.
The script first checks on small rows that NumPy's aggregators agree with `synod eval`.
"""
import json
import math
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from functools import partial
from typing import Any

os.environ.update(OPENBLAS_NUM_THREADS="1", OMP_NUM_THREADS="1", MKL_NUM_THREADS="1")

import numpy as np  # noqa: E402 (BLAS reads the variables when it is loaded)
from scipy.spatial.distance import pdist, squareform  # noqa: E402

Array = Any
REPEAT = 3
SIZES = [(10, 1000), (100, 1000), (100, 30000), (30, 100000), (10, 1000000)]
NETWORKS = [(64, 14), (784, 128), (784, 1280)]  # features and hidden units
CLASSES = 10


def median(x: Array, f: int) -> Array:
    """Sorting is faster than np.median in NumPy 2."""
    ordered = np.sort(x, axis=0)
    return (ordered[(len(x) - 1) // 2] + ordered[len(x) // 2]) / 2


def trimmed_mean(x: Array, f: int) -> Array:
    return np.sort(x, axis=0)[f:len(x) - f].mean(axis=0)


def distances(x: Array) -> Array:
    """From differences, as in synod. The product x @ x.T loses the distances of close rows to rounding."""
    return squareform(pdist(x, "sqeuclidean"))


def krum_choice(between: Array, f: int) -> int:
    return int(np.sort(between, axis=1)[:, 1:max(len(between) - f - 1, 1)].sum(axis=1).argmin())


def krum(x: Array, f: int) -> Array:
    return x[krum_choice(distances(x), f)].copy()


def bulyan(x: Array, f: int) -> Array:
    between, left, chosen = distances(x), list(range(len(x))), []
    for _ in range(len(x) - 2 * f):
        chosen.append(left.pop(krum_choice(between[np.ix_(left, left)], f)))
    rows, n_kept = x[chosen], len(x) - 4 * f
    nearest = np.argpartition(np.abs(rows - median(rows, 0)), n_kept - 1, axis=0)[:n_kept]
    return np.take_along_axis(rows, nearest, axis=0).mean(axis=0)


def geometric_median(x: Array, f: int) -> Array:
    """Weiszfeld's method, which converges quickly on normal numbers, but not on all rows."""
    point = x.mean(axis=0)
    for _ in range(1000):
        offsets = x - point
        weights = 1 / np.sqrt(np.einsum("ij,ij->i", offsets, offsets))
        point, before = weights @ x / weights.sum(), point
        if np.abs(point - before).max() < 1e-13:
            break
    return point


def nnm(x: Array, f: int) -> Array:
    shares = np.zeros((len(x), len(x)))
    np.put_along_axis(shares, np.argsort(distances(x), axis=1)[:, :len(x) - f], 1 / (len(x) - f), axis=1)
    return (shares @ x).mean(axis=0)


RULES = {"median": median, "trimmed-mean": trimmed_mean, "krum": krum, "bulyan": bulyan,
         "geometric-median": geometric_median, "nnm": nnm}


class Training:
    """Ten nodes compute an MLP's gradient on 16 rows each. Their median is applied, and 100 rows test the model."""

    def __init__(self, n_features: int, n_hidden: int) -> None:
        self.random = np.random.default_rng(1)
        self.labels = self.random.integers(CLASSES, size=500)
        centres = self.random.standard_normal((CLASSES, n_features))
        self.x = self.random.standard_normal((500, n_features)) + centres[self.labels]
        self.shapes = [(n_features, n_hidden), (1, n_hidden), (n_hidden, CLASSES), (1, CLASSES)]
        self.ends = np.cumsum([a * b for a, b in self.shapes])
        self.weights = self.random.standard_normal(self.ends[-1]) * math.sqrt(2 / n_features)
        self.gradients = np.zeros((10, self.ends[-1]))

    def layers(self, row: Array) -> list[Array]:
        return [part.reshape(shape) for part, shape in zip(np.split(row, self.ends[:-1]), self.shapes)]

    def forward(self, x: Array) -> tuple[Array, Array]:
        first, first_bias, second, second_bias = self.layers(self.weights)
        hidden = np.maximum(x @ first + first_bias, 0)
        scores = hidden @ second + second_bias
        powers = np.exp(scores - scores.max(axis=1, keepdims=True))
        return hidden, powers / powers.sum(axis=1, keepdims=True)

    def round(self) -> float:
        for node, gradient in enumerate(self.gradients):
            rows = 40 * node + self.random.integers(40, size=16)
            hidden, delta = self.forward(self.x[rows])
            delta[np.arange(16), self.labels[rows]] -= 1
            delta /= 16
            below = delta @ self.layers(self.weights)[2].T * (hidden > 0)
            first, first_bias, second, second_bias = self.layers(gradient)
            np.matmul(self.x[rows].T, below, out=first)
            np.matmul(hidden.T, delta, out=second)
            first_bias[:], second_bias[:] = below.sum(axis=0), delta.sum(axis=0)
        self.weights -= 0.1 * median(self.gradients, 0)
        return float(-np.log(self.forward(self.x[400:])[1][np.arange(100), self.labels[400:]]).mean())


def numpy_ms(work: Callable[[], object]) -> float:
    times = []
    for _ in range(REPEAT):
        started, n_calls = time.process_time(), 0
        while n_calls == 0 or time.process_time() - started < 0.02:
            work()
            n_calls += 1
        times.append((time.process_time() - started) / n_calls * 1e3)
    return min(times)


def ask(synod: str, *arguments: str) -> Any:
    return json.loads(subprocess.run([synod, *arguments, "--json"], check=True, stdout=subprocess.PIPE).stdout)


def check(synod: str, name: str) -> None:
    x = np.random.default_rng(2).standard_normal((23, 50))
    rule = ["mean", "--set", "before=nnm"] if name == "nnm" else [name]
    with tempfile.NamedTemporaryFile(suffix=".csv") as file:
        np.savetxt(file.name, x, delimiter=",")
        printed = subprocess.run([synod, "eval", *rule, file.name, "-f", "5"], check=True, capture_output=True)
    if not np.allclose([float(text) for text in printed.stdout.split(b",")], RULES[name](x, 5), rtol=0, atol=1e-11):
        sys.exit(f"{name}: synod and NumPy give different results")


def report(case: str, own_ms: float, other_ms: float) -> float:
    print(f"{case:32}{own_ms:10.3g}{other_ms:10.3g}{other_ms / own_ms:10.2f}", flush=True)
    return other_ms / own_ms


def main(synod: str, names: list[str]) -> None:
    print(f"{'ms':32}{'synod':>10}{'NumPy':>10}{'ratio':>10}")
    bench = partial(ask, synod, "bench", "kernels", "--repeat", str(REPEAT))
    ratios = []
    for name in filter(RULES.__contains__, names):
        check(synod, name)
        for n, d in SIZES:
            own = bench(name, "--validators", str(n), "--columns", str(d))
            x = np.random.default_rng(1).standard_normal((n, d))
            ratio = report(f"{name}, {n} x {d}", own["ms_min"], numpy_ms(partial(RULES[name], x, (n - 3) // 4)))
            ratios += [] if name == "geometric-median" else [ratio]
    if ratios:
        mean = np.exp(np.log(ratios).mean())
        print(f"without the geometric median: geometric mean {mean:.2f}, least {min(ratios):.2f}")
    for own, network in zip(bench("training") if "training" in names else [], NETWORKS):
        report(f"training, {own['columns']} weights", own["ms_min"], numpy_ms(Training(*network).round))


if __name__ == "__main__":
    KERNELS = [*RULES, "training"]
    if len(sys.argv) < 2 or not set(sys.argv[2:]) <= set(KERNELS):
        sys.exit(f"usage: kernels_numpy.py SYNOD [{' | '.join(KERNELS)} ...]")
    main(sys.argv[1], sys.argv[2:] or KERNELS)
