#!/usr/bin/env python3
"""With default settings, an overload has the throughput of a run of three minutes within 15 %, or shows its collapse.

The load exceeds what a narrow link or a slow CPU can serve, by a bound that follows from the scenario. A service
has collapsed if it serves less than 10 % of this bound. At least 26 of 30 cases must pass.

usage: test_saturation.py [N [FIRST]]
"""
import json
import random
import sys

from studies import Study, cases, draw_between

PROTOCOLS = ["raft", "pbft", "hotstuff", "tendermint", "jolteon", "qbft"]


def draw(rng, case):
    n, capacity = rng.choice([4, 7]), draw_between(rng, 100, 600)
    scenario = {"seed": case, "validators": n, "protocol": PROTOCOLS[case % len(PROTOCOLS)],
                "network": {"latency": f"{draw_between(rng, 2, 50)} ms"},
                "workload": {"kind": "requests", "arrivals": f"{capacity * draw_between(rng, 1.3, 5):.0f} /s"}}
    if rng.random() < .5:
        size = rng.choice([1000, 4000])
        scenario["workload"]["size"] = f"{size} B"
        scenario["network"]["bandwidth"] = f"{capacity * 8 * size * (n - 1) / 1e6:.2f} Mbit/s"
    else:
        scenario["node"] = {rng.choice(["execute", "verify", "receive"]): f"{1e6 / capacity:.0f} us"}
    return scenario, capacity


def agrees(case):
    scenario, capacity = draw(random.Random(case), case)
    default = Study(scenario).table()[0]["throughput_per_s"]
    long = Study(scenario | {"stop": {"time": "180 s"}}).table()[0]["throughput_per_s"]
    has_collapsed = max(default, long) < capacity / 10
    if abs(default - long) <= .15 * long or has_collapsed:
        return True
    print(f"case {case}: {default:.1f} instead of {long:.1f} /s, with a bound of {capacity}\n  {json.dumps(scenario)}")
    return False


def main():
    results = [agrees(case) for case in cases(30)]
    print(f"{sum(results)} of {len(results)} overloads agree")
    sys.exit(30 * sum(results) < 26 * len(results))


if __name__ == "__main__":
    main()
