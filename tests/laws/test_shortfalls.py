#!/usr/bin/env python3
"""The law of shortfalls: synod says how wrong the throughput or the capacity of short runs can be.

A case draws a protocol, machines, a network and a load, from a light one to a heavy overload. Three of four cases
compare the throughput of short runs with that of a run with at least 20 times the items. The others search the highest
load in short runs, and offer this load to a long run, whose throughput is the capacity if it is lower. Errors up to 5 %
need no words.

1. The stated size covers the real error in nine of ten cases, of each of the two kinds.
2. The figure marks nine of ten throughputs that are more than 30 % too low, and at most one of ten within 5 %.
3. Of the bounds halfway between a wrong throughput and the true one, claims decide at most one of ten wrongly.

Usage: test_shortfalls.py [N [FIRST]]. $SYNOD is the program."""
import collections
import random
import re
import statistics
import sys

from studies import Study, cases, draw_between

SIZES = {"up to 10 %": .1, "up to a quarter": .25, "up to a half": .5, "wrong by a factor of two": 1}
UNSAID = .05
LONG_ITEMS = 20000


def draw(rng, case):
    machine = rng.choice(["server", "server", "board"])
    network = {"latency": {"kind": "lognormal", "median": f"{draw_between(rng, .5, 50)} ms", "sigma": .25}}
    if rng.random() < .3:
        network["bandwidth"] = f"{draw_between(rng, 10, 1000)} Mbit/s"
    # Timeouts would turn a long overload into a collapse, which is no capacity.
    workload = {"kind": "requests", "size": f"{rng.choice([100, 1000])} B", "client_timeout": "off"}
    protocol = rng.choice(["none", "central", "raft", "pbft", "hotstuff", "tendermint"])
    return {"seed": case, "validators": rng.choice([4, 4, 7]), "protocol": protocol, "node": {"like": machine},
            "network": network, "workload": workload, "replications": 3}


def long_throughput(scenario, items):
    long = scenario | {"replications": 1, "stop": {"items": max(20 * items, LONG_ITEMS)}}
    return Study(long).table()[0]["throughput_per_s"]


def judge_throughput(rng, scenario):
    items = int(draw_between(rng, 50, 2000))
    if rng.random() < .25:
        scenario["workload"]["clients"] = int(draw_between(rng, 4, 1000))
    else:
        scenario["workload"]["arrivals"] = {"kind": "regular", "rate": f"{draw_between(rng, 100, 100000)} /s"}
    study = Study(scenario | {"stop": {"items": items}})
    short, true = statistics.fmean(row["throughput_per_s"] for row in study.table()), long_throughput(scenario, items)
    error = 1 - short / true
    text = " ".join(study.call("stats", "s.h5", "--kpi", "throughput_per_s").split())
    stated = max([size for words, size in SIZES.items() if words in text], default=UNSAID)
    study.call("plot", "s.h5", "--kind", "box", "--kpi", "throughput_per_s", "--note", "none", "-o", "f.svg")
    is_marked = "≈" in (study.path / "f.svg").read_text()
    found = {"throughputs are covered": error <= stated}
    if error > .3:
        found["low throughputs are marked"] = is_marked
    if abs(error) <= UNSAID:
        found["right throughputs have no mark"] = not is_marked
    if error > 2 * UNSAID:
        claims = [{"that": f"throughput_per_s {sign} {(short + true) / 2:.6g}"} for sign in "<>"]
        found["bounds are left open"] = study.results(claims) == ["undecided"] * 2
    return found, f"the error is {error:.1%}, and {stated:.0%} are stated"


def judge_search(rng, scenario):
    items = int(draw_between(rng, 300, 3000))
    scenario["workload"]["arrivals"] = {"kind": "regular"}
    study = Study(scenario | {"stop": {"items": items}, "replications": 1,
                              "sweep": {"workload.arrivals.rate": {"from": "10 /s", "to": "1000000 /s"}},
                              "search": {"largest": "workload.arrivals.rate"}})
    header, row = (line.split(",") for line in study.call("stats", "s.h5", "--csv").splitlines())
    limit = min(float(row[header.index("limit")] or "inf"), 1e6)
    text = " ".join(study.call("stats", "s.h5", "--words").split())
    size = re.search(r"about (\d+) % too high", text)
    stated = float("inf") if "many times too high" in text else int(size[1]) / 100 if size else UNSAID
    scenario["workload"]["arrivals"]["rate"] = f"{limit} /s"
    error = limit / long_throughput(scenario, items) - 1
    return {"capacities are covered": error <= stated}, f"the error is {error:.1%}, and {stated:.0%} are stated"


def main():
    results = collections.defaultdict(list)
    for case in cases(200):
        rng = random.Random(case)
        scenario = draw(rng, case)
        found, numbers = (judge_search if case % 4 == 3 else judge_throughput)(rng, scenario)
        for name, holds in found.items():
            results[name].append(holds)
        if not all(found.values()):
            print(f"case {case}: {numbers}: {found}: {scenario}", flush=True)
    for name, held in sorted(results.items()):
        print(f"{sum(held)} of {len(held)} {name}")
    return any(sum(held) < .9 * len(held) for held in results.values())


if __name__ == "__main__":
    sys.exit(main())
