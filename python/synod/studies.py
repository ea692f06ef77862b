"""The study of what consensus buys, on a table of the user."""
from __future__ import annotations

import html
import json
import os
import re
import warnings
from collections.abc import Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from .commands import run
from .figure import Figure
from .program import Note, Text, options, quietly, scratch_name, several
from .result import Result
from .rules import with_rules
from .scenario import Writer, is_estimator, prepared, settings

if TYPE_CHECKING:
    import pandas

TOP_KEYS = ("title", "caption", "seed", "replications", "validators", "network", "stop", "predictor", "scorer",
            "aggregator")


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


class Permitted(Text):
    """A scenario, with the commands that the package has written into it."""

    commands: list[str]


def with_cases(text: str, own: list[tuple[str, Any]]) -> str:
    """Adds a case for each aggregator and scorer to `zip` and to the first panel. `synod new` gives each key a line.

    A scorer stands before the aggregator of the built-in scorer. Other keys are those of the first case.
    """
    block = re.search(r"^zip:.*\n((?:  .*\n)+)", text, re.MULTILINE)
    assert block is not None
    rows = {key: re.split(r", (?![^{]*})", values) for key, values in re.findall(r"(\S+): \[(.*)\]", block[1])}
    for at, ties in enumerate(rows.pop("aggregator.ties", [])):  # the user's aggregator lacks this key
        rows["aggregator"][at] = f"{{kind: {rows['aggregator'][at]}, ties: {ties}}}"
    scored = next(rule for rule, scorer in zip(rows["aggregator"], rows["scorer"]) if scorer != "none")
    shown = ""
    for key, rule in own:
        name = rule if isinstance(rule, str) else rule.get("name", rule.get("kind"))
        name = "your " + re.sub(r"[^\w.-]+", " ", str(name)).strip()
        name += f" {len(rows['case'])}" if name in rows["case"] else ""
        case = {"case": name, "aggregator": scored, key: as_yaml(rule)}
        for one, values in rows.items():
            values.append(case.get(one, values[0]))
        shown += f", case={name}"
    text = text.replace(block[1], "".join(f"  {key}: [{', '.join(values)}]\n" for key, values in rows.items()))
    text, n_panels = re.subn(r"(\npanels:\n.*)\]", rf"\1{shown}]", text)
    assert n_panels == 1
    return text


def table_options(plain: dict[str, Any]) -> list[str]:
    """The options of `synod new` for dotted keys."""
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
    All cases use your `predictor`. Your `aggregator` and `scorer`, or lists of them, become further cases.
    Print the study to see how the table was read. `output`, `jobs` and `progress` are those of `synod.run`.
    """
    folder = None if output is None else os.path.splitext(output)[0] + "-inputs"
    keys = {key if key in TOP_KEYS else f"workload.{key}": value for key, value in {"data": data, **workload}.items()}
    if not isinstance(data, (str, os.PathLike)):
        keys.setdefault("title", "What does consensus buy?")
    path = scratch_name(".yaml")
    keys = prepared(with_rules({**keys, **(set or {})}))
    if is_estimator(keys.get("predictor")):  # hundreds of short runs would mostly wait for Python's imports
        keys["predictor"] = replace(keys["predictor"], keys={"reuse": True, **keys["predictor"].keys})
    writer = Writer(folder, settings(keys))
    writer.prepare()
    plain = writer.plain(keys)
    own = [(key, rule) for key in ("aggregator", "scorer") for rule in several(plain.pop(key, []))]
    said = quietly(["new", path, "--like=consensus", *table_options(plain)])
    text = Path(path).read_text(encoding="utf-8")
    if folder is not None:  # `synod new` writes the absolute path, but an archive should not show it
        text = text.replace(f"{os.path.realpath(folder)}/", f"{folder}/")
    scenario = Permitted(with_cases(text, own) if own else text)
    scenario.commands = writer.commands
    with warnings.catch_warnings():
        warnings.filterwarnings("ignore", r"\d+ of \d+ runs (is|are) unsafe", Note)  # the claims are about these runs
        result = run(scenario, output=output, jobs=jobs, progress=progress)
    return Study(result, scenario, Text(said.partition(f"\n{path}: ")[0]))
