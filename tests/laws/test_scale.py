#!/usr/bin/env python3
"""The law of scale: a longer or larger run meets no silent limit.

A case is a workload with a further part. It runs at its usual length, at 30 times this length by items and by time, and
with 100 validators in place of four.

1. The stated items or time are reached, or a note names the key that ended the run. No note denies a reached length.
2. Each total of work and money grows at least half as fast as the items, or a note names the cause.
3. With 100 validators, each total for an item keeps two thirds of its size, or a note names the cause.

A refusal or another verdict than `completed` is loud enough, but may excuse only a fifth of the runs.

Usage: test_scale.py [N [FIRST]]. $SYNOD is the program. 80 cases cover all workloads with all parts."""
import json
import random
import re
import sys
import tempfile
from pathlib import Path

from studies import Study

LONGER = 30
TOTALS = ["decided", "rounds", "paid", "charged", "jobs_paid", "jobs_completed", "rewards_paid", "paid_in",
          "ticks_accepted"]
CAUSES = {"length": r"workload\.(rounds|data|arrivals\.file)", "rewards_paid": r"rewards\.(sessions|epochs)",
          "paid": r"workload\.(fund|claim)|whole per cent"}
OPEN = {"arrivals": "10 /s"}
TRAINING = {"kind": "fltrain", "data": "synthetic", "rows": 300, "features": 4, "classes": 2, "compute": "500 ms"}
FOLDER = tempfile.TemporaryDirectory()
TABLE, TRACE = Path(FOLDER.name, "table.csv"), Path(FOLDER.name, "trace.csv")
# The keys, the items of the short run, and the items in a second.
WORKLOADS = [
    (TRAINING, 20, 2),
    ({"kind": "dimweight", **OPEN}, 100, 10),
    ({"kind": "uptime"}, 400, .1),
    ({"kind": "readings", "data": str(TABLE), "target": "y", **OPEN}, 100, 10),
    ({"kind": "requests", "clients": 4, "arrivals": {"kind": "trace", "file": str(TRACE)}}, 100, 10),
    ({"kind": "jobs"}, 100, 1),
    ({"kind": "dimweight", "per_kg": "1 ether", "disputes": "on", **OPEN}, 100, 10),
    ({"kind": "vector", "dims": 2, **OPEN}, 100, 10),
    ({"kind": "jobs", "verify": "spot-check", "errors": .1}, 100, 1),
    (TRAINING | {"population": 20, "cohort": 4}, 20, 2),
    ({"kind": "readings", "noise": .5}, 100, 1),
    *[({"kind": kind, "clients": 4, **OPEN}, 100, 10)
      for kind in ["requests", "kv", "ledger", "transactions", "broadcast"]]]


def draw(case):
    """Returns a scenario without `stop`, its items and their rate."""
    rng = random.Random(case)
    workload, n_items, rate = WORKLOADS[case % len(WORKLOADS)]
    attack = {"attacks": [{"kind": rng.choice(["random", "targeted", "sign-flip"]), "fraction": .25}]}
    parts = [{}, {"rewards": rng.choice(["proportional", "tiered", "minimum", "hybrid"])},
             {"faults": [{"kind": "crash", "nodes": [3], "every": "20 s", "lasts": "1 s"}]},
             {"scorer": rng.choice(["mad", "reputation", "iqr"]), **attack},
             {"membership": {"kind": "suspend", "every": 20, "minimum": 3}, "scorer": "mad", **attack}]
    part = parts[case % len(parts)]
    if "clients" in workload and "attacks" in part:  # these workloads have no predictions
        part = {"attacks": [{"kind": "silent", "nodes": [3]}]}
    protocol = "pbft" if "membership" in part or "clients" in workload else rng.choice(["central", "pbft"])
    scenario = {"seed": case, "validators": 4, "plain_numbers": "on", "protocol": protocol, "workload": workload}
    return scenario | part, n_items, rate


def run(scenario):
    """Returns the run's row with all its notes, or None if the run is refused or does not complete."""
    try:
        study = Study(scenario)
    except AssertionError as refusal:
        if "error: " not in str(refusal):
            raise
        return None
    row = study.table()[0]
    row["notes"] = [note["text"] for note in json.loads(study.call("show", "s.h5", "--notes", "--json"))]
    row["late"] = study.notes("late-part")
    return row if row["verdict"] == "completed" else None


def is_named(subject, row):
    return subject in CAUSES and any(re.search(CAUSES[subject], note) for note in row["notes"])


def faults(stop, before, row, is_larger):
    if row["items"] < stop.get("items", 0) or row["simulated_s"] < .99 * stop.get("time", 0):
        if not is_named("length", row):
            yield f"it ends after {row['items']:g} items and {row['simulated_s']:g} s"
        return
    yield from (f"a false note: {note}" for note in row["late"] if note.startswith("`stop"))
    for total in TOTALS:
        unit = "ticks_accepted" if is_larger and total == "paid" else "items"
        if before.get(total, 0) > 0:
            growth = row[total] / row[unit] / (before[total] / before[unit])
            if growth < (2 / 3 if is_larger else .5) and not is_named(total, row):
                yield f"`{total}` falls to {growth:.2f} of its share"


def judge(case):
    """Yields the faults of each longer or larger run, or None for an excused one."""
    scenario, n_items, rate = draw(case)
    short = scenario | {"stop": {"items": n_items}}
    cheap = short | {"protocol": "raft" if "membership" in scenario else "central"}
    pairs = [(short, scenario | {"stop": {"items": LONGER * n_items}}),
             (short, scenario | {"stop": {"time": LONGER * n_items / rate}}),
             (cheap, cheap | {"validators": 100})]
    rows = {}
    for small, large in pairs:
        key = json.dumps(small)
        before = rows[key] = rows[key] if key in rows else run(small)
        row = before and run(large)
        found = row and list(faults(large["stop"], before, row, large["validators"] > small["validators"]))
        for fault in found or []:
            print(f"case {case}: {fault}: {json.dumps(large)}", flush=True)
        yield found


def main(n="80", first="0"):
    rng = random.Random(0)
    TABLE.write_text("x,y\n" + "".join(f"{x},{5 + x + rng.gauss(0, .1)}\n" for x in [rng.random() for _ in range(600)]))
    TRACE.write_text("time\n" + "".join(f"{(i + rng.random()) / 10}\n" for i in range(600)))
    results = [found for case in range(int(first), int(first) + int(n)) for found in judge(case)]
    n_broken, n_excused = sum(map(bool, results)), results.count(None)
    print(f"{n_broken} of {len(results)} pairs of runs break the law, and {n_excused} are excused")
    return n_broken > 0 or n_excused > len(results) / 5


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
