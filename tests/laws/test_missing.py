#!/usr/bin/env python3
"""Robust aggregators keep their defence if reports are missing: test_missing.py [N [FIRST]]

A case has f attackers with huge values, where f is the aggregator's automatic value. It removes the reports of up
to f honest validators through crashes, slow links or partitions, and may lose messages at random. As long as 2f + 1
reports remain, or 2f + 1 buckets of them, each decision lies within the range of the honest reports. Without a
scorer, no such item is undecided.
"""
import json
import math
import random
import sys
from collections import Counter, defaultdict

from studies import Study, cases

# The reports that each paper requires for f attackers are a f + b.
BOUNDS = {"median": (2, 1), "trimmed-mean": (2, 1), "krum": (2, 3), "multi-krum": (2, 3), "bulyan": (4, 3)}
PROTOCOLS = ["pbft", "pbft", "raft", "none", "central", "tendermint", "hotstuff", "qbft", "bullshark"]
N_ITEMS = 8
BUCKET = 2
HUGE = [1e6, 1e12, 1e30]  # the last one overflows the squares of floats
ROUNDING = 1e-6  # of a mean of floats


def n_rows(n_reports, before):
    return math.ceil(n_reports / BUCKET) if before == "bucketing" else n_reports


def automatic_f(kind, n, before):
    a, b = BOUNDS[kind]
    return min((n - 1) // 3, (n_rows(n, before) - b) // a)


def draw_attacks(rng, attackers, may_cancel):
    """Identical values, or a huge value of each attacker's own. Opposite values would cancel in a bucket."""
    size = rng.choice(HUGE)
    if rng.random() < 0.6:
        offset = rng.choice([size, -size])
        return [{"kind": "targeted", "nodes": attackers, "threshold": -size, "factor": 0, "offset": offset}]
    signs = [1] if may_cancel else [1, -1]
    return [{"kind": "inflation", "nodes": [node], "offset": size * rng.uniform(1, 2) * rng.choice(signs)}
            for node in attackers]


def draw_faults(rng, victims):
    faults = []
    for node in victims:
        begin = {"from": f"{rng.choice([0, 0, rng.randint(1, 400)])} ms"}
        faults.append(rng.choice([{"kind": "crash", "nodes": [node], **begin},
                                  {"kind": "isolate", "nodes": [node], **begin},
                                  {"kind": "slow-link", "from_nodes": [node], "delay": "700 ms", **begin}]))
    if not victims or rng.random() < 0.3:
        faults.append({"kind": "loss", "probability": rng.choice([0.02, 0.05])})
    return faults


def decide_readings(rng, scenario, honest, dims):
    """Yields the number of reports, the honest values and the decision, for each component of each item."""
    n = scenario["validators"]
    rows = [[round(rng.gauss(100, 10), 3) for _ in range(n)] for _ in range(N_ITEMS * dims)]
    cells = [list(row) for row in rows]
    if dims > 1 and rng.random() < 0.5:
        cells[-1][honest[0]] = ""  # a gap makes some rules work on each component by itself
    scenario["workload"].update(kind="readings", data="t.csv", **({"vector": dims} if dims > 1 else {}))
    table = [[f"s{i}" for i in range(n)], *cells]
    study = Study({**scenario, "record": ["decisions", "readings"]}, {"t.csv": table})
    n_reports = {row["item"]: row["predictions"] for row in study.table("decisions")}
    for index, row in enumerate(study.table("readings")):
        if "" not in cells[index]:
            yield n_reports.get(index // dims, 0), [rows[index][i] for i in honest], row["decision"]


def decide_training(rng, scenario, honest):
    scenario["workload"].update(kind="fltrain", data="synthetic", rows=200, features=2, classes=2, rounds=N_ITEMS,
                                patience=2, precision=rng.choice(["single", "double"]))
    study = Study({**scenario, "record": ["gradients"]})
    values = defaultdict(dict)
    for row in study.table("gradients"):
        values[row["round"], row["place"]][row["node"]] = row["value"]
    for by_node in values.values():
        decision = by_node.pop(-1, math.nan)
        if any(node in by_node for node in honest):
            yield len(by_node), [by_node[node] for node in honest if node in by_node], decision


def try_case(case):
    rng = random.Random(case)
    kind = list(BOUNDS)[case % len(BOUNDS)]
    before = rng.choice(["none"] * 4 + ["nnm", "bucketing"])
    n = rng.choice([n for n in range(4, 20) if automatic_f(kind, n, before) > 0][:9])
    f = automatic_f(kind, n, before)
    attackers = sorted(rng.sample(range(n), f))
    honest = [i for i in range(n) if i not in attackers]
    protocol = rng.choice(PROTOCOLS)
    victims = rng.sample([i for i in honest if i > 0 or protocol != "central"], rng.choice([f, f, rng.randint(0, f)]))
    scorer = rng.choice(["none"] * 5 + ["mad", "z-score", "iqr"])
    quorum = n - f if before != "bucketing" and rng.random() < 0.25 else "auto"
    scenario = {"seed": case, "validators": n, "protocol": protocol, "scorer": scorer, "workload": {"quorum": quorum},
                "aggregator": {"kind": kind, "before": before},
                "network": {"latency": {"kind": "lognormal", "median": "20 ms", "sigma": 0.25}},
                "attacks": draw_attacks(rng, attackers, before == "bucketing"), "faults": draw_faults(rng, victims)}
    dims = rng.choice([1, 3, None])
    decisions = decide_readings(rng, scenario, honest, dims) if dims else decide_training(rng, scenario, honest)
    counts = Counter()
    for n_reports, values, decision in decisions:
        if n_rows(n_reports, before) < 2 * f + 1:
            continue
        slack = ROUNDING * max(map(abs, values))
        counts["checked"] += 1
        counts["incomplete"] += n_reports < n
        counts["outside"] += decision < min(values) - slack or decision > max(values) + slack
        counts["undecided"] += math.isnan(decision) and scorer == "none"
    if counts["outside"] or counts["undecided"]:
        counts["failed"] = 1
        print(f"case {case}: {dict(counts)}\n{json.dumps(scenario)}", flush=True)
    return counts


if __name__ == "__main__":
    total = sum((try_case(case) for case in cases(300)), Counter())
    print(f"{total['failed']} of {len(cases(300))} cases fail. Of {total['checked']} decisions,",
          f"{total['incomplete']} lack reports, {total['outside']} leave the honest range,",
          f"and {total['undecided']} have no value.")
    sys.exit(int(total["failed"] > 0 or total["incomplete"] == 0))
