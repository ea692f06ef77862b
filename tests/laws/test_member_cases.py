#!/usr/bin/env python3
"""Runs with `membership` whose results are known without synod. $SYNOD is the program."""
import json
import math
import os
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
from members import REGIONS, list_of, rows_of, rulings_of, run, step, synod  # noqa: E402

FOUR = ["pbft", "raft", "tendermint", "hotstuff"]
FIRST_FOUR = {"kind": "steps", "members": [0, 1, 2, 3]}
JITTER = {"latency": {"kind": "lognormal", "median": "10 ms", "sigma": .3}}
PARCELS = {"validators": 7, "protocol": "pbft", "workload": {"kind": "dimweight", "quorum": "n", "arrivals": "2 /s"},
           "stop": {"items": 12}}
REQUESTS = {"validators": 7, "protocol": "pbft", "membership": "steps", "workload": "requests", "stop": {"items": 40}}


def reading(item, node, is_bad):
    error = 30 * (node == 2 and 10 <= item < 30) - 40 * (node == 5 and item >= 20)
    return 97 + (item * item + 3 * item * node + 7 * node * node) % 13 / 2 + node / 16 + is_bad * error


def lists_of(table):
    return [list_of(rows) for rows in rulings_of(table)]


class WithFiles(unittest.TestCase):
    def write(self, name, text):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        path = os.path.join(folder.name, name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def sensors(self, rows, **keys):
        lines = [["truth"] + [f"s{node}" for node in range(len(rows[0]) - 1)]] + rows
        data = self.write("t.csv", "".join(",".join(map(str, line)) + "\n" for line in lines))
        return {"validators": len(rows[0]) - 1, "protocol": "pbft", "scorer": "mad", "aggregator": "mean",
                "defaults": {"protocol pbft": {"window": 200}},
                "workload": {"kind": "readings", "data": data, "quorum": "n",
                             "arrivals": {"kind": "regular", "rate": "1 /s"}} | keys, "stop": {"items": len(rows)}}

    def worked(self, n, is_bad):
        return self.sensors([[100] + [reading(i, node, is_bad) for node in range(n)] for i in range(55)], max_error=8)


class Reviews(WithFiles):
    def test_the_built_in_rules_give_the_worked_errors_under_each_protocol(self):
        for rule, n_changes, mae in [
                ({"kind": "suspend"}, 2, .944202), ({"kind": "suspend", "return_after": 1}, 3, .915338),
                ({"kind": "suspend", "minimum": 6}, 1, .887952),
                ({"kind": "best", "size": 6, "members": [0, 1, 2, 3, 4, 5]}, 2, .850208)]:
            for row in run(self.worked(7, True) | {"membership": rule | {"every": 10}, "sweep": {"protocol": FOUR}})[0]:
                self.assertEqual((row["membership_changes"], round(row["mae"], 6)), (n_changes, mae))

    def test_copies_of_an_honest_report_frame_the_others(self):
        rule = {"kind": "suspend", "every": 10, "threshold": .25}
        scenario = self.worked(10, False) | {"attacks": [{"kind": "mimic", "nodes": [0, 1, 2]}]}
        (row,), table = run(scenario | {"membership": rule}, "membership")
        self.assertEqual([own["rejected"] for own in table[10:20]], [0, 0, 0, 0, 4, 3, 3, 3, 2, 3])
        self.assertEqual(lists_of(table)[1:3], [[0, 1, 2, 3, 8], [0, 1, 2, 3]])
        self.assertEqual((row["seats_of_attackers"], round(row["mae"], 6), row["honest_removed"], row["tolerated"]),
                         (.75, 1.286455, 6, 1))
        self.assertAlmostEqual(row["time_over_bound_s"], 45)
        self.assertIn("too many attackers", row["notes"])
        (row,), = run(scenario | {"membership": rule | {"evidence": "decision"}})
        self.assertEqual((row["membership_changes"], round(row["mae"], 6), row["time_over_bound_s"]), (0, .988338, 0))

    def test_a_censoring_leader_and_one_accomplice_break_pbft_unless_seven_must_stay(self):
        attacks = [{"kind": "censor", "nodes": [0], "of": list(range(4, 10)), "until": "11 s"}]
        attacks.append({"kind": "equivocate", "nodes": [0, 1], "from": "20 s"})
        scenario = self.worked(10, False) | {"attacks": attacks, "sweep": {"membership.minimum": [4, 7]}}
        scenario["protocol"] = {"kind": "pbft", "view_timeout": "30 s"}
        rows, = run(scenario | {"membership": {"kind": "suspend", "every": 5, "absence": True}})
        self.assertEqual([(row["verdict"], row["members_min"]) for row in rows], [("unsafe", 4), ("completed", 7)])

    def test_the_guard_of_a_stall_adds_no_time_beyond_the_bound(self):
        rows, = run(self.worked(7, False) | {
            "membership": {"kind": "steps", "members": [0, 1, 2, 3]}, "stop": {"items": 5},
            "attacks": [{"kind": "silent", "nodes": [2, 3], "from": "2.5 s"}],
            "sweep": {"liveness_bound": ["30 s", "90 s"]}})
        self.assertEqual([(row["verdict"], row["time_over_bound_s"]) for row in rows], [("stalled", 5)] * 2)

    def test_a_rule_that_cannot_act_gets_a_note(self):
        for rule, words in (("suspend", "effect only"), ({"kind": "best", "size": 5, "minimum": 8}, "never change")):
            self.assertIn(words, synod("check", "-", scenario=PARCELS | {"membership": rule}).stderr)
        self.assertEqual(synod("check", "-", scenario=PARCELS | {"membership": "suspend", "scorer": "mad"}).stderr, "")

    def test_the_quorum_follows_the_members_that_have_a_reading(self):
        scenario = self.sensors([[5, 1, 2, 3, 6, 9, 9], [5, "", 2, 3, 4, 9, ""], [5, "", "", "", "", 9, 9]])
        _, decisions = run(scenario | {"scorer": "none", "membership": {"kind": "steps", "members": [3, 2, 1, 0]}},
                           "decisions")
        self.assertEqual([(row["value"], round(row["decided_s"] - row["arrived_s"], 3)) for row in decisions[:2]],
                         [(3, .04), (3, .04)])
        self.assertTrue(math.isnan(decisions[2]["value"]))

    def test_the_worst_case_leaves_out_non_members(self):
        scenario = self.sensors([[5, 4, 5, 6, 7, 5, 5]] * 4) | {
            "scorer": "none", "aggregator": "median", "attacks": [{"kind": "honest", "nodes": [4, 5]}],
            "membership": {"kind": "steps", "members": [0, 1, 2, 3, 4]}}
        (row,), = run(scenario | {"kpi": {"worst": True}})
        self.assertEqual((row["mae_worst"], row["worst_exact"]), (1, 1))

    def test_four_members_of_ten_decide_like_four_validators(self):
        rows = [[100] + [reading(item, node, False) for node in range(10)] for item in range(12)]
        for aggregator in ["chainlink.lua", "trimmed-mean", "median"]:
            (twin,), = run(self.sensors([row[:5] for row in rows]) | {"aggregator": aggregator})
            (row,), = run(self.sensors(rows) | {"aggregator": aggregator, "membership": FIRST_FOUR})
            self.assertEqual(row["mae"], twin["mae"], aggregator)

    def test_a_report_of_another_class_is_far(self):
        rows = [[label] * 5 + [other] for label, other in [("cat", "dog"), ("dog", "dog"), ("dog", "cat")]]
        scenario = self.sensors(rows) | {"scorer": "none", "aggregator": "majority"}
        _, table = run(scenario | {"membership": {"kind": "best", "size": 4, "every": 3}}, "membership")
        self.assertEqual([row["far"] for row in table[5:]], [0, 0, 0, 0, 2])

    def test_the_versions_of_an_equivocator_are_one_report(self):
        attack = {"kind": "random", "nodes": [6], "heard_by": "half"}
        _, table = run(PARCELS | {"attacks": [attack], "membership": {"kind": "best", "size": 6, "every": 4}},
                       "membership")
        self.assertEqual(sum(row["reports"] for row in table if row["node"] == 6), 12)

    def test_removal_survives_crashes_in_waves(self):
        waves = [{"kind": "crash", "nodes": nodes, "from": f"{at} s"}
                 for at, nodes in ((1, [7, 8, 9]), (15, [0, 6]), (30, [5]), (45, [4]))]
        rule = {"kind": "suspend", "every": 5, "absence": True}
        rows, = run(self.worked(10, False) | {"scorer": "none", "faults": waves,
                                              "sweep": {"membership": ["none", rule]}})
        self.assertEqual([row["verdict"] for row in rows], ["stalled", "completed"])


class LateReports(WithFiles):
    def test_a_report_strays_beyond_twice_the_distance_of_the_accepted_ones(self):
        """The quorum of five decides 100, with distances up to 2. The last two reports miss the grace period."""
        slow = {"kind": "rule", "message": "request", "from_nodes": [5, 6], "action": "delay", "delay": "95 ms"}
        scenario = self.sensors([[100, 98, 99, 100, 101, 102, 104, 95.5]] * 4, quorum="auto", max_error=1, tolerance=0)
        scenario |= {"faults": [slow], "membership": {"kind": "suspend", "every": 4}}
        for scorer, last in (("mad", (0, 4, 4, -1)), ("none", (0, 4, 0, 6))):
            _, table = run(scenario | {"scorer": scorer}, "membership")
            self.assertEqual([(row["counted"], row["far"], row["stray"], row["seat"]) for row in table[-2:]],
                             [(0, 4, 0, 5), last])

    def test_a_review_waits_for_a_crashed_validator_only_for_the_grace(self):
        """The grace is 40 ms, so the review needs the next item. Items that close at their deadline need none."""
        for quorum, n_items, n_reviews in (("auto", 3, 0), ("auto", 4, 1), ("n", 3, 1)):
            scenario = self.sensors([[5, 3, 4, 5, 6, 7]] * n_items, quorum=quorum)
            _, table = run(scenario | {"faults": [{"kind": "crash", "nodes": [4]}],
                                       "membership": {"kind": "suspend", "every": 3}}, "membership")
            self.assertEqual([row["absent"] for row in table[5:]], [0, 0, 0, 0, 3] * n_reviews)

    def test_a_gap_in_the_data_is_absent_without_a_wait(self):
        scenario = self.sensors([[5, 3, 4, 5, 6, 7], [5, 3, "", 5, 6, 7]], quorum="auto")
        _, table = run(scenario | {"membership": {"kind": "suspend", "every": 2}}, "membership")
        self.assertEqual([row["absent"] for row in table[5:]], [0, 1, 0, 0, 0])

    def test_best_keeps_faultless_members_in_a_run_of_several_graces(self):
        workload = {"kind": "readings", "data": {"kind": "walk"}, "max_error": 100, "arrivals": "1000 /s"}
        rows, table = run({"validators": 6, "network": {"latency": REGIONS}, "workload": workload,
                           "membership": {"kind": "best", "size": 4, "every": 100, "members": [0, 1, 2, 3]},
                           "stop": {"items": 1500}, "sweep": {"protocol": FOUR}}, "membership")
        self.assertEqual([row["membership_changes"] for row in rows], [0] * 4)
        self.assertEqual(sum(row["reports"] for row in table), 4 * 6 * 1500)


class Notes(unittest.TestCase):
    def test_false_reports_mark_only_a_larger_share_than_that_among_all_validators(self):
        for kind, m, is_marked in (("random", 7, False), ("random", 6, True), ("honest", 6, False),
                                   ("silent", 7, True)):
            (row,), = run(PARCELS | {"attacks": [{"kind": kind, "nodes": [1, 2, 3]}],
                                     "membership": {"kind": "steps", "members": list(range(m))}})
            self.assertGreater(row["time_over_bound_s"], 0)
            self.assertEqual("members-over-bound" in row["note_records"], is_marked, (kind, m))

    def test_the_default_minimum_gets_a_warning_where_it_cancels_a_change(self):
        for m in (3, 4):
            for rule, keys in (({"kind": "best", "size": m}, {}), ({"kind": "suspend"}, {"validators": m + 1}),
                               ({"kind": "suspend", "members": list(range(m + 1))}, {}),
                               ({"kind": "steps"}, {"faults": [step(1, 0, list(range(m)))]})):
                for stated in ({}, {"minimum": 4}):
                    done = synod("check", "-", scenario=PARCELS | keys | {"membership": rule | stated})
                    is_noted = m == 3 and not stated
                    notes = [line for line in done.stderr.splitlines() if "note: " in line]
                    self.assertEqual(done.returncode, 0)
                    self.assertEqual(["is cancelled" in note for note in notes if "minimum" in note], [True] * is_noted)

    def test_the_estimate_follows_the_first_members(self):
        scenario = PARCELS | {"workload": "dimweight", "membership": FIRST_FOUR, "stop": {"items": 1000000}}
        minutes = []
        for rule in FIRST_FOUR, "steps":
            done = synod("check", "-", scenario=scenario | {"validators": 120, "membership": rule})
            minutes.append(int(done.stderr.split("roughly ")[1].split()[0]))
        self.assertLess(*minutes)


class Steps(unittest.TestCase):
    def test_members_in_any_order_have_the_latency_of_as_many_validators(self):
        scenario = PARCELS | {"protocol": "raft", "stop": {"items": 20},
                              "workload": {"kind": "dimweight", "arrivals": {"kind": "regular", "rate": "1 /s"}}}
        (twin,), = run(scenario | {"validators": 5})
        for members in ([0, 1, 2, 3, 4], [9, 2, 1, 0, 3]):
            (row,), = run(scenario | {"validators": 12, "membership": {"kind": "steps", "members": members}})
            self.assertAlmostEqual(row["latency_mean_s"], twin["latency_mean_s"])

    def test_a_step_to_members_without_a_quorum_stalls(self):
        faults = [{"kind": "crash", "nodes": [5, 6]}, step(1, 0, [0, 1, 5, 6])]
        for later in ([], [step(1.5, 0, [0, 1, 2, 3])]):
            (row,), = run(REQUESTS | {"faults": faults + later, "stop": {"time": "2 s"}})
            self.assertEqual(row["verdict"], "stalled")

    def test_an_instance_costs_the_messages_of_its_members(self):
        for m in (4, 5):
            scenario = REQUESTS | {"faults": [step(0, 0, [6, 1, 2, 5, 3][:m])],
                                   "workload": {"kind": "requests", "arrivals": {"kind": "regular", "rate": "2 /s"}}}
            rows, = run(scenario | {"sweep": {"protocol": FOUR, "stop.items": [10, 20]}})
            sums = [row["messages_per_instance"] * row["instances"] for row in rows]
            self.assertEqual([round((more - less) / 10, 6) for less, more in zip(sums[::2], sums[1::2])],
                             [2 * m * (m - 1), 2 * (m - 1), (m - 1) * (2 * m + 1), 8 * (m - 1)])

    def test_no_client_waits_for_its_timeout(self):
        steps = [step(.3, 0, [4, 5, 6, 7]), step(1, 0, [7, 0, 1, 2, 3]), step(1.05, 2, [3, 6, 5, 4])]
        rows, = run({"validators": 8, "network": JITTER, "membership": {"kind": "steps", "members": [0, 1, 2, 3]},
                     "workload": {"kind": "kv", "clients": 20, "arrivals": "100 /s", "client_timeout": "20 s"},
                     "faults": steps, "stop": {"items": 250}, "replications": 4, "sweep": {"protocol": FOUR}})
        for row in rows:
            self.assertEqual(row["verdict"], "completed")
            self.assertGreaterEqual(row["membership_changes"], 2)
            self.assertLess(row["latency_max_s"], .7)

    def test_equivocation_has_the_verdict_of_a_fixed_set_of_that_size(self):
        verdicts = set()
        for n_attackers in (1, 2):
            def scenario(members, n=n_attackers):
                return REQUESTS | {"workload": {"kind": "requests", "clients": 4}, "stop": {"items": 200},
                                   "attacks": [{"kind": "equivocate", "nodes": members[:n], "from": "0.6 s"}],
                                   "sweep": {"protocol": FOUR}}
            fixed, = run(scenario([0, 1, 2, 3]) | {"validators": 4, "membership": "none"})
            changed, = run(scenario([9, 8, 0, 1]) | {"validators": 10, "faults": [step(0, 0, [9, 8, 0, 1])]})
            self.assertEqual([row["verdict"] for row in changed], [row["verdict"] for row in fixed])
            verdicts |= {row["verdict"] for row in fixed}
        self.assertLessEqual({"completed", "unsafe"}, verdicts)

    def test_removed_attackers_cannot_complete_the_smaller_quorum_of_replies(self):
        slow = [{"kind": "rule", "message": "reply", "from_nodes": nodes, "action": "delay", "delay": delay}
                for nodes, delay in (([5, 6], "100 ms"), ([0, 1, 2, 3, 4], "200 ms"))]
        (row,), = run(REQUESTS | {"workload": {"kind": "requests", "arrivals": "100 /s"},
                                  "attacks": [{"kind": "false-reply", "nodes": [5, 6]}],
                                  "faults": slow + [step(.2, 0, [0, 1, 2, 3])]})
        self.assertEqual((row["verdict"], row["members_min"]), ("completed", 4))

    def test_a_newcomer_pays_for_the_history(self):
        """100 requests of 100 kB take 0.8 s at 100 Mbit/s, and the newcomer leads."""
        (row,), = run({"validators": 5, "protocol": {"kind": "pbft", "view_timeout": "20 s"},
                       "network": {"bandwidth": "100 Mbit/s"}, "membership": {"kind": "steps", "members": [0, 1, 2, 3]},
                       "workload": {"kind": "requests", "size": "100 kB", "client_timeout": "20 s",
                                    "arrivals": {"kind": "regular", "rate": "10 /s"}},
                       "faults": [step(10, 0, [4, 1, 2, 3])], "stop": {"items": 130}})
        self.assertTrue(.8 < row["latency_max_s"] < 2, row["latency_max_s"])

    def test_a_client_finds_the_members_although_all_that_it_knows_are_gone(self):
        faults = [step(.1, 0, [4, 5, 6, 7]), {"kind": "crash", "nodes": [0, 1, 2, 3], "from": "0.9 s"}]
        rows, = run({"validators": 8, "membership": {"kind": "steps", "members": [0, 1, 2, 3]}, "faults": faults,
                     "workload": {"kind": "requests", "arrivals": {"kind": "regular", "rate": "1 /s"}},
                     "stop": {"items": 3}, "sweep": {"protocol": FOUR}})
        self.assertEqual({row["verdict"] for row in rows}, {"completed"})

    def test_a_newcomer_confirms_a_set_that_has_ended_before_it_had_the_history(self):
        """Validator 3 votes for the second step, but crashes before it can confirm it."""
        faults = [step(.1, 0, [0, 1, 3, 4]), step(.5, 0, [0, 1, 2, 4]),
                  {"kind": "crash", "nodes": [3], "from": "0.525 s"},
                  {"kind": "partition", "groups": [[4]], "until": "2 s"}]
        rows, = run(REQUESTS | {"validators": 5, "membership": {"kind": "steps", "members": [0, 1, 2, 3]},
                                "faults": faults,
                                "sweep": {"faults.3.until": [f"{ms} ms" for ms in range(600, 1200, 50)]}})
        self.assertEqual({(row["verdict"], row["membership_changes"]) for row in rows}, {("completed", 2)})

    def test_a_record_changes_no_run(self):
        scenario = REQUESTS | {"faults": [step(.1, 1, [0, 1, 2, 3]), step(.3, 1, [1, 2, 3, 4])]}
        self.assertEqual(run(scenario)[0][0]["digest"], run(scenario, "transactions")[0][0]["digest"])

    def test_no_certificate_of_an_earlier_set_is_valid(self):
        forgery = {"kind": "rule", "message": "pre-commit", "from_nodes": [0], "to_nodes": [4], "action": "replace",
                   "with": ["qc = earlier"]}
        scenario = REQUESTS | {"validators": 5, "protocol": "hotstuff", "faults": [step(2, 0, [0, 2, 3, 4]), forgery]}
        for message, is_sent in ("handover", True), ("fetch", False):
            trace = synod("trace", "-", "--kind", message, scenario=scenario)
            events = [line for line in trace.stdout.splitlines() if not line.startswith("#")]
            self.assertEqual((trace.returncode, bool(events)), (0, is_sent))

    def test_a_short_list_changes_nothing(self):
        (row,), table = run(REQUESTS | {"faults": [step(0, 0, [0, 1, 2])]}, "membership")
        self.assertEqual((lists_of(table), table[-1]["review"]), ([list(range(7))] * 2, -1))
        self.assertIn("membership.minimum", row["notes"])

    def test_the_search_changes_the_members_within_their_bounds(self):
        with tempfile.TemporaryDirectory() as folder:
            done = synod("explore", "-", "--runs", "60", "-j", "1", "-o", folder, scenario=REQUESTS)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertIn("change-membership", synod("explore", "-", "--show", "1", scenario=REQUESTS).stdout)


class Scripts(WithFiles):
    def ruled(self, body, **keys):
        text = f'local by = parameter("by", 1, "seats")\nfunction review(validators, context)\n{body}\nend\n'
        return PARCELS | {"membership": {"kind": self.write("own.lua", text), "every": 4} | keys}

    def test_a_rule_has_facts_parameters_and_a_memory(self):
        scenario = self.ruled("""
            local last = validators[7]
            assert(last.node == 6 and last.stake == 9 and context.items == 4 and last.absent == 0)
            assert(last.stray == 0)
            assert(last.member == (context.review == 1) and (last.score ~= nil) == (last.counted > 0))
            context.memory.first = (context.memory.first or 0) + by
            if context.review == 3 then return false end
            return {context.memory.first, 0, 1, #context.members == 7 and 3 or 5}""", by=2)
        _, table = run(scenario | {"stakes": [1] * 6 + [9]}, "membership")
        self.assertEqual(lists_of(table)[1:], [[2, 0, 1, 3], [4, 0, 1, 5], [4, 0, 1, 5]])

    def test_a_mistake_names_the_script(self):
        for body, words in {"return {0, 1, 2, 7}": "entry 4 is 7", "return {0, 1, 1, 2}": "validator 1 twice",
                            "return {0, 1.5}": "entry 2 is 1.5", "return validators": "entry 1 is a table",
                            "return {[0] = 1}": "other keys", "": "returned nil", "error('no')": ":3: no"}.items():
            done = synod("run", "-", scenario=self.ruled(body))
            self.assertNotEqual(done.returncode, 0)
            self.assertRegex(done.stderr, f"own.lua.*{words}")

    def test_threads_change_no_byte(self):
        scenario = self.ruled("return {math.random(3, 6), 0, 1, 2}") | {"replications": 6, "record": ["membership"]}
        path, contents = self.write("s.yaml", json.dumps(scenario)), []
        for n_threads in "13":
            synod("run", path, "-j", n_threads, "-o", f"{path}{n_threads}.h5")
            with open(f"{path}{n_threads}.h5", "rb") as file:
                contents.append(file.read())
        self.assertEqual(*contents)
        rows = rows_of(synod("show", f"{path}1.h5", "--csv").stdout)
        self.assertGreater(sum(row["membership_changes"] for row in rows), 6)


class Refusals(unittest.TestCase):
    def test_best_needs_settings_only_for_its_size(self):
        for size, status in ((7, 0), (4, 1)):
            scenario = PARCELS | {"validators": 9, "aggregator": "krum", "membership": {"kind": "best", "size": size}}
            self.assertEqual(synod("check", "-", scenario=scenario).returncode, status)

    def test_a_training_and_a_rule_in_python_learn_what_to_use(self):
        for keys, words in (({"workload": "fltrain"}, "`workload.committee`"), ({"membership": "own.py"}, "synod.run")):
            self.assertIn(words, synod("check", "-", scenario=PARCELS | {"membership": "suspend"} | keys).stderr)

    def test_each_conflict_names_the_key(self):
        protocols = ["none", "nakamoto", "eventual", "monadbft", {"kind": "pbft", "quorum": 5},
                     {"kind": "qbft", "power": [1] * 7}, {"kind": "raft", "learners": [6]},
                     {"kind": "raft", "write_delay": "1 ms"}, {"kind": "mysticeti", "leaders": 6}]
        workloads = ["requests", "fltrain", "vector"] + [
            {"kind": "dimweight"} | key for key in ({"quorum": 5}, {"reports": "sealed"}, {"disputes": True})]
        for keys in [{"protocol": protocol} for protocol in protocols] + [{"workload": one} for one in workloads] + [
                {"rewards": "proportional"}, {"aggregator": "krum"},
                {"mempool": "batches"}, {"network": {"topology": "ring"}}, {"validators": 1001},
                {"attacks": [{"kind": "twins", "nodes": [0]}]}, {"attacks": [{"kind": "sybil", "nodes": [0]}]},
                {"faults": [{"kind": "disk", "nodes": [0], "wipe": True}]}, {"faults": [step(1, 0, [0, 1, 2, 3])]},
                {"membership": "steps", "workload": "kv", "protocol": {"kind": "raft", "reads": "lease"}}]:
            done = synod("check", "-", scenario=PARCELS | {"membership": "suspend"} | keys)
            self.assertRegex(done.stderr, "error: .*membership", keys)


if __name__ == "__main__":
    unittest.main()
