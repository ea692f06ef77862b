#!/usr/bin/env python3
"""A sweep has the same bytes with and without the replay, and for any number of threads, shards and MPI processes.

Usage: test_replay.py [N [FIRST]]. $SYNOD is the program. The expected file comes from `--verbose`, which simulates
every run in full. Many of the drawn settings let values change the traffic, so that replays depart at all stages of a
run. The workload is any that has the trait `allows replays`. studies/replay shows that such sweeps really are replayed.
"""
import functools
import json
import math
import os
import random
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

PROTOCOLS = ["pbft", "pbft", "raft", "raft", "none", "central", "tendermint", "qbft", "hotstuff", "chained-hotstuff",
             "jolteon", "monadbft", "streamlet", {"kind": "pbft", "batch_delay": "20 ms"},
             {"kind": "pbft", "tentative": True}]
ON_VALUES = ["honest", "random", "targeted", "gradient", "alie", "not-a-number", "sybil", "poisoning", "mimic"]
ON_NODES = ["silent", "slow-primary", "equivocate", "lying-leader", "double-vote", "withhold", "campaign", "censor",
            "replay", "crash-prone", "forge-certificate", "inflate-term"]
SETTINGS = [
    ("network", "loss", [0.01, 0.1]), ("network", "bandwidth", ["20 Mbit/s"]), ("network", "transport", ["tcp"]),
    ("network", "gossip", ["flood"]), ("node", "verify", ["200 us"]), ("node", "cores", [2]),
    ("workload", "quorum", [3]), ("workload", "deadline", ["60 ms"]),
    ("workload", "queue", [3]), ("workload", "disputes", [True]), ("workload", "reports", ["sealed"]),
    ("workload", "validation", ["tolerance"]), ("workload", "identities", ["open"]), ("stop", "time", ["300 ms"]),
    ("stop", "events", [900]), ("audit", "share", [0.5])]
LINEAR = {"kind": "linear", "train": 40}
# The forms in which a workload is drawn, each with its predictor. Other workloads keep their defaults.
FORMS = {
    "dimweight": [({}, LINEAR)],
    "readings": [
        ({"data": {"kind": "walk", "every": "20 ms"}}, None),
        ({"data": {"kind": "walk", "every": "20 ms"}, "publish": {"deviation": 0.0005}}, None),
        ({"data": "sources.csv", "time": "at", "speed": 50}, None),
        ({"data": "sources.csv", "time": "at", "speed": 50, "per_item": 3}, None),
        ({"data": "sources.csv", "sources": list("abcdefg"), "shuffle": True}, None),
        ({"data": "sources.csv", "time": "at", "speed": 50, "target": "truth"}, LINEAR)]}
DRAWS_MAX = 200  # for one case; a workload that is always refused needs an entry in FORMS
MPIRUN = ["env", "OMPI_ALLOW_RUN_AS_ROOT=1", "OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1", "mpirun", "--oversubscribe", "-n", "3"]


@functools.cache
def workloads():
    listed = json.loads(synod("list", "workloads", "--json").stdout)["workloads"]
    names = [one["name"] for one in listed
             if any(trait.startswith("allows replays") for trait in one.get("traits", []))]
    assert set(FORMS) <= set(names), names
    return names


def write_table():
    """Seven sources observe a random walk."""
    rng, truth, lines = random.Random(1), 20.0, ["at,a,b,c,d,e,f,g,truth"]
    for second in range(600):
        truth += rng.gauss(0, 0.1)
        lines.append(",".join([str(second), *(f"{rng.gauss(truth, 0.3):.2f}" for _ in range(7)), f"{truth:.2f}"]))
    Path("sources.csv").write_text("\n".join(lines) + "\n")


def draw_workload(rng, kind):
    keys, predictor = rng.choice(FORMS.get(kind, [({}, None)]))
    is_timed = "time" in keys or isinstance(keys.get("data"), dict)
    arrivals = {} if is_timed else {"arrivals": rng.choice(["20 /s", "100 /s"])}
    return {"workload": {"kind": kind, **keys, **arrivals}, **({"predictor": predictor} if predictor else {})}


def draw_fault(rng):
    begin = rng.randrange(0, 200)
    window = {"from": f"{begin} ms", **rng.choice([{}, {"until": f"{begin + rng.randrange(1, 900)} ms"}])}
    whom = rng.choice([[0], [1], [2, 3], "leader"])
    return {**window, **rng.choice([
        {"kind": "crash", "nodes": whom}, {"kind": "crash", "nodes": whom}, {"kind": "isolate", "nodes": whom},
        {"kind": "crash", "nodes": [0, 1], "every": "300 ms", "lasts": "50 ms"}, {"kind": "loss", "probability": 0.05},
        {"kind": "corrupt", "probability": 0.05}, {"kind": "partition", "groups": [[0, 1]]},
        {"kind": "duplicate", "probability": 0.2}, {"kind": "slow-link", "delay": "40 ms"},
        {"kind": "reorder", "probability": 0.3, "delay": "30 ms"}])}


def draw_attack(rng):
    attack = {"kind": rng.choice(ON_VALUES), "count": rng.choice([1, 2])}
    return {**attack, **rng.choice([{}, {}, {"heard_by": "half"}, {"from": f"{rng.randrange(200)} ms"}])}


def draw_scenario(rng, workload):
    scenario = {
        "seed": rng.randrange(10**6), "validators": rng.choice([4, 5, 7]),
        "protocol": rng.choice(PROTOCOLS), "stop": {"items": rng.randrange(3, 16)},
        "network": {"latency": rng.choice(["10 ms", *3 * [{"kind": "lognormal", "median": "10 ms", "sigma": 0.5}]])},
        **draw_workload(rng, workload), "attacks": [draw_attack(rng)],
        "faults": [draw_fault(rng) for _ in range(rng.choice([0, 0, 1, 1, 2]))],
        "record": rng.sample(["decisions", "predictions", "transactions", "validators", "series"], rng.randrange(3))}
    for section, key, values in rng.sample(SETTINGS, rng.randrange(4)):
        scenario.setdefault(section, {})[key] = rng.choice(values)
    if rng.random() < 0.35:
        scenario["attacks"].append({"kind": rng.choice(ON_NODES), "nodes": rng.choice([[0], [1], "leader"])})
    if rng.random() < 0.15:
        scenario.update(rewards="proportional", costs={"block_gas": "off"})
    if scenario["attacks"][-1]["kind"] == "censor":
        scenario["attacks"][-1]["of"] = [2]
    if "gossip" in scenario["network"]:
        scenario["network"]["topology"] = "ring"
    axes = {"aggregator": rng.sample(["mean", "median", "trimmed-mean", "krum", "midpoint"], 2),
            "scorer": rng.sample(["none", "mad", "reputation", "z-score"], 2),
            "attacks.0.kind": rng.sample(ON_VALUES, 3), "attacks.0.count": [0, 1, 2],
            "attacks.0.from": ["0 s", "90 ms"], "network.loss": [0, 0.03]}
    if "validation" in scenario["workload"]:
        scenario["protocol"] = {"kind": rng.choice(["pbft", "tendermint"]), "batch": 1}
        del axes["aggregator"], axes["scorer"]
    scenario["sweep"] = {key: axes[key] for key in rng.sample(list(axes), rng.choice([2, 3, 3]))}
    n_sharing = math.prod(len(values) for key, values in scenario["sweep"].items() if key != "network.loss")
    scenario["replications"] = math.ceil(rng.choice([26, 26, 52]) / n_sharing)  # fewer runs are never replayed
    return scenario


def synod(*words, before=()):
    return subprocess.run([*before, os.environ["SYNOD"], *words], capture_output=True, text=True, check=False)


def content(done):
    path = Path("out.h5")
    assert path.exists(), done.stderr
    found = path.read_bytes()
    path.unlink()
    return found


def run(*words, before=()):
    return synod("run", "s.yaml", "-q", "--no-table", *words, before=before)


def merged(n_shards):
    names = [f"shard{i}.h5" for i in range(n_shards)]
    for i, name in enumerate(names):
        run("-j1", "--force", "--shard", f"{i}/{n_shards}", "-o", name)
    return synod("merge", *names, "-o", "out.h5")


def wrong_ways(case, has_mpi):
    rng = random.Random(case)
    workload = workloads()[case % len(workloads())]
    for _ in range(DRAWS_MAX):  # until a scenario is not refused
        Path("s.yaml").write_text(json.dumps(draw_scenario(rng, workload)))
        done = run("-j1", "--verbose", "-o", "out.h5")
        if Path("out.h5").exists():
            break
        assert done.returncode == 2, done.stderr
    expected = content(done)
    ways = {"one thread": lambda: run("-j1", "-o", "out.h5")}
    if has_mpi and case % 20 == 19:
        ways["MPI"] = lambda: run(f"-j{rng.choice([1, 2])}", "-o", "out.h5", before=MPIRUN)
    elif case % 4 == 1:
        ways["shards"] = lambda: merged(2)
    elif case % 4 == 3:
        ways["threads"] = lambda: run(f"-j{rng.choice([2, 3, 5])}", "-o", "out.h5")
    return [name for name, way in ways.items() if content(way()) != expected]


def main():
    n_cases = int(sys.argv[1]) if len(sys.argv) > 1 else 2000
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    has_mpi = shutil.which("mpirun") is not None and Path(os.environ["SYNOD"]).with_name("synod-mpi.so").exists()
    n_wrong = 0
    untried = {key for _, key, _ in SETTINGS} | {*ON_VALUES, *ON_NODES, "rewards", "reorder"}
    untried |= {key for forms in FORMS.values() for keys, _ in forms for key in keys}
    write_table()
    for case in range(first, first + n_cases):
        wrong = wrong_ways(case, has_mpi)
        untried -= set(Path("s.yaml").read_text().split('"'))
        if wrong:
            print(f"case {case} has other bytes with {' and '.join(wrong)}: {Path('s.yaml').read_text()}", flush=True)
        n_wrong += bool(wrong)
    assert n_cases < 500 or not untried, f"these features were always refused: {untried}"
    if n_wrong > 0:
        sys.exit(f"{n_wrong} of {n_cases} sweeps differ from their full runs.")
    print(f"All {n_cases} sweeps have the bytes of their full runs{'' if has_mpi else ' (MPI was not tried)'}.")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        main()
