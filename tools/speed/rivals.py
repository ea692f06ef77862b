"""Does the work of synod's predictors, aggregators and attacks with NumPy, SciPy and scikit-learn."""
from collections.abc import Callable
from typing import Any

import numpy as np
from scipy.linalg import cho_factor, cho_solve
from scipy.spatial.distance import cdist
from sklearn.linear_model import LogisticRegression, Ridge

Array = Any
Rule = Callable[[Array, int], Array]  # takes the rows and the number of faulty ones


def gp(x: Array, y: Array) -> Array:
    """Searches the same grid of lengths and noises as `gp`, and returns the weights of the best model."""
    x, y, n = (x - x.mean(axis=0)) / x.std(axis=0), (y - y.mean()) / y.std(), len(y)
    distances = cdist(x, x, "sqeuclidean")
    best, best_weights = -np.inf, y
    for length in 0.5, 1, 2, 4, 8, 16:
        correlations = np.exp(distances / (-2 * length**2))
        for noise in 1e-5, 1e-4, 1e-3, 1e-2, 1e-1, 1:
            matrix = correlations.copy()
            matrix.flat[::n + 1] += noise
            factor = cho_factor(matrix.T, lower=True, overwrite_a=True, check_finite=False)
            weights = cho_solve(factor, y, check_finite=False)
            likelihood = -n / 2 * np.log(y @ weights / n) - np.log(factor[0].diagonal()).sum()
            if likelihood > best:
                best, best_weights = likelihood, weights
    return best_weights


def linear(x: Array, y: Array) -> Array:
    """Solves least squares in a way that survives dependent columns, as `linear` does."""
    return np.linalg.lstsq(x - x.mean(axis=0), y - y.mean(), rcond=1e-10)[0]


def ridge(x: Array, y: Array) -> Array:
    return Ridge(alpha=1).fit(x, y).coef_


def logistic(x: Array, y: Array) -> Array:
    """Has the penalty of the default `decay`, 0.001."""
    return LogisticRegression(C=1 / (0.001 * len(y))).fit((x - x.mean(axis=0)) / x.std(axis=0), y).coef_


def median(x: Array, f: int = 0) -> Array:
    ordered = np.sort(x, axis=0)
    return (ordered[(len(x) - 1) // 2] + ordered[len(x) // 2]) / 2


def trimmed_mean(x: Array, f: int) -> Array:
    return np.sort(x, axis=0)[f:len(x) - f].mean(axis=0)


def squared_distances(x: Array) -> Array:
    products = x @ x.T
    return products.diagonal()[:, None] + products.diagonal() - 2 * products


def nnm(x: Array, f: int) -> Array:
    """The mean after nearest-neighbour mixing."""
    weights = np.zeros((len(x), len(x)))
    np.put_along_axis(weights, np.argsort(squared_distances(x), axis=1)[:, :len(x) - f], 1 / (len(x) - f), axis=1)
    return (weights @ x).mean(axis=0)


def krum(x: Array, f: int) -> Array:
    return x[np.sort(squared_distances(x), axis=1)[:, 1:len(x) - f - 1].sum(axis=1).argmin()]


def spread(x: Array, weights: Array) -> tuple[Array, float, Array]:
    """The weighted mean, the largest variance, and the squared distances along its direction."""
    mean = weights @ x / weights.sum()
    centred = x - mean
    values, vectors = np.linalg.eigh((centred.T * weights) @ centred / weights.sum())
    return mean, values[-1], (centred @ vectors[:, -1]) ** 2


def dnc(x: Array, f: int) -> Array:
    return x[np.argsort(spread(x, np.ones(len(x)))[2], kind="stable")[:len(x) - f]].mean(axis=0)


def caf(x: Array, f: int) -> Array:
    weights, least, best = np.ones(len(x)), np.inf, x.mean(axis=0)
    while weights.sum() > len(x) - 2 * f:
        mean, variance, apart = spread(x, weights)
        if variance < least:
            least, best = variance, mean
        weights = weights * np.maximum(1 - apart / apart[weights > 0].max(), 0)
    return best


def geometric_median(x: Array, f: int) -> Array:
    """Weiszfeld's steps on the inner products of the centred rows."""
    centred = x - x.mean(axis=0)
    products, weights = centred @ centred.T, np.full(len(x), 1 / len(x))
    for _ in range(1000):
        along = products @ weights
        inverses = 1 / np.sqrt(products.diagonal() - 2 * along + weights @ along)
        weights, before = inverses / inverses.sum(), weights
        if np.abs(weights - before).max() < 1e-15:
            break
    return weights @ x


def foolsgold(x: Array, f: int) -> Array:
    """The first round, in which each history is just one row."""
    products = x @ x.T
    lengths = np.sqrt(products.diagonal())
    cosines = products / np.outer(lengths, lengths)
    np.fill_diagonal(cosines, 0)
    largest = cosines.max(axis=1)
    alphas = 1 - (cosines * np.minimum(largest[:, None] / largest, 1)).max(axis=1)
    shares = np.minimum(alphas / alphas.max(), 0.99)
    weights = np.clip(np.log(shares / (1 - shares)) + 0.5, 0, 1)
    return weights @ x / weights.sum()


def crh(x: Array, f: int) -> Array:
    estimate, inverse_sd = median(x), 1 / x.std(axis=0)
    for _ in range(10):
        losses = (x - estimate) ** 2 @ inverse_sd
        weights = np.log(losses.max() / losses)
        estimate = weights @ x / weights.sum()
    return estimate


def behind_mad(rule: Rule) -> Rule:
    def screened(x: Array, f: int) -> Array:
        offsets = x - median(x)
        apart = np.sqrt(np.einsum("ij,ij->i", offsets, offsets))
        apart -= np.median(apart)
        kept = apart <= 3.055 * 1.4826 * np.median(np.abs(apart))
        return rule(x[kept], max(f - int((~kept).sum()), 0))
    return screened


def adaptive(x: Array, n_attackers: int, rule: Rule, n_candidates: int) -> float:
    """Tries multiples of the honest mean in the last rows, and returns the largest harm."""
    mean, f, harm = x[:-n_attackers].mean(axis=0), (len(x) - 1) // 3, 0.0
    for shift in np.linspace(-10, 10, n_candidates):
        x[-n_attackers:] = mean + shift * mean
        harm = max(harm, float(-rule(x, f) @ mean))
    return harm


def training_round(x: Array, y: Array, layers: list[Array], gradients: Array, minibatch: int) -> None:
    """Each client computes the gradient of a network with one hidden layer, and the server applies their mean.

    The last row of each layer has its biases."""
    random, (first, second) = np.random.default_rng(1), layers
    for row in gradients:
        batch = random.integers(len(y), size=minibatch)
        inputs = x[batch]
        hidden = np.maximum(inputs @ first[:-1] + first[-1], 0)
        scores = hidden @ second[:-1] + second[-1]
        delta = np.exp(scores - scores.max(axis=1, keepdims=True))
        delta /= delta.sum(axis=1, keepdims=True)
        delta[np.arange(minibatch), y[batch]] -= 1
        delta /= minibatch
        below = delta @ second[:-1].T * (hidden > 0)
        for part, before, error in (row[:first.size], inputs, below), (row[first.size:], hidden, delta):
            matrix = part.reshape(-1, error.shape[1])
            np.matmul(before.T, error, out=matrix[:-1])
            error.sum(axis=0, out=matrix[-1])
    step = 0.05 * gradients.mean(axis=0)
    first -= step[:first.size].reshape(first.shape)
    second -= step[first.size:].reshape(second.shape)
