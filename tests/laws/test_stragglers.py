#!/usr/bin/env python3
"""The law of stragglers: a slow validator that no quorum needs does no more harm than its crash.

A case draws a workload and a protocol with a common log. One validator other than the first leader gets a slow CPU, a
slow disk, a pause or a weaker machine. The case also runs with this validator healthy, and crashed for the same time.
In at least 95 % of the cases, the run with the straggler must meet both conditions, and each miss is printed:

1. Its verdict is no worse than both others, and it is overloaded only if one of them is.
2. Its 99th percentile of latency is at most 1.25 times the larger of the other two, plus two network delays.

Under Raft and PBFT, no note may call the straggler the limit of the throughput in any case.

Usage: test_stragglers.py [N [FIRST]]. $SYNOD is the program."""
import json
import random
import re
import sys

from studies import Study, cases, draw_between

FIXED_LEADER = ["pbft", "raft"]
PROTOCOLS = 3 * FIXED_LEADER + ["tendermint", "hotstuff", "jolteon", "mysticeti", "bullshark"]
WITH_CLIENTS = ["requests", "kv", "ledger", "transactions", "broadcast"]
WORKLOADS = ["dimweight", "rewards", "fltrain", "jobs", "readings", "uptime", "vector", "paid training", *WITH_CLIENTS]
TRAINING = {"kind": "fltrain", "data": "synthetic", "rows": 100, "features": 3, "classes": 2, "rounds": 40,
            "quorum_share": .7}  # the default quorum needs every running node
MISSES_MAX = .05


def draw_workload(rng, name):
    """The keys of a scenario whose items arrive for about eight seconds, or for as long as its jobs take."""
    rate = rng.randint(5, 20)
    stop = {"stop": rng.choice([{"items": 8 * rate}, {"time": "8 s"}])}
    scorer = {"scorer": {"kind": "mad", "cost": f"{rng.choice([0, draw_between(rng, 100, 500) / rate]):.3f} ms"}}
    arrivals = {"arrivals": f"{rate} /s"}
    paid = {"scorer": "reputation", "rewards": "hybrid"}
    training = {"workload": TRAINING | {"compute": f"{rng.choice([0, draw_between(rng, .02, .2)])} s"}}
    special = {
        "rewards": {"workload": {"kind": "dimweight"} | arrivals, "stop": {"items": 8 * rate}} | paid,
        "fltrain": training | rng.choice([{}, {"aggregator": {"kind": "median", "cost": "10 ms"}}]),
        "paid training": training | {"rewards": "hybrid"},
        "jobs": {"workload": {"kind": "jobs", "arrivals": "2 /s", "work": "1 s", "epoch": "1 s"},
                 "stop": {"items": 20}},
        "readings": {"workload": {"kind": "readings", "data": {"kind": "walk", "every": f"{1e3 / rate:.1f} ms"}}}
        | stop | scorer,
        "uptime": {"workload": {"kind": "uptime", "websites": 3, "interval": f"{3 / rate:.3f} s"}} | stop}
    plain = {"workload": {"kind": name} | arrivals} | stop
    return special.get(name, plain if name in WITH_CLIENTS else plain | scorer)


def draw(case):
    """Returns the healthy scenario, the straggler, the keys that slow it down and that crash it, and the delay."""
    rng = random.Random(case)
    n, protocol, delay_ms = rng.choice([4, 4, 7]), rng.choice(PROTOCOLS), draw_between(rng, 2, 30)
    latency = rng.choice([f"{delay_ms} ms", {"kind": "lognormal", "median": f"{delay_ms} ms", "sigma": .2}])
    receive_ms = draw_between(rng, .02, .2)
    scenario = {"seed": case, "replications": 1, "validators": n, "protocol": {"kind": protocol},
                "network": {"latency": latency}, "node": {"receive": f"{receive_ms} ms"}}
    scenario |= draw_workload(rng, WORKLOADS[case % len(WORKLOADS)])
    straggler = rng.randrange(1, n)
    kind = rng.choice(["factor", "delay", "pause", "machine"] + 2 * ["disk"] * (protocol in FIXED_LEADER))
    where = {"nodes": [straggler]}
    if kind == "pause":
        where |= {"from": f"{rng.uniform(.5, 2):.2f} s", "lasts": f"{draw_between(rng, .5, 5)} s"}
    if kind == "disk":
        scenario["protocol"]["write_delay"] = f"{draw_between(rng, .5, 5)} ms"
    factor = draw_between(rng, 3, 300)
    fault = {"factor": {"kind": "slow-node", "factor": factor}, "disk": {"kind": "slow-disk", "factor": factor},
             "delay": {"kind": "slow-node", "delay": f"{draw_between(rng, 1, 100)} ms"}, "pause": {"kind": "pause"}}
    costs = [f"{receive_ms * (factor if i == straggler else 1):.3f} ms" for i in range(n)]
    slow = {"node": {"receive": costs}} if kind == "machine" else {"faults": [fault[kind] | where]}
    if kind == "machine" and rng.random() < .5:
        scenario["node"] = {"like": "server"}
        like = [{"kind": "board", "slowdown": factor} if i == straggler else "server" for i in range(n)]
        slow = {"node": {"like": like}}
    return scenario, straggler, slow, {"faults": [{"kind": "crash"} | where]}, delay_ms / 1000


def harm_of(slow, others, delay_s):
    """Describes what the straggler has made worse, or returns an empty text."""
    if slow["verdict"] != "completed" and all(other["verdict"] == "completed" for other in others):
        return f"the run is {slow['verdict']}"
    if slow["overloaded"] > 0 and not any(other["overloaded"] > 0 for other in others):
        return "the run is overloaded"
    worse_s = max(other["latency_p99_s"] for other in others)
    if not slow["latency_p99_s"] <= 1.25 * worse_s + 2 * delay_s:
        return f"the 99th percentile is {slow['latency_p99_s']:.3g} s instead of {worse_s:.3g} s"
    return ""


def main():
    n_missed, n_wrong = 0, 0
    for case in cases(260):
        scenario, straggler, slow, crash, delay_s = draw(case)
        study = Study(scenario | slow)
        others = [Study(scenario | keys).table()[0] for keys in ({}, crash)]
        harm = harm_of(study.table()[0], others, delay_s)
        wrong = ""
        if scenario["protocol"]["kind"] in FIXED_LEADER and any(
                re.search(rf"validator {straggler}\b", note) and "does not limit the throughput" not in note
                for note in study.notes("bottleneck")):
            wrong = "a note calls the straggler the limit"
        n_missed += bool(harm)
        n_wrong += bool(wrong)
        if harm or wrong:
            print(f"case {case}: {wrong or harm}: {json.dumps(scenario | slow)}", flush=True)
    print(f"the straggler harms {n_missed} of {len(cases(260))} cases, and {n_wrong} have a wrong note")
    return n_wrong > 0 or n_missed > MISSES_MAX * len(cases(260))


if __name__ == "__main__":
    sys.exit(main())
