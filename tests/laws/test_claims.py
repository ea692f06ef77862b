#!/usr/bin/env python3
"""Counts the claims on their bounds that are supported or contradicted: ./dev claims [SCENARIOS [THREADS]]

The bounds are means over as many runs as all scenarios have together, with another seed. Each scenario has ten
replications, and is tested with five claims in each direction. The check fails if one direction gives one of these
results in more than 7.5 % of the scenarios.

We repeated one study with 400 sets of random numbers. It has ten replications of 20 parcels, and five claims about
errors, tail latencies and paired differences. If the claims said that the mean is below the bound, 9 studies had a
false "supported" and none a false "contradicted". If they said that it is above the bound, these counts were 1 and
9."""
import collections
import json
import os
import subprocess
import sys
import tempfile

SCENARIO = """
validators: 10
protocol: none
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.5}}
workload: {kind: dimweight, quorum: n, tolerance: 0.03}
aggregator: median
scorer: none
stop: {items: 20}
sweep: {validators: [10, 4]}
"""
POINTS = ["validators=10", "validators=4"]
RESULTS = ["supported", "contradicted"]


def synod(*words):
    return json.loads(subprocess.run([os.environ["SYNOD"], *words, "--json"], check=True, capture_output=True).stdout)


def run(seed, replications, *more):
    return synod("run", "s.yaml", "--set", f"seed={seed}", "--set", f"replications={replications}", *more)


def claims_on_bounds(rows, sign):
    claims = [{"says": f"{kpi} {sign}", "that": f"{kpi} {sign} {rows[0][kpi]['mean']}", "where": POINTS[0]}
              for kpi in ("mae", "latency_p99_s", "corruption_rate")]
    for kpi in ("mae", "latency_p99_s"):
        difference = rows[0][kpi]["mean"] - rows[1][kpi]["mean"]
        higher, lower = POINTS if difference > 0 else reversed(POINTS)
        claims.append({"says": f"difference of {kpi} {sign}", "that": f"{kpi} {'higher' if sign == '>' else 'equal'}",
                       "margin": abs(difference), "where": higher, "than": lower})
    return claims


def measure(n, threads):
    with open("s.yaml", "w") as file:
        file.write(SCENARIO)
    rows = run(0, 10 * n, "-j", threads)["rows"]
    for name, sign in (("below", "<"), ("above", ">")):
        with open(f"{name}.yaml", "w") as file:
            json.dump({"claims": claims_on_bounds(rows, sign)}, file)
    counts = collections.defaultdict(collections.Counter)
    for seed in range(1, n + 1):
        run(seed, 10, "-j", threads, "--force", "-o", "s.h5")
        for name in ("below", "above"):
            claims = synod("show", "s.h5", "--claims-from", f"{name}.yaml")["claims"]
            for claim in claims:
                assert claim["n"] == 10, claim["text"]
                counts[claim["says"]][claim["result"]] += 1
            counts[f"any of the five {name}"].update({claim["result"] for claim in claims})
    for says, count in counts.items():
        print(f"{says:32}", ", ".join(f"{result} {count[result]} of {n}" for result in RESULTS))
    return all(count[result] <= 0.075 * n for count in counts.values() for result in RESULTS)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        good = measure(int(sys.argv[1]) if len(sys.argv) > 1 else 400, sys.argv[2] if len(sys.argv) > 2 else "2")
    sys.exit(0 if good else 1)
