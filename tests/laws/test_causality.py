#!/usr/bin/env python3
"""The law of causality: until a fault or an attack begins, a run equals the run without it.

With `network.repetitions: always`, both runs of a pair have the same items, clients, times and values up to that
moment. The exceptions are listed below, and `exception_of` names those that a drawn pair can meet.

Usage: test_causality.py [N [FIRST]]. $SYNOD is the program. The protocols take turns, and those for which there
is no exception come more often. A scenario that synod refuses is drawn again.

These are the exceptions, in which a later fault or attack has an earlier effect:

- Keys that refer to the attackers, such as `aggregator.faulty: attackers` and `workload.data_for: honest`. The
  scenario explicitly asks for this knowledge.
- A crash, pause, isolation or flap, together with a `count` or `fraction` of attackers. The attackers are drawn
  among the other validators.
- `assumes.enforced`. Papers state their assumptions for the validators that never attack or stay down.
- Attacks in `fltrain` with `exchange`. A round's duration and loss are measured at the validators that never
  attack.
- Attacks on the protocol under `gasper`. An attacker never puts its own votes into its blocks, since it may have
  withheld them.
- An attack's `from_round` and `until_round`, in training without consensus. The validator whose result is measured
  is chosen by time and not by round, so attackers are excluded from the time `from` onwards.
- The final reads of `broadcast` without consensus. They omit validators that attack at any time.
- Disk faults under protocols in Lua or modules. These protocols decide at the start whether to simulate writes,
  which can reorder simultaneous events."""
import collections
import csv
import json
import os
import random
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

Part = dict[str, Any]
Rows = list[list[str]]

MAIN = ["raft", "pbft", "none", "eventual"]
OTHERS = ["central", "streamlet", "tendermint", "qbft", "hotstuff", "chained-hotstuff", "jolteon", "monadbft",
          "mysticeti", "bullshark", "tusk", "nakamoto", "authority", "gasper", "sampled", "simplex", "minimmit",
          "votor", "kudzu", "sailfish", "mahi-mahi", "exchange", "approximate"]
PROTOCOLS = 3 * MAIN + OTHERS
SETTINGS: dict[str, Part] = {"nakamoto": {"interval": "100 ms"}, "authority": {"interval": "300 ms"},
                             "gasper": {"interval": "300 ms", "confirmations": 2}, "approximate": {"rounds": 3}}
IN_LUA = ["simplex", "minimmit", "votor", "kudzu", "sailfish", "mahi-mahi"]
REGIONS = ["use1", "usw2", "euw1", "sae1", "apse2"]
COLUMNS = ["item", "client", "arrived_s", "decided_s", "value", "predictions", "rejected", "disputed"]
ON_PROTOCOL = ["silent", "slow-primary", "equivocate", "lying-leader", "collude", "double-vote", "withhold",
               "forge-certificate", "bend-certificate", "campaign", "false-ack", "inflate-term", "false-reply",
               "censor", "selective", "bad-macs", "replay", "pick-reports", "withhold-batches", "own-lie", "miscode",
               "early-block", "crash-prone", "twins", "selfish-mining", "double-spend", "balancing", "ex-ante-reorg"]
ON_WORKLOAD = ["random", "targeted", "gradient", "sign-flip", "inflation", "inner-product", "fang", "alie", "min-max",
               "mimic", "free-rider", "random-within", "not-a-number", "adaptive", "sybil", "no-reveal", "dissensus",
               "label-flip", "poisoning", "hold-back", "re-rate", "pay-regardless", "late-submit", "no-refund",
               "self-rate", "whitewash", "lazy", "skip-check", "noise"]
DRAWS_MAX = 100


def draw_workload(rng: random.Random, folder: Path, n: int) -> Part:
    rate = {"arrivals": rng.choice(["5 /s", "20 /s"])}
    if rng.random() < .2:
        load = rng.choice([rate, {}]) | {"clients": rng.randint(1, n)}
        return {"kind": rng.choice(["requests", "kv", "ledger", "transactions", "broadcast"]), **load}
    rows = [[f"s{i}" for i in range(n)]] + [[f"{rng.gauss(9, 1):.3f}" for _ in range(n)] for _ in range(60)]
    (folder / "readings.csv").write_text("".join(",".join(row) + "\n" for row in rows))
    closing = {"quorum": rng.choice(["auto", "auto", "n"]), "deadline": rng.choice(["auto", "auto", "150 ms"])}
    workloads: list[Part] = [
        {"kind": "dimweight", **rate, **closing}, {"kind": "dimweight", "per_kg": 1, **rate},
        {"kind": "vector", **rate, **closing}, {"kind": "vector", "reports": "sealed", **rate},
        {"kind": "readings", "data": "readings.csv", **rate, **closing},
        {"kind": "uptime", "websites": 4, "interval": "500 ms"}, {"kind": "jobs", **rate},
        {"kind": "fltrain", "rounds": 12}]
    return rng.choice(workloads)


def draw_fault(rng: random.Random, n: int, nodes: list[int]) -> Part:
    whom = rng.choice([nodes, nodes, "leader"])
    faults: list[Part] = 5 * [{"kind": "crash", "nodes": whom}] + [
        {"kind": "crash", "nodes": nodes, "every": "1 s"}, {"kind": "pause", "nodes": whom, "lasts": "1 s"},
        {"kind": "partition", "groups": [nodes]}, {"kind": "cut", "from_nodes": nodes, "to_nodes": [rng.randrange(n)]},
        {"kind": "flap", "nodes": nodes, "down": "200 ms", "up": "200 ms"}, {"kind": "isolate", "nodes": whom},
        {"kind": "slow-node", "nodes": nodes, "delay": "5 ms"}, {"kind": "slow-disk", "nodes": nodes, "delay": "5 ms"},
        {"kind": "disk", "nodes": nodes, "wipe": True}, {"kind": "slow-link", "from_nodes": nodes, "delay": "50 ms"},
        {"kind": "skew", "nodes": nodes, "offset": "100 ms"}, {"kind": "loss", "probability": .1},
        {"kind": "duplicate", "probability": .1}, {"kind": "reorder", "probability": .1},
        {"kind": "corrupt", "probability": .1}, {"kind": "asynchrony"}, {"kind": "chaos"},
        {"kind": "chaos", "steps": 0, "cuts": 0, "hides": .3, "timeout": "100 ms"},
        {"kind": "rule", "from_nodes": nodes, "action": "drop"},
        {"kind": "rule", "from_nodes": nodes, "action": "crash"},
        {"kind": "rule", "from_nodes": nodes, "message": "prepare", "action": "replace", "with": ["view = next"]},
        {"kind": "step", "node": nodes[:1], "action": rng.choice(["restart", "campaign"])},
        {"kind": "step", "node": "leader", "action": "change-membership", "members": list(range(1, n))}]
    return dict(rng.choice(faults))


def draw_attack(rng: random.Random, n: int, nodes: list[int]) -> Part:
    attack: Part = {"kind": rng.choice(rng.choice([ON_PROTOCOL, ON_WORKLOAD]))}
    attack |= rng.choice([{"nodes": nodes}, {"nodes": nodes}, {"count": len(nodes)}, {"nodes": "leader"}])
    if attack["kind"] in ("selective", "bad-macs"):
        attack["to"] = rng.sample(range(n), 2)
    if attack["kind"] in ON_WORKLOAD and rng.random() < .25:
        attack["heard_by"] = rng.sample(range(n), 2)
    return attack


def draw_part(rng: random.Random, n: int, is_fault: bool, from_ms: int) -> tuple[str, Part]:
    nodes = sorted(rng.sample(range(n), rng.randint(1, 2)))
    part = draw_fault(rng, n, nodes) if is_fault else draw_attack(rng, n, nodes)
    part["at" if part["kind"] == "step" else "from"] = f"{from_ms} ms"
    if part["kind"] != "step" and rng.random() < .5:
        part["lasts"] = "400 ms"
    elif part["kind"] in ON_WORKLOAD and from_ms > 600 and rng.random() < .3:
        part |= {"from": "0 s", "ramp": "1000 s"}  # its first attacker begins after the run
    elif part["kind"] == "crash-prone" and from_ms > 600:
        part |= {"from": "0 s", "up": "10000000 s"}  # and so does its first crash
    return "faults" if is_fault else "attacks", part


def draw_network(rng: random.Random, n: int) -> Part:
    latencies = 3 * [{"kind": "regions", "matrix": "aws", "place": rng.choices(REGIONS, k=n)}] + [
        "10 ms", {"kind": "lognormal", "median": "20 ms", "sigma": .5}]
    network: Part = {"latency": rng.choice(latencies), "repetitions": "always"}
    if rng.random() < .25:
        network["bandwidth"] = "50 Mbit/s"
    if rng.random() < .1:
        network["transport"] = "tcp"
    return network


def draw(rng: random.Random, protocol: str, is_fault: bool, folder: Path) -> tuple[Part, str, Part, float]:
    """Returns a scenario, the list to which the later part is added, this part, and its beginning in seconds."""
    n = rng.choice([4, 6, 7])
    from_ms = rng.randint(1500, 3500)
    scenario: Part = {"seed": rng.randrange(10**6), "validators": n, "replications": 1, "protocol": {"kind": protocol},
                      "workload": draw_workload(rng, folder, n), "network": draw_network(rng, n), "faults": [],
                      "attacks": [], "stop": {"time": f"{from_ms + 100} ms"}, "record": ["decisions"]}
    scenario["protocol"] |= SETTINGS.get(protocol, {})
    if rng.random() < .15:
        scenario["node"] = {"send": "20 us", "receive": "20 us", "sign": "100 us", "verify": "200 us"}
    if rng.random() < .08:
        scenario["mempool"] = "batches"
    if rng.random() < .08:
        scenario["rewards"] = "proportional"
    if rng.random() < .25:
        key, earlier = draw_part(rng, n, rng.random() < .7, rng.choice([0, 600]))
        scenario[key].append(earlier)
    key, part = draw_part(rng, n, is_fault, from_ms)
    return scenario, key, part, from_ms / 1000


def exception_of(scenario: Part, part: Part) -> str:
    """The exception under which the pair may differ, or an empty string."""
    protocol, is_attack = scenario["protocol"]["kind"], part["kind"] in ON_PROTOCOL + ON_WORKLOAD
    if protocol == "exchange" and scenario["workload"]["kind"] == "fltrain" and is_attack:
        return "decentralized learning"
    if protocol == "gasper" and part["kind"] in ON_PROTOCOL:
        return "Gasper"
    if protocol in IN_LUA and part["kind"] in ("disk", "slow-disk"):
        return "disks in Lua"
    if part["kind"] in ("crash", "pause", "flap", "isolate") and any("count" in each for each in scenario["attacks"]):
        return "drawn attackers"
    return ""


def synod(folder: Path, *words: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([os.environ["SYNOD"], *words], cwd=folder, capture_output=True, text=True, check=False)


def decided_before(pair: Part, end_s: float, folder: Path) -> tuple[Rows, Rows]:
    """The items that each run has decided before that time. There are none if synod refuses the scenario."""
    (folder / "s.yaml").write_text(json.dumps(pair))
    run = synod(folder, "run", "s.yaml", "-q", "-j1", "--force", "-o", "s.h5", "--no-table")
    if run.returncode == 2:
        return [], []
    assert run.returncode == 0, f"status {run.returncode}: {run.stderr} {json.dumps(pair)}"
    table = synod(folder, "show", "s.h5", "--table", "decisions", "--csv")
    assert table.returncode == 0, table.stderr
    runs: tuple[Rows, Rows] = [], []
    for row in csv.DictReader(table.stdout.splitlines()):
        if row["decided_s"] != "" and float(row["decided_s"]) < end_s:
            runs[int(row["run"])].append([row[name] for name in COLUMNS])
    return runs


def check(case: int, folder: Path) -> tuple[str, str, str]:
    """Returns the outcome of a pair, the kind of its later part, and the description of its first difference."""
    rng = random.Random(case)
    protocol, is_fault = PROTOCOLS[case % len(PROTOCOLS)], rng.random() < .5
    for _ in range(DRAWS_MAX):
        scenario, key, part, from_s = draw(rng, protocol, is_fault, folder)
        pair = {name: value for name, value in scenario.items() if name != key}
        pair["sweep"] = {key: [scenario[key], [*scenario[key], part]]}
        expected, rows = decided_before(pair, from_s, folder)
        if not (expected or rows):
            continue
        if rows == expected:
            return "equal", part["kind"], ""
        was, is_now = next(both for both in zip(expected + [[]], rows + [[]]) if both[0] != both[1])
        difference = f"{part['kind']} changes {was} into {is_now}: {json.dumps(pair)}"
        return exception_of(scenario, part) or "failed", part["kind"], difference
    return "failed", "", f"no scenario of {protocol} was accepted and decided an item"


def main(n: int = 2000, first: int = 0) -> bool:
    outcomes: collections.Counter[str] = collections.Counter()
    kinds = set()
    for case in range(first, first + n):
        with tempfile.TemporaryDirectory() as folder:
            outcome, kind, difference = check(case, Path(folder))
        outcomes[outcome] += 1
        kinds.add(kind)
        if outcome == "failed":
            print(f"case {case}: {difference}", flush=True)
    exceptions = [f"{count} ({name})" for name, count in outcomes.items() if name not in ("equal", "failed")]
    print(f"{outcomes['failed']} of {n} pairs failed, with {len(kinds)} kinds of faults and attacks; differences that "
          f"the manual lists: {', '.join(exceptions) or 'none'}")
    return outcomes["failed"] > 0


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
