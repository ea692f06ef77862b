#!/usr/bin/env python3
"""The second part of the law of tolerance: all protocols with final commits recover, also with large requests.

A case has 10 to 1,000 requests a second, of 100 B to 200 kB, on limited links. The rate is halved until a run without
faults serves twice as much. Then up to f validators crash and return, or a partition cuts off up to half of all and
heals. Streamlet is left out, since its epochs have a fixed length.

After three times the fault's length plus 10 s, the protocol serves the whole load in a window of 30 s. A tenth may
lack, since the window cuts through batches.

Usage: tolerance_of_outages.py [N [FIRST [PROTOCOL]]]. $SYNOD is the program. Without PROTOCOL, they take turns."""
import collections
import json
import random
import sys

from studies import Study, draw_between

PROTOCOLS = ["central", "raft", "pbft", "tendermint", "qbft", "hotstuff", "chained-hotstuff", "jolteon", "monadbft",
             "mysticeti", "bullshark", "tusk", "simplex", "minimmit", "votor", "kudzu", "sailfish", "mahi-mahi"]
WITH_FIFTHS = ["minimmit", "votor"]  # they need 5f + 1 validators
FAULT_BEGINS_S = 2
WINDOW_S = 30


def loaded(scenario, rate, from_s, for_s):
    return scenario | {"workload": scenario["workload"] | {"arrivals": f"{rate} /s"},
                       "warmup": f"{from_s:.2f} s", "stop": {"time": f"{from_s + for_s:.2f} s"}}


def serves(row, share):
    return row["verdict"] == "completed" and row["steady_throughput_per_s"] >= share * row["offered_per_s"]


def draw(case, protocol):
    rng = random.Random(case)
    n, f = (6, 1) if protocol in WITH_FIFTHS else rng.choice([(4, 1), (4, 1), (7, 2)])
    size = rng.choice([draw_between(rng, 100, 200_000), draw_between(rng, 20_000, 200_000)])
    rate = draw_between(rng, 10, 1000)
    bandwidth = max(8 * (n - 1) * size * rate / rng.uniform(.1, .5), 1e7)
    scenario = {"seed": case, "replications": 1, "validators": n, "protocol": protocol,
                "network": {"latency": f"{draw_between(rng, 5, 60)} ms", "bandwidth": f"{bandwidth:.0f} bit/s"},
                "workload": {"kind": "requests", "clients": 4, "size": f"{size:.0f} B"}}
    while not serves(Study(loaded(scenario, 2 * rate, 3, 10)).table()[0], .97):
        rate /= 2
        assert rate > .1, f"case {case} serves no load: {json.dumps(scenario)}"
    fault = rng.choice([{"kind": "crash", "nodes": rng.sample(range(n), rng.randint(1, f))},
                        {"kind": "partition", "groups": [rng.sample(range(n), rng.choice([f, n // 2, n // 2]))]}])
    length_s = draw_between(rng, 2, 15)
    scenario["faults"] = [fault | {"from": f"{FAULT_BEGINS_S} s", "lasts": f"{length_s} s"}]
    allowed_s = 3 * length_s + 10
    return loaded(scenario, rate, FAULT_BEGINS_S + length_s + allowed_s, WINDOW_S)


def main(n="360", first="0", only=""):
    if only not in ("", *PROTOCOLS):
        sys.exit(f"the protocol must be one of {', '.join(PROTOCOLS)}, got {only}")
    misses = collections.Counter()
    for case in range(int(first), int(first) + int(n)):
        protocol = only or PROTOCOLS[case % len(PROTOCOLS)]
        scenario = draw(case, protocol)
        row, = Study(scenario).table()
        if not serves(row, .9):
            misses[protocol] += 1
            print(f"case {case}: {row['verdict']}, resumed after {row['recovery_s']:.1f} s, and served "
                  f"{row['steady_throughput_per_s']:.1f} /s: {json.dumps(scenario)}", flush=True)
    print(f"{misses.total()} of {n} services did not recover", *(f"{key}: {k}" for key, k in misses.items()), sep="; ")
    return misses.total() > 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
