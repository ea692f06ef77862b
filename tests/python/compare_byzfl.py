#!/usr/bin/env python3
"""compare_byzfl.py CHECKOUT trains with ByzFL's aggregators and attacks, in synod and in a plain loop of PyTorch."""
import copy
import importlib
import json
import sys
import tempfile
import warnings

import numpy
import torch

import synod

sys.path.insert(0, sys.argv[1])
byzfl = importlib.import_module("byzfl")
N, F, ROUNDS, RATE, REPLICATIONS = 7, 2, 8, .5, 3
torch.manual_seed(0)
X = torch.randn(140, 4).double()
Y = X[:, :3].argmax(1)
NET = torch.nn.Linear(4, 3).double()


def run(aggregator, attack, module=NET):
    model = synod.torch_model(module, X, Y)
    return synod.run({"validators": N, "protocol": "central", "replications": REPLICATIONS, "stop": {"items": ROUNDS},
                      "workload": {"kind": "fltrain", "data": "program", "model": model, "server": "plain",
                                   "quorum": "n", "rate": RATE, "optimiser": "sgd", "evaluate_every": ROUNDS},
                      "aggregator": aggregator, "attacks": attack}, jobs=1).runs["loss"]


def drawn_rows():
    """For each replication, the rows of each gradient and the test rows, as a module sees them."""
    with tempfile.NamedTemporaryFile("r") as log:
        path = log.name

        class Logging(torch.nn.Linear):
            def forward(self, x):
                with open(path, "a") as file:
                    print(json.dumps([self.training, torch.cdist(x, X).argmin(1).tolist()]), file=file)
                return super().forward(x)

        run("mean", [], Logging(4, 3).double())
        calls = [json.loads(line) for line in log]
    n = len(calls) // REPLICATIONS
    return [([rows for trains, rows in calls[at:at + n] if trains],
             next(rows for trains, rows in calls[at:at + n] if not trains)) for at in range(0, len(calls), n)]


def plain_loop(aggregator, attack, batches, test):
    net, aggregator, attack, batches = *copy.deepcopy((NET, aggregator, attack)), iter(batches)

    def loss(rows):
        return torch.nn.functional.cross_entropy(net(X[rows]), Y[rows])

    flat = torch.nn.utils.parameters_to_vector
    for _ in range(ROUNDS):  # gradients travel in single precision
        rows = torch.stack([flat(torch.autograd.grad(loss(next(batches)), net.parameters())) for _ in range(N)])
        rows = rows.float().double().numpy()
        rows[-F:] = attack(rows[:-F].copy()).astype("f4")
        torch.nn.utils.vector_to_parameters(flat(net.parameters()) - RATE * torch.tensor(aggregator(rows)),
                                            net.parameters())
    return loss(test).item()


def before_median(transform):
    return lambda rows: byzfl.Median()(transform(rows))


rules = {name: getattr(byzfl, name)() for name in ("Average", "Median", "GeometricMedian")}
rules |= {name: getattr(byzfl, name)(F) for name in ("TrMean", "Krum", "MultiKrum", "MDA", "MoNNA", "Meamed")}
rules |= {"CenteredClipping": byzfl.CenteredClipping(tau=.1), "NNM": before_median(byzfl.NNM(F)),
          "ARC": before_median(byzfl.ARC(F)), "Clipping": before_median(byzfl.Clipping(.3))}
cases = {name: (rule, byzfl.ALittleIsEnough()) for name, rule in rules.items()}
cases |= {name: (byzfl.TrMean(F), getattr(byzfl, name)()) for name in (
    "SignFlipping", "InnerProductManipulation", "Optimal_InnerProductManipulation", "Optimal_ALittleIsEnough", "Mimic")}
warnings.simplefilter("default", synod.Note)
replications = drawn_rows()
for name in sys.argv[2:] or cases:
    rule, attack = cases[name]
    ours = run(synod.rule(rule, order="sender"), [synod.rule(attack, nodes=list(range(N - F, N)))])
    plain = [plain_loop(rule, attack, *rows) for rows in replications]
    print(f"{name:34}", numpy.round(plain, 4), f"largest difference {abs(ours - plain).max():.1g}", flush=True)
    numpy.testing.assert_allclose(ours, plain, rtol=1e-6)
