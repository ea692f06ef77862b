#!/usr/bin/env python3
"""The law of followers: a training does not seem to halt because one follower is cut off.

The quorum is five, since the default one waits for a silent node until `patience` ends.

A case trains on seven validators of PBFT or Raft, and two of three cases take time to compute. A follower is isolated,
partitioned or suspended, or it hears nothing from all others, from the leader or from three followers. This lasts for a
part of a round, for many rounds or for good. A case tries all six followers, since they answer the rounds in turn.

1. The longest outage is at most 1.5 times that of the same training with a crash in place of the cut.
2. The long first round can hide a false outage. After that round, the longest time between two answers is therefore at
   most 1.5 times the longest round in the table /rounds.

Usage: test_followers.py [N [FIRST]]. $SYNOD is the program."""
import json
import random
import sys

from studies import Study, draw_between

SMALL = {"kind": "fltrain", "data": "synthetic", "rows": 100, "features": 3, "classes": 2, "quorum": 5}
FOLLOWERS = range(1, 7)
BOUND = 1.5


def cuts_of(nodes):
    return [{"kind": "isolate", "nodes": nodes}, {"kind": "partition", "groups": [nodes]},
            {"kind": "pause", "nodes": nodes}, {"kind": "cut", "to_nodes": nodes},
            {"kind": "cut", "from_nodes": [0], "to_nodes": nodes},
            {"kind": "cut", "from_nodes": [node for node in FOLLOWERS if node not in nodes][:3], "to_nodes": nodes},
            {"kind": "rule", "action": "drop", "to_nodes": nodes}]


def draw(case):
    """Returns the scenario without its faults, the cuts and the crashes."""
    rng = random.Random(case)
    delay_ms, compute_s = draw_between(rng, 5, 40), [0, 1, draw_between(rng, .02, .5)][case % 3]
    latency = rng.choice([f"{delay_ms} ms", {"kind": "lognormal", "median": f"{delay_ms} ms", "sigma": .25}])
    round_s, length_s = compute_s + 8 * delay_ms / 1000, rng.choice([draw_between(rng, .01, 1), rng.uniform(1, 6)])
    cuts = [cuts_of([follower])[case % 7] for follower in FOLLOWERS]
    span = {"from": f"{rng.uniform(3, 10) * round_s:.3f} s"}
    if rng.random() < .9 or cuts[0]["kind"] == "pause":
        span["lasts"] = f"{length_s:.3f} s"
    workload = SMALL | {"rounds": round(25 + (length_s + 2) / round_s), "compute": f"{compute_s} s"}
    scenario = {"seed": case, "replications": 1, "validators": 7, "protocol": ["pbft", "raft"][case % 2],
                "network": {"latency": latency}, "workload": workload, "record": ["decisions", "rounds"]}
    return scenario, [cut | span for cut in cuts], [{"kind": "crash", "nodes": [node]} | span for node in FOLLOWERS]


def longest_gap(rows, run, column):
    times = [row[column] for row in rows if row["run"] == run]
    return max(later - earlier for earlier, later in zip(times, times[1:]))


def main(n="200", first="0"):
    ratios, n_broken = [], 0
    for case in range(int(first), int(first) + int(n)):
        scenario, cuts, crashes = draw(case)
        study = Study(scenario | {"sweep": {"faults": [[fault] for fault in cuts + crashes]}})
        runs, answers, rounds = map(study.table, ["runs", "decisions", "rounds"])
        for i, cut in enumerate(cuts):
            to_crash = runs[i]["outage_max_s"] / runs[len(cuts) + i]["outage_max_s"]
            to_round = longest_gap(answers, i, "decided_s") / longest_gap(rounds, i, "closed_s")
            ratios.append((to_crash, to_round))
            if not (to_crash <= BOUND and to_round <= BOUND and runs[i]["unanswered"] == 0):
                n_broken += 1
                print(f"case {case}: {to_crash:.2f} times the outage of a crash, {to_round:.2f} times the longest "
                      f"round: {json.dumps(scenario | {'faults': [cut]})}", flush=True)
    to_crash, to_round = map(max, zip(*ratios))
    print(f"{n_broken} of {len(ratios)} cuts break the law. The outage is at most {to_crash:.2f} times that of a "
          f"crash, and {to_round:.2f} times the longest round.")
    return n_broken > 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
