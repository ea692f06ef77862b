#!/usr/bin/env python3
"""Attacks reach the user's model, and a study takes the user's parts."""
import contextlib
import io
import os
import warnings

from common import SMALL, Case, main, readings, synod
from forked_server import forked_server

import numpy
import pandas
from sklearn import datasets, ensemble, linear_model, naive_bayes


def standardised(load):
    x, y = load(return_X_y=True, as_frame=True)
    return ((x - x.mean()) / x.std(ddof=0)).assign(y=y).sample(frac=1, random_state=0).reset_index(drop=True)


def attacked(frame, model, **attack):
    """The attacker's predictions of the second half, and the notes."""
    result = synod.run(readings(frame, synod.predictor(model, shards="shared"), target="y", quorum="n"), validators=2,
                       record=["predictions"], attacks=[{"kind": "gradient", "nodes": [0], "epsilon": .5, **attack}])
    return result["predictions"].query("node == 0").sort_values("item"), " ".join(result.notes)


class Labels:
    _estimator_type = "classifier"

    def fit(self, x, y):
        self.inner = linear_model.LogisticRegression().fit(x, y)

    def predict(self, x):
        return self.inner.predict(x)


class Shares(Labels):
    def predict_proba(self, x):
        return self.inner.predict_proba(x)


class Rounded(Labels):
    """The lead is multiplied by `factor`, and the probability has single precision."""

    def __init__(self, factor):
        self.factor = factor

    def predict_proba(self, x):
        return (1 / (1 + numpy.exp(-self.factor * self.inner.decision_function(x)))).astype("float32")


class Models(Case):
    def test_the_attack_is_one_signed_step_against_the_lead(self):
        for load, model in (datasets.load_breast_cancer, linear_model.LogisticRegression()), \
                (datasets.load_wine, linear_model.LogisticRegression()), (datasets.load_wine, Shares()):
            frame = standardised(load)[:200 * int(os.environ.get("EXAMPLES", 1))]
            x, half = frame.drop(columns="y").to_numpy(), len(frame) // 2
            fitted = linear_model.LogisticRegression().fit(x[:half], frame["y"][:half])
            weights = fitted.coef_ if len(fitted.coef_) > 1 else numpy.vstack([0 * fitted.coef_, fitted.coef_])
            ranks = fitted.predict_proba(x[half:]).argsort(axis=1)
            step = .5 * x.std(axis=0) * numpy.sign(weights[ranks[:, -2]] - weights[ranks[:, -1]])
            rows, notes = attacked(frame, model)
            self.assertEqual(list(rows["sent"]), list(fitted.predict(x[half:] + step)))
            self.assertGreater((rows["sent"] != rows["honest"]).mean(), .3)
            self.assertNotIn("robustness", notes)

    def test_a_note_says_if_the_attack_measures_nothing(self):
        frame = standardised(datasets.load_wine)[:60]
        for model, cause in (Labels(), "only labels"), (ensemble.RandomForestClassifier(10), "nearly always zero"), \
                (ensemble.GradientBoostingRegressor(n_estimators=10), "nearly always zero"):
            self.assertIn(cause, attacked(frame, model)[1])
        rows, notes = attacked(frame, naive_bayes.GaussianNB(), kind="pgd", iterations=3)
        self.assertGreater((rows["sent"] != rows["honest"]).mean(), .3)
        self.assertNotIn("robustness", notes)

    def test_rounded_probabilities_do_not_hide_the_gradient_in_silence(self):
        frame = standardised(datasets.load_breast_cancer)[:100]
        self.assertEqual(*(list(attacked(frame, model, epsilon=1)[0]["sent"]) for model in (Rounded(1), Shares())))
        self.assertIn("robustness", attacked(frame, Rounded(4))[1])

    def test_a_study_takes_another_attack_and_replaces_its_result(self):
        frame = pandas.DataFrame([[9.5, 10.5, 9.75, 10.25, 10]] * 3, columns=[*"abcd", "truth"]).cumsum()
        for error, keys in (2, {"attacks": [lambda honest, own: own + 8]}), \
                (3, {"attacks": {"kind": "targeted"}, "set": {"attacks.0.offset": 12}}):
            runs = synod.study(frame, truth="truth", replications=1, output="s.h5", force=True, **keys).result.runs
            self.assertEqual(set(runs.query("case == 'mean' and `attacks.0.count` == 1")["mae"]), {error})
        self.assertRaisesRegex(ValueError, "one attack", synod.study, frame, attacks=["noise", "targeted"])

    def test_a_study_compares_the_user_s_parts(self):
        frame = standardised(datasets.load_iris)
        for model, kpi, rule, twin in (linear_model.Ridge(), "mae", numpy.median, "median"), \
                (linear_model.RidgeClassifier(), "accuracy", lambda x: numpy.median(x), "majority"):
            study = synod.study(frame, target="y", validators=3, replications=1, stop={"items": 3}, jobs=1,
                                predictor=model, aggregator=synod.rule(rule, name="rule"), output=f"{kpi}.h5",
                                scorer=synod.rule(lambda x: x * 0 + 1, name="scorer"))
            values = study.result.runs.query("protocol == 'raft' and `attacks.0.count` == 0").set_index("case")[kpi]
            self.assertEqual([values["your rule"], values["your scorer"]], [values[twin]] * 2)
            self.assertIn("Your rule withstands", repr(study))
            self.assertIn("Ridge", study.result.scenario)
            self.assertIn("your rule", study.figure._repr_svg_())
            self.assertNotIn(os.getcwd(), study.result.scenario)

    def test_what_a_rule_prints_is_shown(self):
        with contextlib.redirect_stdout(io.StringIO()) as printed:
            synod.aggregate(lambda x: print("got", len(x)) or 0, [1, 2, 3])
        self.assertEqual(printed.getvalue(), "got 3\n")

    def test_an_estimator_as_a_scorer_gets_advice(self):
        self.assertRaisesRegex(TypeError, "fit_predict", synod.run, SMALL, scorer=ensemble.IsolationForest())

    def test_an_anomaly_score_gets_a_note(self):
        def anomaly(x):
            return 1. * (x == x.max())

        scenario = {"validators": 4, "protocol": "pbft", "workload": {"kind": "dimweight", "quorum": "n"},
                    "stop": {"items": 5}, "attacks": [{"kind": "targeted", "nodes": [0], "offset": 1000}]}
        for keys, is_reversed in ({"scorer": anomaly}, True), ({"scorer": lambda x: 1 - anomaly(x)}, False), \
                ({"sweep": {"scorer": [anomaly, lambda x: 1 - anomaly(x)]}}, True):
            with warnings.catch_warnings(record=True) as notes:
                warnings.simplefilter("always", synod.Note)
                synod.run(scenario, jobs=1, **keys)
            self.assert_only_note("anomaly score", [note.message for note in notes], is_reversed)

    def test_a_claim_keeps_its_words_and_takes_a_dict(self):
        claim = {"says": "try --jobs 2", "that": "unsafe = 0", "where": {"validators": 7}}
        self.assertIn("try --jobs 2", repr(synod.run(SMALL, sweep={"validators": [4, 7]}, claims=[claim])))


if __name__ == "__main__":
    with forked_server():
        main()
