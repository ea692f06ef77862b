"""Reads the user's Datasets and DataLoaders as numbered rows, and makes the data of one client from some rows."""
from __future__ import annotations

import copy
from collections.abc import Mapping, Sequence
from typing import Any

import numpy
import torch
from torch.utils import data as loading

from .program import without_warnings

LABEL_KEYS = ("label", "labels", "target", "y")
WHOLE_SAMPLERS = (loading.SequentialSampler, loading.RandomSampler)


def keys_of(item: Any) -> tuple[Any, Any]:
    """Where an item or a batch has its inputs and its label."""
    if isinstance(item, Mapping) and len(item) == 2:
        first, second = item
        if second in LABEL_KEYS:
            return first, second
        if first in LABEL_KEYS:
            return second, first
    if isinstance(item, (tuple, list)) and len(item) == 2:
        return 0, 1
    found = f"a {type(item).__name__}"
    if isinstance(item, (Mapping, tuple, list)):
        found += f" with the keys {list(item)}" if isinstance(item, Mapping) else f" of {len(item)} values"
    raise TypeError("each item of a Dataset must be a pair (inputs, label), or a dict with `label` and one other key, "
                    f"but one is {found}")


def pair_of(item: Any) -> tuple[Any, Any]:
    inputs, label = keys_of(item)
    return item[inputs], item[label]


def in_this_process(loader: Any, **members: Any) -> Any:
    """A copy of a DataLoader without workers, since the runs themselves use the cores."""
    own = copy.copy(loader)
    vars(own).update(num_workers=0, persistent_workers=False, prefetch_factor=None, timeout=0, pin_memory=False,
                     _iterator=None, **members)
    return own


def sampler_of(loader: Any) -> Any:
    return getattr(loader.batch_sampler, "sampler", loader.batch_sampler)


def listed_places(loader: Any) -> Any:
    """The items that a DataLoader's sampler selects. None: it may draw any."""
    sampler = sampler_of(loader)
    if isinstance(sampler, loading.SubsetRandomSampler):
        sampler = sampler.indices
    elif isinstance(sampler, loading.DistributedSampler):
        sampler = sorted(sampler)
    return numpy.asarray(sampler, int) if isinstance(sampler, (Sequence, numpy.ndarray, torch.Tensor)) else None


def unwrapped(dataset: Any, places: Any) -> tuple[Any, Any]:
    """The Dataset below all Subsets, and the places of these items in it."""
    while type(dataset) is loading.Subset:
        dataset, places = dataset.dataset, numpy.asarray(dataset.indices, int)[places]
    return dataset, places


def dataset_of(x: Any, y: Any) -> Any:
    """Shares the memory of the inputs. Nothing writes to it, so it may be read-only."""
    if not torch.is_tensor(x) and min(x.strides) < 0:
        x = x.copy()
    y = y.astype("i8" if y.dtype.kind == "u" else y.dtype)
    with without_warnings():
        return loading.TensorDataset(torch.as_tensor(x), torch.as_tensor(y))


def has_tensors(dataset: Any) -> bool:
    return type(dataset) is loading.TensorDataset and len(dataset.tensors) == 2


def labels_of(dataset: Any, places: Any) -> Any:
    """Reads no inputs if the Dataset has a list of its labels, since a transform takes long."""
    dataset, places = unwrapped(dataset, places)
    if has_tensors(dataset):
        return dataset.tensors[1].detach().numpy()[places]
    is_known = getattr(type(dataset).__getitem__, "__module__", "").startswith("torchvision.")
    if is_known and hasattr(dataset, "targets") and getattr(dataset, "target_transform", None) is None:
        labels = numpy.asarray(dataset.targets)[places]
        if numpy.array_equal(labels[0], pair_of(dataset[int(places[0])])[1]):
            return labels
    return stacked([numpy.asarray(pair_of(dataset[place])[1])[None] for place in places.tolist()])


def stacked(labels: list[Any]) -> Any:
    shapes = sorted({one.shape[1:] for one in labels})
    if len(shapes) > 1:
        raise ValueError(f"all labels must have the same shape, but there are {shapes[0]} and {shapes[-1]}: pad them. "
                         "If a pair has all rows of a client, write TensorDataset(x, y)")
    return numpy.concatenate(labels)


class Tensors(loading.TensorDataset):  # type: ignore[misc]
    """The rows of a client. It notices whether they are read."""

    def __init__(self, x: Any, y: Any) -> None:
        self.own, self.is_read = (x, y), False

    @property
    def tensors(self) -> tuple[Any, Any]:
        self.is_read = True
        return self.own

    def __len__(self) -> int:
        return len(self.own[0])


class Altered(loading.Dataset):  # type: ignore[misc]
    """The items of an attacker, which serve_fit.Poison changes after the Dataset's own transforms."""

    def __init__(self, dataset: Any, places: Any, poison: Any) -> None:
        self._dataset, self._places, self._poison = dataset, places, poison
        self._positions = {place: position for position, place in enumerate(places.tolist())}

    def __len__(self) -> int:
        return len(self._dataset)

    def __getitem__(self, place: Any) -> Any:
        if isinstance(place, slice) or numpy.ndim(place) > 0:  # a TensorDataset gives several rows at once
            places = torch.arange(len(self))[place].tolist()
            return tuple(pair_of(loading.default_collate([self[one] for one in places])))
        item = self._dataset[place]
        position = self._positions.get(int(place) % len(self))
        if position is None:
            return item
        x, y = self._poison.item(position, *pair_of(item))
        return {**item, **dict(zip(keys_of(item), (x, y)))} if isinstance(item, Mapping) else (x, y)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_"):
            raise AttributeError(name)
        value = getattr(self._dataset, name)
        if name == "dataset" and type(self._dataset) is loading.Subset:
            return Altered(value, numpy.asarray(self._dataset.indices, int)[self._places], self._poison)
        if name in (*LABEL_KEYS, "targets"):
            return self._poison.relabelled(value, self._places)
        return self[:] if name == "tensors" and has_tensors(self._dataset) else value


class Part:
    """One Dataset or DataLoader of the user."""

    def __init__(self, given: Any) -> None:
        self.loader = given if isinstance(given, loading.DataLoader) else None
        self.dataset = given if self.loader is None else given.dataset
        if isinstance(self.dataset, loading.IterableDataset) or not hasattr(self.dataset, "__len__"):
            raise TypeError(f"synod selects rows by their numbers, which this {type(self.dataset).__name__} does not "
                            "allow: give a Dataset with `__len__` and `__getitem__`, or list(dataset)")
        if self.loader is not None and self.loader.batch_sampler is None:
            raise ValueError("a DataLoader needs a `batch_size`, since each item of its Dataset must be one row")
        listed = None if self.loader is None else listed_places(self.loader)
        self.places = numpy.arange(len(self.dataset)) if listed is None else listed
        self.base, self.base_places = unwrapped(self.dataset, self.places)

    def like_loader(self, dataset: Any) -> Any:
        """Gives other rows the settings of the DataLoader, if there is one."""
        if self.loader is None:
            return dataset
        sampler, batches = sampler_of(self.loader), self.loader.batch_sampler
        is_plain = type(sampler) in WHOLE_SAMPLERS and not getattr(sampler, "replacement", False)
        if type(batches) is not loading.BatchSampler or not (is_plain or listed_places(self.loader) is not None):
            raise ValueError(f"synod cannot use a DataLoader's {type(sampler).__name__} for a part of its rows: give "
                             "torch_model a `test`, or give it Datasets and make the DataLoader in `fit`")
        shuffles = isinstance(sampler, (loading.RandomSampler, loading.SubsetRandomSampler)) or \
            getattr(sampler, "shuffle", False)
        return loading.DataLoader(dataset, batches.batch_size, shuffles, collate_fn=self.loader.collate_fn,
                                  drop_last=batches.drop_last, generator=self.loader.generator)


class Rows:
    """The rows of all parts, numbered in their order."""

    def __init__(self, given: Sequence[Any]) -> None:
        self.parts = [Part(one) for one in given]
        self.starts = numpy.cumsum([0] + [len(part.places) for part in self.parts])

    def labels(self) -> Any:
        return stacked([labels_of(part.base, part.base_places) for part in self.parts])

    def located(self, rows: Any) -> list[tuple[Part, Any]]:
        """Each stretch of rows within one part, with their numbers in this part."""
        rows = numpy.asarray(rows, int)
        owners = self.starts.searchsorted(rows, "right") - 1
        cuts = numpy.flatnonzero(numpy.diff(owners)) + 1
        return [(self.parts[owner], stretch - self.starts[owner])
                for owner, stretch in zip(owners[[0, *cuts]], numpy.split(rows, cuts))]

    def batch(self, rows: Any) -> tuple[Any, Any]:
        """Copies of the inputs and of the labels."""
        stretches = self.located(rows)
        loader = stretches[0][0].loader
        collate = loading.default_collate if loader is None else loader.collate_fn
        if collate is loading.default_collate and all(has_tensors(part.base) for part, _ in stretches):
            pieces = [part.base[torch.from_numpy(part.base_places[own])] for part, own in stretches]
            x, y = pieces[0] if len(pieces) == 1 else map(torch.cat, zip(*pieces))
        else:
            x, y = pair_of(collate([part.base[at] for part, own in stretches for at in part.base_places[own].tolist()]))
        if not torch.is_tensor(x):
            raise TypeError(f"the inputs of a batch must be one tensor, but they are a {type(x).__name__}")
        return x, torch.as_tensor(y)

    def are_tensors(self, rows: Any) -> bool:
        return all(part.loader is None and has_tensors(part.base) for part, _ in self.located(rows))

    def of_client(self, rows: Any, poison: Any) -> Any:
        """The user's own Dataset or DataLoader if it has just these rows, and otherwise one like it."""
        stretches = self.located(rows)
        first, own = stretches[0]
        if len(stretches) == 1 and numpy.array_equal(own, numpy.arange(len(first.places))):
            dataset = first.dataset if poison is None else Altered(first.dataset, first.places, poison)
            return dataset if first.loader is None else in_this_process(first.loader, dataset=dataset)
        subsets = [loading.Subset(part.dataset, part.places[own].tolist()) for part, own in stretches]
        dataset = subsets[0] if len(subsets) == 1 else loading.ConcatDataset(subsets)
        return first.like_loader(dataset if poison is None else Altered(dataset, numpy.arange(len(rows)), poison))
