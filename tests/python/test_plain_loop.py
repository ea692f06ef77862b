#!/usr/bin/env python3
"""The law that `torch_model` means what a plain loop in PyTorch means: `./dev torch`.

Each example draws a module, a kind of labels, a loss, a partition, a local optimiser and an attack. The loss, the
accuracy and the final weights must be those of plain_loop.py. EXAMPLES multiplies the 25 examples, and FIRST is the
number of the first one.
"""
import os
import random

from common import Case, main, synod
from forked_server import forked_server
from plain_loop import distance, federate

import numpy
import torch
from torch import nn
from torch.nn import functional as F
from torch.utils.data import DataLoader, Dataset, Subset, SubsetRandomSampler, TensorDataset

N_ROWS, N_TRAINING, N_FEATURES, RATE, TOLERANCE = 100, 80, 6, .1, 1e-5
# Each kind has the number of outputs, its labels as a function of three scores, and losses that go with them. The first
# is the default loss, if the kind has one.
LABELS = {
    "classes": (3, lambda s: s.argmax(1), [F.cross_entropy, nn.CrossEntropyLoss(label_smoothing=.1)]),
    "softmax": (3, lambda s: s.argmax(1), [lambda o, y: F.nll_loss(o.log(), y)]),
    "column": (3, lambda s: s.argmax(1, True), [lambda o, y: F.cross_entropy(o, y.squeeze(1))]),
    "float classes": (3, lambda s: s.argmax(1).to(s.dtype), [lambda o, y: F.cross_entropy(o, y.long())]),
    "one-hot": (3, lambda s: F.one_hot(s.argmax(1)).to(s.dtype), [F.cross_entropy]),
    "binary": (1, lambda s: (s[:, 0] > .5).long(),
               [lambda o, y: F.binary_cross_entropy_with_logits(o[:, 0], y.to(o.dtype))]),
    "sigmoid": (1, lambda s: (s[:, 0] > .5).long(), [lambda o, y: F.binary_cross_entropy(o[:, 0], y.to(o.dtype))]),
    "floats": (1, lambda s: (s[:, :1] > .5).to(s.dtype), [None, nn.BCEWithLogitsLoss()]),
    "signs": (1, lambda s: (s[:, 0] - .5).sign(), [None, lambda o, y: F.softplus(-y * o.squeeze(1)).mean()]),
    "numbers": (1, lambda s: s[:, 0], [lambda o, y: F.mse_loss(o[:, 0], y), lambda o, y: F.huber_loss(o, y[:, None])]),
    "counts": (1, lambda s: (2 * s[:, 0]).abs().long(), [lambda o, y: F.mse_loss(o, y.to(o.dtype).unsqueeze(1))]),
    "vectors": (3, lambda s: s, [F.mse_loss, lambda o, y: (o - y).square().sum(-1).mean()]),
    "tokens": (6, lambda s: (s > 0).long()[:, :2] + (s[:, 2:] > 0),
               [lambda o, y: F.cross_entropy(o.flatten(0, 1), y.flatten())]),
}
ENDS = {"softmax": lambda: nn.Softmax(1), "sigmoid": nn.Sigmoid, "tokens": lambda: nn.Unflatten(1, (2, 3))}
OPTIMISERS = {"sgd": lambda p: torch.optim.SGD(p, RATE), "momentum": lambda p: torch.optim.SGD(p, RATE, .9, 0, .01),
              "adam": lambda p: torch.optim.Adam(p, .02, eps=1e-3)}


class Sparse(nn.Module):
    """It leaves an auxiliary loss."""

    def forward(self, x):
        self.cost = x.square().mean()
        return x.tanh()


def frozen_norm():
    layer = nn.BatchNorm1d(N_FEATURES).requires_grad_(False).eval()
    layer.running_var.fill_(3)
    return layer


BODIES = {"plain": lambda: [], "tanh": lambda: [nn.Linear(6, 6), nn.Tanh()],
          "convolution": lambda: [nn.Unflatten(1, (1, 6)), nn.Conv1d(1, 2, 4), nn.Flatten()],
          "frozen": lambda: [nn.Linear(6, 6).requires_grad_(False), nn.Dropout().eval()],
          "frozen norm": lambda: [frozen_norm()], "norm": lambda: [nn.BatchNorm1d(6)],
          "weight norm": lambda: [nn.utils.parametrizations.weight_norm(nn.Linear(6, 6))],
          "spectral norm": lambda: [nn.utils.parametrizations.spectral_norm(nn.Linear(6, 6))],
          "old spectral norm": lambda: [nn.utils.spectral_norm(nn.Linear(6, 6))],
          "auxiliary": lambda: [nn.Linear(6, 6), Sparse()], "dropout": lambda: [nn.Dropout(.3)]}
ONLY_WITH_FIT = "dropout", "spectral norm", "old spectral norm"  # without it, they depend on the order of the clients


class Items(Dataset):
    def __init__(self, x, y, as_dict):
        self.x, self.y, self.as_dict = x.numpy(), y, as_dict

    def __len__(self):
        return len(self.x)

    def __getitem__(self, at):
        label = self.y[at].item() if self.y.ndim == 1 and not self.y.is_floating_point() else self.y[at]
        return {"label": label, "image": self.x[at]} if self.as_dict else (self.x[at], label)


class Example:
    """Two examples with the same number are equal, and share no module and no data."""

    def __init__(self, number):
        draw = random.Random(number)
        torch.manual_seed(number)
        self.kind = list(LABELS)[number % len(LABELS)]
        n_outputs, labels, losses = LABELS[self.kind]
        self.local = draw.choice([None, None, *OPTIMISERS])
        self.body = draw.choice([name for name in BODIES if self.local or name not in ONLY_WITH_FIT])
        self.dtype = draw.choice([torch.float32, torch.float64])
        end = [ENDS[self.kind]()] if self.kind in ENDS else []
        self.net = nn.Sequential(*BODIES[self.body](), nn.Linear(N_FEATURES, n_outputs), *end).to(self.dtype)
        self.x = torch.randn(N_ROWS, N_FEATURES, dtype=self.dtype)
        self.y = labels(self.x[:, :3] + .3 * torch.randn(N_ROWS, 3, dtype=self.dtype))
        base, self.penalty = draw.choice([one for one in losses if one]), draw.choice([0, 0, .05])
        self.has_default = base is losses[0] and not self.penalty and self.body != "auxiliary" and draw.random() < .8
        self.loss = self.loss_for(self.net, base, self.penalty)
        self.n_clients, self.steps, self.rounds = draw.randint(3, 5), draw.randint(1, 3), draw.randint(2, 4)
        cuts = sorted(draw.sample(range(4, N_TRAINING, 4), self.n_clients - 1))
        self.lists = [sorted(one.tolist()) for one in torch.randperm(N_TRAINING).tensor_split(cuts)]
        self.data = draw.choice(["lists", "owners", "dataset", "subsets", "items", "dicts", "loaders", "samplers"])
        self.how, self.keeps = draw.choice(["equal", "rows", "median"]), draw.random() < .5
        on_labels = [] if self.kind in ("vectors", "tokens") else ["label-flip", "label-flip", "backdoor"]
        self.attack = draw.choice([None, None, "sign-flip", "gradient", *on_labels])
        self.attacker = draw.randrange(self.n_clients)
        self.protocol = draw.choice(["pbft", "raft", "hotstuff"])
        self.is_stored = draw.random() < .8

    def __str__(self):
        names = "kind body dtype penalty has_default local data how attack".split()
        return ", ".join(f"{name}: {getattr(self, name)}" for name in names)

    @staticmethod
    def loss_for(net, base, penalty):
        def loss(outputs, labels):
            costs = sum(layer.cost for layer in net if isinstance(layer, Sparse))
            return base(outputs, labels) + costs + penalty * sum(part.square().sum() for part in net.parameters())
        return loss

    def fit_function(self):
        loss, optimiser_for, keeps, dtype = self.loss, OPTIMISERS[self.local], self.keeps, self.dtype

        def fit(module, data, context):
            memory = context.memory if keeps else {}
            optimiser = memory.setdefault("optimiser", optimiser_for(module.parameters()))
            for batch in data if isinstance(data, DataLoader) else DataLoader(data, 4, shuffle=True):
                x, y = (batch["image"], batch["label"]) if isinstance(batch, dict) else batch
                optimiser.zero_grad()
                loss(module(x), y.to(dtype) if y.is_floating_point() else y).backward()
                optimiser.step()
        return fit

    def loader(self, dataset, rows):
        if self.data == "samplers":
            return DataLoader(dataset, 4, sampler=SubsetRandomSampler(rows))
        return DataLoader(Subset(dataset, rows), 4, shuffle=True)

    def workload(self):
        """The model, and the keys that go with it."""
        x, y, whole = self.x, self.y, TensorDataset(self.x, self.y)
        loss = None if self.has_default else self.loss
        more = {"fit": self.fit_function()} if self.local else {}
        keys = {} if self.local else {"optimiser": "sgd", "rate": RATE, "minibatch": 0, "local_steps": self.steps}
        if self.data == "lists":
            return {**keys, "model": synod.torch_model(self.net, x, y, loss, **more), "shards": self.lists,
                    "test": "last", "data": "program"}
        test = x[N_TRAINING:], y[N_TRAINING:]
        if self.data == "owners":
            owners = [next(at for at, rows in enumerate(self.lists) if row in rows) for row in range(N_TRAINING)]
            given = {"x": x[:N_TRAINING].numpy(), "y": y[:N_TRAINING].numpy(), "clients": numpy.array(owners)}
        elif self.data == "dataset":
            given, test = {"x": whole, "clients": dict(enumerate(self.lists))}, range(N_TRAINING, N_ROWS)
        elif self.data in ("items", "dicts"):
            given = {"x": [Items(x[rows], y[rows], self.data == "dicts") for rows in self.lists]}
        else:
            given = {"x": [(Subset if self.data == "subsets" else self.loader)(whole, rows) for rows in self.lists]}
        return {**keys, "model": synod.torch_model(self.net, loss=loss, test=test, **given, **more)}

    def simulate(self):
        own = {"sign-flip": {"factor": 2}, "gradient": {"epsilon": .3},
               "backdoor": {"share": 1, "feature": 5, "trigger": 2, "target": 1}}.get(self.attack, {})
        return synod.run({
            "validators": self.n_clients, "protocol": self.protocol, "record": ["weights"] * self.is_stored,
            "aggregator": "median" if self.how == "median" else "mean",
            "attacks": [{"kind": self.attack, "nodes": [self.attacker], **own}] if self.attack else [],
            "workload": {"kind": "fltrain", "rounds": self.rounds, "quorum": "n", **self.workload(),
                         **({"weights": "rows"} if self.how == "rows" else {})}}, jobs=1)

    def flipped(self, y):
        if self.kind in ("numbers", "counts"):
            return 2 * y.to(self.dtype).mean() - y
        return y.flip(1) if self.kind == "one-hot" else -y if self.kind == "signs" else self.y.max() - y

    def rows_of(self, client):
        """All rows, as this client sees them after the attacks."""
        x, y, rows = self.x.clone(), self.y.clone(), self.lists[client]
        attack = self.attack if client == self.attacker else None
        if attack == "label-flip":
            y = y.to(self.flipped(y).dtype)
            y[rows] = self.flipped(y[rows])
        if attack == "backdoor":
            x[:, 5] = 2
            y[:] = torch.tensor([0, 1, 0]) if self.kind == "one-hot" else 1
        if attack == "gradient":
            own = x[rows].requires_grad_()
            x[rows] += .3 * torch.autograd.grad(self.loss(self.net(own), y[rows]), own)[0].sign()
        return x, y

    def truth(self, seed):
        net, kept, optimisers = self.net, [layer for layer in self.net if not layer.training], {}

        def set_training():
            net.train()
            for layer in kept:
                layer.eval()

        def step(optimiser, x, y):
            optimiser.zero_grad()
            self.loss(net(x), y).backward()
            optimiser.step()

        def train(client, round_):
            rows = self.lists[client]
            if self.local is None:
                set_training()
                for _ in range(self.steps):
                    step(OPTIMISERS["sgd"](net.parameters()), *(one[rows] for one in self.rows_of(client)))
                return
            net.eval()
            batches = self.loader(TensorDataset(*self.rows_of(client)), rows)
            set_training()
            if client not in optimisers or not self.keeps:
                optimisers[client] = OPTIMISERS[self.local](net.parameters())
            for batch in batches:
                step(optimisers[client], *batch)

        names = [name for name, part in net.named_parameters() if part.requires_grad]
        if self.local and self.body != "frozen norm":
            names += [name for name, part in net.named_buffers() if part.is_floating_point()]
        return federate(net, names, train, list(map(len, self.lists)), self.rounds, seed, self.how,
                        {self.attacker: -2} if self.attack == "sign-flip" else {})

    def accuracy(self, net):
        outputs, y = net(self.x[N_TRAINING:]), self.y[N_TRAINING:]
        if self.kind in ("numbers", "counts", "vectors"):
            return numpy.nan
        if outputs.shape[-1] == 1:
            return ((outputs[:, 0] > (.5 if self.kind == "sigmoid" else 0)) == (y.flatten() > 0)).double().mean().item()
        truth = y.argmax(1) if self.kind == "one-hot" else y
        return (outputs.argmax(-1).flatten() == truth.flatten()).double().mean().item()


class Law(Case):
    def test_a_run_equals_the_plain_loop(self):
        first, distances = int(os.environ.get("FIRST", 0)), [0]
        for number in range(first, first + 25 * int(os.environ.get("EXAMPLES", 1))):
            with self.subTest(f"example {number}, {Example(number)}"):
                result, plain = Example(number).simulate(), Example(number)
                truth = plain.truth(int(result.runs["seed"][0]))
                loss = plain.loss(truth(plain.x[N_TRAINING:]), plain.y[N_TRAINING:]).item()
                numpy.testing.assert_allclose(result.runs["loss"][0], loss, 10 * TOLERANCE)
                numpy.testing.assert_allclose(result.runs["accuracy"][0], plain.accuracy(truth), 1e-12)
                returned = result.model()
                distances.append(distance(returned, truth))
                self.assertLess(distances[-1], TOLERANCE)
                numpy.testing.assert_allclose(plain.accuracy(returned), result.runs["accuracy"][0], 1e-12)
        print(f"The largest relative distance of {len(distances) - 1} models is {max(distances):.2g}.")

    def test_a_late_update_joins_the_round_that_is_open(self):
        """By default, a round waits for three nodes. The fourth ends its work after 1.7 s and after 3.4 s."""
        torch.manual_seed(0)
        net, x = nn.Linear(N_FEATURES, 3).double(), torch.randn(N_ROWS, N_FEATURES, dtype=torch.float64)
        y, lists = x[:, :3].argmax(1), [list(range(first, first + 20)) for first in range(0, N_TRAINING, 20)]
        result = synod.run({
            "validators": 4, "protocol": "pbft", "aggregator": "mean", "network": {"latency": "1 ms"},
            "workload": {"kind": "fltrain", "rounds": 4, "model": synod.torch_model(net, x, y), "shards": lists,
                         "test": "last", "data": "program", "optimiser": "sgd", "rate": RATE, "minibatch": 0,
                         "compute": ["1 s", "1 s", "1 s", "1.7 s"], "store": {"availability": 1}}}, jobs=1)
        gradients = []
        for number, late in enumerate([[], [0], [], [1]]):
            losses = [F.cross_entropy(net(x[rows]), y[rows]) for rows in lists]
            gradients.append([torch.autograd.grad(loss, list(net.parameters())) for loss in losses])
            taken = gradients[number][:3] + [gradients[version][3] for version in late]
            with torch.no_grad():
                for part, own in zip(net.parameters(), zip(*taken)):
                    part -= RATE * torch.stack(own).mean(0)
        self.assertLess(distance(result.model(), net), TOLERANCE)
        self.assertAlmostEqual(result.runs["gradient_age_mean"][0], (1 + 2) / 14)

    def test_synod_s_own_partition_equals_a_central_training(self):
        """Four equal shards and one full batch for each make a step on all rows, whatever the partition is."""
        for number in range(len(LABELS) * int(os.environ.get("EXAMPLES", 1))):
            twins = Example(number), Example(number)
            if twins[0].body in ("norm", *ONLY_WITH_FIT):
                continue
            for one in twins:
                one.local, one.attack, one.how, one.steps, one.lists = None, None, "equal", 1, [list(range(N_TRAINING))]
            given, plain = twins
            with self.subTest(f"example {number}, {given}"):
                model = synod.torch_model(given.net, given.x, given.y, None if given.has_default else given.loss)
                runs = synod.run({"validators": 4, "protocol": "pbft", "aggregator": "mean", "workload": {
                    "kind": "fltrain", "data": "program", "model": model, "quorum": "n", "rounds": given.rounds,
                    "optimiser": "sgd", "rate": RATE, "minibatch": 0, "test": "last"}}, jobs=1).runs
                truth = plain.truth(0)
                loss = plain.loss(truth(plain.x[N_TRAINING:]), plain.y[N_TRAINING:]).item()
                numpy.testing.assert_allclose(runs["loss"][0], loss, 10 * TOLERANCE)
                numpy.testing.assert_allclose(runs["accuracy"][0], plain.accuracy(truth), 1e-12)


if __name__ == "__main__":
    torch.set_num_threads(1)
    torch.optim.SGD(nn.Linear(1, 1).parameters(), 1)  # its first call imports much, which the forks then have
    with forked_server():
        main()
