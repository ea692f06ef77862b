#!/usr/bin/env python3
"""Compares the built-in Raft with etcd's Raft library under faults, and prints a table (docs/validation/deployed.md).

Usage: etcd_faults.py SYNOD [GLUE [TEXT]]

With GLUE, the program built from examples/etcd/, the script measures etcd and stores its numbers in
tests/protocols/etcd.csv; with TEXT, it measures only the cases whose names contain this text. Without GLUE, it reads
the stored numbers. It fails if a mean latency differs by more than 15 % and by more than three standard errors, or if
a time of recovery differs by more than a factor of 1.5.

The command takes about two minutes of CPU time, and prints the means of eight runs for each case. Both
implementations forward requests to the leader, and use pre-vote, check-quorum, heartbeats every 100 ms and election
timeouts of 1 to 2 s. Each validator has one client of the workload `kv`. The clients never retransmit, so the
latencies cover only the requests that got a reply. In most cases, messages take 25 ms and 40 writes arrive per
second.

The glue draws the election timeouts itself, so the comparison does not cover etcd's coarser clock ticks.

The two implementations differ in these cases:

- Loss. synod retransmits an overdue message when a timer expires. This includes forwarded requests, which etcd
  leaves unanswered if they are lost.
- Lognormal delays (sigma 0.6) reorder messages. synod buffers an AppendEntries message that arrives too early,
  whereas etcd rejects it.
- A returning follower gets its missing entries from synod's leader directly after its first response. etcd's leader
  first needs a rejected message to learn which entries are missing."""
import csv
import json
import math
import os
import statistics
import subprocess
import sys
import tempfile
from typing import Any, NamedTuple

STORE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "tests", "protocols", "etcd.csv")
STORE_HEAD = "# etcd's Raft library 3.4 in examples/etcd/, in ms. Written by `./dev libraries etcd`.\n"
N_RUNS = 8
# The glue's timers are 1 ms late.
BUILT_IN = {"kind": "raft", "forward": "on", "heartbeat": "101 ms", "election_timeout": ["1 s", "2 s"]}
GLUE_OPTIONS = "-heartbeat 100 -election 1000 -pre-vote -check-quorum -first-leads"
MEAN = "latency_mean_s"
KPI_WORDS = {MEAN: "mean latency", "latency_max_s": "slowest later request", "outage_max_s": "outage",
             "recovery_s": "recovery"}


class Case(NamedTuple):
    name: str
    kpis: list[str]
    keys: dict[str, Any]


class Estimate(NamedTuple):
    mean_ms: float
    error_ms: float


def network(latency: Any = "25 ms", **keys: Any) -> dict[str, Any]:
    return {"network": {"latency": latency, **keys}}


def workload(rate: int) -> dict[str, Any]:
    """The glue's clients never repeat a request, so the built-in Raft's clients must not either."""
    return {"kind": "kv", "reads": 0, "arrivals": f"{rate} /s", "client_timeout": "100 s"}


def outage(fault: dict[str, Any], rate: int = 40) -> dict[str, Any]:
    """A fault from 1 s to 5 s. Latencies count from its end."""
    return {"faults": [{**fault, "from": "1 s", "until": "5 s"}], "warmup": "5 s", "stop": {"time": "8 s"},
            "workload": workload(rate)}


def cases(n: int) -> list[Case]:
    """Validator 0 leads at first, and validator 1 is a follower."""
    halves = [[0], [1], [2]] if n == 3 else [[0, 1], [2, 3], [4]]
    slow_links = [{"kind": "slow-link", side: [1], "delay": "100 ms"} for side in ("from_nodes", "to_nodes")]
    later = [MEAN, "latency_max_s"]
    return [
        Case("no fault", [MEAN], {}),
        *(Case(f"{loss} % loss between validators", [MEAN], {"faults": [{"kind": "loss", "probability": loss / 100}]})
          for loss in (2, 5)),
        *(Case(f"{loss} % loss of all messages", [MEAN], {**network("10 ms", loss=loss / 100), "workload": workload(80),
                                                          "stop": {"time": "4 s"}}) for loss in (3, 8)),
        Case("lognormal delays", [MEAN], network({"kind": "lognormal", "median": "25 ms", "sigma": .6})),
        Case("a follower's links are slow", [MEAN], {"faults": slow_links}),
        Case("a follower's CPU is slow", [MEAN], {"faults": [{"kind": "slow-node", "nodes": [1], "delay": "2 ms"}]}),
        Case("the leader crashes", [MEAN, "outage_max_s"],
             {"faults": [{"kind": "crash", "nodes": [0], "from": "2 s"}]}),
        Case("the leader restarts", later, outage({"kind": "crash", "nodes": [0]})),
        Case("a follower restarts", later, outage({"kind": "crash", "nodes": [1]}, 100)),
        Case("a follower's partition heals", later, outage({"kind": "partition", "groups": [[1]]}, 100)),
        Case("the leader's partition heals", later, outage({"kind": "partition", "groups": [[0]]})),
        Case("a partition without a majority heals", [MEAN, "recovery_s"],
             outage({"kind": "partition", "groups": halves}))]


def measure(synod: str, protocol: dict[str, Any], n: int, case: Case, n_runs: int) -> dict[str, Estimate]:
    scenario: dict[str, Any] = {"validators": n, "protocol": protocol, "replications": n_runs, "warmup": "1 s",
                                "stop": {"time": "7 s"}, **network(), "workload": workload(40), **case.keys}
    scenario["workload"] = {**scenario["workload"], "clients": n}
    with tempfile.TemporaryDirectory() as folder:
        with open(os.path.join(folder, "s.yaml"), "w") as file:
            json.dump(scenario, file)
        subprocess.run([synod, "run", "s.yaml", "-q", f"-j{n_runs}", "--allow-external", "-o", "s.h5"], cwd=folder,
                       check=True, stdout=subprocess.DEVNULL)
        table = subprocess.check_output([synod, "show", "s.h5", "--csv"], cwd=folder, text=True)
    runs = list(csv.DictReader(table.splitlines()))
    assert len(runs) == n_runs and all(run["safety_violations"] == "0" for run in runs), case.name
    samples = {kpi: [1000 * float(run[kpi]) for run in runs] for kpi in case.kpis}
    return {kpi: Estimate(statistics.mean(values), statistics.stdev(values) / math.sqrt(n_runs))
            for kpi, values in samples.items()}


def read_store() -> dict[tuple[int, str, str], Estimate]:
    with open(STORE) as file:
        rows = csv.DictReader(line for line in file if not line.startswith("#"))
        return {(int(row["validators"]), row["case"], row["kpi"]): Estimate(float(row["mean"]), float(row["error"]))
                for row in rows}


def measure_etcd(synod: str, glue: str, text: str) -> None:
    stored = read_store() if text else {}
    protocol = {"kind": "external", "command": f"{os.path.abspath(glue)} {GLUE_OPTIONS}", "folder": "private"}
    for n in (3, 5):
        for case in cases(n):
            if text in case.name:
                for kpi, estimate in measure(synod, protocol, n, case, N_RUNS).items():
                    stored[n, case.name, kpi] = estimate
    with open(STORE, "w") as file:
        file.write(STORE_HEAD + "validators,case,kpi,mean,error\n")
        for (n, name, kpi), estimate in stored.items():
            file.write(f"{n},{name},{kpi},{estimate.mean_ms:.1f},{estimate.error_ms:.1f}\n")


def agrees(kpi: str, ours: Estimate, etcd: Estimate) -> bool:
    if kpi != MEAN:
        return 1 / 1.5 <= ours.mean_ms / etcd.mean_ms <= 1.5
    return abs(ours.mean_ms - etcd.mean_ms) <= max(.15 * etcd.mean_ms, 3 * math.hypot(ours.error_ms, etcd.error_ms))


def main(synod: str, glue: str = "", text: str = "") -> bool:
    synod = os.path.abspath(synod)
    if glue:
        measure_etcd(synod, glue, text)
    stored = read_store()
    rows: dict[tuple[str, str], str] = {}
    failures = []
    for n in (3, 5):
        for case in cases(n):
            for kpi, ours in measure(synod, BUILT_IN, n, case, N_RUNS).items():
                etcd = stored[n, case.name, kpi]
                cells = "".join(f" {side.mean_ms:.0f} ± {side.error_ms:.0f} |" for side in (ours, etcd))
                rows[case.name, kpi] = rows.get((case.name, kpi), f"| {case.name} | {KPI_WORDS[kpi]} |") + cells
                if not agrees(kpi, ours, etcd):
                    failures.append(f"{n} validators, {case.name}: the {KPI_WORDS[kpi]} is {ours.mean_ms:.0f} ms, "
                                    f"and etcd's is {etcd.mean_ms:.0f} ms")
    print("| case | time in ms | 3 validators: synod | etcd | 5 validators: synod | etcd |\n|---|---|---|---|---|---|")
    print(*rows.values(), *failures, sep="\n")
    return len(failures) > 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if 2 <= len(sys.argv) <= 4 else __doc__)
