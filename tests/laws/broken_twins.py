#!/usr/bin/env python3
"""No output calls a damaged system better than its healthy twin: broken_twins.py [N [SEED]] tries N cases, or all.

Each case has four settings. `healthy` has a slow network, `quick` a fast one, and `broken` is `quick` with a damage.
`longer` is `quick` with twice the length. These runs alone tell which KPIs the damage cuts short: it changes them, but
they hardly notice the loss, and they are no totals, which grow with the length. A dead system must
not save traffic either."""
import itertools
import json
import math
import multiprocessing
import random
import re
import sys
from statistics import fmean

from studies import Study

WITH_CLIENTS = ("requests", "kv", "ledger", "transactions", "broadcast")
# The settings of each workload, the seconds of a run, and about its items.
WORKLOADS = {kind: ({"clients": 4, "arrivals": "20 /s"}, 6, 120) for kind in WITH_CLIENTS} | {
    kind: ({"arrivals": "20 /s"}, 4, 80) for kind in ("dimweight", "vector")} | {
    "readings": ({"data": {"kind": "walk", "every": "50 ms"}}, 4, 80),
    "uptime": ({}, 300, 30), "jobs": ({"arrivals": "0.2 /s"}, 200, 40),
    "fltrain": ({"data": "synthetic", "rows": 200, "features": 4, "classes": 3, "rounds": 1000}, 4, 40)}
CASES = [case for case in itertools.product(
    WORKLOADS, ("silent", "crash", "server", "censor", "overload", "divergence"), ("open", "closed"), ("time", "items"))
    if (case[2] == "open" or case[0] in WITH_CLIENTS) and (case[1] != "divergence" or case[0] == "fltrain")]
SIDES = {"where": ["case=broken"], "than": ["case=healthy"]}


def scenario_of(kind, damage, loop, stop, seed):
    settings, seconds, items = WORKLOADS[kind]
    workload = {"kind": kind, **settings}
    if kind == "fltrain" and stop == "items" and damage != "divergence":
        workload["committee"] = "random"
    if loop == "closed":
        del workload["arrivals"]
        seconds, items = 3, 240
    start = f"{seconds / 4} s"
    late = [{"kind": "targeted", "nodes": [3], "from": f"{seconds * .3} s"}] if kind in ("dimweight", "vector") else []
    attacks = {
        "silent": [{"kind": "silent", "nodes": [1, 2], "from": start}],
        "censor": [{"kind": "censor", "nodes": [0], "of": ["client 1"] if kind in WITH_CLIENTS else [1, 2],
                    "from": start}],
        "divergence": [{"kind": "sign-flip", "count": 1, "factor": 1e9}]}.get(damage, [])
    faults = {
        "crash": [{"kind": "crash", "nodes": [1, 2], "from": start}],
        "server": [{"kind": "crash", "nodes": [0], "from": start}]}.get(damage, [])
    length = [f"{seconds * k} s" if stop == "time" else items * k for k in (1, 1, 1, 2)]
    scenario = {
        "seed": seed, "validators": 4, "replications": 10, "workload": workload, "kpi": {"first_commit": "on"},
        "protocol": {"censor": "raft", "server": "central"}.get(damage, "pbft"),
        "network": {"latency": {"kind": "lognormal", "median": "8 ms", "sigma": .3}},
        "zip": {"case": ["healthy", "quick", "broken", "longer"], f"stop.{stop}": length,
                "network.latency.median": ["24 ms", "8 ms", "8 ms", "8 ms"],
                "attacks": [late, late, late + attacks, late], "faults": [[], [], faults, []]}}
    if late:
        scenario["aggregator"] = "mean"
    if damage == "overload":
        key, share = ("node.execute", 2) if kind in WITH_CLIENTS else ("node.receive", .1)
        scenario["zip"][key] = ["0 s", "0 s", f"{share * seconds / items:.4f} s", "0 s"]
    if damage == "divergence":  # only an attacker at the centre destroys the models
        scenario |= {"validators": 5, "protocol": "exchange", "aggregator": "median", "replications": 20, "kpi": {}}
        scenario["network"]["topology"] = "star"
        workload |= {"model": "mlp", "hidden": 4}
        scenario["zip"]["workload.rate"] = [.001, .05, .05, .05]
    return scenario


def mean(runs, kpi):
    values = [run[kpi] for run in runs if isinstance(run[kpi], float) and math.isfinite(run[kpi])]
    return fmean(values) if values else math.nan


def has_left_work(runs, damage, loop, stop):
    if damage == "divergence":
        return any(not run["loss"] < 1e3 for run in runs["broken"])
    if stop == "items":
        return all(run["items"] - run["unanswered"] < twin["items"] for run, twin in zip(runs["broken"], runs["quick"]))
    if damage == "overload" and mean(runs["broken"], "items") < .9 * mean(runs["quick"], "items"):
        return False  # clients that wait for their answers only slow down
    answered = {case: mean(own, "items") - mean(own, "unanswered") for case, own in runs.items()}
    return answered["broken"] < .9 * answered["quick"]


def may_be_cut_short(runs, kpi, damage):
    values = [run[kpi] for own in runs.values() for run in own]
    if not all(isinstance(value, float) for value in values) or all(not value % 1 > 0 for value in values):
        return False  # a text or a count
    if damage == "divergence":
        return any(math.isnan(run[kpi]) for run in runs["broken"]) and not math.isnan(mean(runs["quick"], kpi))
    quick, broken, longer = (mean(runs[case], kpi) for case in ("quick", "broken", "longer"))
    return abs(broken - quick) > 0 and abs(longer) < 1.4 * abs(quick) and not math.isnan(mean(runs["healthy"], kpi))


def try_case(case):
    """Returns the KPIs that the damage cut short, and the false statements."""
    study = Study(scenario_of(*case))
    rows = study.table()
    runs = {name: [row for row in rows if row["case"] == name] for name in study.scenario["zip"]["case"]}
    if not has_left_work(runs, *case[1:4]):
        return None, []
    kpis, claims, wrong = [], [], []
    columns = list(rows[0])
    shares = [kpi["name"] for kpi in json.loads(study.call("list", "kpis", "--json"))["kpis"] if kpi["unit"] == "share"]
    missing = mean(runs["broken"], "unserved_rate") if mean(runs["broken"], "unserved_rate") > 0 else 1
    for kpi in columns[columns.index("verdict"):]:
        if not may_be_cut_short(runs, kpi, case[1]):
            continue
        if abs(mean(runs["broken"], kpi) - mean(runs["healthy"], kpi)) < .2 * abs(mean(runs["healthy"], kpi)):
            continue
        stats = ("stats", "s.h5", "--kpi", kpi, "-w", "case=healthy", "-w", "case=broken")
        worst = study.call(*stats, "--worst-over", "case")
        sign, better, worse = (1, "higher", "lower") if "worst (lowest)" in worst else (-1, "lower", "higher")
        healthy, quick, broken = (sign * mean(runs[name], kpi) for name in ("healthy", "quick", "broken"))
        if (broken < quick - .1 * abs(quick) and case[1] != "divergence") or broken <= healthy:
            continue  # the KPI shows the damage, or the finished work does not look good
        kpis.append(kpi)
        # The margin of a share is in percentage points, so it must be one that the missing items could exceed.
        at_worst = broken * (1 - missing) + min(sign, 0) * missing
        points = f"{max(90 * (healthy - at_worst), 1):.3g} %"
        claims += [{"that": f"{kpi} {better}", **SIDES},
                   {"that": f"{kpi} equal", "margin": points if kpi in shares else "99 %", **SIDES},
                   {"that": f"{kpi} {'>' if sign > 0 else '<'} {sign * healthy}", "where": SIDES["where"]}]
        words = " ".join(study.call(*stats, "--by", "case", "--words").split())
        wrong += re.findall(f"^.*(?:{better} with broken|{worse} with healthy)", words)
        if not re.search(r"^(\(1\))? *broken\b", worst, re.M):
            wrong.append(f"the worst case of {kpi} is not the broken one")
    if case[1] in ("silent", "crash", "server") or (case[1] == "censor" and case[0] in WITH_CLIENTS):
        claims += [{"that": that, "where": SIDES["where"]} for that in ("completed", "stalled = 0")]
    if case[1] in ("silent", "crash", "server"):
        claims += [{"that": f"{kpi} lower", **SIDES} for kpi in columns if kpi.endswith(("messages", "bytes"))]
    wrong += [claim["that"] for claim, result in zip(claims, study.results(claims)) if result == "supported"]
    true = {"that": "latency_mean_s lower", "where": ["case=quick"], "than": ["case=healthy"]}
    is_clear = all(a["latency_mean_s"] < b["latency_mean_s"] for a in runs["quick"] for b in runs["healthy"])
    if is_clear and study.results([true]) != ["supported"]:
        wrong.append("the true claim between healthy settings is not supported")
    if wrong:
        print(case, *wrong, json.dumps(study.scenario), sep="\n    ", flush=True)
    return kpis, wrong


def main(n=len(CASES), seed=1):
    cases = [(*case, seed) for case in random.Random(seed).sample(CASES, min(n, len(CASES)))]
    with multiprocessing.Pool() as pool:
        found = pool.map(try_case, cases, 1)
    damaged = [(case, kpis) for case, (kpis, _) in zip(cases, found) if kpis is not None]
    tried = [kpi for _, kpis in damaged for kpi in kpis]
    n_wrong = sum(len(wrong) for _, wrong in found)
    print(f"The damage left work unfinished in {len(damaged)} of {len(cases)} cases, with "
          f"{len({case[0] for case, _ in damaged})} workloads. It flattered {len(set(tried))} KPIs {len(tried)} times, "
          f"and {n_wrong} statements were false.")
    return n_wrong > 0 or not tried


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
