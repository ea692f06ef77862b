#!/usr/bin/env python3
"""The attackers' share of the lead, and the reputations over time, follow from the other tables."""
from pathlib import Path

import numpy
from common import Case, main, synod

PARCELS = {"validators": 7, "protocol": "pbft", "workload": {"kind": "dimweight", "quorum": "n", "arrivals": "10 /s"},
           "scorer": "reputation", "attacks": [{"kind": "random", "nodes": [0, 2]}], "stop": {"items": 40},
           "record": ["decisions", "series", "validators"]}
TURN = "function review(_, context) local m = context.members; table.insert(m, table.remove(m, 1)); return m end"


class Leaders(Case):
    def check_shares(self, result):
        decisions = result.table("decisions").query("proposer >= 0")
        led = decisions["proposer"].isin([0, 2])
        numpy.testing.assert_allclose(result.runs["led_by_attackers"], led.groupby(decisions["run"]).mean())
        numpy.testing.assert_allclose(result.table("series")["led_by_attackers"].dropna(),
                                      led.groupby([decisions["run"], decisions["decided_s"] // 1]).mean())

    def test_the_share_is_that_of_the_proposers(self):
        Path("turn.lua").write_text(TURN)
        result = synod.run(PARCELS, sweep={"protocol": ["pbft", "raft", "hotstuff", "mysticeti"],
                                           "membership": ["none", {"kind": "turn.lua", "every": 10}]})
        self.check_shares(result)
        self.assertEqual(result.runs["led_by_attackers"][0], 1)
        self.assertAlmostEqual(result.runs["led_by_attackers"][1], .5, delta=.1)
        self.check_shares(synod.run(PARCELS, protocol="tendermint", workload={"kind": "fltrain", "rounds": 7},
                                    attacks=[{"kind": "sign-flip", "nodes": [0, 2]}]))

    def test_without_attackers_or_without_a_log(self):
        result = synod.run(PARCELS, sweep={"protocol": ["raft", "none"], "attacks": [[], PARCELS["attacks"]]})
        numpy.testing.assert_equal(list(result.runs["led_by_attackers"]), [0, 1, numpy.nan, numpy.nan])

    def test_a_window_has_the_reputations_of_a_run_that_ends_with_it(self):
        result = synod.run(PARCELS, stop={"time": "4 s"})
        drawn = result.plot("reputation").data
        for end_s in range(1, 5):
            final = synod.run(PARCELS, stop={"time": end_s}).table("validators")
            means = final["reputation"].groupby(final.index.isin([0, 2])).mean()
            window = result.table("series").iloc[end_s - 1]
            numpy.testing.assert_allclose(list(window[["reputation_of_honest", "reputation_of_attackers"]]), means)
            numpy.testing.assert_allclose(drawn[drawn["time (s)"] == end_s].filter(like="reputation").max(), means)


if __name__ == "__main__":
    main()
