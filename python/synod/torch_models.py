"""Makes the value of `workload.model` from a PyTorch module, its data and its clients. serve_torch.py runs it."""
from __future__ import annotations

import contextlib
import copy
import dataclasses
from collections.abc import Mapping
from typing import Any

import numpy
import torch
from torch.utils.data import DataLoader

from .labels import CLASSES, NUMBERS, ONE_CLASS, checked, codes_of, form_of
from .models import FIT_PATIENCE, Model, details_of
from .partitions import index_list, index_lists
from .serve_fit import takes
from .snapshots import LARGE_BYTES, Snapshot
from .torch_data import Rows, dataset_of, in_this_process
from .torch_modules import as_inputs, on_trial, scores_of, shared_names, tensors_of


def model_of(module: Any, loss: Any, fit: Any, keys: dict[str, Any]) -> Model:
    """A model without data."""
    if not isinstance(module, torch.nn.Module):
        raise TypeError(f"torch_model needs an instance of torch.nn.Module, such as Net(), but has got {module!r}")
    if any(torch.nn.parameter.is_lazy(part) for part in module.parameters()):
        raise ValueError("the module has lazy layers without weights: call it once with some inputs")
    if not any(part.requires_grad for part in module.parameters()):
        raise ValueError("the module has no parameter to train: give one of them requires_grad=True")
    if fit is not None and not (callable(fit) and (takes(fit, 3) or takes(fit, 2))):
        raise TypeError("`fit` must be a function of (module, data, context): give further parameters a default, or "
                        "set them with functools.partial")
    for name in shared_names(module, True) if fit is not None else ():
        layer = name.removesuffix("running_var")
        if layer != name and getattr(module.get_submodule(layer[:-1]), "momentum", 0) is None:
            raise ValueError(f"`{name}` has momentum=None, so it depends on a count of all earlier batches, which "
                             "separate clients do not have: give its layer a momentum, such as 0.1")
    snapshot, tensors = Snapshot((module, loss, fit)), tensors_of(module)
    content = {"module": snapshot.value[0], "x": None, "y": None, "loss": snapshot.value[1],
               "classes": keys.get("labels") != NUMBERS, "watches_buffers": True, "classifies": True}
    own: dict[str, Any] = {"parameters": sum(tensors[name].numel() for name in shared_names(module, fit is not None))}
    if fit is not None:
        content["fit"], own["patience"] = snapshot.value[2], FIT_PATIENCE
    details = {} if "name" in keys else {**details_of(loss), **details_of(fit)}
    return Model(type(module).__name__, content, {**own, **keys}, details=details, snapshots=(snapshot,))


def is_array(value: Any) -> bool:
    return hasattr(value, "ndim")


def is_dataset(value: Any) -> bool:
    """A list counts if it has pairs or dicts."""
    if isinstance(value, list):
        return bool(value) and isinstance(value[0], (tuple, Mapping))
    is_other = is_array(value) or isinstance(value, (tuple, Mapping, str, range))
    return isinstance(value, (DataLoader, torch.utils.data.Dataset)) or (hasattr(value, "__getitem__") and not is_other)


def array_of(value: Any) -> Any:
    return numpy.asarray(value.detach().cpu() if torch.is_tensor(value) else value)


def arrays_of(x: Any, y: Any) -> tuple[Any, Any]:
    """Large inputs stay a tensor, so that the user's code can name it without a second copy."""
    if y is None or len(x) != len(y):
        raise ValueError("x and y must both be given, with the same number of rows, unless x is a Dataset")
    is_large = torch.is_tensor(x) and x.numel() >= LARGE_BYTES and x.device.type == "cpu" and not x.requires_grad
    return x if is_large else array_of(x), checked(array_of(y))


def clients_of(data: Any) -> list[Any] | None:
    """None: these are not the data of several clients."""
    if isinstance(data, Mapping):
        data = [data[key] for key in (sorted(data) if all(isinstance(key, int) for key in data) else data)]
    return list(data) if isinstance(data, (list, tuple)) and data and all(map(is_dataset, data)) else None


def count_outputs(module: Any, rows: Rows) -> int | None:
    """None: the module fails, which the run will report."""
    with contextlib.suppress(Exception), torch.no_grad():
        x = rows.batch([0, 1])[0]
        trial = copy.deepcopy(module).eval()
        return int(scores_of(trial(as_inputs(x, trial))).numel()) // 2
    return None


def with_division(model: Model, **lists: Any) -> Model:
    return dataclasses.replace(model, content={**model.content,
                                               "division": {**model.content.get("division", {}), **lists}})


def with_clients(model: Model, clients: Any, key: str = "clients") -> Model:
    """`clients` are index lists, or the client of each row."""
    if "shards" in model.content.get("division", {}):
        raise ValueError(f"the model already has its clients: remove `{key}`")
    if clients_of(clients) is not None:
        raise TypeError(f"`{key}` takes index lists: give the Datasets of the clients as the data of torch_model")
    lists = index_lists(clients, model.n_rows, key)
    return with_division(model, shards=numpy.concatenate(lists), sizes=numpy.array([len(one) for one in lists]))


def with_test(model: Model, test: Any) -> Model:
    """A Dataset or a pair of arrays waits for the other data, and an index list is used at once."""
    is_pair = isinstance(test, tuple) and len(test) == 2 and getattr(test[0], "ndim", 0) > 0
    if is_pair or is_dataset(test):
        return dataclasses.replace(model, test=dataset_of(*arrays_of(*test)) if is_pair else test)
    return with_division(model, test=index_list(test, None, "`test`"))


def with_data(model: Model, x: Any, y: Any = None) -> Model:
    if model.n_rows is not None:
        raise ValueError("the model already has its data: remove `workload.data`")
    clients = clients_of(x)
    if y is not None and (clients is not None or isinstance(x, (DataLoader, torch.utils.data.Dataset))):
        raise TypeError("a Dataset has its own labels, so `y` must be None: write loss=... for a loss")
    has_arrays = y is not None or (clients is None and not is_dataset(x))
    if has_arrays:
        x, y = arrays_of(x, y)
    parts = clients or [dataset_of(x, y) if has_arrays else x]
    n_own = len(parts)
    parts = [in_this_process(one) if isinstance(one, DataLoader) else one
             for one in parts + ([] if model.test is None else [model.test])]
    rows = Rows(parts)
    sizes = numpy.diff(rows.starts)
    if not sizes.all():
        empty = int(sizes.argmin())
        raise ValueError(f"{f'client {empty}' if clients and empty < n_own else 'a Dataset'} has no rows")
    with on_trial():
        labels = checked(rows.labels())

    def n_outputs() -> int | None:
        with on_trial():
            return count_outputs(model.content["module"], rows)

    has_loss = model.content["loss"] is not None or "fit" in model.content  # a function `fit` has its own
    form = form_of(labels, has_loss, n_outputs, model.keys.get("labels"))
    is_plain = has_arrays and model.test is None
    snapshot = Snapshot(x if is_plain else parts, is_data=True)
    content: dict[str, Any] = {**model.content, "classes": form in ONE_CLASS}
    if is_plain:
        content.update(x=snapshot.value, y=y.copy())
    else:
        content.update(parts=snapshot.value, codes=codes_of(labels, form).copy(), has_floats=labels.dtype.kind == "f")
    if form not in (CLASSES, NUMBERS) or model.keys.get("labels") == NUMBERS:
        content["form"] = form
    if snapshot.file is not None or not has_arrays:
        content["is_large"] = True
    n_rows = int(rows.starts[n_own])
    keys = {**model.keys, "labels": CLASSES if form in ONE_CLASS else NUMBERS}
    made = dataclasses.replace(model, content=content, keys=keys, snapshots=(*model.snapshots, snapshot), test=None,
                               n_rows=n_rows)
    if model.test is not None:
        made = with_division(made, test=numpy.arange(n_rows, rows.starts[-1]))
    if clients is not None:
        made = with_clients(made, numpy.split(numpy.arange(n_rows), rows.starts[1:n_own]))
    return made
