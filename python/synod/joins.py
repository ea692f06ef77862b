"""Joins inputs that have labels by these labels. Where the position must count instead, a note says so."""
from __future__ import annotations

import json
import os
import sys
from collections.abc import Collection
from typing import Any

from .frames import identifies, is_default, is_frame, name_of, roles_of
from .program import note, start


def is_series(value: Any) -> bool:
    return "pandas" in sys.modules and isinstance(value, sys.modules["pandas"].Series)


def is_shuffled(index: Any) -> bool:
    """Is it the default index in another order?"""
    return index.dtype.kind in "iu" and not is_default(index) and is_default(index.sort_values())


def has_labels(series: Any) -> bool:
    """Has the index a name, or does it say more than the order?"""
    return series.index.name is not None or not is_default(series.index)


def may_number_rows(index: Any) -> bool:
    """Sorting and filtering leave such an index behind, so its numbers may equal some names by chance."""
    return index.dtype.kind in "iu" and (index.name is None or is_default(index.sort_values()))


def shared_key(truths: Any, tables: list[Any]) -> Any:
    """The name of the index on one side, if the other side has a column or an index of this name. Otherwise None."""
    frames = [truths, *tables]
    for name in [frame.index.name for frame in frames] if all(map(is_frame, frames)) else ():
        if name is not None and all(name in (*frame.columns, frame.index.name) for frame in frames):
            return name
    return None


def headings_of(table: Any) -> list[str]:
    """The names of the index and the columns of a DataFrame, or the headings of a file. Empty: they are not known."""
    if is_frame(table):
        return [name_of(label) for label in (*table.index.names, *table.columns) if label is not None]
    if isinstance(table, (str, os.PathLike)) and os.path.isfile(table):
        return list(json.loads(start(["check", "--texts", "files", "-"], f"{os.fspath(table)}\0").data))
    return []


def key_shared_with_file(tables: list[Any]) -> str | None:
    """The name of an index of different labels, if all the tables have it, and some of them are files."""
    indexes = [table.index for table in tables if is_frame(table)]
    if not 0 < len(indexes) < len(tables) or indexes[0].name is None:
        return None
    if not all(index.is_unique and index.dtype.kind in "iuO" for index in indexes):
        return None
    key, headings = name_of(indexes[0].name), [headings_of(table) for table in tables]
    if not all(key in names and len(names) > 1 for names in headings):
        return None
    roles = roles_of(*sorted({name for names in headings for name in names} - {key}))
    return None if {"item", "source"} & set(roles.values()) else key


def indexed_by(frame: Any, key: Any) -> Any:
    return frame.set_index(key) if key in frame.columns and frame.shape[1] > 1 else frame


def item_labels(data: Any, item: str | None) -> Any:
    """The labels of the items in their order: the cells of the column `item`, or else the index."""
    import pandas

    for label, column in data.items():
        if name_of(label) == item:
            return pandas.Index(column.unique())
    return data.index.unique(item) if item is not None and item in data.index.names else data.index


def truths_in_order(truths: Any, tables: list[Any], item: str | None, named: Collection[str]) -> tuple[Any, Any]:
    """The truths in the order of the items of the `tables`, and the name of the labels that were matched, or None.

    The program itself joins them by a column that it gets.
    """
    levels = truths.index.names if truths.index.dtype.kind != "M" else [truths.index.name or "time"]
    columns = [name_of(label) for label in truths.columns]
    if item in columns or any(name in named for name in (*columns, *map(name_of, levels))):
        return truths, None
    is_array = not truths.attrs.get("has_index", True) or not all(
        data.attrs.get("has_index", True) or item is not None for data in tables if is_frame(data))
    key = shared_key(truths, tables) if item is None and tables else None
    if key is not None:
        truths, tables = indexed_by(truths, key), [indexed_by(data, key) for data in tables]
    all_labels = [item_labels(data, item) for data in tables if is_frame(data)]
    labels = all_labels[0] if len(all_labels) == len(tables) > 0 else None
    if labels is not None and not all(map(labels.equals, all_labels)):
        labels = None
    is_keyed = key is not None or (item is not None and item in levels)
    matched = name_of(key if key is not None else item or truths.index.name or "index")
    if labels is None:
        differ = not all(map(is_default, (truths.index, *all_labels)))
    elif not is_keyed and (is_default(truths.index) or (is_default(labels) and item is None)):
        differ = not is_default(truths.index) or not is_default(labels)
    elif truths.index.equals(labels):
        return truths.reset_index(drop=True), matched
    elif truths.index.is_unique and labels.isin(truths.index).all():
        return truths.loc[labels].reset_index(drop=True), matched
    else:
        differ = True
    if differ and (not is_array or any(map(is_shuffled, (truths.index, *all_labels)))):
        note("the rows of `truth_file` are joined with the data by position, although their indexes differ: to join "
             "them by labels, give both the same index, or a column that `workload.item` names; .to_numpy() confirms "
             "the order")
    return truths, None


def roles_in_index(rows: Any) -> list[str]:
    """The levels of the index that `synod eval` gets as columns. Other levels that group the rows get a note."""
    if not is_frame(rows) and not is_series(rows):
        return []
    index = rows.index
    levels = {name: index.get_level_values(at) for at, name in enumerate(index.names) if isinstance(name, str)}
    groups = [name for name, level in levels.items() if 1 < level.nunique() < len(level)]
    has_names = is_frame(rows) and rows.columns.dtype.kind not in "iu"
    if not levels:
        return []
    columns = [name_of(label) for label in rows.columns] if has_names else []
    roles = roles_of(*dict.fromkeys([*levels, *columns]))
    if has_names and any(roles[name] == "item" for name in (*groups, *columns)):
        return [name for name in levels if identifies(roles[name])]
    if groups and (roles[groups[0]] == "item" or not identifies(roles[groups[0]])):
        note(f"rows that differ in the index `{groups[0]}` are taken together: to decide each item alone, give a "
             "DataFrame with these labels in a column `item`")
    return []
