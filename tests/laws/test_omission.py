#!/usr/bin/env python3
"""The law of omission: test_omission.py [N [FIRST]]

Each case compares a method with the same method without its hard items or requests.

1. If the column `verdict` of the table names omitted work, so do the figures, a search, the CSV and JSON of `stats`
   and the comparisons in Python, whatever the KPI is.
2. A method whose runs simply completed has no mark or caveat in any of them.
"""
import csv
import json
import random
import re
import sys
from collections import Counter
from pathlib import Path

from studies import Study, cases

sys.path.insert(0, str(Path(__file__).parents[2] / "python"))
try:
    import pandas  # noqa: F401
    import synod
except ImportError:
    print("NOT TRIED, for want of pandas")
    sys.exit(77)

OMITTED = re.compile("without a value|unanswered|unserved|halted|stalled|starved|overloaded|limit")
KPIS = "latency_mean_s", "throughput_per_s", "messages", "messages_per_item", "availability", "within"
PICKY = """local widest = parameter("widest", 1000, "largest relative range of the reports")
function aggregate(predictions, faulty, scores, context)
    table.sort(predictions)
    return predictions[#predictions] - predictions[1] <= widest * predictions[1] and builtin("mean", predictions)
end"""


def draw(rng, kind):
    """The scenario's own keys, and the key with its two values."""
    parcels = {"workload": {"kind": "dimweight", "quorum": "n", "arrivals": "20 /s"},
               "predictor": {"kind": "linear", "train": 100}}
    requests = {"workload": {"kind": rng.choice(["requests", "kv"]), "clients": 4, "arrivals": "20 /s"}}
    if kind == "declines":
        return {**parcels, "aggregator": "picky.lua"}, "aggregator.widest", [1000, rng.choice([0.02, 0.04, 0.06])]
    if kind == "minimum":
        parcels["workload"]["deadline"] = "300 ms"
        crash = {"kind": "crash", "nodes": [3], "from": f"{rng.choice([0, 500, 1000])} ms"}
        return {**parcels, "faults": [crash], "aggregator": rng.choice(["median", "crh"])}, \
            "workload.min_reports", [1, "n"]
    if kind == "ties":
        return {"workload": {"kind": "readings", "data": "votes.csv", "classes": "on", "quorum": "n"},
                "aggregator": "majority"}, "aggregator.ties", ["first", "undecided"]
    if kind == "loses":
        return {**requests, "faults": [{"kind": "loss", "probability": rng.choice([0.02, 0.05]), "among": "all"}]}, \
            "workload.client_timeout", ["300 ms", "off"]
    if kind == "censors":
        censor = {"kind": "censor", "nodes": [0], "of": [f"client {rng.randrange(4)}"]}
        return {**requests, "protocol": "raft"}, "attacks", [[], [censor]]
    if kind == "halts":
        return requests, "faults", [[], [{"kind": "crash", "nodes": [1, 2], "from": f"{rng.randint(300, 900)} ms"}]]
    return requests, "stop.events", [10 ** 7, rng.randint(300, 600)]


def words_of_figure(study, kind, kpi):
    study.call("plot", "s.h5", "--kind", kind, "--kpi", kpi, "--format", "svg", "-o", kind)
    (figure,) = (study.path / kind).glob("*.svg")
    return " ".join(re.sub("<[^>]*>", " ", figure.read_text()).split())


def try_case(case):
    rng = random.Random(case)
    kinds = "declines", "minimum", "ties", "loses", "censors", "halts", "stops"
    kind = kinds[case % len(kinds)]
    own, key, values = draw(rng, kind)
    files = {"picky.lua": [[PICKY]], "votes.csv": [list("abcd")] + [rng.choices([0, 1], k=4) for _ in range(40)]}
    scenario = {"seed": case, "validators": 4, "protocol": rng.choice(["raft", "pbft"]), "replications": 3,
                "stop": {"items": 40}, "record": ["decisions"], **own, "zip": {"case": ["whole", "omits"], key: values}}
    study = Study(scenario, files)
    kpi = rng.choice(KPIS)
    table = study.call("show", "s.h5", "--summary", "--long", "--kpi", "messages").splitlines()
    common = table[2]  # the only row, if both methods have the same numbers
    rows = [next((line for line in table if line.startswith(name)), common) for name in ("whole", "omits")]
    named = [bool(OMITTED.search(row)) for row in rows]
    is_doubtful = ["long wait" in row for row in rows]
    stats = "stats", "s.h5", "--kpi", kpi, "--by", "case"
    (in_csv,) = csv.DictReader(study.call(*stats, "--csv").splitlines())
    (part,) = json.loads(study.call(*stats, "--json"))["parts"]
    in_python = synod.open(study.path / "s.h5").stats(kpi, by="case")
    assert list(in_csv)[-1] == in_python.comparisons.columns[-1] == "second_troubles"
    assert "troubles" in in_python.groups.columns
    caveats = {"CSV": in_csv, "JSON": part["comparisons"][0], "Python": in_python.comparisons.iloc[0]}
    caveats = {name: [bool(row["first_troubles"]), bool(row["second_troubles"])] for name, row in caveats.items()}
    caveats["groups"] = [bool(group["troubles"]) for group in part["groups"]]
    runs = json.loads(study.call("stats", "s.h5", "--steady", "--json"))["runs"]
    points = {run["run"]: run["point"] for run in study.table()}
    assert len(runs) == len(points)
    caveats["steady"] = [any(run["troubles"] for run in runs if points[run["run"]] == point) for point in (0, 1)]
    wanted = [a or b for a, b in zip(named, is_doubtful)]
    faults = [name for name, found in caveats.items() if found != wanted]
    for figure in "box", "cost":
        words = words_of_figure(study, figure, kpi)
        # One sign explains the others. A latency of few items is not drawn at all.
        has_caveat = words.count("†") >= 2 or "left out where many items were left unanswered" in words
        if has_caveat != any(named) or ("†" in words and not any(named)):
            faults.append(figure)
    # Each run meets this condition, unless the search refuses it for its verdict.
    search = Study({**scenario, "sweep": {"network.latency": ["5 ms", "10 ms"]}, "replications": 1,
                    "search": {"largest": "network.latency", "while": "throughput_per_s > 0"}}, files)
    verdicts = search.call("show", "s.h5", "--summary", "--long", "--kpi", "messages").split("largest")[0].splitlines()
    limits = json.loads(search.call("stats", "s.h5", "--json"))["limits"]
    printed = " ".join(search.call("show", "s.h5", "--summary").split())
    for limit in limits:
        own_rows = [line for line in verdicts if re.search(rf"\b{limit['case']}\b", line) and "long wait" not in line]
        omits = [bool(OMITTED.search(line)) for line in own_rows]
        has_held = limit["status"] == "always holds" and len(omits) == 2
        if (has_held and bool(limit["troubles"]) != any(omits)) or limit["troubles"] not in printed:
            faults.append("search")
    if faults:
        print(f"case {case}, {kpi}: {', '.join(faults)}", *rows, json.dumps(scenario), sep="\n  ")
    return Counter({kind: named[1], "untroubled": wanted.count(False), "faults": len(faults),
                    "searches with a caveat": any(limit["troubles"] for limit in limits)})


if __name__ == "__main__":
    counts = sum([try_case(case) for case in cases(140)], Counter())
    print(f"{counts['faults']} outputs of {len(cases(140))} cases disagree with the table.", dict(counts))
    sys.exit(int(counts["faults"] > 0 or counts["untroubled"] == 0 or counts["searches with a caveat"] == 0))
