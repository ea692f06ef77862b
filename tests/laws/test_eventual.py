#!/usr/bin/env python3
"""The law of eventual consistency: after faults and a quiet time, each replica equals one sequential execution.

Usage: test_eventual.py [N [FIRST]]. $SYNOD is the program. The stamps come from the trace of the messages. This file
executes the transactions in their order, and compares each result with each validator's log."""
import collections
import csv
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any, NamedTuple

Row = dict[str, str]
NS = 10 ** 9


class Stamp(NamedTuple):
    ns: int
    validator: int
    sent_ns: int
    transaction: int


def window(rng: random.Random) -> dict[str, str]:
    begin = rng.randint(0, 3000)
    return {"from": f"{begin} ms", "until": f"{rng.randint(begin + 1, 4000)} ms"}


def draw(case: int) -> dict[str, Any]:
    rng = random.Random(case)
    n = rng.choice([2, 3, 4, 5, 8])
    faults: list[dict[str, Any]] = []
    for _ in range(rng.randint(0, 2)):
        order, cuts = rng.sample(range(n), n), sorted(rng.sample(range(1, n), rng.randint(1, min(2, n - 1))))
        faults.append({"kind": "partition", "groups": [order[a:b] for a, b in zip([0] + cuts, cuts)], **window(rng)})
    if rng.random() < .5:
        faults.append({"kind": rng.choice(["loss", "duplicate"]), "probability": rng.choice([.05, .5]), **window(rng)})
    crashing = rng.sample(range(n), rng.randint(0, 2))
    faults += [{"kind": "crash", "nodes": [node], **window(rng)} for node in crashing]
    if crashing and rng.random() < .5:
        faults.append({"kind": "disk", "nodes": crashing[:rng.randint(1, 2)], "wipe": "on"})
    for node in rng.sample(range(n), rng.randint(0, 2)):
        faults.append({"kind": "skew", "nodes": [node], "offset": f"{rng.choice([-900, -20, 7, 400, 60000])} ms",
                       "from": f"{rng.randint(1000, 3000)} ms"})
    workload: dict[str, Any] = rng.choice([
        {"kind": "requests"}, {"kind": "kv", "conflict": .5, "keys": 2},
        {"kind": "kv", "conflict": .3, "keys": 1, "concurrency": "optimistic", "aborted": "drop"},
        {"kind": "ledger", "accounts": 3, "transfers": .7}])
    workload.update(clients=rng.randint(1, 2 * n), arrivals="25 /s", client_timeout=rng.choice(["30 ms", "300 ms"]))
    latency = rng.choice(["5 ms", {"kind": "lognormal", "median": "20 ms", "sigma": 1}])
    return {"seed": case, "validators": n, "workload": workload, "faults": faults, "stop": {"arrivals": "5 s"},
            "protocol": {"kind": "eventual", "interval": rng.choice(["100 ms", "1 s"])},
            "network": {"latency": latency, "loss": rng.choice([0, 0, .1])}, "record": ["logs", "transactions"],
            "warmup": rng.choice(["0 s", "2 s"])}


# --- The sequential execution ---

def execute_kv(order: list[int], commands: list[Row], is_optimistic: bool) -> list[str]:
    store: dict[str, tuple[int, int | str]] = {}
    results = []
    for number in order:
        command = commands[number]
        version, value = store.get(command["key"], (0, "none yet"))
        is_aborted = command["kind"] == "put" and is_optimistic and int(command["expected"]) != version
        if command["kind"] == "put" and not is_aborted:
            version, value = store[command["key"]] = version + 1, number
        results.append(f"{'aborted: ' if is_aborted else ''}version {version}, value {value}")
    return results


def execute_ledger(commands: list[str]) -> list[str]:
    balances: dict[int, int] = collections.defaultdict(int)
    results = []
    for command in commands:
        amount, account, *receiver = map(int, re.findall(r"\d+", command))
        is_refused = bool(receiver) and balances[account] < amount
        if not receiver:
            balances[account] += amount
        elif not is_refused:
            balances[account] -= amount
            balances[receiver[0]] += amount
        results.append(str(balances[account] + (2 ** 62 if is_refused else 0)))
    return results


# --- The history ---

def in_ns(text: str) -> int:
    number, _, unit = text.partition(" ")
    return round(float(number) * (10 ** 6 if unit == "ms" else NS))


def faults_of(scenario: dict[str, Any], kind: str, node: int) -> list[dict[str, Any]]:
    return [fault for fault in scenario["faults"] if fault["kind"] == kind and node in fault["nodes"]]


def wiped_at(scenario: dict[str, Any], node: int) -> int:
    """The time at which the validator loses its disk, or -1."""
    return in_ns(faults_of(scenario, "crash", node)[0]["from"]) if faults_of(scenario, "disk", node) else -1


def read_stamps(messages: list[Row]) -> dict[Stamp, list[tuple[int, int]]]:
    """Each stamp with the validators that have had it, and the times."""
    holders: dict[Stamp, list[tuple[int, int]]] = {}
    for row in messages:
        if row["kind"] == "write":
            fields = dict(field.split(" ", 1) for field in row["fields"].split("; "))
            stamp = Stamp(in_ns(fields["stamp"]), int(row["from"][1:]), in_ns(row["sent_s"]),
                          int(fields["transaction"]))
            known = holders.setdefault(stamp, [(stamp.validator, stamp.sent_ns)])
            if row["received_s"]:
                known.append((int(row["to"][1:]), in_ns(row["received_s"])))
    return holders


def check_stamps(scenario: dict[str, Any], holders: dict[Stamp, list[tuple[int, int]]]) -> list[str]:
    seen = collections.defaultdict(list)
    for stamp, places in holders.items():
        for node, at_ns in places:
            seen[node].append((at_ns, stamp.ns))
    failures = []
    for stamp in holders:
        offsets = [in_ns(fault["offset"]) for fault in faults_of(scenario, "skew", stamp.validator)
                   if in_ns(fault["from"]) <= stamp.sent_ns]
        wiped_ns = wiped_at(scenario, stamp.validator)
        since_ns = wiped_ns if wiped_ns < stamp.sent_ns else -1
        latest = max((ns for at_ns, ns in seen[stamp.validator] if since_ns < at_ns < stamp.sent_ns), default=-1)
        if stamp.ns < stamp.sent_ns + sum(offsets) or stamp.ns <= latest:
            failures.append(f"{stamp} is behind its validator's clock, or behind a stamp that it has seen")
        if stamp.ns > stamp.sent_ns + 1000 and not any(fault["kind"] == "skew" for fault in scenario["faults"]):
            failures.append(f"{stamp} is ahead of all clocks")
    return failures


def find_failures(scenario: dict[str, Any], folder: Path, met: collections.Counter[str]) -> list[str]:
    def synod(*words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([os.environ["SYNOD"], *words], cwd=folder, capture_output=True, text=True, check=False)

    def table(name: str) -> list[Row]:
        return list(csv.DictReader(synod("show", "s.h5", "--table", name, "--csv").stdout.splitlines()))

    (folder / "s.yaml").write_text(json.dumps(scenario))
    errors = synod("run", "s.yaml", "-o", "s.h5").stderr + synod("trace", "s.yaml", "-o", "messages.csv").stderr
    runs, commands, logs = table("runs"), table("transactions"), table("logs")
    if not runs or runs[0]["verdict"] != "completed" or not (folder / "messages.csv").exists():
        return [runs[0]["verdict_reason"] if runs else "", errors]
    holders = read_stamps(list(csv.DictReader((folder / "messages.csv").read_text().splitlines())))
    failures = check_stamps(scenario, holders)

    # The run may end before the last stamp of a repeated request has a message in the trace.
    logged = {(int(row["stamp_ns"]), int(row["stamped_by"]), int(row["transaction"])): row for row in logs}
    kept = {(stamp.ns, stamp.validator, stamp.transaction) for stamp, places in holders.items()
            if any(at_ns > wiped_at(scenario, node) for node, at_ns in places)}
    traced = {(stamp.ns, stamp.validator, stamp.transaction) for stamp in holders}
    failures += [f"the stamp {stamp} is lost, although it was on an intact disk" for stamp in kept - logged.keys()]
    failures += [f"the answered transaction {row['transaction']} was never sent"
                 for row in commands if int(row["transaction"]) not in {s[2] for s in traced | logged.keys()}]
    order = list(dict.fromkeys(transaction for _, _, transaction in sorted(kept | logged.keys())))

    workload = scenario["workload"]
    if workload["kind"] == "kv":
        results = execute_kv(order, commands, "concurrency" in workload)
    elif workload["kind"] == "ledger":
        texts = {int(row["transaction"]): row["command"] for row in logs if row["command"]}
        results = execute_ledger([texts.get(number, "0 0") for number in order])
    else:
        results = [str(position + 1) for position in range(len(order))]
    for node in range(scenario["validators"]):
        own = [(int(row["transaction"]), row["result"]) for row in logs
               if int(row["node"]) == node and row["position"] != "-1"]
        if own != list(zip(order, results)):
            failures.append(f"validator {node} differs from the sequential execution")

    if workload["kind"] == "kv":
        final = {number: result.removeprefix("aborted: ") for number, result in zip(order, results)}
        changed = [final.get(number) != f"version {row['version']}, value {row['value']}".replace("-1", "none yet")
                   for number, row in enumerate(commands) if in_ns(row["submitted_s"]) >= in_ns(scenario["warmup"])]
        if abs(sum(changed) / len(changed) - float(runs[0]["changed_rate"])) > 1e-9:
            failures.append(f"{sum(changed)} of {len(changed)} answers changed, not {runs[0]['changed_rate']}")
    met.update({"undoing": int(runs[0]["reorganisations"]) > 0, "two stamps": len(logged) > len(order),
                "lost writes": len(order) < len(commands), "final writes": any(row["final"] == "1" for row in logs)})
    return failures


def main() -> int:
    n = int(sys.argv[1]) if len(sys.argv) > 1 else 2000
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    met: collections.Counter[str] = collections.Counter()
    n_failed = 0
    for case in range(first, first + n):
        with tempfile.TemporaryDirectory() as folder:
            failures = find_failures(draw(case), Path(folder), met)
        if failures:
            n_failed += 1
            print(f"case {case}: {'; '.join(failures[:3])}\n{json.dumps(draw(case))}")
    print(f"{n_failed} of {n} cases failed; cases with", ", ".join(f"{what}: {k}" for what, k in met.items()))
    return int(n_failed > 0)


if __name__ == "__main__":
    sys.exit(main())
