#!/usr/bin/env python3
"""No ordered gradient is lost without a cause that is listed below: test_gradients.py [CASES [FIRST]]

The law reads the log from the table `transactions`, and follows each gradient by the rules below and of
docs/reference/training-rules.md. Each round must aggregate exactly the nodes that these rules give it. An instance
has one transaction, so that the table shows the whole order.

Gradients that miss their round follow these rules:

- A node computes one gradient at a time, and never abandons it. Otherwise, a slow node would start again with every
  new model, and might never finish.
- Submitted gradients wait in a single queue, in the order of the log, so that all validators put the same gradients
  into each round. They also join the queue while a round is waiting for attestations. Under `none`, which has no
  common log, each validator has its own queue.
- A new round drops the queued gradients whose model is more than `staleness` rounds old, and takes the first
  `quorum` of the rest. The others stay in the queue. If more nodes are computing than a round takes, the queue
  grows until it fills each round by itself, even if all nodes are equally fast.
- A gradient whose model is s rounds old is multiplied by (1 + s)^-`stale_power` before any defence sees it. The
  table `gradients` shows it after this multiplication.

A gradient that is in the log reaches the defences unless one of the following causes applies. The table
`transactions` records the reason for each refusal.

- Its model is more than `staleness` rounds old: it is refused as `stale`, or dropped from the queue.
- The current round is full, and the gradient would be too old for the next one: it is refused as `late`.
- Its node sends a newer gradient: that one replaces it in the queue, or in a round that is still collecting.
- Its node has already sent this gradient or a newer one: it is refused as `duplicate`.
- Its node is in the committee: it is refused as `late`, or dropped when the node joins the committee.
- The session is paused or over, or its node is not registered: it is refused as `paused`, `wrong-state` or
  `stranger`, or left in the queue at the end.
- It contains a number that is not finite: it is refused as `not-finite`.
- Too few validators can download it: it is counted in `gradients_withheld`.
- Under `none`, it is more than `lookahead` rounds ahead: it is refused as `early`.
"""
import collections
import csv
import json
import math
import os
import random
import subprocess
import sys
import tempfile

OTHER_CAUSES = {"paused": "paused", "wrong-state": "after the end", "stranger": "unregistered"}


def draw(rng):
    n = rng.choice([4, 5, 7, 10])
    workload = {"kind": "fltrain", "data": "synthetic", "rows": 40, "features": 1, "classes": 2, "rounds": 12,
                "quorum": rng.randint(1, n), "staleness": rng.choice([0, 1, 2, 5, 1000, "auto", "auto", "auto"]),
                "compute": f"{rng.choice([0, 0, 30, 200])} ms"}
    workload.update(rng.choice([{}, {}, {}, {"epoch": "300 ms", "patience": 1}, {"store": {"availability": .7}},
                                {"pause_at": "0.7 s", "resume_at": "1.5 s"}]))
    latency = rng.choice([{"kind": "regions", "matrix": "aws"}, "10 ms",
                          {"kind": "lognormal", "median": "20 ms", "sigma": rng.choice([.2, 1])}])
    fault = {"kind": rng.choice(["crash", "pause", "isolate"]), "nodes": [rng.randrange(n)],
             "from": f"{rng.randrange(1500)} ms", "lasts": f"{rng.choice([100, 1000])} ms"}
    protocol = rng.choice(["central", *({"kind": kind, "batch": 1} for kind in ("pbft", "raft", "hotstuff"))])
    return {"seed": rng.randrange(10**6), "validators": n, "protocol": protocol, "workload": workload,
            "network": {"latency": latency}, "aggregator": "mean", "faults": rng.choice([[], [], [fault]]),
            "attacks": rng.choice([[], [], [{"kind": "sign-flip", "count": 1, "factor": 1}]]),
            "record": ["transactions", "events", "gradients"]}


class Rounds:
    """The state of a training, as far as it decides the fate of a gradient."""

    def __init__(self, workload, aggregated):
        self.workload, self.aggregated = workload, aggregated
        self.number, self.taken = 0, None
        self.waiting, self.newest = {}, {}  # by node: the version of its gradient
        self.ages, self.taken_ages = [], []
        self.fates = collections.Counter()

    def is_too_old(self, version, number):
        return number - version > (2 if self.workload["staleness"] == "auto" else self.workload["staleness"])

    def n_towards_quorum(self):
        if self.workload["staleness"] == "auto":
            return list(self.waiting.values()).count(self.number)
        return len(self.waiting)

    def submit(self, node, version, reject):
        if reject in OTHER_CAUSES:
            self.fates[OTHER_CAUSES[reject]] += 1
            return
        if self.is_too_old(version, self.number):
            expected = "stale"
        elif version <= self.newest.get(node, -1):
            expected = "duplicate"
        elif self.taken is not None and self.is_too_old(version, self.number + 1):
            expected = "late"
        else:
            expected = ""
        assert reject == expected, f"round {self.number}: node {node}'s gradient for model {version} is `{reject}`"
        if reject:
            self.fates[reject] += 1
        else:
            self.fates["replaced"] += node in self.waiting
            self.waiting[node] = self.newest[node] = version

    def gather(self, is_impatient):
        assert is_impatient or self.n_towards_quorum() >= self.workload["quorum"], f"round {self.number} has too few"
        self.taken = list(self.waiting)[:None if self.workload["staleness"] == "auto" else self.workload["quorum"]]
        self.taken_ages = [self.number - self.waiting.pop(node) for node in self.taken]
        self.fates.update("counted later" if age > 0 else "counted" for age in self.taken_ages)

    def close(self):
        assert set(self.taken or []) == self.aggregated.get(self.number, set()), f"round {self.number} has other nodes"
        self.ages += self.taken_ages
        self.number, self.taken, self.taken_ages = self.number + 1, None, []
        for node, version in list(self.waiting.items()):
            if self.number == self.workload["rounds"] or self.is_too_old(version, self.number):
                self.fates["after the end" if self.number == self.workload["rounds"] else "dropped"] += 1
                del self.waiting[node]


def table(name):
    shown = subprocess.check_output([os.environ["SYNOD"], "show", "s.h5", "--table", name, "--csv"], text=True)
    return list(csv.DictReader(shown.splitlines()))


def follow(drawn):
    with open("s.yaml", "w") as file:
        json.dump(drawn, file)
    subprocess.run([os.environ["SYNOD"], "run", "s.yaml", "-q", "-j1", "--force", "-o", "s.h5"],
                   capture_output=True, check=True)
    aggregated, events = collections.defaultdict(set), collections.defaultdict(list)
    for row in table("gradients"):
        aggregated[int(row["round"])] |= {int(row["node"])} - {-1}
    for row in table("events"):
        events[row["transaction"]].append(row["event"])
    rounds = Rounds(drawn["workload"], aggregated)
    log = sorted((row for row in table("transactions") if row["instance"] != "-1"), key=lambda r: int(r["instance"]))
    assert len({row["instance"] for row in log}) == len(log)
    (run,) = table("runs")
    for row in log:
        if row["kind"] == "submit":
            rounds.submit(int(row["client"]), int(row["item"]), row["reject"])
        for event in events[row["transaction"]]:
            if event == "gradients-gathered":
                rounds.gather(row["kind"] == "tick")
            elif event == "round-closed" and rounds.number < float(run["rounds"]):
                rounds.close()
        if "session-over" in events[row["transaction"]] or rounds.number == float(run["rounds"]):
            break
        assert rounds.taken is not None or rounds.n_towards_quorum() < drawn["workload"]["quorum"], "a full round waits"
    if not drawn["faults"]:
        assert float(run["gradients_stale"]) == rounds.fates["stale"] + rounds.fates["dropped"]
    if rounds.ages:
        assert math.isclose(float(run["gradient_age_mean"]), sum(rounds.ages) / len(rounds.ages)), "another mean age"
    return rounds.fates


if __name__ == "__main__":
    n_cases = int(sys.argv[1]) if len(sys.argv) > 1 else 1000
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    fates, n_failed = collections.Counter(), 0
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        for case in range(first, first + n_cases):
            scenario = draw(random.Random(case))
            try:
                fates += follow(scenario)
            except AssertionError as error:
                n_failed += 1
                print(f"case {case}: {error}\n{json.dumps(scenario)}")
    print(f"{n_failed} of {n_cases} trainings break the law. The gradients of the others: {dict(fates.most_common())}")
    sys.exit(n_failed > 0 or fates["counted later"] == 0)
