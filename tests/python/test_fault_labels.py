#!/usr/bin/env python3
"""Labels of recorded faults: the KPIs of detection equal those of a plain loop, and labels change no decision."""
import re
import subprocess
from pathlib import Path

import synod
from common import Case, main

import numpy
import pandas

SOURCES = list("pqrstuv")
LABELS = [f"{source}_fault" for source in SOURCES]
KPIS = ["detection_precision", "detection_recall", "detection_f1", "auc"]
SPELLINGS = [(0, 1), (False, True), ("normal", "stuck"), (None, "drift"), ("No", "Yes"), (0, 16), (None, 1.0),
             ("ＯＫ", "ｓｔｕｃｋ"), ("０", "１")]
SMALL = "item,source,value,state\n" + "".join(
    f"{item},{source},{10 + item + at / 10},{{}}\n" for item in range(2) for at, source in enumerate("xyz"))


def random_reports(seed, n_items=60):
    """A long table with gaps and with equal values. Some faults are invisible, and some sound reports are far off."""
    random = numpy.random.default_rng(seed)
    table = pandas.DataFrame([(item, source) for item in range(n_items) for source in SOURCES],
                             columns=["item", "source"])
    is_faulty = random.random(len(table)) < 0.15
    errors = random.standard_t(3, len(table)) + is_faulty * random.normal(0, 6, len(table))
    table = table.assign(value=(50 + errors).round(1), state=is_faulty)
    return table[(table["item"] == 0) | (random.random(len(table)) < 0.9)]


def wide(table):
    values, states = (table.pivot(index="item", columns="source", values=name) for name in ("value", "state"))
    return values.join(states.add_suffix("_fault")).reset_index(drop=True).rename_axis(columns=None)


def run(data, keys, **more):
    workload = {"kind": "readings", "data": data, "quorum": "n", **keys}
    return synod.run({"protocol": "none", "scorer": "mad", "record": ["predictions", "decisions"],
                      "workload": workload, **more})


def plain_loop(result, is_faulty):
    """The four KPIs, from the scorer's verdicts and the test's own labels."""
    bad, good, n_caught, n_false_alarms = [], [], 0, 0
    for report in result["predictions"].itertuples():
        if is_faulty(report):
            bad.append(report.score)
            n_caught += not report.accepted
        else:
            good.append(report.score)
            n_false_alarms += not report.accepted
    precision, recall = n_caught / (n_caught + n_false_alarms), n_caught / len(bad)
    area = sum((one < other) + (one == other) / 2 for one in bad for other in good) / len(bad) / len(good)
    return [precision, recall, 2 * precision * recall / (precision + recall), area]


def labels_of(table):
    states = {(row.item, SOURCES.index(row.source)): row.state for row in table.itertuples()}
    return lambda report: states[report.item, report.node]


def shell(command):
    done = subprocess.run(command.replace("synod", '"$SYNOD"'), shell=True, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return done.stdout


class Detection(Case):
    def check(self, result, is_faulty):
        numpy.testing.assert_allclose(result.runs[KPIS].iloc[0].astype(float), plain_loop(result, is_faulty), 1e-12)

    def test_each_spelling_layout_and_input_equals_a_plain_loop(self):
        for seed in range(4 * len(SPELLINGS)):
            table, (sound, faulty) = random_reports(seed), SPELLINGS[seed // 4]
            data = table.assign(state=[faulty if state else sound for state in table["state"]])
            data, keys = (wide(data), {"fault_labels": LABELS}) if seed % 2 else (data, {"fault_labels": "state"})
            if seed // 2 % 2:
                data.to_csv("t.csv", index=False)
                data = "t.csv"
            with self.subTest(seed=seed):
                self.check(run(data, keys, scorer=["mad", "iqr", "isolation"][seed % 3]), labels_of(table))

    def test_faulty_sources_add_to_the_labels(self):
        table = random_reports(100, n_items=300)
        self.check(run(wide(table)[SOURCES], {"faulty_sources": ["r", "v"]}), lambda report: report.node in (2, 6))
        numbered, is_labelled = table.assign(source=[10 + SOURCES.index(x) for x in table["source"]]), labels_of(table)
        self.check(run(numbered, {"faulty_sources": [13], "fault_labels": "state"}),
                   lambda report: report.node == 3 or is_labelled(report))

    def test_a_rejected_faulty_source_is_no_false_alarm(self):
        level = pandas.Series(range(200)) / 10
        table = pandas.DataFrame({"w": level, "x": level + 0.1, "y": level - 0.1, "z": level + 0.2, "off": level + 50})
        runs = run(table, {"faulty_sources": ["off"]}, protocol="pbft", membership="suspend").runs
        names = ["attackers_flagged", "honest_flagged", "attackers_removed", "honest_removed", "attackers"]
        self.assertEqual(list(runs[names].iloc[0]), [1, 0, 1, 0, 0])

    def test_attacks_add_to_the_labels(self):
        table = random_reports(101)
        is_labelled = labels_of(table)
        result = run(table, {"fault_labels": "state"}, attacks=[{"kind": "targeted", "nodes": [1], "offset": 4}])
        self.check(result, lambda report: report.node == 1 or is_labelled(report))

    def test_a_label_stays_with_its_report(self):
        """Each value is unique, so it identifies its row after rows have been replaced, repeated or sorted."""
        table = random_reports(102).sample(frac=1.3, replace=True, random_state=1).reset_index(drop=True)
        table = table.assign(value=table["value"] + table.index / 1e4, state=table["state"] ^ (table.index % 9 == 0))
        states = dict(zip(table["value"].round(4), table["state"]))
        timed = table.rename(columns={"item": "time"})
        for data, keys in [(table, {}), (timed, {"time": "time", "sort": True, "window": "3 s"}),
                           (timed, {"time": "time", "sort": True, "max_age": "2 s"})]:
            with self.subTest(keys=keys):
                self.check(run(data, {"fault_labels": "state", **keys}), lambda report: states[round(report.sent, 4)])

    def test_a_vector_is_faulty_if_any_part_is(self):
        table = random_reports(103)
        vectors = table.assign(item=table["item"] // 2).groupby(["item", "source"], as_index=False)["state"].any()
        self.check(run(table, {"fault_labels": "state", "vector": 2}), labels_of(vectors))

    def test_labels_change_no_score_and_no_decision(self):
        table = random_reports(104, n_items=25)
        network = {"latency": {"kind": "uniform", "min": "1 ms", "max": "40 ms"}}
        for more in [{"protocol": "none", "scorer": "reputation"}, {"protocol": "raft", "scorer": "learned"},
                     {"protocol": "pbft", "attacks": [{"kind": "adaptive", "nodes": [0]}]},
                     {"protocol": "none", "attacks": [{"kind": "random", "nodes": [2], "heard_by": [0, 1]}]},
                     {"protocol": "pbft", "faults": [{"kind": "crash", "nodes": [0], "from": "100 ms"}]}]:
            plain, labelled = (run(data, {"quorum": "auto", **keys}, network=network, **more) for data, keys in [
                (table.drop(columns="state"), {}), (table, {"fault_labels": "state", "faulty_sources": ["p"]})])
            with self.subTest(more=more):
                self.assertEqual(plain.runs["digest"][0], labelled.runs["digest"][0])
                pandas.testing.assert_frame_equal(plain["decisions"], labelled["decisions"])
                pandas.testing.assert_frame_equal(*(one["predictions"].drop(columns="attacked")
                                                    for one in (plain, labelled)))


class Tables(Case):
    def refuses(self, text, keys, *parts):
        Path("t.csv").write_text(text)
        with self.assertRaises(synod.Error) as caught:
            run("t.csv", keys)
        for part in parts:
            self.assertIn(part, str(caught.exception))

    def test_doubtful_labels_are_refused(self):
        for labels, parts in [("0 0 1 0 0.5 0", ["line 6", "`0.5` is no known label"]),
                              ("1 1 1 -1 1 1", ["line 5", "`-1` is no known label"]),
                              ("ok ok unknown ok spike ok", ["line 4", "`unknown` is no known label"]),
                              ("false true false ture false false", ["line 5", "`ture`", "line 3 has `true`"]),
                              ("0 1 0  0 0", ["line 5", "an empty cell", "line 2 has `0`"]),
                              ("N N F N N N", ["line 4", "`F`", "line 2 has `N`"]),
                              ("1 1 0 1 1 0", ["marks 4 of 6 reports", "Invert"]),
                              ("bien bien bien spike bien bien", ["marks 6 of 6 reports", "`bien` (5), `spike` (1)"]),
                              ("helathy healthy healthy spike healthy healthy", ["line 2", "misspelling of `healthy`"]),
                              ("good good god good good good", ["line 4", "`god` may be a misspelling"]),
                              ("ok ok no_anomaly ok ok ok", ["`no_anomaly` is no known label"]),
                              ("ok ok error-free ok ok ok", ["`error-free` is no known label"]),
                              ("ok ok all_good ok ok ok", ["`all_good` is no known label"]),
                              ("ok ok ok Reviewed ok ok", ["`Reviewed` is no known label"]),
                              ("0 0 Infinity 0 0 0", ["line 4"]),
                              ("0 0 later 0 0 0", ["line 4", "`later`", "line 2 has `0`"])]:
            with self.subTest(labels=labels):
                self.refuses(SMALL.format(*labels.split(" ")), {"fault_labels": "state"}, *parts)

    def test_names_of_faults_count_and_are_listed(self):
        for one, other in [("no signal", "NOK"), ("not ok", "abnormal"), ("noise", "non-linear"), ("invalid", "*")]:
            Path("t.csv").write_text(SMALL.format(one, "ok", "ok", "ok", one, other))
            with self.subTest(one=one):
                said = shell("synod new s --force --data t.csv --fault-labels state 2>&1")
                self.assertIn(f"count as faults: `{one}` (2), `{other}` (1)", said)
                self.assertIn("mark 3 of the 6", said)

    def test_the_order_of_labels_is_checked_in_any_spelling(self):
        rows = "\n1.5,1.6,1.7,0,0,1\n2.5,2.6,2.7,0,0,0\n"
        for sources, labels in [("p,q,r", "Q_bad,P_bad,R_bad"), ("t01,t02,t03", "flag2,flag1,flag3"),
                                ("temp_in,temp_out,temp_top", "outFault,inFault,topFault")]:
            with self.subTest(labels=labels):
                self.refuses(f"{sources},{labels}{rows}", {"fault_labels": labels.split(",")},
                             f"seems to belong to `{sources.split(',')[1]}`")
        Path("t.csv").write_text(f"t1,t2,t3,flag0,flag1,flag2{rows}")
        run("t.csv", {"fault_labels": ["flag0", "flag1", "flag2"]})

    def test_one_inverted_column_is_noticed(self):
        text = "x,y,z,x_bad,y_bad,z_bad\n1.5,1.6,1.7,0,1,0\n2.5,2.6,2.7,0,1,0\n3.5,3.6,3.7,0,{},0\n"
        keys = {"fault_labels": ["x_bad", "y_bad", "z_bad"]}
        self.refuses(text.format(1), keys, "`y_bad` marks all reports of `y`", "`faulty_sources`")
        run("t.csv", {**keys, "faulty_sources": ["y"]})
        Path("t.csv").write_text(text.format(0))
        self.assertIn("most labels in `y_bad`", shell("synod new s --data t.csv --fault-labels x_bad,y_bad,z_bad 2>&1"))

    def test_wrong_keys_are_refused(self):
        text = "x,y,z,x_bad,y_bad,z_bad\n1.5,1.6,1.7,0,0,1\n2.5,2.6,2.7,0,0,0\n"
        for keys, part in [({"fault_labels": ["x_bad", "y_bad", "w_bad"]}, "no column `w_bad`"),
                           ({"fault_labels": ["x_bad"]}, "one for each column of reports: `x`, `y` and `z`"),
                           ({"fault_labels": ["x_bad", "z_bad", "y_bad"]}, "`z_bad` seems to belong to `z`"),
                           ({"fault_labels": ["x_bad", "y_bad"], "sources": ["x", "y_bad"]}, "named twice"),
                           ({"faulty_sources": ["w"]}, "`w` is no source"),
                           ({"faulty_sources": ["x", "y", "z"]}, "lists all sources"),
                           ({"faulty_sources": ["x"], "target": "z"}, "a table with a `target` has none")]:
            with self.subTest(keys=keys):
                self.refuses(text, keys, part)

    def test_the_key_missing_does_not_erase_labels(self):
        Path("t.csv").write_text(SMALL.format(0, 1, 0, 0, 0, 0))
        result = run("t.csv", {"fault_labels": "state", "missing": ["1"]})
        self.assertEqual(list(result["predictions"]["attacked"]), [0, 1, 0, 0, 0, 0])

    def test_unnamed_labels_are_no_sources(self):
        for text, n_sources in [("x,y,z,label_x,isAnomaly\n.5,.6,.4,0,0\n.1,.2,.9,1,1\n", 3),
                                ("x,y,fault_type\ncat,cat,none\ndog,cat,swap\ndog,dog,none\n", 2),
                                ("p1,p2,anomaly1,anomaly2\n.5,.6,0,0\n.1,.2,0,1\n", 2),
                                ("p1,p2,flag1,flag2\n1,0,0,0\n0,0,0,1\n", 2),
                                ("x,y,x_failed,y_error\n.5,.6,0,0\n.1,.2,1,1\n", 2),
                                ("x_err,y_err,z\n3,4,3.5\n0,1,0.5\n", 3),
                                ("label1,label2,expert\n0,1,1\n1,1,0\n", 3),
                                ("x,y,x_flag\n0,1,0\n1,1,1\n", 2),
                                ("knn,svm_label,tree_label\n0,1,1\n1,1,0\n", 3),
                                ("label_1,label_2,label\n0,1,1\n1,1,0\n", 3),
                                ("x,anomaly\n0.2,0.3\n-0.4,-0.5\n", 2)]:
            Path("t.csv").write_text(text)
            with self.subTest(text=text):
                self.assertEqual(run("t.csv", {}, scorer="none")["predictions"]["node"].nunique(), n_sources)


class NewStudies(Case):
    def test_labels_are_not_taken_for_a_target_without_a_hint(self):
        table = random_reports(106).astype({"state": int})
        columns = wide(table).rename(columns={f"{x}_fault": f"label_{x}" for x in SOURCES})
        long = table.rename(columns={"item": "round", "source": "device", "state": "label"})
        plants = pandas.DataFrame({"height": table["value"], "width": table["value"] % 3, "label": table["state"]})
        for data, has_target, has_hint in [(long, False, True), (plants, True, False),
                                           (columns[["p", "q", "t", "label_p", "label_q", "label_t"]], False, True),
                                           (plants.assign(probe_id=table.index % 4), True, True)]:
            data.to_csv("t.csv", index=False)
            with self.subTest(columns=list(data)):
                said = shell("synod new s --force --data t.csv 2>&1")
                self.assertEqual(("--target" in said, "--fault-labels" in said), (has_target, has_hint))

    def test_times_order_the_items_even_if_they_are_named_as_items(self):
        table = random_reports(107, n_items=8)
        table["item"] = pandas.Timestamp("2031-05-06") + pandas.to_timedelta(table["item"], unit="s")
        table.rename(columns={"item": "seen"})[::-1].to_csv("t.csv", index=False)
        for option in "", "--time seen", "--item seen":
            shell(f"synod new s --force --data t.csv --source source --value value --fault-labels state {option}")
            result = synod.run("s.yaml", {"record": ["readings"]})
            with self.subTest(option=option):
                first = result["readings"].query("run == 0")
                self.assertEqual(list(first["time_s"]), list(range(8)))
                self.assertTrue(first["line"].is_monotonic_decreasing)
        with self.assertWarnsRegex(Warning, "name this column in `time`"):
            run("t.csv", {"item": "seen", "fault_labels": "state"})

    def test_reports_at_their_own_times_need_a_window(self):
        Path("t.csv").write_text("time,source,value,state\n" + "".join(
            f"{60 * item + at},{source},{item + at / 10},0\n" for item in range(4) for at, source in enumerate("xyz")))
        command = "synod new s --data t.csv --fault-labels state --time time"
        self.assertIn("--set workload.window", shell(f"! {command} 2>&1"))
        self.assertIn("4 items with 12 reports", shell(f"{command} --set workload.window=1min 2>&1"))

    def test_errors_name_both_columns_of_a_long_table(self):
        Path("t.csv").write_text(SMALL.format(0, 0, 1, 0, 0, 0).replace("source,value", "who,level"))
        for option in "", "--value level":
            with self.subTest(option=option):
                said = shell(f"synod new s --data t.csv --item item --fault-labels state {option} 2>&1 || true")
                self.assertIn("--source and --value", said)
        said = shell("synod new s --data t.csv --fault-labels state --source who 2>&1")
        self.assertIn("6 reports of 3 sources", said)

    def test_the_study_of_consensus_says_what_to_call(self):
        with self.assertRaisesRegex(ValueError, "call synod.run"):
            synod.study(wide(random_reports(108)), fault_labels=LABELS)


class Outputs(Case):
    def test_why_and_the_seats_show_what_is_faulty(self):
        Path("t.csv").write_text("w,x,y,z,off,truth\n" + "5.1,5.2,4.9,4.8,90.5,5.0\n" * 60)
        Path("s.yaml").write_text("protocol: pbft\naggregator: mean\nmembership: suspend\nrecord: [membership]\n"
                                  "workload: {kind: readings, data: t.csv, faulty_sources: [off], quorum: n}\n")
        story = shell("synod why s.yaml --worst")
        self.assertRegex(story, r"off +90.5 +yes")
        self.assertRegex(story, r"counted: +4 sound and 1 faulty reports")
        self.assertRegex(story, r"cause: +Faulty reports were counted")
        self.assertIn("faulty removed", shell("COLUMNS=999 synod run s.yaml --set scorer=reputation"))
        shell("synod run s.yaml -o s.h5 && synod plot s.h5 --kind seats -o seats.png")
        script = Path("seats.gp").read_text()
        self.assertIn("faulty member", script)
        self.assertEqual(re.findall("attack|honest", story + re.sub("(?m)^#.*", "", script)), [])
        self.assertRegex(Path("seats.dat").read_text(), r"faulty members.*\n\S+ \S+ 4\n")

    def test_a_new_study_shows_detection_and_speaks_of_faults(self):
        wide(random_reports(105)).to_csv("t.csv", index=False)
        shell(f"synod new s --data t.csv --fault-labels {','.join(LABELS)}")
        table = shell("synod run s.yaml --long --set 'record=[roc, readings, series, trust]' -o s.h5")
        self.assertRegex(table, r"scorer +F1 % +precision % +recall % +AUC")
        shell("synod plot s.h5 -o all")
        figures = {path.stem: path.read_text() for path in Path("all").glob("*.gp")}
        self.assertIn("recall (%)", figures["panels"])
        self.assertIn("faulty readings rejected", figures["roc"])
        self.assertNotIn("label 'truth", figures["readings"])
        for name, text in {**figures, "table": table}.items():
            self.assertEqual(re.findall("attack|falsif", re.sub("(?m)^#.*", "", text)), [], name)
        self.assertIn("attackers_flagged", shell("synod run s.yaml --kpi 'faulty flagged' --json"))
        priced = shell("synod run s.yaml --set protocol=pbft --set scorer.cost=3ms")
        self.assertRegex(priced, r"(?s)recall %.*latency")

    def test_a_new_study_keeps_a_faulty_source_on_another_scale(self):
        Path("t.csv").write_text("north,south,east,roof\n20.1,20.3,20.2,951.5\n21.4,21.2,21.3,950.1\n")
        self.assertIn("mark 2 of the 8 reports", shell("synod new s --data t.csv --faulty-sources roof 2>&1"))

    def test_faulty_readings_are_outside_the_range_of_sound_ones(self):
        Path("t.csv").write_text(SMALL.format(0, 0, 1, 0, 0, 0))
        result = run("t.csv", {"fault_labels": "state"}, record=["readings", "series", "trust"])
        highest = result["readings"][["honest_high", "lie_high"]]
        numpy.testing.assert_allclose(highest, [[10.1, 10.2], [11.2, numpy.nan]])
        self.assertEqual(dict(zip(result["trust"]["node"], result["trust"]["role"])),
                         {0: "honest", 1: "honest", 2: "faulty"})


if __name__ == "__main__":
    main()
