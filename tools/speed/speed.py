"""Times every predictor, scorer, aggregator and attack, and further features, and prints tables in Markdown.

`./dev measure speed` runs it. All times are CPU times on one thread. The comparison with rivals needs NumPy 2, whose
builds come with OpenBLAS, so set PYTHON to a Python with it, SciPy, scikit-learn, pandas and cloudpickle.
"""
import argparse
import math
import os
import re
import sys
import tempfile
import warnings
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from timing import Timer

SLOW_FACTOR = 5  # the last table has the plugins whose run takes at least this many times as long as the plain one


class Row(NamedTuple):
    name: str
    setup_name: str
    small_s: float
    large_s: float


class Table:
    """Prints each row as soon as it is measured, and its heading with the first one."""

    def __init__(self, title: str, *columns: str) -> None:
        self.heading = f"\n## {title}\n\n| {' | '.join(columns)} |\n{'|---' * len(columns)}|\n"

    def add(self, *cells: str | float) -> None:
        texts = (cell if isinstance(cell, str) else milliseconds(cell) for cell in cells)
        print(f"{self.heading}| {' | '.join(texts)} |", flush=True)
        self.heading = ""


def milliseconds(seconds: float) -> str:
    """Two digits are all that repeated measurements share."""
    if not math.isfinite(seconds):
        return "no result" if math.isnan(seconds) else "over the limit"
    return f"{float(f'{1000 * seconds:.2g}'):,g}"


def compare_with_rivals(timer: Timer, wanted: re.Pattern[str]) -> None:
    import side_by_side

    table = Table("Computations", "work", "rows × columns", "synod (ms)", "rival (ms)", "ratio")
    for name, size, measure in side_by_side.rows(timer):
        if wanted.search(f"rival {name}"):
            own, other = measure()
            table.add(name, size, own, other, f"{own / other:.2f}" if math.isfinite(own) else "")


def time_runs(timer: Timer, wanted: re.Pattern[str]) -> list[Row]:
    import cases
    import python_calls

    def wanted_cases() -> Iterator[cases.Case]:
        yield from (case for case in cases.feature_cases() if wanted.search(f"feature {case.name}"))
        further = cases.further_setups(timer)
        for sort in cases.SORTS:
            for plugin in timer.listed(f"{sort}s"):
                if wanted.search(name := f"{sort} {plugin['name']}"):
                    fitting = list(cases.plugin_cases(timer, sort, plugin, further))
                    unfit.extend([] if fitting else [name])
                    yield from fitting

    rows, unfit = list[Row](), list[str]()
    table = Table("Runs", "run", "setup", "small (ms)", "large (ms)", "small, from Python (ms)")
    for case in wanted_cases():
        small, large = case.setup(False), case.setup(True)
        if not timer.accepts(small):  # an older build may not have the feature
            unfit.append(case.name)
            continue
        rows.append(Row(case.name, case.setup_name, timer.run(small), timer.run(large)))
        table.add(*rows[-1], timer.call(python_calls.run(small)) if math.isfinite(rows[-1].small_s) else "")
    if wanted.search(f"feature {cases.STUDY}"):
        table.add(cases.STUDY, "", "", timer.run(cases.STUDY), "")
    if unfit:
        print(f"\nNo setup accepts these: {', '.join(unfit)}.")
    if rows:
        print("\nEach setup has a small and a large size:\n")
        print(*(f"- {name}: {setup.__doc__}" for name, setup in cases.SETUPS.items()), sep="\n")
    return rows


def time_python(timer: Timer, wanted: re.Pattern[str]) -> None:
    import python_calls

    table = Table("Python", "call", "setup", "small (ms)", "large (ms)")
    for name, setup_name, prepare in python_calls.calls():
        if wanted.search(f"python {name}"):
            table.add(name, setup_name, timer.call(prepare(False)), timer.call(prepare(True)))


def print_slow(rows: list[Row]) -> None:
    plain = {row.setup_name: row for row in rows if row.name == "plain"}
    table = Table("Slow runs", "run", "setup", "small (ms)", "large (ms)")
    for setup_name, floor in plain.items():
        slow = [row for row in rows if row.setup_name == setup_name and row.large_s >= SLOW_FACTOR * floor.large_s]
        for row in [floor, *sorted(slow, key=lambda row: row.large_s)]:
            table.add(*row)


def main() -> None:
    parser = argparse.ArgumentParser(prog="./dev measure speed", description=__doc__)
    parser.add_argument("pattern", nargs="?", default="",
                        help="a regular expression for the rows' names, which begin with rival, feature, predictor, "
                             "scorer, aggregator, attack or python")
    parser.add_argument("--synod", type=Path, default=Path("build/synod"),
                        help="the program of another build; PYTHONPATH chooses its Python package")
    parser.add_argument("--limit", type=int, default=10, help="CPU seconds after which a run is ended (default: 10)")
    options = parser.parse_args()
    timer, wanted = Timer(options.synod.resolve(strict=True), options.limit), re.compile(options.pattern)
    os.environ.update(OMP_NUM_THREADS="1", OPENBLAS_NUM_THREADS="1", SYNOD=str(timer.synod))
    import numpy  # it reads the number of threads when it is loaded
    import synod

    warnings.simplefilter("ignore", synod.Note)
    print(f"{synod.call('--version').strip()}; NumPy {numpy.__version__}; load {os.getloadavg()[0]:.1f}")
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        os.environ["TMPDIR"] = tempfile.tempdir = folder  # a run that exceeds the limit leaves its files behind
        if int(numpy.__version__.split(".")[0]) >= 2:
            compare_with_rivals(timer, wanted)
        rows = time_runs(timer, wanted)
        time_python(timer, wanted)
    print_slow(rows)
    sys.exit(f"{timer.n_failures} measurements have failed." if timer.n_failures else None)


if __name__ == "__main__":
    main()
