#!/usr/bin/env python3
"""The key `probability`, the attack `noise` and the key `per_item` follow their distributions."""
import contextlib
import io
import math

from common import STUDIES, Case, main, synod

import numpy
import pandas

N_ITEMS = 1500
SUSPEND = {"kind": "suspend", "evidence": "decision", "threshold": 0.5}
TRAINING = {"validators": 5, "protocol": "central", "aggregator": "mean", "replications": 1,
            "workload": {"kind": "fltrain", "data": "synthetic", "rows": 200, "rounds": 12, "quorum": "n"}}


def zeros(n_sources, n_items=N_ITEMS):
    return pandas.DataFrame(0., range(n_items), [*(f"s{i}" for i in range(n_sources)), "truth"])


def run(data, workload=None, **more):
    keys = {"kind": "readings", "data": data, "classes": False, "max_error": 1, **(workload or {})}
    return synod.run({"protocol": "central", "aggregator": "median", "replications": 1, "record": ["predictions"],
                      "workload": keys, **more})


def shift(**keys):
    return {"kind": "targeted", "offset": 100, **keys}


def pairs(reports):
    return set(zip(reports["item"], reports["node"]))


class Draws(Case):
    def assert_binomial(self, count, n, p):
        self.assertLessEqual(abs(count - n * p), 4 * math.sqrt(n * p * (1 - p)))


class Probability(Draws):
    def attacked(self, probability, kind):
        result = run(zeros(5), attacks=[{**kind, "nodes": [1, 3], "probability": probability}])
        return pairs(result["predictions"].query("sent != 0"))

    def test_attackers_draw_independently_and_keep_the_attacks_of_a_lower_probability(self):
        never, low, high, always = (self.attacked(probability, shift()) for probability in (0, 0.2, 0.7, 1))
        self.assertTrue(set() == never < low < high < always)
        for attacked, p in (low, 0.2), (high, 0.7), (always, 1):
            first, second = ({item for item, node in attacked if node == one} for one in (1, 3))
            self.assert_binomial(len(first), N_ITEMS, p)
            self.assert_binomial(len(second), N_ITEMS, p)
            self.assert_binomial(len(first & second), N_ITEMS, p * p)
        self.assertEqual(self.attacked(0.2, {"kind": lambda honest: honest.max() + 5}), low)  # colluders

    def test_scorers_and_rewards_judge_only_the_falsified_reports(self):
        result = run(zeros(7, 200), attacks=[shift(nodes=[2], probability=0.3)], scorer="mad", rewards="proportional")
        reports = result["predictions"]
        self.assertEqual(pairs(reports.query("accepted == 0")), pairs(reports.query("sent != 0")))
        self.assertEqual(result.runs["detection_f1"][0], 1)

    def test_membership_removes_only_an_attacker_that_acts_often(self):
        attacks = [shift(nodes=[2], probability=0.9), shift(nodes=[5], probability=0.05)]
        result = run(zeros(7, 200), attacks=attacks, protocol="pbft", membership=SUSPEND)
        self.assertEqual(set(result["predictions"].query("item >= 150 and accepted == 1")["node"]), {0, 1, 3, 4, 5, 6})

    def test_an_attacker_draws_once_for_all_rounds_of_an_exchange(self):
        result = run(zeros(2, 400), attacks=[shift(nodes=[0], probability=0.25)], aggregator="mean", record=["outputs"],
                     protocol={"kind": "exchange", "rounds": 3})
        answers = result["outputs"].query("node == 1")["value"]
        self.assertEqual(set(answers), {0, 150})
        self.assert_binomial((answers > 0).sum(), 400, 0.25)

    def test_attacks_on_training(self):
        honest = synod.run(TRAINING).runs["loss"][0]
        for kind in "label-flip", "sign-flip", "alie", "backdoor", "noise":
            keys = {"features": [0], "trigger": 5} if kind == "backdoor" else {}
            result = synod.run(TRAINING, attacks=[{"kind": kind, "count": 2, **keys}],
                               sweep={"attacks.0.probability": [0, 0.5, 1]})
            never, sometimes, always = result.runs["loss"]
            self.assertEqual(never, honest, kind)
            self.assertNotIn(sometimes, (never, always), kind)

    def test_a_script_keeps_its_own_parameter_of_this_name(self):
        with open("own.lua", "w") as file:
            file.write('local p = parameter("probability", 0.5, "the lie")\nfunction lie(honest) return p end\n')
        result = run(zeros(3, 20), attacks=[{"kind": "own.lua", "nodes": [0], "probability": 0.25}])
        self.assertEqual(set(result["predictions"].query("node == 0")["sent"]), {0.25})

    def test_attacks_that_do_not_act_on_single_items_refuse_the_key(self):
        for kind in "sybil", "poisoning":
            with self.assertRaisesRegex(synod.Error, "`probability` is drawn for each item"):
                synod.run({"validators": 4, "protocol": "raft", "workload": "dimweight",
                           "attacks": [{"kind": kind, "count": 1, "probability": 0.5}]})


class Noise(Draws):
    def test_the_noise_is_normal_and_independent_and_follows_earlier_attacks(self):
        attacks = [shift(nodes=[0]), {"kind": "noise", "nodes": [0, 1], "sd": 3}]
        sent = run(zeros(5), attacks=attacks)["predictions"].pivot(index="item", columns="node", values="sent")
        self.assertFalse(sent[[2, 3, 4]].any().any())
        first, second = (sent[0] - 100) / 3, sent[1] / 3
        for z in -2, -1, 0, 0.5, 1.5:
            for noise in first, second, (first + second) / math.sqrt(2):
                self.assert_binomial((noise < z).sum(), N_ITEMS, (1 + math.erf(z / math.sqrt(2))) / 2)

    def test_scorers_rewards_and_membership_meet_the_noise(self):
        attacks = [{"kind": "noise", "nodes": [4], "sd": 1000}]
        reports = run(zeros(7, 100), attacks=attacks, scorer="mad", rewards="proportional")["predictions"]
        self.assertEqual(set(reports.query("accepted == 0")["node"]), {4})
        reports = run(zeros(7, 200), attacks=attacks, protocol="pbft", membership=SUSPEND)["predictions"]
        self.assertEqual(set(reports.query("item >= 150 and accepted == 1")["node"]), {0, 1, 2, 3, 5, 6})


class PerItem(Draws):
    def test_the_median_is_corrupted_as_the_hypergeometric_law_says(self):
        earlier = set()
        for k in 1, 3, 5:
            result = run(zeros(9), {"per_item": k}, attacks=[shift(count=4)])
            p = sum(math.comb(4, i) * math.comb(5, k - i) for i in range(k // 2 + 1, k + 1)) / math.comb(9, k)
            self.assert_binomial(result.runs["corruption_rate"][0] * N_ITEMS, N_ITEMS, p)
            reports = result["predictions"]
            self.assertEqual(list(reports.groupby("item").size()), [k] * N_ITEMS)
            self.assertLess(earlier, pairs(reports))
            earlier = pairs(reports)

    def test_only_sources_with_a_value_are_drawn(self):
        data = zeros(6, 600)
        data.iloc[::2, 0] = data.iloc[1::2, 1:6] = numpy.nan
        reports = run(data, {"per_item": 3})["predictions"]
        self.assertEqual(pairs(reports.query("item % 2 == 1")), {(item, 0) for item in range(1, 600, 2)})
        counts = reports.query("item % 2 == 0").groupby("node").size()
        self.assertEqual((list(counts.index), counts.sum()), ([1, 2, 3, 4, 5], 900))
        for count in counts:
            self.assert_binomial(count, 300, 3 / 5)

    def test_no_item_of_a_walk_waits_for_the_other_sources(self):
        network = {"latency": {"kind": "constant", "value": "10 ms"}}
        for protocol in "central", "pbft":
            result = run("walk", {"quorum": "n"}, validators=7, protocol=protocol, network=network, stop={"items": 30},
                         sweep={"workload.per_item": ["all", 2]})
            everyone, two = result.runs["latency_max_s"]
            self.assertLess(two, 1.5 * everyone)
            self.assertEqual(list(result["predictions"].groupby("run").size()), [7 * 30, 2 * 30])

    def test_scorers_and_rewards_see_only_the_drawn_reports(self):
        result = run(zeros(9, 200), {"per_item": 5}, attacks=[shift(nodes=[3])], scorer="mad", rewards="proportional")
        reports = result["predictions"]
        self.assertEqual(pairs(reports.query("accepted == 0")), pairs(reports.query("node == 3")))
        self.assertEqual(result.runs["detection_f1"][0], 1)

    def test_refusals(self):
        for workload, more in (({"vector": 2}, {}), ({"target": "truth"}, {}), ({"min_reports": 3}, {}),
                               ({}, {"membership": "suspend"})):
            data = zeros(5, 40) + numpy.random.default_rng(0).random((40, 6))
            with self.assertRaisesRegex(synod.Error, "per_item"):
                run(data, {"per_item": 2, **workload}, protocol="pbft", **more)

    def test_the_recipe_for_the_correlation_and_the_largest_error(self):
        code, names = (STUDIES / "correlation.py").read_text(), {}
        with contextlib.redirect_stdout(io.StringIO()):
            exec(code, names)
        items = names["result"]["readings"].query("run == 0")
        first = names["by_run"].iloc[0]
        self.assertAlmostEqual(first["correlation"], numpy.corrcoef(items["decision"], items["truth"])[0, 1])
        self.assertEqual(first["largest_error"], max(abs(items["decision"] - items["truth"])))


if __name__ == "__main__":
    main()
