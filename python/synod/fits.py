"""Lets the points of a sweep share the fits of scikit-learn's own estimators.

The user's code takes no part in this. Its `fit` may do more than change the model, and its global state must not reach
the next run.
"""
from __future__ import annotations

import hashlib
import pickle
from typing import Any, NamedTuple

LIBRARIES = {"sklearn", "numpy", "scipy", "pandas", "builtins", "copyreg"}
BYTES_MAX = 1 << 29  # of the fits that a process keeps


class Digest:
    """Measures a value by its pickle, without storing the pickle."""

    def __init__(self, value: Any, pickler: type[pickle.Pickler] = pickle.Pickler) -> None:
        self.hash, self.n_bytes = hashlib.sha256(), 0
        self.value: bytes | None = None  # None: the pickler has refused
        try:
            pickler(self, 4).dump(value)
        except Exception:
            return
        self.value = self.hash.digest()

    def write(self, data: Any) -> None:
        self.hash.update(data)
        self.n_bytes += len(data)


class LibraryPickler(pickle.Pickler):
    """Refuses classes, functions and objects from outside the libraries."""

    def reducer_override(self, value: Any) -> Any:
        module = getattr(value, "__module__", None) or type(value).__module__
        if module.partition(".")[0] not in LIBRARIES:
            raise pickle.PicklingError(module)
        return NotImplemented


def is_from_libraries(value: Any) -> bool:
    return Digest(value, LibraryPickler).value is not None


class Fit(NamedTuple):
    model: Any  # not a copy, whose arrays could have another layout, and thus round sums differently
    digest: Digest  # of the model before its first prediction
    generator: Any  # the state of NumPy's global generator after the fit


class Fits:
    """The fits of the latest replication. Other replications have other seeds, and cannot use them."""

    def __init__(self) -> None:
        self.first_seed: int | None = None
        self.kept: dict[bytes, Fit] = {}
        self.n_bytes = 0

    def begin_run(self, first_seed: int) -> None:
        """The seed of a run's first model identifies its replication."""
        if first_seed != self.first_seed:
            self.first_seed, self.kept, self.n_bytes = first_seed, {}, 0

    def fitted(self, model: Any, x: Any, y: Any, seed: int) -> Any:
        """Fits the model, or returns an equal one that is fitted. `seed` is that of the global generators."""
        import numpy

        key = Digest((model, x, y, seed)).value if is_from_libraries(model) else None
        if key is None:
            model.fit(x, y)
            return model
        if key in self.kept:
            fit = self.kept[key]
            if Digest(fit.model).value == fit.digest.value:  # predictions change a few models
                numpy.random.set_state(fit.generator)
                return fit.model
            self.n_bytes -= self.kept.pop(key).digest.n_bytes
        model.fit(x, y)
        fit = Fit(model, Digest(model), numpy.random.get_state())
        if fit.digest.value is not None and self.n_bytes + fit.digest.n_bytes <= BYTES_MAX:
            self.n_bytes += fit.digest.n_bytes
            self.kept[key] = fit
        return model
