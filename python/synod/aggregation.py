"""Applies one aggregator to an array or a DataFrame, with `synod eval`."""
from __future__ import annotations

import csv
import datetime
import functools
import io
import json
import math
import os
from collections.abc import Callable
from typing import Any

from .frames import Use, is_frame, table_of
from .joins import roles_in_index
from .models import Model
from .program import Error, note, options, scratch_name, start
from .rules import Rule, with_rules
from .scenario import Writer

PARTS = ("decision", "scores", "interval", "weights", "credits")
Line = tuple[list[str], Any]  # the words at the beginning of a line of the result, and its numbers


class Number(float):
    """A decision with `interval`, `weights` and `credits`. Each is an array, or None if the aggregator gives none."""

    interval = weights = credits = None


@functools.lru_cache(maxsize=None)
def vector_class() -> Any:
    """The same for a vector. The class is made late, since NumPy is imported only when it is needed."""
    import numpy

    class Vector(numpy.ndarray):  # type: ignore[misc]
        interval = weights = credits = None

        def __repr__(self) -> str:
            return repr(numpy.asarray(self))

        def __array_wrap__(self, array: Any, *context: Any) -> Any:
            return numpy.asarray(array)[()]  # what is computed from a decision is a plain array or number

        def __reduce_ex__(self, protocol: Any) -> Any:
            return decision_of, (numpy.asarray(self), False, vars(self))

    return Vector


def decision_of(values: Any, is_single: bool, more: dict[str, Any]) -> Any:
    if not more:
        return float(values[0]) if is_single else values
    decision = Number(values[0]) if is_single else values.view(vector_class())
    vars(decision).update(more)
    return decision


def number_of(value: Any) -> Any:
    """A cell of an array of objects."""
    import numpy

    if value is numpy.ma.masked or type(value).__name__ in ("NAType", "NaTType"):
        return math.nan
    if isinstance(value, (datetime.timedelta, numpy.timedelta64)):
        return value / numpy.timedelta64(1, "s") if hasattr(value, "dtype") else value / datetime.timedelta(seconds=1)
    return value


def array_of(rows: Any) -> Any:
    """The rows as floats. Durations become seconds, and masked or missing values become NaN."""
    import numpy

    array = numpy.ma.asarray(rows)
    values, gaps = array.data, numpy.ma.getmask(array)
    if values.dtype.kind in "mM":
        gaps = gaps | numpy.isnat(values)
    if values.dtype.kind == "m":
        values = values / numpy.timedelta64(1, "s")
    elif values.dtype.kind == "O":
        values = numpy.frompyfunc(number_of, 1, 1)(values)
    values = numpy.asarray(values, float)
    return numpy.where(gaps, math.nan, values) if gaps.any() else values


def array_lines(words: list[str], rows: Any) -> list[Line]:
    """Arrays travel in binary, in both directions."""
    import numpy

    path = scratch_name(".npy")
    try:
        numpy.save(path, numpy.ascontiguousarray(rows))
        data, at, lines = start([*words, path]).data, 0, []
    except Error as error:
        raise Error(str(error).replace(f"{path}: ", ""), error.status) from None
    finally:
        os.remove(path)
    while at < len(data):
        end = data.index(b"\n", at) + 1
        *head, last = data[at:end - 1].decode().split(",")
        n = int(last[1:]) if last.startswith("#") else 0
        lines.append((head, numpy.frombuffer(data, float, n, end) + 0.) if n > 0 else ([last], None))
        at = end + 8 * n
    return lines


def is_part(cell: str) -> bool:
    return cell in (*PARTS, "undecided") or cell.startswith("own_")


def frame_lines(words: list[str], rows: Any, levels: list[str]) -> list[Line]:
    import numpy

    table = table_of(rows, Use(levels))
    stated = {key: json.dumps(value, ensure_ascii=False) for key, value in table.statement.items() if value}
    lines: list[Line] = []
    for cells in csv.reader(io.StringIO(start([*words, "-", *options(stated)], table.content.decode()).text)):
        n_words = 2 if cells[1:2] and is_part(cells[1]) else int(is_part(cells[0]))
        lines.append((cells[:n_words], numpy.array(cells[n_words:], float) if cells[n_words:] else None))
    return lines


def series_frame(lines: list[Line]) -> Any:
    """A row for each item. Vectors are arrays in their cells."""
    import pandas

    items: dict[str, dict[str, Any]] = {}
    if lines[-1][0] == ["mean", "credits"]:
        lines = lines[:-1]
    for (item, part), values in lines:
        if values is None:
            part, values = "decision", [math.nan]
        is_single = part.startswith("own_") or (part == "decision" and len(values) == 1)
        items.setdefault(item, {})[part] = values[0] if is_single else values
    return pandas.DataFrame(list(items.values()), pandas.Index(list(items), name="item"))


def aggregate(rule: str | os.PathLike[str] | Callable[..., Any] | Rule, rows: Any, faulty: int | None = None,
              **parameters: Any) -> Any:
    """Apply one aggregator to an array of reports, without simulating a protocol.

    Like the command `synod eval`, this function also accepts the name of a scorer, an attack or a reward rule, and then
    returns the scores, the falsified reports or the rewards.

    Parameters
    ----------
    rule : str, path or callable
        The name of a built-in aggregator, the path of a Lua script, or a Python function.
    rows : array-like or DataFrame
        The reports, with one number or one row for each validator. In a DataFrame, columns such as `score`,
        `confidence` and `stake` describe the reports, as `synod.call("help", "eval")` explains. A column `item`
        divides the rows into successive items, for an aggregator with a memory.
    faulty : int, optional
        The number of falsified reports to tolerate. The default is (n - 1) // 3 for n reports.
    **parameters
        The aggregator's own parameters, such as `before="nnm"`.

    Returns
    -------
    float, numpy.ndarray or DataFrame
        The decision, which is a float for a flat list of numbers, and otherwise an array. NaN means that the
        aggregator could not decide. If the aggregator also computes an `interval`, `weights`, `credits` or its own
        KPIs, they are attributes of the decision. For successive items, the result is a DataFrame with a row for each.

    Examples
    --------
    >>> synod.aggregate("median", [1.0, 2.0, 100.0])
    2.0
    >>> synod.aggregate("mean", [[1, 10], [3, 30]])
    array([ 2., 20.])
    """
    import numpy

    writer = Writer(None)
    keys = writer.plain(parameters)
    if not isinstance(rule, (str, os.PathLike)):
        function = with_rules(rule, "aggregator")
        if not isinstance(function, Model):
            raise TypeError('the first argument is the aggregator, as in synod.aggregate("median", rows)')
        keys = {**writer.model(function), **keys}
        rule = str(keys.pop("kind"))
    texts = {key: json.dumps(value) for key, value in keys.items()}
    words = ["eval", os.fspath(rule), *options({"faulty": faulty, "set": texts, "allow_command": writer.commands})]
    levels = roles_in_index(rows)
    if is_frame(rows) and (rows.columns.dtype.kind not in "iu" or rows.isna().any(axis=None)):
        lines = frame_lines(words, rows, levels)
    else:
        try:
            rows = array_of(rows)
        except ValueError as error:
            raise Error(f"rows must be numbers, or lists of numbers that have one length: {error}") from None
        if rows.ndim not in (1, 2) or rows.size == 0:
            raise Error(f"rows must be a list of numbers or a matrix, but have the shape {rows.shape}")
        try:
            lines = array_lines(words, rows)
        except Error:
            if numpy.isfinite(rows).all():
                raise
            raise Error("rows must have finite numbers only: drop the rows with NaN, NaT or a mask, which are no "
                        "reports") from None
    if any(len(head) == 2 for head, _ in lines):
        return series_frame(lines)
    results = [values for head, values in lines if not head]
    more = {head[0]: float(values[0]) if head[0].startswith("own_") else values
            for head, values in lines if head and values is not None}
    if not results and (["undecided"], None) not in lines:  # a reward rule
        return more["credits"]
    if len(results) > 1:  # scores or lies
        return numpy.array(results).squeeze()
    if not results:
        note(f"`{rule}` leaves these reports undecided, which gives NaN: it may need more rows, or a DataFrame with a "
             "column such as `sd`")
    width = rows.shape[1] if rows.ndim == 2 and not is_frame(rows) else 1
    values = results[0] if results else numpy.full(width, math.nan)
    return decision_of(values, rows.ndim == 1 and len(values) == 1, more)
