"""The study of what consensus buys, on a table of the user."""
from __future__ import annotations

import html
import json
import os
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

from .commands import run
from .figure import Figure
from .program import Text, options, quietly, scratch_name
from .result import Result
from .scenario import Writer, prepared, settings

if TYPE_CHECKING:
    import pandas

TOP_KEYS = ("title", "caption", "seed", "replications", "validators", "network", "stop")


@dataclass(repr=False)
class Study:
    """A study that has run. It prints as its claims, and a notebook also shows its figure."""

    result: Result
    scenario: Text  # in YAML
    account: Text  # how the table was read, and which sources and lies were chosen

    @property
    def claims(self) -> pandas.DataFrame:
        return self.result.claims

    @property
    def figure(self) -> Figure:
        return self.result.plot("panels")

    def __repr__(self) -> str:
        return f"{self.account}\n\n{quietly(['show', os.fspath(self.result), '--claims'])}"

    def _repr_html_(self) -> str:
        return f'{self.figure._repr_svg_()}<pre style="white-space: pre-wrap">{html.escape(repr(self))}</pre>'


def as_yaml(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False)


def table_options(keys: Mapping[str, Any], folder: str | None) -> list[str]:
    """The options of `synod new` for dotted keys. DataFrames become files in `folder`."""
    keys = prepared(keys)
    writer = Writer(folder, settings(keys))
    writer.prepare()
    plain = writer.plain(keys)
    table = plain.pop("workload.data")
    table = table if isinstance(table, dict) else {"file": table}
    given = {"data": table["file"], "missing": plain.pop("workload.missing", None)}
    for name in "columns", "form":
        stated = {**table.get(name, {}), **plain.pop(f"workload.{name}", {})}
        given[name] = as_yaml(stated) if stated else None
    truths = plain.get("workload.truth_file")
    if isinstance(truths, str):
        given["truth_file"] = plain.pop("workload.truth_file")
    return options({**given, "set": [f"{key}={as_yaml(value)}" for key, value in plain.items()]})


def study(data: Any, set: Mapping[str, Any] | None = None, *, output: str | os.PathLike[str] | None = None,
          jobs: int | None = None, progress: bool | None = None, **workload: Any) -> Study:
    """Runs the study of `synod new --like consensus --data` on a DataFrame or a CSV file.

    Other keywords are keys of the workload `readings`: `truth="reference"`, `target="power"`, `sources=["a", "b"]`.
    `caption`, `replications` and other usual keys of the scenario work too, and `set` takes any.
    Print the study to see how the table was read. `output`, `jobs` and `progress` are those of `synod.run`.
    """
    folder = None if output is None else os.path.abspath(os.path.splitext(output)[0] + "-inputs")
    keys = {key if key in TOP_KEYS else f"workload.{key}": value for key, value in {"data": data, **workload}.items()}
    if not isinstance(data, (str, os.PathLike)):
        keys.setdefault("title", "What does consensus buy?")
    path = scratch_name(".yaml")
    said = quietly(["new", path, "--like=consensus", *table_options({**keys, **(set or {})}, folder)])
    scenario = Text(Path(path).read_text(encoding="utf-8"))
    result = run(scenario, output=output, jobs=jobs, progress=progress)
    return Study(result, scenario, Text(said.partition(f"\n{path}: ")[0]))
