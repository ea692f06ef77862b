#!/usr/bin/env python3
"""A run knows whether its work would have finished: continued_runs.py [N [SEED]] tries N settings, or all.

Each run is repeated with three times its length, and without further arrivals. It was truly cut if an item that was
open at its end gets no answer even then, or if these items raise the mean latency by more than 10 %."""
import itertools
import math
import multiprocessing
import random
import sys
from collections import Counter, defaultdict
from statistics import fmean

from studies import Study

# The settings of each protocol, and the seconds of a run. `lua` and `external` run the user's code.
PROTOCOLS = {kind: ({}, 6) for kind in (
    "none central raft pbft streamlet tendermint qbft hotstuff chained-hotstuff jolteon monadbft mysticeti bullshark "
    "tusk sampled simplex minimmit votor kudzu sailfish mahi-mahi exchange").split()} | {
    "approximate": ({"rounds": 3}, 6), "nakamoto": ({"interval": "1 s", "confirmations": 2}, 150),
    "authority": ({"interval": "200 ms"}, 30), "gasper": ({"interval": "1 s", "slots": 4, "confirmations": 1}, 60)}
WITHOUT_CLIENTS = ("none", "exchange", "approximate")
HEALTHY, DAMAGES = ("plain", "tails", "busy", "healed"), ("silent", "crash", "censor", "overload", "partition")
SETTINGS = [(protocol, state, loop) for protocol, state, loop in itertools.product(
    PROTOCOLS, HEALTHY + DAMAGES, ("open", "closed"))
    if (loop == "open" or state not in ("busy", "overload"))
    and (protocol not in WITHOUT_CLIENTS or (loop == "open" and state not in ("censor", "healed", "busy")))]


def scenario_of(protocol, state, loop, seed):
    settings, seconds = PROTOCOLS[protocol]
    seconds *= 3 if state == "healed" else 1
    start = f"{seconds * random.Random(f'{protocol} {state} {loop} {seed}').uniform(.2, .8):.2f} s"
    workload = {"kind": "vector"} if protocol in WITHOUT_CLIENTS else {"kind": "requests", "clients": 3}
    if loop == "open":
        workload["arrivals"] = f"{100 / seconds:.3f} /s"
    cut = {"kind": "partition", "groups": [[0, 1]]}
    return {
        "seed": seed, "validators": 4, "replications": 10, "protocol": {"kind": protocol, **settings},
        "workload": workload, "stop": {"time": f"{seconds} s"},
        "network": {"latency": {"kind": "lognormal", "median": "30 ms", "sigma": .3}}} | {
        "plain": {},
        "tails": {"network": {"latency": {"kind": "pareto", "min": "15 ms", "shape": 1.8}}},
        "busy": {"node": {"execute": f"{7 * seconds} ms"}},
        "healed": {"faults": [cut | {"from": f"{seconds / 12} s", "until": f"{seconds / 6} s"}]},
        "silent": {"attacks": [{"kind": "silent", "nodes": [0, 1], "from": start}]},
        "crash": {"faults": [{"kind": "crash", "nodes": [0, 1], "from": start}]},
        "censor": {"attacks": [{"kind": "censor", "nodes": [0], "of": ["client 0"], "from": start}]},
        "overload": {"node": {"receive" if protocol in WITHOUT_CLIENTS else "execute": f"{16 * seconds} ms"}},
        "partition": {"faults": [cut | {"from": start, "until": f"{1.5 * seconds} s"}]}}[state]


def truly_cut(scenario):
    """Whether each run was cut."""
    end = float(scenario["stop"]["time"].split()[0])
    stop = {"time": f"{3 * end} s"} | ({"arrivals": f"{end} s"} if "arrivals" in scenario["workload"] else {})
    items = defaultdict(list)
    for item in Study(scenario | {"stop": stop, "record": ["decisions"]}).table("decisions"):
        if item["arrived_s"] < end:
            items[item["run"]].append((item["decided_s"] - item["arrived_s"], item["decided_s"] <= end))
    return [not fmean(latency for latency, _ in own) <= 1.1 * fmean([it for it, early in own if early] or [math.nan])
            for own in items.values()]


def try_setting(setting):
    scenario = scenario_of(*setting)
    study, cut = Study(scenario), truly_cut(scenario)
    flagged = [run["unfinished"] == 1 for run in study.table()]
    counts = Counter(runs=len(cut))
    if setting[1] in DAMAGES:
        counts.update(damaged=sum(cut), missed=sum(is_cut and not flag for is_cut, flag in zip(cut, flagged)))
    elif sum(cut) <= 1:  # otherwise the protocol does not cope with this setting
        claim = [{"that": "latency_mean_s < 1000 s"}]
        counts.update(healthy=1, blocked_10=study.results(claim) != ["supported"],
                      blocked_100=Study(scenario | {"replications": 100}).results(claim) != ["supported"])
    else:
        counts.update(unhealthy=1)
    if counts["missed"] + counts["blocked_10"] + counts["blocked_100"] + counts["unhealthy"] > 0:
        print(*setting, dict(+counts), flush=True)
    return counts


def main(n=len(SETTINGS), seed=1):
    settings = [(*setting, seed) for setting in random.Random(seed).sample(SETTINGS, min(n, len(SETTINGS)))]
    with multiprocessing.Pool() as pool:
        counts = sum(pool.map(try_setting, settings, 1), Counter())
    print("{runs} runs were continued. Of {damaged} damaged runs, {missed} were missed. Of {healthy} healthy settings, "
          "{blocked_10} were blocked with 10 replications, and {blocked_100} with 100. "
          "{unhealthy} further settings had no damage, but several runs that were truly cut.".format_map(counts))
    blocked = max(counts["blocked_10"], counts["blocked_100"])
    return not (counts["missed"] < .03 * counts["damaged"] and blocked < .02 * counts["healthy"])


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
