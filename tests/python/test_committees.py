#!/usr/bin/env python3
"""Committees in `fltrain`, and `context.loss`, against plain loops in NumPy. EXAMPLES sets the number of cases."""
import math
import os
import random
import warnings
from pathlib import Path

from common import Case, main

import numpy
import pandas
import synod

ROWS = [(k, x, 2 * x + 1 + (k * k + 3 * x * k + x) % 5 - 2) for k in range(10) for x in (k % 3 - 1, k % 4 + 1)]
TABLE = pandas.DataFrame(ROWS + [(0, 0, 1), (0, 2, 5)], columns=["node", "x", "y"])
FIXED = {"kind": "fixed", "members": [0, 1, 2], "keep": 3}


def training(committee=FIXED, data=TABLE, attackers=(0, 1, 8, 9), **keys):
    return {"validators": int(data["node"].max()) + 1, "protocol": "pbft", "aggregator": "mean",
            "record": ["rounds", "scores"], "attacks": [{"kind": "sign-flip", "nodes": list(attackers), "factor": 2}],
            "workload": {"kind": "fltrain", "data": data, "shards_by": "node", "test": "last", "test_rows": 2,
                         "model": "linear", "optimiser": "sgd", "rate": .1, "rounds": 3, "minibatch": 0,
                         "standardise": False, "quorum": "n", "committee": committee, **keys}}


def measure(weights, rows):
    """Returns the loss, the accuracy and the gradient. A model with one output is linear."""
    x, y = numpy.c_[rows[:, 1:-1], numpy.ones(len(rows))], rows[:, -1]
    outputs = x @ weights
    if weights.shape[1] == 1:
        errors = outputs - y[:, None]
        return (errors ** 2).mean() / 2, 0, x.T @ errors / len(y)
    p, is_true = numpy.exp(outputs) / numpy.exp(outputs).sum(axis=1)[:, None], y[:, None] == range(weights.shape[1])
    return -numpy.log(p[is_true]).mean(), (outputs.argmax(axis=1) == y).mean(), x.T @ (p - is_true) / len(y)


def by_hand(scenario, crashed=()):
    """Returns the test loss after each round, and the number of captured rounds."""
    keys, attackers, n = scenario["workload"], scenario["attacks"][0]["nodes"], scenario["validators"]
    committee, rows = keys["committee"], keys["data"].to_numpy(float)
    shards = [rows[:-2][rows[:-2, 0] == k] for k in range(n)]
    weights = velocity = numpy.zeros((rows.shape[1] - 1, 1 if keys["model"] == "linear" else 3))
    momentum, counts_hits = .9 * (keys["optimiser"] == "momentum"), committee.get("score") == "accuracy"
    members, losses, n_captured = committee["members"], [], 0
    for _ in range(keys["rounds"]):
        trainers = numpy.array([k for k in range(n) if k not in members])
        updates = numpy.array([measure(weights, shards[k])[2] * (-2 if k in attackers else 1) for k in trainers])
        updates *= numpy.minimum(1, keys.get("clip", 1e9) / numpy.linalg.norm(updates, axis=(1, 2), keepdims=True))
        ballots = []
        for member in set(members) - set(crashed):
            found = numpy.array([measure(weights - .1 * (momentum * velocity + u), shards[member])[:2]
                                 for u in updates])
            scores = [(-hits if counts_hits else loss, loss) for loss, hits in found]
            if member in attackers and committee.get("attackers") == "collude":
                scores = [(-counts_hits, -math.inf) if k in attackers else own for k, own in zip(trainers, scores)]
            if member in attackers and committee.get("attackers") == "reverse":
                order = sorted(range(len(scores)), key=scores.__getitem__)
                scores = [scores[order[-1 - order.index(i)]] for i in range(len(scores))]
            ballots.append([(own[0], sum((one < own) + (one == own) / 2 for one in scores)) for own in scores])
        ranking = numpy.lexsort(numpy.median(ballots, axis=0).T)
        aggregate = getattr(numpy, scenario["aggregator"])(updates[ranking[:committee["keep"]]], axis=0)
        velocity = momentum * velocity + aggregate
        weights = weights - .1 * velocity
        losses.append(measure(weights, rows[-2:])[0])
        n_captured += 2 * len(set(members) & set(attackers)) > len(members)
        if committee["kind"] == "elected":
            members = trainers[ranking[:len(members)]]
    return losses, n_captured


def drawn(seed):
    rng, numbers = random.Random(seed), numpy.random.default_rng(seed)
    n, model = rng.randint(4, 13), rng.choice(["linear", "logistic"])
    size, places = rng.randint(1, n // 2), numpy.arange(8 * n + 2)
    y = places % 3
    data = pandas.DataFrame({"node": places // 8 % n, "u": numbers.normal(y), "v": numbers.normal(y % 2), "y": y})
    committee = {"kind": rng.choice(["fixed", "elected"]), "members": rng.sample(range(n), size),
                 "keep": rng.randint(1, n - size), "attackers": rng.choice(["honest", "collude", "reverse"]),
                 "score": "loss" if model == "linear" else rng.choice(["loss", "accuracy"])}
    scenario = training(committee, data, rng.sample(range(n), rng.randint(1, n - 1)), model=model, rounds=5,
                        optimiser=rng.choice(["sgd", "momentum"]), precision=rng.choice(["double", "single"]),
                        **rng.choice([{}, {"clip": .7}]))
    return scenario | {"protocol": rng.choice(["pbft", "raft", "none", "central", "hotstuff", "bullshark"]),
                       "network": {"latency": {"kind": "exponential", "mean": "10 ms"}},
                       "aggregator": rng.choice(["mean", "median"])}


def notes_of(scenario):
    with warnings.catch_warnings(record=True) as notes:
        warnings.simplefilter("always")
        synod.run(scenario)
    return "".join(str(note.message) for note in notes if not str(note.message).startswith("workload.data"))


class Committees(Case):
    def test_values_that_were_computed_without_synod(self):
        elected = FIXED | {"kind": "elected"}
        runs = synod.run(training(), sweep={
            "workload.committee": ["none", FIXED, elected, elected | {"attackers": "collude"}]}).runs
        numpy.testing.assert_allclose(runs["loss"], [3.008334, .523020, .105215, 8.292326], rtol=1e-5)
        numpy.testing.assert_equal(list(runs["captured_rounds"]), [math.nan, 3, 1, 3])

    def test_drawn_trainings_equal_a_plain_loop(self):
        for seed in range(int(os.environ.get("EXAMPLES", 40))):
            with self.subTest(seed=seed):
                result, (losses, n_captured) = synod.run(drawn(seed)), by_hand(drawn(seed))
                numpy.testing.assert_allclose(result.table("rounds")["loss"], losses, rtol=1e-4)
                self.assertEqual(result.runs["captured_rounds"][0], n_captured)

    def test_no_timer_expires_in_a_healthy_training_without_a_log(self):
        runs = synod.run(training(), protocol="none", replications=40, sweep={"workload.committee": ["none", FIXED]},
                         network={"latency": {"kind": "exponential", "mean": "10 ms"}}).runs
        self.assertLess(runs["latency_mean_s"].max(), .2)

    def test_the_draws_have_the_right_probabilities(self):
        majority = (math.comb(4, 2) * 6 + math.comb(4, 3)) / math.comb(10, 3)
        both = 12 / 18 * 9 / 15
        for kind, size, expected in ("random", 3, majority), ("stake", 2, both):
            runs = synod.run(training({"kind": kind, "size": size}, rounds=2000, rate=1e-6), protocol="central",
                             stakes=[3, 3, 1, 1, 1, 1, 1, 1, 3, 3]).runs
            self.assertAlmostEqual(runs["captured_rounds"][0] / 2000, expected, delta=.033)

    def test_a_silenced_member_costs_at_most_the_patience_and_has_no_say(self):
        scenario = training(FIXED | {"members": [0, 2, 3], "attackers": "reverse"}, patience=4, epoch="1 s")
        censor = {"kind": "censor", "nodes": [0], "of": [2]}
        for damage in ({"faults": [{"kind": "crash", "nodes": [2]}]},
                       {"protocol": "central", "attacks": scenario["attacks"] + [censor]}):
            rounds = synod.run(scenario, **damage).table("rounds")
            self.assertEqual(list(rounds["scoring_members"]), [2, 2, 2])
            self.assertTrue((rounds["closed_s"] - rounds["gathered_s"]).between(3, 4).all())
            numpy.testing.assert_allclose(rounds["loss"], by_hand(scenario, crashed=[2])[0], rtol=1e-5)

    def test_no_update_passes_without_a_score(self):
        result = synod.run(training(FIXED | {"members": [2]}, rounds=9, patience=2),
                           faults=[{"kind": "crash", "nodes": [2]}])
        self.assertEqual(list(result.table("rounds")["gradients"]), [0, 0, 0])
        self.assertTrue(math.isnan(result.runs["false_reject_rate"][0]))

    def test_the_default_quorum_tolerates_f_silenced_trainers(self):
        """Censored nodes are running, so the start waits for them until `patience` ends, but no round does."""
        censor = {"protocol": "central", "attacks": [{"kind": "censor", "nodes": [0], "of": [1, 2, 3]}]}
        for damage, start_s in (({"faults": [{"kind": "crash", "nodes": [7, 8, 9]}]}, 0), (censor, 30)):
            runs = synod.run(training(FIXED | {"members": [4, 5, 6]}, quorum="auto"), **damage).runs
            self.assertEqual(runs["rounds"][0], 3)
            self.assertLess(runs["simulated_s"][0], start_s + 2)

    def test_a_weakened_committee_gets_a_note(self):
        colluding = FIXED | {"attackers": "collude"}
        self.assertEqual(notes_of(training(colluding) | {"aggregator": "weighted-mean"}), "")
        self.assertEqual(notes_of(training(FIXED | {"attackers": "reverse"}, attackers=[0, 1])), "")
        self.assertIn("rejected nothing", notes_of(training(colluding | {"keep": 7})))
        self.assertIn("best case", notes_of(training()))

    def test_scores_cost_time(self):
        runs = synod.run(training(), sweep={"workload.committee.compute": ["20 ms", "30 ms"]}).runs
        self.assertAlmostEqual(runs["settling_mean_s"].diff()[1], 7 * .01)

    def test_detection_and_rewards_follow_the_ranking(self):
        result = synod.run(training(rounds=1), rewards="proportional", record=["scores", "validators"])
        scores = result.table("scores").sort_values("score", ascending=False)
        self.assertEqual(list(scores["accepted"]), [1, 1, 1, 0, 0, 0, 0])
        numpy.testing.assert_allclose(scores["score"], numpy.arange(7, 0, -1) / 7)
        self.assertEqual((result.runs["false_accept_rate"][0], result.runs["false_reject_rate"][0]), (0, .4))
        paid = result.table("validators").query("reward > 2 * reward.min()", engine="python")
        self.assertEqual(set(paid["node"]), set(scores["node"][:3]))

    def test_the_adaptive_attack_knows_the_committee(self):
        runs = synod.run(training(FIXED | {"keep": 5}), attacks=[{"kind": "adaptive", "nodes": [4]}]).runs
        self.assertEqual(runs["false_accept_rate"][0], 1)

    def test_misfits_are_refused(self):
        for scenario, words in (
                (training() | {"protocol": "exchange"}, "needs shared reports"),
                (training(population=10, quorum="auto"), "`population`"),
                (training(server="plain") | {"protocol": "central"}, "attestations"),
                (training(plan={"members": [list(range(9))]}), "one session"),
                (training(sessions=2), "one session"), (training(quorum=8), "at most 7"),
                (training() | {"scorer": "mad"}, "scores the updates itself"),
                (training() | {"aggregator": {"kind": "krum", "faulty": 1}}, "the committee keeps 3"),
                (training(FIXED | {"keep": 8}), "`keep`"), (training(FIXED | {"score": "accuracy"}), "numbers"),
                (training(FIXED | {"members": []}), "at least one"), (training(FIXED | {"members": [10]}), "10"),
                (training({"kind": "elected", "size": 6}), "`size`"),
                (training({"kind": "random", "size": 10}), "a node that trains")):
            self.assertRaisesRegex(synod.Error, words, synod.run, scenario)

    def test_a_session_may_list_all_validators(self):
        plain, listed = (synod.run(training(**keys)).runs for keys in ({}, {"plan": {"members": [list(range(10))]}}))
        self.assertEqual(plain["digest"][0], listed["digest"][0])

    def test_a_note_says_that_the_seats_leave_the_attackers_a_majority_of_the_trainers(self):
        for n_attackers in 3, 4, 5:  # of seven trainers, and ten validators
            scenario = training(FIXED | {"keep": 7}, attackers=range(3, 3 + n_attackers)) | {"aggregator": "median"}
            notes = synod.run(scenario).runs["notes"][0]
            self.assertEqual("honest members do not train" in notes, n_attackers == 4)
        alone = training({"kind": "fixed", "members": list(range(7))}, attackers=(7, 8, 9)) | {"aggregator": "median"}
        self.assertIn("the remaining nodes had more attackers", synod.run(alone).runs["notes"][0])


class Losses(Case):
    def test_zeno_gives_the_losses_of_numpy(self):
        for node in None, 4:
            def zeno(updates, context):
                costs = [context.loss(u, node) / context.loss(node=node) + .001 * u @ u for u in updates]
                return updates[numpy.argsort(costs)[:3]].mean(axis=0)

            Path("zeno.lua").write_text("""function aggregate(updates, _, _, context)
                local function cost(u) return context.loss(u, N) / context.loss(nil, N) + .001 * (u[1]^2 + u[2]^2) end
                table.sort(updates, function(a, b) return cost(a) < cost(b) end)
                return builtin("mean", {table.unpack(updates, 1, 3)}) end""".replace("N", str(node or "nil")))
            rows, weights = TABLE.to_numpy(float), numpy.zeros((2, 1))
            tested = rows[:-2] if node is None else rows[8:10]
            for _ in range(3):
                updates = [measure(weights, rows[2 * k:2 * k + 2])[2] * (1 if 1 < k < 8 else -2) for k in range(10)]
                before = measure(weights, tested)[0]
                updates.sort(key=lambda u: measure(weights - .1 * u, tested)[0] / before + .001 * (u * u).sum())
                weights = weights - .1 * numpy.mean(updates[:3], axis=0)
            runs = synod.run(training("none"), sweep={"aggregator": [zeno, "zeno.lua"]}, rewards="proportional").runs
            numpy.testing.assert_allclose(runs["loss"], measure(weights, rows[-2:])[0], rtol=1e-5)

    def test_wrong_requests_get_a_sentence(self):
        for rule, keys, words in ((lambda u, context: context.loss(u[0], 10), {}, "from 0 to 9"),
                                  (lambda u, context: context.loss(u), {}, "one update"),
                                  (lambda u, context: context.loss(), {"workload": "readings"}, "`fltrain`")):
            self.assertRaisesRegex(synod.Error, words, synod.run, training("none") | keys | {"record": []},
                                   aggregator=rule)


if __name__ == "__main__":
    main()
