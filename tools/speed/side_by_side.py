"""Times synod's computations and their rivals in turn, without starting, reading and simulating.

Predictors and aggregators are called directly by time_plugin.c, on the same numbers as their rivals. For the other
work, synod's time is the difference between a run with it and a run without it.
"""
import functools
import math
import subprocess
import time
from collections.abc import Callable, Iterator

import numpy as np

import cases
import data
import rivals
from timing import REPEATS, Timer

Times = tuple[float, float]  # of synod and of its rival
BATCH_S = 0.02  # short calls are repeated for this time, as in time_plugin.c
N_CANDIDATES = 439  # that `adaptive` evaluates in a round of training
N_TIMED_CANDIDATES = 5  # the rival's time is scaled up from these
N_ROUNDS = 20  # whose time is measured, after a first one
N_SAMPLES, MINIBATCH = 4000, 32
CLIENTS, WEIGHTS = 100, 50_890  # of the large training
PREDICTORS = [("gp", rivals.gp, 300, 4, 0), ("linear", rivals.linear, 1250, 200, 0),
              ("ridge", rivals.ridge, 1000, 50, 0), ("logistic", rivals.logistic, 1000, 50, data.N_CLASSES)]
AGGREGATORS: list[tuple[str, rivals.Rule, int, int]] = [
    ("caf", rivals.caf, 100, 1), ("dnc", rivals.dnc, 100, 1), ("foolsgold", rivals.foolsgold, 100, 3386),
    ("crh", rivals.crh, 50, 3386), ("geometric-median", rivals.geometric_median, CLIENTS, WEIGHTS),
    ("median", rivals.median, CLIENTS, WEIGHTS), ("trimmed-mean", rivals.trimmed_mean, CLIENTS, WEIGHTS),
    ("krum", rivals.krum, CLIENTS, WEIGHTS), ("mean before=nnm", rivals.nnm, CLIENTS, WEIGHTS)]
DEFENCES: list[tuple[dict[str, str], rivals.Rule]] = [
    ({"aggregator": "median"}, rivals.median), ({"aggregator": "krum"}, rivals.krum),
    ({"scorer": "mad", "aggregator": "median"}, rivals.behind_mad(rivals.median))]


def rival_seconds(call: Callable[[], object]) -> float:
    def batch() -> float:
        started, n_calls = time.process_time(), 0
        while (spent := time.process_time() - started) < BATCH_S:
            call()
            n_calls += 1
        return spent / n_calls
    return min(batch() for _ in range(REPEATS))


def plugin_seconds(timer: Timer, sort: str, plugin: str, count: int, rows: data.Array, *targets: data.Array) -> float:
    """NaN if the build does not have the program `time_plugin`."""
    program = timer.synod.parent / "tools/speed/time_plugin"
    name, *keys = plugin.split()
    command = [str(program), sort, name, *map(str, rows.shape), str(count), *keys]
    numbers = b"".join(part.tobytes() for part in (rows, *targets))
    if not program.exists():
        return math.nan
    return timer.limited(lambda: float(subprocess.check_output(command, input=numbers)))


def predictor(timer: Timer, name: str, rival: Callable[..., object], shape: tuple[int, int], n_classes: int) -> Times:
    x, y = data.samples(*shape, n_classes)
    return plugin_seconds(timer, "predictor", name, n_classes, x, y), rival_seconds(lambda: rival(x, y))


def aggregator(timer: Timer, plugin: str, rival: rivals.Rule, shape: tuple[int, int]) -> Times:
    rows, f = data.normal_rows(*shape), (shape[0] - 1) // 3
    return plugin_seconds(timer, "aggregator", plugin, f, rows), rival_seconds(lambda: rival(rows, f))


def adaptive(timer: Timer, defence: dict[str, str], rival: rivals.Rule) -> Times:
    setup = cases.changed(cases.training, None, **defence)
    own = timer.run(cases.with_plugin(setup, "attack", "adaptive")(True)) - timer.run(setup(True))
    rows, n_attackers = data.normal_rows(CLIENTS, WEIGHTS), round(cases.ATTACKERS * CLIENTS)
    other = rival_seconds(lambda: rivals.adaptive(rows, n_attackers, rival, N_TIMED_CANDIDATES))
    return own, other * N_CANDIDATES / N_TIMED_CANDIDATES


def training_round(timer: Timer, precision: str, dtype: str) -> Times:
    def seconds(n_rounds: int) -> float:
        keys = {"rounds": n_rounds, "minibatch": MINIBATCH, "evaluate_every": 1000, "rows": N_SAMPLES,
                "precision": precision}
        return timer.run(cases.changed(cases.training, keys)(True))

    workload = cases.training(True)["workload"]
    n_features, n_hidden = workload["features"], workload["hidden"]
    x, y = data.samples(N_SAMPLES, n_features, data.N_CLASSES)
    layers = [0.01 * data.normal_rows(n_features + 1, n_hidden), np.zeros((n_hidden + 1, data.N_CLASSES))]
    call = functools.partial(rivals.training_round, x.astype(dtype), y.astype(int),
                             [layer.astype(dtype) for layer in layers], np.zeros((CLIENTS, WEIGHTS), dtype), MINIBATCH)
    return (seconds(1 + N_ROUNDS) - seconds(1)) / N_ROUNDS, rival_seconds(call)


def rows(timer: Timer) -> Iterator[tuple[str, str, Callable[[], Times]]]:
    """Each name, with the rows and columns of its data, and the function that measures it."""
    for name, fit, n, d, n_classes in PREDICTORS:
        yield f"predictor {name}", f"{n:,} × {d:,}", functools.partial(predictor, timer, name, fit, (n, d), n_classes)
    for name, rule, n, d in AGGREGATORS:
        yield f"aggregator {name}", f"{n:,} × {d:,}", functools.partial(aggregator, timer, name, rule, (n, d))
    size = f"{CLIENTS} × {WEIGHTS:,}"
    for defence, rule in DEFENCES:
        name = f"attack adaptive against {' and '.join(defence.values())}"
        yield name, size, functools.partial(adaptive, timer, defence, rule)
    for precision, dtype in ("double", "float64"), ("single", "float32"):
        yield f"training round, {precision} precision", size, functools.partial(training_round, timer, precision, dtype)
