#!/usr/bin/env python3
"""The second part of the law of recovery: after a fault, the latency of the voting protocols returns to normal.

A case has predictions or requests, constant delays, and neither costs nor losses. A crash, a pause, an isolation or a
partition ends. The items of a window that begins 30 s later are compared with the same items in a run without it.

1. The mean latencies agree within 10 % in at least 97 % of the cases.
2. Each tenth case isolates one backup of PBFT under predictions, for so long that it leaves the view alone. All of
   these must agree.

Usage: return_to_normal.py [N [FIRST [PROTOCOL]]]. $SYNOD is the program. With PROTOCOL, other cases are left out. This
part has no cases for other protocols, or for scripts."""
import json
import random
import sys

from studies import Study, draw_between
from tolerance_of_outages import PROTOCOLS as WITH_FINAL_COMMITS, WITH_FIFTHS

PROTOCOLS = [protocol for protocol in WITH_FINAL_COMMITS if protocol != "central"] + ["streamlet"]
BEGINS_S = 2
SETTLES_S = 30
WINDOW_S = 10


def has_lone_backup(case):
    return case % 10 == 0


def draw_fault(rng, n):
    kind = rng.choice(["crash", "pause", "isolate", "partition"])
    nodes = rng.sample(range(n), rng.randint(1, n // 2))
    return {"kind": kind, "groups": [nodes]} if kind == "partition" else {"kind": kind, "nodes": nodes}


def draw(case):
    rng = random.Random(case)
    protocol = "pbft" if has_lone_backup(case) else PROTOCOLS[(case - case // 10) % len(PROTOCOLS)]
    n = 6 if protocol in WITH_FIFTHS else rng.choice([4, 4, 7])
    workload = rng.choice([{"kind": "dimweight"}, {"kind": "requests", "clients": 4}])
    fault, length_s = draw_fault(rng, n), draw_between(rng, .5, 8)
    if has_lone_backup(case):
        workload = {"kind": rng.choice(["dimweight", "vector"])}
        fault, length_s = {"kind": "isolate", "nodes": [rng.randrange(1, n)]}, draw_between(rng, 2, 8)
    from_s = BEGINS_S + length_s + SETTLES_S
    return {"seed": case, "replications": 1, "validators": n, "protocol": protocol,
            "network": {"latency": f"{draw_between(rng, 5, 50)} ms"},
            "workload": workload | {"arrivals": f"{draw_between(rng, 10, 50)} /s"},
            "faults": [fault | {"from": f"{BEGINS_S} s", "lasts": f"{length_s} s"}],
            "warmup": f"{from_s:.3f} s", "stop": {"time": f"{from_s + WINDOW_S:.3f} s"}}


def latency_ratio(scenario):
    """NaN: no item of the window was answered."""
    after, usual = (Study(scenario | {"faults": faults}).table()[0] for faults in (scenario["faults"], []))
    return after["latency_mean_s"] / usual["latency_mean_s"]


def main(n="200", first="0", only=""):
    if only not in ("", *PROTOCOLS):
        return False
    cases = [case for case in range(int(first), int(first) + int(n)) if only in ("", draw(case)["protocol"])]
    misses = []
    for case in cases:
        ratio = latency_ratio(draw(case))
        if not abs(ratio - 1) <= .1:
            misses.append(case)
            print(f"case {case}: the latency is {ratio:.2f} times the usual one: {json.dumps(draw(case))}", flush=True)
    n_lone, n_lone_missed = (sum(map(has_lone_backup, some)) for some in (cases, misses))
    print(f"{len(misses)} of {len(cases)} latencies did not return to normal, "
          f"and {n_lone_missed} of the {n_lone} with a lone backup of PBFT")
    return len(misses) > .03 * len(cases) or n_lone_missed > 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
