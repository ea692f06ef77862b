#!/usr/bin/env python3
"""The statement of the setup depends only on the settings, and all outputs have the same one."""
import json
import os
import random
import re
import subprocess
import sys
from pathlib import Path

import synod
from common import Case, main

sys.path.append(str(Path(os.environ["SOURCE"], "tests/laws")))
from result_edits import altered  # noqa: E402

LABELS = ("system", "workload", "trouble", "defence")
EARLIER = Path(os.environ["SOURCE"], "tests/cli/earlier")


def call(*words):
    done = subprocess.run([os.environ["SYNOD"], *words], capture_output=True, text=True)
    assert done.returncode in (0, 1), done.stderr
    return done.stdout


def run(scenario, *options):
    Path("s.yaml").write_text(json.dumps(scenario))
    return call("run", "s.yaml", "-q", "-j", "1", "-o", "s.h5", "--force", *options)


def rows_in(text):
    return dict(re.findall(rf"^({'|'.join(LABELS)})  +(.*)", text.partition("\n\n")[2], re.MULTILINE))


def stored(path="s.h5"):
    return json.loads(call("show", str(path), "--setup", "--json"))["setup"]


def setup_of(**scenario):
    run({"validators": 4, "protocol": "pbft", "workload": "requests", "stop": {"items": 3}, **scenario})
    return stored()


def random_study(rng):
    predicts = rng.random() < 0.6
    study = {"validators": rng.choice([4, 5, 7]), "protocol": rng.choice(["raft", "pbft", "tendermint"]),
             "workload": "vector" if predicts else "kv", "stop": {"items": 12}, "replications": 2,
             "network": {"latency": {"kind": "exponential", "mean": "15 ms"}, "loss": rng.choice([0, 0.03])},
             "faults": [{"kind": "crash", "nodes": [rng.randrange(4)], "from": "0.05 s"}][:rng.randrange(2)]}
    sweeps = [{"protocol": ["raft", "pbft"]}, {"validators": [4, 6]}]
    if predicts:
        study["attacks"] = [{"kind": "targeted", "count": 1}]
        sweeps += [{"scorer": ["none", "mad"]}, {"attacks.0.kind": ["random", "inflation"]}]
    return {**study, "sweep": rng.choice(sweeps)}


def falsify(file, rng):
    """Gives the stored runs other numbers, and lets some of them stall."""
    runs = file["runs"][...]
    names = runs.dtype.names
    for name in names[names.index("verdict"):]:
        if runs.dtype[name].kind == "f":
            runs[name] = [rng.choice([0, 0.5, 1, float("nan")]) for _ in runs]
    runs["verdict"][::2] = b"stalled"
    file["runs"][...] = runs


def letters(text):
    """Without the line breaks and escapes of LaTeX and gnuplot."""
    return re.sub(r"[^A-Za-z0-9]", "", text.replace("\\n", ""))


class SameForAll(Case):
    def test_other_results_have_the_same_statement(self):
        for case in range(6):
            rng = random.Random(case)
            study = random_study(rng)
            with self.subTest(study=study):
                rows = rows_in(run(study))
                self.assertGreaterEqual(len(rows), 2)
                self.assertEqual(rows_in(run({**study, "seed": rng.randrange(2, 1000), "replications": 3})), rows)
                altered("s.h5", "other.h5", lambda file: falsify(file, rng))
                summary = call("show", "other.h5", "--summary")
                self.assertIn("stalled", summary)
                self.assertEqual(rows_in(summary), rows)

    def test_runs_that_halt_have_the_same_statement(self):
        scenario = {"validators": 3, "protocol": "own.lua", "workload": "requests", "stop": {"items": 4}}
        call("new", "own", "--kind", "protocol")
        working = run(scenario)
        with open("own.lua", "a") as script:
            script.write("\nfunction request() end\n")
        halted = run(scenario)
        self.assertIn("completed", working)
        self.assertNotIn("completed", halted)
        self.assertEqual(rows_in(halted), rows_in(working))
        self.assertIn("own.lua", rows_in(working)["system"])

    def test_all_outputs_have_the_same_statement(self):
        for case in range(6, 9):
            study = random_study(random.Random(case))
            with self.subTest(study=study):
                rows = json.loads(run(study, "--json"))["setup"]
                self.assertEqual(rows_in(run(study)), rows)
                self.assertEqual(rows_in(call("show", "s.h5", "--summary", "--long")), rows)
                self.assertEqual(stored(), rows)
                self.assertEqual(synod.open("s.h5").setup, rows)
                caption = letters(" ".join(f"{label.capitalize()}: {text}." for label, text in rows.items()))
                self.assertIn(caption, letters(call("show", "s.h5", "--latex")))
                for kind in "panels", "box":
                    said = subprocess.run([os.environ["SYNOD"], "plot", "s.h5", "--kind", kind, "--note", "none",
                                           "-o", "x.svg", "--force"], capture_output=True, text=True, check=True)
                    self.assertIn(caption, letters(said.stdout + said.stderr))


class Content(Case):
    def test_swept_keys_and_empty_rows_are_left_out(self):
        rows = setup_of(network={"latency": "35 ms"}, sweep={"validators": [4, 13]})
        self.assertEqual(list(rows), ["system", "workload"])
        self.assertIn("35 ms", rows["system"])
        self.assertNotIn("validators", rows["system"])
        self.assertNotIn("ms", setup_of(sweep={"network.latency": ["0.5 ms", "20 ms"]})["system"])

    def test_a_missing_plugin_has_no_details(self):
        designs = ["none", {"count": 3, "protocol": "raft"}]
        rows = setup_of(validators=9, zip={"case": ["one", "many"], "groups": designs})
        self.assertIn("one: no groups;", rows["system"])
        self.assertEqual(rows["system"].count("3 groups"), 1)

    def test_a_list_of_any_length_shows_its_last_entry(self):
        rows = setup_of(validators=400, protocol={"kind": "nakamoto", "power": list(range(7000, 7400))},
                        stop={"items": 1})
        self.assertIn("7003, ..., 7399 (400 in all)", rows["system"])

    def test_a_caption_does_not_widen_a_figure_by_its_setup(self):
        widths = []
        for n_faults in 0, 8:
            faults = [{"kind": "slow-link", "factor": 2, "from": f"{i + 1} ms"} for i in range(n_faults)]
            setup_of(faults=faults, sweep={"validators": [4, 5, 6]})
            call("plot", "s.h5", "--kind", "line", "--kpi", "messages_per_item", "-o", "x.svg", "--force")
            widths.append(re.search(r'<svg[^>]*?width="([^"]+)"', Path("x.svg").read_text())[1])
        self.assertEqual(widths[0], widths[1])

    def test_a_default_reads_the_same_if_it_is_written(self):
        self.assertEqual(setup_of(network={"latency": "0.01 s", "loss": 0}, node={"send": "0 ms"}), setup_of())
        self.assertIn("window 9", setup_of(defaults={"protocol pbft": {"window": 9}})["system"])

    def test_the_leaders_timeout_is_stated_with_changing_members_too(self):
        for protocol in "qbft", "raft":
            crash = {"validators": 7, "protocol": protocol, "faults": [{"kind": "crash", "nodes": [6]}]}
            timeout = re.search(r"\w+ timeout [^,;)]+", setup_of(**crash)["system"])[0]
            self.assertIn(timeout, setup_of(**crash, membership="staking")["system"])

    def test_keys_behind_a_case_keep_their_owners(self):
        rows = setup_of(zip={"case": ["near", "far"], "validators": [4, 10], "network.latency": ["2 ms", "90 ms"]})
        self.assertRegex(rows["system"], r"near: 4 validators, [^;]* 2 ms; far: 10 validators, [^;]* 90 ms$")

    def test_the_details_of_a_fault_stay_with_its_case(self):
        faults = [[], [{"kind": "pause", "nodes": [2], "until": "1 s"}]]
        trouble = setup_of(zip={"case": ["calm", "rough"], "faults": faults})["trouble"]
        self.assertEqual(trouble, "rough: pause (validator 2, from the start, until 1 s)")

    def test_a_value_that_follows_a_swept_key_keeps_its_owner(self):
        study = {"workload": "vector", "attacks": [{"kind": "random", "count": "f"}], "validators": 9}
        trouble = setup_of(**study, sweep={"protocol": ["raft", "pbft"]})["trouble"]
        self.assertRegex(trouble, "raft: 4 attackers; pbft: 2 attackers$")
        trouble = setup_of(**study, sweep={"validators": [10, 4, 16, 7]})["trouble"]
        self.assertIn("1 to 5 attackers depending on validators", trouble)

    def test_a_second_attack_by_the_same_validators_does_not_list_them(self):
        attacks = [{"kind": "random"}, {"kind": "equivocate", "nodes": "same"}]
        trouble = setup_of(workload="vector", attacks=attacks, sweep={"attacks.0.nodes": [[1], [1, 2]]})["trouble"]
        self.assertEqual(trouble, "random attack; equivocate attack (by the same ones)")

    def test_a_fault_has_its_end_however_it_is_written(self):
        for end in {"lasts": "4 s"}, {"until": "7 s"}:
            rows = setup_of(faults=[{"kind": "crash", "nodes": [1, 3], "from": "3 s", **end}], validators=7)
            self.assertEqual(rows["trouble"], "crash (validators 1 and 3, from 3 s, until 7 s)")

    def test_rules_add_the_keys_that_meet_something_else(self):
        self.assertEqual(setup_of(), {
            "system": "4 validators; pbft; constant delay of 10 ms; messages cost no CPU time",
            "workload": "requests (1 client, waiting for each reply, no payload); 3 items"})
        for words, scenario in [
                ("no TCP", {"network": {"loss": 0.02}}),
                ("retransmissions", {"network": {"loss": 0.02}}),
                ("view timeout", {"faults": [{"kind": "pause", "nodes": [2], "until": "1 s"}]}),
                ("beside validator", {"network": {"latency": "regions"}}),
                ("batch limit", {"workload": {"kind": "requests", "clients": 3}}),
                ("unlimited bandwidth", {"workload": {"kind": "requests", "size": "2 kB"}}),
                ("1000 items", {"stop": {}}),
                ("blob store", {"protocol": "central", "workload": {"kind": "fltrain", "rounds": 1}})]:
            self.assertIn(words, " ".join(setup_of(**scenario).values()))
        self.assertIn("no CPU time", setup_of()["system"])
        self.assertTrue(setup_of(node={"receive": "1 us"})["system"].endswith("ms; 1 us of CPU time to receive"))

    def test_a_training_has_the_rounds_that_stop_leaves_it(self):
        training = {"validators": 3, "protocol": "central", "stop": {"items": 7},
                    "workload": {"kind": "fltrain", "data": "synthetic", "rows": 90}}
        self.assertNotIn("workload.rounds", run(training))
        self.assertIn(" 7 rounds", stored()["workload"])

    def test_a_file_is_stated_without_its_folder(self):
        Path("private").mkdir()
        Path("private/t.csv").write_text("a,b,c,d\n1.5,2,3,4\n")
        stated = setup_of(workload={"kind": "readings", "data": "private/t.csv"})["workload"]
        self.assertIn("file t.csv", stated)

    def test_plugins_of_a_user_need_no_special_names(self):
        Path("pick.lua").write_text('local k = parameter("nth", 1, "place")\nfunction aggregate(p) return p[k] end\n')

        def nudge(honest, *, wobble=0.25):
            return honest[0] + wobble

        result = synod.run({"validators": 4, "protocol": "raft", "workload": "dimweight", "stop": {"items": 3},
                            "aggregator": {"kind": "pick.lua", "nth": 2}, "attacks": [{"kind": nudge, "count": 1}]})
        self.assertRegex(result.setup["defence"], r"pick\.lua, nth 2")
        self.assertIn("nudge", result.setup["trouble"])
        self.assertNotIn("python", result.setup["trouble"])

    def test_an_earlier_file_has_only_what_it_stores(self):
        self.assertIn("30 rounds", stored(EARLIER / "training-0.8.h5")["workload"])
        self.assertNotIn("items", stored(EARLIER / "training-0.8.h5")["workload"])
        oldest = stored(EARLIER / "0.2/result.h5")  # its scenario leaves the predictor and the aggregator unset
        self.assertEqual(list(oldest), ["system", "workload", "trouble"])
        self.assertNotIn("predictor", oldest["workload"])
        self.assertEqual(rows_in(call("show", str(EARLIER / "0.2/result.h5"), "--summary")), oldest)


if __name__ == "__main__":
    main()
