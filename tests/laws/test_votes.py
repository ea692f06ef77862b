#!/usr/bin/env python3
"""The law of votes: with classes, both majorities decide each row of a vector as they decide a single row.

The tables have gaps and ties. Each decision must be a class with the most votes of its row, or none after a tie with
`ties: undecided`. A run with vectors must have the decisions and the accuracy of a run with single rows.

Usage: test_votes.py [N [FIRST]]. $SYNOD is the program.

`majority` and `weighted-majority` decide each row of a vector separately, from the votes that are present. With
`ties: undecided`, only the tied rows get no value, and the KPI `ties` counts the vectors that have such rows."""
import collections
import json
import random
import sys

from studies import Study, cases


def draw_rows(rng):
    """Each row has its votes, of which at least two exist, and then the truth."""
    n, classes, gaps = rng.randint(3, 8), ["ant", "bee", "cat", "dog"][:rng.randint(2, 4)], rng.choice([0, .3])
    rows = []
    while len(rows) < 24:
        truth = classes[len(rows) % len(classes)]
        votes = ["" if rng.random() < gaps else rng.choice([truth] + classes) for _ in range(n)]
        if sum(map(bool, votes)) >= 2:
            rows.append(votes + [truth])
    return rows


def is_right(decision, votes, ties):
    counts = collections.Counter(filter(None, votes))
    winners = [vote for vote, count in counts.items() if count == max(counts.values())]
    return decision is None if ties == "undecided" and len(winners) > 1 else decision in winners


def outcome(scenario, table):
    study = Study(scenario, {"t.csv": table})
    decisions = [row["decided_class"] if isinstance(row["decided_class"], str) else None
                 for row in study.table("readings")]
    run, = study.table()
    return decisions, run["accuracy"], run["outside_honest"], run["verdict"]


def fault_of(case):
    rng = random.Random(case)
    rows, ties = draw_rows(rng), rng.choice(["first", "random", "undecided"])
    table = [[f"s{i}" for i in range(len(rows[0]) - 1)] + ["truth"]] + rows
    workload = {"kind": "readings", "data": "t.csv", "truth": "truth", "quorum": "n"}
    scenario = {"seed": case, "replications": 1, "protocol": rng.choice(["central", "raft"]), "record": ["readings"],
                "aggregator": {"kind": rng.choice(["majority", "weighted-majority"]), "ties": ties},
                "workload": workload | {"vector": rng.choice(["all", "all", 2, 6])}}
    joined = outcome(scenario, table)
    if len(joined[0]) != len(rows) or not all(is_right(one, row[:-1], ties) for one, row in zip(joined[0], rows)):
        return f"a decision is no majority: {json.dumps(scenario)}"
    # With `ties: first`, the order of arrival decides, which differs between items.
    if ties != "first" and joined != outcome(scenario | {"workload": workload}, table):
        return f"single rows give other results: {json.dumps(scenario)}"
    return ""


def main():
    faults = {case: fault for case in cases(300) if (fault := fault_of(case))}
    for case, fault in faults.items():
        print(f"case {case}: {fault}")
    print(f"{len(faults)} of {len(cases(300))} tables are decided wrongly")
    return bool(faults)


if __name__ == "__main__":
    sys.exit(main())
