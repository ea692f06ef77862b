#!/usr/bin/env python3
"""Measures the scenario that `synod new --data` writes beside pandas.

    table_speed.py SYNOD [REPEATS]

Both programs read a table of sources and compute the mean absolute error of the median. synod runs one point of the
written scenario on all rows. The programs take turns, and the least processor time of each counts, including its start.
The exit status is 1 if the errors differ, or if a ratio is above its limit.
"""
import json
import math
import os
import subprocess
import sys
import tempfile
from dataclasses import dataclass

# Programs of their own, since a child's peak memory is at least that of its parent.
WRITE = """
import sys, numpy, pandas
n_rows, n_sources = int(sys.argv[1]), int(sys.argv[2])
random = numpy.random.default_rng(1)
truth = 20 + random.normal(0, 0.01, n_rows).cumsum()
table = pandas.DataFrame(truth[:, None] + random.normal(0, 0.5, (n_rows, n_sources))).add_prefix("s")
table.assign(truth=truth).to_csv("t.csv", index=False, float_format="%.3f")
"""
PANDAS = """
import pandas
table = pandas.read_csv("t.csv")
print((table.drop(columns="truth").median(axis=1) - table["truth"]).abs().mean())
"""


@dataclass(order=True)
class Measurement:
    seconds: float
    megabytes: float
    output: str


def measure(command: list[str]) -> Measurement:
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as child:
        assert child.stdout is not None
        output = child.stdout.read()
        _, status, usage = os.wait4(child.pid, 0)
    if status != 0:
        sys.exit(f"{command[0]} has failed")
    return Measurement(usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024 / 1e6, output)


def compare(synod: str, n_rows: int, n_sources: int, repeats: int) -> tuple[Measurement, Measurement]:
    """Prints a row, and returns the measurements of synod and of pandas."""
    measure([sys.executable, "-c", WRITE, str(n_rows), str(n_sources)])
    scenario = f"sources-{n_sources}.yaml"
    measure([synod, "new", scenario, "--data", "t.csv"])
    settings = ["sweep=none", "aggregator=median", "replications=1", f"stop.items={n_rows}"]
    run = [synod, "run", scenario, "-q", "-j", "1", "--json", *(f"--set={setting}" for setting in settings)]
    turns = [(measure(run), measure([sys.executable, "-c", PANDAS])) for _ in range(repeats)]
    own, other = min(turn[0] for turn in turns), min(turn[1] for turn in turns)
    point = json.loads(own.output)["rows"][0]
    if point["decided"]["mean"] != n_rows or not math.isclose(point["mae"]["mean"], float(other.output), rel_tol=1e-9):
        sys.exit(f"synod has {point['decided']['mean']} items with the error {point['mae']['mean']}, "
                 f"but pandas has {n_rows} with {other.output}")
    print(f"{n_rows:9,} {n_sources:8,} {own.seconds:8.2f} {other.seconds:9.2f} {own.megabytes:9.0f} "
          f"{other.megabytes:10.0f} {float(other.output):9.6f}", flush=True)
    return own, other


def main() -> int:
    synod, repeats = os.path.abspath(sys.argv[1]), int(sys.argv[2]) if len(sys.argv) > 2 else 3
    print("     rows  sources  synod s  pandas s  synod MB  pandas MB       mae")
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        own, other = compare(synod, 1_000_000, 7, repeats)
        few, _ = compare(synod, 2000, 100, repeats)
        many, _ = compare(synod, 2000, 1000, repeats)
    ratios = [("a million rows, time of synod / pandas", own.seconds / other.seconds, 4),
              ("a million rows, memory of synod / pandas", own.megabytes / other.megabytes, 2),
              ("time of 1,000 / 100 sources", many.seconds / few.seconds, 20)]
    for name, ratio, limit in ratios:
        print(f"{name}: {ratio:.2f} (limit {limit})")
    return any(ratio > limit for _, ratio, limit in ratios)


if __name__ == "__main__":
    sys.exit(main())
