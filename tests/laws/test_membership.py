#!/usr/bin/env python3
"""The law of membership: each protocol keeps its service while reviews or steps change its members.

A case has crashes, pauses, losses and partitions that end. One validator may stay down if each set tolerates that, and
steps then like to give it the first seat. Some cases with reviews have regions, or 1,000 items a second.

1. The run completes, and decides each item once.
2. The lists follow from the recorded facts, and the facts and their times from the reports and decisions.
3. In the trace, no non-member proposes or votes, and no set handles another's messages.
4. In each fourth case, the threshold 1 removes nobody, and changes no decision, time or count of messages.
5. Without faults, no report is absent in at least 99 % of the reviews.

Usage: test_membership.py [N [FIRST]]. $SYNOD is the program. The protocols take turns."""
import collections
import json
import random
import sys

sys.dont_write_bytecode = True
import members  # noqa: E402

# The fewest members that go on while one is down. Chains of blocks need several honest leaders in a row.
PROTOCOLS = {"raft": 3, "pbft": 4, "tendermint": 4, "hotstuff": 4, "qbft": 4, "chained-hotstuff": 5, "jolteon": 4,
             "monadbft": 4, "streamlet": 4, "mysticeti": 4, "bullshark": 4, "tusk": 4, "simplex": 4, "minimmit": 6,
             "votor": 6, "kudzu": 4, "sailfish": 4, "mahi-mahi": 4, "gasper": 99, "central": 99, "lua": 99}
SETTINGS = {"monadbft": {"speculative": "off"}, "gasper": {"interval": "100 ms", "slots": 4}}
LENGTH_S = 6


def draw_faults(rng, n):
    faults = []
    for _ in range(rng.randint(0, 3)):
        begin_s = rng.uniform(0, LENGTH_S)
        some = rng.sample(range(n), rng.randint(1, n // 2))
        fault = rng.choice([{"kind": "crash", "nodes": some}, {"kind": "pause", "nodes": some},
                            {"kind": "partition", "groups": [some]},
                            {"kind": "loss", "probability": rng.choice([.05, .3]), "among": "all"}])
        faults.append(fault | {"from": f"{begin_s:.3f} s", "until": f"{begin_s + rng.uniform(.05, 3):.3f} s"})
    return faults


def draw_rule(rng, n, minimum):
    if rng.random() < .3:
        return {"kind": "best", "every": rng.randint(2, 6), "size": rng.randint(minimum, n)}
    return {"kind": "suspend", "every": rng.randint(2, 6), "threshold": rng.choice([0, .2, .5]),
            "evidence": rng.choice(["score", "decision"]), "absence": rng.random() < .5,
            "return_after": rng.choice(["off", 1, 2])}


def draw_workload(rng, kind, n_items):
    arrivals = {"arrivals": f"{n_items / LENGTH_S:.2f} /s"}
    if kind in ("requests", "kv"):
        return {"workload": {"kind": kind, "clients": rng.randint(1, 4)} | arrivals}
    workload = {"kind": kind, "quorum": rng.choice(["auto", "n"]), "tolerance": rng.choice([.01, .03])} | arrivals
    if kind == "readings":
        workload |= {"data": {"kind": "walk", "noise": 2}, "max_error": 2}
    return {"workload": workload, "scorer": rng.choice(["mad", "reputation"]),
            "aggregator": rng.choice(["mean", "median"]), "attacks": [{"kind": "random", "count": rng.randint(0, 2)}]}


def with_late_reports(rng, scenario):
    """Distances and a high rate leave many reports in flight when their period ends."""
    if rng.random() < .3:
        scenario["network"]["latency"] = members.REGIONS
    if rng.random() < .3:
        scenario["workload"]["arrivals"] = "1000 /s"
        scenario["membership"]["every"] *= 4
        lasting = [fault | {"from": "20 ms"} for fault in scenario["faults"] if "until" not in fault]
        scenario |= {"scorer": members.NUMBERING, "faults": lasting, "stop": {"items": rng.randint(60, 200)}}
    return scenario


def draw(case):
    rng = random.Random(case)
    protocol = list(PROTOCOLS)[case % len(PROTOCOLS)]
    n, n_items, has_steps = rng.randint(5, 8), rng.randint(12, 24), rng.random() < .5
    down = rng.randrange(n) if PROTOCOLS[protocol] < n and rng.random() < .4 else None
    minimum = rng.randint(1, 4) if down is None else PROTOCOLS[protocol]
    faults = draw_faults(rng, n) if protocol != "lua" else []  # the example of a script repeats no message
    if down is not None:
        faults.append({"kind": "crash", "nodes": [down], "from": f"{rng.uniform(0, 2):.3f} s"})
    for _ in range(rng.randint(1, 4) * has_steps):
        named = rng.sample(range(n), rng.randint(minimum, n))
        faults.append(members.step(round(rng.uniform(0, LENGTH_S), rng.choice([0, 3])), rng.randrange(n),
                                   sorted(named, key=lambda node: node != down)))
    rule = {"kind": "steps"} if has_steps else draw_rule(rng, n, minimum)
    rule |= {"minimum": minimum, "members": rng.sample(range(n), rng.choice([n, rng.randint(minimum, n)]))}
    network = {"latency": {"kind": "lognormal", "median": f"{rng.choice([5, 20])} ms", "sigma": .3},
               "bandwidth": rng.choice(["unlimited", "50 Mbit/s"])}
    with_clients = ["requests", "requests" if protocol == "central" else "kv"]  # `central` orders no reads
    workload = draw_workload(rng, rng.choice(["dimweight", "readings"] + with_clients * 2 * has_steps), n_items)
    scenario = {"seed": case + 1, "validators": n, "protocol": {"kind": protocol} | SETTINGS.get(protocol, {}),
                "network": network, "membership": rule, "faults": faults, "stop": {"items": n_items}} | workload
    return scenario if has_steps else with_late_reports(rng, scenario)


def check_idle_rule(scenario):
    rule = "steps"
    if "scorer" in scenario:
        rule = {"kind": "suspend", "every": 3, "threshold": 1, "absence": True,
                "evidence": scenario["membership"].get("evidence", "decision")}
    faults = [fault for fault in scenario["faults"] if fault["kind"] != "step"]
    (plain, ruled), decisions = members.run(scenario | {"faults": faults, "sweep": {"membership": ["none", rule]}},
                                            "decisions")
    assert ruled["membership_changes"] == 0, "an idle rule changes the members"
    for kpi in ("verdict", "messages", "bytes", "latency_mean_s", "commit_mean_s", "leader_changes"):
        assert str(plain[kpi]) == str(ruled[kpi]), f"an idle rule changes {kpi} from {plain[kpi]} to {ruled[kpi]}"
    texts = [str(row | {"run": 0}) for row in decisions]
    assert texts[:len(texts) // 2] == texts[len(texts) // 2:], "an idle rule changes a decision"


def check(case, scenario):
    rule = scenario["membership"]
    of_reports = [] if rule["kind"] == "steps" else ["predictions", "transactions"]
    (row,), table, decisions, *reports = members.run(scenario, "membership", "decisions", *of_reports)
    assert row["verdict"] == "completed", row["verdict_reason"]
    assert [item["item"] for item in decisions if item["instance"] > 0] == list(range(scenario["stop"]["items"]))
    rulings = members.rulings_of(table)
    lists = [members.list_of(rows) for rows in rulings]
    assert lists[0] == rule["members"]
    assert row["membership_changes"] == sum(old != new for old, new in zip(lists, lists[1:]))
    assert row["members_min"] == min(map(len, lists))
    if reports:
        members.check_lists(rule, rulings)
        log = members.Log(scenario, decisions, *reports)
        members.check_times(log, rulings)
        members.check_facts(log, rulings)
    else:
        assert all(named in [fault.get("members") for fault in scenario["faults"]] for named in lists[1:])
    if case % 4 == 0:
        check_idle_rule(scenario)
    calm = [] if scenario["faults"] else rulings[1:]
    return {"changes": row["membership_changes"], "foreign": members.check_trace(scenario, rulings),
            "calm": len(calm), "absent": sum(any(own["absent"] for own in rows) for rows in calm)}


def main(n="1000", first="0"):
    counts = collections.Counter()
    for case in range(int(first), int(first) + int(n)):
        scenario = draw(case)
        try:
            counts.update(check(case, scenario))
        except AssertionError as failure:
            print(f"case {case}: {failure}: {json.dumps(scenario)}", flush=True)
            counts["failed"] += 1
    print(f"{counts['failed']} of {n} cases failed; the others had {counts['changes']} changes, and "
          f"{counts['foreign']} messages that reached another set")
    print(f"{counts['absent']} of {counts['calm']} reviews without faults had an absent report")
    return counts["failed"] > 0 or counts["absent"] > .01 * counts["calm"]


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
