#!/usr/bin/env python3
"""DataFrames reach the program, and an estimator behind it, as they are. FRAMES=1000 tries more of them."""
import datetime
import decimal
import os
import pickle
from pathlib import Path

from common import Case, main, readings, synod
from forked_server import forked_server

import numpy
import pandas
from sklearn.base import BaseEstimator

TEXTS = ["NA", "null", "None", "nan", "-", "01", "1", "1.0", "Yes", "yes", " a", "a ", "a,b", 'say "x"', "two\nlines",
         "# 1", "total", "$4.50", "5 kg", "2024-01-02", "é😀", "=1+1", "'x", "a;b\tc", "True", "inf", "1e3", "50%"]
NAMES = ["id", "time", "101", "1.5", "# x", "mass (kg)", "mass_g", "a,b", " a", "A", "a", "é", "Unnamed: 0", 'q"',
         "total", "class", "", "2024-01-02", "line\nbreak", 0, 1, 7]
SOURCES = pandas.DataFrame({"a": [1.5, 2.5, 3.5], "b": [2.5, 3.5, 4.5]})


def random_column(random, n):
    def pick(values):
        return [values[i] for i in random.integers(0, len(values), n)]
    whole, real = random.integers(-9, 9, n), random.normal(0, 1, n) * 10. ** random.integers(-30, 30)
    moments = pandas.to_datetime(random.integers(-10**18, 2 * 10**18, n))
    kinds = [
        lambda: real, lambda: real.astype("f4"), lambda: whole, lambda: whole.astype("i1"), lambda: whole > 0,
        lambda: numpy.arange(n), lambda: random.integers(0, 2**63, n), lambda: random.integers(19700101, 19700131, n),
        lambda: pandas.array(whole, "Int64"), lambda: pandas.array(real, "Float64"),
        lambda: pandas.array(whole > 0, "boolean"), lambda: pandas.Series(pick(TEXTS), dtype=object),
        lambda: pick(TEXTS), lambda: pandas.array(pick(TEXTS), "string"), lambda: pick(["7", "12", "300"]),
        lambda: pandas.Categorical(pick(TEXTS), TEXTS, ordered=True), lambda: pandas.Categorical(whole),
        lambda: pandas.cut(real, 3), lambda: moments, lambda: moments.tz_localize("UTC").tz_convert("Asia/Kolkata"),
        lambda: moments.floor("s").tz_localize("UTC").tz_convert("America/New_York"), lambda: moments.to_period("M"),
        lambda: pandas.to_timedelta(random.integers(-10**15, 10**15, n)), lambda: pick([datetime.date(2024, 2, 29)]),
        lambda: pandas.Series(pick([decimal.Decimal("1.5"), decimal.Decimal("-2.25")])),
    ]
    column = pandas.Series(kinds[random.integers(len(kinds))]())
    has_gaps = not isinstance(column.dtype, numpy.dtype) or column.dtype.kind not in "iub"
    return column.mask(random.random(n) < random.choice([0, .3, 1], p=[.5, .45, .05])) if has_gaps else column


def random_frame(seed):
    random = numpy.random.default_rng(seed)
    n, width = 2 * random.integers(2, 12), random.integers(1, 9)
    frame = pandas.concat([random_column(random, n) for _ in range(width)], axis=1)
    frame.columns = [NAMES[i] for i in random.permutation(len(NAMES))[:width]]
    frame["y"] = random.normal(0, 1, n)
    target = "y"
    if random.random() < .2:
        frame.columns, target = pandas.MultiIndex.from_tuples([("v", f"{name}.") for name in frame]), ("v", "y.")
    indexes = [frame.index, random.permutation(n), pandas.Index([f"# {i}" for i in range(n)], name="row"),
               pandas.date_range("2024", periods=n), pandas.MultiIndex.from_product([["p", "q"], range(n // 2)])]
    return frame.set_axis(indexes[random.integers(len(indexes))]), target


class Witness(BaseEstimator):
    def __init__(self, folder):
        self.folder = folder

    def fit(self, x, y):
        Path(self.folder, "fit").write_bytes(pickle.dumps((x, y)))
        return self

    def predict(self, x):
        Path(self.folder, "predict").write_bytes(pickle.dumps(x))
        return numpy.zeros(len(x))


class Frames(Case):
    def test_random_frames_arrive_unchanged(self):
        for seed in range(int(os.environ.get("FRAMES", 20))):
            with self.subTest(seed):
                frame, target = random_frame(seed)
                synod.run(readings(frame, Witness(os.getcwd()), target=target))
                (x, y), items = (pickle.loads(Path(name).read_bytes()) for name in ("fit", "predict"))
                wanted, half = frame.drop(columns=[target]).reset_index(drop=True), len(frame) // 2
                for got, part in (x, wanted[:half]), (items, wanted[half:].reset_index(drop=True)):
                    pandas.testing.assert_frame_equal(got, part, check_exact=True, check_column_type=False)
                self.assertEqual(list(y), list(frame[target][:half]))

    def test_sources_keep_their_rows_names_and_types(self):
        def runs(data, **keys):
            return synod.run(readings(data, quorum="n", **keys)).runs.iloc[0]
        self.assertEqual(runs((SOURCES > 1.7).assign(c=SOURCES["a"] > 2, truth=[0, 1, 1]))["accuracy"], 1)
        self.assertEqual(runs(SOURCES.set_axis(["# 1", "# 2", "#3"]))["decided"], 3)
        levels = pandas.concat({"truth": SOURCES["a"].rename("").to_frame(), "v": SOURCES}, axis=1)
        self.assertEqual(runs(levels)["mae"], .5)
        self.assertEqual(runs(levels, sources=[("v", "b")])["mae"], 1)
        long = pandas.DataFrame({"item": list("pppqqq"), "city": list("abcabc"), "x": numpy.arange(6.)})
        self.assertEqual(runs(long.pivot(index="item", columns="city", values=["x"]))["decided"], 2)
        self.assertEqual(runs(SOURCES.set_axis(["101", "102"], axis=1), truth="102")["mae"], 1)
        self.assertEqual(runs(SOURCES.values, truth=0)["mae"], 1)
        self.assertEqual(runs(SOURCES["a"])["decided"], 3)
        self.assertEqual(runs(pandas.DataFrame({"a": ["10", "25"], "truth": ["11", "28"]}))["mae"], 2)
        self.assertEqual(runs(pandas.DataFrame({"a": [1., 3], "truth": [1, 2]}, dtype="category"))["accuracy"], .5)
        votes = pandas.DataFrame({"a": ["NA", "no"], "b": ["NA", "No"], "c": ["x", "No"], "truth": ["NA", "no"]})
        self.assertEqual(runs(votes.set_axis(["first", "second"]))["accuracy"], .5)
        self.assertEqual(runs(pandas.DataFrame({"a": [0, 1], "b": [0, 1], "truth": [0., 0.]}))["accuracy"], .5)

    def test_no_source_is_lost_in_silence(self):
        frame = pandas.DataFrame({"b": [1.5, 2, 2], "truth": [1.5, 2, 1]})
        for cells, keys in [([1.5, "n/a", 1], {}), (["1.5 kg", "2 kg", "1 kg"], {}), ([" 1.5", "+2", "1."], {}),
                            ([1.5, "err", 1], {"missing": ["err"]})]:
            with self.assertWarnsRegex(synod.Note, "`a` has numbers as texts"):
                self.assertAlmostEqual(synod.run(readings(frame.assign(a=cells), **keys)).runs["mae"][0], 1 / 6)
        self.assertRaisesRegex(synod.Error, "`err` is not a number", synod.run, readings(frame.assign(a=[1, "err", 2])))
        with self.assertWarnsRegex(synod.Note, "`a` has classes, so not both are sources"):
            synod.run(readings(frame.assign(a=pandas.Categorical([1.5, 2, 1]))))
        codes = pandas.DataFrame({"a": ["4G", "5G"], "truth": ["4G", "4G"]})
        self.assertEqual(synod.run(readings(codes)).runs["accuracy"][0], .5)

    def test_training_keeps_a_feature_with_categories_of_numbers(self):
        label = numpy.random.default_rng(1).integers(0, 2, 100)
        data = pandas.DataFrame({"x": pandas.Categorical(3 * label), "label": label})
        result = synod.run({"validators": 1, "protocol": "none", "workload": {"kind": "fltrain", "data": data}},
                           stop={"items": 50})
        self.assertEqual(result.runs["accuracy"][0], 1)

    def test_booleans_are_votes_beside_a_scenario_in_yaml(self):
        votes = {"workload.data": (SOURCES > 1.7).assign(c=SOURCES["a"] > 2, truth=[0, 1, 1])}
        result = synod.run("protocol: none\nworkload: {kind: readings, quorum: n}", votes)
        self.assertEqual(result.runs["accuracy"][0], 1)

    def test_whole_numbers_may_be_dates(self):
        for days in [20240131, 20240201, 20250101], ["20240131", "20240201", "20250101"]:
            result = synod.run(readings(SOURCES.assign(t=days), time="t"), record=["decisions"])
            self.assertEqual(list(result["decisions"]["arrived_s"] / 86400), [0, 1, 336])

    def test_times_of_all_kinds(self):
        hours = pandas.date_range("2024-10-27 01:30", periods=3, freq="60min", tz="Europe/Berlin")  # the clocks go back
        for times in (hours, hours - hours[0], hours.tz_convert(None), hours.tz_convert(None).astype(str),
                      pandas.Index([0, 3600, 7200])):
            for frame in SOURCES.set_axis(times.rename("t")), SOURCES.assign(t=times):
                result = synod.run(readings(frame, time="t"), record=["decisions"])
                self.assertEqual(list(result["decisions"]["arrived_s"]), [0, 3600, 7200])
                self.assertEqual(list(result["decisions"]["value"]), [2, 3, 4])

    def test_frames_can_be_swept_stated_and_packed(self):
        frames = [SOURCES.assign(truth=SOURCES["a"]), SOURCES.assign(truth=9.5, city="Ulm")]
        scenario = {"protocol": "none", "workload": {"kind": "readings", "quorum": "n"}}
        result = synod.run(scenario, sweep={"workload.data": frames}, output="r.h5")
        self.assertEqual(list(result.runs["mae"]), [.5, 6.5])
        pandas.testing.assert_frame_equal(pandas.read_csv(result.runs["workload.data"][1]), frames[1])
        synod.call("pack", "r.h5", output="r.zip")
        self.assertIn("reproduced", synod.call("verify", "r.zip"))
        apart = readings(SOURCES, truth_file=SOURCES["a"].rename("truth"), quorum="n")
        self.assertEqual(synod.run(apart).runs["mae"][0], .5)
        grams = readings(frames[0].assign(b=1000 * SOURCES["b"]), quorum="n",
                         columns={"a": {"unit": "kg"}, "b": {"unit": "g"}, "truth": {"unit": "kg"}})
        self.assertEqual(synod.run(grams).runs["mae"][0], .5)


with forked_server():
    main()
