"""A figure of the program, as SVG, as PNG, or as its numbers."""
from __future__ import annotations

import functools
import os
import re
import shutil
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from .program import quietly, scratch_name, start

if TYPE_CHECKING:
    import pandas


def tick_names(script: str, axis: str) -> dict[int, str]:
    """The names along an axis of gnuplot's script, by their positions."""
    lines = re.findall(rf"^set {axis}tics [^(\n]*\((['\"].*)\)$", script, re.MULTILINE)  # upper panels have no names
    ticks = re.findall(r"""(?:'((?:[^']|'')*)'|"((?:[^"\\]|\\.)*)") (\d+)(?:, |$)""", max(lines, key=len, default=""))
    return {int(at): plain.replace("''", "'") or re.sub(r"\\(.)", r"\1", escaped.replace("\\n", " "))
            for plain, escaped, at in ticks}


def block_frame(block: str) -> pandas.DataFrame:
    """A block of gnuplot's data file. Its comment is "SERIES: GROUP: COLUMN, COLUMN", or "COLUMN, COLUMN; GROUP"."""
    import pandas

    comment, *lines = block.strip("\n").split("\n")
    rows = [[float(cell) if re.fullmatch(r"[-+.\de]+|-?nan|-?inf", cell, re.IGNORECASE) else cell.strip('"')
             for cell in re.findall(r'"[^"]*"|\S+', line)] for line in lines if line.strip()]
    names, _, group = comment[2:].partition("; ") if ": " not in comment.partition("; ")[0] else (comment[2:], "", "")
    series, _, names = names.rpartition(": ")
    quantity, _, group = (series.partition(": ") if series else ("", "", group))
    frame = pandas.DataFrame(rows)
    columns = [name.replace("\0", quantity) for name in  # the quantity may have a comma
               re.split(r", (?![^(]*\))", names.replace(quantity, "\0") if quantity else names)]
    if len(set(columns)) != len(columns) or len(columns) != frame.shape[1]:
        quantity, columns = quantity or names, ["x", "y", *(f"column{at}" for at in range(2, frame.shape[1]))]
    frame.columns = columns[:frame.shape[1]]
    frame.insert(0, "group", " ".join(group.split()))
    frame.insert(0, "series", quantity.rstrip(": "))
    return frame


class Figure:
    """A figure, which a notebook shows. `svg` is its text, `png` its image, and `data` has its numbers."""

    def __init__(self, words: Sequence[str], given: str, owner: object) -> None:
        self._words, self._given, self._owner = list(words), given, owner  # the owner keeps its files
        folder = Path(scratch_name(""))
        folder.mkdir()
        try:
            start([*words, f"--output={folder}/figure.svg"], given)
            self.svg, self._script, self._numbers = ((folder / f"figure.{ending}").read_text(encoding="utf-8")
                                                     for ending in ("svg", "gp", "dat"))
        finally:
            shutil.rmtree(folder)

    def save(self, path: str | os.PathLike[str]) -> None:
        """Writes the figure as PDF, PNG or SVG, by the ending of `path`."""
        if isinstance(self._owner, os.PathLike):
            os.fspath(self._owner)  # refuses a result that was written again
        quietly([*self._words, f"--output={os.fspath(path)}"], self._given)

    def savefig(self, path: str | os.PathLike[str], **of_matplotlib: Any) -> None:
        """The same as `save`. The figure has its final size and margins, so matplotlib's keywords are refused."""
        if of_matplotlib:
            raise TypeError(f"synod's figures take no `{next(iter(of_matplotlib))}`: leave it out, and choose the size "
                            'with plot(width="8 cm"), or draw the figure\'s `.data` with matplotlib')
        self.save(path)

    @functools.cached_property
    def png(self) -> bytes:
        folder = Path(scratch_name(""))
        folder.mkdir()
        try:
            self.save(folder / "figure.png")
            return (folder / "figure.png").read_bytes()
        finally:
            shutil.rmtree(folder)

    @functools.cached_property
    def data(self) -> pandas.DataFrame:
        """The numbers that are drawn, in the units of the axes. `series` and `group` name each curve or set of bars.

        If an axis has names, `x_name` or `y_name` has the name at each position.
        """
        import pandas

        frames = [block_frame(block) for block in self._numbers.split("\n\n\n") if block.strip()]
        data = pandas.concat([frame for frame in frames if len(frame) > 0], ignore_index=True)
        for axis, column in ("x", "x"), ("y", "y"), ("y", "place"):
            names = tick_names(self._script, axis)
            if any(names.values()) and list(names) == list(range(len(names))) and column in data:
                data[f"{axis}_name"] = data[column].round().map(names)
        return data

    def _repr_svg_(self) -> str:
        """Without the XML declaration, which nbconvert refuses."""
        return self.svg[self.svg.index("<svg"):]

    def _repr_png_(self) -> bytes:
        return self.png

    def __repr__(self) -> str:
        return "<synod.Figure>"
