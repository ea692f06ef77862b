#!/usr/bin/env python3
"""The law of recovery: under every protocol that serves requests, no item waits much longer than an outage.

A case has requests or predictions, and CPU costs. Its rate is lowered until a run without faults bears twice as much. A
partition, a crash or a pause then lasts for a time D, in a third of the cases from the start of the run. Up
to a quarter have a `slow-link` throughout, and as many a `client_timeout` below the usual latency.

A plain queue that stops for D lets no item wait longer than D + L, where L is the longest wait without the stop. In at
least 97 % of the cases, the protocol must answer every item within 3 (D + L) + 5 s.

Usage: test_recovery.py [N [FIRST [PROTOCOL]]]. $SYNOD is the program. PROTOCOL is a name or the path of a script.
Without it, all shipped protocols take turns."""
import json
import math
import os
import random
import re
import statistics
import subprocess
import sys
from pathlib import Path

from studies import Study, draw_between
from tolerance_of_outages import WITH_FIFTHS

SCRIPTS = [Path(__file__).resolve().parents[2] / "scenarios/lua" / name
           for name in ("quorum.lua", "two-phase-commit.lua")]
LEFT_OUT = ["exchange", "approximate", "lua", "external"]  # these serve no requests, or need a user's file
UNITS_S = {"nakamoto": 600, "authority": 5, "gasper": 100}  # these chains get longer faults and a light load


def shipped_protocols():
    listing = subprocess.check_output([os.environ["SYNOD"], "list", "protocols"], text=True)
    names = re.findall(r"^  ([a-z-]+): ", listing, re.M)
    return [name for name in names if name not in LEFT_OUT] + [str(path) for path in SCRIPTS]


def longest_wait_s(scenario):
    row, = Study(scenario).table()
    return row["latency_max_s"] if row["verdict"] == "completed" and row["unanswered"] == 0 else math.inf


def loaded(scenario, rate, for_s, unit_s=1):
    return scenario | {"workload": scenario["workload"] | {"arrivals": f"{rate:.4g} /s"},
                       "stop": {"items": max(20, int(rate * for_s)), "time": f"{for_s + 100 * unit_s:.0f} s"}}


def bears_twice(scenario, rate):
    wait_s = longest_wait_s(loaded(scenario, 2 * rate, 6))
    return wait_s <= .5 or wait_s < min(3, 2 * longest_wait_s(loaded(scenario, rate, 6)))


def slowed(scenario, rng):
    """Lets usual answers take longer than the clients' timeout in half of the cases, if the load remains bearable."""
    choice, slow = rng.random(), scenario
    if choice < .25:
        slow = scenario | {"faults": [{"kind": "slow-link", "delay": f"{draw_between(rng, 100, 300)} ms"}]}
    elif choice < .5:
        row, = Study(scenario).table()
        timeout_s = rng.uniform(.5, .9) * row["latency_p50_s"]
        slow = scenario | {"workload": scenario["workload"] | {"client_timeout": f"{max(timeout_s, .01):.4f} s"}}
    return slow if slow is scenario or longest_wait_s(slow) < 10 else scenario


def draw(case, protocol):
    """Returns the scenario without its fault, the fault, and its length."""
    rng = random.Random(case)
    unit_s = UNITS_S.get(protocol, 1)
    n = 6 if protocol in WITH_FIFTHS else rng.choice([4, 4, 7])
    cost_ms = draw_between(rng, 1.5, 5)
    workload, scale = rng.choice([({"kind": "requests"}, 1), ({"kind": "requests", "clients": 4}, 3),
                                  ({"kind": "dimweight"}, 1 / n)])
    rate = rng.uniform(.25, .5) * scale * 1000 / cost_ms / (1 if unit_s == 1 else 30 * unit_s)
    scenario = {"seed": case, "replications": 1, "validators": n, "protocol": protocol, "workload": workload,
                "network": {"latency": f"{draw_between(rng, 5, 50)} ms"}, "node": {"receive": f"{cost_ms} ms"}}
    kind, half = rng.choice(["partition", "partition", "crash", "pause"]), rng.sample(range(n), n // 2)
    from_s, length_s = rng.choice([0, 2, 2]) * unit_s, draw_between(rng, 3, 12) * unit_s
    fault = {"kind": kind, "from": f"{from_s} s", "lasts": f"{length_s:.2f} s"}
    fault |= {"groups": [half]} if kind == "partition" else {"nodes": rng.choice([half, [0]])}
    while unit_s == 1 and not bears_twice(scenario, rate):
        rate *= .6
        assert rate > .1, f"case {case} serves no load: {json.dumps(scenario)}"
    scenario = loaded(scenario, rate, from_s + 4 * length_s, unit_s)
    return slowed(scenario, rng) if unit_s == 1 else scenario, fault, length_s


def main(n="200", first="0", only=""):
    if only.endswith(".lua"):
        only = str(Path(only).resolve())  # each study runs in a folder of its own
    protocols = [only] if only else shipped_protocols()
    ratios, n_missed, n_slow = [], 0, 0
    for case in range(int(first), int(first) + int(n)):
        usual, fault, length_s = draw(case, protocols[case % len(protocols)])
        n_slow += "faults" in usual or "client_timeout" in usual["workload"]
        plain_s = length_s + longest_wait_s(usual)
        assert plain_s < math.inf, f"case {case} fails without its fault: {json.dumps(usual)}"
        scenario = usual | {"faults": usual.get("faults", []) + [fault]}
        wait_s = longest_wait_s(scenario)
        ratios.append(wait_s / plain_s)
        if not wait_s <= 3 * plain_s + 5:
            n_missed += 1
            print(f"case {case}: {wait_s:.1f} s instead of {plain_s:.1f} s: {json.dumps(scenario)}", flush=True)
    print(f"in {n_missed} of {n} cases, an item waited too long; in the median, the longest wait was "
          f"{statistics.median(ratios):.2f} times that of a plain queue; {n_slow} cases had a slow service")
    return n_missed > .03 * int(n)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
