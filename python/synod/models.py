"""Packs a model of scikit-learn or PyTorch for a scenario. serve.py unpacks it, in a process for each run."""
from __future__ import annotations

import io
import sys
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from .estimators import check, is_classifier, printed
from .program import note


@dataclass(frozen=True)
class Model:
    """A value for a scenario's `predictor` or `workload.model`: a copy of the model, and further keys."""

    name: str
    pickled: bytes = field(repr=False)
    keys: dict[str, Any]
    is_estimator: bool = False


def pickled(content: dict[str, Any]) -> bytes:
    import cloudpickle  # unlike pickle, it can store a class that a notebook defines

    class Pickler(cloudpickle.CloudPickler):  # type: ignore[misc]
        def reducer_override(self, value: Any) -> Any:
            torch = sys.modules.get("torch")
            if torch is not None and type(value) is torch.Tensor:  # its own form has an address, which varies
                return torch.tensor, (value.detach().cpu().numpy(),)
            return super().reducer_override(value)

    file = io.BytesIO()
    Pickler(file, protocol=4).dump(content)
    return file.getvalue()


def predictor(estimator: Any, **keys: Any) -> Model:
    """Makes a scikit-learn estimator the validators' `predictor`. Each validator fits its own clone.

    `keys` are those of the predictor `external`, such as `cost` or `keep`. Without them, the estimator itself can
    stand in the scenario. `name` replaces scikit-learn's own in tables and figures. A `random_state` that is None comes
    from the run's seed.
    """
    check(estimator)
    if hasattr(estimator, "n_features_in_"):
        note("the estimator is already fitted, but each validator fits a new clone to its own rows")
    keys = {"name": printed(estimator), "batch": True, "classifier": is_classifier(estimator), **keys}
    return Model(type(estimator).__name__, pickled({"estimator": estimator}), keys, True)


def torch_model(module: Any, x: Any = None, y: Any = None, loss: Callable[[Any, Any], Any] | None = None,
                **keys: Any) -> Model:
    """Makes a PyTorch module the `model` of the workload `fltrain`. All runs begin with its present weights.

    With inputs `x` and labels `y`, set the workload's `data` to "program"; otherwise the module learns synod's data.
    The default `loss` is the cross entropy, or the mean squared error if `y` has floats or `labels` is "numbers".
    `keys` are those of the model `external`. Only parameters are shared, so the module should have no running
    statistics, such as those of batch normalisation.
    """
    import numpy

    if (x is None) != (y is None) or (x is not None and len(x) != len(y)):
        raise ValueError("x and y must both be given, with the same number of rows")
    if x is not None:
        x, y = numpy.asarray(x), numpy.asarray(y).reshape(len(y))
        keys = {"labels": "numbers" if y.dtype.kind == "f" else "classes", **keys}
    content = {"module": module, "x": x, "y": y, "loss": loss, "classes": keys.get("labels") != "numbers"}
    n_weights = sum(part.numel() for part in module.parameters() if part.requires_grad)
    return Model(type(module).__name__, pickled(content), {"parameters": n_weights, **keys})
