#!/usr/bin/env python3
"""The law of tolerance: Raft and PBFT recover from all faults and attacks within their bounds.

A case has 100 to 1,000 items a second, at most half of the bandwidth in use, and at least five checkpoints or
snapshots. Some validators of PBFT attack. Others crash, pause or are cut off, and return. Each counts as down until
its time to catch up has passed: twice what its backlog needs on the spare bandwidth, plus 8 s. Then further validators
crash, as many as f allows.

1. No run stalls, halts or is unsafe. An attack may slow the service, as long as it answers everything.
2. In at least 95 % of the cases, each returned validator lacks at most a second of the log when its time has passed.

Usage: test_tolerance.py [N [FIRST [PROTOCOL]]]. $SYNOD is the program. The protocols take turns, and with PROTOCOL the
cases of the other one are left out."""
import collections
import csv
import json
import math
import os
import random
import subprocess
import sys
import tempfile
from typing import Any

from studies import draw_between

Scenario = dict[str, Any]

PROTOCOLS = ["raft", "pbft"]
WITH_CLIENTS = ["requests", "kv", "ledger", "transactions", "broadcast"]
WITH_PREDICTIONS = ["dimweight", "vector", "readings", "uptime", "jobs"]
ATTACKS = ["silent", "slow-primary", "equivocate", "double-vote", "withhold", "forge-certificate", "bend-certificate",
           "campaign", "false-reply", "censor", "selective", "bad-macs", "replay", "crash-prone", "twins", "collude"]
FAULT_BEGINS_S = 1
GRACE_S = 8
AFTERWARDS_S = 4  # of load, after the further crashes


def make_workload(rng: random.Random, kind: str, rate: float) -> Scenario:
    if kind == "uptime":
        return {"kind": kind, "websites": 4, "interval": f"{4e6 / rate:.0f} us", "profiles": ["good"]}
    if kind == "readings":
        return {"kind": kind, "data": {"kind": "walk", "every": f"{1e6 / rate:.0f} us"}}
    workload: Scenario = {"kind": kind, "arrivals": f"{rate} /s"}
    if kind == "jobs":
        workload |= {"workers": round(rate), "work": "10 ms", "poll": "500 ms", "request": "10 ms"}
    if kind in WITH_CLIENTS:
        workload |= {"clients": rng.randint(1, 8), "size": f"{draw_between(rng, 100, 100_000):.0f} B"}
    return workload


def draw_attack(rng: random.Random, scenario: Scenario, attackers: list[int]) -> Scenario:
    has_clients = scenario["workload"]["kind"] in WITH_CLIENTS
    kind = rng.choice([kind for kind in ATTACKS if has_clients or kind != "false-reply"])
    attack = {"kind": kind, "nodes": attackers, "from": f"{rng.choice([0, FAULT_BEGINS_S])} s"}
    honest = [i for i in range(scenario["validators"]) if i not in attackers]
    rng.shuffle(honest)
    few, others = honest[:len(attackers)], honest[len(attackers):]
    if kind == "bad-macs":
        scenario["protocol"]["authentication"] = "macs"
    return attack | {"selective": {"to": others}, "bad-macs": {"to": few}, "twins": {"groups": [few, others]},
                     "censor": {"of": ["client 0" if has_clients else few[0]]},
                     "crash-prone": {"up": "3 s"}}.get(kind, {})


def synod(folder: str, *words: str) -> list[dict[str, str]]:
    out = subprocess.check_output([os.environ["SYNOD"], *words], cwd=folder, text=True)
    return list(csv.DictReader(out.splitlines()))


def run(scenario: Scenario) -> tuple[dict[str, str], list[dict[str, str]]]:
    """Returns the run's row, and those of its validators."""
    with tempfile.TemporaryDirectory() as folder:
        with open(os.path.join(folder, "s.yaml"), "w") as file:
            json.dump(scenario, file)
        done = subprocess.run([os.environ["SYNOD"], "run", "s.yaml", "-q", "--no-table", "-j1", "-o", "s.h5"],
                              cwd=folder, capture_output=True, text=True, check=False)
        assert done.returncode == 0, f"{json.dumps(scenario)}\n{done.stderr}"
        row, = synod(folder, "show", "s.h5", "--csv")
        return row, synod(folder, "show", "s.h5", "--csv", "--table", "validators")


def limit_bandwidth(rng: random.Random, scenario: Scenario, rate: float) -> tuple[float, float]:
    """Returns the bytes that the log grows in a second, and the spare bytes a second of the busiest validator.
    A run with the items of one second, and without faults or limits, measures both, since the leader sends the log to
    each other validator."""
    _, validators = run(scenario | {"stop": {"items": round(rate)}})
    busiest = max(float(row["bytes_sent"]) for row in validators)
    spare = math.inf
    if rng.random() < .7:
        bandwidth = busiest / rng.choice([.5, draw_between(rng, .02, .5)])
        scenario["network"]["bandwidth"] = f"{8 * bandwidth:.0f} bit/s"
        spare = bandwidth - busiest
    return busiest / (scenario["validators"] - 1), spare


def draw(case: int) -> tuple[Scenario, list[int], list[int], float]:
    """Returns the scenario, the validators that return, those that crash later, and the time of this crash."""
    rng = random.Random(case)
    kind = PROTOCOLS[case % 2]
    n = rng.choice([3, 4, 5, 7] if kind == "raft" else [4, 4, 5, 7])
    f = (n - 1) // (2 if kind == "raft" else 3)
    workload = rng.choice(WITH_CLIENTS + WITH_PREDICTIONS)
    rate = 100 if workload == "jobs" else draw_between(rng, 100, 1000)  # more jobs take minutes to simulate
    delay_ms = draw_between(rng, 1, 60)
    latency = rng.choice([f"{delay_ms} ms", {"kind": "uniform", "min": f"{delay_ms / 2} ms", "max": f"{delay_ms} ms"}])
    scenario: Scenario = {"seed": case, "replications": 1, "validators": n, "protocol": {"kind": kind},
                          "network": {"latency": latency}, "workload": make_workload(rng, workload, rate),
                          "record": ["validators"]}
    log_per_s, spare = limit_bandwidth(rng, scenario, rate)
    snapshot_bytes = 0.
    if kind == "raft":
        snapshot_bytes = min(draw_between(rng, 1e5, 5e7), 2 * spare)
        scenario["protocol"] |= {"snapshot_every": rng.choice([20, 100, round(rate)]),
                                 "snapshot_size": f"{snapshot_bytes:.0f} B"}
    else:
        scenario["protocol"]["checkpoint_interval"] = rng.choice([20, 100, 100])

    order = rng.sample(range(n), n)
    if rng.random() < .5:
        order.sort(key=lambda i: i != 0)  # the first leader
    n_attackers = rng.randint(1, f) if kind == "pbft" and rng.random() < .6 else 0
    attackers, honest = order[:n_attackers], order[n_attackers:]
    if attackers:
        scenario["attacks"] = [draw_attack(rng, scenario, attackers)]
    n_left = f - n_attackers
    away = honest[:rng.randint(1, n_left)] if n_left else []
    away_s = draw_between(rng, .5, 6) if away else 0
    window = {"from": f"{FAULT_BEGINS_S} s", "lasts": f"{away_s} s"}
    fault = rng.choice([{"kind": "crash", "nodes": away}, {"kind": "pause", "nodes": away},
                        {"kind": "partition", "groups": [away]}])
    scenario["faults"] = [fault | window] if away else []
    backlog = len(away) * (away_s * log_per_s + snapshot_bytes)
    due_s = round(FAULT_BEGINS_S + away_s + 2 * backlog / spare + GRACE_S, 3)
    scenario["stop"] = {"items": round(rate * (due_s + AFTERWARDS_S)), "time": "1000 s"}
    return scenario, away, rng.sample(honest[len(away):], n_left), due_s


def judge(case: int) -> list[str]:
    """Returns what the case has shown, and prints the scenario of a failure."""
    scenario, away, later, due_s = draw(case)
    whole = dict(scenario)
    if later:
        whole["faults"] = scenario["faults"] + [{"kind": "crash", "nodes": later, "from": f"{due_s} s"}]
    row, validators = run(whole)
    shown = []
    interval = scenario["protocol"].get("snapshot_every") or scenario["protocol"]["checkpoint_interval"]
    if row["verdict"] != "completed" or float(row["unfinished"]) > 0:
        print(f"case {case}: {row['verdict']}, {row['verdict_reason']}: {json.dumps(whole)}", flush=True)
        shown.append("stalled")
    elif max(int(validator["committed"]) for validator in validators) < 5 * interval:
        return ["short"]
    if away:
        until_due = scenario | {"stop": {"time": f"{due_s} s"}, "checkers": "off"}
        committed = [int(validator["committed"]) for validator in run(until_due)[1]]
        lag_s = due_s * (1 - min(committed[i] for i in away) / max(*committed, 1))
        shown.append("returned")
        if lag_s > 1:
            print(f"case {case}: a validator lacks {lag_s:.1f} s of the log: {json.dumps(until_due)}", flush=True)
            shown.append("late")
    return shown + ["judged"]


def main(n: str = "1000", first: str = "0", protocol: str = "") -> bool:
    if protocol not in ("", *PROTOCOLS):
        sys.exit(f"the protocol must be raft or pbft, got {protocol}")
    counts: collections.Counter[str] = collections.Counter()
    case = int(first)
    while counts["judged"] < int(n):
        if protocol in ("", PROTOCOLS[case % 2]):
            counts.update(judge(case))
        case += 1
    print(f"{counts['stalled']} of {n} runs stalled; in {counts['late']} of {counts['returned']} cases with a return, "
          f"a validator was late; {counts['short']} further cases had fewer than five checkpoints or snapshots")
    return counts["stalled"] > 0 or counts["late"] > .05 * counts["returned"]


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
