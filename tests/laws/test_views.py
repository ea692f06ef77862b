#!/usr/bin/env python3
"""The law of PBFT's view change: test_views.py [N [FIRST]]

Under light load, one faulty primary causes an outage of at most 5 B. B is the sum of both timeouts, ten delays, and one
replica's time to send its view change and to vote again. The factor 5 was chosen after trials.
"""
import random
import sys

from studies import Study, cases, draw_between

# The cores, and the microseconds to send, receive, make a MAC, sign and verify.
PRESETS = {"server": (16, 6, 4, 1.7, 21, 63), "laptop": (8, 4.3, 2.9, 1.2, 15, 45), "board": (4, 22, 15, 6.3, 77, 232)}
DELAY_S, RATE = 0.01, 4


def outage_in_bounds(case):
    rng = random.Random(case)
    n, k, preset = rng.randint(16, 64), rng.randint(1, 98), rng.choice(sorted(PRESETS))
    link, has_macs = draw_between(rng, 10, 1000), rng.random() < 0.5
    fault = {"kind": rng.choice(["crash", "silent", "equivocate"]), "nodes": [0], "from": f"{(k + 0.5) / RATE} s"}
    scenario = {"seed": case, "validators": n, "node": {"like": preset}, "liveness_bound": "off",
                "protocol": {"kind": "pbft", "view_timeout": "1 s",
                             "authentication": "macs" if has_macs else "signatures"},
                "network": {"latency": f"{DELAY_S} s", "bandwidth": f"{link} Mbit/s"},
                "workload": {"kind": "requests", "size": "128 B", "client_timeout": "500 ms",
                             "arrivals": {"kind": "regular", "rate": f"{RATE} /s"}},
                "faults" if fault["kind"] == "crash" else "attacks": [fault]}
    quorum = (n + (n - 1) // 3) // 2 + 1
    n_bytes = k * (n - 1) * (192 + 16 * (n - 1) if has_macs else 64 * (quorum + 2))
    cores, send, receive, mac, sign, verify = PRESETS[preset]
    vote_us = send + receive + (2 * mac if has_macs else verify + sign / (n - 1)) / cores
    bound_s = 1.5 + 10 * DELAY_S + 8 * n_bytes / (1e6 * link) + 2 * k * (n - 1) * vote_us / 1e6
    scenario["stop"] = {"items": k + 12, "time": f"{k / RATE + 11 * bound_s:.0f} s"}
    run = Study(scenario).table()[0]
    outage = run["outage_max_s"] / bound_s if run["unanswered"] == 0 else float("inf")
    if not outage <= 5:
        print(f"case {case} has an outage of {outage:.3g} B: {scenario}")
    return outage


if __name__ == "__main__":
    outages = [outage_in_bounds(case) for case in cases(120)]
    n_within = sum(outage <= 5 for outage in outages)
    print(f"{n_within} of {len(outages)} outages stay within 5 B. The longest is {max(outages):.3g} B.")
    sys.exit(int(n_within < len(outages)))
