#!/usr/bin/env python3
"""Stakes that change: as weights of reports, in the users' own rules, in the search for attacks and in their figure."""
import json
import os
import shutil
import subprocess
from pathlib import Path

import numpy
import pandas
from common import Case, main, synod

SOURCE = Path(os.environ["SOURCE"])
REQUESTS = {"validators": 7, "protocol": "pbft", "workload": {"kind": "requests", "clients": 2}, "stop": {"items": 60},
            "attacks": [{"kind": "silent", "nodes": [0]}], "record": ["membership"]}
KEYS = {"every": 10, "votes": True, "order": "rank", "floor": 0.2}


def lua(body):
    Path("rule.lua").write_text(body)
    return "rule.lua"


def seats(result, review):
    rows = result.table("membership").query(f"review == {review} and seat >= 0")
    return list(rows.sort_values("seat")["node"])


def weighted_median(values, weights):
    order = numpy.argsort(values)
    return values[order][numpy.searchsorted(numpy.cumsum(weights[order]), weights.sum() / 2)]


class Weights(Case):
    """Two attackers hold most of the stake. The scorer sees only their gross lies, at every third item."""

    STAKES = numpy.array([9.3, 1.1, 1.2, 7.7, 1.3, 1.45, 1.57])
    SCORER = "function score(reports) local s = {} for i, x in ipairs(reports) do s[i] = x < 150 and 1 or 0 end " \
             "return s end"

    def setUp(self):
        super().setUp()
        self.values = numpy.random.default_rng(3).uniform(95, 105, (40, 7)).round(3)
        self.values[:, [0, 3]] += numpy.where(numpy.arange(40) % 3 == 1, 100, 20)[:, None]
        pandas.DataFrame(self.values).add_prefix("s").assign(truth=100).to_csv("t.csv", index=False)
        Path("gross.lua").write_text(self.SCORER)

    def plain_loop(self, aggregate):
        stakes, decisions = self.STAKES, []
        for period in self.values.reshape(-1, 5, 7):
            decisions += [aggregate(row[row < 150], stakes[row < 150]) for row in period]
            stakes = stakes * 0.7 ** (period >= 150).sum(axis=0)
        return decisions, stakes

    def check(self, aggregator, aggregate, protocols):
        result = synod.run({
            "validators": 7, "stakes": list(self.STAKES), "scorer": "gross.lua", "aggregator": aggregator,
            "workload": {"kind": "readings", "data": "t.csv", "quorum": "n",
                         "arrivals": {"kind": "regular", "rate": "1 /s"}},
            "membership": {"kind": "staking", "every": 5, "reward": 0, "slash": 0.3}, "stop": {"items": 40},
            "record": ["decisions", "membership"]}, sweep={"protocol": protocols})
        decisions, stakes = self.plain_loop(aggregate)
        self.assertGreater(decisions[0], 110)
        self.assertLess(decisions[-1], 105)
        for run in range(len(protocols)):
            numpy.testing.assert_allclose(result.table("decisions").query(f"run == {run}")["value"], decisions)
            numpy.testing.assert_allclose(result.table("membership").query(f"run == {run}")["stake"][-7:], stakes)

    def test_a_built_in_aggregator_uses_the_stakes_in_force(self):
        self.check("weighted-median", weighted_median, ["pbft", "raft", "tendermint", "jolteon"])

    def test_so_does_the_context_of_an_own_aggregator(self):
        def mean(reports, stakes):
            return numpy.average(reports, weights=stakes)

        self.check(mean, mean, ["pbft"])

    def test_replicas_that_lag_or_items_that_overlap_use_the_same_stakes(self):
        result = synod.run({
            "validators": 7, "aggregator": "weighted-median", "scorer": "mad", "stop": {"items": 120},
            "workload": {"kind": "dimweight", "arrivals": "40 /s"}, "attacks": [{"kind": "random", "nodes": [1, 2]}],
            "network": {"latency": {"kind": "lognormal", "median": "20 ms", "sigma": 0.5}},
            "faults": [{"kind": "pause", "nodes": [5], "from": "0.3 s", "until": "2 s"}],
            "membership": {"kind": "staking", "every": 3, "order": "keep", "reward": 0}},
            sweep={"protocol": ["pbft", "raft"]})
        self.assertEqual(set(result.runs["verdict"]), {"completed"})
        self.assertLess(result.runs["stake_of_attackers"].max(), 0.05)


class OwnRules(Case):
    def test_credit_points_in_lua_and_python_follow_from_the_table(self):
        def credit(stake, voted, missed, failed):
            return numpy.clip(stake + 0.02 * voted - 0.1 * missed, 0, 2) * 0.5 ** failed

        shutil.copy(SOURCE / "scenarios/lua/credit.lua", ".")
        result = synod.run(REQUESTS, sweep={"membership": [{"kind": "credit.lua", **KEYS}, synod.rule(credit, **KEYS)]})
        self.assertEqual(list(result.runs["attackers_removed"]), [1, 1])
        for _, rows in result.table("membership").groupby("run"):
            stake, voted, missed, failed = (rows[name].to_numpy().reshape(-1, 7)
                                            for name in ("stake", "voted", "missed", "failed"))
            self.assertEqual(failed.sum(), 1)
            numpy.testing.assert_allclose(stake[1:], credit(stake[:-1], voted[1:], missed[1:], failed[1:]))

    def test_the_jail_lets_a_validator_return_unless_it_has_signed_twice(self):
        shutil.copy(SOURCE / "scenarios/lua/jail.lua", ".")
        result = synod.run(REQUESTS, membership={"kind": "jail.lua", "every": 10, "votes": True, "sentence": 3},
                           attacks=[{"kind": "withhold", "nodes": [2]}, {"kind": "double-vote", "nodes": [5]}])
        self.assertEqual([seats(result, 1), seats(result, 3)], [[0, 1, 3, 4, 6]] * 2)
        self.assertEqual(seats(result, 4), [0, 1, 2, 3, 4, 6])

    def test_the_templates_of_all_languages_agree(self):
        def shell(command):
            return subprocess.run(command, shell=True, check=True, capture_output=True, text=True).stdout

        program, stakes = os.environ["SYNOD"], []
        for ending in "lua", "c":
            command = shell(f"{program} new own.{ending} --kind membership").split("`")[1]
            shell(command.replace("synod run", f"{program} run") + f" -o {ending}.h5")
            stakes.append(synod.Result(f"{ending}.h5").table("membership")["stake"])
        shell(f"{program} new own.py --kind membership")
        names = {"__name__": "own"}
        exec(Path("own.py").read_text(), names)
        rule = synod.rule(names["Strikes"](), every=20, votes=True, order="rank", floor=0.5)
        stakes.append(synod.run("new/members", membership=rule).table("membership")["stake"])
        self.assertEqual(list(stakes[0][-7:] < 0.5), [node in (2, 5) for node in range(7)])
        numpy.testing.assert_allclose(stakes[1:], [stakes[0]] * 2)

    def test_a_power_or_a_list_prevails(self):
        by_power = "function review(vs) table.sort(vs, function(a, b) return a.node > b.node end) " \
                   "for _, v in ipairs(vs) do v.power = v.node end return false end"
        keys = {"every": 30, "order": "rank", "seats": 5}
        for rule in lua(by_power), lambda node: {"power": node}:
            self.assertEqual(seats(synod.run(REQUESTS, membership={"kind": rule, **keys}), 1), [6, 5, 4, 3, 2])
        for rule in lua("function review() return {3, 1, 2, 4, 6, 5} end"), lambda: {"members": [3, 1, 2, 4, 6, 5]}:
            self.assertEqual(seats(synod.run(REQUESTS, membership={"kind": rule, **keys}), 1), [3, 1, 2, 4, 6, 5])

    def test_parameters_of_a_rule_can_be_swept_and_may_hide_a_key(self):
        result = synod.run(REQUESTS, membership=synod.rule(lambda stake, by=1.0: stake + by, every=60),
                           sweep={"membership.by": [2, 5]})
        self.assertEqual(list(result.table("membership").query("review == 1 and node == 3")["stake"]), [3, 6])
        rule = lua('local own = parameter("floor", 1, "own") function review(vs) vs[4].stake = own return false end')
        result = synod.run(REQUESTS, membership={"kind": rule, "every": 60, "floor": 8})
        self.assertEqual(list(result.table("membership").query("review == 1")["stake"]), [1, 1, 1, 8, 1, 1, 1])

    def test_wrong_results_fail_the_run(self):
        def run(rule):
            self.assertRaises(synod.Error, synod.run, REQUESTS, membership={"kind": rule, "every": 10})

        for statement in "stake = -1", "stake = nil", "stake = 0 / 0", "stake = '1'", "power = 1e31":
            run(lua(f"function review(vs) vs[2].{statement} return false end"))
        for rule in (lambda stake: -stake, lambda stake: stake[1:], lambda wait: wait, lambda: None,
                     lambda: {"members": [1, 1, 2, 3]}, lambda: {"members": [1, 2, 3, 7]}, lambda: {"seats": 4}):
            run(rule)
        self.assertRaises(TypeError, synod.run, REQUESTS, membership=lambda stakes: stakes)


class Outputs(Case):
    def test_the_search_finds_omitted_votes(self):
        scenario = {**REQUESTS, "attacks": [], "record": [], "membership": {"kind": "reputation", **KEYS, "floor": 0.5}}
        Path("s.yaml").write_text(json.dumps(scenario))
        subprocess.run([os.environ["SYNOD"], "explore", "s.yaml", "--worst", "honest_removed", "--runs", "150",
                        "-j", "1", "-o", "found"], capture_output=True, check=False)
        self.assertIn("omit-votes", Path("found/worst.yaml").read_text())

    def test_the_figure_has_each_stake(self):
        result = synod.run(REQUESTS, membership={"kind": "reputation", "every": 10, "floor": 0.3})
        drawn, rows = result.plot("stakes").data, result.table("membership").query("node == 0")
        of_attacker = drawn[drawn["node"] == 0]
        numpy.testing.assert_allclose(of_attacker["stake"].unique(), rows["stake"].unique())
        numpy.testing.assert_allclose(of_attacker[of_attacker["loses its seat"] == 1]["time (s)"],
                                      rows.query("member == 1 and seat < 0")["time_s"])
        self.assertEqual(set(drawn[drawn["node"] > 0]["stake"]), {1})


if __name__ == "__main__":
    main()
