#!/usr/bin/env python3
"""What a user of a notebook sees: tables, figures, signatures, and the advice after typical mistakes."""
import inspect
import os
import pydoc
import re
import warnings
from pathlib import Path
from unittest import mock

from common import SMALL, Case, main, readings, synod

import numpy
import pandas
from sklearn.linear_model import Ridge
from sklearn.preprocessing import StandardScaler

NOISY = {**SMALL, "network": {"latency": {"kind": "uniform", "min": 0.01, "max": 0.02}}, "replications": 3}
PARCELS = {**SMALL, "workload": "dimweight"}
SOURCES = pandas.DataFrame({"a": [1.5, 2.5, 3.5], "b": [2.5, 3.5, 4.5]})


def rows_of(page):
    return [re.findall(r"<t[hd]>(.*?)</t[hd]>", row) for row in re.findall(r"<tr>.*</tr>", page)]


def mistakes():
    """Each mistake, with a pattern for its cause and then its cure."""
    run, result = synod.run, synod.run(NOISY, sweep={"validators": [4, 7]}, output="r.h5")
    return [
        (lambda: run(SMALL, network={"latency": 20}), "20 means 20 seconds; write `20 ms`"),
        (lambda: run(SMALL, network={"bandwidth": 100}), "100 means 100 bit/s.*`100 Mbit/s`"),
        (lambda: run(SMALL, validator=7, protocoll="raft"), "unknown key `protocoll`: did you mean `protocol`"),
        (lambda: run(readings(SOURCES, synod.predictor(Ridge(), random_state=0), target="a")),
         "`random_state` is a parameter of the estimator.*Set it on the estimator, or sweep it"),
        (lambda: run(readings(SOURCES, Ridge(), target="a"),
                     sweep={"predictor": [Ridge(), "linear"], "predictor.alpha": [1, 2]}),
         "only some of the predictors have the parameter `alpha`. Set it on these estimators"),
        (lambda: result.stats("messages", against=result), r'not another result.*call\("stats", first, second'),
        (lambda: result.stats("mae", where={"aggregator": rows_of}), '`where` needs the name.*pass "rows_of"'),
        (lambda: result.plot(where={"aggregator": ["mean", synod.rule(rows_of, name="mine")]}), 'pass "mine"'),
        (lambda: result.stats("mae", against=rows_of), '`against` needs the name.*pass "rows_of"'),
        (lambda: run(SMALL, n_jobs=2), "`n_jobs`: did you mean `jobs`"),
        (lambda: run(SMALL, random_state=2), "`random_state`: did you mean `seed`"),
        (lambda: synod.study(SOURCES, random_state=2), "`random_state`: did you mean `seed`"),
        (lambda: synod.explore(SMALL, n_jobs=2), "`n_jobs`: did you mean `jobs`"),
        (lambda: synod.verify(result, n_jobs=2), "`n_jobs`: did you mean `jobs`"),
        (lambda: synod.calibrate(SMALL, SOURCES, n_jobs=2), "`n_jobs`: did you mean `jobs`"),
        (lambda: synod.effect(SMALL, random_state=2), '`random_state`: did you mean `set={"seed"'),
        (lambda: synod.trace(SMALL, random_state=2), '`random_state`: did you mean `set={"seed"'),
        (lambda: run(SMALL, validators=[4, 7]), "validators.*list.*sweep"),
        (lambda: run(SMALL, record={"series"}), "cannot contain a set: write a list"),
        (lambda: run(SOURCES), 'scenario is a dict, such as {"workload".*not a DataFrame'),
        (lambda: run(SMALL, output="r.h5"), "r.h5.*scenario with another value.*force=True"),
        (lambda: run(SMALL, protocol={"kind": "external", "command": "true"}), "program.*allow_external=True"),
        (lambda: run(PARCELS, predictor=Ridge), r"is a class: write `Ridge\(\)`"),
        (lambda: run(PARCELS, predictor=StandardScaler()), "lacks `fit` or `predict`: give a regressor"),
        (lambda: run(PARCELS, predictor=Ridge(), sweep={"predictor.alpah": [1, 2]}), "alpah.*mean `predictor.alpha`"),
        (lambda: run(readings(SOURCES, Ridge())), "needs features.*`workload.target`"),
        (lambda: run(readings(SOURCES, target="y")), "no column `y`; it has `a`.*`b`"),
        (lambda: run(readings(SOURCES.assign(y=[2, 3, 4]))), "no column `truth`.*name the column.*`workload.truth`"),
        (lambda: run(readings(SOURCES[SOURCES["a"] > 9])), "is empty.*check the selection"),
        (lambda: run(readings(SOURCES[["a", "a"]])), "two columns called `a`: rename"),
        (lambda: run(readings(SOURCES.replace(2.5, numpy.inf))), "`a` has an infinite number in the row 1: replace"),
        (lambda: run(readings(SOURCES.astype(str))), "`a` has numbers as texts.*to_numeric"),
        (lambda: result["latency_mean_s"], r'is a column.*result.runs\["latency_mean_s"\]'),
        (lambda: result.groupby("validators"), "no attribute `groupby`: write result.runs.groupby"),
        (lambda: result.to_hdf("r.h5"), "no attribute `to_hdf`.*output="),
        (lambda: result["transactions"], "transactions.*record"),
        (lambda: result.stats("latancy_mean_s"), "latancy_mean_s.*latency_mean_s"),
        (lambda: result.plot("box", kpis="messages"), "unknown keyword `kpis=`: did you mean `kpi=`"),
        (lambda: run(SMALL).plot("line", kpi="messages"), "^the result: nothing to show"),
        (lambda: synod.trace(SMALL, from_="soon"), "^from_=: .*duration"),
        (lambda: synod.effect(SMALL), "defaults=True or assumptions=True"),
        (lambda: result.stats(), "use kpi= to choose what to compare, for example"),
        (lambda: result.plot("box", ax=None), r"takes no `ax`: draw the DataFrame.*\.data"),
        (lambda: synod.aggregate("weighted-mean", [1, 2]), "needs a column called `score`"),
    ]


class Notebooks(Case):
    def test_typical_mistakes_get_their_cause_and_cure(self):
        for mistake, wanted in mistakes():
            with self.subTest(wanted), warnings.catch_warnings(record=True) as notes:
                warnings.simplefilter("always", synod.Note)
                try:
                    mistake()
                    said = "\n".join(str(note.message) for note in notes)
                except (synod.Error, TypeError, AttributeError) as error:
                    said = str(error)
                self.assertRegex(said, "(?s)" + wanted)
                self.assertNotRegex(said, r"--[a-z]|synod-\w+/")

    def test_the_words_of_the_user_stay_as_they_are(self):
        result = synod.run(NOISY, sweep={"validators": [4, 7]})
        for words in "a --force b", "see --kpi mae", "x: note: y", "`synod list kpis`", "[[--kpi]]":
            with self.subTest(words):
                self.assertRaisesRegex(synod.Error, "^unknown key `" + re.escape(words), synod.run, {words: 1, **SMALL})
                self.assertRaisesRegex(synod.Error, "^font= .*" + re.escape(words), result.plot, font=words + "\\")
                self.assertIn(words, str(synod.run(SMALL, zip={"case": [words, "b"], "validators": [4, 7]})))

    def test_a_call_gets_the_words_of_the_command_line(self):
        result = synod.run(NOISY, sweep={"validators": [4, 7]})
        self.assertRaisesRegex(synod.Error, r'^use kpi= .*synod\.call\("list", "kpis"\)', result.stats)
        self.assertRaisesRegex(synod.Error, "^use --kpi .*`synod list kpis`", synod.call, "stats", result)
        self.assertEqual(result.stats("messages").latex, synod.call("stats", result, kpi="messages", latex=True))

    def test_an_error_begins_with_its_cause(self):
        with self.assertRaisesRegex(synod.Error, "^unknown key `bach`\nnote: known here.*\nnote: `PBFT` is read as"):
            synod.run(SMALL, protocol="PBFT", bach=1)
        with self.assertRaisesRegex(synod.Error, "allow_external=True\n  mine --seed 1 --force$"):
            synod.run(PARCELS, predictor={"kind": "external", "command": "mine --seed 1 --force"})
        with self.assertRaises(synod.Error) as caught:
            synod.run(PARCELS, predictor={"kind": "external", "command": "read _; echo '{\"error\": \"boom\"}'"},
                      allow_external=True)
        self.assertEqual(str(caught.exception).count("boom"), 1)
        self.assertIn("boom", str(caught.exception).splitlines()[0])
        self.assertEqual(list(caught.exception.result.runs["verdict"]), ["failed"])
        numbers = caught.exception.result.runs.select_dtypes("number").dropna(axis=1)
        self.assertEqual(list(numbers), ["run", "point", "replication", "seed"])

    def test_results_and_statistics_are_tables(self):
        result = synod.run(NOISY, sweep={"protocol": ["pbft", "raft"]}, output="r.h5", force=numpy.False_)
        printed = [line.split() for line in synod.call("run", "r.h5", output="r.h5").splitlines()]
        rows = rows_of(result._repr_html_())
        self.assertEqual([row[0] for row in rows if "latency ms" in row or "±" in str(row)],
                         ["protocol", "pbft", "raft"])
        latency = rows[-1][rows[-3].index("latency ms")]
        self.assertIn(latency, " ".join(sum(printed, [])))
        self.assertIn(latency, repr(result))
        self.assertEqual(rows_of(synod.open("r.h5")._repr_html_()), rows)
        statistics = result.stats("latency_mean_s")
        self.assertEqual([row[0] for row in rows_of(statistics._repr_html_())[:4]],
                         ["protocol", "pbft", "raft", "raft - pbft"])
        self.assertIn("full=True", repr(statistics))
        self.assertNotIn("<b>", synod.run(readings(SOURCES.assign(truth=1.25), unit="<b>"))._repr_html_())

    def test_a_result_fits_the_screen_and_prints_in_full(self):
        result = synod.run("three-attacks", {"stop.items": 10}, replications=2)
        for width in 70, 110:
            with mock.patch.dict(os.environ, COLUMNS=str(width)):
                lines = repr(result).splitlines()
            self.assertIn(max(map(len, lines)), range(width - 20, width + 1))
            self.assertRegex(lines[0], "^protocol .* scorer .* corrupted % ")
            self.assertRegex(lines[18], "^pbft +gradient +classifier ")
        page = result._repr_html_()
        self.assertEqual((page.count("<table>"), len(rows_of(page))), (1, 19))
        self.assertLess(page.index("<table>"), page.index("<pre"))
        self.assertRegex(str(result), r"(?m)^protocol .* bytes/item")
        self.assertNotIn("bytes/item", page)

    def test_a_narrow_screen_shows_notes_once_and_without_their_records(self):
        with self.assertWarns(synod.Note):
            result = synod.run(SMALL, faults=[{"kind": "crash", "nodes": [3], "from": "1 h"}])
        self.assertNotIn("note:", repr(result))
        for width in 14, 40:
            with mock.patch.dict(os.environ, COLUMNS=str(width)):
                shown = repr(synod.open(result))
            self.assertRegex(shown, r"note:\s+faults\.0")
            self.assertNotIn(result.notes[-1].code, shown)

    def test_an_opened_result_without_its_data_shows_its_summary(self):
        synod.run(readings(SOURCES.assign(truth=1.25)), output="r.h5")
        summary = repr(synod.open("r.h5"))
        self.assertRegex(summary, "^verdict .* mae")
        next(Path("r-inputs").iterdir()).unlink()
        self.assertEqual(repr(synod.open("r.h5")), summary)

    def test_an_older_result_without_its_data_shows_its_runs(self):
        """Release 0.5 wrote the file from this table, and stored no notes or settings."""
        Path("r.h5").write_bytes((Path(__file__).parent / "../cli/earlier/release-0.5.h5").read_bytes())
        self.assertRegex(repr(synod.open("r.h5")), r"(?s)^run +replication .* mae.* 0\.25")
        Path("t.csv").write_text("truth,a\n1.25,1.5\n")
        self.assertRegex(repr(synod.open("r.h5")), r"(?s)^verdict .* mae.* 0\.25")

    def test_advice_knows_the_objects_of_python(self):
        with self.assertRaisesRegex(TypeError, "`workload.target` takes names of columns"):
            synod.run(readings(SOURCES, "linear", target=SOURCES["a"]))
        with self.assertRaisesRegex(synod.Error, "did you mean `predictor.alpha`"):
            synod.run(readings(SOURCES, Ridge(), target="a"), sweep={"alpha": [1, 2]})
        with self.assertRaisesRegex(synod.Error, r"synod.rule\(function, count=3\)"):
            synod.run(readings(SOURCES), attacks=[max])

    def test_a_postponed_result_equals_one_that_is_written_at_once(self):
        keys = {"sweep": {"protocol": ["pbft", "raft"]}, "record": ["transactions"], "compress": True}
        later, now = synod.run(NOISY, **keys), synod.run(NOISY, output="r.h5", **keys)
        pandas.testing.assert_frame_equal(later.runs, now.runs, check_exact=True)
        self.assertEqual(later.runs.attrs, now.runs.attrs)
        self.assertEqual(later.path.read_bytes(), now.path.read_bytes())

    def test_figures_and_traces(self):
        result = synod.run(NOISY, sweep={"validators": [4, 7, 10], "protocol": ["pbft", "raft"]})
        means = 1000 * result.runs.groupby(["protocol", "validators"], observed=True)["latency_mean_s"].mean()
        line = result.plot("line")
        drawn = line.data[line.data["group"] == "raft"]
        self.assertEqual(list(drawn["validators"]), [4, 7, 10])
        numpy.testing.assert_allclose(drawn["mean latency (ms)"], means["raft"])
        boxes = result.plot("box", by="protocol", where={"validators": 7}).data.dropna(subset=["value"])
        numpy.testing.assert_allclose(boxes.groupby("x_name")["value"].mean()[["pbft", "raft"]], means[:, 7])
        self.assertTrue(line._repr_svg_().startswith("<svg"))
        line.savefig("line.png")
        self.assertEqual(line._repr_png_(), Path("line.png").read_bytes())
        self.assertTrue(line.png.startswith(b"\x89PNG"))
        self.assertRegex(synod.trace(SMALL)._repr_html_(),
                         '(?s)^<iframe [^<>]*srcdoc="&lt;![^"]*&lt;script[^"]*"></iframe>$')

    def test_signatures_have_the_options_of_the_program(self):
        elsewhere = {"help", "module", "allow_external", "allow_command", "plain_numbers", "force"}
        for command, function, others in [("plot", synod.Result.plot, {"output", "format", "list", "skipped"}),
                                          ("stats", synod.Result.stats,
                                           {"csv", "json", "latex", "pair", "columns", "form"}),
                                          ("explore", synod.explore, {"quiet", "scenario", "progress", "json"})]:
            options = re.findall(r"^  (?:-\w, )?--([a-z-]+)", synod.call("help", command), re.MULTILINE)
            named = {name.rstrip("_") for name in inspect.signature(function).parameters} - {"self", "more"}
            self.assertEqual(named - others, {option.replace("-", "_") for option in options} - elsewhere - others)

    def test_a_study_of_a_frame_shows_its_figure_and_claims(self):
        level = pandas.Series([1.5, 2.5, 4.5])
        frame = pandas.DataFrame({0: level, "b, <c>": level, "d": level, "e": level, "real one": level + .25})
        with warnings.catch_warnings():
            warnings.simplefilter("ignore", synod.Note)
            study = synod.study(frame, {"seed": 2}, replications=2, truth="real one")
            study = synod.study(frame, {"seed": 2}, replications=2, truth="real one", reuse=study)
            page = study._repr_html_()
        self.assertEqual(set(study.result.runs.query("case == 'median' and attackers < 2").mae), {.25})
        self.assertEqual(study.claims.result[1], "supported")
        self.assertNotIn("--force", study.account)
        for part in "<svg", "Equivocation", "supported: A Byzantine leader breaks Raft.", "b, &lt;c&gt;":
            self.assertIn(part, page)

    def test_help_begins_with_all_functions(self):
        screen = "\n".join(pydoc.plain(pydoc.render_doc(synod)).splitlines()[:32])
        shown = dict(re.findall(r"^ +([\w.]+)\((.*?)\)  ", screen.partition("functions")[2], re.MULTILINE))
        functions = {name: getattr(synod, name) for name in synod.__all__ if name.islower()}
        methods = "stats", "plot", "table", "model"
        functions.update({f"Result.{name}": getattr(synod.Result, name) for name in methods})
        self.assertEqual(set(shown), set(functions))
        for name in set(shown) - {"call"}:
            self.assertLessEqual(set(re.findall(r"\w+", shown[name])),
                                 set(inspect.signature(functions[name]).parameters), name)

    def test_completion_offers_only_the_public_names(self):
        self.assertEqual({name for name in dir(synod) if not name.startswith("__")}, set(synod.__all__))
        self.assertIs(synod.result.Result, synod.Result)

    def test_a_scenario_may_be_a_text_and_the_version_is_known(self):
        self.assertEqual(len(synod.run("validators: 4\nprotocol: pbft\nworkload: requests", {"stop.items": 2}).runs), 1)
        self.assertRegex(synod.__version__, r"^\d+\.\d+\.\d+$")

    def test_all_aggregators_give_their_decision(self):
        rows = numpy.random.default_rng(1).uniform(1, 2, (11, 3))
        self.assertEqual(synod.aggregate("median", rows.T).tolist(), numpy.median(rows.T, axis=0).tolist())
        yuma = synod.aggregate("yuma", [[.5, .5], [.2, .8], [.4, .6]])
        numpy.testing.assert_allclose(yuma, [10 / 27, 17 / 27])
        self.assertEqual(len(yuma.credits), 3)
        pyth = synod.aggregate("pyth", pandas.DataFrame({"price": [10, 11, 12], "sd": .5}))
        self.assertTrue(pyth.interval[0] < pyth[0] == 11 < pyth.interval[1])
        series = pandas.DataFrame({"item": list("pppqqq"), "value": [1, 2, 3, 7, 8, 9.5]})
        self.assertEqual(synod.aggregate("weighted-median", series)["decision"].to_dict(), {"p": 2, "q": 8})
        self.assertEqual(list(synod.aggregate("mean", SOURCES.set_axis(["1", "2"], axis=1).set_axis(list("#pq")))),
                         [2.5, 3.5])
        wide = pandas.DataFrame(numpy.full((2, 1001), .5)).add_prefix("w")
        self.assertEqual(len(synod.aggregate("mean", wide)), 1001)
        self.assertEqual(len(synod.aggregate("mean", wide.iloc[:, :700].add_prefix("long name " * 20))), 700)
        self.assertEqual(synod.aggregate(lambda reports: reports.max(), [1, 5, 2]), 5)
        numpy.save("cut.npy", rows)
        Path("cut.npy").write_bytes(Path("cut.npy").read_bytes()[:-1])
        self.assertRaisesRegex(synod.Error, "must be complete", synod.call, "eval", "mean", "cut.npy")


main()
