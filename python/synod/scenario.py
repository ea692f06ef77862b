"""Gives Python's values to the program: a dict as a scenario, a DataFrame as a table, a model as a command."""
from __future__ import annotations

import datetime
import hashlib
import json
import math
import os
import re
import shlex
import sys
from collections.abc import Container, Iterable, Mapping
from typing import Any, Union

from .models import Model, predictor
from .program import scratch, scratch_name
from .rules import with_rules

Scenario = Union[Mapping[str, Any], str, "os.PathLike[str]"]


def duration(value: Any) -> str:
    """A timedelta of Python, pandas or NumPy."""
    second = datetime.timedelta(seconds=1) if isinstance(value, datetime.timedelta) else type(value)(10**9, "ns")
    return f"{value / second:.9f} s"


def table_text(frame: Any) -> str:
    """A DataFrame as CSV. Its index is a column unless it merely numbers the rows."""
    frame = frame.rename(columns=lambda name: name if isinstance(name, str) else f"column{name}")
    for name in frame.columns[[kind.kind == "m" for kind in frame.dtypes]]:
        frame[name] = frame[name].map(duration, na_action="ignore")
    index = frame.index
    if index.nlevels == 1 and index.name is None and index.dtype.kind == "M":
        frame = frame.rename_axis("time")
    return str(frame.to_csv(index=index.nlevels > 1 or index.name is not None or index.dtype.kind not in "iu"))


def without_labels(frame: Any, wanted: Container[str]) -> Any:
    """Removes the names of an index of numbers, unless they are wanted. The program then takes it for no data."""
    index = frame.index
    return frame.rename_axis([None if index.get_level_values(at).dtype.kind in "iuf" and name not in wanted else name
                              for at, name in enumerate(index.names)])


def texts_of(value: Any) -> list[str]:
    if isinstance(value, Mapping):
        value = list(value.values())
    if isinstance(value, (list, tuple)):
        return [text for entry in value for text in texts_of(entry)]
    return [value] if isinstance(value, str) else []


class Writer:
    """Writes one scenario. The files that it needs are named by their contents, so equal calls give equal results."""

    def __init__(self, folder: str | None, texts: Container[str] = ()) -> None:
        self.folder, self.texts = folder, texts  # those of the scenario, which may name columns
        self.commands: list[str] = []  # those that start the models; the package permits no others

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

    def model(self, model: Model) -> dict[str, Any]:
        path = shlex.quote(self.file(model.name, ".pickle", model.pickled))
        command = '"${SYNOD_PYTHON:-python3}" -m synod.serve ' + path
        self.commands.append(command)
        return {"kind": "external", "command": command, **self.plain(model.keys)}

    def plain(self, value: Any, is_data: bool = False) -> Any:
        """The value in the types that JSON has, which is a form of YAML."""
        if isinstance(value, str):
            return value
        if value is None:
            return "none"
        if isinstance(value, (int, float)):
            return value if math.isfinite(value) else str(float(value))
        if isinstance(value, Mapping):
            return {self.plain(str(key)): self.plain(entry, is_data or str(key).split(".")[-1] == "data")
                    for key, entry in value.items()}
        if isinstance(value, os.PathLike):
            return os.fspath(value)
        if isinstance(value, datetime.timedelta):
            return duration(value)
        if getattr(getattr(value, "dtype", None), "kind", "") == "m":  # `tolist` would give nanoseconds
            return [self.plain(entry) for entry in value] if value.ndim > 0 else duration(value[()])
        if isinstance(value, Model):
            return self.model(value)
        if "pandas" in sys.modules and isinstance(value, sys.modules["pandas"].DataFrame):
            frame = without_labels(value, self.texts) if is_data else value
            return self.file("table", ".csv", table_text(frame).encode())
        if hasattr(value, "fit") and hasattr(value, "predict"):
            return self.model(predictor(value))
        if hasattr(value, "tolist"):  # NumPy's arrays and numbers
            return self.plain(value.tolist())
        if isinstance(value, Iterable) and not isinstance(value, (set, frozenset, bytes)):
            return [self.plain(entry, is_data) for entry in value]
        raise TypeError(f"a scenario cannot contain a {type(value).__name__}")


def arguments(scenario: Scenario, keys: Mapping[str, Any], folder: str | None = None) -> tuple[list[str], str]:
    """The words and the input that give the program a scenario with changed keys. Its files go into `folder`."""
    scenario, keys = with_rules(scenario), with_rules(keys)
    writer = Writer(folder, texts_of([scenario, keys]))
    words, text = ["-"], ""
    if isinstance(scenario, Mapping):
        sections = [scenario.get(name) for name in ("sweep", "zip") if name not in keys]
        swept = [key for section in sections if isinstance(section, Mapping) for key in section]
        added = {key: value for key, value in keys.items() if "." not in key and key not in swept}  # --set ends a sweep
        keys = {key: value for key, value in keys.items() if key not in added}
        text = json.dumps(writer.plain({**scenario, **added}), indent=1, ensure_ascii=False)
    else:
        name = os.fspath(scenario)
        words = ["./" + name if name.startswith("-") else name]
    for key, value in writer.plain(keys).items():
        words.append(f"--set={key}={json.dumps(value, ensure_ascii=False)}")
    if text or keys:
        words.append("--plain-numbers")
    return words + [f"--allow-command={command}" for command in dict.fromkeys(writer.commands)], text
