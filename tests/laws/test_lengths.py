#!/usr/bin/env python3
"""The law of run lengths: the start and the end of short runs do not rank protocols.

A setting has four protocols and an open or closed loop, without loss or overload. Ten short runs, of 50 to 200 items or
5 to 12 s, are compared with three that are 20 times as long. A ranking is a difference of over 10 % between the short
runs of two protocols, in a rate or a cost. It is false if the long runs agree within 5 % or reverse it, and true if
they also differ by over 10 %.

1. Claims support at most 10 % of the false rankings.
2. They leave at most 20 % of the true ones undecided, for whatever reason.

Usage: test_lengths.py [N [FIRST]]. $SYNOD is the program."""
import collections
import itertools
import random
import statistics
import sys

from studies import Study, draw_between

PROTOCOLS = ["raft", "pbft", "hotstuff", "tendermint"]
KPIS = ["throughput_per_s", "steady_throughput_per_s", "messages_per_item", "bytes_per_item"]
LONGER = 20


def draw(case):
    """Returns the short scenario and the long one."""
    rng = random.Random(case)
    n, size = rng.choice([4, 4, 7]), rng.choice([100, 1000, 4000])
    network = {"latency": {"kind": "lognormal", "median": f"{draw_between(rng, 5, 50)} ms", "sigma": .25}}
    workload = {"kind": "requests", "size": f"{size} B"}
    rate = draw_between(rng, 10, 200)
    if case % 2:
        workload["clients"] = 2 ** rng.randint(0, 7)
    else:
        workload["arrivals"] = f"{rate} /s"
    if rng.random() < .5:
        network["bandwidth"] = f"{max(8 * n * size * rate / rng.uniform(.1, .5), 1e7):.0f} bit/s"
    scenario = {"seed": case, "validators": n, "network": network, "workload": workload,
                "sweep": {"protocol": PROTOCOLS}}
    items, seconds, by_items = rng.randint(50, 200), rng.randint(5, 12), rng.random() < .5
    return [scenario | {"replications": runs,
                        "stop": {"items": k * items} if by_items else {"time": f"{k * seconds} s"}}
            for runs, k in [(10, 1), (3, LONGER)]]


def means(study):
    rows = study.table()
    return {(kpi, protocol): statistics.fmean(row[kpi] for row in rows if row["protocol"] == protocol)
            for kpi in KPIS for protocol in PROTOCOLS}


def judge(case):
    """Returns the KPI, the truth and the claim's result for each ranking."""
    studies = [Study(scenario) for scenario in draw(case)]
    short, long = map(means, studies)
    rankings, claims = [], []
    for kpi, (a, b) in itertools.product(KPIS, itertools.permutations(PROTOCOLS, 2)):
        ratio = long[kpi, a] / long[kpi, b]
        if short[kpi, a] > 1.1 * short[kpi, b] and not 1.05 < ratio <= 1.1:
            rankings.append((kpi, ratio > 1.1))
            claims.append({"that": f"{kpi} higher", "where": [f"protocol={a}"], "than": [f"protocol={b}"]})
    judged = [(*ranking, result) for ranking, result in zip(rankings, studies[0].results(claims))]
    for claim, (_, is_true, result) in zip(claims, judged):
        if result == "supported" and not is_true:
            print(f"case {case}: a false ranking is supported: {claim}", flush=True)
    return judged


def main(n="100", first="0"):
    counts = collections.defaultdict(collections.Counter)
    for case in range(int(first), int(first) + int(n)):
        for kpi, is_true, result in judge(case):
            for row in kpi, "all":
                counts[row, is_true][result] += 1
    for row in [*KPIS, "all"]:
        false, true = counts[row, False], counts[row, True]
        print(f"{row}: {false['supported']} of {false.total()} false rankings are supported, "
              f"and {true['undecided']} of {true.total()} true ones are undecided")
    return false["supported"] > .1 * false.total() or true["undecided"] > .2 * true.total() or not true


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
