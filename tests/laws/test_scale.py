#!/usr/bin/env python3
"""The law of scale: a result does not depend on the unit of time, unless a default does, and then the output names it.

Each case multiplies all stated times of a random scenario by 100 or by 0.01. If a KPI of both tables then misses its
scaled value by a quarter, scaling the defaults that the outputs name must remove half of the miss. This must hold for
all such KPIs in 95 % of the cases.

The order of simultaneous reports is drawn from the clock, so any factor gives another sample of a run with predictions.
A KPI therefore does not count if a factor within a thousandth of 1 already moves it by half of its miss. The last line
also gives the result without this exception.

80 % of the defaults that a note calls decisive must move a KPI of the table by a tenth when they are changed.

Usage: test_scale.py [N [FIRST]]. $SYNOD is the program. With fewer than 200 cases, the bounds allow for chance."""
import csv
import json
import math
import os
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass

SECONDS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1, "min": 60, "h": 3600}
TIME = re.compile(rf"([\d.]+(?:e[+-]?\d+)?) (/s|{'|'.join(SECONDS)})\b")
PROTOCOLS = ["pbft", "raft"] * 4 + ["none", "none", "central", "hotstuff", "jolteon", "tendermint", "qbft", "bullshark"]
WITH_CLIENTS = ["requests", "kv", "ledger", "transactions", "broadcast"]
WITH_PREDICTIONS = ["dimweight", "vector", "readings", "uptime", "jobs", "fltrain"]


def draw_workload(rng, kind, n_items):
    """Returns the workload with all times of its load, and the rough length of its run in seconds."""
    rate = rng.choice([2, 10, 50])
    if kind == "fltrain":
        compute_s = rng.choice([.05, .2, 1])
        return {"kind": kind, "rounds": 8, "compute": f"{compute_s} s"}, 8 * compute_s
    if kind == "uptime":
        return {"kind": kind, "websites": 3, "interval": "2 s", "up": "300 s", "down": "20 s"}, n_items / 1.5
    if kind == "jobs":
        return {"kind": kind, "arrivals": "1 /s", "work": f"{rng.choice([1, 4])} s"}, n_items
    if kind == "readings":
        return {"kind": kind, "data": {"kind": "walk", "every": f"{1 / rate} s", "sd": 1.5}}, n_items / rate
    if kind in WITH_CLIENTS and rng.random() < .3:
        return {"kind": kind, "clients": 2}, n_items / 30
    return {"kind": kind, "arrivals": f"{rate} /s"}, n_items / rate


def draw_fault(rng, n, length_s):
    window = {"from": f"{length_s * .3:.3g} s", "until": f"{length_s * .6:.3g} s"}
    return rng.choice([{"kind": "crash", "nodes": [0], "from": window["from"]},
                       {"kind": "crash", "nodes": [n - 1], "from": window["from"]},
                       {"kind": "crash", "nodes": [0], **window},
                       {"kind": "partition", "groups": [[n - 1]], **window},
                       {"kind": "partition", "groups": [list(range(n // 2))], **window},
                       {"kind": "loss", "probability": rng.choice([.01, .05])}])


def draw(case):
    rng = random.Random(case)
    kinds = WITH_CLIENTS + WITH_PREDICTIONS
    kind, n = kinds[case % len(kinds)], rng.choice([4, 4, 7])
    n_items = 30 if kind in ("jobs", "uptime") else 60
    workload, length_s = draw_workload(rng, kind, n_items)
    delay = f"{rng.choice([2, 10, 25, 50])} ms"
    scenario = {"seed": case, "validators": n, "protocol": rng.choice(PROTOCOLS), "workload": workload,
                "network": {"latency": rng.choice([delay, {"kind": "lognormal", "median": delay, "sigma": .3}])},
                "replications": rng.choice([1, 2, 3]), "stop": {"items": n_items, "time": "600 s", "events": 2000000}}
    if rng.random() < .6:
        scenario["faults"] = [draw_fault(rng, n, length_s)]
    return scenario, rng.choice([100, .01])


def scale_text(text, factor):
    def scaled(match):
        if match[2] == "/s":
            return f"{float(match[1]) / factor:.12g} /s"
        return f"{round(float(match[1]) * SECONDS[match[2]] * factor * 1e9)} ns"
    return TIME.sub(scaled, text).replace('"sd": 1.5', f'"sd": {1.5 / math.sqrt(factor)}')  # of a walk, in one second


def synod(*words):
    return subprocess.run([os.environ["SYNOD"], *words], capture_output=True, text=True, check=False)


def read_kpis():
    """Returns the heading of each KPI that tables can show, without its unit."""
    listed = re.findall(r"^ +(\w+) .*`([^`]+)` in the table of", synod("list", "kpis", "--long").stdout, re.M)
    return {name: re.sub(r"( m?s| %|/s)$", "", heading) for name, heading in listed}


@dataclass
class Run:
    means: dict
    shown: set
    settings: dict
    named: set     # all keys in the output
    decisive: set  # those that it calls defaults


def run(text, sets=()):
    """Returns None if the scenario is refused."""
    with open("s.yaml", "w") as file:
        file.write(text)
    said = synod("run", "s.yaml", "-q", "-j1", "--force", "-o", "s.h5", *(f"--set={each}" for each in sets))
    if said.returncode == 2:
        return None
    assert said.returncode == 0, (text, sets, said.stderr)
    rows = list(csv.DictReader(synod("show", "s.h5", "--csv").stdout.splitlines()))
    headings = [re.sub(r"( m?s| h| %|/[sh])$", "", each) for each in re.split(r"  +", said.stdout.splitlines()[0])]
    values = {name: [float(row[name]) for row in rows if row.get(name) not in (None, "", "nan")] for name in HEADINGS}
    return Run({name: sum(each) / len(each) for name, each in values.items() if each},
               {name for name, heading in HEADINGS.items() if heading in headings and values[name]},
               dict(line.split("\t")[:2] for line in synod("show", "s.h5", "--settings").stdout.splitlines()),
               set(re.findall(r"[a-z]+\.[a-z_.]*[a-z]|liveness_bound", said.stdout + said.stderr)),
               {key for keys in re.findall(r"defaults? ((?:`[\w.]+`(?:, | and )?)+)", said.stdout)
                for key in keys.split("`")[1::2]})


def unit_factor(kpi, factor):
    return factor ** (-1 if kpi.endswith("_per_s") else 1 if kpi.endswith("_s") else 0)


def miss(base, other, kpi, factor):
    """Returns the distance from the scaled value, and that value."""
    expected = base.means[kpi] * unit_factor(kpi, factor)
    return abs(other.means.get(kpi, math.inf) - expected), abs(expected)


def unexplained(text, factor, base, scaled, kpis, keys):
    """Returns the KPIs whose misses do not halve when these keys are scaled too, as far as they are default times."""
    sets = [f"{key}={scale_text(base.settings[key], factor)}" for key in sorted(keys)
            if TIME.search(base.settings.get(key, "")) and f'"{key.split(".")[-1]}"' not in text]
    mended = run(scale_text(text, factor), sets) if kpis and sets else None
    return [kpi for kpi in kpis if mended is None
            or not miss(base, mended, kpi, factor)[0] <= min(miss(base, scaled, kpi, factor)[0] / 2, 1e300)]


def check_scale(text, factor, base, scaled):
    """Returns the KPIs that miss, those that the named defaults leave, and those of them that chance explains."""
    misses = {kpi: miss(base, scaled, kpi, factor) for kpi in sorted(base.shown & scaled.shown)}
    missed = [kpi for kpi, (distance, expected) in misses.items() if distance > max(expected / 4, 1e-12)]
    left, by_chance = unexplained(text, factor, base, scaled, missed, base.named | scaled.named), set()
    for near in (1 + i / 10000 for i in range(1, 11)):
        if len(by_chance) < len(left):
            twin = run(scale_text(text, near))
            by_chance |= {kpi for kpi in left
                          if miss(base, twin, kpi, near)[0] * unit_factor(kpi, factor) >= misses[kpi][0] / 2}
    return missed, left, sorted(by_chance)


def has_effect(text, first, key):
    """Does the key move a KPI of the table by a tenth, at a quarter, four times, or a neighbour of its value?"""
    value = first.settings.get(key, "")
    if key == "scorer":
        others = ["none"]
    elif TIME.search(value):
        others = [scale_text(value, .25), scale_text(value, 4)]
    elif "." in value:
        others = [float(value) / 4, float(value) * 4]
    else:
        number = int(value)
        is_count = number < 8 or key.endswith(("quorum", "faulty"))
        others = [number - 1, number + 1] if is_count else [round(number / 4), number * 4]
    runs = (run(text, [f"{key}={other}"]) for other in others)
    return any(other is not None and miss(first, other, kpi, 1)[0] > first.means[kpi] / 10
               for other in runs for kpi in first.shown)


def is_plausible(n_good, n, share):
    """Is the true share at least this? A small sample gets three standard deviations."""
    return n_good >= share * n - (3 * math.sqrt(n * share * (1 - share)) if n < 200 else 0)


def main(n="2000", first="0"):
    counts = Counter()
    for case in range(int(first), int(first) + int(n)):
        scenario, factor = draw(case)
        texts = [json.dumps(scenario), scale_text(json.dumps(scenario), factor)]
        runs = [run(text) for text in texts]
        if None in runs:
            continue
        missed, left, by_chance = check_scale(texts[0], factor, *runs)
        counts.update(ran=1, missed=bool(missed), explained=bool(missed) and not left, kpis=len(missed),
                      explained_kpis=len(missed) - len(left), real=missed != by_chance,
                      explained_real=missed != by_chance and left == by_chance)
        if left != by_chance:
            print(f"case {case}, factor {factor}: {sorted(set(left) - set(by_chance))} do not scale with "
                  f"{sorted(runs[0].decisive | runs[1].decisive)}: {texts[0]}", flush=True)
        for text, one in zip(texts, runs):
            for key in sorted(one.decisive):
                moves = has_effect(text, one, key)
                counts.update(named=1, moved=moves)
                if not moves:
                    print(f"case {case}: `{key}` is named, but moves nothing: {text}", flush=True)
    print("{ran} scenarios ran. The named defaults explain {explained_real} of the {real} that miss beyond "
          "chance. They explain {explained} of all {missed} that miss, and {explained_kpis} of their {kpis} KPIs. "
          "{moved} of {named} named defaults move a KPI.".format_map(counts))
    return not (counts["real"] > 0 and is_plausible(counts["explained_real"], counts["real"], .95)
                and is_plausible(counts["moved"], counts["named"], .8))


if __name__ == "__main__":
    os.environ["SYNOD"] = os.path.abspath(os.environ["SYNOD"])
    os.environ["COLUMNS"] = "1000"
    HEADINGS = read_kpis()
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        sys.exit(main(*sys.argv[1:]))
