"""Draws the data on which synod and its rivals are timed. Tables are written once, into the current folder."""
import functools
from typing import Any

import numpy as np

Array = Any
N_CLASSES = 10


def normal_rows(n_rows: int, n_columns: int) -> Array:
    return np.random.default_rng(1).standard_normal((n_rows, n_columns))


def samples(n_rows: int, n_features: int, n_classes: int = 0) -> tuple[Array, Array]:
    """Normal features, with a noisy linear target or with classes from a softmax model."""
    x, random = normal_rows(n_rows, n_features), np.random.default_rng(2)
    if n_classes == 0:
        return x, x @ random.normal(size=n_features) + random.normal(size=n_rows)
    scores = 0.3 * x @ random.normal(size=(n_features, n_classes)) + random.gumbel(size=(n_rows, n_classes))
    return x, scores.argmax(axis=1).astype(float)


def written(name: str, columns: Array, last: Array, last_name: str) -> str:
    path = f"{name}-{len(columns)}-{columns.shape[1]}.csv"
    heading = ",".join([*(f"x{i}" for i in range(columns.shape[1])), last_name])
    np.savetxt(path, np.c_[columns, last], "%.5g", ",", header=heading, comments="")
    return path


@functools.cache
def numbers_table(n_rows: int, n_features: int) -> str:
    return written("numbers", *samples(n_rows, n_features), "y")


@functools.cache
def classes_table(n_rows: int, n_features: int) -> str:
    return written("classes", *samples(n_rows, n_features, N_CLASSES), "y")


@functools.cache
def sources_table(n_rows: int, n_sources: int, has_classes: bool = False) -> str:
    """The sources measure a random walk with noise, or give the true one of two classes in 80 % of the rows."""
    random = np.random.default_rng(3)
    if has_classes:
        truth = random.integers(2, size=n_rows)
        return written("votes", truth[:, None] ^ (random.random((n_rows, n_sources)) < 0.2), truth, "truth")
    truth = 20 + random.normal(0, 0.01, n_rows).cumsum()
    return written("sources", truth[:, None] + 0.5 * normal_rows(n_rows, n_sources), truth, "truth")
