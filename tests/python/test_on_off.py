#!/usr/bin/env python3
"""The keys `off_for` and `on_for` let attacks on values pause."""
from common import Case, main, synod

PARCELS = {"validators": 7, "protocol": "raft", "workload": {"kind": "dimweight", "quorum": "n"}, "aggregator": "mean",
           "scorer": "reputation", "stop": {"items": 24}, "record": ["predictions"]}
TRAINING = {"validators": 5, "protocol": "raft", "aggregator": "mean", "scorer": "mad",
            "workload": {"kind": "fltrain", "data": "synthetic", "rows": 200, "rounds": 6, "quorum": "n"}}
PAUSES = {"count": 2, "off_for": 3, "on_for": 2}


def negate(honest, own):
    return -own


def negate_in_turns(honest, own, context):
    return -own if context.item % 5 >= 3 else own


class OnOff(Case):
    def test_the_keys_equal_a_function_that_pauses(self):
        for study, kpi in (PARCELS, "mae"), (TRAINING, "loss"):
            attacks = [{"kind": negate_in_turns, "count": 2}, {"kind": negate, **PAUSES}, {"kind": negate, "count": 2}]
            own, paused, steady = (synod.run(study, attacks=[attack]).runs.iloc[0] for attack in attacks)
            self.assertEqual(list(own[[kpi, "detection_f1"]]), list(paused[[kpi, "detection_f1"]]))
            self.assertNotEqual(steady[kpi], paused[kpi])

    def test_attacks_lie_only_in_their_turns(self):
        for kind in "random", "targeted", "inflation", "alie", "adaptive", "gradient", "free-rider", "sign-flip":
            reports = synod.run(PARCELS, attacks=[{"kind": kind, **PAUSES}])["predictions"]
            turns = set(reports[reports["attacked"] == 1]["item"] % 5)
            self.assertEqual(turns, {3, 4}, kind)

    def test_an_endless_pause_is_honest_wherever_it_is_accepted(self):
        exchange = PARCELS | {"protocol": "exchange", "scorer": "none"}
        jobs = {"validators": 4, "protocol": "raft", "workload": "jobs", "stop": {"items": 6}}
        uptime = jobs | {"workload": "uptime"}
        for study, kinds in (exchange, ["random"]), (jobs, ["random"]), (uptime, ["random"]), \
                (TRAINING, ["label-flip", "gradient", "alie"]):
            kpi = {id(TRAINING): "loss", id(jobs): "corruption_rate"}.get(id(study), "mae")
            attacks = [[{"kind": kind, "count": 3, "off_for": off}] for off in (1000, 0) for kind in kinds]
            values = list(synod.run(study, sweep={"attacks": [[{"kind": "honest", "count": 3}], *attacks]}).runs[kpi])
            self.assertEqual([value == values[0] for value in values[1:]], [True] * len(kinds) + [False] * len(kinds))

    def test_a_note_names_a_pause_that_outlasts_the_run(self):
        for study, n_items in (PARCELS, 24), (TRAINING, 6):
            for off in n_items - 1, n_items:
                result = synod.run(study, attacks=[{"kind": "random", "count": 2, "off_for": off}])
                self.assert_only_note("Lower `off_for`", result.notes, off == n_items)

    def test_other_attacks_refuse_the_keys(self):
        for kind in "sybil", "poisoning", "label-flip", "backdoor":
            with self.assertRaisesRegex(synod.Error, "`on_for` counts the items"):
                synod.run(PARCELS, attacks=[{"kind": kind, "count": 1, "on_for": 5}])


if __name__ == "__main__":
    main()
