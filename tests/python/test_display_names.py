#!/usr/bin/env python3
"""A display name stays with its value under every selection, and an unused name is reported."""
import functools
import os
import subprocess
import warnings
from pathlib import Path

from common import Case, main

import synod

STEADY = {"kind": "targeted", "count": 2, "offset": 3}
PAUSING = {**STEADY, "on_for": 4, "off_for": 6}
NOISE = {"kind": "random", "count": 2}
NAMES = {"targeted": "steady"}
STUDY = {"validators": 7, "protocol": "pbft", "scorer": "mad", "record": ["trust"], "stop": {"items": 30},
         "workload": {"kind": "dimweight", "quorum": "n", "arrivals": "10 /s"}, "attacks": [NOISE]}


@functools.cache
def attacks():
    return synod.run(STUDY, sweep={"attacks.0": [STEADY, PAUSING, NOISE], "aggregator": ["mean", "median"]})


def notes_of(call):
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        call()
    return [str(each.message) for each in caught]


class Names(Case):
    def test_a_selection_does_not_move_a_name(self):
        outputs = [lambda **keys: attacks().plot("cost", kpi="mae", **keys).svg,
                   lambda **keys: attacks().latex("mae", **keys),
                   lambda **keys: attacks().stats("mae", by="attacks.0", words=True, **keys).text]
        for i, output in enumerate(outputs):
            with self.subTest(i):
                self.assertIn("steady", output(names=NAMES))
                self.assertIn("steady", output(names=NAMES, where={"attacks.0": [STEADY, NOISE]}))
                self.assertNotIn("steady", output(names=NAMES, where={"attacks.0": [PAUSING, NOISE]}))

    def test_names_apply_to_the_values_of_several_files(self):
        def write(name, values, aggregator):
            synod.run({**STUDY, "aggregator": aggregator}, sweep={"attacks.0": values}, replications=2, output=name)

        def compare(*words):
            command = [os.environ["SYNOD"], "stats", *words, "--kpi=mae", "--words", "--names=names.txt"]
            return subprocess.run(command, capture_output=True, text=True, check=True).stdout

        write("a.h5", [STEADY, PAUSING], "mean")
        write("b.h5", [STEADY, PAUSING, NOISE], "mean")
        write("c.h5", [STEADY, PAUSING, NOISE], "median")
        Path("names.txt").write_text("random = noise\n")
        self.assertIn("noise", compare("b.h5", "c.h5", "a.h5"))
        self.assertIn("noise", compare("a.h5", "b.h5", "c.h5"))  # the first file does not have this value

    def test_the_name_of_one_value_does_not_name_a_role(self):
        draw = functools.partial(attacks().plot, "reputation", by="role", where={"attacks.0": PAUSING})
        self.assertNotIn("steady", draw(names=NAMES).svg)
        self.assertIn(">shifters<", draw(names={"role=targeted": "shifters"}).svg)
        self.assertIn(">noise<", draw(names={"random": "noise"}, where={"attacks.0": NOISE}).svg)

    def test_where_takes_the_swept_dict(self):
        runs = attacks().runs
        for value in STEADY, PAUSING:
            drawn = attacks().plot("cost", kpi="mae", where={"attacks.0": value}).data["mean"]
            own = runs[runs["attacks.0"].str.contains("targeted") &
                       (runs["attacks.0"].str.contains("on_for") == ("on_for" in value))]
            self.assertAlmostEqual(drawn.iloc[0] / drawn.iloc[1], own["mae"].iloc[0] / own["mae"].iloc[1], 6)

    def test_an_unused_name_is_reported(self):
        misspelt = {"meen": "average"}
        for call in attacks().latex, attacks().plot, functools.partial(attacks().stats, "mae", words=True):
            self.assertIn("not contain `meen`", " ".join(notes_of(functools.partial(call, names=misspelt))))
        Path("names.txt").write_text("meen = average\nmedian = middle\n")
        said = subprocess.run([os.environ["SYNOD"], "report", attacks(), "--names", "names.txt", "-o", "r.html"],
                              capture_output=True, text=True, check=True).stderr
        self.assertIn("not contain `meen`, which", said)

    def test_latex_does_not_repeat_the_notes_on_the_runs(self):
        result = synod.run({"validators": 4, "protocol": "pbft", "workload": "requests", "stop": {"items": 5},
                            "faults": [{"kind": "crash", "nodes": [0]}]})
        self.assertTrue(result.notes)
        self.assertEqual(notes_of(result.latex), [])

    def test_names_add_no_explanation_of_a_number_that_is_not_shown(self):
        cases = [f"{word} attack that has a very long name, which no tick and no legend can hold in full" + end
                 for word in ("first", "second") for end in (" at all", " either")]
        result = synod.run(STUDY, sweep={"aggregator": ["mean", "median"]},
                           zip={"case": cases, "attacks.0.count": [0, 1, 2, 3]},
                           panels=[{"kpi": "mae", "x": "aggregator",
                                    "where": ["attacks.0.count=1", "attacks.0.count=2"]}])
        self.assertEqual(result.plot("panels", names={"mean": "MEAN"}).svg.count(" is "),
                         result.plot("panels").svg.count(" is "))


main()
