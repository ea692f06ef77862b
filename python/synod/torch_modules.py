"""What a PyTorch module shares with the validators, and in which modes its layers train."""
from __future__ import annotations

import collections
import contextlib
import logging
import operator
import random
import types
from collections.abc import Iterator
from typing import Any

import numpy
import torch
from torch.nn.utils.parametrizations import _SpectralNorm
from torch.nn.utils.spectral_norm import SpectralNorm

from .program import without_warnings
from .unpacking import seed_generators

STATISTICS = ("running_mean", "running_var")
CONTAINERS = (dict, list, set, collections.deque)
# A module may name these, but they are no part of its state.
FOREIGN = (type, types.ModuleType, types.FunctionType, logging.Logger, torch.utils.data.Dataset)


@contextlib.contextmanager
def on_trial() -> Iterator[None]:
    """Within this block, the user's code draws fixed random numbers and gives no warnings. It leaves no trace in the
    global generators."""
    states = random.getstate(), numpy.random.get_state(), torch.get_rng_state()
    seed_generators(0)
    try:
        with without_warnings():
            yield
    finally:
        random.setstate(states[0])
        numpy.random.set_state(states[1])
        torch.set_rng_state(states[2])


def frozen_layers(module: Any) -> list[Any]:
    """The layers that stay in the mode `eval` during the training.

    If the whole module is in this mode, the user may just have tested it, so only layers with frozen parameters stay.
    """
    if module.training:
        return [layer for layer in module.modules() if not layer.training]
    frozen = [layer for layer in module.modules() if {part.requires_grad for part in layer.parameters()} == {False}]
    return [inner for layer in frozen for inner in layer.modules() if not inner.training]


def tensors_of(module: Any) -> dict[str, Any]:
    return {**dict(module.named_parameters()), **dict(module.named_buffers())}


def estimates_of(layer: Any) -> list[str]:
    """The buffers that a layer learns without gradients: running statistics, and the vectors of a spectral norm."""
    norms = [hook.name for hook in layer._forward_pre_hooks.values() if isinstance(hook, SpectralNorm)]
    norms += [""] if isinstance(layer, _SpectralNorm) else []
    return [*STATISTICS, *(name + ending for name in norms for ending in ("_u", "_v"))]


def shared_names(module: Any, has_fit: bool) -> list[str]:
    """The tensors that make the vector of weights. A client's own training also sends its layers' estimates."""
    names = [name for name, part in module.named_parameters() if part.requires_grad]
    frozen = set(map(id, frozen_layers(module)))
    for name, _ in module.named_buffers() if has_fit else ():
        path, _, own = name.rpartition(".")
        layer = module.get_submodule(path)
        if own in estimates_of(layer) and id(layer) not in frozen:
            names.append(name)
    return names


def members_of(container: Any) -> list[Any]:
    return [*container, *container.values()] if isinstance(container, dict) else list(container)


class FirstState:
    """All that a module holds: layers, hooks, attributes, tensors, and objects such as an optimiser.

    It is restored in place, since a loss or a client's optimiser may name these parts.
    """

    def __init__(self, module: Any) -> None:
        self.containers: list[tuple[Any, list[Any]]] = []
        self.tensors: dict[int, tuple[Any, Any, Any, bool]] = {}  # with their memory, numbers and `requires_grad`
        seen: dict[int, Any] = {}  # keeps each value alive, so that no later one gets its identity
        waiting = [module]
        while waiting:
            value = waiting.pop()
            if id(value) in seen or isinstance(value, FOREIGN):
                continue
            seen[id(value)] = value
            if isinstance(value, numpy.ndarray) and value.flags.writeable:
                with contextlib.suppress(TypeError, ValueError):  # PyTorch has no such type or layout
                    waiting.append(torch.from_numpy(value))
            elif torch.is_tensor(value):
                if value.is_leaf and value.layout == torch.strided:
                    self.tensors[id(value)] = value, value.data, value.detach().clone(), value.requires_grad
            elif isinstance(value, (*CONTAINERS, tuple)):
                waiting += members_of(value)
                self.containers.append((value, members_of(value)))
            else:
                waiting.append(getattr(value, "__dict__", None))

    def differs(self, part: Any, now: Any) -> bool:
        """Has `now`, which has taken the place of `part` or is the same, other numbers than `part` had at first?"""
        if id(part) not in self.tensors:
            return False
        first = self.tensors[id(part)][2]
        return now is None or not (now.to(first.dtype).equal(first) or bool(first.isnan().any()))

    def restore(self) -> None:
        for container, first in self.containers:
            now = members_of(container)
            if len(now) != len(first) or not all(map(operator.is_, now, first)):
                container.clear()
                members = dict(zip(first, first[len(first) // 2:])) if isinstance(container, dict) else first
                getattr(container, "update" if isinstance(container, (dict, set)) else "extend")(members)
        for part, memory, numbers, trains in self.tensors.values():
            part.data = memory
            if self.differs(part, part):
                memory.copy_(numbers)
            part.requires_grad_(trains).grad = None
            for name in "_backward_hooks", "_post_accumulate_grad_hooks":  # a stored tensor has none
                (getattr(part, name, None) or {}).clear()


def vector_of(parts: list[Any]) -> Any:
    return torch.cat([part.detach().reshape(-1).double() for part in parts]).numpy()


def fill(parts: list[Any], vector: Any) -> None:
    """Writes the numbers of a vector into tensors, in place."""
    with torch.no_grad():
        for part, numbers in zip(parts, torch.tensor(vector).split([part.numel() for part in parts])):
            part.copy_(numbers.reshape(part.shape))


def scores_of(outputs: Any) -> Any:
    """The predictions among a module's outputs, which may have further results for its loss."""
    if isinstance(outputs, (tuple, list)):
        return outputs[0]
    scores = outputs.get("logits") if isinstance(outputs, dict) else outputs
    if not torch.is_tensor(scores):
        raise TypeError(f"the module must return a tensor, or a tuple that begins with one, but it has returned a "
                        f"{type(outputs).__name__}")
    return scores


def as_inputs(x: Any, module: Any) -> Any:
    """Real numbers get the type of the module's weights, and integers stay."""
    kind = next(part.dtype for part in module.parameters() if part.requires_grad)
    return x.to(kind) if x.is_floating_point() else x


def load(module: Any, weights: Any, buffers: Any) -> None:
    """Gives a module the arrays `weights` and `state` of the table `weights`."""
    tensors = tensors_of(module)
    layouts = [[tensors[name] for name in shared_names(module, has_fit)] for has_fit in (False, True)]
    sizes = [sum(part.numel() for part in parts) for parts in layouts]
    if len(weights) not in sizes or len(buffers) not in (0, sum(part.numel() for part in module.buffers())):
        raise ValueError(f"the run has trained {len(weights)} weights, but this module has {sizes[0]}, or other "
                         "buffers: give a module with the same layers, of which the same ones are frozen")
    fill(layouts[sizes.index(len(weights))], weights)
    if len(buffers) > 0:
        fill(list(module.buffers()), buffers)
