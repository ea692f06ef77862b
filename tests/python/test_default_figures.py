#!/usr/bin/env python3
"""The figures that synod chooses show what a sweep is about, and do not rank protocols by the time of a crash."""
import os
import re
import subprocess
import warnings
import zipfile
from pathlib import Path

import numpy
from common import SMALL, Case, main

import synod

AVAILABLE, OUTAGE = "availability (%)", "longest outage (s)"
PARCELS = {"validators": 7, "protocol": "pbft", "workload": {"kind": "dimweight", "arrivals": "20 /s"},
           "stop": {"items": 40}}


def program(*words):
    return subprocess.run([os.environ["SYNOD"], *map(os.fspath, words)], capture_output=True, text=True, check=True)


def crash(at_s, timeouts_s=(1.1, 1.6), **keys):
    """Two variants of PBFT, of which the first replaces its crashed leader sooner."""
    protocols = [{"kind": "pbft", "view_timeout": f"{timeout_s} s"} for timeout_s in timeouts_s]
    return synod.run({**SMALL, "stop": {"time": "6 s"},
                      "faults": [{"kind": "crash", "nodes": [0], "from": f"{at_s} s"}],
                      "workload": {"kind": "requests", "arrivals": {"kind": "regular", "rate": "20 /s"},
                                   "client_timeout": "100 ms"}, **keys}, sweep={"protocol": protocols})


def logarithmic_axes(figure):
    return "".join(re.findall(r"^set logscale (\w+)", figure._script, re.MULTILINE))


def words(figure):
    """The texts that the figure shows, with the lines of each label joined."""
    return " ".join(" ".join(re.findall(r">([^<>]+)</(?:tspan|text)>", figure.svg)).split())


def series(figure):
    return [name for name in dict.fromkeys(figure.data["series"]) if name]


def bars(figure, name):
    return list(figure.data[figure.data["series"] == name]["mean"])


class Availability(Case):
    def test_the_order_is_that_of_the_outages_at_ten_times(self):
        for tenths in range(10):
            with self.subTest(tenths):
                result = crash(2 + tenths / 10)
                figure = result.plot("availability")
                self.assertLess(*bars(figure, OUTAGE))
                self.assertGreater(*bars(figure, AVAILABLE))
                self.assertEqual(series(figure), [AVAILABLE, OUTAGE])
                numpy.testing.assert_allclose(bars(figure, AVAILABLE), 100 * result.runs["availability"])
                self.assertFalse(figure.data["x_name"].isna().any())

    def test_the_label_has_the_limit_of_the_scenario(self):
        figure = crash(2, (.2, .4), kpi={"within": "250 ms"}).plot("box", kpi="served_in_time")
        self.assertIn("time with no wait over 250 ms (%)", words(figure))

    def test_an_older_result_keeps_its_definition(self):
        old = synod.open(Path(__file__).parents[1] / "cli/earlier/1.9/result.h5")
        self.assertIn("time windows with a reply (%)", words(old.plot("box", kpi="availability")))


class Subjects(Case):
    def expect(self, result, kinds, *labels):
        for kind in kinds:
            figure = result.plot(kind)
            for label in labels:
                self.assertIn(label, words(figure), kind)
                self.assertTrue(any(name.startswith(label) for name in series(figure)), (kind, label))

    def test_a_size_shows_the_traffic(self):
        result = synod.run({**PARCELS, "attacks": [{"kind": "random", "count": 2}]},
                           sweep={"node.signature_size": ["32 B", "1 kB", "8 kB"], "aggregator": ["mean", "median"],
                                  "protocol": ["raft", "pbft"]})
        self.expect(result, ["panels"], "traffic per item")
        self.assertEqual(series(result.plot("line")), ["mean absolute error (kg)"])

    def test_without_a_kind_python_gets_the_figure_of_the_program_and_no_warning(self):
        result = synod.run(SMALL, sweep={"node.signature_size": ["32 B", "1 kB"]})
        with warnings.catch_warnings():
            warnings.simplefilter("error")
            self.expect(result, [None], "traffic per item")
        self.assertEqual(result.plot().svg, result.plot("panels").svg)

    def test_an_added_kpi_may_split_the_curves(self):
        """The latency does not depend on the aggregator, but the added error does."""
        errors = synod.run({**PARCELS, "record": ["series"], "stop": {"time": "3 s"},
                            "attacks": [{"kind": "random", "count": 2}]},
                           sweep={"protocol": ["raft", "pbft"], "aggregator": ["mean", "median"]})
        usual = errors.plot("series", height="15 cm").data  # with this option, no KPI is added
        self.assertEqual(set(usual["group"]) - {""}, {"raft", "pbft"})
        self.assertEqual(len(set(errors.plot("series").data["group"]) - {""}), 4)
        self.expect(errors, ["series"], "mean absolute error")

    def test_an_overload_shows_the_throughput(self):
        result = synod.run({**PARCELS, "validators": 4, "node": {"like": "board", "verify": "5 ms"},
                            "stop": {"time": "2 s"}, "attacks": [{"kind": "random", "count": 1}]},
                           sweep={"workload.arrivals.rate": [10, 20, 1000], "aggregator": ["mean", "median"],
                                  "protocol": ["none", "pbft"]})
        self.assertTrue(result.runs["overloaded"].any())
        self.assertIn("throughput", " ".join(series(result.plot("panels"))))

    def test_a_threshold_shows_both_error_rates(self):
        result = synod.run({**PARCELS, "scorer": "mad", "attacks": [{"kind": "inflation", "share": .3, "count": 2}],
                            "aggregator": "mean"},
                           sweep={"scorer.threshold": [.05, .4, .8]})
        self.expect(result, ["panels"], "bad predictions accepted", "honest predictions rejected")

    def test_a_backdoor_shows_its_success(self):
        result = synod.run({"validators": 5, "protocol": "central", "workload": {"kind": "fltrain", "quorum": "n"},
                            "stop": {"items": 4}, "attacks": [{"kind": "backdoor", "count": 1}]},
                           sweep={"aggregator": ["mean", "median"], "attacks.0.scale": [1, 4, 8]})
        self.expect(result, ["panels"], "accuracy", "success of the backdoor")
        cells = result.plot("heat", kpi="backdoor_success").data
        numpy.testing.assert_allclose(cells[cells["series"] == "success of the backdoor (%)"]["worst mean"],
                                      100 * result.runs["backdoor_success"], atol=1e-6)

    def test_an_attack_on_predictions_shows_the_error_over_time(self):
        study = {**PARCELS, "aggregator": "mean", "record": ["series"], "stop": {"time": "4 s"}}
        usual = series(synod.run(study).plot("series"))
        attack = {"kind": "inflation", "count": 2, "on_for": 20, "off_for": 20}
        figure = synod.run(study, attacks=[attack]).plot("series")
        self.assertEqual(series(figure), [*usual, "mean absolute error (kg)"])


class Axes(Case):
    def test_values_that_grow_by_factors_get_a_logarithmic_axis(self):
        def sweep(*delays_ms):
            return synod.run(SMALL, sweep={"network.latency": [f"{delay} ms" for delay in delays_ms]})

        geometric = sweep(2, 20, 200)
        panels = geometric.plot("panels")
        self.assertIn("The x axis is logarithmic.", words(panels))
        self.assertIn("x", logarithmic_axes(panels))
        self.assertNotIn("x", logarithmic_axes(geometric.plot("panels", log="none")))
        self.assertNotIn("x", logarithmic_axes(geometric.plot("panels", xrange=(0, 300))))
        self.assertNotIn("x", logarithmic_axes(sweep(2, 100, 200).plot("panels")))
        self.assertNotIn("x", logarithmic_axes(sweep(2, 4, 8).plot("panels")))

    def test_a_logarithmic_x_axis_does_not_change_the_data(self):
        result = synod.run({"validators": 4, "workload": "requests", "stop": {"items": 10}},
                           sweep={"network.bandwidth": ["100 kbit/s", "300 kbit/s", "1 Mbit/s", "1 Gbit/s"],
                                  "protocol": ["pbft", "raft", "hotstuff", "tendermint"]})
        chosen, linear = result.plot("panels"), result.plot("panels", log="none")
        self.assertIn("The x axis is logarithmic.", words(chosen))
        self.assertTrue(chosen.data.equals(linear.data))

    def test_an_error_that_grows_linearly_keeps_a_linear_axis(self):
        def figure(*offsets):
            return synod.run({"validators": 7, "protocol": "raft", "stop": {"items": 20},
                              "workload": {"kind": "readings", "data": {"kind": "walk", "noise": 0.1}, "quorum": "n"},
                              "attacks": [{"kind": "targeted", "count": 2, "offset": 1}]},
                             sweep={"attacks.0.offset": offsets, "aggregator": ["median", "mean"]}).plot("panels")

        self.assertNotIn("y", logarithmic_axes(figure(0, 30, 60, 90)))
        # This is a straight line again, on two logarithmic axes.
        self.assertIn("The y axis is logarithmic.", words(figure(1, 10, 100)))

    def test_the_nodes_of_a_fault_do_not_read_as_a_count(self):
        result = synod.run({**SMALL, "faults": [{"kind": "crash", "nodes": [1], "from": "0 s"}]},
                           sweep={"faults.0.nodes": [[3], [0]]})
        figure = result.plot("panels")
        self.assertIn("affected nodes (IDs)", words(figure))
        self.assertIn("nodes", figure.data.columns)


class Folders(Case):
    def test_plot_lists_the_figures_of_another_result(self):
        first, second = crash(2), synod.run(SMALL)
        self.assertEqual(program("plot", first, "--format=svg").stderr, "")
        self.assertEqual(program("plot", first, "--format=svg").stderr, "")
        said = program("plot", second, "--format=svg").stderr
        self.assertRegex(said, "figures also contains figures of another result: availability, ")
        self.assertNotIn("cost", said)  # it was replaced
        self.assertEqual(program("plot", second, "-o", "figures/one.svg").stderr, "")

    def test_an_archive_of_this_version_needs_all_series(self):
        result = crash(2)
        program("plot", result, "--format=svg")
        packed = subprocess.run([os.environ["SYNOD"], "pack", result, "--figures", "figures", "-o", "a.zip"],
                                capture_output=True, text=True)
        if "libarchive" in packed.stderr:
            self.skipTest("there is no libarchive")
        self.assertIn("figure availability: reproduced", program("verify", "a.zip").stdout)
        with zipfile.ZipFile("a.zip") as whole, zipfile.ZipFile("b.zip", "w") as cut:
            for name in whole.namelist():
                text = whole.read(name)
                cut.writestr(name, text.rpartition(b"\n\n#")[0] if Path(name).name == "availability.dat" else text)
        with self.assertRaises(subprocess.CalledProcessError) as refusal:
            program("verify", "b.zip")
        self.assertIn("figure availability: its data are not those of the result", refusal.exception.stdout)


main()
