#!/usr/bin/env python3
"""`diff --first` names the place of one planted change: test_places.py [CASES [FIRST]]

A case makes one of these changes:

- It changes a cell of the data or one branch of a rule, which has a known item, node, step and pair of values. Rules
  have a memory, and items overtake each other, so the change has many consequences. Each such case in Lua or in a table
  is also compared without its old files, when only the recorded tables are left.
- It changes a timeout. The place is a timer, in the first line in which the printed traces differ.
- It replaces a built-in aggregator by a copy in Lua or Python that is wrong for one item.
- It adds an attack in Lua that begins at a known item, or a built-in attack that begins at a known time.

If the change is in a value, the printed traces also give the time of its step, so that a later step cannot pass.
"""
import collections
import json
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
import warnings
from pathlib import Path

import synod

N_ITEMS = 16
PROTOCOLS = ["pbft", "raft", "hotstuff", "tendermint", "mysticeti", "none",
             {"kind": "nakamoto", "interval": "50 ms", "confirmations": 2}]
WORKLOADS = {"readings": {"data": "t.csv"}, "dimweight": {}, "vector": {"dims": 3},
             "fltrain": {"data": "synthetic", "rows": 40, "features": 2, "rounds": N_ITEMS}}
LUA = {"attack": """function lie(honest, own, context)
  if context.item == {item} and (context.coordinate or 1) == 1 then return {{{value}}} end
  return {{own[1] + 1}}
end""", "scorer": """function score(reports, sd, context)
  local scores = {{}}
  for i, report in ipairs(context.reports) do
    scores[i] = context.memory.last or 0.75
    if context.item == {item} and report.sender == {node} then scores[i] = {value} end
  end
  context.memory.last = 0.5 + math.min(table.unpack(scores)) / 2
  return scores
end""", "aggregator": """function aggregate(reports, faulty, scores, context)
  local result = builtin("mean", reports)
  local first = type(result) == "table" and result[1] or result
  first = context.item == {item} and {value} or (first + (context.memory.last or first)) / 2
  context.memory.last = first
  if type(result) ~= "table" then return first end
  result[1] = first
  return result
end"""}
PYTHON = {"attack": """def rule(honest, context):
    return honest.mean(axis=0) * 0 + {value} if context.item == {item} else honest.mean(axis=0) + 1
""", "scorer": """def rule(reports, context):
    return [{value} if (context.item, one) == ({item}, {node}) else 0.75 for one in context.reports.sender]
""", "aggregator": """def rule(reports, context):
    return reports.mean(axis=0) * 0 + {value} if context.item == {item} else reports.mean(axis=0)
"""}
COLUMNS = {"truth": "truth", "honest report": "honest", "attacked report": "sent", "score": "score",
           "aggregate": "value"}
COPIES = {"lua": """function aggregate(reports, faulty, scores, context)
  local result = builtin("median", reports)
  if context.item ~= {item} then return result end
  if type(result) ~= "table" then return {value} end
  result[1] = {value}
  return result
end""", "python": """def rule(reports, context):
    import numpy
    return numpy.median(reports, axis=0) * 0 + {value} if context.item == {item} else numpy.median(reports, axis=0)
"""}
LATE_LIE = """function lie(honest, own, context)
  if context.item >= {item} and (context.coordinate or 1) == 1 then return {{{value}}} end
  return own
end"""
ATTACKS_ON_VALUES = [{"kind": "inflation"}, {"kind": "inflation", "heard_by": "half"}, {"kind": "sign-flip"},
                     {"kind": "sybil"}]
ATTACKS_ON_MESSAGES = [{"kind": "silent"}, {"kind": "replay"}]
CHANGES = ["cell", "attack", "scorer", "aggregator", "timeout", "lua copy", "added script", "added attack", "python",
           "python copy", "added attack"]


def program(*words, folder="."):
    done = subprocess.run([os.environ["SYNOD"], *words], capture_output=True, text=True, cwd=folder, check=False)
    assert done.returncode in (0, 1), done.stderr
    return done.stdout


def draw_scenario(rng, workload):
    n = rng.choice([4, 7])
    keys = {"validators": n, "protocol": rng.choice(PROTOCOLS), "seed": rng.randrange(10**6),
            "workload": {"kind": workload, **WORKLOADS[workload]}, "stop": {"items": N_ITEMS},
            "network": {"latency": {"kind": "lognormal", "median": "10 ms", "sigma": rng.choice([0.1, 0.8])}},
            "replications": rng.randint(1, 2), "attacks": [{"kind": "random", "nodes": [n - 1]}], "record": []}
    if workload != "fltrain":
        keys["record"] = ["decisions", "predictions"]
        keys["scorer"] = rng.choice(["none", "mad", "z-score", "reputation"])
    if rng.random() < 0.5:
        keys["workload"]["quorum"] = "n"
    rows = [[round(20 + rng.gauss(0, 1), 2) for _ in range(n + 1)] for _ in range(N_ITEMS)]
    return keys, rows


def write_files(folder, keys, rows, script=""):
    header = ",".join([*(f"s{i}" for i in range(keys["validators"])), "truth"])
    Path(folder).mkdir(exist_ok=True)
    Path(folder, "t.csv").write_text("\n".join([header, *(",".join(map(str, row)) for row in rows)]) + "\n")
    Path(folder, "rule.lua").write_text(script)
    Path(folder, "s.yaml").write_text(json.dumps(keys))


def run_in(folder, keys, rows, script=""):
    write_files(folder, keys, rows, script)
    program("run", "s.yaml", "-q", "-j1", "-o", "r.h5", folder=folder)


def plant_cell(rng):
    keys, rows = draw_scenario(rng, "readings")
    item, node = rng.randrange(N_ITEMS), rng.randrange(keys["validators"] + 1)
    values = [rows[item][node], rng.choice([19.995, 77.0])]
    for folder, value in zip(["old", "."], values):
        rows[item][node] = value
        run_in(folder, keys, rows)
    return (item, "", "truth", values) if node == keys["validators"] else (item, f"v{node}", "honest report", values)


def plant_branch(rng, role, in_python):
    workload = rng.choice(sorted(WORKLOADS))
    keys, rows = draw_scenario(rng, workload)
    item, node = rng.randrange(1, N_ITEMS), rng.randrange(keys["validators"])
    values = [0.875, rng.choice([0.5, 0.125])] if role == "scorer" else [21.25, 42.5]
    write_files(".", keys, rows)
    Path("old").mkdir()
    for folder, value in zip(["old", "."], values):
        rule = {"kind": "lua", "file": "rule.lua"}
        more = {"nodes": [node]} if role == "attack" else {}
        if in_python:
            names = {"__name__": "__main__"}
            exec(PYTHON[role].format(item=item, node=node, value=value), names)
            rule, more = synod.rule(names["rule"], **more), {}
        chosen = {"attacks": [rule if in_python else {**rule, **more}]} if role == "attack" else {role: rule}
        if in_python:
            synod.run({**keys, **chosen}, output=f"{folder}/r.h5", force=True, jobs=1)
        else:
            run_in(folder, {**keys, **chosen}, rows, LUA[role].format(item=item, node=node, value=value))
    attacked = "attacked gradient" if workload == "fltrain" else "attacked report"
    step = {"attack": attacked, "scorer": "score", "aggregator": "aggregate"}[role]
    return item, None if role == "aggregator" else f"v{node}", step, values


def draw_plain_scenario(rng, workload):
    """No attack or recorded table makes the models compute their standard deviations. The aggregator gets an odd number
    of reports, so that every implementation of the median gives the same bits."""
    keys, rows = draw_scenario(rng, workload)
    for key in ("attacks", "record", "scorer"):
        keys.pop(key, None)
    keys["workload"]["quorum"] = keys["validators"] - 1 + keys["validators"] % 2
    return {**keys, "aggregator": "median"}, rows


def plant_copy(rng, language):
    keys, rows = draw_plain_scenario(rng, rng.choice(["dimweight", "dimweight", "dimweight", *sorted(WORKLOADS)]))
    item = rng.randrange(1, N_ITEMS)
    source = COPIES[language].format(item=item, value=42.5)
    run_in("old", keys, rows)
    if language == "lua":
        run_in(".", {**keys, "aggregator": "rule.lua"}, rows, source)
    else:
        names = {"__name__": "__main__"}
        exec(source, names)
        write_files(".", keys, rows)
        synod.run({**keys, "aggregator": names["rule"]}, output="r.h5", jobs=1)
    return item, None, "aggregate", [None, 42.5]


def plant_added_script(rng):
    workload = rng.choice(sorted(WORKLOADS))
    keys, rows = draw_plain_scenario(rng, workload)
    item, node = rng.randrange(1, N_ITEMS), rng.randrange(keys["validators"])
    run_in("old", keys, rows)
    attack = {"kind": "lua", "file": "rule.lua", "nodes": [node]}
    run_in(".", {**keys, "attacks": [attack]}, rows, LATE_LIE.format(item=item, value=42.5))
    return item, f"v{node}", "attacked gradient" if workload == "fltrain" else "attacked report", [None, 42.5]


def plant_added_attack(rng):
    """Returns the time at which the attack begins."""
    attack = rng.choice(ATTACKS_ON_VALUES + ATTACKS_ON_MESSAGES)
    is_sybil = attack["kind"] == "sybil"
    keys, rows = draw_plain_scenario(rng, rng.choice(["dimweight", "vector"] + ([] if is_sybil else ["fltrain"])))
    keys["protocol"] = rng.choice(["pbft", "hotstuff"] + ([] if is_sybil else ["exchange"]))
    if keys["workload"]["kind"] != "fltrain":
        keys["workload"]["arrivals"] = "40 /s"
    if keys["protocol"] == "exchange":
        del keys["workload"]["quorum"]
    node, from_ms = rng.randrange(keys["validators"]), rng.randrange(80, 140)
    run_in("old", keys, rows)
    run_in(".", {**keys, "attacks": [{**attack, "nodes": [node], "from": f"{from_ms} ms"}]}, rows)
    return from_ms


def check_added_attack(first, from_ms):
    """The place is the attack's first deed, which the printed trace shows."""
    deeds = [line for line in trace_of(first, ".") if re.search(r" (shaped|lie) |, attacked \w+ of v", line)]
    assert deeds, first
    time_ms = 1000 * min(side["time_s"] for side in (first["a"], first["b"]) if side["time_s"] is not None)
    assert from_ms <= time_ms < float(deeds[0].split()[0]) + 1e-7, (from_ms, deeds[0], first)


def trace_of(first, folder):
    return program("trace", "r.h5", "--run", str(first["a"]["run"]), "--without", "reason", "--allow-external",
                   folder=folder).splitlines()


def check_earliest(first):
    """Several replicas may compute the planted step. The place must be the first of them."""
    step = first["b"]["details"].split(":")[0]
    line = next(line for line in trace_of(first, ".") if f" {step}:" in line)
    assert abs(float(line.split()[0]) - 1000 * first["b"]["time_s"]) < 1e-7, (line, first)


def plant_timeout(rng):
    keys, rows = draw_scenario(rng, rng.choice(["readings", "dimweight"]))
    protocol, key = rng.choice([("pbft", "view_timeout"), ("hotstuff", "view_timeout"), ("raft", "heartbeat"),
                                ("pbft", "client_timeout")])
    crash = {"kind": "crash", "nodes": [0], "from": f"{rng.randrange(60)} ms"}
    keys.update(protocol={"kind": protocol}, faults=[crash])
    for folder, ms in zip(["old", "."], rng.sample(range(60, 140), 2)):
        keys["workload" if key == "client_timeout" else "protocol"][key] = f"{ms} ms"
        run_in(folder, keys, rows)


def check_timeout(first):
    lines = next(pair for pair in zip(trace_of(first, "old"), trace_of(first, ".")) if pair[0] != pair[1])
    for line, side in zip(lines, (first["a"], first["b"])):
        time_ms, node, _, step = line.split()[:4]
        assert abs(float(time_ms) - 1000 * side["time_s"]) < 1e-7, (lines, first)
        assert step == "computed" or (node.strip("-"), step) == (side["node"], side["step"]), (lines, first)
    assert min((side["time_s"], side["step"] != "timer") for side in (first["a"], first["b"]))[1] is False, first


def check_tables(place):
    """Tables lack the order of events, so they may name a consequence in another item, and say so. Within the changed
    item, they must name the changed step."""
    shutil.copy("old/r.h5", "lost.h5")
    found = json.loads(program("diff", "lost.h5", "r.h5", "--first", "--json"))
    assert found["first"]["found_in"] != "trace", found["text"]
    if place[2] == "attacked gradient" or found["first"]["found_in"] == "":
        assert re.search("`record: .rounds, gradients.`|No recorded table", found["text"]), found["text"]
        return "tables: none"
    assert "may follow from" in found["text"]
    cell = next(table for table in found["tables"] if table["table"] == found["first"]["found_in"])
    if cell["item"] != place[0]:
        return "tables: another item"
    assert cell["column"] == COLUMNS[place[2]], (place, found["text"])
    return "tables: right"


def try_case(case):
    rng = random.Random(case)
    change = CHANGES[case % len(CHANGES)]
    if change == "timeout":
        place = plant_timeout(rng)
    elif change == "cell":
        place = plant_cell(rng)
    elif change.endswith(" copy"):
        place = plant_copy(rng, change.split()[0])
    elif change == "added script":
        place = plant_added_script(rng)
    elif change == "added attack":
        place = plant_added_attack(rng)
    else:
        place = plant_branch(rng, rng.choice(sorted(PYTHON)) if change == "python" else change, change == "python")
    found = synod.diff("old/r.h5", "r.h5", first=True, allow_external=True)
    if found:
        return ["equal"]
    first = found.first
    assert first["found_in"] == "trace", found.text
    if change == "timeout":
        check_timeout(first)
        return [change]
    if change == "added attack":
        check_added_attack(first, place)
        return [change]
    for side, value in zip((first["a"], first["b"]), place[3]):
        node = side["node"] if place[1] is None else place[1]
        value = side.get("value") if value is None else value
        assert (side["item"], side["node"], side["step"], side.get("value")) == (place[0], node, place[2], value), (
            place, found.text)
    check_earliest(first)
    if place[3][0] is None:
        return [change]
    assert re.search(f"first differs at .*: item {place[0]}, .*the {place[2]}.*{place[3][0]:g} -> ", found.text)
    return [change] if change == "python" else [change, check_tables(place)]


def main():
    n_cases, first = (int(word) for word in (sys.argv[1:] + ["200", "0"][len(sys.argv) - 1:]))
    warnings.simplefilter("ignore", synod.Note)
    counts = collections.Counter()
    for case in range(first, first + n_cases):
        with tempfile.TemporaryDirectory(prefix="synod-places-") as folder:
            os.chdir(folder)
            try:
                counts.update(try_case(case))
            except (AssertionError, synod.Error) as error:
                print(f"case {case} fails: {error}\n{Path('s.yaml').read_text() if Path('s.yaml').exists() else ''}")
                counts["failed"] += 1
    print(", ".join(f"{name} {n}" for name, n in sorted(counts.items())))
    return counts["failed"] > 0 or counts["equal"] > n_cases / 2


if __name__ == "__main__":
    sys.exit(main())
