#!/usr/bin/env python3
"""The law of `min_reports: 2f+1`, for the median without a scorer, fixed members and a BFT protocol.

Usage: test_minimum.py [N [FIRST [MINIMUM]]]. With the MINIMUM 1, the law must fail.

1. If f validators combine false values with another attack, no decision leaves the range of the honest readings.
2. If f validators crash instead, each item gets a value, unless the protocol stalls without the key too.
"""
import math
import random
import sys
from collections import Counter

from studies import Study, cases

PROTOCOLS = ["pbft", "pbft", "pbft", "qbft", "tendermint", "hotstuff", "chained-hotstuff", "jolteon", "streamlet",
             "simplex", "bullshark", "mysticeti"]
LIES = [{"kind": "targeted", "offset": 500}, {"kind": "targeted", "offset": -500, "heard_by": "half"},
        {"kind": "sign-flip"}, {"kind": "inflation"}, {"kind": "random"}, {"kind": "alie"}, {"kind": "not-a-number"},
        {"kind": "adaptive", "search": "quick"}]
OTHERS = ["censor"] * 5 + ["pick-reports", "slow-primary", "equivocate", "double-vote", "silent", "replay"]
N_ITEMS = 8


def try_case(case, minimum):
    rng = random.Random(case)
    n = rng.randint(4, 11)
    f = (n - 1) // 3
    faulty = list(range(f)) if rng.random() < 0.7 else rng.sample(range(n), f)
    honest = [i for i in range(n) if i not in faulty]
    rows = [[round(rng.gauss(100, 1), 3) for _ in range(n)] for _ in range(N_ITEMS)]
    quorum, reports = rng.choice([("n", "open"), ("auto", "open"), ("n", "sealed")])
    workload = {"kind": "readings", "data": "t.csv", "quorum": quorum, "reports": reports,
                "deadline": rng.choice(["auto", "300 ms"])}
    scenario = {"seed": case, "protocol": rng.choice(PROTOCOLS), "aggregator": "median", "record": ["decisions"],
                "network": {"latency": {"kind": "lognormal", "median": "20 ms", "sigma": 0.25}}}

    def values(least, **keys):
        study = Study({**scenario, "workload": {**workload, "min_reports": least}, **keys},
                      {"t.csv": [[f"s{i}" for i in range(n)], *rows]})
        return {int(row["item"]): row["value"] for row in study.table("decisions") if math.isfinite(row["value"])}
    lie = {**rng.choice(LIES), "nodes": faulty}
    censor = {"kind": "censor", "nodes": faulty, "of": rng.sample(honest, len(honest) - rng.choice([1, f, f + 1]))}
    other = {"kind": rng.choice(OTHERS), "nodes": faulty}
    try:
        decided = values(minimum, attacks=[lie, censor if other["kind"] == "censor" else other])
    except AssertionError as refusal:
        assert f"attack `{other['kind']}` needs" in str(refusal), refusal
        decided = values(minimum, attacks=[lie, censor])
    ranges = [sorted(row[i] for i in honest) for row in rows]
    is_outside = any(not ranges[item][0] <= value <= ranges[item][-1] for item, value in decided.items())
    crash = [{"kind": "crash", "nodes": faulty, "from": f"{rng.choice([0, rng.randint(1, 150)])} ms"}]
    lacks_values = len(values(minimum, faults=crash)) < N_ITEMS
    stalls = lacks_values and len(values(1, faults=crash)) < N_ITEMS
    if is_outside or (lacks_values and not stalls):
        print(f"case {case}:", scenario["protocol"], workload, [lie, other] if is_outside else crash)
    return Counter(decisions=len(decided), outside=int(is_outside), lacking=lacks_values - stalls, stalls=int(stalls))


if __name__ == "__main__":
    counts = sum((try_case(case, (sys.argv[3:] or ["2f+1"])[0]) for case in cases(300)), Counter())
    print(f"{counts['outside']} of {len(cases(300))} cases leave the honest range, in {counts['decisions']} decisions.",
          f"{counts['lacking']} lack values after crashes, and {counts['stalls']} more also stall without the key.")
    sys.exit(int(counts["outside"] + counts["lacking"] > 0 or counts["decisions"] == 0))
