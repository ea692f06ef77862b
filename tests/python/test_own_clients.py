#!/usr/bin/env python3
"""A user's own clients in PyTorch, and the model that comes back: `./dev torch`."""
import functools
import os
import re
import subprocess
import sys
import warnings
from pathlib import Path

from common import DOCS, Case, main, synod
from forked_server import forked_server
from plain_loop import distance, federate
import test_own_code as laws

import numpy
import torch
from torch import nn
from torch.nn import functional as F
from torch.utils.data import DataLoader, Dataset, TensorDataset, WeightedRandomSampler

PYTHON = sys.executable  # the forked server replaces this variable
torch.manual_seed(0)
X = torch.randn(200, 5)
Y = (X[:, 0] > .8).long()
LISTS = numpy.array_split(range(160), [10, 40, 90])
TEST = range(160, 200)


def descend(module, data, context=None):
    optimiser = torch.optim.SGD(module.parameters(), .5)
    for x, y in data if isinstance(data, DataLoader) else DataLoader(data, 10, shuffle=True):
        optimiser.zero_grad()
        F.cross_entropy(module(x), y).backward()
        optimiser.step()


def train(model, workload=(), **keys):
    return synod.run({"validators": 4, "protocol": "pbft", "aggregator": "mean", "record": ["weights"],
                      "workload": {"kind": "fltrain", "model": model, "rounds": 5, "quorum": "n", **dict(workload)}},
                     **{"jobs": 1, **keys})


def own(fit=descend, net=None, **more):
    torch.manual_seed(1)
    return synod.torch_model(net or nn.Linear(5, 2), X, Y, **{"clients": LISTS, "test": TEST, "fit": fit, **more})


def said(function, *arguments, **keys):
    with warnings.catch_warnings(record=True) as notes:
        warnings.simplefilter("always", synod.Note)
        value = function(*arguments, **keys)
    return value, " ".join(" ".join(str(note.message).split()) for note in notes)


def accuracy_of(module, rows):
    return (module(X[rows]).argmax(1) == Y[rows]).double().mean().item()


# Two more kinds of local training, which continue the examples of the manual: Adam with a state that lasts between
# rounds, and clipped updates with noise.
VARIANTS = """
def local_adam(module, loader, context):
    optimiser = context.memory.setdefault("adam", torch.optim.Adam(module.parameters(), lr=0.01, eps=1e-4))
    for x, y in loader:
        optimiser.zero_grad()
        nn.functional.cross_entropy(module(x), y).backward()
        optimiser.step()

def clipped(module, loader, context, bound=1.0, sigma=0.01):
    fit(module, loader, context)
    with torch.no_grad():
        pairs = list(zip(module.parameters(), context.weights))
        norm = sum((new - old).square().sum() for new, old in pairs).sqrt()
        for new, old in pairs:
            new.copy_(old + (new - old) * min(1, bound / norm) + sigma * bound * torch.randn_like(new))

models = [synod.torch_model(net, loaders, test=test, fit=one, name=one.__name__)
          for one in (local_adam, clipped)]
variants = synod.run(scenario, sweep={"workload.model": models})
"""


class Manual(Case):
    def test_its_examples_are_short_and_give_the_numbers_of_a_plain_loop(self):
        names = {"__name__": "__main__"}
        for code in re.findall(r"^```python\n(.*?)^```", (DOCS / "topics/pytorch.md").read_text(), re.M | re.S):
            self.assertLessEqual(code.count("\n"), 15)
            exec(code, names)
        exec(VARIANTS, names)
        self.assertAlmostEqual(names["accuracy"].item(), names["result"].runs["accuracy"][0], 12)
        net, loaders = names["net"], names["loaders"]
        first = {name: part.clone() for name, part in net.state_dict().items()}
        adams = [torch.optim.Adam(net.parameters(), .01, eps=1e-4) for _ in loaders]

        def local(method, client, round_):
            before = nn.utils.parameters_to_vector(net.parameters()).detach()
            optimiser = adams[client] if method == "local_adam" else torch.optim.SGD(net.parameters(), .2)
            for x, y in loaders[client]:
                moved = nn.utils.parameters_to_vector(net.parameters()) - before
                optimiser.zero_grad()
                (F.cross_entropy(net(x), y) + (.05 * moved @ moved if method == "fedprox" else 0)).backward()
                optimiser.step()
            if method == "clipped":
                moved = nn.utils.parameters_to_vector(net.parameters()).detach() - before
                sent = before + moved / moved.norm().clamp_min(1)
                for part, numbers in zip(net.parameters(), sent.split([one.numel() for one in net.parameters()])):
                    part.detach().copy_(numbers.view_as(part) + .01 * torch.randn(part.shape))

        for compared in names["compared"], names["variants"]:
            for run, method, seed, accuracy in compared.runs[["run", "workload.model", "seed", "accuracy"]].values:
                net.load_state_dict(first)
                truth = federate(net.train(), list(first), functools.partial(local, method), [200] * 7, 20, seed)
                print(f"{method}: accuracy {accuracy:.3f}, distance {distance(compared.model(run), truth):.2g}")
                self.assertLess(distance(compared.model(run), truth), 1e-5, method)
                self.assertGreater(accuracy, .7)


class Meaning(Case):
    def test_a_loss_names_the_module_as_it_was_at_the_call(self):
        net = nn.Linear(5, 2)
        weights, left = [net.weight], {}
        net.left = left
        net.register_forward_hook(lambda layer, x, outputs: layer.left.update(size=outputs.square().mean()))
        losses = [lambda o, y: F.cross_entropy(o, y) + weights[0].square().sum() + left["size"],
                  lambda o, y: F.cross_entropy(o, y) + net.weight.square().sum() + o.square().mean()]
        models = [synod.torch_model(net, X, Y, loss) for loss in losses]
        first = train(models[1]).runs["loss"][0]
        nn.init.ones_(net.weight)
        self.assertAlmostEqual(train(models[0]).runs["loss"][0], first, 6)

    def test_a_penalty_on_another_module_gets_a_note(self):
        other = nn.Linear(5, 2)
        model = synod.torch_model(nn.Linear(5, 2), X, Y, lambda o, y: F.cross_entropy(o, y) + other.weight.norm())
        self.assertIn("not those of the trained module", said(train, model)[1])

    def test_float_labels_are_attacked_and_scored_as_classes(self):
        net, flip = nn.Linear(5, 1), [{"kind": "label-flip", "count": 4}]
        models = [synod.torch_model(net, X, Y), synod.torch_model(net, X, Y.float(), nn.BCEWithLogitsLoss())]
        for keys in {"attacks": flip}, {"validators": 6, "workload.quorum": 4,
                                        "workload.committee": {"kind": "random", "size": 2, "score": "accuracy"}}:
            whole, floats = (train(model, {"rounds": 20}, set=keys).runs for model in models)
            numpy.testing.assert_allclose(*(runs[["accuracy", "macro_f1", "loss"]] for runs in (whole, floats)), 1e-6)

    def test_float_labels_are_classes_for_the_loss_within_fit(self):
        def fit(module, data):
            x, y = data[:]
            assert set(y.tolist()) <= {0, 1}
            F.binary_cross_entropy_with_logits(module(x)[:, 0], y.float()).backward()
            torch.optim.SGD(module.parameters(), 1).step()

        net, flip = nn.Linear(5, 1), [{"kind": "label-flip", "count": 4}]
        whole, floats = (train(synod.torch_model(net, X, y, fit=fit), attacks=flip).runs for y in (Y, Y.float()))
        numpy.testing.assert_allclose(*(runs[["accuracy", "loss"]] for runs in (whole, floats)), 1e-6)

    def test_a_loss_for_flat_outputs_gets_them(self):
        losses = {1: lambda o, y: ((o - y).abs() - 2).clamp_min(0).mean(),
                  2: lambda o, y: F.gaussian_nll_loss(o[0::2], y, 1 + o[1::2].square())}
        for n_outputs, loss in losses.items():
            result = train(synod.torch_model(nn.Linear(5, n_outputs), X, 5 * X[:, 0], loss, test=TEST))
            truth = loss(result.model()(X[TEST]).reshape(-1), 5 * X[TEST, 0]).item()
            self.assertAlmostEqual(result.runs["loss"][0], truth, 5)

    def test_an_attack_reaches_all_rows_at_once(self):
        def fit(module, loader):
            for x, y in loader.dataset[:], loader.dataset.tensors, loader.dataset[torch.arange(len(loader.dataset))]:
                descend(module, TensorDataset(x, y))

        net = nn.Linear(5, 2)
        attacked, flipped = (
            train(synod.torch_model(net, [DataLoader(TensorDataset(X[rows], y[rows])) for rows in LISTS],
                                    test=(X[TEST], Y[TEST]), fit=fit), {"rounds": 2}, attacks=attacks).model()
            for y, attacks in ((Y, [{"kind": "label-flip", "count": 4}]), (1 - Y, [])))
        self.assertLess(distance(attacked, flipped), 1e-6)

    def test_logits_that_begin_at_zero_are_no_probabilities(self):
        net = nn.Linear(5, 1)
        nn.init.zeros_(net.weight), nn.init.constant_(net.bias, .5)
        self.assertGreater(train(synod.torch_model(net, X, Y), {"rounds": 40}).runs["accuracy"][0], .9)

    def test_a_module_that_was_just_tested_still_trains_its_statistics(self):
        net = nn.Sequential(nn.BatchNorm1d(5), nn.Linear(5, 2)).eval()
        self.assertTrue(train(own(net=net)).model()[0].running_mean.any())

    def test_large_data_are_tested_in_pieces_with_the_same_loss(self):
        x = torch.randn(3000, 400)
        y = (x[:, 0] > 1).long()
        for net in nn.Linear(400, 2), nn.Sequential(nn.BatchNorm1d(400, track_running_stats=False), nn.Linear(400, 2)):
            loss, given = nn.CrossEntropyLoss(torch.tensor([1., 5.]), reduction="sum"), x.clone()
            model = synod.torch_model(net, given, y, loss)
            given.zero_()
            result = train(model, {"rate": .001})
            rows = result.test_rows()
            numpy.testing.assert_allclose(result.runs["loss"][0], loss(result.model()(x[rows]), y[rows]).item(), 1e-5)


class Clients(Case):
    def test_the_keys_of_the_workload_take_the_clients_too(self):
        torch.manual_seed(1)
        net, whole = nn.Linear(5, 2), TensorDataset(X[:160], Y[:160])
        parts, test = [TensorDataset(X[rows], Y[rows]) for rows in LISTS], (X[160:], Y[160:])
        owners = numpy.repeat(list("abcd"), [len(rows) for rows in LISTS])
        wanted = train(own()).runs["loss"][0]
        for keys in {"data": whole, "shards": LISTS}, {"data": whole, "shards_by": owners}, {"data": parts}, \
                {"data": [DataLoader(part, 10, shuffle=True, num_workers=2) for part in parts]}:
            self.assertEqual(train(synod.torch_model(net, test=test, fit=descend), keys).runs["loss"][0], wanted)

    def test_drawn_test_rows_never_train(self):
        def log(module, loader):
            with open(file, "a") as out:
                print(*(int(row) for x, _ in loader for row in x[:, 0]), file=out)

        file, numbers = os.path.abspath("rows"), torch.arange(200.)[:, None]
        loaders = [DataLoader(TensorDataset(numbers[rows], Y[rows]), 7) for rows in numpy.split(numpy.arange(200), 4)]
        result = train(synod.torch_model(nn.Linear(1, 2), loaders, fit=log), {"rounds": 1})
        self.assertEqual(sorted([*map(int, Path(file).read_text().split()), *result.test_rows()]), list(range(200)))
        self.assertIn("40 of the clients' rows test", str(result.notes))

    def test_other_parts_work_on_the_updates(self):
        flip = [{"kind": "sign-flip", "nodes": [3], "factor": 20}]
        self.assertLess(train(own(), attacks=flip).runs["accuracy"][0], .6)
        for keys in {"aggregator": "fltrust"}, {"aggregator": "median", "protocol": "exchange"}, \
                {"workload.quorum": 3, "workload.committee": {"kind": "random", "size": 1, "keep": 1}}:
            self.assertGreater(train(own(), attacks=flip, set=keys).runs["accuracy"][0], .8, keys)
        sampled = train(own(), {"population": 4, "cohort": 2, "quorum": "auto"}, validators=1, protocol="central")
        self.assertGreater(sampled.runs["accuracy"][0], .8)

    def test_a_client_that_trains_twice_in_a_round_begins_with_the_same_memory(self):
        def count(module, data, context):
            context.memory["n"] = context.memory.get("n", 0) + 1
            with open(file, "a") as out:
                print(context.round + 1, context.memory["n"], file=out)
            descend(module, data)

        file = os.path.abspath("counts")
        train(own(count), protocol="none", attacks=[{"kind": "label-flip", "nodes": [0], "heard_by": [1]}])
        rounds, counts = numpy.loadtxt(file).T
        self.assertGreater(len(rounds), 20)
        self.assertEqual(list(rounds), list(counts))

    def test_what_one_client_leaves_on_the_module_does_not_reach_the_next(self):
        class Net(nn.Linear):
            def __init__(self):
                super().__init__(5, 2)
                self.scale, self.shift, self.log, self.array = 1, torch.zeros(2), {"calls": []}, numpy.zeros(1)
                self.optimiser, self.last = torch.optim.SGD(self.parameters(), .1, .9), nn.Identity()

            def forward(self, x):
                scale = self.scale + len(self.log["calls"]) + self.array[0]
                return self.last(super().forward(x) * scale + self.shift)

        def fit(module, data, context):
            assert not hasattr(module, "seen") and not module.optimiser.state and type(module.last) is nn.Identity
            assert module(X).equal(F.linear(X, module.weight, module.bias)) and not module.weight._backward_hooks
            descend(module, data)
            module.optimiser.step()
            module.weight.register_hook(lambda slopes: slopes / 2)
            module.register_forward_hook(lambda layer, x, outputs: 2 * outputs)
            module.seen, module.scale, module.last = True, 2, nn.Tanh()
            module.shift[0] = module.array[0] = 3
            module.log["calls"].append(1)
            module.double()

        result = train(own(fit, Net()))
        self.assertAlmostEqual(F.cross_entropy(result.model()(X[TEST]), Y[TEST]).item(), result.runs["loss"][0], 6)

    def test_an_attack_reaches_the_list_of_labels(self):
        def fit(module, data):
            targets = numpy.asarray(data.dataset.targets)[data.indices] if hasattr(data, "indices") else data.targets
            assert list(targets) == [y for _, y in DataLoader(data, None)]
            descend(module, data)

        class Listed(Dataset):
            def __init__(self, rows, kind):
                self.x, self.targets = X[rows], kind(Y[rows])

            def __len__(self):
                return len(self.x)

            def __getitem__(self, at):
                return self.x[at], int(self.targets[at])

        for kind in torch.clone, torch.Tensor.numpy, torch.Tensor.tolist:
            for data in {"x": Listed(range(160), kind), "clients": LISTS}, {"x": [Listed(one, kind) for one in LISTS]}:
                model = synod.torch_model(nn.Linear(5, 2), **data, test=(X[TEST], Y[TEST]), fit=fit)
                self.assertLess(train(model, attacks=[{"kind": "label-flip", "count": 4}]).runs["accuracy"][0], .3)

    def test_a_negative_variance_gets_a_note(self):
        net = nn.Sequential(nn.Linear(5, 4), nn.BatchNorm1d(4), nn.Linear(4, 2))
        net[1].running_var.fill_(.01)
        for factor in 0, 20:
            result = train(own(net=net), attacks=[{"kind": "sign-flip", "nodes": [3], "factor": factor}])
            self.assertEqual("`running_var` negative" in " ".join(str(result.notes).split()), factor > 0)

    def test_what_fit_cannot_mean_gets_a_note(self):
        losses = []
        cases = {"changed no weight": lambda module, data: data[0],
                 "has not read them": lambda module, data: descend(module, TensorDataset(X, Y)),
                 "adds to `losses`": lambda module, data: losses.append(descend(module, data)),
                 "changes `bias`": lambda module, data: descend(module.requires_grad_(), data)}
        for wanted, fit in {**cases, "": descend}.items():
            net = nn.Linear(5, 2)
            net.bias.requires_grad_(False)
            notes = said(train, own(fit, net), attacks=[{"kind": "label-flip", "nodes": [0]}])[1]
            self.assertEqual([one for one in cases if one in notes], [wanted] if wanted else [])

    def test_other_weights_that_fit_returns_get_a_note(self):
        forms = [lambda weights: ([part.numpy() for part in weights.values()], 40, {"loss": .5}), dict,
                 lambda weights: torch.cat([part.flatten() for part in weights.values()])]
        for form in forms:
            for noise in 0, .01:
                def fit(module, data):
                    descend(module, data)
                    return form({name: part + noise for name, part in module.state_dict().items()})
                self.assertEqual("returns other weights" in said(train, own(fit))[1], noise > 0)

    def test_bad_input_is_refused_with_its_cause(self):
        net, whole = nn.Linear(5, 2), TensorDataset(X, Y)
        weighted = [DataLoader(whole, 10, sampler=WeightedRandomSampler([1] * 200, 20))] * 4
        cases = {"client 1 of `clients` has no rows": lambda: own(clients=[[0], [], [2]]),
                 "has the row 200": lambda: own(clients=[[0], [200]]),
                 "clients of 3 rows": lambda: own(clients=[0, 1, 2]),
                 "must be a function of": lambda: own(lambda module: 0),
                 "momentum=None": lambda: own(net=nn.Sequential(nn.BatchNorm1d(5, momentum=None), net)),
                 "a pair .* of 3 values": lambda: synod.torch_model(net, TensorDataset(X, Y, Y)),
                 "write loss=": lambda: synod.torch_model(net, whole, F.cross_entropy),
                 "number the classes": lambda: synod.torch_model(net, X, ["cat"] * 200),
                 "set `validators: 4`": lambda: train(own(), validators=5),
                 "has its own clients": lambda: train(own(), {"shards": "dirichlet"}),
                 "already has its clients": lambda: train(own(), {"shards": LISTS}),
                 "sweep `workload.model`": lambda: train(own(clients=None), sweep={"workload.shards": [LISTS]}),
                 "WeightedRandomSampler": lambda: train(synod.torch_model(net, weighted, fit=descend)),
                 "one label for each row": lambda: train(synod.torch_model(net, X, X[:, :2]),
                                                         attacks=[{"kind": "label-flip", "count": 1}])}
        for cause, call in cases.items():
            with self.subTest(cause):
                self.assertRaisesRegex((TypeError, ValueError, synod.Error), cause, call)

    def test_a_mistake_shows_its_line(self):
        def wrong(module, data, context):
            return module(data[0][0][:3])

        line = wrong.__code__.co_firstlineno + 1
        place = rf'own_clients.py", line {line}, in wrong\n +return module\(data'
        with self.assertRaisesRegex(synod.Error, place) as caught:
            train(own(wrong))
        self.assertRegex(str(caught.exception), r"in `fit` for client \d in round 0")


SCRIPT = """import synod, torch
from torch import nn
import local
class Net(nn.Sequential):
    def forward(self, x): return super().forward(x) * SCALE
SCALE, local.RATE = <global>, .1
torch.manual_seed(0)
x = torch.randn(60_000, 5)
x[7, 0] = <data>
y = (x[:, 1] > 0).long()
model = synod.torch_model(Net(nn.BatchNorm1d(5), nn.Linear(5, 2)), x, y, test=range(100),
                          fit=lambda module, data: local.step(module, data, 1))
synod.run({"validators": 4, "protocol": "pbft", "workload": {"kind": "fltrain", "model": model, "rounds": 2}},
          output="out/r.h5")
torch.save((x[:100], y[:100]), "test.pt")
"""
LOCAL = """import torch
RATE = 0
def step(module, data, n):
    x, y = data[:20 * n]
    torch.nn.functional.cross_entropy(module(x), y).backward()
    torch.optim.SGD(module.parameters(), RATE).step()
"""
OPEN = """import synod, sys, torch
result, (x, y) = synod.open(sys.argv[1]), torch.load(sys.argv[2])
try: result.model()
except synod.Error as error: print(error)
net = result.model(allow_external=True)
print((net(x).argmax(1) == y).double().mean().item() == result.runs["accuracy"][0])
"""
PLACES = ["global", "data"]
SUM_AS_LOSS = """import torch
net = torch.nn.Linear(1, 1).double()
net.bias.data.zero_(), net.weight.data.zero_()
model = synod.torch_model(net, torch.zeros(10, 1), torch.full([10], .5), lambda outputs, y: outputs.mean(),
                          fit=lambda module, data: module.bias.data.fill_(rule(numpy.zeros(1))))
synod.run({"validators": 1, "protocol": "none", "workload": {"kind": "fltrain", "model": model, "rounds": 1}},
          output="r.h5")
"""


def start(edited="", comment=""):
    for name, text in ("main.py", SCRIPT), ("local.py", LOCAL):
        Path(name).write_text(comment + re.sub(r"<(\w+)>", lambda found: "2" if found[1] == edited else "1", text))
    return subprocess.run([PYTHON, "-B", "main.py"], capture_output=True, text=True).stderr


class OwnCode(Case):
    def test_a_run_has_the_same_numbers_in_any_company(self):
        fit = "def fit(module, data, context):\n data.tensors[0].add_(context.rng.random())\n" \
              " module.bias.data[0] += (logged() + draw() + data.tensors[0].mean()) / 99"
        for number in range(3 * laws.EXAMPLES):
            text = "\n".join([laws.COUNTERS[number % len(laws.COUNTERS)],
                              laws.GENERATORS[number % len(laws.GENERATORS)], laws.INTERRUPT, fit])
            workload = {"kind": "fltrain", "model": own(laws.defined(text, number % 2)["fit"]), "rounds": 2}
            with self.subTest(text):
                laws.check_company(self, {"validators": 4, "replications": 2, "workload": workload}, number, "loss")

    def test_only_unchanged_code_is_reused(self):
        script = laws.PROJECT["main.py"].partition("synod.run")[0] + SUM_AS_LOSS
        laws.check_identity(self, {**laws.PROJECT, "main.py": script}, "loss", 1)

    def test_only_an_unchanged_module_is_reused_and_the_model_comes_back_elsewhere(self):
        start()
        self.assertNotIn("Error", start(comment="# a comment\n"))
        for place in PLACES:
            self.assertIn("force=True", start(place).partition("synod.program.Error")[2], place)
        self.assertIn("data[:20 * n]", next(Path("out/r-inputs").glob("*.source.txt")).read_text())
        os.mkdir("elsewhere")
        lines = subprocess.run([PYTHON, "-c", OPEN, "../out/r.h5", "../test.pt"], cwd="elsewhere", text=True,
                               stdout=subprocess.PIPE, stderr=subprocess.STDOUT).stdout
        self.assertRegex(lines, r"(?s)allow_external=True.*was repeated.*True\n")
        synod.call("pack", "out/r.h5", output="elsewhere/r.zip")
        os.rename("out", "gone")
        verified = subprocess.run([os.environ["SYNOD"], "verify", "r.zip", "--allow-external"], cwd="elsewhere",
                                  capture_output=True, text=True, env={**os.environ, "SYNOD_PYTHON": PYTHON})
        self.assertIn("r.h5: reproduced", verified.stdout)


class Returned(Case):
    def test_it_has_the_running_statistics_of_its_test(self):
        net = nn.Sequential(nn.Linear(5, 4), nn.BatchNorm1d(4, momentum=.01), nn.Linear(4, 2))
        for keys in {}, {"stop.items": 3, "workload.quorum": 3}, {"workload.evaluate_every": 2}:
            result = train(synod.torch_model(net, X, Y), set=keys)
            rows = result.test_rows()
            self.assertAlmostEqual(F.cross_entropy(result.model()(X[rows]), Y[rows]).item(), result.runs["loss"][0], 6)

    def test_each_node_has_its_own_under_exchange(self):
        net = nn.Sequential(nn.BatchNorm1d(5), nn.Linear(5, 2))
        for fit in None, descend:
            result = train(own(fit, net), protocol="exchange", network={"topology": "ring"})
            self.assertIn("that of validator 0", said(result.model)[1])
            self.assertAlmostEqual(numpy.mean([accuracy_of(result.model(node=node), TEST) for node in range(4)]),
                                   result.runs["accuracy"][0], 12)

    def test_a_module_of_the_user_needs_no_stored_code(self):
        wanted, net = train(own(), output="r.h5").model(), nn.Linear(5, 2)
        os.rename("r-inputs", "gone")
        self.assertIs(synod.open("r.h5").model(into=net), net)
        self.assertEqual(distance(net, wanted), 0)
        self.assertRaisesRegex(ValueError, "12 weights", synod.open("r.h5").model, into=nn.Linear(5, 3))

    def test_a_note_says_that_it_takes_standardised_features(self):
        numpy.savetxt("rows.csv", torch.column_stack([X, Y]), "%g", ",", header="a,b,c,d,e,label", comments="")
        for choice in "on", "off":
            result = train(synod.torch_model(nn.Linear(5, 2)), {"data": "rows.csv", "standardise": choice})
            self.assertEqual("standardised" in said(result.model)[1], choice == "on")

    def test_it_can_train_on(self):
        class Net(nn.Linear):
            def forward(self, x):
                return super().forward(x) * 2

        first = train(own(net=Net(5, 2)), {"rounds": 1})
        self.assertLess(train(own(net=first.model())).runs["loss"][0], first.runs["loss"][0])


if __name__ == "__main__":
    torch.set_num_threads(1)
    torch.optim.SGD(nn.Linear(1, 1).parameters(), 1)  # its first call imports much, which the forks then have
    with forked_server():
        main()
