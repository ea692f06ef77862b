#!/usr/bin/env python3
"""The law of timers: if a note blames a timer, then tripling this timer changes the note's KPI.

A case has a fault, an attack on the protocol, losses or a long delay, and leaves all timers at their defaults. A note
is true if three times its default moves the mean of its KPI by more than 5 %.

1. At least 19 of 20 notes are true.
2. There is a note for at least every fourth case, since silence would also meet the first rule.

Usage: test_timers.py [N [FIRST]]. $SYNOD is the program."""
import json
import random
import re
import sys

from studies import draw_between
from test_blame import mean, run

MOVE_MIN = .05
PROTOCOLS = 3 * ["raft", "pbft"] + ["hotstuff", "chained-hotstuff", "jolteon", "monadbft", "tendermint", "qbft",
                                    "bullshark", "mysticeti", "central"]
KPIS_BY_WORDS = {"of the latency": ["latency_mean_s"], "as long as": ["latency_mean_s", "outage_max_s"],
                 "of the messages": ["messages_per_item", "client_messages"], "of the items were closed": ["mae"]}
BLAME = re.compile(r"\d+ % (.*?) the default `(\S+)` \((.*?)\)")


def draw_fault(rng, n):
    nodes = rng.sample(range(n), rng.randint(1, n // 2))
    for_a_while = {"from": "2 s", "lasts": f"{draw_between(rng, .5, 6)} s"}
    return rng.choice([{"kind": "crash", "nodes": "leader", "from": "2 s"},
                       {"kind": "crash", "nodes": nodes[:(n - 1) // 3], "from": "2 s"},
                       {"kind": rng.choice(["crash", "pause"]), "nodes": nodes} | for_a_while,
                       {"kind": "isolate", "nodes": nodes} | for_a_while,
                       {"kind": "partition", "groups": [nodes]} | for_a_while,
                       {"kind": "loss", "probability": draw_between(rng, .01, .1)},
                       {"kind": "slow-link", "from_nodes": nodes, "delay": f"{draw_between(rng, 50, 1500)} ms"},
                       {"kind": "slow-node", "nodes": nodes[:1], "delay": f"{draw_between(rng, .5, 5)} ms"}])


def draw_attack(rng, n):
    nodes = {"nodes": [0, *rng.sample(range(1, n), rng.randrange((n - 1) // 3))]}
    return nodes | rng.choice([{"kind": "slow-primary"}, {"kind": "silent"}, {"kind": "equivocate"},
                               {"kind": "slow-primary", "delay": f"{draw_between(rng, 100, 2000)} ms"},
                               {"kind": "slow-primary", "delay": f"{draw_between(rng, 400, 1000)} ms"}])


def draw(case):
    rng = random.Random(case)
    n, median = rng.choice([4, 7]), f"{draw_between(rng, 5, 50)} ms"
    network = {"latency": rng.choice([median, {"kind": "lognormal", "median": median, "sigma": .25}])}
    workload = rng.choice(2 * [{"kind": "requests", "clients": 4}] + [
        {"kind": "dimweight", "quorum": rng.choice(["auto", "auto", "n"])}])
    trouble = rng.choice(["fault", "fault", "attack", "attack", "loss"])
    if trouble == "loss" or rng.random() < .1:
        network["loss"] = draw_between(rng, .005, .1)
    return {"seed": case, "replications": 4, "validators": n, "protocol": {"kind": rng.choice(PROTOCOLS)},
            "network": network, "faults": [draw_fault(rng, n)] if trouble == "fault" else [],
            "attacks": [draw_attack(rng, n)] if trouble == "attack" else [],
            "workload": workload | {"arrivals": f"{draw_between(rng, 3, 25)} /s"}, "stop": {"arrivals": "12 s"}}


def tripled(value):
    """Triples a time or a range of times."""
    return re.sub(r"[\d.]+", lambda number: f"{3 * float(number[0]):g}", value)


def move(before, after):
    """A KPI that gains or loses its value has moved too."""
    if before != before or after != after:
        return float((before != before) != (after != after))
    return abs(after - before) / max(abs(before), 1e-12)


def main(n="1000", first="0"):
    n_notes = n_false = 0
    for case in range(int(first), int(first) + int(n)):
        scenario = draw(case)
        usual, notes = run(scenario, "--set", f"seed={case}")  # with an option, synod may refuse the scenario
        for words, key, value in BLAME.findall(notes):
            kpis = [kpi for part, kpis in KPIS_BY_WORDS.items() if part in words for kpi in kpis]
            other, errors = run(scenario, "--set", f"{key}={tripled(value)}")
            assert other and kpis, f"{errors}\n{words}\n{json.dumps(scenario)}"
            moved = max(move(mean(usual, kpi), mean(other, kpi)) for kpi in kpis)
            n_notes += 1
            if moved <= MOVE_MIN:
                n_false += 1
                print(f"case {case}: {words} `{key}`, but it moves {kpis[0]} by {moved:.1%}: {json.dumps(scenario)}",
                      flush=True)
    print(f"{n_notes - n_false} of {n_notes} notes in {n} cases are true")
    return 20 * n_false > n_notes or 4 * n_notes < int(n)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
