"""Gives Python's values to the program: a dict as a scenario, a DataFrame as a table, a model as a command."""
from __future__ import annotations

import contextlib
import datetime
import hashlib
import itertools
import json
import math
import os
import pickle
import re
import shlex
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Union

from .estimators import Parameter, check, failure_on, nearest_parameter, parameters_of, rows_of, selects_columns
from .frames import Table, as_frame, duration, is_frame, name_of, settings_text, table_of
from .models import Model, pickled, predictor
from .program import Error, note, scratch, scratch_name
from .rules import with_rules

Scenario = Union[Mapping[str, Any], str, "os.PathLike[str]"]
SWEEPS = ("sweep", "zip")
DATA_KEYS = ("data", "truth_file")
COLUMN_KEYS = ("sources", "features", "time", "sd", "age", "truth", "target", "item", "source", "value")


def is_list(value: Any) -> bool:
    return isinstance(value, Iterable) and not isinstance(value, (str, bytes, Mapping, set, frozenset)) and \
        not is_frame(value) and not hasattr(value, "fit") and getattr(value, "ndim", 1) > 0


def prepared(value: Any, key: str = "", is_swept: bool = False) -> Any:
    """A part of a scenario in which tables are DataFrames, estimators are Models, and swept values are lists."""
    last = key.rpartition(".")[2]
    if key in SWEEPS and isinstance(value, Mapping):
        return {name: prepared(entry, str(name), True) for name, entry in value.items()}
    if is_swept and is_list(value) and not (last in DATA_KEYS and getattr(value, "ndim", 1) > 1):
        entries = value.tolist() if getattr(getattr(value, "dtype", None), "kind", "m") != "m" else value
        return [prepared(entry, key) for entry in entries]
    if key.startswith("predictor."):  # may be a parameter of an estimator, which takes any value
        return value
    if isinstance(value, Mapping):
        return {name: prepared(entry, f"{key}.{name}" if key else str(name)) for name, entry in value.items()}
    if last in DATA_KEYS or key.endswith("data.file"):
        return as_frame(value)
    if key == "predictor" and isinstance(value, (list, tuple)):
        return [prepared(entry, key) for entry in value]
    if key == "predictor" and hasattr(value, "named_parameters") and not hasattr(value, "fit"):
        raise TypeError("a PyTorch module is no predictor: write synod.torch_model(module) as the `model` of the "
                        "workload `fltrain`")
    if key == "predictor" and (callable(value) or hasattr(value, "fit")):
        return predictor(value)
    return value


def settings(value: Any, key: str = "", is_swept: bool = False) -> Iterator[tuple[str, Any]]:
    """Each value that a prepared scenario gives a key, with the key's whole name. A swept key has several."""
    if key in SWEEPS and is_frame(value):
        value = value.to_dict("list")
    if key in SWEEPS and isinstance(value, Mapping):
        for name, entry in value.items():
            yield from settings(entry, str(name), True)
    elif is_swept and isinstance(value, list):
        for entry in value:
            yield from settings(entry, key)
    else:
        yield key, value
        for name, entry in value.items() if isinstance(value, Mapping) else ():
            yield from settings(entry, f"{key}.{name}" if key else str(name))


def table_of_file(path: Any) -> Any:
    """A CSV file as a user of pandas would read it. It only shows what an estimator accepts. None: pandas cannot."""
    import pandas

    with contextlib.suppress(OSError, ValueError):
        return pandas.read_csv(path, low_memory=False) if os.path.isfile(path) else None
    return None


class Writer:
    """Writes one scenario. The files that it needs are named by their contents, so equal calls give equal results."""

    def __init__(self, folder: str | None, given: Iterable[tuple[str, Any]] = ()) -> None:
        self.folder = folder
        self.commands: list[str] = []  # those that start the models; the package permits no others
        self.given: dict[str, list[Any]] = {}
        for key, value in given:
            self.given.setdefault(key, []).append(value)
        frames = [value for key, values in self.given.items() for value in values
                  if is_frame(value) and (key.rpartition(".")[2] in DATA_KEYS or key.endswith("data.file"))]
        self.labels = {label for frame in frames for label in (*frame.columns, *frame.index.names)} - {None}
        self.named = [name for key in COLUMN_KEYS for names in self.columns(key) for name in names]
        self.has_sources = self.given.get("workload.kind") == ["readings"] and "workload.target" not in self.given
        self.tables = {id(frame): table_of(frame, self.named, self.has_sources) for frame in frames}
        self.has_frame = any(map(is_frame, self.given.get("workload.data", ())))  # which takes `workload.columns`
        self.estimators = [pickle.loads(model.pickled)["estimator"] for model in self.given.get("predictor", ())
                           if isinstance(model, Model) and model.is_estimator]
        self.parameters: dict[str, Parameter] = {}
        for key, values in self.given.items():
            name = key.removeprefix("predictor.")
            defaults = [known[name] for known in map(parameters_of, self.estimators) if name != key and name in known]
            if defaults:
                self.parameters[name] = Parameter(values, defaults)
        self.names: dict[str, list[str]] = {}  # the commands and keys of the models with each name

    def column(self, value: Any) -> Any:
        """The program's name of a column that the scenario names as its frame does, such as 0 or ("v", "a")."""
        with contextlib.suppress(TypeError):
            if value in self.labels and not isinstance(value, bool):
                return name_of(value)
        return [self.column(entry) for entry in value] if is_list(value) else value

    def columns(self, key: str) -> list[list[str]]:
        """The columns in each of the values of a key of the workload."""
        values = [self.column(value) for value in self.given.get(f"workload.{key}", ())]
        return [list(map(str, value)) if isinstance(value, list) else [str(value)] for value in values]

    def note_no_truth(self) -> None:
        """The program's summary leaves out errors that it cannot measure, but `runs` has them as NaN."""
        named = any(f"workload.{key}" in self.given for key in ("truth", "truth_file"))
        lacking = [table for table in self.tables.values() if "truth" not in map(str.lower, table.columns)]
        if lacking and not named and self.has_sources:
            note("the table has no column `truth`, so errors such as `mae` are NaN: name the column with the true "
                 "values in `workload.truth`, or set this key to None")

    def file(self, stem: str, ending: str, content: bytes) -> str:
        folder, stem = self.folder or scratch(), re.sub(r"\W+", "-", stem, flags=re.ASCII).strip("-")[:40]
        path = os.path.join(folder, f"{stem}-{hashlib.sha256(content).hexdigest()[:12]}{ending}")
        if not os.path.exists(path):
            os.makedirs(folder, exist_ok=True)
            unfinished = os.path.join(folder, os.path.basename(scratch_name(".part")))
            with open(unfinished, "wb") as file:
                file.write(content)
            os.replace(unfinished, path)
        return path

    def table(self, table: Table, key: str) -> dict[str, Any]:
        """The file of a DataFrame, with its types. The user's `columns` add units, or state other types."""
        statement = table.statement
        for stated in self.given.get("workload.columns", ())[-1:] if key.startswith("workload.data") else ():
            statement["columns"].update({self.column(label): self.plain(one) for label, one in stated.items()})
        return {"file": self.file("table", ".csv", table.content), **statement}

    def own_rows(self, estimator: Any, name: str) -> dict[str, Any] | None:
        """What serve_estimator.py needs to rebuild the user's rows. With a `failure`, they are not for this estimator.

        None: the scenario's table is not known here.
        """
        data = [value for key in ("workload.data", "workload.data.file") for value in self.given.get(key, ())
                if not isinstance(value, Mapping)]
        has_form = any(f"workload.{key}" in self.given for key in ("missing", "columns", "form"))
        frames = [value if is_frame(value) else None if has_form else table_of_file(value) for value in data]
        roles = [name for key in ("time", "item") for names in self.columns(key) for name in names]
        cases = itertools.product(frames, self.columns("target"), self.columns("features") or [[]])
        rows = [None if frame is None else rows_of(frame, target[0], features, roles)
                for frame, target, features in cases]
        if not rows or None in rows:
            if selects_columns(estimator) and self.given.get("workload.kind", ["readings"]) == ["readings"]:
                note(f"{name} selects columns, but gets a matrix with a column for each number and each name: give "
                     "`workload.data` as a DataFrame and `workload.target` in this call")
            return None
        failure = next(filter(None, (failure_on(estimator, *case) for case in rows if case)), None)
        if failure is not None:
            note(f"{name} gets a matrix of numbers, with a column for each name and without the rows with gaps, since "
                 f"it fails on the table's own rows with {failure.splitlines()[0]}")
        tables = [self.tables[id(frame)].columns for frame in frames if id(frame) in self.tables]
        return {"tables": tables, "named": self.named, "failure": failure}

    def estimator(self, model: Model) -> tuple[bytes, dict[str, Any]]:
        """What the scenario adds to the file of an estimator, and to its keys."""
        estimator = pickle.loads(model.pickled)["estimator"]
        own = {name: one for name, one in self.parameters.items() if name in parameters_of(estimator)}
        name = model.keys["name"]
        rows = self.own_rows(estimator, name if len(name) <= 60 else model.name)
        keys: dict[str, Any] = {"raw": rows is not None and rows["failure"] is None}
        if own:
            keys["file"] = self.file("parameters", ".json", json.dumps({name: own[name].type for name in own}).encode())
        return pickled({**(rows or {}), "values": {name: (one.type, one.values) for name, one in own.items()}}), keys

    def model(self, model: Model) -> dict[str, Any]:
        more, keys = self.estimator(model) if model.is_estimator else (b"", {})
        path = shlex.quote(self.file(model.name, ".pickle", model.pickled + more))
        command = '"${SYNOD_PYTHON:-python3}" -m synod.serve ' + path
        self.commands.append(command)
        keys = {"kind": "external", "name": model.name, "command": command, **keys, **self.plain(model.keys)}
        namesakes = self.names.setdefault(str(keys["name"]), [])
        if repr(keys) not in namesakes:
            namesakes.append(repr(keys))
        number = namesakes.index(repr(keys)) + 1
        return {**keys, "name": f"{keys['name']} ({number})" if number > 1 else keys["name"]}

    def entry(self, key: str, value: Any, is_swept: bool) -> Any:
        """The value of a key, which is given by its whole name."""
        if is_swept and isinstance(value, list):
            return [self.entry(key, one, False) for one in value]
        section, _, name = key.partition(".")
        if section == "predictor" and name in self.parameters:
            value = self.parameters[name].sent(value)
        if section == "workload" and name in COLUMN_KEYS:
            value = self.column(value)
        return self.plain(value, key)

    def plain(self, value: Any, key: str = "") -> Any:
        """The value in the types that JSON has, which is a form of YAML."""
        if isinstance(value, str):
            return value
        if value is None:
            return "none"
        if isinstance(value, (int, float)):
            return value if math.isfinite(value) else str(float(value))
        if isinstance(value, Mapping):
            before = "" if key in ("", *SWEEPS) else f"{key}."
            return {str(name): self.entry(f"{before}{name}", entry, key in SWEEPS) for name, entry in value.items()
                    if f"{before}{name}" != "workload.columns" or not self.has_frame}
        if isinstance(value, os.PathLike):
            return os.fspath(value)
        if isinstance(value, datetime.timedelta):
            return duration(value)
        if getattr(getattr(value, "dtype", None), "kind", "") == "m":  # `tolist` would give nanoseconds
            return [self.plain(entry) for entry in value] if value.ndim > 0 else duration(value[()])
        if isinstance(value, Model):
            return self.model(value)
        if id(value) in self.tables:
            return self.table(self.tables[id(value)], key)
        if is_frame(value):
            return self.file("table", ".csv", settings_text(value).encode())
        if hasattr(value, "fit"):
            check(value)
            return self.model(predictor(value))
        if hasattr(value, "tolist"):  # NumPy's arrays and numbers
            return self.plain(value.tolist())
        if is_list(value):
            return [self.plain(entry, key) for entry in value]
        advice = ": write a list, which has an order" if isinstance(value, (set, frozenset)) else \
            f": write `{key}` with numbers, texts, lists and dicts"
        raise TypeError(f"a scenario cannot contain a {type(value).__name__}{advice}")


def is_yaml(scenario: Any) -> bool:
    return isinstance(scenario, str) and ("\n" in scenario or ": " in scenario) and not os.path.exists(scenario)


def arguments(scenario: Scenario, keys: Mapping[str, Any], folder: str | None = None) -> tuple[list[str], str]:
    """The words and the input that give the program a scenario with changed keys. Its files go into `folder`."""
    if not isinstance(scenario, (Mapping, str, os.PathLike)):
        example = ', such as {"workload": {"kind": "readings", "data": frame}}' if is_frame(scenario) else ""
        raise TypeError(f"a scenario is a dict{example}, a path or a result, but not a {type(scenario).__name__}")
    scenario, keys = prepared(with_rules(scenario)), prepared(with_rules(keys))
    words, text = ["-"], ""
    if isinstance(scenario, Mapping):
        sections = [scenario.get(name) for name in SWEEPS if name not in keys]
        swept = [key for section in sections if isinstance(section, Mapping) for key in section]
        added = {key: value for key, value in keys.items() if "." not in key and key not in swept}  # --set ends a sweep
        keys = {key: value for key, value in keys.items() if key not in added}
        scenario = {**scenario, **added}
    writer = Writer(folder, given_settings(scenario if isinstance(scenario, Mapping) else {}, keys))
    if isinstance(scenario, Mapping):
        writer.note_no_truth()
        text = json.dumps(writer.plain(scenario), indent=1, ensure_ascii=False)
    elif is_yaml(scenario):
        text = str(scenario)
    else:
        name = os.fspath(scenario)
        words = ["./" + name if name.startswith("-") else name]
    for key, value in writer.plain(keys).items():
        words.append(f"--set={key}={json.dumps(value, ensure_ascii=False)}")
    if text or keys:
        words.append("--plain-numbers")
    return words + [f"--allow-command={command}" for command in dict.fromkeys(writer.commands)], text


def given_settings(scenario: Mapping[str, Any], keys: Mapping[str, Any]) -> list[tuple[str, Any]]:
    """The settings of a scenario and of the keys that replace its own. Replaced tables stay, since they are written."""
    changed = list(settings(keys))
    replaced = {key for key, _ in changed}
    return [(key, value) for key, value in settings(scenario) if key not in replaced or is_frame(value)] + changed


def explained(error: Error, scenario: Scenario, keys: Mapping[str, Any]) -> None:
    """Adds the parameters of the scenario's estimators to an error about an unknown key of `predictor`."""
    found = re.search(r"unknown key `(?:sweep\.|zip\.)?predictor\.(\w+)`.*", str(error))
    parts = [scenario, keys] if found else []
    estimators = [pickle.loads(value.pickled)["estimator"] if isinstance(value, Model) else value
                  for part in parts for key, value in settings(part) if key == "predictor"
                  and (getattr(value, "is_estimator", False) or hasattr(value, "get_params"))]
    if found and estimators:
        error.args = (f"unknown key `predictor.{found[1]}`: {nearest_parameter(found[1], estimators)}",)
