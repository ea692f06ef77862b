#!/usr/bin/env python3
"""Ordinary scenarios set only a protocol, a network, a load and a fault, so all other settings are synod's defaults.

usage: test_ordinary.py [N [FIRST]]

The expected values follow from the scenario alone:

1. A load far below the capacity gets a throughput within 5 % of its arrival rate, whatever the default length is.
2. A fault happens whenever it is due.
3. While no quorum exists, nothing is served. `availability` is therefore at most the fraction of the time with a
   quorum, and falls as the outage grows.
4. With retransmissions, a fault that does nothing changes no result.
5. On a healthy network with constant delays, retransmissions change the messages and the latency by at most 10 %.
"""
import json
import math
import random
import sys

from studies import Study, cases, draw_between

PROTOCOLS = ["raft", "pbft", "tendermint", "qbft", "hotstuff", "chained-hotstuff", "jolteon", "monadbft", "streamlet",
             "mysticeti", "bullshark", "tusk", "central"]


def draw(rng, case):
    delay_ms = draw_between(rng, 2, 100)
    latency = rng.choice([f"{delay_ms} ms", f"{delay_ms} ms", {"kind": "regions"},
                          {"kind": "lognormal", "median": f"{delay_ms} ms", "sigma": 0.3}])
    return {"seed": case, "validators": rng.choice([4, 5, 7]), "protocol": PROTOCOLS[case % len(PROTOCOLS)],
            "network": {"latency": latency}}


def with_load(scenario, rng, per_s):
    return {**scenario, "workload": {"kind": rng.choice(["requests", "kv"]), "arrivals": f"{per_s} /s"}}


def throughput_follows_load(scenario, rng):
    per_s = draw_between(rng, 20, 1000)
    scenario = with_load(scenario, rng, per_s)
    scenario["workload"]["arrivals"] = {"kind": "regular", "rate": f"{per_s} /s"}
    run, = Study(scenario).table()
    if not (run["verdict"] == "completed" and abs(run["throughput_per_s"] / per_s - 1) <= 0.05):
        yield f"{run['verdict']}, with a throughput of {run['throughput_per_s']} /s", scenario


def faults_happen(scenario, rng):
    scenario = with_load(scenario, rng, draw_between(rng, 10, 60))
    if rng.random() < 0.3:
        del scenario["workload"]["arrivals"]
    scenario["faults"] = [rng.choice([{"kind": "crash", "nodes": [1]}, {"kind": "pause", "nodes": [2], "lasts": "3 s"},
                                      {"kind": "loss", "probability": 0.1, "lasts": "4 s"}])]
    scenario["faults"][0]["from"] = f"{rng.randrange(1, 90)} s"
    run, = Study(scenario).table()
    if isinstance(run["idle_parts"], str) or run["verdict"] != "completed":
        yield f"the fault did not happen, or the run did not complete: {run['verdict']}", scenario


def availability_falls(scenario, rng):
    outages_s = [draw_between(rng, 5, 7) * factor for factor in (1, 3, 9)]
    scenario = with_load(scenario, rng, draw_between(rng, 10, 50))
    scenario["faults"] = [{"kind": "crash", "nodes": list(range(scenario["validators"] // 2 + 1)), "from": "3 s"}]
    scenario["stop"] = {"arrivals": "150 s"}
    scenario["sweep"] = {"faults.0.lasts": [f"{outage_s:.3f} s" for outage_s in outages_s]}
    runs = Study(scenario).table()
    found = [run["availability"] for run in runs]
    # The allowance is twice the longest healthy wait, which is below 5 s on these networks.
    bounds = [1 - (outage_s - 5) / run["simulated_s"] for outage_s, run in zip(outages_s, runs)]
    if not (1 > found[0] > found[1] > found[2] and all(value <= bound for value, bound in zip(found, bounds))):
        yield f"the availabilities are {found}, and should be below {bounds}", scenario


def idle_fault_changes_nothing(scenario, rng):
    scenario = with_load(scenario, rng, draw_between(rng, 5, 200))
    scenario["stop"] = {"items": 200}
    scenario["network"]["repetitions"] = "always"
    kind = rng.choice(["crash", "pause"])
    scenario["sweep"] = {"faults": [[], [{"kind": kind, "nodes": [1], "from": "5000 s", "lasts": "1 s"}]]}
    without, idle = Study(scenario).table()
    for kpi in ("latency_mean_s", "throughput_per_s", "messages_per_item", "bytes_per_item", "availability"):
        if str(without[kpi]) != str(idle[kpi]):
            yield f"{kpi} is {without[kpi]} without the fault, and {idle[kpi]} with it", scenario


def retransmissions_are_quiet(scenario, rng):
    scenario = with_load(scenario, rng, draw_between(rng, 1, 100))
    scenario["network"] = {"latency": f"{draw_between(rng, 1, 200)} ms"}
    if rng.random() < 0.5:
        scenario["network"]["bandwidth"] = f"{draw_between(rng, 10, 100)} Mbit/s"
        scenario["workload"] = {"kind": "requests", "size": f"{rng.choice([1, 4, 10])} kB",
                                "clients": rng.choice([4, 16, 64])}
    scenario["stop"] = {"items": 600}
    scenario["sweep"] = {"network.repetitions": ["with-faults", "always"]}
    off, on = Study(scenario).table()
    for kpi in ("latency_mean_s", "messages_per_item"):
        if not math.isclose(off[kpi], on[kpi], rel_tol=0.1 / 1.1):
            yield f"retransmissions change {kpi} from {off[kpi]} to {on[kpi]}", scenario


def main():
    n_passed = n_failed = 0
    for case in cases(130):
        for check in (throughput_follows_load, faults_happen, availability_falls, idle_fault_changes_nothing,
                      retransmissions_are_quiet):
            rng = random.Random(f"{case} {check.__name__}")
            failures = list(check(draw(rng, case), rng))
            for what, scenario in failures:
                print(f"case {case}, {check.__name__}: {what}\n  {json.dumps(scenario)}")
            n_failed += bool(failures)
            n_passed += not failures
    print(f"{n_passed} passed, {n_failed} failed")
    sys.exit(n_failed > 0)


if __name__ == "__main__":
    main()
