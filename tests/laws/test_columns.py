#!/usr/bin/env python3
"""With default settings and no faults, the decisions are those of a plain loop over all reports.

Usage: test_columns.py [N [FIRST [QUORUM]]]. With the QUORUM 3, the law must fail.

Each case draws a table and some attackers, and runs them in two random orders of the columns. The attackers move
with their columns, so both orders must give the same decisions, whichever validator leads.
"""
import math
import random
import statistics
import sys

from studies import Study, cases

PROTOCOLS = ["none", "raft", "pbft"] * 3 + ["central", "qbft", "tendermint", "hotstuff", "chained-hotstuff", "jolteon",
                                            "streamlet", "simplex", "bullshark", "mysticeti"]
NETWORKS = [{}, {"latency": {"kind": "lognormal", "median": "20 ms", "sigma": 0.25}},
            {"latency": {"kind": "regions", "matrix": "aws"}}]
N_ITEMS = 8


def trimmed_mean(values):
    f = (len(values) - 1) // 3
    return statistics.fmean(sorted(values)[f:len(values) - f])


RULES = {"mean": statistics.fmean, "median": statistics.median, "trimmed-mean": trimmed_mean}


def count_differences(case, settings):
    rng = random.Random(case)
    n = rng.randint(4, 10)
    rule = rng.choice(list(RULES))
    rows = [[round(rng.gauss(100 + i, 1 + i), 3) for i in range(n)] for _ in range(N_ITEMS)]
    attackers, offset = rng.sample(range(n), rng.randint(0, (n - 1) // 3)), rng.choice([-30, 9, 500])
    wanted = [RULES[rule]([value + offset * (i in attackers) for i, value in enumerate(row)]) for row in rows]
    scenario = {"seed": case, "protocol": rng.choice(PROTOCOLS), "network": rng.choice(NETWORKS), "aggregator": rule,
                "workload": {"kind": "readings", "data": "t.csv", "reports": rng.choice(["open", "open", "sealed"]),
                             **settings},
                "record": ["decisions"]}
    n_different = 0
    for order in rng.sample(range(n), n), rng.sample(range(n), n):
        nodes = sorted(order.index(i) for i in attackers)
        attacks = [{"kind": "targeted", "offset": offset, "nodes": nodes}] if nodes else []
        table = [[f"s{i}" for i in order], *([row[i] for i in order] for row in rows)]
        study = Study({**scenario, "attacks": attacks}, {"t.csv": table})
        got = {int(row["item"]): row["value"] for row in study.table("decisions")}
        if not all(math.isclose(got.get(item, math.nan), value, rel_tol=1e-9) for item, value in enumerate(wanted)):
            print(f"case {case}:", scenario, attacks, order)
            n_different += 1
    return n_different


if __name__ == "__main__":
    explicit = {"quorum": int(sys.argv[3])} if sys.argv[3:] else {}
    n_wrong = sum(count_differences(case, explicit) for case in cases(300))
    print(f"{n_wrong} of {2 * len(cases(300))} runs differ from the plain loop.")
    sys.exit(int(n_wrong > 0))
