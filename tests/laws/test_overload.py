#!/usr/bin/env python3
"""The law of overload: a run that `stop.items` ends is called overloaded if its load clearly exceeds the capacity.

The capacity of a setting is the throughput of a long run whose clients always have enough requests under way. It
has the crashed follower or the losses too.

1. At most 1 % of N ordinary runs below 80 % of the capacity are called overloaded. They have plain requests, bursts,
   a chain, a leader's crash, a crashed follower, small losses, or 20 to 200 items with predictions.
2. At least 80 % of N/5 runs with 1,000 items at 125 to 300 % of the capacity are.
3. With a crashed follower, at least 70 % of such runs of Raft and PBFT above 140 % are. The shares with losses and
   with rotating leaders are only printed.
4. So are at least 80 % of N/25 runs with 6,000 predictions above 140 %, under a crash or losses. Their capacity is the
   throughput of a burst.
5. None of N/10 light loads is, although faults let their delays grow in several steps.

Usage: test_overload.py [N [FIRST]]. $SYNOD is the program."""
import collections
import json
import random
import sys

from studies import Study, draw_between

PROTOCOLS = ["raft", "pbft", "hotstuff", "tendermint"]
KINDS = ["plain", "bursts", "chain", "crash", "predictions", "follower", "losses"]
OVERLOADS = ["overload", "overload, crashed follower", "overload, losses"]
LONG = "overload, 6,000 predictions"
GROWING = "growing delays"
LEAST_SHARES = {"overload": .8, "overload, crashed follower": .7, LONG: .8}


def draw_long_overload(rng, case):
    """Small batches limit the protocols with one block at a time, and the CPUs limit the others."""
    protocol, n = rng.choice(PROTOCOLS), rng.choice([4, 7])
    scenario = {"seed": case, "replications": 1, "validators": n, "protocol": protocol,
                "network": {"latency": f"{draw_between(rng, 10, 50)} ms"}}
    if protocol in ("raft", "pbft"):
        scenario["node"] = {"receive": f"{draw_between(rng, 100, 500)} us"}
    else:
        scenario["protocol"] = {"kind": protocol, "batch": rng.randint(100, 400)}
    if rng.random() < .5:
        scenario["faults"] = [{"kind": "crash", "nodes": [rng.randrange(1, n)]}]
    else:
        scenario["network"]["loss"] = draw_between(rng, .001, .02)
    patient = {"kind": "dimweight", "arrivals": "100000 /s", "client_timeout": "5 s", "deadline": "100 s",
               "quorum": n - (n - 1) // 3}  # A wait for the last reports would lower the estimate of the capacity.
    full, = Study(scenario | {"workload": patient, "stop": {"items": 1500}}).table()
    rate = full["throughput_per_s"] * draw_between(rng, 1.4, 3)
    return scenario | {"workload": {"kind": "dimweight", "arrivals": f"{rate:.3f} /s"}, "stop": {"items": 6000}}


def draw_growing_delays(rng, case):
    """Nothing limits the links, the CPUs or the batches. The delays grow up to tenfold."""
    items, rate, delay_ms = round(draw_between(rng, 200, 1000)), draw_between(rng, 5, 50), draw_between(rng, 2, 30)
    n_steps, growth = rng.randint(2, 6), rng.uniform(1, 9)
    faults = [{"kind": "slow-link", "delay": f"{growth * delay_ms / n_steps:.3f} ms",
               "from": f"{(step + 1) / (n_steps + 1) * items / rate:.3f} s"} for step in range(n_steps)]
    return {"seed": case, "replications": 1, "validators": rng.choice([4, 7]), "protocol": rng.choice(PROTOCOLS),
            "network": {"latency": f"{delay_ms} ms"}, "faults": faults, "stop": {"items": items},
            "workload": {"kind": rng.choice(["requests", "dimweight"]), "arrivals": f"{rate} /s"}}


def draw(case, kind):
    rng = random.Random(f"{kind} {case}")
    if kind in (LONG, GROWING):
        return draw_long_overload(rng, case) if kind == LONG else draw_growing_delays(rng, case)
    is_overload = kind.startswith("overload")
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
    if kind.endswith("follower"):
        scenario["faults"] = [{"kind": "crash", "nodes": [rng.randrange(1, scenario["validators"])]}]
    if kind.endswith("losses"):
        network["loss"] = draw_between(rng, .001, .02)
    full, = Study(scenario | {"workload": workload | {"outstanding": 200}, "stop": {"items": 8000}}).table()
    least = 1.25 if kind == "overload" else 1.4
    rate = full["throughput_per_s"] * (draw_between(rng, least, 3) if is_overload else rng.uniform(.05, .8))
    items = 1000 if is_overload else round(draw_between(rng, 60, 2000))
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
        rare = OVERLOADS * (case % 5 == 0) + [GROWING] * (case % 10 == 0) + [LONG] * (case % 25 == 0)
        for kind in [KINDS[case % len(KINDS)], *rare]:
            scenario = draw(case, kind)
            row, = Study(scenario).table()
            if kind in OVERLOADS[1:] and scenario["protocol"] not in ("raft", "pbft"):
                kind += ", rotating leaders"
            marks[kind].append(row["overloaded"] == 1)
            if kind in (KINDS + [GROWING] if marks[kind][-1] else LEAST_SHARES):
                print(f"case {case}, {kind}: `overloaded` is {row['overloaded']:g}: {json.dumps(scenario)}", flush=True)
    for kind, marked in sorted(marks.items()):
        print(f"{kind}: {sum(marked)} of {len(marked)} runs are called overloaded")
    if sum(sum(marks[kind]) for kind in KINDS) > .01 * int(n) or any(marks[GROWING]):
        return True
    return any(sum(marks[kind]) < share * len(marks[kind]) for kind, share in LEAST_SHARES.items())


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
