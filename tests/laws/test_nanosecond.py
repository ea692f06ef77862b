#!/usr/bin/env python3
"""A property test: slowing a machine by a nanosecond does not make the system much faster.

The client of a slow validator accepts the replies of other validators (stragglers.h). If these replies were faster
than real messages, the slightest slowdown would lower the latency. A case draws a workload, a protocol and a network
without message loss, which may have a narrow bandwidth and slow links. It runs with equal machines, and again with one
validator, or all but the first, slower by a nanosecond. The mean latency may fall by at most 10 %, and the 99th
percentile by at most 30 %.

One exception is known, and is not drawn. If only the outbound link of a Raft follower is slow, the leader's replies
really do reach its client earlier than the follower's own result.

Usage: test_nanosecond.py [N [FIRST]]. $SYNOD is the program."""
import json
import random
import statistics
import sys

from studies import Study, cases, draw_between
from test_stragglers import PROTOCOLS, draw_workload

WORKLOADS = ["dimweight", "readings", "rewards", "uptime", "fltrain", "vector", "jobs", "requests"]
LARGEST_FALLS = {"latency_mean_s": .1, "latency_p99_s": .3}


def draw_slow_links(rng, protocol, validator, delay_ms):
    """Returns the faults that slow the links of one validator, or of all."""
    added = f"{draw_between(rng, 2, 40) * delay_ms:.3f} ms"
    fault = rng.choice([{"kind": "slow-link", "delay": added},
                        {"kind": "slow-link", "factor": draw_between(rng, 2, 40)},
                        {"kind": "rule", "action": "delay", "delay": added}])
    fault |= rng.choice([{}, {}, {"from": "2 s", "lasts": f"{draw_between(rng, .05, 4)} s"}])
    inbound, outbound = fault | {"to_nodes": [validator]}, fault | {"from_nodes": [validator]}
    from_leader = inbound | {"from_nodes": [0]}
    return rng.choice([[inbound], [from_leader], [inbound, outbound], [fault]] + [[outbound]] * (protocol != "raft"))


def busiest_bit_rate(scenario):
    """Returns the rate at which the busiest validator sends if the bandwidth is unlimited."""
    study = Study(scenario | {"replications": 1, "record": ["validators"]})
    return 8 * max(row["bytes_sent"] for row in study.table("validators")) / study.table()[0]["simulated_s"]


def draw(case):
    """Returns a scenario with equal machines, and the same with slower ones."""
    rng = random.Random(case)
    n, protocol, delay_ms = rng.choice([4, 5, 7, 10, 16]), rng.choice(PROTOCOLS), draw_between(rng, 1, 20)
    jitter = {"kind": "lognormal", "median": f"{delay_ms} ms", "sigma": .3}
    network = {"latency": rng.choice([f"{delay_ms} ms", jitter])}
    validator = rng.randrange(1, n)
    faults = draw_slow_links(rng, protocol, validator, delay_ms) if case % 3 == 1 else []
    scenario = {"seed": case, "replications": 5, "validators": n, "protocol": protocol, "network": network,
                "node": {"receive": "10 us"}, "faults": faults} | draw_workload(rng, WORKLOADS[case % len(WORKLOADS)])
    if case % 3 == 2:
        network["bandwidth"] = f"{busiest_bit_rate(scenario) / rng.uniform(.1, .9):.0f} bit/s"
    slowed = rng.choice([[validator], [validator], list(range(1, n))])
    weaker = {"node": {"receive": [f"{10000 + (i in slowed)} ns" for i in range(n)]}}
    late = {"faults": faults + [{"kind": "slow-node", "nodes": slowed, "delay": "1 ns"}]}
    return scenario, scenario | rng.choice([weaker, late])


def main():
    n_misses = 0
    for case in cases(300):
        equal, slower = draw(case)
        tables = Study(equal).table(), Study(slower).table()
        for kpi, largest_fall in LARGEST_FALLS.items():
            before, after = (statistics.fmean(row[kpi] for row in table) for table in tables)
            if not after >= (1 - largest_fall) * before:
                print(f"case {case}: {kpi} falls from {before:.4g} to {after:.4g}: {json.dumps(slower)}", flush=True)
                n_misses += 1
    print(f"{n_misses} misses in {len(cases(300))} cases")
    return n_misses > 0


if __name__ == "__main__":
    sys.exit(main())
