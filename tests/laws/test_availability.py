#!/usr/bin/env python3
"""`availability` is within five points of the truth or has no value, and healthy runs have at least 99.5 %.

Each case draws a protocol, a workload and a time in which all validators are down or cut off. The true outage lasts
from the start of this fault until the first later answer in the table `transactions`. A run that stalls with
unanswered items never gets a perfect value. At least half of the outages must have a value, so that the KPI cannot
pass by giving none.

usage: test_availability.py [N [FIRST]]
"""
import itertools
import json
import math
import random
import sys

from studies import Study, cases, draw_between

PROTOCOLS = ["raft", "pbft", "tendermint", "qbft", "hotstuff", "chained-hotstuff", "jolteon", "monadbft", "streamlet",
             "mysticeti", "bullshark", "tusk", "central", "none", "simplex", "authority", "nakamoto"]
WORKLOADS = ["requests", "dimweight", "kv", "jobs", "ledger", "vector", "uptime", "fltrain"]
CLIENTS = ["requests", "kv", "ledger"]
OF_SERVICE = ["availability", "served_in_time", "within"]
LENGTH_S = 60
RELAPSE_S = 3  # A later silence of this length, while a transaction waits, is a further outage.


def draw(rng, case):
    delay = f"{draw_between(rng, 10, 80)} ms"
    network = {"latency": rng.choice([delay, {"kind": "lognormal", "median": delay, "sigma": 0.25}])}
    protocol = {"kind": PROTOCOLS[case % len(PROTOCOLS)]}
    if protocol["kind"] in ("authority", "nakamoto"):
        protocol["interval"] = f"{draw_between(rng, 0.3, 3)} s"
    workload = {"kind": WORKLOADS[case % len(WORKLOADS)]}
    if workload["kind"] == "fltrain":
        workload |= {"compute": "1 s", "rounds": 1000}
    elif workload["kind"] in ("dimweight", "vector") or (workload["kind"] in CLIENTS and rng.random() < .7):
        workload["arrivals"] = f"{draw_between(rng, 0.2, 20)} /s"
    if workload["kind"] == "requests" and rng.random() < .5:
        network["bandwidth"] = "10 Mbit/s"
        workload["size"] = "10 kB"
    return {"seed": case, "validators": rng.choice([4, 5, 7]), "protocol": protocol, "network": network,
            "workload": workload, "stop": {"time": f"{LENGTH_S} s"}}


def draw_fault(rng, n_validators, from_s, until_s):
    everyone, ends = list(range(n_validators)), {"until": f"{until_s} s"}
    fault = rng.choice([{"kind": "crash", "nodes": everyone}, {"kind": "pause", "nodes": everyone},
                        {"kind": "loss", "probability": 1, "among": "all"}])
    return fault | {"from": f"{from_s} s"} | (ends if until_s < LENGTH_S or fault["kind"] == "pause" else {})


def true_availability(study, from_s, until_s):
    transactions = study.table("transactions")
    if all(math.isnan(row["answered_s"]) for row in transactions):
        return 0
    first_s = min(row["submitted_s"] for row in transactions)
    answers_s = sorted(row["answered_s"] for row in transactions if row["answered_s"] >= until_s) + [LENGTH_S]
    down_s = answers_s[0] - from_s
    for before_s, after_s in itertools.pairwise(answers_s):
        if after_s - before_s > RELAPSE_S and any(
                row["submitted_s"] <= before_s and row["answered_s"] >= after_s for row in transactions):
            down_s += after_s - before_s
    return 1 - down_s / (LENGTH_S - first_s)


def check(case):
    """Returns the availability under the outage, and the failures."""
    rng = random.Random(case)
    scenario = draw(rng, case)
    failures = []
    healthy, = Study(scenario).table()
    if not healthy["availability"] >= .995 and healthy["decided"] > 0:
        failures.append(f"the healthy run has {healthy['availability']}")
    from_s = rng.randint(5, 35)
    until_s = from_s + rng.randint(5, 40)
    fault = draw_fault(rng, scenario["validators"], from_s, until_s)
    if scenario["protocol"]["kind"] in ("none", "central") and fault["kind"] == "loss":
        fault = {key: fault[key] for key in ("from", "until") if key in fault}  # These need no network to answer.
        fault |= {"kind": "crash", "nodes": list(range(scenario["validators"]))}
    scenario |= {"faults": [fault], "record": ["transactions"]}
    study = Study(scenario)
    run, = study.table()
    truth = true_availability(study, from_s, until_s)
    if abs(run["availability"] - truth) > .05:
        failures.append(f"the availability is {run['availability']:.3f} instead of {truth:.3f}")
    if run["verdict"] == "stalled" and run["unanswered"] > 0 and 1 in (run[kpi] for kpi in OF_SERVICE):
        failures.append("a stalled run has a perfect value")
    for failure in failures:
        print(f"case {case}: {failure}\n  {json.dumps(scenario)}")
    return run["availability"], failures


def main():
    results = [check(case) for case in cases(272)]
    n_valued = sum(not math.isnan(value) for value, _ in results)
    n_failed = sum(bool(failures) for _, failures in results)
    print(f"{n_valued} of {len(results)} outages have a value")
    print(f"{len(results) - n_failed} passed, {n_failed} failed")
    sys.exit(n_failed > 0 or n_valued < .5 * len(results))


if __name__ == "__main__":
    main()
