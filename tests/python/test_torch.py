#!/usr/bin/env python3
"""Attacks on the rows of a PyTorch module give the same results as on the built-in model: `./dev backdoor`."""
import importlib.util
import sys
import unittest

import synod

if not all(map(importlib.util.find_spec, ["pandas", "cloudpickle", "torch"])):
    print("NOT TRIED, for want of pandas, cloudpickle or torch")
    sys.exit(77)
import numpy
import torch


def train(attacks, **workload):
    return synod.run({"validators": 4, "protocol": "central", "stop": {"items": 15}, "aggregator": "mean",
                      "workload": {"kind": "fltrain", "quorum": "n", "evaluate_every": 15, **workload},
                      "attacks": attacks}, jobs=1).runs


def zeroed(n_features, n_outputs):
    layer = torch.nn.Linear(n_features, n_outputs).double()
    torch.nn.init.zeros_(layer.weight)
    torch.nn.init.zeros_(layer.bias)
    return layer


class AlteredRows(unittest.TestCase):
    def test_a_module_equals_the_built_in_model(self):
        attacks = [{"kind": "backdoor", "nodes": [0, 1], "share": 0.4, "split": True, "target": 3},
                   {"kind": "gradient", "nodes": [1], "epsilon": 0.5, "norm": "l2"},
                   {"kind": "gradient", "nodes": [2]}]
        ours, theirs = train(attacks), train(attacks, model=synod.torch_model(zeroed(64, 10)))
        self.assertGreater(ours["backdoor_success"][0], 0.5)
        for kpi in "backdoor_success", "accuracy", "loss":
            self.assertAlmostEqual(ours[kpi][0], theirs[kpi][0], 5)

    def test_a_trigger_marks_the_pixels_of_own_images(self):
        y = numpy.arange(200) % 2
        x = numpy.zeros((200, 1, 2, 2))
        x[:, 0, 0, 0] = 2 * y - 1
        model = synod.torch_model(torch.nn.Sequential(torch.nn.Flatten(), zeroed(4, 2)), x, y)
        runs = train([{"kind": "backdoor", "count": 2, "share": 0.5, "feature": 3, "trigger": 4, "target": 1}],
                     model=model, data="program")
        self.assertEqual((runs["backdoor_success"][0], runs["accuracy"][0]), (1, 1))


outcome = unittest.main(exit=False).result
print(f"[  PASSED  ] {outcome.testsRun - len(outcome.failures + outcome.errors)} test(s).")
if not outcome.wasSuccessful():
    print(f"[  FAILED  ] {len(outcome.failures + outcome.errors)} test(s), listed below:")
sys.exit(not outcome.wasSuccessful())
