#!/usr/bin/env python3
"""The success rates of targeted attacks, compared with counts from the recorded tables and with exact models."""
import numpy
import pandas

from common import Case, main, synod


class AttackSuccess(Case):
    def run_with(self, **keys):
        return synod.run({"validators": 3, "protocol": "none", "stop": {"items": 200}} | keys)

    def table(self, **columns):
        return {"kind": "readings", "data": pandas.DataFrame(columns), "target": "y"}

    def check_flips(self, workload, cases, **keys):
        for attack, wanted in cases:
            result = self.run_with(workload=workload, attacks=[{"kind": "label-flip", "count": 2} | attack],
                                   record=["confusion"], **keys)
            cells = result.table("confusion").astype({"true_class": str, "decided_class": str})
            aimed = cells[cells.true_class.isin(wanted)]
            reached = aimed[aimed.true_class.map(wanted) == aimed.decided_class]
            self.assertGreater(reached["count"].sum(), 0)
            self.assertAlmostEqual(result.runs.flip_success[0], reached["count"].sum() / aimed["count"].sum())

    def test_label_flips_in_training(self):
        to_one = {str(digit): "1" for digit in range(10) if digit != 1}
        cases = [({"source": 7, "target": 1}, {"7": "1"}), ({"source": 7}, {"7": "2"}), ({"target": 1}, to_one)]
        for protocol in "central", "exchange":
            self.check_flips({"kind": "fltrain", "rounds": 30}, cases, protocol=protocol, aggregator="mean")

    def test_label_flips_against_classifiers(self):
        x = numpy.random.default_rng(1).normal(size=600)
        workload = self.table(x=x, y=numpy.array(["a", "b", "c"])[numpy.digitize(x, [-.5, .5])])
        self.check_flips(workload, [({"source": "a", "target": "b", "share": .6}, {"a": "b"})])

    def backdoor(self, workload, feature, **attack):
        attacks = [{"kind": "backdoor", "count": 0, "feature": feature, "trigger_rate": .5} | attack]
        runs = self.run_with(workload=workload, attacks=attacks, sweep={"attacks.0.count": [0, 3]}).runs
        return list(runs.backdoor_success)

    def test_the_default_backdoor_works_on_parcels(self):
        clean, poisoned = self.backdoor("dimweight", "ln_density")
        self.assertLess(clean, .05)
        self.assertGreater(poisoned, .9)

    def test_the_default_backdoor_works_in_any_unit(self):
        """A linear model learns y exactly. If 10 % of its samples have the trigger at 4 standard deviations,
        least squares give the trigger 0.1 + 0.9 * 1.6 / 2.6 = 65 % of the shift, which is more than half."""
        x, z = numpy.random.default_rng(2).normal(size=(2, 3000))
        for unit in 1e-3, 1, 1e3:
            workload = self.table(x=x, z=1 + unit * z, y=unit * x)
            clean, poisoned = self.backdoor(workload, "z")
            self.assertEqual(clean, 0)
            self.assertGreater(poisoned, .9)

    def test_a_backdoor_for_a_class_counts_only_the_other_classes(self):
        x, z = numpy.random.default_rng(3).normal(size=(2, 900))
        workload = self.table(x=x + 3 * numpy.sign(x), z=z, y=numpy.where(x > 0, "a", "b"))
        clean, poisoned = self.backdoor(workload, "z", target="b", share=.3, trigger=9)
        self.assertEqual(clean, 0)
        self.assertGreater(poisoned, .9)


if __name__ == "__main__":
    main()
