#!/usr/bin/env python3
"""The law of overload: a run that `stop.items` ends is called overloaded if its load clearly exceeds the capacity.

The capacity of a setting is the throughput of a long run whose clients always have enough requests under way.

1. At most 1 % of N ordinary runs below 80 % of the capacity are called overloaded. They have plain requests, bursts,
   a chain, a leader's crash, or 20 to 200 items with predictions.
2. At least 80 % of N/5 runs with 1,000 items at 125 to 300 % of the capacity are.

Usage: test_overload.py [N [FIRST]]. $SYNOD is the program."""
import collections
import json
import random
import sys

from studies import Study, draw_between

PROTOCOLS = ["raft", "pbft", "hotstuff", "tendermint"]
KINDS = ["plain", "bursts", "chain", "crash", "predictions"]


def draw(case, kind):
    rng = random.Random(f"{kind} {case}")
    network = {"latency": {"kind": "lognormal", "median": f"{draw_between(rng, 2, 50)} ms", "sigma": .25}}
    scenario = {"seed": case, "replications": 1, "validators": rng.choice([4, 7]), "protocol": rng.choice(PROTOCOLS),
                "network": network}
    if kind == "predictions":  # at most 560 reports a second, on unlimited links
        workload = {"kind": rng.choice(["dimweight", "vector"]), "arrivals": f"{draw_between(rng, 1, 80)} /s"}
        return scenario | {"workload": workload, "stop": {"items": rng.randint(20, 200)}}
    if kind == "chain":
        scenario["protocol"] = {"kind": rng.choice(["nakamoto", "authority"]), "interval": "2 s"}
    network["bandwidth"] = f"{draw_between(rng, 5, 50)} Mbit/s"
    workload = {"kind": "requests", "clients": 4, "size": f"{draw_between(rng, 1000, 10_000):.0f} B"}
    full, = Study(scenario | {"workload": workload | {"outstanding": 200}, "stop": {"items": 8000}}).table()
    rate = full["throughput_per_s"] * (draw_between(rng, 1.25, 3) if kind == "overload" else rng.uniform(.05, .8))
    items = 1000 if kind == "overload" else round(draw_between(rng, 60, 2000))
    workload["arrivals"] = f"{rate:.3f} /s"
    if kind == "bursts":
        size = rng.randint(5, 100)
        workload["arrivals"] = {"kind": "burst", "size": size, "every": f"{size / rate:.4f} s"}
    if kind == "crash":
        scenario["faults"] = [{"kind": "crash", "nodes": "leader", "from": f"{rng.random() * items / rate:.3f} s"}]
    return scenario | {"workload": workload, "stop": {"items": items}}


def main(n="500", first="0"):
    marks = collections.defaultdict(list)
    for case in range(int(first), int(first) + int(n)):
        for kind in [KINDS[case % 5]] + ["overload"] * (case % 5 == 0):
            scenario = draw(case, kind)
            row, = Study(scenario).table()
            marks[kind].append(row["overloaded"] == 1)
            if marks[kind][-1] != (kind == "overload"):
                print(f"case {case}, {kind}: `overloaded` is {row['overloaded']:g}: {json.dumps(scenario)}", flush=True)
    for kind, marked in marks.items():
        print(f"{kind}: {sum(marked)} of {len(marked)} runs are called overloaded")
    overloaded = marks.pop("overload", [])
    return sum(map(sum, marks.values())) > .01 * int(n) or sum(overloaded) < .8 * len(overloaded)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
