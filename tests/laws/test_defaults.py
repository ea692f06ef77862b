#!/usr/bin/env python3
"""The law of defaults: the line below a table names a default only if it has acted.

A case is a small study of protocols, of attacks on predictions or of a training, with default settings. An entry of its
line is true if another plausible value of that key moves the mean of a main KPI by more than 5 %, or a proportion by
half a percentage point, at some point of the sweep. An entry that lists protocols is checked for each of them.
Both studies have the same seeds.

1. At least 19 of 20 entries are true.
2. There are at least as many entries as cases, since silence would also meet the first rule.

Usage: test_defaults.py [N [FIRST]]. $SYNOD is the program."""
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter

from studies import cases, draw_between
from test_blame import mean, run_points
from test_timers import MOVE_MIN, PROTOCOLS, draw_attack, draw_fault, move

SIZES = ["latency_mean_s", "latency_p99_s", "throughput_per_s", "outage_max_s", "messages_per_item", "bytes_per_item",
         "leader_changes", "mae", "loss", "training_s", "safety_violations"]
PROPORTIONS = ["corruption_rate", "false_accept_rate", "honest_reject_rate", "accuracy", "backdoor_success",
               "divergence", "reward_of_attackers"]
PROPORTION_MIN = .005
SHORT = {"stop": {"arrivals": "15 s"}}  # A minute would dilute the effect of one fault below the threshold.
ENTRY = re.compile(r"^(?:defaults that .*?:|-) `([a-z_.0-9]+)` (?:of the \S+ attack )?is (.*)", re.MULTILINE)
AMOUNT = re.compile(r"\[[^]]*\]|[\d.]+(?: [mu]?s\b)?")
# Other values of the keys whose default is no amount, or whose multiples would be invalid.
CHOICES = {
    "aggregator": ["mean"], "aggregator.faulty": [0, 1, 3], "network.clients": ["{regions: [ap-southeast-2]}"],
    "network.latency": ["{kind: lognormal, median: 10 ms, sigma: 0.25}"], "network.transport": ["tcp"],
    "node.like": ["server"], "protocol.batch_delay": ["20 ms"], "protocol.pre_vote": ["off"],
    "protocol.retransmit": ["25 ms", "1 s"], "protocol.signatures": ["aggregate"], "protocol.timeout_growth": [1, 4],
    "protocol.window": [1], "scorer": ["none"], "scorer.present": ["on"], "scorer.threshold": [.1, .6],
    "stop.time": ["20 s"], "workload.arrivals": ["20 /s"], "workload.client_timeout": ["125 ms", "4 s"],
    "workload.compute": ["10 ms"], "workload.optimiser": ["sgd"], "workload.quorum": ["n", "n-f"],
    "workload.server": ["plain"], "workload.shards": ["dirichlet"],
    "workload.size": ["1 kB"], "workload.volumetric": ["off"],
    "among": ["all"], "confidence": [10], "gamma": [.5],
    "groups": ["[[1], [2]]", "[[1, 2], [3]]", "[[1], [2], [3]]"]}


def draw_system(rng):
    n = rng.choice([4, 7])
    protocols = {rng.choice(sorted(set(PROTOCOLS) - {"central"})), "pbft", rng.choice(["raft", "pbft"])}
    scenario = {"validators": n, "sweep": {"protocol": sorted(protocols)},
                "workload": {"kind": "requests"} | rng.choice([
                    {}, {}, {"clients": rng.randint(2, 20)}, {"arrivals": f"{draw_between(rng, 10, 500)} /s"}])}
    return scenario | rng.choice([
        {"faults": [draw_fault(rng, n)]} | SHORT, {"faults": [draw_fault(rng, n)]} | SHORT,
        {"attacks": [draw_attack(rng, n)]},
        {"network": rng.choice([{"loss": draw_between(rng, .005, .1)}, {"latency": {"kind": "regions"}},
                                {"bandwidth": f"{draw_between(rng, 1, 100)} Mbit/s"}])}])


def draw_predictions(rng):
    attack = {"kind": rng.choice(["random", "targeted", "gradient", "alie", "poisoning"]), "count": rng.randint(1, 3)}
    return {"validators": rng.choice([7, 10]), "protocol": rng.choice(["raft", "pbft"]), "workload": "dimweight",
            "stop": {"items": 100}, "attacks": [attack], "sweep": rng.choice([
                {"aggregator": ["mean", *rng.sample(["median", "trimmed-mean", "krum"], 1)]},
                {"scorer": ["none", rng.choice(["mad", "z-score", "reputation", "classifier"])]},
                {"attacks.0.count": [0, 2, 4]}])}


def draw_training(rng):
    attack = {"kind": rng.choice(["sign-flip", "label-flip", "alie", "inner-product", "backdoor"]), "count": 2}
    return {"validators": 7, "protocol": rng.choice(["central", "raft"]), "replications": 2,
            "workload": {"kind": "fltrain"} | rng.choice([{}, {"shards": "dirichlet"}, {"local_steps": 3}]),
            "attacks": rng.choice([[], [attack], [attack]]),
            "sweep": {"aggregator": ["mean", rng.choice(["median", "trimmed-mean", "krum"])]}}


def draw(case):
    rng = random.Random(case)
    draw_study = rng.choice(3 * [draw_system] + 2 * [draw_predictions] + [draw_training])
    return {"seed": case, "replications": 3} | draw_study(rng)


def named_defaults(scenario):
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        json.dump(scenario, file)
        file.flush()
        done = subprocess.run([os.environ["SYNOD"], "run", file.name, "-q", "-j", "1"], capture_output=True, text=True,
                              env=os.environ | {"COLUMNS": "9999"})
    return ENTRY.findall(done.stdout)


def scaled(amount, factor):
    return re.sub(r"[\d.]+", lambda number: f"{factor * float(number[0]):g}", amount)


def other_values(key, words):
    choices = CHOICES.get(key) or (CHOICES.get(key.split(".")[-1]) if re.match(r"(attacks|faults)\.", key) else None)
    return choices or [scaled(AMOUNT.search(words)[0], factor) for factor in (4, .25)]


def variants(scenario, key, value):
    """A key that only some points have cannot be set for the whole sweep, so each point is also tried alone."""
    swept, levels = next(iter(scenario["sweep"].items()))
    whole = run_points(scenario, "--set", f"{key}={value}")[0]
    return whole or [next(iter(run_points(scenario | {"sweep": {swept: [level]}}, "--set", f"{key}={value}")[0]), None)
                     for level in levels]


def has_moved(usual, other):
    return other is not None and (
        any(move(mean(usual, kpi), mean(other, kpi)) > MOVE_MIN for kpi in SIZES) or
        any(abs(mean(usual, kpi) - mean(other, kpi)) >= PROPORTION_MIN for kpi in PROPORTIONS))


def main():
    named, false = Counter(), Counter()
    for case in cases(300):
        scenario = draw(case)
        entries = named_defaults(scenario)
        usual = run_points(scenario)[0] if entries else []
        for key, words in entries:
            tried = [rows for value in other_values(key, words) for rows in zip(usual, variants(scenario, key, value))]
            assert any(other for _, other in tried), f"no other value of {key} is accepted: {json.dumps(scenario)}"
            for protocol in set(re.findall(r"[a-z-]+", words.split("(for ")[0])) & set(PROTOCOLS) or [None]:
                named[key] += 1
                if not any(has_moved(*rows) for rows in tried if protocol in (None, rows[0].get("protocol"))):
                    false[key] += 1
                    print(f"case {case}: `{key}` changes nothing{f' in {protocol}' if protocol else ''}: "
                          f"{json.dumps(scenario)}", flush=True)
    for key, n in false.most_common():
        print(f"`{key}`: {n} of {named[key]} entries are false")
    print(f"{named.total() - false.total()} of {named.total()} entries in {len(cases(300))} cases are true")
    return 20 * false.total() > named.total() or named.total() < len(cases(300))


if __name__ == "__main__":
    sys.exit(main())
