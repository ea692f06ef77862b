"""Gives back the model that a run has trained, from the table `weights` of its result or of a repetition."""
from __future__ import annotations

import contextlib
import io
import operator
import os
import re
import shlex
from pathlib import Path
from typing import TYPE_CHECKING, Any

from .program import RESULT_FOLDERS, Error, note, one_thread, quietly, scratch_name

if TYPE_CHECKING:
    from .result import Result

COMPARED = ["digest", "rounds", "loss", "accuracy"]  # between a run and its repetition


def has_point(points: str, point: int) -> bool:
    """`points` is a list such as `0-3,8`, or `all`."""
    ranges = [part.split("-") for part in points.split(",")]
    return points == "all" or any(int(ends[0]) <= point <= int(ends[-1]) for ends in ranges)


def unescaped(value: str) -> str:
    return re.sub(r"\\(.)", lambda found: {"n": "\n", "t": "\t"}.get(found[1], found[1]), value)


class Training:
    """One run of a result. `permits` are the options that allow its programs."""

    def __init__(self, result: Result, run: Any, permits: list[str]) -> None:
        runs = result.runs
        if run is None and len(runs) > 1:
            raise Error(f"the result has {len(runs)} runs: choose one by its number in the column `run` of `runs`")
        self.run = operator.index(runs["run"].iloc[0] if run is None else run["run"] if hasattr(run, "iloc") else run)
        self.result, self.permits, self.row = result, permits, runs[runs["run"] == self.run]
        if len(self.row) == 0:
            raise Error(f"the result has no run {self.run}: choose a number from the column `run` of `runs`")
        lines = [line.split("\t") for line in quietly(["show", os.fspath(result), "--settings"]).split("\n") if line]
        point = self.row["point"].item()
        self.settings = {key: unescaped(value) for key, value, points in lines if has_point(points, point)}
        if self.settings.get("workload.kind") != "fltrain":
            raise Error(f"run {self.run} has trained no model, since its workload is not `fltrain`")
        if self.row["verdict"].item() == "failed":
            raise Error(f"run {self.run} has failed, and so has no model: {self.row['verdict_reason'].item()}")

    def folders(self) -> list[Path]:
        """Those in which the files of the scenario may lie. It names them as the call's `output` named the result."""
        path = self.result.path
        inputs, text = path.with_name(f"{path.stem}-inputs"), self.result.scenario
        return [path.parent, *(one for one in path.parents if f"{inputs.relative_to(one)}/" in text)]

    def repeated(self, words: list[str]) -> Result | None:
        """None: these options have not selected the run."""
        from .result import Result

        path = scratch_name(".h5")
        quietly(["run", os.fspath(self.result), "--set=record=[weights]", f"--output={path}", "--quiet", "--no-table",
                 *words, *self.permits, *self.result._common], answers=(0, 1))
        if not os.path.exists(path):
            return None
        again = Result(path, self.result._common, temporary=True)
        return again if self.run in again.runs["run"].values else None

    def repetition(self) -> Result:
        """A shard has just this run, unless the sweep is a search, has a stopping rule, or is incomplete."""
        RESULT_FOLDERS.update(map(str, self.folders()))
        n_points, n_replications = self.result.runs["point"].max() + 1, int(self.settings["replications"])
        place = self.row["replication"].item() * n_points + self.row["point"].item()
        again = self.repeated([f"--shard={place}/{n_points * n_replications}"]) or self.repeated([])
        row = None if again is None else again.runs[again.runs["run"] == self.run]
        if row is not None and row["verdict"].item() == "failed":
            raise Error(f"the repetition of run {self.run} has failed: {row['verdict_reason'].item()}")
        names = [name for name in COMPARED if name in self.row]
        if again is None or row is None or repr(row[names].values.tolist()) != repr(self.row[names].values.tolist()):
            raise Error(f"the repetition of run {self.run} has other numbers than the result, so its model is another "
                        'one: `synod verify` names the cause, and a new run with record=["weights"] stores the model')
        note(f'run {self.run} was repeated, since the result has no weights: record=["weights"] stores them')
        return again

    def table(self) -> Any:
        """The rows of this run in the table `weights`."""
        import pandas

        source = self.result
        if "weights" not in source.tables:
            if self.run not in source._repetitions:
                source._repetitions[self.run] = self.repetition()
            source = source._repetitions[self.run]
        text = quietly(["show", os.fspath(source), "--csv", "--table=weights", f"--where=run={self.run}"])
        return pandas.read_csv(io.StringIO(text), dtype={"array": "category", "value": float},
                               float_precision="round_trip")

    def arrays(self, node: int | None, session: int) -> dict[str, Any]:
        """Those of one model, and those about the data."""
        table = self.table()
        table = table[table["session"] == session]
        nodes = table["node"].unique().tolist()
        if not nodes:
            raise Error(f"run {self.run} has no model in session {session}")
        if node is not None and node not in nodes:
            raise Error(f"run {self.run} has no model of validator {node}, only of: {', '.join(map(str, nodes))}")
        if node is None and self.row["weights_apart"].item() != 0:
            note(f"the validators' models differ, and this is that of validator {nodes[0]}" +
                 (": `node` chooses another, and `accuracy` is the mean of all" if len(nodes) > 1 else
                  ", which `accuracy` and `loss` describe"))
        rows = table[(table["node"] == (nodes[0] if node is None else node)) | table["array"].isin(["means", "scales"])]
        return {str(name): part["value"].to_numpy() for name, part in rows.groupby("array", observed=True)
                if name != "test_rows"}

    def test_rows(self) -> Any:
        table = self.table()
        rows = table[(table["array"] == "test_rows") & (table["session"] == 0)]["value"].to_numpy().astype(int)
        if self.settings["workload.model.kind"] == "external" and len(rows) > 1 and (rows[1:] - rows[:-1] == 1).all():
            note("these numbers count through all data that the model was given, with a separate test set last: "
                 "if `test=` was a data set, evaluate on that set instead")
        return rows

    def code_file(self) -> Path | None:
        """The file of the stored module. None: the model is not from this package."""
        command = self.settings.get("workload.model.command", "")
        names = [word for word in shlex.split(command) if word.endswith(".pickle")] if "synod.serve" in command else []
        if not names:
            return None
        if not {"--allow-external", f"--allow-command={command}"} & set(self.permits):
            raise Error("the module is stored as code, which runs when it is loaded: review "
                        f"{names[0].removesuffix('.pickle')}.source.txt, and then call `model` with "
                        "allow_external=True, or give your own module as `into`")
        name, beside = Path(names[0]), self.result.path.parent
        places = [*(folder / name for folder in self.folders()), name, beside / name.parent.name / name.name,
                  *beside.glob(f"outside/**/{name.name}")]
        with contextlib.suppress(StopIteration):
            return next(place for place in places if place.exists())
        raise Error(f"the module's file {name} is missing: keep the folder NAME-inputs beside the result, or give your "
                    "own module as `into`")

    def model(self, node: int | None, session: int, into: Any) -> Any:
        if into is not None and self.settings["workload.model.kind"] != "external":
            raise Error(f"run {self.run} has trained a built-in model, whose arrays come back without `into`")
        file = self.code_file() if into is None else None
        arrays = self.arrays(node, session)
        if file is not None or into is not None:
            if "means" in arrays:
                note("the module takes standardised features, (x - `means`) * `scales`: the table `weights` has both "
                     "arrays, and `workload.standardise: off` trains it on your own values")
            return module_with(arrays, into if file is None else file)
        for layer in ("hidden_", "") if "biases" in arrays else ():
            if f"{layer}biases" in arrays:
                arrays[f"{layer}weights"] = arrays[f"{layer}weights"].reshape(-1, len(arrays[f"{layer}biases"]))
        if self.settings.get("workload.whiten") == "on" and "means" in arrays:
            note("the weights belong to the whitened features, which `means` and `scales` alone do not give")
        return arrays


def module_with(arrays: dict[str, Any], source: Any) -> Any:
    """`source` is the user's module, or the file of the stored one."""
    from .torch_modules import load, on_trial
    from .unpacking import code_in

    module = source
    if isinstance(source, Path):
        code = code_in(str(source))
        with one_thread(), code.importing(), on_trial():
            module = code.fresh()["module"]
    load(module, arrays["weights"], arrays.get("state", ()))
    return module.eval()
