#!/usr/bin/env python3
"""Message timing does not disarm `adaptive`: test_adaptive.py [N [FIRST]] tries N scenarios (200).

Each has a built-in scorer with memory, `quorum: n`, open reports, and a random rate and protocol. Its mean error must
be at least 0.7 times that of the same items far apart, where the attackers' replica has the scorer's whole memory.
A scenario is discarded if the scorer then leaves items undecided, since the two means would cover different items.
The variable SYNOD names the program."""
import json
import multiprocessing
import os
import random
import subprocess
import sys
import tempfile

LEAST_RATIO = .7
SCORERS = [
    "classifier",
    "reputation",
    {"kind": "reputation", "present": "on"},
    {"kind": "combined", "of": ["classifier", "iqr"]},
    {"kind": "reputation", "of": "classifier"},
    {"kind": "combined", "of": ["mad", "reputation"]},
    {"kind": "reputation", "evidence": "decision"},
]
PROTOCOLS = ["none", "none", "raft", "pbft", "pbft", "tendermint", "qbft", "jolteon", "hotstuff", "bullshark"]
FAR_APART = {"kind": "regular", "rate": "0.2 /s"}


def draw(case):
    rng = random.Random(case)
    n, n_attackers = rng.choice([(7, 2), (10, 3), (10, 2)])
    arrivals = {"kind": rng.choice(["poisson", "regular"]), "rate": f"{10 ** rng.uniform(1, 3):.0f} /s"}
    return {"seed": case, "replications": 4, "stop": {"items": 50}, "validators": n, "protocol": rng.choice(PROTOCOLS),
            "network": {"latency": {"kind": "lognormal", "median": f"{rng.choice([5, 20, 50])} ms", "sigma": .25}},
            "workload": {"kind": "dimweight", "quorum": "n", "deadline": "off", "arrivals": arrivals},
            "scorer": SCORERS[case % len(SCORERS)], "aggregator": rng.choice(["mean", "mean", "median"]),
            "attacks": [{"kind": "adaptive", "count": n_attackers, "steps": 1}]}


def run(scenario):
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        print(json.dumps(scenario), file=file, flush=True)
        done = subprocess.run([os.environ["SYNOD"], "run", file.name, "-j", "1", "--json"], capture_output=True,
                              text=True, timeout=300)
    assert done.returncode == 0, f"{json.dumps(scenario)}\n{done.stdout}{done.stderr}"
    return json.loads(done.stdout)["rows"][0]


def try_case(case):
    scenario = draw(case)
    apart = run(scenario | {"protocol": "none", "workload": scenario["workload"] | {"arrivals": FAR_APART}})
    if apart["decided"]["mean"] < scenario["stop"]["items"]:
        return None
    ratio = run(scenario)["mae"]["mean"] / apart["mae"]["mean"]
    if ratio < LEAST_RATIO:
        print(f"case {case}: {ratio:.2f} times the error\n    {json.dumps(scenario)}", flush=True)
    return ratio


def main(n=200, first=0):
    with multiprocessing.Pool() as pool:
        ratios = sorted(ratio for ratio in pool.imap(try_case, range(first, first + n)) if ratio is not None)
    n_failed = sum(ratio < LEAST_RATIO for ratio in ratios)
    print(f"Of {n} scenarios, {n - len(ratios)} were discarded, and {n_failed} failed.")
    if ratios:
        print(f"The ratios range from {ratios[0]:.2f} to {ratios[-1]:.2f}, with median {ratios[len(ratios) // 2]:.2f}.")
    return n_failed > 0 or not ratios


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
