#!/usr/bin/env python3
"""synod.calibrate with a DataFrame."""
import math
from pathlib import Path

import synod
from common import SMALL, Case, main

import pandas


class Calibration(Case):
    def test_a_frame_is_fitted_and_a_gap_is_predicted(self):
        """A request of PBFT takes five delays, whatever the number of validators."""
        latencies = pandas.to_timedelta([100, 100, None], unit="ms")
        frame = pandas.DataFrame({"servers": [4, 7, 10], "latency_mean_s": latencies})
        found = synod.calibrate(SMALL, frame, {"network.latency": ("1 ms", "1 s")}, rows=[1],
                                set={"network.latency": .005}, names={"servers": "validators"})
        self.assertAlmostEqual(found.keys["fitted"][0], .02, delta=.0003)
        self.assertEqual(list(found.rows["use"]), ["fitted", "left out", "predicted"])
        self.assertAlmostEqual(found.rows["before"][1], .025)
        self.assertTrue(math.isnan(found.rows["measured"][2]))
        for result in synod.run(found.scenario), synod.run(SMALL, found.values):
            self.assertEqual(result.runs["latency_mean_s"][0], found.rows["simulated"][0])
        self.assertIn("left out", repr(found))
        self.assertEqual(found.plot().data["measured"].count(), 2)
        found.plot().save("fit.pdf")
        self.assertEqual(Path("fit.pdf").read_bytes()[:4], b"%PDF")
        Path("mine.pdf").write_text("%PDF mine")
        self.assertRaisesRegex(synod.Error, "force=True", found.plot().save, "mine.pdf")
        self.assertEqual(Path("mine.pdf").read_text(), "%PDF mine")
        found.plot().save("mine.pdf", force=True)
        synod.calibrate(SMALL, frame[:2], names={"servers": "validators"}).plot().save("mine.pdf")
        self.assertNotEqual(Path("mine.pdf").read_bytes(), Path("fit.pdf").read_bytes())

    def test_messages_name_the_frame_and_the_keywords(self):
        frame = pandas.DataFrame({"validators": [4], "site": ["north"], "latency_mean_s": [.1]})
        with self.assertWarnsRegex(synod.Note, r"^DataFrame: left out.*`site`; names=\{.COLUMN.: .KEY.\}"):
            synod.calibrate(SMALL, frame, figure=False)
        with self.assertRaisesRegex(synod.Error, "^DataFrame: no column has a KPI"):
            synod.calibrate(SMALL, frame[["validators"]])


main()
