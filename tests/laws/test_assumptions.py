#!/usr/bin/env python3
"""The law of assumptions: `effect --assumptions` agrees with `synod run` under the overrides of each variation.

This script states the overrides itself, from the manual. A variation passes only if each claim that the study supports,
and that applies, stays supported. It then appears in no other list. A finding on a claim repeats with `synod run`. The
placebo passes if, and only if, the detection vanishes. `--strict` needs a pass other than TCP's, and no finding.

Each case also draws a study whose validators have equal sensors. Machines, networks and load then decide which reports
arrive first, but not the distribution of the error. At most a tenth of these studies may get a finding.

Usage: test_assumptions.py [N [FIRST]]. $SYNOD is the program. Below 100 studies, the bound allows for chance."""
import csv
import json
import math
import os
import random
import re
import shlex
import subprocess
import sys
import tempfile
from collections import Counter

HEADINGS = {"the CPU costs of servers": "On servers", "a data centre": "In one data centre",
            "distant regions": "In Virginia", "TCP": "With TCP", "more load": "With four times",
            "an attack of size zero": "With an attack of size zero", "the attack `adaptive`": "With `adaptive`"}
SYSTEMS = {"the CPU costs of servers", "TCP"}  # a bound on a time or a rate applies only to these
NETWORKS = SYSTEMS | {"a data centre", "distant regions", "more load"}
DEFENCES = NETWORKS | {"the attack `adaptive`"}


def synod(command, scenario, sets, *options):
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        json.dump(scenario, file)
        file.flush()
        words = [os.environ["SYNOD"], command, file.name, "-q", "-j1", *options, *(f"--set={it}" for it in sets)]
        done = subprocess.run(words, capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1) and done.stdout, (done, json.dumps(scenario))
    return done


def run(scenario, sets=()):
    return json.loads(synod("run", scenario, sets, "--json").stdout)


def draw_service(rng):
    """Returns a study of two protocols, claims with the variations that test them, and the override of the load."""
    rate, delay = rng.choice([20, 50, 100]), rng.choice([3, 10, 40])
    protocols = rng.sample(["raft", "pbft", "tendermint", "central"], 2)
    scenario = {"validators": 4, "stop": {"items": rng.choice([20, 60])},
                "node": {"verify": rng.choice(["0 ms", "2 ms"])},
                "network": {"latency": {"kind": "lognormal", "median": f"{delay} ms", "sigma": rng.choice([.1, .5])}},
                "workload": {"kind": "requests", "arrivals": {"kind": "poisson", "rate": f"{rate}/s"}},
                "sweep": {"protocol": [{"kind": it, "batch": 1} if it == "pbft" else it for it in protocols]}}
    pair = {"where": [f"protocol={protocols[0]}"], "than": [f"protocol={protocols[1]}"]}
    claims = [({"that": "latency_mean_s lower", **pair}, NETWORKS),
              ({"that": "latency_mean_s higher", **pair}, NETWORKS),
              ({"that": "latency_mean_s equal", "margin": "2x", **pair}, NETWORKS),
              ({"that": "throughput_per_s equal", "margin": "20 %", **pair}, NETWORKS),
              ({"that": f"latency_mean_s < {7 * delay} ms"}, SYSTEMS), ({"that": "cpu_per_item_s = 0"}, NETWORKS),
              ({"that": "overloaded = 0"}, NETWORKS)]
    return scenario, claims, f"workload.arrivals.rate={4 * rate}/s"


def draw_defence(rng):
    """The same for a scorer under attack. Each claim of detection is about all points."""
    scorer = {"kind": rng.choice(["mad", "reputation"]), "threshold": rng.choice([.3, .3, .9]),
              "cost": rng.choice(["1 us", "30 ms"])}
    if scorer["kind"] == "reputation":
        scorer["initial"] = 1
    scenario = {"validators": 7, "protocol": "central", "stop": {"items": rng.choice([15, 40])}, "scorer": scorer,
                "network": {"latency": "10 ms"}, "sweep": {"aggregator": ["mean", "median"]},
                "workload": {"kind": "readings", "data": {"kind": "walk", "noise": 1, "every": "50 ms"}, "quorum": "n"},
                "attacks": [{"kind": "targeted", "count": 2, "offset": rng.choice([.1, 3, 50])}]}
    scenario["attacks"][0] |= rng.choice([{}, {"off_for": 6, "on_for": 2}])
    each, pair = {"in": "every run"}, {"where": ["aggregator=mean"], "than": ["aggregator=median"]}
    claims = [({"that": f"mae < {rng.choice([.6, 1, 2])}", **rng.choice([{}, each])}, DEFENCES),
              ({"that": f"detection_recall > {rng.choice([.02, .4])}", **each}, DEFENCES),
              ({"that": "detection_recall > 0.8", **each}, DEFENCES), ({"that": "overloaded = 0"}, DEFENCES),
              ({"that": "mae equal", "margin": "3x", **pair}, DEFENCES)]
    return scenario, claims, "workload.data.every=0.0125s"


def overrides(scenario, load):
    sets = {"the CPU costs of servers": ["node.like=server"], "TCP": ["network.transport=tcp"],
            "a data centre": ["node.like=server", "network.latency={kind: lognormal, median: 0.25 ms, sigma: 0.25}"],
            "distant regions": ["network.latency={kind: regions, matrix: aws, place: [use1, euw1, apne1]}"],
            "more load": [load, f"stop.items={4 * scenario['stop']['items']}"]}
    if "attacks" in scenario:
        sets["an attack of size zero"] = ["attacks.0.within=1e-9"]
        sets["the attack `adaptive`"] = ["attacks=[{kind: adaptive, search: quick, count: 2}]"]
    return sets


def read_account(text):
    """Returns the variations that pass, the overrides and the text of those that fail, and the other lines."""
    passes, findings, others = set(), {}, []
    for paragraph in re.split(r"\n(?=\S)", text.strip()):
        failed = [name for name, heading in HEADINGS.items() if paragraph.startswith(heading)]
        if failed:
            findings[failed[0]] = shlex.split(re.search(r"\((--set .*)\):", paragraph)[1])[1::2], paragraph
        elif paragraph.startswith("No conclusion fails when the study is repeated with "):
            passes |= {name for name in HEADINGS if name in paragraph}
        elif not paragraph.startswith(("The study", "Claim ")):
            others.append(paragraph.partition(", since ")[0])
    return passes, findings, others


def has_vanished(study, varied):
    """Is the placebo's recall under half of the attack's, at each point with a detection?"""
    pairs = [[row["detection_recall"]["mean"] or 0 for row in rows] for rows in zip(study["rows"], varied["rows"])]
    return all(placebo < real / 2 for real, placebo in pairs if real > 0) and any(real > 0 for real, _ in pairs)


def faults(case, tally):
    rng = random.Random(case)
    scenario, claims, load = (draw_service, draw_defence)[case % 2](rng)
    claims = rng.sample(claims, rng.choice([1, 2, 3]))
    scenario |= {"seed": case, "replications": rng.choice([3, 5]),
                 "claims": [{"says": f"Claim {i}.", **claim} for i, (claim, _) in enumerate(claims)]}
    said = synod("effect", scenario, [], "--assumptions", "--strict")
    passes, findings, others = read_account(said.stdout)
    study = run(scenario)
    supported = [i for i, claim in enumerate(study["claims"]) if claim["result"] == "supported"]
    tally.update({"passes": len(passes), "findings": len(findings)})
    is_tested = False
    for name, sets in overrides(scenario, load).items():
        varied = run(scenario, sets)
        results = [claim["result"] for claim in varied["claims"]]
        applying = [results[i] for i in supported if name in claims[i][1]]
        holds = set(applying) == {"supported"}
        is_tested |= "supported" in applying and name != "TCP"
        if name == "an attack of size zero":
            holds = any("detection" in claim["that"] for claim, _ in claims) and has_vanished(study, varied)
            is_tested |= holds and bool(supported)
        n_others = (name in findings) + sum(name in line for line in others)
        if name in passes and not holds:
            yield f"{name} passes, although `synod run` gives {results}"
        if (name in passes) == (n_others > 0):
            yield f"{name} must either pass or be in another list"
        if name == "an attack of size zero" and holds and name not in passes:
            yield "the detection vanishes, but the placebo does not pass"
        printed, text = findings.get(name, (sets, ""))
        if printed != sets:
            yield f"{name} has the overrides {printed}"
        for word, i in re.findall(r"^  (contradicted|not supported): Claim (\d)", text, re.M):
            if results[int(i)] != word.replace("not supported", "undecided"):
                yield f"claim {i} is {word} with {name}, but `synod run` gives {results}"
        for i in supported:
            if name in claims[i][1] and results[i] == "contradicted" and "in" not in claims[i][0]:
                is_skipped = any(it.startswith("Not tested") and name in it and " with " not in it for it in others)
                if f"contradicted: Claim {i}." not in text and not is_skipped:
                    yield f"`synod run` contradicts claim {i} with {name}, but this is no finding"
    if said.returncode == 0 and (findings or not is_tested):
        yield "--strict passes"
    if said.returncode == 1 and not findings and passes - {"TCP"} and supported:
        yield "--strict fails"


def has_finding_by_chance(case):
    """The bounds lie just above the largest error of the study's runs."""
    rng = random.Random(case)
    scenario = {"seed": case, "validators": 4, "replications": rng.choice([3, 5, 10]), "aggregator": "mean",
                "network": {"latency": {"kind": "lognormal", "median": "20 ms", "sigma": .5}},
                "workload": {"kind": "readings", "data": {"kind": "walk", "noise": 1, "every": "200 ms"}, "quorum": 2},
                "stop": {"items": rng.choice([5, 15])}, "sweep": {"protocol": ["raft", "pbft"]}}
    with tempfile.TemporaryDirectory() as folder:
        synod("run", scenario, [], "-o", f"{folder}/r.h5")
        words = [os.environ["SYNOD"], "show", f"{folder}/r.h5", "--csv", "--table", "runs"]
        runs = subprocess.check_output(words, text=True)
    bound = 1.01 * max(float(row["mae"]) for row in csv.DictReader(runs.splitlines()))
    scenario["claims"] = [{"says": "Each.", "that": f"mae < {bound}", "in": "every run"},
                          {"says": "Mean.", "that": f"mae < {bound}"}]
    return bool(read_account(synod("effect", scenario, [], "--assumptions", "--kpi", "mae,rmse").stdout)[1])


def main(n=200, first=0):
    tally = Counter()
    for case in range(first, first + n):
        for fault in faults(case, tally):
            print(f"case {case}: {fault}")
            tally["faults"] += 1
        tally["chance"] += has_finding_by_chance(case)
    print(f"{n} studies have {tally['passes']} passes, {tally['findings']} findings and {tally['faults']} faults.")
    print(f"{tally['chance']} of {n} studies in which no variation matters have a finding.")
    is_often = tally["chance"] > n / 10 + (2 * math.sqrt(n * .09) if n < 100 else 0)
    return tally["faults"] > 0 or is_often or (n >= 10 and 0 in (tally["passes"], tally["findings"]))


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
