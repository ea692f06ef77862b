#!/usr/bin/env python3
"""Holds the order of the columns of stored tables, and of the output of --csv and --json.

    columns.py SYNOD          prints a line for each table and each object of JSON, with its columns or members
    columns.py SYNOD FILE     checks that each line of FILE is the beginning of the program's line

earlier/columns is the output for the latest release, which `./dev kept release` writes.
"""
import json
import os
import subprocess
import sys
import tempfile

TABLES = ("decisions, predictions, transactions, validators, series, roc, models, observations, training, events, "
          "leaders, history, path, miners, accounts, anomalies, disputes, sites, ticks, forest, workers, reputation, "
          "jobs, rounds, gradients, contributions, rewards")
PROTOCOLS = ("none, central, raft, pbft, streamlet, tendermint, qbft, hotstuff, chained-hotstuff, jolteon, monadbft, "
             "mysticeti, bullshark, tusk, nakamoto, authority, gasper, sampled, eventual")
WORKLOADS = "requests kv ledger transactions broadcast dimweight vector uptime jobs fltrain".split()
SCENARIO = "validators: 4\nprotocol: pbft\nworkload: requests\nnetwork: {latency: 5 ms}\nstop: {items: 2, time: 2 s}\n"
RECORD = f"record=[{TABLES}]"
RESULTS = {
    **{name: [f"workload={name}", RECORD] for name in WORKLOADS},
    "protocols": [f"sweep.protocol=[{PROTOCOLS}]", "faults=[{kind: crash, nodes: 3, from: 1 s}]", RECORD],
    "rewards": ["workload=fltrain", "rewards=proportional", RECORD],
    "pairs": ["sweep.validators=[4, 7]", "sweep.protocol=[raft, pbft]", "replications=4",
              "network.latency={kind: exponential, mean: 5 ms}"],
}
COMMANDS = [
    "run s.yaml --json",
    "run s.yaml --set sweep.workload=[kv,vector] --json",
    "show pairs.h5 --json",
    "show kv.h5 --table transactions --json",
    "stats pairs.h5 --kpi latency_mean_s --where protocol=raft --by validators --csv",
    "stats pairs.h5 --kpi latency_mean_s --where protocol=raft --by validators --json",
    "stats pairs.h5 --kpi latency_mean_s --json",
    "list --json",
]


def synod(*arguments):
    done = subprocess.run([PROGRAM, *arguments], capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(f"synod {' '.join(arguments)}: {done.stderr}")
    return done.stdout


def add_members(lines, path, value):
    """Of the objects in a list, the first stands for all."""
    if isinstance(value, list) and value:
        add_members(lines, path + "[]", value[0])
    elif isinstance(value, dict):
        lines[path] = list(value)
        for name, member in value.items():
            add_members(lines, f"{path}.{name}", member)


def all_lines():
    lines = {}
    with open("s.yaml", "w") as scenario:
        scenario.write(SCENARIO)
    for name, settings in RESULTS.items():
        synod("run", "s.yaml", "-q", "-j", "1", "-o", name + ".h5", *[f"--set={setting}" for setting in settings])
        for line in synod("show", name + ".h5").split("\n\n")[0].splitlines():
            if line.endswith(" columns") and " rows, " in line:
                columns = lines[f"{name}.h5 {line.split(':')[0].strip()}"] = []
            elif line.startswith(" " * 9):
                columns += line.split()
    for command in COMMANDS:
        text = synod(*command.split())
        if command.endswith("--json"):
            add_members(lines, command + " ", json.loads(text))
        else:
            lines[command] = text.splitlines()[0].split(",")
    # These lists also have the KPIs and tables of the parts that no result above uses.
    lines["list kpis"] = json.loads(synod("list", "--json"))["kpis"]
    for table in json.loads(synod("list", "tables", "--json"))["tables"]:
        lines["list tables " + table["name"]] = [column["name"] for column in table["columns"]]
    return lines


def print_lines(lines):
    seen = []
    for name, columns in lines.items():
        if columns not in seen:
            seen.append(columns)
            print(name, ",".join(columns), sep="\t")


def count_faults(lines, released):
    n_faults = 0
    for line in released:
        name, text = line.split("\t")
        today = lines.get(name, [])
        for i, column in enumerate(text.split(",")):
            if today[i:i + 1] != [column]:
                print(f"{name}: column {i + 1} was {column} and is {today[i:i + 1]}; see docs/extending/add-a-kpi.md")
                n_faults += 1
                break
    return n_faults


PROGRAM = os.path.abspath(sys.argv[1])
RELEASED = open(sys.argv[2]).read().splitlines()[1:] if len(sys.argv) > 2 else None
with tempfile.TemporaryDirectory() as folder:
    os.chdir(folder)
    if RELEASED is None:
        print_lines(all_lines())
    else:
        sys.exit(not RELEASED or count_faults(all_lines(), RELEASED) > 0)
