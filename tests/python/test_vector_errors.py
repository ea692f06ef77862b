#!/usr/bin/env python3
"""The errors of vectors are those of scikit-learn, and no output calls the error of their means by that name."""
import os
import subprocess

from common import Case, main, synod

import numpy
import pandas
from sklearn.metrics import mean_absolute_error, mean_squared_error


def says(*words):
    return subprocess.run([os.environ["SYNOD"], *words], capture_output=True, text=True, check=True).stdout


NOISY = "{kind: readings, data: {kind: walk, noise: 1}}"


class Errors(Case):
    def test_rows_of_a_table_with_gaps(self):
        rng = numpy.random.default_rng(1)
        truth = rng.normal(20, 5, 120)
        table = pandas.DataFrame({name: truth + rng.normal(0, 1, 120) for name in "abcd"})
        table.mask(rng.random(table.shape) < 0.2).assign(truth=truth).to_csv("t.csv", index=False)
        result = synod.run({"protocol": "raft", "record": ["readings", "series"], "series": {"window": "500 ms"},
                            "workload": {"kind": "readings", "data": "t.csv", "vector": 4, "arrivals": "10 /s"}})
        rows = result.table("readings").dropna(subset="decision")
        run, series = result.runs.iloc[0], result.table("series").dropna(subset="row_mae")
        self.assertAlmostEqual(run.row_mae, mean_absolute_error(rows.truth, rows.decision))
        self.assertAlmostEqual(run.row_rmse, mean_squared_error(rows.truth, rows.decision) ** 0.5)
        windows = (rows.decision - rows.truth).abs().groupby(rows.accepted_s // 0.5 * 0.5).mean()
        self.assertGreater(len(windows), 3)
        numpy.testing.assert_allclose(series[["time_s", "row_mae"]], windows.reset_index())

    def test_errors_that_cancel(self):
        def shifted(reports, own_calls):
            own_calls(1)
            return reports[0] + [3, -4, 0, 2]
        result = synod.run({"validators": 4, "protocol": "raft", "stop": {"items": 6}, "record": ["series"],
                            "replications": 2, "workload": {"kind": "vector", "dims": 4, "noise": 0}},
                           aggregator=shifted)
        series = result.table("series")
        numpy.testing.assert_allclose(result.runs[["mae", "rmse", "row_mae", "row_rmse"]],
                                      [[0.25, 0.25, 2.25, (29 / 4) ** 0.5]] * 2)
        numpy.testing.assert_allclose(series.row_mae.dropna().unique(), 2.25)

    def test_labels(self):
        for workload, label in ("vector", "of a vector"), (NOISY, "mean absolute"):
            with open("s.yaml", "w") as file:
                file.write(f"validators: 4\nprotocol: raft\nworkload: {workload}\nreplications: 2\nrecord: [series]\n"
                           "stop: {items: 20}\nseries: {window: 100 ms}\nsweep: {aggregator: [mean, median]}\n")
            says("run", "s.yaml", "-q", "--force", "-o", "s.h5")
            texts = [says("show", "s.h5", "--latex", "--kpi", "mae"), says("stats", "s.h5", "--latex", "--kpi", "mae")]
            for kind in "box", "series":
                says("plot", "s.h5", "--kind", kind, "--kpi", "mae", "-o", "f.svg")
                with open("f.svg") as file:
                    texts.append(file.read())
            for text in texts:
                self.assertIn(label, text.lower())
                self.assertEqual("mean absolute" in text.lower(), workload == NOISY)


if __name__ == "__main__":
    main()
