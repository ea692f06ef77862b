#!/usr/bin/env python3
"""Buffered rounds give the loss of a model that knows nothing of synod: test_buffer.py [CASES [FIRST]]

The model follows the rules in test_gradients.py, with fixed times for ordering a gradient, settling a round and
delivering a model. A case counts only if 27 combinations of these times give the same rounds, so that no protocol can
matter. Node 0 leads, and is too slow to train.
"""
import csv
import heapq
import itertools
import json
import math
import os
import random
import statistics
import subprocess
import sys
import tempfile

TEST_ROWS = [(0, 1), (2, 5)]
EXAMPLE = {"compute": [1e6, 1, 1.001, 1.002, 1.003, 2.5, 4.3], "quorum": 3, "staleness": 1000, "rounds": 8,
           "power": 0, "aggregator": "mean", "attackers": [], "delay": 5, "seed": 1, "momentum": 0, "clip": 1e9}
# These were computed with fractions, by another program.
KNOWN_LOSSES = [({}, 0.9101497), ({"power": 1}, 0.02179504), ({"attackers": [1]}, 0.1106259),
                ({"attackers": [1], "aggregator": "median"}, 0.02590329),
                ({"compute": [1] * 7, "quorum": 7}, 0.002630331)]


def rows_of(k):
    return [(x, 2 * x + 1 + (k * k + 3 * x * k + x) % 5 - 2) for x in (k % 3 - 1, k % 4 + 1)]


def schedule(case, order_s, settle_s, deliver_s):
    """Returns the gradients of each round: the node, and the versions that it has trained on up to this gradient."""
    n, events, rounds, waiting = len(case["compute"]), [(0, "model", 0, 0)], [], {}
    number, known, is_settling, begun, is_busy = 0, 0, False, [[] for _ in range(n)], [False] * n
    awaits_fresh = case["staleness"] == "auto"
    age_max = 2 if awaits_fresh else case["staleness"]
    while number < case["rounds"]:
        now, kind, node, version = heapq.heappop(events)
        if kind == "model":
            known = version
        elif kind == "computed":
            is_busy[node] = False
            heapq.heappush(events, (now + order_s, "ordered", node, version))
        elif kind == "ordered":
            if number + is_settling - version <= age_max:
                waiting[node] = version
        else:
            number, is_settling = number + 1, False
            heapq.heappush(events, (now + deliver_s, "model", 0, number))
            waiting = {k: v for k, v in waiting.items() if number - v <= age_max}
        for k in range(n):
            if not is_busy[k] and known not in begun[k]:
                is_busy[k] = True
                begun[k].append(known)
                heapq.heappush(events, (now + case["compute"][k], "computed", k, known))
        n_counting = sum(v == number or not awaits_fresh for v in waiting.values())
        if not is_settling and n_counting >= case["quorum"] and number < case["rounds"]:
            taken = {k: waiting.pop(k) for k in list(waiting)[:None if awaits_fresh else case["quorum"]]}
            rounds.append({k: begun[k][:begun[k].index(version) + 1] for k, version in taken.items()})
            is_settling = True
            heapq.heappush(events, (now + settle_s, "closed", 0, 0))
    return rounds


def only_schedule(case):
    times = itertools.product([.005, .02, .045], [.005, .02, .045], [0, .005, .015])
    first, *others = [schedule(case, *three) for three in times]
    return first if all(other == first for other in others) else None


def sent_by(case, k, models):
    """The running mean of the node's gradients on these models."""
    mean = [0.0, 0.0]
    for slope, intercept in models:
        errors = [(slope * x + intercept - y, x) for x, y in rows_of(k)]
        gradient = [sum(e * x for e, x in errors) / 2, sum(e for e, _ in errors) / 2]
        mean = [case["momentum"] * old + (1 - case["momentum"]) * new for old, new in zip(mean, gradient)]
    return [-2 * value for value in mean] if k in case["attackers"] else mean


def final_loss(case, rounds):
    models = [(0.0, 0.0)]
    combine = statistics.fmean if case["aggregator"] == "mean" else statistics.median
    for number, taken in enumerate(rounds):
        gradients = []
        for k, versions in taken.items():
            weight = (1 + number - versions[-1]) ** -case["power"]
            gradient = [weight * value for value in sent_by(case, k, [models[version] for version in versions])]
            gradients.append([value / max(1, math.hypot(*gradient) / case["clip"]) for value in gradient])
        models.append([w - .1 * combine(column) for w, column in zip(models[-1], zip(*gradients))])
    return statistics.fmean((models[-1][0] * x + models[-1][1] - y) ** 2 / 2 for x, y in TEST_ROWS)


def simulated_losses(case):
    n = len(case["compute"])
    with open("rows.csv", "w") as file:
        file.write("node,x,y\n" + "".join(f"{k},{x},{y}\n" for k in range(n) for x, y in rows_of(k)))
    with open("test.csv", "w") as file:
        file.write("node,x,y\n" + "".join(f"0,{x},{y}\n" for x, y in TEST_ROWS))
    workload = {"kind": "fltrain", "model": "linear", "optimiser": "sgd", "rate": .1, "minibatch": 0,
                "data": "rows.csv", "test_data": "test.csv", "shards_by": "node", "standardise": False,
                "store": {"availability": 1}, "compute": [f"{s} s" for s in case["compute"]],
                "stale_power": case["power"], "worker_momentum": case["momentum"],
                **{key: case[key] for key in ("quorum", "staleness", "rounds", "clip")}}
    attacks = [{"kind": "sign-flip", "nodes": case["attackers"], "factor": 2}] if case["attackers"] else []
    with open("s.yaml", "w") as file:
        json.dump({"validators": n, "seed": case["seed"], "network": {"latency": f"{case['delay']} ms"},
                   "workload": workload, "aggregator": case["aggregator"], "attacks": attacks, "protocol": "pbft",
                   "sweep": {"protocol": ["pbft", "raft", "central"]}}, file)
    done = subprocess.run([os.environ["SYNOD"], "run", "s.yaml", "-q", "-j1", "--force", "--strict", "-o", "s.h5"],
                          capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"{case}\n{done.stderr}"
    shown = subprocess.check_output([os.environ["SYNOD"], "show", "s.h5", "--csv"], text=True)
    return [float(run["loss"]) for run in csv.DictReader(shown.splitlines())]


def check(case, loss):
    losses = simulated_losses(case)
    assert len(losses) == 3, case
    assert all(math.isclose(own, loss, rel_tol=1e-5, abs_tol=1e-7) for own in losses), f"{case}: {losses}, not {loss}"


def draw(rng):
    """Nodes of nearly equal speed finish while a round is being settled."""
    n, speeds = rng.randint(5, 13), [round(rng.uniform(1, 5), 2) for _ in range(rng.randint(1, 4))]
    return {"compute": [1e6] + [round(rng.choice(speeds) + k / 1000, 3) for k in rng.sample(range(n), n - 1)],
            "quorum": rng.randint(1, n - 2), "staleness": rng.choice([0, 1, 2, 3, 1000, "auto", "auto", "auto"]),
            "rounds": rng.randint(4, 10),
            "power": rng.choice([0, .5, 2]), "aggregator": rng.choice(["mean", "median"]), "delay": rng.randint(5, 10),
            "attackers": rng.sample(range(1, n), rng.choice([0, 1])), "seed": rng.randrange(10**6),
            "momentum": rng.choice([0, 0, .5]), "clip": rng.choice([1e9, 1e9, 2])}


if __name__ == "__main__":
    n_cases = int(sys.argv[1]) if len(sys.argv) > 1 else 500
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        for changes, known_loss in KNOWN_LOSSES:
            example = {**EXAMPLE, **changes}
            assert math.isclose(final_loss(example, only_schedule(example)), known_loss, rel_tol=1e-6), changes
            check(example, known_loss)
        for seed in range(first, first + n_cases):
            rng = random.Random(seed)
            while (rounds := only_schedule(drawn := draw(rng))) is None:
                pass
            check(drawn, final_loss(drawn, rounds))
    print(f"The five known losses and those of {n_cases} drawn trainings are met under pbft, raft and central.")
