#!/usr/bin/env python3
"""Runs with a straggler or an overload whose results are known without synod. $SYNOD is the program."""
import json
import re
import sys
import unittest

sys.dont_write_bytecode = True
from studies import Study  # noqa: E402

PARCELS = {"validators": 4, "protocol": "pbft", "replications": 1, "network": {"latency": "10 ms"},
           "workload": {"kind": "dimweight", "quorum": 3, "arrivals": {"kind": "regular", "rate": "2 /s"}},
           "stop": {"items": 8}, "record": ["decisions"], "defaults": {"protocol pbft": {"window": 200}}}
SLOW = {"kind": "slow-node", "nodes": [3], "delay": "200 ms"}


def row_of(scenario):
    row, = Study({"replications": 1} | scenario).table()
    return row


def latencies_ms(scenario):
    return [round(1000 * (item["decided_s"] - item["arrived_s"]), 3) for item in Study(scenario).table("decisions")]


def notes_of(scenario):
    """The texts of the notes by their codes. A note `bottleneck` is found under its first KPI instead."""
    notes = json.loads(Study({"replications": 1} | scenario).call("show", "s.h5", "--notes", "--json"))
    notes = notes["notes"] if isinstance(notes, dict) else notes
    return {note["kpis"][0] if note["code"] == "bottleneck" else note["code"]: note["text"] for note in notes}


class Replies(unittest.TestCase):
    """A report takes 10 ms to the leader. PBFT then needs three delays, and Raft's leader two. Item 3 has the client at
    validator 3, and the replies of others take two more delays."""

    def test_pbft(self):
        self.assertEqual(latencies_ms(PARCELS | {"faults": [SLOW]}), [40, 40, 40, 60] * 2)

    def test_raft(self):
        self.assertEqual(latencies_ms(PARCELS | {"protocol": "raft", "faults": [SLOW]})[3::4], [50, 50])

    def test_a_weaker_machine(self):
        self.assertEqual(latencies_ms(PARCELS | {"node": {"receive": ["0 s", "0 s", "0 s", "200 ms"]}})[3], 60)

    def test_mixed_machines(self):
        """The machines differ only in the time of their scorer, which is 10 or 300 ms."""
        like = 3 * ["server"] + [{"kind": "server", "slowdown": 30}]
        mixed = PARCELS | {"node": {"like": like}, "scorer": {"kind": "mad", "cost": "10 ms"}}
        self.assertAlmostEqual(latencies_ms(mixed)[3], 70, delta=2)

    def test_a_board_makes_raft_no_faster(self):
        servers = PARCELS | {"validators": 7, "protocol": "raft", "stop": {"items": 70}}
        means = [row_of(servers | {"node": {"like": 6 * ["server"] + [last]}})["latency_mean_s"]
                 for last in ("server", "board")]
        self.assertAlmostEqual(means[1] / means[0], 1, delta=.005)

    def test_one_reply_does_not_convince(self):
        """Validator 0 scores in 10 ms, and the second of the others in 50 ms."""
        faults = [{"kind": "slow-node", "nodes": [node], "factor": factor}
                  for node, factor in [(1, 5), (2, 9), (3, 20)]]
        self.assertEqual(latencies_ms(PARCELS | {"scorer": {"kind": "mad", "cost": "10 ms"}, "faults": faults})[:4],
                         [50, 90, 110, 110])

    def test_a_slow_leader_of_raft_is_awaited(self):
        slow = {"scorer": {"kind": "mad", "cost": "10 ms"},
                "faults": [{"kind": "slow-node", "nodes": [0], "factor": 20}]}
        self.assertEqual(latencies_ms(PARCELS | slow | {"protocol": "raft"})[4], 230)

    def test_a_client_that_is_cut_off_waits(self):
        faults = [SLOW | {"delay": "1 ns"}, {"kind": "isolate", "nodes": [3], "until": "10 s"}]
        self.assertGreater(latencies_ms(PARCELS | {"faults": faults})[3], 7000)

    def test_a_client_without_consensus_waits(self):
        self.assertGreater(latencies_ms(PARCELS | {"protocol": "none", "faults": [SLOW]})[3], 400)

    def test_replies_cross_a_slow_link(self):
        """The second reply is sent after 40 ms, and is given two delays of 10 + 30 ms."""
        far = {"to_nodes": [3], "delay": "30 ms"}
        for fault in far | {"kind": "slow-link"}, far | {"kind": "rule", "action": "delay"}:
            self.assertEqual(latencies_ms(PARCELS | {"faults": [SLOW, fault]})[3], 120, fault)

    def test_replies_take_the_fastest_links(self):
        """Validator 1 is far from all others, so the replies of validators 0 and 2 suffice."""
        far = {"kind": "slow-link", "from_nodes": [1], "delay": "300 ms"}
        slow_scorer = {"scorer": {"kind": "mad", "cost": "1 ms"},
                       "faults": [{"kind": "slow-node", "nodes": [3], "factor": 400}, far]}
        self.assertEqual(latencies_ms(PARCELS | slow_scorer)[3], 61)

    def test_a_rule_holds_replies_back(self):
        """Item 3 arrives at 2 s at the latest."""
        for action in {"action": "hold"}, {"action": "drop"}:
            faults = [SLOW | {"delay": "1 ns"}, {"kind": "rule", "to_nodes": [3], "until": "10 s"} | action]
            self.assertGreater(latencies_ms(PARCELS | {"faults": faults})[3], 7000, action)

    def test_a_pause_may_begin_at_any_moment(self):
        """Validator 3 hears of each commit 200 ms late. Its client must not wait for a pause that begins meanwhile."""
        late = {"kind": "rule", "action": "delay", "to_nodes": [3], "view": 0, "delay": "200 ms"}
        arrived_s = Study(PARCELS).table("decisions")[3]["arrived_s"]
        for after_ms in 35, 45, 55, 65, 130, 230:
            pause = {"kind": "pause", "nodes": [3], "from": f"{arrived_s + after_ms / 1000:.3f} s", "lasts": "5 s"}
            self.assertLess(latencies_ms(PARCELS | {"faults": [late, pause]})[3], 2 * after_ms + 20, after_ms)

    def test_a_straggler_changes_no_other_client(self):
        """Validator 3 gets the messages of view 0 late, but not the replies. Its client takes the replies of
        others only if this validator is slowed down."""
        far = {"kind": "rule", "action": "delay", "to_nodes": [3], "view": 0, "delay": "100 ms"}
        sources = PARCELS | {"validators": 6, "voters": 4}
        barely = {"kind": "slow-node", "delay": "1 ns"}
        for fault, latency_ms in [(barely | {"nodes": [5]}, 140), (barely | {"nodes": [2]}, 140),
                                  ({"kind": "skew", "nodes": [3], "offset": "1 ms"}, 140),
                                  (barely | {"nodes": [3]}, 60)]:
            self.assertEqual(latencies_ms(sources | {"faults": [far, fault]})[3], latency_ms, fault)
        weaker = {"faults": [far], "node": {"receive": ["0 s", "0 s", "1 ns", "0 s"]}}
        self.assertEqual(latencies_ms(PARCELS | weaker)[3], 140)

    def test_each_machine_may_be_weaker_in_another_respect(self):
        costs = {"receive": ["0 s", "0 s", "0 s", "200 ms"], "send": ["1 ns", "1 ns", "1 ns", "0 s"]}
        self.assertEqual(latencies_ms(PARCELS | {"node": costs})[3], 60)

    def test_why_names_the_replies(self):
        story = Study(PARCELS | {"faults": [SLOW]}).call("why", "s.h5", "--item", "3").split("composition")[0]
        self.assertRegex(story, r"20\.000001 +v[012] +propagation +replies")
        self.assertNotRegex(story, r"-> v3|queue")


class Workloads(unittest.TestCase):
    def test_uptime_counts_each_check_once(self):
        study = Study(PARCELS | {"workload": {"kind": "uptime", "websites": 2, "interval": "1 s"}, "faults": [SLOW],
                                 "record": ["sites"], "stop": {"items": 16}})
        self.assertEqual([site["checks"] for site in study.table("sites")], [8, 8])

    def test_uptime_counts_a_check_whose_replies_precede_a_pause(self):
        uptime = PARCELS | {"workload": {"kind": "uptime", "websites": 1, "interval": "1 s"},
                            "record": ["sites", "decisions"]}
        late = {"kind": "rule", "action": "delay", "to_nodes": [3], "view": 0, "delay": "200 ms"}
        decided_s = Study(uptime).table("decisions")[3]["decided_s"]
        pause = {"kind": "pause", "nodes": [3], "from": f"{decided_s + .01:.3f} s", "lasts": "2 s"}
        self.assertEqual([site["checks"] for site in Study(uptime | {"faults": [late, pause]}).table("sites")], [8])

    def test_a_training_with_one_narrow_link(self):
        training = {"validators": 7, "protocol": "pbft", "workload": {"kind": "fltrain", "data": "synthetic",
                                                                      "rows": 200, "rounds": 20, "quorum": 5}}
        narrow = row_of(training | {"network": {"bandwidth": 6 * ["1 Gbit/s"] + ["250 kbit/s"]}})
        equal = row_of(training | {"network": {"bandwidth": "1 Gbit/s"}})
        self.assertLess(narrow["latency_mean_s"], 1.5 * equal["latency_mean_s"])

    def test_the_wallet_of_a_straggler_is_paid(self):
        for protocol in "pbft", "bullshark":
            paid = PARCELS | {"protocol": protocol, "scorer": "reputation", "rewards": "hybrid", "stop": {"items": 60},
                              "workload": {"kind": "dimweight", "arrivals": "20 /s"}}
            slow = row_of(paid | {"faults": [SLOW | {"delay": "100 ms"}]})
            self.assertEqual(slow["verdict"], "completed")
            self.assertAlmostEqual(slow["rewards_paid"], row_of(paid)["rewards_paid"])

    def test_jobs_end(self):
        jobs = PARCELS | {"workload": {"kind": "jobs"}, "stop": {"items": 20}}
        slow = row_of(jobs | {"faults": [SLOW | {"delay": "2 s"}]})
        self.assertEqual((slow["verdict"], slow["unanswered"]), ("completed", 0))

    def test_another_validator_checks_a_result(self):
        jobs = PARCELS | {"protocol": "bullshark", "stop": {"items": 8},
                          "workload": {"kind": "jobs", "work": "1 s", "verify": "spot-check", "checks": 1}}
        slow, crashed = (row_of(jobs | {"faults": [fault]}) for fault in (SLOW, {"kind": "crash", "nodes": [3]}))
        self.assertLess(slow["latency_max_s"], 1.25 * crashed["latency_max_s"])

    def test_mysticeti_goes_on_after_a_pause(self):
        study = Study({"validators": 4, "protocol": "mysticeti", "node": {"like": "server"}, "replications": 3,
                       "network": {"latency": {"kind": "lognormal", "median": "10 ms", "sigma": .25},
                                   "repetitions": "always"},
                       "workload": {"kind": "dimweight", "arrivals": "20 /s"}, "stop": {"time": "10 s"},
                       "faults": [{"kind": "pause", "nodes": [2], "from": "1 s", "lasts": "4 s"}]})
        self.assertLess(max(row["outage_max_s"] for row in study.table()), .5)


class Limits(unittest.TestCase):
    """A prediction takes 10 ms, and 40 ms at validator 3. So it makes 25 a second, and the others 100."""

    def notes(self, rate, protocol="pbft", **workload):
        return notes_of({"validators": 4, "protocol": protocol, "predictor": {"kind": "oracle", "cost": "10 ms"},
                         "workload": {"kind": "dimweight", "arrivals": f"{rate} /s"} | workload,
                         "stop": {"time": "5 s"}, "faults": [{"kind": "slow-node", "nodes": [3], "factor": 4}]})

    def test_a_spare_validator_is_no_limit(self):
        for protocol in "pbft", "raft", "tendermint":
            notes = self.notes(50, protocol)
            self.assertIn("validator 3 is the busiest", notes["busiest_validator"])
            self.assertNotIn("throughput_per_s", notes)

    def test_the_needed_validators_are_the_limit(self):
        self.assertRegex(self.notes(150)["throughput_per_s"], "the one at validator [012] is (99|100) % busy")

    def test_why_names_only_a_needed_machine(self):
        like = 3 * ["server"] + [{"kind": "board", "slowdown": 4}]
        for rate, limit in (50, []), (150, ["server"]):
            study = Study({"validators": 4, "protocol": "pbft", "node": {"like": like, "cores": 1}, "replications": 1,
                           "predictor": {"kind": "oracle", "cost": "10 ms"}, "stop": {"time": "3 s"},
                           "workload": {"kind": "dimweight", "arrivals": f"{rate} /s"}})
            self.assertEqual(re.findall(r"validator \d, a (\w+).* limits the", study.call("why", "s.h5")), limit)

    def test_a_busy_scorer_limits_only_if_its_replies_are_needed(self):
        """A slow machine scores 10 of the 40 items a second. Raft needs its leader's reply, and PBFT two replies."""
        for protocol, n_fast, limits in ("raft", 1, False), ("pbft", 2, False), ("pbft", 1, True):
            like = {"first": "server", "count": n_fast, "others": {"kind": "server", "slowdown": 20}}
            notes = notes_of({"validators": 4, "protocol": protocol, "node": {"like": like, "cores": 1},
                              "scorer": {"kind": "mad", "cost": "5 ms"}, "stop": {"time": "4 s"},
                              "workload": {"kind": "dimweight", "arrivals": "40 /s"}})
            self.assertEqual("throughput_per_s" in notes, limits, (protocol, n_fast))

    def test_a_quorum_of_all_needs_the_slowest(self):
        notes = self.notes(50, quorum="n", deadline="100 s")
        self.assertIn("the one at validator 3", notes["throughput_per_s"])
        self.assertNotIn("busiest_validator", notes)


class Overloads(unittest.TestCase):
    """The leader sends each request of 10 kB to three others, so 80 Mbit/s allow 333 requests a second."""
    FULL = {"validators": 4, "protocol": "pbft", "network": {"latency": "10 ms", "bandwidth": "80 Mbit/s"},
            "workload": {"kind": "requests", "arrivals": "700 /s", "size": "10 kB"}, "stop": {"time": "150 s"}}

    def test_a_long_overload_keeps_the_capacity(self):
        for protocol in "pbft", "raft":
            self.assertAlmostEqual(row_of(self.FULL | {"protocol": protocol})["throughput_per_s"], 333, delta=15)

    def test_refused_requests_are_repeated_in_time(self):
        """The queue takes a third of a burst at once, after 0.5 s and after 1.5 s. Each third then takes 0.3 s."""
        bursts = {"arrivals": {"kind": "burst", "size": 300, "every": "6 s"}, "queue": 100, "client_timeout": "500 ms"}
        row = row_of(self.FULL | {"workload": self.FULL["workload"] | bursts, "stop": {"time": "11 s"},
                                  "protocol": {"kind": "pbft", "window": 200}})
        self.assertLess(row["latency_max_s"], 1.9)

    def test_requests_at_a_crashed_validator_wait_for_one_timeout(self):
        row = row_of({"validators": 4, "protocol": "mysticeti", "node": {"receive": "1 us"}, "stop": {"time": "6 s"},
                      "workload": {"kind": "requests", "clients": 1, "arrivals": "20 /s", "client_timeout": "500 ms"},
                      "network": {"latency": "10 ms"}, "faults": [{"kind": "crash", "nodes": [0], "from": "1 s"}]})
        self.assertLess(row["latency_max_s"], .75)

    def test_the_note_names_starved_votes(self):
        notes = notes_of({"validators": 4, "protocol": "tendermint", "node": {"receive": "3 ms"},
                          "stop": {"time": "30 s"},
                          "workload": {"kind": "requests", "arrivals": "700 /s", "client_timeout": "off"}})
        self.assertIn("wait behind requests", notes["congestion"])

    def test_a_repetition_that_overtakes_a_slow_message_is_blamed(self):
        row = row_of({"validators": 4, "protocol": "pbft", "stop": {"time": "200 s"},
                      "network": {"latency": {"kind": "pareto", "min": "10 ms", "shape": 1}},
                      "workload": {"kind": "requests", "arrivals": "20 /s"}})
        self.assertRegex(row["acted_keys"], r"view_timeout:waited=[1-9]")


if __name__ == "__main__":
    unittest.main(warnings="ignore")
