#!/usr/bin/env python3
"""Only a dead service is called halted: halts.py [N [SEED]] tries N settings (1,000), going through all protocols.

Each setting runs for 10 to 30 s with crashed or silent validators, and is then repeated with a much longer time. It is
live if each run gets further answers, and dead if none does. At most 2 % of the live settings may be called halted, and
none overloaded, since nothing costs time. A dead one must be called halted once its silence exceeds its timeouts."""
import json
import multiprocessing
import random
import re
import sys
from collections import Counter

from continued_runs import PROTOCOLS, WITHOUT_CLIENTS
from studies import Study

SETTINGS = {kind: settings for kind, (settings, _) in PROTOCOLS.items()} | {"eventual": {}}
UNITS = {"us": 1e-6, "ms": 1e-3, "s": 1}


def scenario_of(case, seed):
    rng = random.Random(f"{case} {seed}")
    protocol, n, seconds = list(SETTINGS)[case % len(SETTINGS)], rng.choice([4, 4, 7]), rng.uniform(10, 30)
    workload = rng.choice([{"kind": "vector", "arrivals": "2 /s"}] + (protocol not in WITHOUT_CLIENTS) * [
        {"kind": "requests", "clients": 1}, {"kind": "kv", "clients": 2}, {"kind": "requests", "arrivals": "5 /s"}])
    n_faulty = rng.choice([1, 1, 1, (n - 1) // 3, n // 2 + 1])
    damage = {"nodes": rng.sample(range(n), n_faulty), "from": f"{seconds * rng.uniform(.05, .95):.2f} s"}
    is_attack = protocol != "eventual" and rng.random() < .5  # `eventual` trusts its validators
    return {
        "seed": rng.randrange(10**6), "validators": n, "replications": 10, "workload": workload,
        "protocol": {"kind": protocol, **SETTINGS[protocol]}, "stop": {"time": f"{seconds:.2f} s"},
        "network": {"latency": {"kind": "lognormal", "median": f"{rng.choice([25, 50])} ms", "sigma": .3}},
        "attacks" if is_attack else "faults": [{"kind": "silent" if is_attack else "crash", **damage}]}


def timeouts_s(study):
    """The sum of the durations that `synod check` gives for the client and the protocol. A protocol may wait for
    four of its timeouts or blocks in a row."""
    settings = json.loads(study.call("check", "s.yaml", "--json"))["settings"]
    waits = [4 * [settings["protocol"]], [settings["workload"].get(key) for key in ("client_timeout", "deadline")]]
    return sum(float(number) * UNITS[unit] for number, unit in re.findall(r'"([\d.]+) ([um]?s)"', json.dumps(waits)))


def try_case(case):
    scenario = scenario_of(*case)
    study = Study(scenario)
    runs, said = study.table(), study.call("show", "s.h5", "--summary").splitlines()[1]
    if all(run["outage_max_s"] < 1 for run in runs) and not re.search("halted|stalled|overloaded|wait", said):
        is_live, is_dead = True, False  # each run has answered in its last second
    else:
        longer = Study(scenario | {"stop": {"time": f"{runs[0]['simulated_s'] + 60:.2f} s"}}).table()
        resumed = [b["items"] - b["unanswered"] > a["items"] - a["unanswered"] for a, b in zip(runs, longer)]
        is_live, is_dead = all(resumed) and all(run["verdict"] == "completed" for run in longer), not any(resumed)
    counts = Counter(live=is_live, dead=is_dead, other=not is_live and not is_dead)
    if is_live:
        counts.update(waiting=any(run["halted"] for run in runs), halted=bool(re.search("halted|stalled", said)),
                      overloaded="overloaded" in said)
    elif is_dead and all(run["verdict"] == "completed" for run in runs):
        if min(run["outage_max_s"] for run in runs) > timeouts_s(study):
            counts.update(overdue=1, missed=not said.startswith("halted") or study.results([{"that": "halted"}]) != [
                "supported"])
    if counts["halted"] + counts["overloaded"] + counts["missed"] > 0:
        print(case[0], said, json.dumps(scenario), sep="\n    ", flush=True)
    return counts


def main(n=1000, seed=1):
    with multiprocessing.Pool() as pool:
        counts = sum(pool.map(try_case, [(case, seed) for case in range(n)], 1), Counter())
    print("Of {live} live settings, {waiting} had a run that ended in a silence, {halted} were called halted, and "
          "{overloaded} overloaded. Of {dead} dead settings, {overdue} were silent beyond their timeouts without a "
          "stall, and {missed} of these were not called halted. {other} further settings were neither live nor dead."
          .format_map(counts))
    return not (counts["halted"] + counts["overloaded"] <= .02 * counts["live"] and counts["missed"] == 0
                and counts["waiting"] > 0 and counts["overdue"] > 0)


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
