#!/usr/bin/env python3
"""Class probabilities and the metrics by class, compared with NumPy and scikit-learn. EXAMPLES multiplies the cases."""
import json
import os
import subprocess
from pathlib import Path

from common import DOCS, Case, main, readings

import numpy
import pandas
import synod
from numpy.testing import assert_allclose
from sklearn import metrics
from sklearn.linear_model import LogisticRegression, RidgeClassifier

NAMES = numpy.array(["ant", "bee", "big_bee", "cat", "dog", "elk"])


def run(data, workload, **keys):
    return synod.run({**readings(data, quorum="n", **workload), "record": ["classes", "probabilities"], **keys}, jobs=1)


def wide(p, truth):
    """`p` is by item, validator and class."""
    columns = pandas.MultiIndex.from_product([[f"v{v}" for v in range(p.shape[1])], NAMES[:p.shape[2]]])
    return pandas.DataFrame(p.reshape(len(p), -1), columns=columns).assign(truth=NAMES[truth])


def sent(result, sender, number=0):
    rows = result.table("probabilities").query(f"sender == {sender} and run == {number}")
    return rows.astype({"class": str}).pivot(index="item", columns="class", values="probability").to_numpy()


def nearest_distribution(rows):
    sums = numpy.sort(rows)[:, ::-1].cumsum(1)
    return numpy.maximum(rows - ((sums - 1) / numpy.arange(1, rows.shape[1] + 1)).max(1, keepdims=True), 0)


def blobs(n=200):
    rng = numpy.random.default_rng(5)
    y = rng.integers(3, size=n)
    x = rng.normal(size=(n, 3)) + 2 * numpy.eye(3)[y]
    return pandas.DataFrame(x, columns=list("uvw")).assign(y=NAMES[y]), x, y


def check_metrics(result, truth, decided):
    classes = result.table("classes").query("support > 0")
    recalls = metrics.recall_score(truth, decided, labels=list(classes["class"]), average=None)
    assert_allclose(classes["recall"], recalls)
    assert_allclose(result.runs[["accuracy", "macro_f1", "accuracy_worst"]].iloc[0],
                    [numpy.mean(truth == decided), metrics.f1_score(truth, decided, average="macro"), min(recalls)])
    counts = {(row.true_class, row.decided_class): row.count for row in result.table("confusion").itertuples()}
    numpy.testing.assert_equal(counts, pandas.Series(zip(truth, decided)).value_counts().to_dict())


class Tables(Case):
    def test_worked_values(self):
        i, v, c = numpy.ogrid[:80, :7, :4]
        truth = i * i // 7 % 4
        p = 1 + (i * i + 5 * v * c + 3 * i * c + i * v * v + c * c * v) % 13 + 4 * (c == truth)
        data, trimmed = wide(p / p.sum(2, keepdims=True), truth.ravel()), {"kind": "trimmed-mean", "faulty": 2}
        for rule, attacks, values in [
                ("mean", [], [77, .970543, .892857, 1, 1, 1]), (trimmed, [], [72, .920063, .892857, .782609, 1, 1]),
                (trimmed, [{"kind": "runner-up", "nodes": [0, 1]}], [24, .28908, .321429, .304348, .181818, .333333])]:
            result = run(data, {"probability_of": NAMES[:4]}, aggregator=rule, attacks=attacks, protocol="pbft")
            assert_allclose([80 * result.runs.accuracy[0], result.runs.macro_f1[0], *result.table("classes").recall],
                            values, atol=5e-7)

    def test_random_tables_agree_with_numpy(self):
        for seed in range(40 * int(os.environ.get("EXAMPLES", 1))):
            with self.subTest(seed=seed):
                self.try_table(numpy.random.default_rng(seed))

    def try_table(self, rng):
        n_items, n, k, f = rng.integers([12, 7, 2, 1], [60, 14, 7, 3]).tolist()
        p, truth = rng.dirichlet(numpy.ones(k), (n_items, n)), rng.permutation(n_items) % rng.integers(2, k + 1)
        p[1:, -1][rng.random(n_items - 1) < .2] = numpy.nan
        data, keys = wide(p, truth), {"probability_of": rng.permutation(NAMES[:k])}
        if rng.random() < .4:
            item, source = numpy.divmod(numpy.arange(n_items * n), n)
            data = pandas.DataFrame(p.reshape(-1, k), columns=NAMES[:k])
            data = data.assign(item=item, source=source, truth=NAMES[truth[item]])
        elif k == 2:
            c = rng.integers(2)
            data, keys = pandas.DataFrame(p[:, :, c]).assign(truth=NAMES[truth]), {"probability_of": NAMES[c]}
        rule, one = rng.choice(["mean", "median", "trimmed-mean", "majority"]), numpy.eye(k)
        if rule == "majority":
            p, keys["probabilities"] = one[p.argmax(2)] + 0 * p, False
        attack, p[:, :f] = [
            ({"kind": "targeted"}, one[(p[:, :f].argmax(2) + 1) % k]), ({"kind": "targeted", "target": "bee"}, one[1]),
            ({"kind": "runner-up"}, one[(numpy.nanmean(p[:, f:], 1) - 2 * one[truth]).argmax(1), None]),
            ({"kind": "sign-flip", "factor": 3}, nearest_distribution(-3 * p[:, :f].reshape(-1, k)).reshape(-1, f, k)),
        ][rng.integers(3 if rule == "majority" else 4)]
        more = {"majority": {"ties": "undecided"}, "trimmed-mean": {"faulty": f}}.get(rule, {})
        result = run(data, keys, aggregator={"kind": rule, **more}, attacks=[{**attack, "nodes": list(range(f))}],
                     protocol=rng.choice(["central", "pbft", "raft"]))
        combine = {"median": numpy.median, "trimmed-mean": lambda rows, _: numpy.sort(rows, 0)[f:-f].mean(0)}
        combined = numpy.array([combine.get(rule, numpy.mean)(rows[rows[:, 0] >= 0], 0) for rows in p])
        is_decided = (combined == combined.max(1, keepdims=True)).sum(1) == 1
        check_metrics(result, NAMES[truth[is_decided]], NAMES[combined.argmax(1)[is_decided]])
        if rule != "majority":
            assert_allclose(sent(result, -1), combined, atol=1e-12)

    def test_attackers_send_only_distributions(self):
        p = numpy.random.default_rng(1).dirichlet([9, 3, 3], (200, 7))
        Path("huge.lua").write_text("function lie_vectors(honest) return {{1e308, -1e308, 1e308}, {0, 0, 0}} end")
        kinds = "random targeted alie fang inflation inner-product min-max random-within sybil not-a-number"
        attacks = [{"kind": kind} for kind in kinds.split()] + [
            {"kind": "lua", "file": "huge.lua"}, {"kind": "targeted", "within": .1}]
        result = run(wide(p, p[:, 6].argmax(1)), {"probability_of": NAMES[:3], "identities": "open", "deadline": "1 s"},
                     scorer="mad", sweep={"attacks": [[{**attack, "nodes": [0, 1]}] for attack in attacks]})
        rows = result.table("probabilities").query("sender >= 0")
        self.assertTrue(rows.probability.between(0, 1).all())
        assert_allclose(rows.groupby(["run", "item", "sender"]).probability.sum(), 1)
        assert_allclose((sent(result, 0) > .5).mean(0), .25, atol=.1)  # as for the uniform distribution
        assert_allclose(abs(sent(result, 0, len(attacks) - 1) - p[:, 0]).max(1), .1)
        p[:, :2] = numpy.eye(3)[(p[:, :2].argmax(2) + 1) % 3]  # as `targeted` does, which `mad` then scores
        off = numpy.linalg.norm(p - numpy.median(p, 1, keepdims=True), axis=2, keepdims=True)
        off -= numpy.median(off, 1, keepdims=True)
        is_accepted = off <= 2 * (1 / .3 - 1) ** .5 * 1.4826 * numpy.median(abs(off), 1, keepdims=True)
        assert_allclose(sent(result, -1, 1), p.mean(1, where=is_accepted))

    def test_only_a_report_of_another_class_disputes(self):
        p = numpy.random.default_rng(2).dirichlet([1, 1, 1], (30, 5))
        result = run(wide(p, p[:, 0].argmax(1)), {"probability_of": NAMES[:3]}, record=["decisions"])
        assert_allclose(result.table("decisions").disputed, (p.argmax(2).T != p.mean(1).argmax(1)).sum(0))

    def test_an_aggregate_without_support_decides_nothing(self):
        data = wide(numpy.eye(3)[numpy.array([[0, 1, 2], [1, 1, 2]])], [0, 1])
        check_metrics(run(data, {"probability_of": NAMES[:3]}, aggregator="median"), NAMES[[1]], NAMES[[1]])

    def test_a_truth_of_booleans(self):
        data = pandas.DataFrame({"a": [.9, .2, .4], "b": [.3, .4, .5], "truth": [True, False, True]})
        assert_allclose(run(data, {"probability_of": True}).table("classes").recall, [1, .5])

    def test_a_generated_study_compares_numeric_aggregators(self):
        data = DOCS.parent / "tests/pairs/data/probabilities.csv"
        subprocess.run([os.environ["SYNOD"], "new", "study.yaml", "--data", data,
                        "--set", "workload.probability_of=[cat, dog, elk]"], check=True, capture_output=True)
        self.assertIn("trimmed-mean", Path("study.yaml").read_text())

    def test_headings_may_have_capitals(self):
        Path("p.csv").write_text("a_x,a_y,b_X,b_Y,truth\n.9,.1,0,1,x\n.1,.9,1,0,y\n")
        self.assertEqual(run("p.csv", {"probability_of": ["x", "y"]}).runs["accuracy"][0], 0)

    def test_refusals(self):
        for row, keys, sentence in [
                (".5,.6,x", {}, "line 3.*the sum 1.1"), ("-.1,1.1,x", {}, "`a_x`.*from 0 to 1"),
                ("1,,x", {}, "`a_y`.*is missing"), (".5,.5,z", {}, "must name each class.*`z`"),
                ("1,0,x", {"workload.probability_of": ["x", "y", "z"]}, "such as `a_z`"),
                ("1,0,x", {"aggregator": "majority"}, "has class probabilities"),
                ("1,0,x", {"attacks": [{"kind": "adaptive", "count": 1}]}, "has class probabilities"),
                ("1,0,x", {"protocol": "exchange"}, "has class probabilities")]:
            Path("p.csv").write_text(f"a_x,a_y,truth\n.33,.66,y\n{row}\n")
            with self.assertRaisesRegex(synod.Error, sentence):
                run("p.csv", {"probability_of": keys.pop("workload.probability_of", ["x", "y"])}, **keys)


class Models(Case):
    LEARN = {"target": "y", "training": .5, "shuffle": False, "probabilities": True}

    def test_an_estimator_and_the_attack_on_it(self):
        data, x, y = blobs()
        data.loc[199, "y"] = "aardvark"  # which the training rows lack
        result = run(data, self.LEARN, validators=2, predictor=synod.predictor(LogisticRegression(), shards="shared"),
                     attacks=[{"kind": "gradient", "nodes": [1], "epsilon": .3}])
        model = LogisticRegression().fit(x[:100], y[:100])
        _, second, best = model.predict_proba(x[100:]).argsort(1).T
        moved = x[100:] + .3 * x.std(0) * numpy.sign(model.coef_[second] - model.coef_[best])
        for sender, rows in enumerate([x[100:], moved]):
            assert_allclose(sent(result, sender)[:, 1:], model.predict_proba(rows), atol=1e-6)
        with self.assertRaisesRegex(synod.Error, "needs a model with `predict_proba`"):
            run(data, self.LEARN, validators=1, predictor=RidgeClassifier())

    def test_built_in_classifiers_vote_for_their_likeliest_class(self):
        data, x, y = blobs(400)
        for kind in "logistic", "mlp", "forest":
            votes, soft = (run(data, {**self.LEARN, "probabilities": on}, validators=1, predictor=kind)
                           for on in (False, True))
            check_metrics(votes, NAMES[y[200:]], NAMES[sent(soft, 0).argmax(1)])
            assert_allclose(sent(soft, 0).sum(1), 1)
            posterior = numpy.exp(2 * x[200:]) / numpy.exp(2 * x[200:]).sum(1, keepdims=True)
            self.assertLess(abs(sent(soft, 0) - posterior).mean(), .08)

    def test_training_on_flipped_labels(self):
        data, x, y = blobs()
        flip = {"kind": "label-flip", "nodes": [0], "source": "ant", "target": "bee"}
        x, weights = numpy.c_[x, numpy.ones(200)], numpy.zeros((4, 3))
        for _ in range(5):
            p = numpy.exp(x[:100] @ weights)
            weights -= x[:100].T @ (p / p.sum(1, keepdims=True) - numpy.eye(3)[numpy.maximum(y[:100], 1)]) / 100
        data[:100].to_csv("train.csv", index=False)
        data[100:].to_csv("test.csv", index=False)
        for precision in "double", "single":
            workload = {"kind": "fltrain", "data": "train.csv", "test_data": "test.csv", "label": "y", "rounds": 5,
                        "model": "logistic", "optimiser": "sgd", "rate": 1, "minibatch": 0, "standardise": False,
                        "precision": precision}
            result = synod.run({"validators": 1, "protocol": "central", "workload": workload, "aggregator": "mean",
                                "attacks": [flip], "record": ["classes"], "stop": {"items": 5}})
            check_metrics(result, NAMES[y[100:]], NAMES[(x[100:] @ weights).argmax(1)])
        result = run(data, self.LEARN, validators=1, attacks=[flip])
        self.assertEqual(set(result.table("confusion").decided_class), {"bee", "big_bee"})
        with self.assertRaisesRegex(synod.Error, "source.*no class `fox`"):
            run(data, self.LEARN, attacks=[{**flip, "source": "fox"}])

    def test_the_matrix_of_a_training_covers_the_models_of_its_accuracy(self):
        for protocol, keys in ("exchange", {}), ("pbft", {"sessions": 2}):
            result = synod.run({"validators": 6, "protocol": protocol, "record": ["classes"], "stop": {"items": 4},
                                "network": {"topology": "full" if keys else "ring"}, "aggregator": "mean",
                                "workload": {"kind": "fltrain", "rounds": 2, **keys}})
            classes = result.table("classes")
            assert_allclose(numpy.average(classes.recall, weights=classes.support), result.runs.accuracy[0])

    def test_a_program_with_many_classes_trains_without_the_metrics_by_class(self):
        for label, predicted in (999, 999), (1000, 0), (1, 1000), (40_000_000, 0):
            answer = {"weights": [0, 1], "labels": [0, label] * 10, "gradient": [1, 0], "loss": 1, "accuracy": 1,
                      "classifies": True, "classes": [predicted] * 4}
            Path("model.sh").write_text(f"while read -r line; do echo '{json.dumps(answer)}'; done")
            workload = {"kind": "fltrain", "data": "program", "test_rows": 4, "rounds": 2,
                        "model": {"kind": "external", "command": "sh model.sh", "parameters": 2}}
            runs = synod.run({"validators": 2, "protocol": "central", "workload": workload, "record": ["classes"],
                              "stop": {"memory": "100 MB"}}, allow_external=True).runs
            self.assertEqual((runs.verdict[0], runs.accuracy[0]), ("completed", 1))
            self.assertEqual(numpy.isnan(runs.macro_f1[0]), label != 999)

    def test_the_spelling_of_a_number_does_not_change_its_class(self):
        for seed in range(40):
            rng = numpy.random.default_rng(seed)
            spellings = rng.choice(["{}", "{:,}", "{:.1f}", "{:,.2f}"], 2 + seed % 3, replace=False)
            values = [8, 250, 4200, -17000, 1250000] + ["unsolvable"] * (seed % 2)
            cells = rng.integers(len(values), size=(12, 2))
            cells[::2, 0] = cells[::2, 1]

            def spelled(i):
                return values[i] if isinstance(values[i], str) else rng.choice(spellings).format(values[i])
            Path("t.csv").write_text("model,truth\n" + "".join(f'"{spelled(a)}","{spelled(b)}"\n' for a, b in cells))
            result = synod.run(readings("t.csv", classes=True, sources=["model"], form={"header": 1}),
                               aggregator="majority", jobs=1)
            with self.subTest(seed=seed):
                self.assertAlmostEqual(result.runs.accuracy[0], (cells[:, 0] == cells[:, 1]).mean())

    def test_the_figure_shows_mean_shares(self):
        result = run(blobs()[0], {**self.LEARN, "shuffle": True}, replications=3)
        subprocess.run([os.environ["SYNOD"], "plot", result, "--kind", "confusion", "-o", "figures"], check=True)
        sums = result.table("confusion").astype({"true_class": str, "decided_class": str}).pivot_table(
            "share", "true_class", "decided_class", "sum", fill_value=0)
        assert_allclose(numpy.loadtxt("figures/confusion.dat")[:, 2], 100 / 3 * sums.to_numpy().ravel())


if __name__ == "__main__":
    main()
