#!/usr/bin/env python3
"""The trained model comes back, programs bring their own clients, and rules read the training. None needs PyTorch."""
import dataclasses
import json
import sys
import warnings
from pathlib import Path

from common import SMALL, Case, main, synod
from forked_server import forked_server

import numpy
import pandas
from synod import labels, packing, partitions, snapshots, unpacking

PYTHON = sys.executable  # the forked server replaces this variable
RANDOM = numpy.random.default_rng(1)
X = RANDOM.normal(5, [1, 20, 0], (60, 3))
FRAME = pandas.DataFrame(X, columns=[*"abc"]).assign(y=(X[:, 0] > 5) * 1 + (X[:, 1] > 5))
# Its one weight is the mean label of the client, plus its number. It answers `begin` with its argument too.
PROGRAM = """import json, sys
for line in sys.stdin:
    asked = json.loads(line)
    weight = asked["weights"][0] if "weights" in asked else globals().get("weight")
    answer = {"state": [7, 8]} if "state" in asked else {"loss": 1}
    if asked["type"] == "begin":
        answer = {"weights": [0], "labels": list(range(20)), "fits": True, "divides": True, **json.loads(sys.argv[1])}
    if asked["type"] == "fit":
        answer = {"update": [weight - sum(asked["labels"]) / len(asked["rows"]) - asked["client"] - asked["round"]]}
    print(json.dumps(answer), flush=True)
"""


def train(workload=(), **keys):
    return synod.run({"validators": 4, "protocol": "pbft", "aggregator": "mean", "record": ["weights"],
                      "workload": {"kind": "fltrain", "data": FRAME, "rounds": 4, "quorum": "n", **dict(workload)}},
                     **{"jobs": 1, **keys})


def said(function, *arguments, **keys):
    with warnings.catch_warnings(record=True) as notes:
        warnings.simplefilter("always", synod.Note)
        value = function(*arguments, **keys)
    return value, " ".join(" ".join(str(note.message).split()) for note in notes)


def loss_of(model, rows):
    x, y = (X[rows] - model["means"]) * model["scales"], FRAME["y"].to_numpy()[rows]
    if "hidden_weights" in model:
        x = numpy.maximum(0, x @ model["hidden_weights"] + model["hidden_biases"])
    outputs = x @ model["weights"] + model["biases"]
    if outputs.shape[1] == 1:
        return ((outputs[:, 0] - y) ** 2).mean() / 2
    return (numpy.log(numpy.exp(outputs).sum(1)) - outputs[range(len(y)), y]).mean()


class Models(Case):
    def test_the_arrays_give_the_loss_of_their_run_whether_stored_or_repeated(self):
        keys = {"sweep": {"workload.model": ["linear", "logistic", "mlp"]}, "replications": 2}
        stored, bare = train(**keys, output="r.h5"), train(**keys, record=[])
        for run in 1, 2, 5:
            (model, notes), (again, more) = said(synod.open("r.h5").model, run), said(bare.model, run)
            self.assertAlmostEqual(loss_of(model, stored.test_rows(run)), stored.runs["loss"][run], 12)
            numpy.testing.assert_equal(again, model)
            self.assertEqual((notes, f"run {run} was repeated" in more), ("", True))
        self.assertNotIn("weights", bare.tables)
        self.assertIn("reproduced", synod.call("verify", stored))

    def test_a_note_says_whose_model_it_is(self):
        result = train({"precision": "single"}, protocol="exchange", network={"topology": "ring"},
                       faults=[{"kind": "crash", "nodes": [0], "from": 0}], stop={"time": 5})
        self.assertIn("that of validator 1", said(result.model)[1])
        losses = [loss_of(result.model(node=node), result.test_rows()) for node in (1, 2, 3)]
        self.assertAlmostEqual(numpy.mean(losses), result.runs["loss"][0], 5)
        self.assertRaisesRegex(synod.Error, "only of: 1, 2, 3", result.model, node=0)
        split = train(protocol="none", attacks=[{"kind": "sign-flip", "nodes": [3], "heard_by": [1]}])
        model, notes = said(split.model)
        self.assertIn("that of validator 0, which `accuracy`", notes)
        self.assertAlmostEqual(loss_of(model, split.test_rows()), split.runs["loss"][0], 12)

    def test_each_session_has_its_model(self):
        result = train({"sessions": 2, "plan": {"members": [[0, 1], [2, 3]]}, "quorum": 2})
        losses = [loss_of(result.model(session=session), result.test_rows()) for session in (0, 1)]
        self.assertNotEqual(*losses)
        self.assertAlmostEqual(numpy.mean(losses), result.runs["loss"][0], 12)

    def test_a_repetition_needs_the_permission_and_the_numbers_of_its_run(self):
        factor = Path("factor").absolute()
        factor.write_text("1")
        result = train(aggregator=lambda x: x.mean(0) * int(factor.read_text()), record=[], output="r.h5")
        self.assertRaisesRegex(synod.Error, "allow_external=True", synod.open("r.h5").model)
        self.assertIn("biases", result.model())
        factor.write_text("2")
        self.assertRaisesRegex(synod.Error, "other numbers", synod.open("r.h5").model, allow_external=True)
        self.assertRaisesRegex(synod.Error, "not `fltrain`", synod.run(SMALL).model)
        self.assertRaisesRegex(synod.Error, "choose one", train(replications=2).model)


class Programs(Case):
    def fit(self, workload=(), **division):
        Path("p.py").write_text(PROGRAM)
        model = {"kind": "external", "command": f"{PYTHON} -IS p.py '{json.dumps(division)}'", "parameters": 1,
                 "labels": "numbers"}
        return train({"model": model, "data": "program", "optimiser": "sgd", "rate": 1, "weights": "rows",
                      **dict(workload)}, validators=2, protocol="raft", allow_external=True)

    def test_a_program_trains_its_own_clients(self):
        result = self.fit(shards=[1, 3, 19, 3, 4, 8], sizes=[3, 3], test=[19, 0])
        self.assertAlmostEqual(result.model()["weights"].item(), (2 * 2 + 3 * (5 + 1)) / 5 + 3, 6)
        self.assertEqual(list(result.model()["state"]), [7, 8])
        self.assertEqual(list(result.test_rows()), [19, 0])
        self.assertEqual(self.fit(test=list(range(2, 20))).model()["weights"], [.5 + .5 + 3])

    def test_drawn_test_rows_leave_each_client_a_row(self):
        result = self.fit({"test_rows": 19}, shards=[4, 6], sizes=[1, 1])
        self.assertEqual(result.model()["weights"], [5 + .5 + 3])
        self.assertFalse({4, 6} & set(result.test_rows()))

    def test_a_division_that_does_not_fit_is_refused(self):
        two = {"shards": [1, 19], "sizes": [1, 1]}
        for cause, workload, division in [
                ("from 0 to 19, but one is 20", {}, {"test": [20]}), ("add up to", {}, {**two, "sizes": [1, 2]}),
                ("set `validators: 1`", {}, {**two, "sizes": [2]}), ("its own clients", {"shards": "sorted"}, two),
                ("all rows of client 1", {"test": "last"}, two),
                ("its own test rows", {"test_rows": 2}, {"test": [1]})]:
            self.assertRaisesRegex(synod.Error, cause, self.fit, workload, **division)


class Contexts(Case):
    CLIENTS = {"data": FRAME.assign(client=[0] * 5 + [1] * 10 + [2] * 13 + [3] * 32), "shards_by": "client",
               "test": "last", "model": "mlp", "hidden": 2, "optimiser": "sgd"}

    def test_an_aggregator_reads_the_weights_and_the_sizes(self):
        def decayed(updates, context):
            sizes = context.size(context.reports.sender)
            return numpy.average(updates, axis=0, weights=sizes) + .5 * context.model()

        Path("a.lua").write_text("""function aggregate(updates, faulty, scores, context)
            local out = context.model()
            for k = 1, #out do
                out[k] = out[k] / 2
                for i, report in ipairs(context.reports) do
                    out[k] = out[k] + updates[i][k] * context.size(report.sender) / 48
                end
            end
            return out
        end""")
        wanted = train({**self.CLIENTS, "weights": "rows", "weight_decay": .5}).runs["loss"][0]
        rules = [synod.rule(decayed, order="sender"), {"kind": "lua", "file": "a.lua"}]
        numpy.testing.assert_allclose(train(self.CLIENTS, sweep={"aggregator": rules}).runs["loss"], wanted, 1e-12)

    def test_an_attack_replaces_the_model_and_a_scorer_reads_the_sizes(self):
        Path("a.lua").write_text("function lie(honest, own, context)\n local sum = honest[1] + honest[2] + honest[3]\n"
                                 " return {4 * (context.model(context.coordinate) - context.size(1)) - sum} end")
        attacks = [synod.rule(lambda honest, context: 4 * (context.model() - context.size()[1]) - honest.sum(0),
                              nodes=[0]), {"kind": "lua", "file": "a.lua", "nodes": [0]}]
        result = train({**self.CLIENTS, "rate": 1}, sweep={"attacks": [[one] for one in attacks]})
        numpy.testing.assert_allclose([result.model(run)["weights"] for run in (0, 1)], 10, 1e-4)
        result = train(self.CLIENTS, record=["scores"],
                       scorer=lambda x, context: context.size(context.reports.sender) / 20 + 0 * context.model()[0])
        self.assertEqual(list(result["scores"].query("round == 0")["score"]), [.25, .5, .65, 1])

    def test_under_exchange_the_model_is_the_node_s_own(self):
        def alone(models, context):
            assert context.size(2) == 13 and (context.model() == context.own).all()
            return context.model()

        self.assertGreater(train(self.CLIENTS, protocol="exchange", aggregator=alone).runs["weights_apart"][0], 0)
        self.assertRaisesRegex(synod.Error, "need the workload `fltrain`", synod.run, SMALL, workload="readings",
                               aggregator=lambda x, context: context.size(0))


@dataclasses.dataclass
class Trim:
    cut: int
    axis: int = 0

    def __call__(self, x):
        return numpy.sort(x)[self.cut]


class Rules(Case):
    READINGS = {**SMALL, "workload": "readings"}

    def test_missing_senders_get_a_note(self):
        crash = [{"kind": "crash", "nodes": [1], "from": 0}]
        for rule, keys, is_noted in (lambda x: x[0], {"faults": crash}, True), \
                (lambda x, context: x[0], {"faults": crash}, False), \
                (lambda x: x[0], {"workload.quorum": "n", "attacks": [{"kind": "random", "nodes": [0]}]}, False):
            result = synod.run(self.READINGS, keys, aggregator=synod.rule(rule, order="sender"))
            self.assert_only_note("context.reports.sender", result.notes, is_noted, besides=["default-suspected"])

    def test_namesakes_are_named_by_their_values(self):
        rules = [Trim(1), Trim(0), *(lambda x, k=k: x[k] for k in (2, 1))]
        self.assertEqual(list(synod.run(self.READINGS, sweep={"aggregator": rules}, jobs=1).runs["aggregator"]),
                         ["Trim(cut=1)", "Trim(cut=0)", "lambda(k=2)", "lambda(k=1)"])

    def test_a_list_that_grows_elsewhere_gets_a_note(self):
        log = {"sizes": []}
        self.assertIn("your own `log` stays", said(
            synod.run, self.READINGS, aggregator=lambda x, context: log["sizes"].append(len(x)) or x[0])[1])
        self.assert_no_note(said(synod.run, self.READINGS, aggregator=lambda x: x[len(log["sizes"])])[1])

    def test_logarithms_of_probabilities_get_a_note(self):
        table = pandas.DataFrame({"a": [.2, .7], "b": [.4, .9], "truth": ["cat", "dog"]})
        result = synod.run({"protocol": "central", "aggregator": lambda p: numpy.log(p).mean(0),
                            "workload": {"kind": "readings", "data": table, "probability_of": "dog", "quorum": "n"}})
        self.assertIn("change it to return probabilities", str(result.notes))

    def test_a_program_is_not_called_a_slow_script(self):
        def notes(**keys):
            Path("s.yaml").write_text(json.dumps({
                "validators": 10, "protocol": "pbft", "workload": {"kind": "fltrain", "model": "mlp", "rounds": 500},
                "aggregator": {"kind": "external", "command": "true", **keys}}))
            return " ".join(said(synod.call, "check", "s.yaml", allow_external=True))

        self.assertIn("`binary: on` is much faster", notes())
        self.assertNotIn("binary: on`", notes(binary=True))

    def test_validators_get_a_list_of_predictors_in_turn(self):
        from sklearn.dummy import DummyClassifier, DummyRegressor

        data = pandas.DataFrame({"x": range(40), "word": ["a", "b"] * 20, "y": numpy.arange(40) / 7})
        scenario = {"validators": 5, "protocol": "pbft", "record": ["predictions"],
                    "workload": {"kind": "readings", "data": data, "target": "y", "quorum": "n"}}
        models = [DummyRegressor(strategy="constant", constant=k) for k in (3, 8)]
        sent = synod.run(scenario, predictor=models)["predictions"].groupby("node")["sent"]
        self.assertEqual([list(sent.min()), list(sent.max())], [[3, 8, 3, 8, 3]] * 2)
        self.assertRaisesRegex(TypeError, "either", synod.run, scenario, predictor=[*models, DummyClassifier()])

    def test_values_for_each_validator_are_refused_with_their_cause(self):
        self.assertRaisesRegex(TypeError, "as a column", train, {"shards": [[0, 1], [2]]})
        self.assertRaisesRegex(TypeError, "frame.assign", train, {"shards_by": numpy.arange(60) % 4})


class Inputs(Case):
    def test_one_rule_tells_classes_from_numbers(self):
        for given, n_outputs, has_loss, form, codes in [
                ([0, 2], 3, False, "classes", [0, 2]), ([0, 2], 1, True, "numbers", [0, 2]),
                ([0., 2.], 3, True, "classes", [0, 2]), ([0., 7.], 2, True, "numbers", [0, 7]),
                ([0., 1.], 1, True, "classes", [0, 1]), ([0., 1.], 1, False, "numbers", [0, 1]),
                ([[True], [False]], 1, False, "classes", [1, 0]), ([1., -1.], 1, True, "signs", [1, 0]),
                ([[.1, .9], [1, 0]], 2, False, "one-hot", [1, 0]),
                ([[3, 1], [0, 2]], 8, False, "several classes", [2, 1]),
                ([[3, 1], [0, 2]], 2, False, "several numbers", [2, 1])]:
            self.assertEqual(labels.form_of(numpy.array(given), has_loss, lambda: n_outputs), form, given)
            self.assertEqual(labels.codes_of(numpy.array(given), form).tolist(), codes)

    def test_all_spellings_of_a_partition_are_equal(self):
        masks = numpy.array([[0, 1, 0, 1], [1, 0, 1, 0]], bool)
        for given in [[1, 3], [0., 2.]], {5: {2, 0}, 4: (1, 3)}, masks, [7, 3, 7, 3], pandas.Series([*"baba"]):
            self.assertEqual([list(rows) for rows in partitions.index_lists(given, 4, "")], [[1, 3], [0, 2]])

    def test_large_data_are_copied_to_a_file_and_begin_afresh(self):
        data = {"x": numpy.arange(200_000.).reshape(-1, 4)[:, ::-1], "y": numpy.ones(3, "u1")}
        x, wanted = data["x"], data["x"].copy()
        snapshot = snapshots.Snapshot(data, is_data=True)
        x += 1
        packed = packing.pack({"data": snapshot.value, "f": lambda: x}, snapshot.copies, snapshot.file.digest)
        self.assertLess(len(packed.stored["pickles"]), 10_000)
        code = unpacking.Code(packed.stored, snapshot.file.path)
        for _ in range(2):
            content = code.fresh()
            numpy.testing.assert_equal(content["data"], {"x": wanted, "y": [1, 1, 1]})
            self.assertIs(content["f"](), content["data"]["x"])
            content["data"]["x"][0] = -1
        self.assertNotEqual(snapshots.Snapshot(data, is_data=True).file.digest, snapshot.file.digest)


if __name__ == "__main__":
    with forked_server():
        main()
