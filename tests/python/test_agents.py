#!/usr/bin/env python3
"""Agents that exchange class labels, and examples/studies/agents.py. The law `agents` checks the votes."""
import contextlib
import io

from common import STUDIES, Case, main, synod

import numpy
import pandas

ANIMALS = pandas.DataFrame({"p": ["owl", None, "cat", "élan"], "q": ["cat", None, "élan", "owl"],
                            "r": ["élan", None, "owl", "cat"], "truth": ["cat", "owl", "owl", "élan"]})


def exchange(data, aggregator, rounds=1, workload=None, **more):
    return synod.run({"protocol": {"kind": "exchange", "rounds": rounds}, "aggregator": aggregator, "replications": 1,
                      "workload": {"kind": "readings", "data": data, **(workload or {})}, "record": ["outputs"],
                      **more})


def n_different_answers(result):
    return result["outputs"].groupby("item")["value"].nunique()


class Agents(Case):
    def test_the_example_of_the_manual(self):
        code = (STUDIES / "agents.py").read_text()
        with contextlib.redirect_stdout(io.StringIO()) as out:
            exec(code, {"__name__": "__main__"})
        self.assertEqual(float(out.getvalue()), 7 / 8)

    def test_an_agent_finds_its_row_and_the_names_of_the_classes(self):
        truths = list(ANIMALS["truth"])

        def look_up(reports, context):
            return context.class_names().index(truths[context.row])

        for shuffle in False, True:  # the empty row becomes no item, so items and rows have different indices
            self.assertEqual(exchange(ANIMALS, look_up, 2, {"shuffle": shuffle}).runs["accuracy"][0], 1)

    def test_an_attack_learns_the_names_of_the_classes(self):
        def say_owl(honest, context):
            return context.class_names().index("owl")

        result = exchange(ANIMALS, "majority", 3, attacks=[synod.rule(say_owl, nodes=[0, 1])])
        self.assertEqual(set(result["outputs"].query("node == 2")["value"]), {1})  # cat, owl, élan

    def test_numbers_have_no_class_names(self):
        with self.assertRaisesRegex(synod.Error, "class_names"):
            exchange(pandas.DataFrame({"p": [1.5, 2.5], "q": [1.25, 3.5]}),
                     lambda _, context: len(context.class_names()))

    def test_an_answer_that_is_no_class_is_not_passed_on(self):
        for answer in 0.5, 3, -1:
            result = exchange(ANIMALS, lambda reports: answer, 2)
            outputs = result["outputs"].sort_values(["item", "node"])
            self.assertEqual(list(outputs["value"]), [1, 0, 2, 0, 2, 1, 2, 1, 0])
            self.assertEqual(result.runs["rounds_unmixed"][0], 1)

    def test_an_agent_that_returns_false_keeps_its_answer(self):
        for rule in (lambda reports: False, lambda reports: reports.max() < 0,
                     lambda reports, context: False, lambda reports, context: reports.max() < 0):
            outputs = exchange(ANIMALS, rule, 2)["outputs"].sort_values(["item", "node"])
            self.assertEqual(list(outputs["value"]), [1, 0, 2, 0, 2, 1, 2, 1, 0])

    def test_false_is_the_first_class_for_a_central_rule(self):
        for rule in lambda reports: False, lambda reports, context: numpy.False_:
            runs = exchange(ANIMALS.dropna(), rule, protocol="central", record=[]).runs
            self.assertAlmostEqual(runs["accuracy"][0], 1 / 3)  # the cat

    def test_accuracy_leaves_out_missing_answers_as_it_does_undecided_items(self):
        table = pandas.DataFrame({"p": ["x", "y", "y"], "q": [None, "y", "x"], "truth": ["x", "y", "y"]})
        result = exchange(table, lambda reports: False)
        self.assertEqual(result["outputs"]["value"].isna().sum(), 1)
        self.assertAlmostEqual(result.runs["accuracy"][0], 4 / 5)
        runs = exchange(table, {"kind": "majority", "ties": "undecided"}, protocol="central", record=[]).runs
        self.assertEqual((runs["undecided"][0], runs["accuracy"][0]), (1, 1))

    def test_validators_break_ties_independently(self):
        tied = pandas.DataFrame({"p": ["x"] * 400, "q": "y", "r": "x", "s": "y"})
        for rule in {"kind": "majority", "ties": "random"}, lambda reports, rng: rng.choice(reports):
            n_unanimous = (n_different_answers(exchange(tied, rule)) == 1).sum()
            # Four fair coins agree with the probability 1/8. The bound is four standard deviations.
            self.assertLess(abs(n_unanimous - 400 / 8), 27)

    def test_parts_that_need_numbers_are_refused(self):
        for keys in ({"protocol": {"kind": "approximate", "rounds": 2}},
                     {"protocol": {"kind": "exchange", "distance": 1}},
                     {"attacks": [{"kind": "dissensus", "count": 1}]}, {"attacks": [{"kind": "noise", "count": 1}]}):
            with self.assertRaisesRegex(synod.Error, "needs numbers"):
                exchange(ANIMALS, "majority", **keys)
        with self.assertRaisesRegex(synod.Error, "workload.vector"):
            exchange(ANIMALS.dropna(), "majority", workload={"vector": 3})


if __name__ == "__main__":
    main()
