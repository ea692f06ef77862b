#!/usr/bin/env python3
"""The law of repair: Raft and PBFT repair a lost message within round trips, whatever their timeout for failures is.

Up to 2 % of loss between validators raises the mean latency by at most two round trips. Five times the `view_timeout`
or `election_timeout` then moves it by at most 15 %.

Usage: test_repair.py [N [FIRST [PROTOCOL]]]. $SYNOD is the program. The protocols take turns, and with PROTOCOL the
cases of the other one are left out."""
import csv
import json
import math
import os
import random
import re
import subprocess
import sys
import tempfile
from typing import Any

TIMEOUT_KEYS = {"raft": "election_timeout", "pbft": "view_timeout"}
SECONDS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1}
N_ITEMS = 3000


def draw_between(rng: random.Random, low: float, high: float) -> float:
    """Draws one of the two ends in a fifth of the cases, and otherwise uniformly on a logarithmic scale."""
    if rng.random() < .2:
        return rng.choice([low, high])
    return float(f"{math.exp(rng.uniform(math.log(low), math.log(high))):.3g}")


def draw(case: int) -> dict[str, Any]:
    rng = random.Random(case)
    return {"seed": case, "protocol": {"kind": list(TIMEOUT_KEYS)[case % 2]}, "validators": rng.randint(4, 16),
            "network": {"latency": f"{draw_between(rng, .1, 100)} ms"},
            "workload": {"kind": rng.choice(["requests", "dimweight"]), "arrivals": f"{draw_between(rng, 1, 500)} /s"},
            "faults": [{"kind": "loss", "probability": rng.choice([.02, round(rng.uniform(.001, .02), 4)])}],
            "replications": 1, "stop": {"items": N_ITEMS, "time": f"{2 * N_ITEMS} s"}}


def synod(folder: str, *words: str) -> str:
    return subprocess.check_output([os.environ["SYNOD"], *words], cwd=folder, text=True)


def mean_latency_s(scenario: dict[str, Any], folder: str) -> float:
    """Runs the scenario. The mean is infinite unless all items are answered."""
    with open(os.path.join(folder, "s.yaml"), "w") as file:
        json.dump(scenario, file)
    subprocess.run([os.environ["SYNOD"], "run", "s.yaml", "-q", "-j1", "--force", "-o", "s.h5"], cwd=folder,
                   capture_output=True, check=False)
    run, = csv.DictReader(synod(folder, "show", "s.h5", "--csv").splitlines())
    is_complete = int(run["items"]) == N_ITEMS and run["unanswered"] == "0"
    return float(run["latency_mean_s"]) if is_complete else math.inf


def read_seconds(text: str) -> list[float]:
    return [float(number) * SECONDS[unit] for number, unit in re.findall(r"([\d.e+-]+) (\w+)", text)]


def with_longer_timeout(scenario: dict[str, Any], folder: str) -> dict[str, Any]:
    """Multiplies the timeout that the latest run has used by five."""
    key = TIMEOUT_KEYS[scenario["protocol"]["kind"]]
    settings = dict(line.split("\t")[:2] for line in synod(folder, "show", "s.h5", "--settings").splitlines())
    longer = [f"{5 * seconds:.6f} s" for seconds in read_seconds(settings["protocol." + key])]
    return {**scenario, "protocol": {**scenario["protocol"], key: longer if len(longer) > 1 else longer[0]}}


def measure(scenario: dict[str, Any]) -> tuple[float, float]:
    """Returns the round trips that the loss adds, and the share by which the longer timeout moves the latency."""
    with tempfile.TemporaryDirectory() as folder:
        lossless_s = mean_latency_s({**scenario, "faults": []}, folder)
        lossy_s = mean_latency_s(scenario, folder)
        patient_s = mean_latency_s(with_longer_timeout(scenario, folder), folder)
    assert math.isfinite(lossless_s), json.dumps(scenario)
    round_trip_s = 2 * read_seconds(scenario["network"]["latency"])[0]
    return (lossy_s - lossless_s) / round_trip_s, abs(patient_s / lossy_s - 1)


def main(n: str = "200", first: str = "0", protocol: str = "") -> bool:
    if protocol not in ("", *TIMEOUT_KEYS):
        sys.exit(f"the protocol must be raft or pbft, got {protocol}")
    scenarios = [draw(case) for case in range(int(first), int(first) + int(n))]
    scenarios = [scenario for scenario in scenarios if protocol in ("", scenario["protocol"]["kind"])]
    n_failed, most_added, most_moved = 0, 0., 0.
    for scenario in scenarios:
        added, moved = measure(scenario)
        most_added, most_moved = max(most_added, added), max(most_moved, moved)
        if not (added <= 2 and moved <= .15):
            n_failed += 1
            print(f"case {scenario['seed']}: the loss adds {added:.2f} round trips, and the timeout moves the latency "
                  f"by {moved:.0%}: {json.dumps(scenario)}", flush=True)
    print(f"{n_failed} of {len(scenarios)} cases failed; the loss added at most {most_added:.2f} round trips, and the "
          f"timeout moved the latency by at most {most_moved:.1%}")
    return n_failed > 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
