#!/usr/bin/env python3
"""`window` and `max_age` agree with pandas on seeded random tables, and so do rules on vectors with gaps."""
import importlib.util
import io
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

if not importlib.util.find_spec("pandas"):
    print("NOT TRIED, for want of pandas")
    sys.exit(77)
import numpy
import pandas

N_TABLES = int(os.environ.get("N_TABLES", 4))
SOURCES = list("abcd")


def readings(table, workload, aggregator="mean"):
    """The table `readings` of a run, without the rows that were not decided."""
    with tempfile.TemporaryDirectory() as folder:
        table.to_csv(Path(folder, "t.csv"), index=False)
        Path(folder, "s.yaml").write_text(
            f"protocol: {{kind: none, replicas: one}}\naggregator: {aggregator}\nrecord: [readings]\n"
            f"workload: {{kind: readings, data: t.csv, quorum: n, classes: off, {workload}}}\n")
        text = subprocess.run('"$SYNOD" run s.yaml -o r.h5 >&2 && "$SYNOD" show r.h5 --table readings --csv',
                              shell=True, cwd=folder, capture_output=True, text=True)
    assert text.returncode == 0, text.stderr
    return pandas.read_csv(io.StringIO(text.stdout)).dropna(subset="decision")


def random_reports(random):
    """Times are multiples of 100 ms, so that many lie on the edge of a window or of an age. Some pauses are long."""
    steps = random.choice([0, 1, 1, 2, 3, 7, 60], 60)
    start = pandas.Timestamp("2026-03-01 23:59:40") + pandas.Timedelta(seconds=int(random.integers(30)))
    table = pandas.DataFrame({"time": start + pandas.to_timedelta(100 * steps.cumsum(), unit="ms"),
                              "source": random.choice(SOURCES, 60), "value": random.normal(20, 3, 60).round(3),
                              "truth": random.normal(20, 1, 60).round(3)})
    return table.assign(truth=table["truth"].where(random.random(60) < 0.4))


def wide(table):
    columns = table.pivot_table(index="time", columns="source", values="value", aggfunc="last")
    return columns.reindex(columns=SOURCES).assign(truth=table.groupby("time")["truth"].last())


def latest(table, times, max_age, exact):
    left = pandas.DataFrame(index=times)
    return pandas.concat([pandas.merge_asof(left, column.dropna(), left_index=True, right_index=True,
                                            tolerance=pandas.Timedelta(max_age), allow_exact_matches=exact)
                          for _, column in wide(table).items()], axis=1)


def as_saved(table, seed):
    """With a row for each report or a column for each source, and with dates or with seconds since 1970."""
    table = wide(table).reset_index() if seed % 2 else table
    if seed // 2 % 2:
        return table.assign(time=(table["time"] - pandas.Timestamp(0)).dt.total_seconds().round(1))
    return table


class Clocks(unittest.TestCase):
    def check(self, got, wanted):
        wanted = wanted.dropna(subset=SOURCES, how="all")
        reports = wanted[SOURCES]
        self.assertEqual(len(got), len(wanted))
        for column, values in [("decision", reports.mean(axis=1)), ("honest_low", reports.min(axis=1)),
                               ("honest_high", reports.max(axis=1)), ("truth", wanted["truth"])]:
            numpy.testing.assert_allclose(got[column], values, rtol=1e-9, err_msg=column)
        numpy.testing.assert_allclose(got["time_s"] - got["time_s"].iloc[0],
                                      (wanted.index - wanted.index[0]).total_seconds(), atol=1e-6)

    def test_windows_and_ages(self):
        for seed in range(N_TABLES):
            random = numpy.random.default_rng(seed)
            table = random_reports(random)
            window, max_age = (f"{random.choice([200, 500, 700, 1300, 7000])}ms" for _ in range(2))
            saved = as_saved(table, seed)
            windows = wide(table).resample(window).last()
            ends = windows.index + pandas.Timedelta(window)
            with self.subTest(seed=seed, window=window, max_age=max_age):
                self.check(readings(saved, f"time: time, window: {window}"), windows)
                self.check(readings(saved, f"time: time, max_age: {max_age}"),
                           latest(table, wide(table).index, max_age, True))
                self.check(readings(saved, f"time: time, window: {window}, max_age: {max_age}"),
                           latest(table, ends, max_age, False))


class Gaps(unittest.TestCase):
    def test_means_and_medians_skip_gaps(self):
        for seed in range(N_TABLES):
            random = numpy.random.default_rng(seed)
            table = pandas.DataFrame(random.normal(20, 3, (24, 4)).round(3), columns=SOURCES)
            table = table.where(random.random(table.shape) < 0.6).assign(truth=20.5)
            rule, vector = ["mean", "median"][seed % 2], ["all", 3][seed // 2 % 2]
            got = readings(table, f"vector: {vector}, sources: [a, b, c, d]", rule)
            numpy.testing.assert_allclose(got["decision"], table[SOURCES].agg(rule, axis=1).dropna(), rtol=1e-9)


if __name__ == "__main__":
    unittest.main()
