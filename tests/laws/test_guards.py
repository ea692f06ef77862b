#!/usr/bin/env python3
"""The simulator's guards decide no result: test_guards.py [N [FIRST]] tries N scenarios (5,000).

`liveness_bound` and the defaults of `stop` are multiplied by ten. No KPI of service, cost or error may move by more
than 1 %, unless the run halted, or reached a limit and names the key. The variable SYNOD names the program."""
import json
import math
import multiprocessing
import os
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter

WITH_CLIENTS = ["requests", "kv", "ledger", "transactions", "broadcast"]
WORKLOADS = WITH_CLIENTS + ["dimweight", "vector", "readings", "uptime", "jobs", "fltrain"]
KPIS = """decided throughput_per_s steady_throughput_per_s latency_mean_s latency_p99_s within availability
served_in_time outage_max_s commit_mean_s messages_per_item bytes_per_item messages_per_instance client_messages
transactions_per_item cpu_per_item_s processor_busy training_bytes mae corruption_rate accuracy loss
leader_changes elections split_votes instances block_time_mean_s""".split()


def draw(case):
    rng = random.Random(case)
    kind, n = WORKLOADS[case % len(WORKLOADS)], rng.choice([4, 5, 7])
    workload, stop = {"kind": kind}, {"items": rng.choice([20, 40])}
    protocols = ["raft", "pbft"] * 3 + ["tendermint", "jolteon", "central"]
    if kind in WITH_CLIENTS:
        workload |= {"clients": rng.choice([1, 3])} | rng.choice([{}, {"arrivals": "20 /s"}])
    elif kind == "fltrain":
        workload |= {"data": "synthetic", "rows": 60, "features": 2, "classes": 2, "rounds": 8}
        workload["committee"] = ["none", "elected", "none", "random"][case // len(WORKLOADS) % 4]
        stop = {}
    elif kind in ("uptime", "jobs"):
        stop = {"items": 8}
    else:
        workload |= {"arrivals": "20 /s", "quorum": rng.choice(["auto", "n"])}
        protocols += ["none"] * 2
    node, start = [rng.randrange(n)], {"from": f"{rng.randrange(600)} ms"}
    ending = start | rng.choice([{}, {"lasts": f"{rng.choice([1, 4, 12])} s"}])
    damage = rng.choice([
        {}, {"faults": [{"kind": "crash", "nodes": node, **ending}]},
        {"faults": [{"kind": "partition", "groups": [node], **ending}]},
        {"faults": [{"kind": "partition", "groups": [[0, 1]], **ending}]},
        {"attacks": [{"kind": "silent", "nodes": node, **ending}]}])
    return {"seed": case, "validators": n, "protocol": rng.choice(protocols), "workload": workload, "stop": stop,
            "network": {"latency": {"kind": "lognormal", "median": "20 ms", "sigma": .3},
                        "loss": rng.choice([0, 0, .01])}, "node": {"receive": "10 us"}, **damage}


def synod(command, scenario):
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        print(json.dumps(scenario), file=file, flush=True)
        done = subprocess.run([os.environ["SYNOD"], command, file.name, "--json"], capture_output=True, text=True,
                              timeout=100)
    assert done.returncode in (0, 1), f"{json.dumps(scenario)}\n{done.stdout}{done.stderr}"
    return done


def with_longer_guards(scenario):
    number, unit = re.search(r'"liveness_bound": "([\d.]+) (\w+)"', synod("check", scenario).stdout).groups()
    stop = scenario["stop"] or {"items": 10000, "time": "6000 s"}
    return scenario | {"liveness_bound": f"{math.ceil(10 * float(number))} {unit}", "stop": stop}


def try_case(case):
    scenario = draw(case)
    first, second = synod("run", scenario), synod("run", with_longer_guards(scenario))
    a, b = (json.loads(done.stdout)["rows"][0] for done in (first, second))
    moved = {kpi: (a[kpi]["mean"], b[kpi]["mean"]) for kpi in KPIS
             if kpi in a and not math.isclose(a[kpi]["mean"] or 0, b[kpi]["mean"] or 0, rel_tol=.01)}
    if not moved:
        return "kept their KPIs"
    if a.get("halted", {}).get("mean") == 1:
        return "halted"
    if "limit" in a["verdicts"] and re.search(r"`(liveness_bound|stop\.\w+)`", first.stderr):
        return "reached a limit, and named the key"
    print(f"case {case}: {a['verdicts']} {b['verdicts']} {moved}\n    {json.dumps(scenario)}", flush=True)
    return "failed"


def main(n=5000, first=0):
    with multiprocessing.Pool() as pool:
        counts = Counter(pool.imap_unordered(try_case, range(first, first + n)))
    print(f"Of {n} scenarios,", "; ".join(f"{count} {what}" for what, count in counts.most_common()))
    return counts["failed"] > 0


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
