#!/usr/bin/env python3
"""`diff` names exactly the edits between two results, and measures their effect: test_differences.py [CASES [FIRST]]

A case is a scenario and a copy with known edits. This program pairs their runs by the values that it has swept, and
compares their rows with h5py. It also alters one number in each table. Two of five cases compare two seeds as well.
"""
import copy
import json
import math
import os
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from result_edits import tables_of, with_cell

SWEPT = {"protocol": ["pbft", "raft", "hotstuff", "tendermint"], "node.cores": [1, 2, 3, 4],
         "network.loss": [0.001, 0.002, 0.003, 0.004]}
# The key in the scenario, its new value, and the key of the setting.
KEYS = [("validators", 7, "validators"), ("seed", 77, "seed"), ("node.send", "1 ms", "node.send"),
        ("network.latency.median", "15 ms", "network.latency.median"), ("compress", "on", "compress"),
        ("network.bandwidth", "10 Mbit/s", "network.bandwidth"), ("stop.events", 500, "stop.events"),
        ("network.transport", "tcp", "network.transport.kind")]
EXTRAS = {"fltrain": {"data": "synthetic", "rows": 50, "features": 2, "rounds": 3},
          "readings": {"data": "t.csv", "quorum": "n"}}
SENTENCES = {"verdict_reason", "detail", "notes"}


def synod(*words):
    done = subprocess.run([os.environ["SYNOD"], *words], capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1), done.stderr
    return done


def diff(*words):
    done = synod("diff", *words, "--json")
    found = json.loads(done.stdout)
    assert found["passed"] == (done.returncode == 0)
    return found


class Study:
    def __init__(self, rng, workload):
        sweep = {key: rng.sample(SWEPT[key], 2) for key in rng.sample(sorted(SWEPT), rng.choice([0, 1, 1, 2]))}
        self.keys = {"validators": 4, "protocol": "pbft", "seed": rng.randrange(100, 10**6), "sweep": sweep,
                     "replications": rng.randint(1, 3), "workload": {"kind": workload, **EXTRAS.get(workload, {})},
                     "network": {"latency": {"kind": "lognormal", "median": "10 ms", "sigma": 0.3}},
                     "stop": {"items": 8, "events": 20000},
                     "record": rng.sample(["transactions", "validators", "series", "decisions", "leaders"], 2)}
        self.files, self.options, self.comment, self.fixed = {}, [], "", {}
        if workload == "readings":
            self.files["t.csv"] = "a,b,c,d,truth\n" + "".join(f"{i}.5,{i}.25,{i}.1,{i}.75,{i}\n" for i in "31415926")
        if workload in ("readings", "dimweight", "vector"):
            self.keys["aggregator"] = "rule.lua"
            self.files["rule.lua"] = "function aggregate(values) return values[1] end\n"

    def set(self, key, value, by_option):
        if by_option:
            self.options += ["--set", f"{key}={value}"]
            return
        *parents, last = key.split(".")
        inner = self.keys
        for parent in parents:
            inner = inner.setdefault(parent, {})
        inner[last] = value

    def run(self, output):
        text = self.comment + "".join(f"{key}: {json.dumps(value)}\n" for key, value in self.keys.items() if value)
        for name, content in {**self.files, "s.yaml": text}.items():
            Path(name).write_text(content)
        synod("run", "s.yaml", "-q", "-j1", "--force", "-o", output, *self.options)


def edit(rng, a):
    """Returns an edited copy, and the settings that it states differently."""
    b, stated = copy.deepcopy(a), set()
    sweep = b.keys["sweep"]
    edits = ["keys", "keys", "comment", "replications", "shard", *a.files, *["reorder", "resize"] * bool(sweep)]
    edits = rng.sample(edits, rng.randint(1, 3))
    for key, value, setting in rng.sample(KEYS["t.csv" in a.files:], edits.count("keys")):  # a table has 4 validators
        b.set(key, value, rng.random() < 0.5)
        stated.add(setting)
    if "comment" in edits:
        b.comment = "# validators: 5\n"
    if "replications" in edits:
        b.set("replications", a.keys["replications"] + 2, rng.random() < 0.5)
        stated.add("replications")
    if "shard" in edits:
        b.options += ["--shard", f"{rng.randrange(2)}/2"]
    for name in set(a.files) & set(edits):
        b.files[name] = a.files[name].replace("[1]", "[#values]").replace("5,", "6,")
    if "resize" in edits:
        key, how = rng.choice(sorted(sweep)), rng.choice(["grow", "shrink", "fix"])
        if how == "grow":
            sweep[key].insert(rng.randrange(3), next(value for value in SWEPT[key] if value not in sweep[key]))
        elif how == "shrink":
            sweep[key].pop(rng.randrange(2))
        else:
            b.fixed[key] = rng.choice(sweep.pop(key))
            b.set(key, b.fixed[key], rng.random() < 0.5)
    if "reorder" in edits:
        b.keys["sweep"] = {key: values[::-1] for key, values in reversed(sweep.items())}
    return b, stated


def runs_by_identity(runs, keys, fixed):
    def value(run, key):
        cell = fixed[key] if key in fixed else run[key].item()
        return cell.decode() if isinstance(cell, bytes) else cell
    return {(tuple(value(run, key) for key in keys), int(run["replication"])): run for run in runs}


def rows_differ(a, b, run_a, run_b, ignored):
    a, b = a[a["run"] == run_a["run"]], b[b["run"] == run_b["run"]]
    columns = sorted(set(a.dtype.names) & set(b.dtype.names) - ignored)
    return repr(a[columns].tolist()) != repr(b[columns].tolist())


def mean(values):
    values = [float(value) for value in values if value == value]
    return sum(values) / len(values) if values else math.nan


def relative(a, b):
    if repr(a) == repr(b):
        return 0
    return abs(a - b) / max(abs(a), abs(b)) if math.isfinite(a - b) else 2


def check_means(kpis, pairs):
    names = pairs[0][0].dtype.names if pairs else ["verdict"]
    expected = {}
    for name in names[names.index("verdict") + 1:]:
        if name in pairs[0][1].dtype.names and pairs[0][0].dtype[name].kind != "S":
            expected[name] = [a["point"] for a, b in pairs if repr(a[name]) != repr(b[name])]
    assert {kpi["kpi"]: kpi["runs"] for kpi in kpis} == {name: len(at) for name, at in expected.items() if at}
    for kpi in kpis:
        means = {point: [mean(pair[side][kpi["kpi"]] for pair in pairs if pair[0]["point"] == point) for side in (0, 1)]
                 for point in expected[kpi["kpi"]]}
        assert relative(*means[kpi["point"]]) >= max(relative(*both) for both in means.values()) - 1e-12, kpi
        for told, right in zip((kpi["mean_a"], kpi["mean_b"]), means[kpi["point"]]):
            assert math.isclose(told, right) if math.isfinite(right) else told is None, kpi


def check_edits(a, b, stated):
    found, keys = diff("a.h5", "b.h5"), list(a.keys["sweep"])
    tables_a, tables_b = tables_of("a.h5"), tables_of("b.h5")
    runs_a, runs_b = runs_by_identity(tables_a["runs"], keys, {}), runs_by_identity(tables_b["runs"], keys, b.fixed)
    if not runs_b:
        stated = set()
    elif not {point for point, _ in runs_a} & {point for point, _ in runs_b}:  # a shard has only new points
        stated |= {key.replace("protocol", "protocol.kind") for i, key in enumerate(keys)
                   if {point[i] for point, _ in runs_a} != {point[i] for point, _ in runs_b}}
    assert {setting["key"] for setting in found["settings"] if setting["stated"]} == stated, found["text"]
    assert stated or found["inputs"] or not found["settings"], found["text"]  # automatic values follow the data
    assert sorted(found["inputs"]) == sorted(name for name in a.files if a.files[name] != b.files[name])
    assert [origin["key"] for origin in found["origins"]] == ["shard"] * ("--shard" in b.options)
    pairs = [(run, runs_b[identity]) for identity, run in runs_a.items() if identity in runs_b]
    differing = {name: {i for i, pair in enumerate(pairs)
                        if rows_differ(tables_a[name], tables_b[name], *pair, {"run", "point", *keys, *SENTENCES})}
                 for name in tables_a if name in tables_b}
    n_differing = len(set().union(*differing.values()))
    assert found["runs"] == {"common": len(pairs), "differing": n_differing, "tolerated": 0, "failed": 0,
                             "only_a": len(runs_a) - len(pairs), "only_b": len(runs_b) - len(pairs)}, found["text"]
    assert {table["table"]: table["runs"] for table in found["tables"]} == {
        name: len(runs) for name, runs in differing.items() if runs}
    assert n_differing == 0 or stated - {"replications", "compress"} or found["inputs"], found["text"]
    assert found["passed"] == (n_differing == 0 and [(identity, run["run"]) for identity, run in runs_a.items()] == [
        (identity, run["run"]) for identity, run in runs_b.items()]), found["text"]
    assert diff("a.h5", "b.h5", "--common")["passed"] == (n_differing == 0 and len(pairs) > 0)
    assert len(found["text"].splitlines()) <= 24
    check_means(found["kpis"], pairs)


def check_planted(rng, swept):
    """Changes one number of each table by the smallest step. Returns the number of changes."""
    tables = {name: table for name, table in tables_of("a.h5").items() if len(table) > 0}
    assert "equal numbers" in diff("a.h5", "a.h5")["text"]
    for name, table in tables.items():
        row = rng.randrange(len(table))
        column = rng.choice([column for column in table.dtype.names if table.dtype[column].kind != "S"])
        value = table[column][row] + rng.choice([-1, 1])
        if table.dtype[column].kind == "f":
            value = math.nextafter(table[column][row], math.inf) if math.isfinite(value) else 0
        with_cell("a.h5", "c.h5", name, row, column, value)
        found = diff(*rng.sample(["a.h5", "c.h5"], 2))
        assert not found["passed"] and "equal numbers" not in found["text"], (name, row, column)
        if column not in ("run", "point", "replication", *swept):
            assert [(first["table"], first["run_a"], first["column"], first["runs"]) for first in found["tables"]] == [
                (name, table["run"][row], column, 1)], found["text"]
    return len(tables)


def alarms_falsely(study):
    for output in "a.h5", "b.h5":
        study.keys.update(replications=10, record=[], seed=study.keys["seed"] + 1)
        study.run(output)
    noise = diff("a.h5", "b.h5")["noise"]
    assert noise["tests"] > 0
    return noise["beyond"] > 0


def main(n_cases=500, first=0):
    workloads = re.findall(r"^  ([a-z-]+): ", synod("list", "workloads").stdout, re.MULTILINE)
    n_planted, alarms = 0, []
    for case in range(first, first + n_cases):
        rng = random.Random(case)
        a = Study(rng, workloads[case % len(workloads)])
        b, stated = edit(rng, a)
        try:
            a.run("a.h5")
            b.run("b.h5")
            check_edits(a, b, stated)
            n_planted += check_planted(rng, a.keys["sweep"])
            if case % 5 < 2:
                alarms.append(alarms_falsely(a))
        except AssertionError:
            print(f"case {case}:\n{vars(a)}\n{vars(b)}")
            raise
    print(f"All {n_cases} pairs have the right causes, counts and means, and all {n_planted} altered numbers are "
          f"found. {sum(alarms)} of {len(alarms)} pairs of seeds differ beyond chance.")
    assert sum(alarms) <= math.ceil(len(alarms) / 20)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        main(*map(int, sys.argv[1:]))
