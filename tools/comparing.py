#!/usr/bin/env python3
"""Measures the table of docs/guide/comparing.md, and writes it into that page.

Usage, from the top folder: comparing.py SYNOD

A comment above the table names the stored digests of the scenario. tests/guides/test_pages.py fails if these have
changed since, so the gate notices an outdated table without measuring it."""
import hashlib
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any, Callable

PAGE = Path("docs/guide/comparing.md")
DIGESTS = "tests/reference/compare-all.csv"
N_RUNS = 20
LOADS = (2000, 16000)  # closed-loop clients; the first are too few for the fastest protocols
HEAD = """\
| | latency, ms | messages per request | requests/s | outage after a crash, s | recovery after a partition, s |
|---|---|---|---|---|---|
"""

Group = dict[str, Any]  # the runs of one protocol, as `synod stats --json` describes them


def synod(*arguments: str) -> str:
    return subprocess.run([sys.argv[1], *arguments], stdout=subprocess.PIPE, text=True, check=True).stdout


def by_protocol(result: str, kpi: str, *options: str) -> dict[str, Group]:
    (part,) = json.loads(synod("stats", result, "--kpi", kpi, "--by", "protocol", "--json", *options))["parts"]
    return {group["value"]: group for group in part["groups"]}


def highest_throughput(result: str) -> dict[str, Group]:
    """Each protocol's run at the load under which it serves the most requests."""
    loads = [by_protocol(result, "throughput_per_s", "--where", f"workload.clients={n}") for n in LOADS]
    return {name: max((load[name] for load in loads), key=lambda group: float(group["mean"])) for name in loads[0]}


def seconds(group: Group) -> str:
    """The mean and its interval, with the number of runs if some have no value."""
    if group["mean"] == 0:
        return "no outage"
    count = f" (n={group['n']})" if group["n"] < N_RUNS else ""
    half = 0 if group["high"] is None else group["high"] - group["mean"]
    return f"{group['mean']:.2f} ±{half:.2f}{count}"


def marked(text: str, group: Group) -> str:
    """A dagger marks a cell about which `synod stats` warns."""
    return f"{text} †" if group["troubles"] else text


def table(folder: str) -> str:
    light, heavy = f"{folder}/light.h5", f"{folder}/heavy.h5"
    run = ["run", "scenarios/compare-all.yaml", "-q", "--set", "record=[]"]
    synod(*run, "--set", "sweep.workload.clients=[1]", "--set", f"replications={N_RUNS}", "-o", light)
    synod(*run, "--set", f"sweep.workload.clients={list(LOADS)}", "--set", "sweep.faults=[[]]", "-o", heavy)
    columns: list[tuple[dict[str, Group], Callable[[Group], str]]] = [
        (by_protocol(light, "latency_mean_s", "--where", "faults=none"), lambda group: f"{1000 * group['mean']:.0f}"),
        (by_protocol(light, "messages_per_item", "--where", "faults=none"), lambda group: f"{group['mean']:.0f}"),
        (highest_throughput(heavy), lambda group: f"{round(group['mean'], -2):,.0f}"),
        (by_protocol(light, "recovered_s", "--where", "faults=crash"), seconds),
        (by_protocol(light, "recovery_s", "--where", "faults=partition"), seconds),
    ]
    text = HEAD
    for protocol in columns[0][0]:
        cells = [marked(shown(groups[protocol]), groups[protocol]) for groups, shown in columns]
        text += f"| `{protocol}` | {' | '.join(cells)} |\n"
    return text


def main() -> None:
    with tempfile.TemporaryDirectory() as folder:
        measured = table(folder)
    checksum = hashlib.sha256(Path(DIGESTS).read_bytes()).hexdigest()[:12]
    comment = f"<!-- `./dev comparing` wrote this table when {DIGESTS} had the checksum {checksum}. -->\n\n"
    page, n_found = re.subn(r"<!-- `\./dev comparing`.*\n\n(\|.*\n)+", comment + measured, PAGE.read_text("utf-8"))
    if n_found != 1:
        sys.exit(f"{PAGE} needs one table below the comment of `./dev comparing`")
    PAGE.write_text(page, "utf-8")


if __name__ == "__main__":
    main()
