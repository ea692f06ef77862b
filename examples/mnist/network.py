"""A network with one hidden layer. Its arguments are the IDX files of the images and labels, plain or gzipped."""
import gzip
import sys

import numpy as np

from serve import Array, serve


def read_idx(path: str) -> Array:
    with open(path, "rb") as file:
        data = file.read()
    if data[:2] == b"\x1f\x8b":
        data = gzip.decompress(data)
    n = data[3]  # dimensions
    return np.frombuffer(data, "u1", offset=4 + 4 * n).reshape(np.frombuffer(data, ">i4", n, 4))


images, all_labels = read_idx(sys.argv[1]), read_idx(sys.argv[2])
x = images.reshape(len(images), -1) / 255
shapes = [(x.shape[1], 32), (32,), (32, 10), (10,)]
ends = np.cumsum([np.prod(shape) for shape in shapes])


def forward(weights: Array, rows: list[int]) -> tuple[Array, Array, Array]:
    a, b, c, d = [part.reshape(shape) for part, shape in zip(np.split(weights, ends), shapes)]
    hidden = np.maximum(x[rows] @ a + b, 0)
    scores = np.exp(hidden @ c + d)
    return c, hidden, scores / scores.sum(axis=1, keepdims=True)


def gradient(weights: Array, rows: list[int], labels: list[int]) -> Array:
    c, hidden, errors = forward(weights, rows)
    errors[np.arange(len(rows)), labels] -= 1
    below = errors @ c.T * (hidden > 0)
    parts = x[rows].T @ below, below.sum(axis=0), hidden.T @ errors, errors.sum(axis=0)
    return np.concatenate([part.ravel() for part in parts]) / len(rows)


def evaluate(weights: Array, rows: list[int], labels: list[int]) -> dict[str, float]:
    shares = forward(weights, rows)[2]
    return {"loss": -np.log(shares[np.arange(len(rows)), labels]).mean(),
            "accuracy": (shares.argmax(axis=1) == labels).mean()}


serve(all_labels, np.random.default_rng(1).normal(0, 0.1, ends[-1]), gradient, evaluate)
