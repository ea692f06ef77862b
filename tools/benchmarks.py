#!/usr/bin/env python3
"""Simulates every row of a table of published benchmarks, prints the errors, and draws two figures.

The table is a CSV file with these columns; it may have others:

  system                 NAME for the shipped scenario networks/NAME, another shipped scenario, or a scenario
                         file beside the table or in the current folder
  nodes                  the number of validators
  faulty                 so many of them, the last ones, are down from the start (optional)
  workers                the workers of each validator's mempool (optional)
  offered_tx_s           the requests a second, from one client for each validator that is up
  tx_bytes               the size of a request (optional)
  end_to_end_tx_s        the published throughput
  end_to_end_latency_ms  the published time from the client to the first commit
  consensus_latency_ms   the published time from the proposal to the first commit

A published value may be empty. The rows that differ only in their load are a curve. A row is light if its published
latency is at most 1.5 times the lowest of its curve. The peak of a curve is its highest throughput.

Requests are simulated one by one. A run lasts 16 to 60 s, or 80 s if validators are down, and its first quarter is the
warm-up. A row has one run, or up to 20 if validators are down. --requests decides within these limits.
"""
import argparse
import concurrent.futures
import csv
import dataclasses
import hashlib
import json
import math
import os
import pathlib
import statistics
import subprocess
import sys
from typing import Callable, Optional

ROOT = pathlib.Path(__file__).resolve().parent.parent
# The names in the published data of Narwhal.
SCENARIOS = {"narwhal-hotstuff": "networks/narwhal", "hotstuff-baseline": "networks/hotstuff"}
KPIS = ("first_commit_latency_s", "first_commit_consensus_s", "first_commit_per_s")
LIGHT, CLOSE = 1.5, 0.2
MARKERS = (6, 4, 8, 12, 10)  # gnuplot's open ones; the next number is filled


class Refusal(Exception):
    """A mistake in the user's input."""


@dataclasses.dataclass(frozen=True)
class Curve:
    system: str
    nodes: int
    faulty: int
    workers: int  # 0: as in the scenario
    size: int     # 0: as in the scenario

    def label(self) -> str:
        down = f", {self.faulty} down" if self.faulty else ""
        workers = f", {self.workers} workers" if self.workers > 1 else ""
        return f"n = {self.nodes}{down}{workers}"


@dataclasses.dataclass
class Values:
    """NaN: not published, or nothing was committed."""
    latency: float = math.nan
    commit: float = math.nan
    throughput: float = math.nan


@dataclasses.dataclass
class Row:
    line: int
    curve: Curve
    offered: float
    published: Values
    simulated: Values = dataclasses.field(default_factory=Values)
    light: bool = False
    runs: int = 0
    note: str = ""
    failed: bool = False


# Reading the table.

def number(cells: dict[str, str], column: str, empty: Optional[float] = None, whole: bool = False) -> float:
    text = (cells.get(column) or "").strip()
    if text == "" and empty is not None:
        return empty
    try:
        value = float(text)
    except ValueError:
        value = math.nan
    may_be_zero = empty is not None
    if not math.isfinite(value) or value < 0 or (value == 0 and not may_be_zero) or (whole and value % 1):
        kind, least = "whole number" if whole else "number", "of at least 0" if may_be_zero else "above 0"
        raise Refusal(f"`{column}` must be a {kind} {least}, got `{text}`")
    return value


def read_row(cells: dict[str, str], line: int) -> Row:
    optional = [int(number(cells, column, 0, whole=True)) for column in ("faulty", "workers", "tx_bytes")]
    curve = Curve((cells["system"] or "").strip(), int(number(cells, "nodes", whole=True)), *optional)
    if curve.faulty >= curve.nodes:
        raise Refusal("`faulty` must be less than `nodes`")
    latency, commit, throughput = (number(cells, column, 0) or math.nan
                                   for column in ("end_to_end_latency_ms", "consensus_latency_ms", "end_to_end_tx_s"))
    return Row(line, curve, number(cells, "offered_tx_s"), Values(latency / 1000, commit / 1000, throughput))


def curves_of(rows: list[Row]) -> dict[Curve, list[Row]]:
    curves: dict[Curve, list[Row]] = {}
    for row in rows:
        curves.setdefault(row.curve, []).append(row)
    return {curve: sorted(own, key=lambda row: row.offered) for curve, own in curves.items()}


def known(values: list[float]) -> list[float]:
    return [value for value in values if not math.isnan(value)]


def read_table(path: pathlib.Path) -> list[Row]:
    rows = []
    with open(path, newline="", encoding="utf-8-sig", errors="replace") as file:
        reader = csv.DictReader(file, skipinitialspace=True)
        for column in ("system", "nodes", "offered_tx_s", "end_to_end_tx_s", "end_to_end_latency_ms"):
            if column not in (reader.fieldnames or []):
                raise Refusal(f"{path} has no column `{column}`; --help lists the columns")
        for cells in reader:
            try:
                rows.append(read_row(cells, reader.line_num))
            except Refusal as refusal:
                raise Refusal(f"{path}:{reader.line_num}: {refusal}") from None
    if not rows:
        raise Refusal(f"{path} has no rows")
    for own in curves_of(rows).values():
        lowest = min(known([row.published.latency for row in own]), default=math.nan)
        for row in own:
            row.light = row.published.latency <= LIGHT * lowest
    return rows


def find_scenario(system: str, names: dict[str, str], table: pathlib.Path) -> pathlib.Path:
    name = names.get(system, system)
    for folder in (table.parent, pathlib.Path.cwd(), ROOT / "scenarios/networks", ROOT / "scenarios"):
        for path in (folder / f"{name}.yaml", folder / name):
            if path.suffix in (".yaml", ".yml") and path.is_file():
                return path.resolve()
    raise Refusal(f"there is no scenario `{name}`: write {name}.yaml beside {table}, or add --system {system}=SCENARIO")


# Simulating.

def settings_of(row: Row, n_requests: float) -> dict[str, str]:
    """With validators down, a turn of all leaders takes long, and their order matters."""
    curve = row.curve
    seconds = 80 if curve.faulty else round(min(max(n_requests / row.offered, 16), 60))
    affordable = round(n_requests * min(max(curve.faulty, 1), 3) / (row.offered * seconds))
    down = list(range(curve.nodes - curve.faulty, curve.nodes))
    settings = {
        "validators": str(curve.nodes),
        "faults": f"[{{kind: crash, nodes: {down}}}]" if down else "[]",
        "workload.clients": str(curve.nodes - curve.faulty),
        "workload.client_timeout": "off",
        "workload.arrivals.rate": f"{row.offered:.10g} /s",
        "kpi.first_commit": "on",
        "stop": f"{{time: {seconds} s}}",
        "warmup": f"{seconds / 4} s",
        "replications": str(min(max(affordable, 1), 20) if down else 1),
        "seed": str(round(row.offered) + curve.nodes),  # rows must not share their luck
    }
    if curve.size:
        settings["workload.size"] = f"{curve.size} B"
    if curve.workers:
        settings["mempool.workers"] = str(curve.workers)
    return settings


def simulate(row: Row, scenario: pathlib.Path, options: argparse.Namespace) -> None:
    arguments = ["--json", "--quiet", "-j", "1", "--kpi", ",".join(KPIS)]
    for setting in [f"{key}={value}" for key, value in settings_of(row, options.requests).items()] + options.set:
        arguments += ["--set", setting]
    lines = [line for line in scenario.read_bytes().splitlines() if not line.startswith(b"#")]
    digest = hashlib.sha256(repr((lines, arguments)).encode()).hexdigest()
    kept = options.output / "runs" / f"{digest[:24]}.json"
    if options.resume and kept.exists():
        text = kept.read_text()
    else:
        done = subprocess.run([options.program, "run", scenario, *arguments], capture_output=True, text=True)
        text = done.stdout
        if done.returncode != 0:
            row.failed, row.note = True, (done.stderr.strip() or f"synod ended with {done.returncode}").splitlines()[0]
            return
        kept.write_text(text)
    points = json.loads(text)["rows"]
    if len(points) != 1:
        row.failed, row.note = True, f"{scenario.name} sweeps over {len(points)} points; select one with --set"
        return
    point = points[0]
    means = [point.get(kpi, {}).get("mean") for kpi in KPIS]
    row.simulated = Values(*(math.nan if mean is None else mean for mean in means))
    row.runs = sum(point["verdicts"].values())
    notes = [f"{n} {verdict}" for verdict, n in point["verdicts"].items() if verdict != "completed"]
    n_silent = row.runs - point.get(KPIS[0], {}).get("n", 0)
    row.note = ", ".join(notes + ([f"{n_silent} without a commit"] if n_silent else []))


def simulate_all(rows: list[Row], scenarios: dict[str, pathlib.Path], options: argparse.Namespace) -> None:
    (options.output / "runs").mkdir(parents=True, exist_ok=True)
    print(f"{'':42}{'latency, s':^23}{'commit time, s':^23}{'throughput, 1/s':^25}")
    pair = "  real   synod   error "
    print(f"{'system':<18}{'n':>3} down wrk {'offered':>8}  {pair}{pair}  {pair}runs")
    pool = concurrent.futures.ThreadPoolExecutor(options.jobs)
    try:
        jobs = [pool.submit(simulate, row, scenarios[row.curve.system], options) for row in rows]
        for row, job in zip(rows, jobs):
            job.result()
            print(row_text(row), flush=True)
    finally:
        pool.shutdown(cancel_futures=True)


# Errors.

def error(published: float, simulated: float) -> float:
    """NaN if nothing is published. A missing simulated value has an infinite error, so that it still counts."""
    if math.isnan(simulated) and not math.isnan(published):
        return math.inf
    return simulated / published - 1


def percent(share: float, sign: str = "+") -> str:
    if math.isfinite(share):
        return f"{100 * share:{sign}.0f} %"
    return "-" if math.isnan(share) else "none"


def pair_text(published: float, simulated: float, width: int, decimals: int) -> str:
    cells = ["-" if math.isnan(value) else f"{value:.{decimals}f}" for value in (published, simulated)]
    return f"{cells[0]:>{width}} {cells[1]:>7} {percent(error(published, simulated)):>7} "


def row_text(row: Row) -> str:
    curve, real, own = row.curve, row.published, row.simulated
    return (f"{curve.system:<18}{curve.nodes:>3} {curve.faulty:>4} {curve.workers or '-':>3} {row.offered:>8.0f}"
            f"{'*' if row.light else ' '} {pair_text(real.latency, own.latency, 6, 2)}"
            f"{pair_text(real.commit, own.commit, 6, 2)}{pair_text(real.throughput, own.throughput, 8, 0)}"
            f"{row.runs:>4} {row.note}").rstrip()


def peaks(own: list[Row]) -> tuple[float, float]:
    """The published and the simulated peak."""
    return (max(known([row.published.throughput for row in own]), default=math.nan),
            max(known([row.simulated.throughput for row in own]), default=math.nan))


def median_and_worst(errors: list[float]) -> str:
    if not errors:
        return "-"
    return f"{percent(statistics.median(abs(share) for share in errors), '')} / {percent(max(errors, key=abs))}"


def summary_line(name: str, rows: list[Row]) -> str:
    latencies = known([error(row.published.latency, row.simulated.latency) for row in rows])
    light = [error(row.published.latency, row.simulated.latency) for row in rows if row.light]
    commits = known([error(row.published.commit, row.simulated.commit) for row in rows])
    tops = known([error(*peaks(own)) for own in curves_of(rows).values()])
    close = f"{sum(abs(share) <= CLOSE for share in commits)} of {len(commits)}"
    return (f"{name:<18}{len(rows):>5}{median_and_worst(latencies):>17}{len(light):>7}{median_and_worst(light):>17}"
            f"{close:>15}{len(tops):>8}{median_and_worst(tops):>17}")


def print_summary(rows: list[Row]) -> None:
    print(f"*: a light row\n\n{'peak throughput, 1/s':<42}    real   synod   error")
    for curve, own in curves_of(rows).items():
        print(f"{curve.system:<18}{curve.label():<24}{pair_text(*peaks(own), 8, 0)}".rstrip())
    print(f"\n{'median / worst':<18} rows{'latency':>17}  light{'their latency':>17}{'commit ± 20 %':>15}  curves"
          f"{'peak':>17}")
    for system in dict.fromkeys(row.curve.system for row in rows):
        print(summary_line(system, [row for row in rows if row.curve.system == system]))
    with_workers = [row for row in rows if row.curve.workers]
    if 0 < len(with_workers) < len(rows):
        print(summary_line("all with workers", with_workers))
    print(summary_line("all", rows))


# Figures.

def quoted(text: str) -> str:
    """Gnuplot substitutes nothing between single quotes."""
    return "'" + "".join(c if c.isprintable() else " " for c in text).replace("'", "\u2019") + "'"


class Figure:
    """A script for gnuplot, with its data."""

    def __init__(self, name: str, height_pt: int, notes: list[str]) -> None:
        self.name = name
        self.n_blocks = 0
        self.lines = [f"width_pt = 496; height_pt = {height_pt}",
                      f"load {quoted(str(ROOT / 'analysis/figures/gnuplot/style.gp'))}",
                      f"set output '{name}.'.format", "set multiplot", "unset key"]
        for i, note in enumerate(notes):
            self.lines.append(f"set label {quoted(note)} at screen 0.013, {(10 * (len(notes) - i) - 3) / height_pt} "
                              "left font font_note tc rgb grey_note")

    def series(self, points: list[tuple[float, float]], style: str) -> list[str]:
        """The part of a plot command that draws the points, if there are any."""
        points = [(x, y) for x, y in points if x > 0 and y > 0]
        if not points:
            return []
        self.n_blocks += 1
        self.lines += [f"$d{self.n_blocks} << END", *(f"{x:.5g} {y:.5g}" for x, y in points), "END"]
        return [f"$d{self.n_blocks} with {style}"]

    def panel(self, edges: tuple[float, float, float, float], parts: list[str]) -> None:
        self.lines += [f"set {side}margin at screen {edge:.4f}" for side, edge in zip("lrbt", edges)]
        self.lines += ["plot " + ", ".join(parts or ["NaN"]), "unset label"]

    def draw(self, folder: pathlib.Path) -> None:
        (folder / f"{self.name}.gp").write_text("\n".join(self.lines + ["unset multiplot\n"]), encoding="utf-8")
        for form in ("svg", "png"):
            subprocess.run(["gnuplot", "-e", f"format = '{form}'", f"{self.name}.gp"], cwd=folder, check=True)


def predicted_figure(rows: list[Row], credit: list[str]) -> Figure:
    figure = Figure("benchmarks", 232, ["One point for each row; filled: light load. The dotted lines are 20 % off."]
                    + credit)
    systems = list(dict.fromkeys(row.curve.system for row in rows))
    quantities: dict[str, Callable[[Values], float]] = {
        "latency (s)": lambda values: values.latency, "commit time (s)": lambda values: values.commit,
        "throughput (1000/s)": lambda values: values.throughput / 1000}
    figure.lines += ["set logscale xy", "set format xy '%g'", "set xlabel 'published'", "set ylabel 'synod' offset 0.8"]
    for i, system in enumerate(systems):
        marker = f"point pt {MARKERS[i % 5] + 1} ps 0.6 lc rgb colour({i + 1})"
        figure.lines.append(f"set label {quoted(system)} at screen {0.03 + 0.95 * i / len(systems):.3f}, 0.96 left "
                            f"font font_text {marker} offset 0.5")
    for column, (title, of) in enumerate(quantities.items()):
        values = [value for row in rows for value in (of(row.published), of(row.simulated)) if value > 0] or [1]
        span = f"[{min(values) / 1.5}:{max(values) * 1.5}]"
        tics = "(0.1, 0.3, 1, 3, 10, 30, 100, 300)" if 0.1 < min(values) and max(values) < 300 else "autofreq"
        figure.lines += [f"set xrange {span}; set yrange {span}; set xtics {tics}; set ytics {tics}",
                         f"set title '{title}' font font_text offset 0, -0.7"]
        parts = ["x lc rgb grey_note", "1.2 * x lc rgb grey_note dt (1, 3)", "0.8 * x lc rgb grey_note dt (1, 3)"]
        for i, system in enumerate(systems):
            for light in (False, True):
                points = [(of(row.published), of(row.simulated))
                          for row in rows if row.curve.system == system and row.light == light]
                parts += figure.series(
                    points, f"points pt {MARKERS[i % 5] + light} ps 0.45 lc rgb colour({i + 1})")
        figure.panel((0.08 + column * 0.325, 0.335 + column * 0.325, 0.27, 0.84), parts)
        figure.lines.append("unset ylabel")
    return figure


def curves_figure(rows: list[Row], credit: list[str]) -> Figure:
    curves = curves_of(rows)
    n_columns, panel_pt = min(max(len(curves), 3), 5), 84
    height_pt = panel_pt * math.ceil(len(curves) / n_columns) + 28
    figure = Figure("benchmark-curves", height_pt, [
        "Latency (s) against throughput (1000/s), at the published loads. Blue points: published. Orange line: synod."
    ] + credit)
    figure.lines.append("set tics font font_note; set xtics offset 0, 0.4; set ytics offset 0.5")
    for i, (curve, own) in enumerate(curves.items()):
        real = [(row.published.throughput / 1000, row.published.latency) for row in own]
        simulated = [(row.simulated.throughput / 1000, row.simulated.latency) for row in own]
        for axis, values in zip("xy", zip(*real, *simulated)):
            most = max(known(list(values)), default=1) or 1
            unit = 10 ** math.floor(math.log10(most / 3))
            step = next(unit * factor for factor in (1, 2, 5, 10) if 3.5 * unit * factor >= most)
            figure.lines.append(f"set {axis}range [0:{most * 1.1}]; set {axis}tics {step}")
        left, top = i % n_columns / n_columns, 1 - (i // n_columns * panel_pt + 22) / height_pt
        for text, above_pt in ((curve.system, 14), (curve.label(), 6)):
            figure.lines.append(f"set label {quoted(text)} at screen {left + 0.04:.4f}, "
                                f"{top + above_pt / height_pt:.4f} left font font_note tc rgb grey_dark")
        parts = figure.series(simulated, "linespoints ls 2 dt 1 ps 0.25") + figure.series(real, "points ls 1")
        figure.panel((left + 0.04, left + 1 / n_columns - 0.012, top - (panel_pt - 38) / height_pt, top), parts)
    return figure


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser("./dev benchmarks", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    add = parser.add_argument
    add("table", type=pathlib.Path, metavar="FILE.csv")
    add("--system", action="append", default=[], metavar="NAME=SCENARIO", help="the scenario of a system (repeatable)")
    add("--only", action="append", default=[], metavar="NAME", help="simulate only this system (repeatable)")
    add("--set", action="append", default=[], metavar="KEY=VALUE", help="set a key in all rows (repeatable)")
    add("--requests", type=float, default=4e6, metavar="N",
        help="requests for each row, and up to three times as many if validators are down (default: 4e6)")
    add("-j", "--jobs", type=int, default=min(os.cpu_count() or 1, 4), metavar="N",
        help="rows at a time; a row needs up to 3 GB (default: one for each core, at most 4)")
    add("-o", "--output", type=pathlib.Path, default=ROOT / "build/benchmarks", metavar="FOLDER",
        help="for the figures and the results of the rows (default: build/benchmarks)")
    add("--resume", action="store_true", help="keep the folder's results of unchanged rows, also if synod has changed")
    add("--credit", default="", metavar="TEXT", help="the source of the table, for the figures")
    add("--program", default=ROOT / "build/synod", metavar="FILE", help="default: build/synod")
    options = parser.parse_args()
    if options.jobs < 1 or not 0 < options.requests < math.inf:
        parser.error("--jobs and --requests must be above 0")
    if not all("=" in pair for pair in options.system + options.set):
        parser.error("--system needs NAME=SCENARIO, and --set needs KEY=VALUE")
    return options


def main() -> int:
    options = parse_options()
    rows = read_table(options.table)
    for system in set(options.only) - {row.curve.system for row in rows}:
        raise Refusal(f"{options.table} has no system `{system}`")
    rows = [row for row in rows if not options.only or row.curve.system in options.only]
    names = SCENARIOS | dict(pair.split("=", 1) for pair in options.system)
    scenarios = {row.curve.system: find_scenario(row.curve.system, names, options.table) for row in rows}
    simulate_all(rows, scenarios, options)
    print_summary(rows)
    credit = [options.credit] if options.credit else []
    predicted_figure(rows, credit).draw(options.output)
    curves_figure(rows, credit).draw(options.output)
    print(f"\nThe figures are benchmarks.svg and benchmark-curves.svg in {options.output}, also as PNG.")
    for row in rows:
        if row.failed:
            print(f"{options.table}:{row.line}: not simulated: {row.note}", file=sys.stderr)
    return 1 if any(row.failed for row in rows) else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (Refusal, OSError, csv.Error, subprocess.CalledProcessError) as cause:
        print(f"dev: {cause}", file=sys.stderr)
        sys.exit(2)
    except KeyboardInterrupt:
        print("dev: interrupted; --resume keeps the finished rows", file=sys.stderr)
        sys.exit(130)
