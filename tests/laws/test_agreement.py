#!/usr/bin/env python3
"""The law of agreement: all outputs have the same mean and interval for each cell: test_agreement.py [N [FIRST]]

A case draws one KPI and a sweep whose points are healthy, perfect, overloaded, halted or without any randomness.

1. `run --json`, the exported means in CSV and JSON, and `stats --json` have the same numbers.
2. The terminal, LaTeX, the report and the figure's data have these numbers too, unless all four hide the cell.
3. They hide only cells that the outputs for programs give a caveat, and mark the same cells as unreliable.
4. The values of a hidden cell get a mark where `--kpi` asks for them.

The law `outputs` checks that the numbers are right. $SYNOD is the program."""
import csv
import html
import io
import json
import math
import random
import re
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from sweeps import CASES, Program

KPIS = {
    "requests": ["latency_mean_s", "latency_mean_s", "latency_p99_s", "steady_throughput_per_s", "within", "halted",
                 "unanswered_rate", "messages_per_item", "leader_changes", "overloaded"],
    "dimweight": ["corruption_rate", "corruption_rate", "mae", "latency_mean_s", "unfinished", "divergence"]}
SITUATIONS = CASES | {"drained": ("500 kbit/s", [], "100 s")}
SCALES = {"ms": 1e3, "µs": 1e6, "%": 100, "/h": 3600, "1/h": 3600, "g": 1e3}
NUMBER = r"-?\d+\.?\d*(?:e[-+]?\d+)?"
Point = tuple[str, str]


@dataclass
class Shown:
    """A cell of an output for people. Its numbers are the mean, and then the half-width, both ends or nothing."""
    numbers: list[str]
    scale: float
    is_marked: bool


def draw(rng: random.Random) -> tuple[dict[str, Any], str]:
    workload = rng.choice(["requests", "requests", "dimweight"])
    kpi = rng.choice(KPIS[workload])
    names = ["calm"] + rng.sample([name for name in SITUATIONS if name != "calm"], 2)
    keys = ("network.bandwidth", "faults", "stop.time")
    scenario: dict[str, Any] = {
        "seed": rng.randrange(10 ** 6), "validators": 4, "replications": rng.choice([1, 2, 3, 5]),
        "stop": {"items": 70 if "drained" in names else 12},
        "network": {"latency": {"kind": "lognormal", "median": "20 ms", "sigma": .3}},
        "workload": {"kind": workload, "arrivals": {"kind": "poisson", "rate": "40 /s"}},
        "sweep": {"protocol": rng.sample(["raft", "pbft", "tendermint", "none"], 2)},
        "zip": {"case": names} | {key: [SITUATIONS[name][i] for name in names] for i, key in enumerate(keys)},
        "panels": [{"kpi": kpi, "x": "case", "by": ["protocol"]}],
        "claims": [{"says": "This KPI comes first in each table.", "that": f"{kpi} > 0"}]}
    if workload == "requests":
        scenario["workload"]["size"] = "4 KiB"
    if rng.random() < .15:
        scenario["network"]["latency"] = "20 ms"
        scenario["workload"]["arrivals"]["kind"] = "regular"
    return scenario, kpi


def scale_of(heading: str) -> float:
    unit = re.search(r"[ (](ms|µs|%|g|1/h)\)?$|(/h)$", heading)
    return SCALES[unit[1] or unit[2]] if unit else 1


def is_remark(verdict: str) -> bool:
    """A long wait alone is no evidence of a failure, and no figure marks it."""
    return bool(re.search(r"stalled|unsafe|limit|overloaded|halted|starved|%", verdict))


def cell_of(text: str, heading: str, verdict: str) -> Shown:
    return Shown(re.findall(NUMBER, re.sub(r"\(n=\d+\)|\d+ of \d+ runs|↓.*", "", text)), scale_of(heading),
                 is_remark(verdict))


def of_terminal(text: str) -> dict[Point, Shown]:
    head, *rows = [re.split("  +", line) for line in text.partition("\n\n")[0].splitlines()]
    at = head.index("verdict" if "verdict" in head else "case")
    return {(row[0], row[1]): cell_of(row[at + 1], head[at + 1], row[at] if "verdict" in head else "") for row in rows}


def of_latex(text: str) -> dict[Point, Shown]:
    head, body = re.findall(r"toprule\n(.*?)\\midrule\n(.*?)\\bottomrule", text, re.S)[0]
    first = max(i + 1 for i, name in enumerate(head.splitlines()[-1].split(" & ")) if name in ("case", "verdict"))
    lines = [line.split("&")[first] for line in head.splitlines()]
    heading = " ".join(re.sub(r"\\multicolumn\{.\}\{.\}|[{}\\]", "", line).strip() for line in lines).strip()
    width = 2 if "multicolumn{2}" in lines[-1] else 1
    cells = {}
    for row in re.findall(r"^(.*) \\\\$", body, re.M):
        fields = [field.strip() for field in row.split("&")]
        numbers = re.sub(r" \\times 10\^\{(.*?)\}", r"e\1", " ".join(fields[first:first + width]))
        verdict = fields[first - 1] if "verdict" in head else ""
        cells[fields[0], fields[1]] = cell_of(numbers, heading, verdict)
    return cells


def of_report(text: str) -> dict[Point, Shown]:
    head, *rows = [[html.unescape(re.sub("<.*?>", "", it)) for it in re.findall(r"<t[dh]\b.*?</t[dh]>", row, re.S)]
                   for row in re.findall("<tr.*?</tr>", re.findall("<table.*?</table>", text, re.S)[0], re.S)]
    at = head.index("runs")
    return {(row[0], row[1]): cell_of(row[at + 1], head[at + 1], row[at]) for row in rows}


def of_figure(text: str, cases: list[str]) -> dict[Point, Shown]:
    cells = {}
    for head, *rows in [block.splitlines() for block in text.split("# ")[1:]]:
        heading, protocol = re.findall(r"(.*?): \(a\) (\w+)", head)[0]
        for row in [row.split() for row in rows if row]:
            numbers = [it for it in row[1:4] if it != "NaN"]
            cells[protocol, cases[int(row[0])]] = Shown(numbers, scale_of(heading), any(map(int, row[-4:])))
    return cells


def for_programs(synod: Program, of_run: str, kpi: str) -> dict[str, dict[Point, dict]]:
    export = ["show", "r.h5", "--summary", "--kpi", kpi]
    rows = {"run --json": [row | row[kpi] for row in json.loads(of_run)["rows"]],
            "--summary --json": json.loads(synod(*export, "--json"))["rows"],
            "--summary --csv": list(csv.DictReader(io.StringIO(synod(*export, "--csv"))))}
    stats = json.loads(synod("stats", "r.h5", "--kpi", kpi, "--by", "protocol", "--json", may_refuse=True) or "{}")
    rows["stats --json"] = [group | {"protocol": group["value"], "case": re.findall(r"case = (\w+)", part["part"])[0]}
                            for part in stats.get("parts", []) for group in part["groups"]]
    return {name: {(row["protocol"], row["case"]): row for row in own} for name, own in rows.items()}


def numbers_of(row: dict) -> list[float]:
    numbers = [float(row[name]) for name in ("mean", "low", "high") if row[name] not in (None, "")]
    return [number for number in numbers if not math.isnan(number)]


def is_rounded(text: str, value: float) -> bool:
    digits, _, exponent = text.partition("e")
    step = 10 ** (int(exponent or 0) - len(digits.partition(".")[2]))
    return abs(float(text) - value) <= .5001 * step + 1e-9 * abs(value)


def shows(cell: Shown, numbers: list[float]) -> bool:
    if len(cell.numbers) == 2 and len(numbers) == 3:
        numbers = [numbers[0], (numbers[2] - numbers[1]) / 2]
    scaled = [cell.scale * number for number in numbers]
    return len(cell.numbers) == len(scaled) and all(map(is_rounded, cell.numbers, scaled))


def check_cell(rows: dict[str, dict], cells: dict[str, Shown], chosen: Shown, seen: Counter) -> None:
    numbers = numbers_of(rows["--summary --json"])
    for name, row in rows.items():
        own = numbers_of(row)
        is_zero_of_nothing = name == "stats --json" and own == [0] and not numbers  # its caveat says so
        is_equal = len(own) == len(numbers) and all(math.isclose(a, b, abs_tol=1e-12) for a, b in zip(own, numbers))
        assert is_equal or is_zero_of_nothing, f"{name} has {own}, but the export has {numbers}"
    assert shows(chosen, numbers), f"--kpi has {chosen}, but the export has {numbers}"
    is_hidden = bool(numbers) and not any(cell.numbers for cell in cells.values())
    for name, cell in cells.items():
        assert is_hidden or shows(cell, numbers), f"{name} has {cell}, but the export has {numbers}: {cells}"
        assert cell.is_marked == chosen.is_marked, f"{name} and --kpi mark other cells: {cell}, {chosen}"
    assert chosen.is_marked or not is_hidden, "a hidden value has no mark in the table of --kpi"
    assert rows["--summary --csv"]["caveats"] or not chosen.is_marked, "a marked value has no caveat in the CSV"
    is_perfect = numbers in ([0], [1]) and rows["--summary --csv"]["unit"] == "share" and rows["run --json"]["n"] > 1
    features = {"hidden": is_hidden, "marked": chosen.is_marked, "perfect": is_perfect, "with an interval": numbers[1:]}
    seen.update(["cells", *(name for name, has in features.items() if has)])


def check(number: int, folder: Path, seen: Counter) -> list[str]:
    scenario, kpi = draw(random.Random(number))
    synod = Program(folder / "a", False)
    synod.environment["COLUMNS"] = "200"
    programs = for_programs(synod, synod.run(scenario, [], "--json"), kpi)
    if not any(map(numbers_of, programs["run --json"].values())):
        return []  # no table has a column for this KPI
    synod("report", "r.h5", "-o", "r.html")
    synod("plot", "r.h5", "--kind", "panels", "-o", "f.svg")
    people = {"the terminal": of_terminal(synod("show", "r.h5", "--summary")),
              "LaTeX": of_latex(synod("show", "r.h5", "--latex")), "the report": of_report(synod.read("r.html")),
              "the figure": of_figure(synod.read("f.dat"), scenario["zip"]["case"])}
    chosen, failures = of_latex(synod("show", "r.h5", "--latex", "--kpi", kpi)), []
    for point in programs["run --json"]:
        try:
            check_cell({name: rows[point] for name, rows in programs.items() if point in rows},
                       {name: cells[point] for name, cells in people.items()}, chosen[point], seen)
        except AssertionError as failure:
            failures.append(f"case {number}, {kpi} at {point}: {failure}")
    return failures + [json.dumps(scenario)] if failures else []


def main(n: int = 300, first: int = 0) -> bool:
    n_failed, seen = 0, Counter[str]()
    for number in range(first, first + n):
        with tempfile.TemporaryDirectory() as folder:
            failures = check(number, Path(folder), seen)
        n_failed += bool(failures)
        print(*failures, sep="\n", end="\n" if failures else "", flush=True)
    print(f"{n_failed} of {n} sweeps fail. Compared:", ", ".join(f"{seen[it]} {it}" for it in sorted(seen)))
    return n_failed == 0


if __name__ == "__main__":
    sys.exit(not main(*map(int, sys.argv[1:3])))
