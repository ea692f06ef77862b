#!/usr/bin/env python3
"""The law of free networks: Raft's automatic window costs no time if nothing else does, and PBFT's one instance.

A setting has no costs, losses or faults. It has 4 to 40 validators, and constant, random or regional delays of 5 to
200 ms. Its load consists of predictions, of up to 20,000 requests a second, or of up to 1,000 waiting clients. High
loads get at most seven validators, since wide windows need much memory. Each latency is the mean of three runs.

1. In at least 98 % of the settings, neither protocol is over 5 % slower than with a wide window. With constant delays,
   both are also within 5 % of their papers' counts of message delays. Raft may need one more to announce a commit.
   In both comparisons, PBFT may also wait for the three delays of the previous instance.
2. No run is called overloaded, unless its batches are full.
3. No note blames `batch_delay`, whose timer the automatic window shares.

Usage: test_windows.py [N [FIRST]]. $SYNOD is the program."""
import json
import random
import statistics
import sys

from studies import Study, draw_between

WIDE = {"raft": {"window": 100_000}, "pbft": {"window": 100_000, "watermark_window": 100_000}}
SLOWDOWN = {"raft": 1, "pbft": 7 / 4}
# A request, the protocol's phases and the reply. A validator needs no reply, but Raft's followers must learn of the
# commit, which may first wait for the next append.
DELAYS = {"requests": {"raft": (4, 4), "pbft": (5, 8)}, "dimweight": {"raft": (3, 5), "pbft": (4, 7)}}
BATCH = 400


def draw_latency(rng, delay_ms):
    form = rng.choice(["constant", "random", "regional"])
    if form == "constant":
        return f"{delay_ms} ms"
    if form == "regional":
        return {"kind": "regions", "matrix": "aws"}
    return rng.choice([{"kind": "lognormal", "median": f"{delay_ms} ms", "sigma": rng.choice([.1, .25, .5])},
                       {"kind": "uniform", "min": f"{delay_ms / 2} ms", "max": f"{delay_ms * 1.5:.2f} ms"}])


def draw(case):
    rng = random.Random(case)
    delay_ms = draw_between(rng, 5, 200)
    latency = draw_latency(rng, delay_ms)
    n = round(draw_between(rng, 4, 40))
    load = rng.choice(["predictions", "open", "closed"])
    if load == "predictions":
        workload = {"kind": "dimweight", "arrivals": f"{draw_between(rng, 20, 200)} /s"}
        n_items = min(200, 2400 // n)
    elif load == "open":
        rate = draw_between(rng, 100, 20_000)
        workload = {"kind": "requests", "arrivals": f"{rate} /s"}
        n_items = max(1000, round(2 * rate))
    else:
        workload = {"kind": "requests", "clients": round(draw_between(rng, 10, 1000))}
        n_items = max(1000, 10 * workload["clients"])
    if n_items > 2000:
        n = rng.randint(4, 7)
    return {"seed": case, "replications": 3, "validators": n, "network": {"latency": latency}, "workload": workload,
            "stop": {"items": n_items}}, delay_ms / 1000 if isinstance(latency, str) else None


def mean_latency(rows):
    assert all(row["verdict"] == "completed" for row in rows)
    return statistics.mean(row["latency_mean_s"] for row in rows)


def judge(scenario, delay_s, protocol):
    """Returns the misses of the latency, and the false statements."""
    study = Study(scenario | {"protocol": protocol})
    rows = study.table()
    latency_s = mean_latency(rows)
    ratio = latency_s / mean_latency(Study(scenario | {"protocol": {"kind": protocol, **WIDE[protocol]}}).table())
    slow, false = [], []
    if ratio > 1.05 * SLOWDOWN[protocol]:
        slow.append(f"takes {ratio:.3f} times as long as with a wide window")
    least, most = DELAYS[scenario["workload"]["kind"]][protocol]
    if delay_s and not .95 * least <= latency_s / delay_s <= 1.05 * most:
        slow.append(f"takes {latency_s / delay_s:.2f} delays")
    if any(row["overloaded"] and row["items"] * row["transactions_per_item"] < .9 * BATCH * row["instances"]
           for row in rows):
        false.append("is called overloaded")
    notes = json.loads(study.call("show", "s.h5", "--notes", "--json"))
    if any("batch_delay" in note["text"] for note in notes):
        false.append("gets a note on `batch_delay`")
    return slow, false


def main(n="200", first="0"):
    slow_cases, false_cases = set(), set()
    for case in range(int(first), int(first) + int(n)):
        scenario, delay_s = draw(case)
        for protocol in WIDE:
            slow, false = judge(scenario, delay_s, protocol)
            if slow:
                slow_cases.add(case)
            if false:
                false_cases.add(case)
            if slow or false:
                print(f"case {case}: {protocol} {', and '.join(slow + false)}: {json.dumps(scenario)}", flush=True)
    print(f"{len(slow_cases)} of {n} settings miss their latency, and {len(false_cases)} get a false mark or note")
    return len(slow_cases) > .02 * int(n) or len(false_cases) > 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
