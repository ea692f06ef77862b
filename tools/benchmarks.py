#!/usr/bin/env python3
"""Gives the published benchmarks of HotStuff and Narwhal to `synod calibrate`, and prints the errors as Markdown.

The table has the columns system, nodes, faulty, workers, offered_tx_s, tx_bytes, end_to_end_tx_s and
end_to_end_latency_ms. Each system is a scenario in scenarios/networks/. The last `faulty` validators are down.
To save time, requests are simulated in bundles of 40.

The rows that differ only in their load are a curve. A row is light if its published latency is at most 1.5 times the
lowest of its curve. With --fit, three keys are fitted to three light rows without faults: the first and the last one
with 10 validators, and the last one with 20. All other rows are predicted. The logs of HotStuff's runs with faults do
not state their timeout. There, the timeout is fitted in place of the cost of a byte, and the third row is the first one
with a validator down.
"""
import argparse
import csv
import json
import math
import statistics
import subprocess
import sys
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parent.parent
SCENARIOS = {"narwhal-hotstuff": "narwhal", "hotstuff-baseline": "hotstuff"}
KEYS = "network.transport.window,network.clients.latency=50us:10s"
UNKNOWN_TIMEOUT = {"hotstuff-baseline", "hotstuff-batched"}
LIGHT = 1.5
BUNDLED_FROM = 10_000  # requests a second
REQUESTS_PER_ROW = 10_000_000  # in all replications of a row with several validators down
Row = dict[str, Any]


def read_systems(path: Path) -> dict[str, list[Row]]:
    systems: dict[str, list[Row]] = {}
    with open(path, newline="", encoding="utf-8-sig") as file:
        for cells in csv.DictReader(file):
            row: Row = {name: float(text or 0) for name, text in cells.items() if name != "system"}
            systems.setdefault(cells["system"], []).append(row)
    for rows in systems.values():
        for row in rows:
            row["curve"] = (int(row["nodes"]), int(row["faulty"]), int(row["workers"]))
        for row in rows:
            lowest = min(other["end_to_end_latency_ms"] for other in rows if other["curve"] == row["curve"])
            row["light"] = row["end_to_end_latency_ms"] <= LIGHT * lowest
    return systems


def settings(row: Row, bundle: int) -> Row:
    """A turn of all leaders takes long if validators are down, so these runs last as long as the measured ones. If
    several are down, the latency depends much on the order of the leaders, and each replication draws another one."""
    nodes, faulty, workers = row["curve"]
    seconds, warmup = (300, 0) if faulty else (45, 20) if bundle > 1 else (12, 5)
    orders = min(200, max(20, int(REQUESTS_PER_ROW * bundle / (row["offered_tx_s"] * seconds))))
    return {
        "validators": nodes,
        "faults": f"[{{kind: crash, nodes: {list(range(nodes - faulty, nodes))}}}]" if faulty else "[]",
        "workload.clients": nodes - faulty,
        **({"mempool.workers": workers} if workers else {}),
        "workload.size (bytes)": int(row["tx_bytes"]),
        "workload.arrivals.rate (1/s)": row["offered_tx_s"],
        "workload.bundle": bundle,
        "stop.time (s)": seconds,
        "warmup (s)": warmup,
        "replications": orders if faulty > 1 else 1 + faulty,
        "seed": int(row["offered_tx_s"]) + nodes,  # rows must not share their luck
        "first_commit_latency (ms)": row["end_to_end_latency_ms"],
        "first_commit_per_s": row["end_to_end_tx_s"],
    }


def fit_options(system: str, rows: list[Row]) -> list[str]:
    def light(nodes: int, faulty: int) -> list[int]:
        own = [i for i, row in enumerate(rows) if row["light"] and row["curve"][:2] == (nodes, faulty)]
        return sorted(own, key=lambda i: float(rows[i]["offered_tx_s"]))

    keys, third = f"node.receive_per_mb,{KEYS}", light(20, 0)[-1:]
    if system in UNKNOWN_TIMEOUT:
        keys, third = f"{KEYS},protocol.view_timeout=1s:60s", light(10, 1)[:1]
    chosen = light(10, 0)[:1] + light(10, 0)[-1:] + third
    return [f"--fit={keys}", "--rows=" + ",".join(str(i + 1) for i in chosen)]


def calibrate(system: str, rows: list[Row], options: argparse.Namespace) -> Any:
    """Adds the simulated values to the rows, and returns all that synod has found."""
    bundle = options.bundle if max(row["offered_tx_s"] for row in rows) > BUNDLED_FROM else 1
    base = options.output / system
    with open(f"{base}.csv", "w", newline="") as file:
        writer = csv.DictWriter(file, list(settings(rows[0], bundle)))
        writer.writeheader()
        writer.writerows(settings(row, bundle) for row in rows)
    words = ["calibrate", f"networks/{SCENARIOS.get(system, system)}", f"--to={base}.csv", f"--figure={base}.svg",
             "--json", "--set=sweep=none", "--set=zip=none", "--set=kpi.first_commit=on"]
    if options.fit:
        words += [*fit_options(system, rows), f"--output={base}.yaml"]
    text = subprocess.run([options.program, *words], stdout=subprocess.PIPE, text=True, check=True).stdout
    Path(f"{base}.json").write_text(text)
    found = json.loads(text)
    for cell in found["rows"]:
        row = rows[cell["row"] - 1]
        name = "latency" if "latency" in cell["kpi"] else "throughput"
        row["fitted"] = cell["use"] == "fitted"
        for when, value in ("before", cell["before"]), ("after", cell["simulated"]):
            row[f"{name} {when}"] = math.inf if value is None else value / cell["measured"] - 1
    return found


def percent(error: float, sign: str = "+") -> str:
    return f"{100 * error:{sign}.0f} %" if math.isfinite(error) else "no value"


def median_and_worst(rows: list[Row], column: str) -> str:
    errors: list[float] = sorted((row[column] for row in rows), key=abs)
    return f"{percent(statistics.median(abs(error) for error in errors), '')}, {percent(errors[-1])}" if errors else "-"


def print_table(headings: list[str], lines: list[list[Any]]) -> None:
    for cells in [headings, ["---"] * len(headings), *lines]:
        print("|", " | ".join(map(str, cells)), "|")
    print(flush=True)


def print_system(system: str, rows: list[Row], found: Any) -> None:
    print(f"## {system}\n")
    if found["keys"]:
        print("```", found["text"].split("\nfirst_commit")[0], "```\n", sep="\n")
    errors = ["latency before", "latency after", "throughput before", "throughput after"]
    print_table(["validators", "down", "workers", "offered", "latency (ms)", "throughput", "", *errors],
                [[*row["curve"], *(f"{row[name]:.0f}" for name in
                                   ("offered_tx_s", "end_to_end_latency_ms", "end_to_end_tx_s")),
                  ", ".join(name for name in ("light", "fitted") if row[name]),
                  *(percent(row[name]) for name in errors)] for row in rows])


def summary_line(system: str, rows: list[Row]) -> list[Any]:
    others = [row for row in rows if not row["fitted"]]
    light = [row for row in others if row["light"]]
    return [system, len(light), median_and_worst(light, "latency before"), median_and_worst(light, "latency after"),
            len(others), median_and_worst(others, "latency before"), median_and_worst(others, "latency after"),
            median_and_worst(others, "throughput before"), median_and_worst(others, "throughput after")]


def main() -> None:
    parser = argparse.ArgumentParser("./dev benchmarks", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    add = parser.add_argument
    add("table", type=Path, metavar="FILE.csv")
    add("--fit", action="store_true", help="fit each system to three of its rows")
    add("--only", action="append", default=[], metavar="NAME", help="simulate only this system (repeatable)")
    add("--bundle", type=int, default=40, metavar="N",
        help="`workload.bundle` for systems with high loads (default: 40)")
    add("-o", "--output", type=Path, default=ROOT / "build/benchmarks", metavar="FOLDER",
        help="for the tables, figures and fitted scenarios (default: build/benchmarks)")
    add("--program", default=ROOT / "build/synod", metavar="FILE", help="default: build/synod")
    options = parser.parse_args()
    options.output.mkdir(parents=True, exist_ok=True)
    systems = read_systems(options.table)
    systems = {name: systems[name] for name in options.only or systems}
    for system, rows in systems.items():
        print_system(system, rows, calibrate(system, rows, options))
    print("## Median and worst errors of the rows that were not fitted\n")
    print_table(["system", "light rows", "latency before", "after", "all rows", "latency before", "after",
                 "throughput before", "after"], [summary_line(system, rows) for system, rows in systems.items()])


if __name__ == "__main__":
    try:
        main()
    except KeyError as missing:
        sys.exit(f"dev: the table has no column or system {missing}; see --help")
    except (OSError, ValueError, subprocess.CalledProcessError) as cause:
        sys.exit(f"dev: {cause}")
