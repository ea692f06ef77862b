#!/usr/bin/env python3
"""The law of blame: a default that a note names decides the note's KPI.

A case has a fault or losses, and leaves all timeouts to their defaults. Each key that a note blames is divided and
multiplied by four. The note is true if one of these values moves the mean of its KPI by more than 5 %.

1. At least nine of ten notes are true.
2. There is a note for at least every fourth case, since silence would also meet the first rule.

Usage: test_blame.py [N [FIRST]]. $SYNOD is the program."""
import json
import os
import random
import re
import subprocess
import sys
import tempfile

from studies import draw_between

PROTOCOLS = ["raft", "pbft", "raft", "pbft", "hotstuff", "tendermint"]
KPIS_BY_WORDS = {"of the latency waited": ["latency_mean_s"], "about as long as": ["latency_mean_s", "outage_max_s"],
                 "of the messages": ["messages_per_item"], "of the items were closed": ["mae"], "honest work": ["mae"],
                 "room in the batches": ["latency_mean_s"], "of the windows": ["availability"]}


def draw(case):
    rng = random.Random(case)
    n, median = rng.choice([4, 7]), f"{draw_between(rng, 5, 50)} ms"
    network = {"latency": rng.choice([median, {"kind": "lognormal", "median": median, "sigma": .25}])}
    workload = rng.choice([{"kind": "requests", "clients": 4}, {"kind": "dimweight"},
                           {"kind": "dimweight", "quorum": rng.choice(["auto", "n"])}])
    nodes, loss = rng.sample(range(n), rng.randint(1, n // 2)), draw_between(rng, .01, .1)
    for_a_while = {"from": "2 s", "lasts": f"{draw_between(rng, 1, 6)} s"}
    fault = rng.choice([{"kind": "crash", "nodes": "leader", "from": "2 s"},
                        {"kind": "crash", "nodes": nodes[:(n - 1) // 3], "from": "2 s"},
                        {"kind": rng.choice(["crash", "pause"]), "nodes": nodes} | for_a_while,
                        {"kind": "isolate", "nodes": nodes} | for_a_while,
                        {"kind": "partition", "groups": [nodes]} | for_a_while,
                        {"kind": "loss", "probability": loss}, None])
    return {"seed": case, "replications": 4, "validators": n, "protocol": {"kind": rng.choice(PROTOCOLS)},
            "network": network if fault else network | {"loss": loss}, "faults": [fault] if fault else [],
            "workload": workload | {"arrivals": f"{draw_between(rng, 5, 40)} /s"}, "stop": {"arrivals": "12 s"}}


def run(scenario, *options):
    """Returns the means of the KPIs, which are empty if the scenario is refused, and the notes."""
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        json.dump(scenario, file)
        file.flush()
        done = subprocess.run([os.environ["SYNOD"], "run", file.name, "-q", "-j", "1", "--json", *options],
                              capture_output=True, text=True, env=os.environ | {"COLUMNS": "999"})
    assert done.returncode in (0, 1) or (options and done.returncode == 2), f"{done.stderr}\n{json.dumps(scenario)}"
    return json.loads(done.stdout)["rows"][0] if done.stdout else {}, done.stderr


def scaled(value, factor):
    """Scales a count, a time or a range of times."""
    if value.isdigit():
        return str(max(1, round(int(value) * factor)))
    return re.sub(r"[\d.]+", lambda number: f"{float(number[0]) * factor:g}", value)


def largest_move(scenario, usual, kpis, key, value):
    others = [run(scenario, "--set", f"{key}={scaled(value, factor)}")[0] for factor in (.25, 4)]
    pairs = [(usual[kpi]["mean"], other[kpi]["mean"]) for kpi in kpis for other in others if other]
    return max((abs(after / before - 1) for before, after in pairs if before and after is not None), default=0)


def main(n="60", first="0"):
    n_notes = n_false = 0
    for case in range(int(first), int(first) + int(n)):
        scenario = draw(case)
        usual, notes = run(scenario)
        for words, key, value in re.findall(r"^note: (\d+ % .*) the default `(\S+)` \((.*)\)$", notes, re.M):
            kpis, = [kpis for part, kpis in KPIS_BY_WORDS.items() if part in words]
            moved = largest_move(scenario, usual, kpis, key, value)
            n_notes += 1
            if moved <= .05:
                n_false += 1
                print(f"case {case}: {words} `{key}`, but it moves {kpis[0]} by {moved:.1%}: {json.dumps(scenario)}",
                      flush=True)
    print(f"{n_notes - n_false} of {n_notes} notes in {n} cases are true")
    return n_false > .1 * n_notes or 4 * n_notes < int(n)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
