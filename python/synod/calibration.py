"""Compares a scenario with measured rows, and fits it to them."""
from __future__ import annotations

import hashlib
import json
import os
import shutil
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from .figure import TABBED_HEADINGS, Figure
from .frames import is_frame, settings_text
from .program import SEED_IN_SET, Error, options, refuse_sklearn_keywords, scratch_name, several, shows_progress, start
from .scenario import Scenario, Writer, arguments


def digest_of(content: bytes) -> str:
    return hashlib.blake2b(content, digest_size=16).hexdigest()


class DrawnFigure(Figure):
    """A figure that the program has drawn in all formats, since it cannot draw it again without the runs."""

    def __init__(self, drawn: Path) -> None:
        self._drawn = drawn
        self.svg, self._script, self._numbers = (drawn.with_suffix(ending).read_text(encoding="utf-8")
                                                 for ending in (".svg", ".gp", ".dat"))

    def save(self, path: str | os.PathLike[str], *, force: bool = False) -> None:
        """Writes the figure as PDF, PNG or SVG, by the ending of `path`. Only `force` replaces a user's own file."""
        ending = Path(path).suffix.lower()
        if ending not in (".svg", ".png", ".pdf"):
            raise ValueError(f"the name of a figure must end with .svg, .png or .pdf, but is {os.fspath(path)!r}")
        target, image = Path(path), self._drawn.with_suffix(ending).read_bytes()
        written = target.with_name(".synod-plot")  # the program lists the digests of its figures there too
        known = written.read_text().split() if written.exists() else []
        old = target.read_bytes() if target.is_file() else b""
        if old not in (b"", image) and digest_of(old) not in known and not force:
            raise Error(f"cannot write {target}: the file exists and is not recognised as an earlier output: name "
                        "another file, or replace it with force=True")
        target.write_bytes(image)
        if digest_of(image) not in known:
            with written.open("a") as digests:
                print(digest_of(image), file=digests)


class Calibration:
    """The result of `synod.calibrate`. Print it to see how well the scenario matches the measurements.

    The numbers in the DataFrames are in the units of result files, such as seconds.

    Attributes
    ----------
    values : dict
        The fitted value of each key. You can pass this dict to `synod.run` as `set`.
    scenario : path or None
        The file of the fitted scenario, or None if nothing was fitted.
    keys : DataFrame
        One row for each fitted key, with its value and the range of values that also fit.
    rows : DataFrame
        The measured and the simulated value for each row and metric of your table.
    errors : DataFrame
        The median and the worst relative error of each metric, for the fitted rows and for those left out.
    advice : list of str
        Advice on the keys that the measurements do not determine.
    text : str
        The report that the command `synod calibrate` prints.
    """

    def __init__(self, found: Mapping[str, Any], scenario: Path | None, drawn: Path | None) -> None:
        import pandas

        self.text: str = found["text"]
        self.advice: list[str] = found["advice"]
        self.values: dict[str, str] = {key["key"]: key["text"] for key in found["keys"]}
        self.keys, self.rows, self.errors = (pandas.DataFrame(found[name]).infer_objects()
                                             for name in ("keys", "rows", "errors"))
        for column in ("measured", "before", "simulated", "error", "error_left_out", "low", "high", "likely_low",
                       "likely_high"):
            self.rows[column] = self.rows[column].astype(float)  # a column without any value has only None
        self.scenario = scenario
        self._drawn = drawn

    def plot(self) -> Figure:
        """Draw the simulated curves together with the measured points.

        Returns
        -------
        Figure

        Raises
        ------
        ValueError
            If no figure was drawn, because `synod.calibrate` was called with `figure=False` or gnuplot is missing.
        """
        if self._drawn is None:
            raise ValueError("there is no figure: call synod.calibrate with figure=True, and install gnuplot")
        return DrawnFigure(self._drawn)

    def __repr__(self) -> str:
        return self.text


def table_text(frame: Any) -> str:
    """The frame as CSV, with its durations in seconds."""
    for name in frame.columns[[kind.kind == "m" for kind in frame.dtypes]]:
        heading = f"{str(name).removesuffix('_s')} (s)"
        frame = frame.assign(**{heading: frame[name].dt.total_seconds()}).drop(columns=name)
    return settings_text(frame)


def key_list(fit: str | Sequence[str] | Mapping[str, Any]) -> str:
    if isinstance(fit, Mapping):
        return ",".join(key if ends is None else f"{key}={ends[0]}:{ends[1]}" for key, ends in fit.items())
    return ",".join(several(fit))


def calibrate(scenario: Scenario, to: Any, fit: str | Sequence[str] | Mapping[str, Any] | None = None, *,
              set: Mapping[str, Any] | None = None, rows: str | Sequence[int] | None = None,
              names: Mapping[str, str] | None = None, output: str | os.PathLike[str] | None = None,
              figure: bool = True, progress: bool | None = None, **more: Any) -> Calibration:
    """Compare a scenario with measurements of a real system, and optionally fit its settings to them.

    Parameters
    ----------
    scenario : dict, str, path or Result
        The scenario, in any form that `synod.run` accepts.
    to : DataFrame or path
        The measurements, one per row. Some columns are keys of the scenario, such as `validators`, and the others
        are measured metrics (KPIs), such as `latency_mean_s`. synod predicts the rows that have no measurement.
    fit : str, list of str or dict, optional
        The keys whose values should be fitted. A dict also limits the range of each key, as in
        `{"node.receive": ("1 us", "1 ms")}`. By default, nothing is fitted.
    set : dict, optional
        Settings that override those of the scenario, such as `{"network.loss": 0.01}`.
    rows : list of int, or str, optional
        The rows to fit, counted from 1, such as `[1, 3]` or `"1,3,5-7"`. The other rows then test the fit. By default,
        all rows are fitted, and further fits leave out each row once.
    names : dict, optional
        The key or KPI of each column that has another name, as in `{"servers": "validators"}`.
    output : str or path, optional
        The YAML file for the fitted scenario. By default, it is temporary, and is deleted when Python exits.
    figure : bool, default True
        Draw the figure that `Calibration.plot` returns, if gnuplot is installed.
    progress : bool, optional
        Whether to show a progress bar. By default, it is shown in terminals and notebooks.
    **more
        Further options of `synod calibrate`, such as `kpi` and `jobs`.

    Returns
    -------
    Calibration

    Examples
    --------
    A request takes five message delays under PBFT, so a latency of 100 ms implies delays of 20 ms:

    >>> import pandas
    >>> scenario = {"validators": 4, "protocol": "pbft", "workload": "requests", "stop": {"items": 5},
    ...             "network": {"latency": "10 ms"}}
    >>> measured = pandas.DataFrame({"validators": [4, 7], "latency_mean_s": [0.1, 0.1]})
    >>> synod.calibrate(scenario, measured, fit="network.latency", figure=False).values
    {'network.latency': '20 ms'}
    """
    refuse_sklearn_keywords(more, random_state=SEED_IN_SET)
    if not is_frame(to) and not isinstance(to, (str, os.PathLike)):
        raise TypeError(f"`to` is a DataFrame or the path of a table, but not a {type(to).__name__}")
    folder = Path(scratch_name(""))
    folder.mkdir()
    if is_frame(to):
        to = Writer(None).file("table", ".csv", table_text(to).encode())  # messages call such a file "DataFrame"
    fitted = None if fit is None else Path(folder / "fitted.yaml" if output is None else output)
    inputs = None if output is None else os.path.splitext(output)[0] + "-inputs"
    words, text = arguments(scenario, set or {}, inputs)
    progress = shows_progress() if progress is None else progress
    words += options({
        "to": os.fspath(to), "fit": None if fit is None else key_list(fit), "as_": names, "output": fitted or output,
        "rows": None if rows is None else ",".join(map(str, several(rows))), "json": True, "quiet": not progress,
        "figure": folder if figure and shutil.which("gnuplot") else "none", **more})
    found = json.loads(start(["calibrate", *words], text, progress, variables=TABBED_HEADINGS).text)
    return Calibration(found, fitted, next(folder.glob("*.svg"), None))
