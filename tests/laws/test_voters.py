#!/usr/bin/env python3
"""The law of `voters`: all sources report, whichever validators run the protocol.

Usage: test_voters.py [N [FIRST]]. The protocols take turns.

1. With losses, faults and attacks, each decision equals a plain loop over the counted reports, and honest sources
   report the table's values. No assertion breaks, and neither does an invariant of a protocol with final commits.
2. Without faults and attacks, `quorum: n` counts all reports.
3. It counts the reports of all live sources if the first voter crashes, and the protocol tolerates that.
4. In each third case, `voters: n` gives the run of the scenario without the key.
5. Without losses, `none` is no slower than the protocol, also between regions and with a voter down. An equivocation
   makes each of its items diverge.
6. With `quorum: n`, the attack `adaptive` harms a rule with a memory as much as it does if all validators vote.
"""
import json
import math
import random
import statistics
import sys
from collections import Counter

from studies import Study, cases

# The fewest voters that go on while one is down. Chains of blocks need several honest leaders in a row.
BYZANTINE = {"pbft": 4, "tendermint": 4, "hotstuff": 4, "qbft": 4, "chained-hotstuff": 5, "jolteon": 4, "monadbft": 4,
             "streamlet": 4, "mysticeti": 4, "bullshark": 4, "tusk": 4, "simplex": 4, "minimmit": 6, "votor": 6,
             "kudzu": 4, "sailfish": 4, "mahi-mahi": 4}
FINAL = BYZANTINE | {"raft": 3}
OTHERS = {"none": {}, "central": {}, "sampled": {}, "lua": {}, "nakamoto": {"interval": "300 ms", "confirmations": 3},
          "authority": {"interval": "200 ms"}, "gasper": {"interval": "100 ms", "slots": 4}}
PROTOCOLS = [*FINAL, *OTHERS]
RULES = {"mean": statistics.fmean, "median": statistics.median}
LIES = [{"kind": "targeted", "offset": 50}, {"kind": "sign-flip"}, {"kind": "random"}, {"kind": "alie"}]
N_ITEMS = 8
REGIONS = ["use1", "usw2", "euw1", "euc1", "apne1", "sae1"]
# This scorer accepts less with each item, so an attacker that probes an empty memory goes too far.
TIGHTENING = """function score(x, sd, context)
  local median, scores, memory = builtin('median', x), {}, context.memory
  memory.n = (memory.n or 0) + 1
  for i = 1, #x do scores[i] = math.abs(x[i] - median) < 10 + 40 / memory.n and 1 or 0 end
  return scores
end"""


def draw_faults(rng, n, k):
    faults = []
    for _ in range(rng.randint(1, 3)):
        begin_s = rng.uniform(0, 2)
        some = rng.sample(range(rng.choice([k, n])), rng.randint(1, k // 2))
        fault = rng.choice([{"kind": "crash", "nodes": some}, {"kind": "pause", "nodes": some},
                            {"kind": "partition", "groups": [some]},
                            {"kind": "loss", "probability": rng.choice([.05, .3]), "among": "all"}])
        faults.append(fault | {"from": f"{begin_s:.3f} s", "until": f"{begin_s + rng.uniform(.05, 2):.3f} s"})
    return faults


def draw(case):
    """A calm scenario, the keys that disturb it, and its table."""
    rng = random.Random(case)
    protocol = PROTOCOLS[case % len(PROTOCOLS)]
    k = rng.randint(FINAL.get(protocol, 2), 7)
    n = rng.randint(k + 1, 20)
    workload = {"kind": "readings", "data": "t.csv", "quorum": "n", "arrivals": "4 /s"}
    calm = {"seed": case, "voters": k, "protocol": {"kind": protocol} | OTHERS.get(protocol, {}), "workload": workload,
            "aggregator": rng.choice(list(RULES)), "record": ["decisions", "predictions"], "stop": {"items": N_ITEMS},
            "network": {"latency": {"kind": "lognormal", "median": f"{rng.choice([5, 20])} ms", "sigma": .25}}}
    attacks = [rng.choice(LIES) | {"fraction": rng.choice([.15, .3])}] * rng.randint(0, 1)
    if protocol in BYZANTINE and rng.random() < .5:
        attacks.append({"kind": rng.choice(["silent", "censor", "replay", "equivocate"]), "count": 1})
        attacks[-1] |= {"of": rng.sample(range(n), 2)} if attacks[-1]["kind"] == "censor" else {}
    trouble = {"attacks": attacks, "workload": workload | {"quorum": rng.choice(["n", "auto"])},
               "faults": draw_faults(rng, n, k) if protocol != "lua" else []}  # this script repeats no message
    if protocol in FINAL and protocol != "monadbft" and rng.random() < .25:
        trouble["membership"] = {"kind": "best", "size": k, "minimum": k, "every": 2}
    return calm, trouble, [[round(rng.gauss(100, 5), 3) for _ in range(n)] for _ in range(N_ITEMS)]


def run(scenario, rows):
    return Study(scenario, {"t.csv": [[f"s{i}" for i in range(len(rows[0]))], *rows], "tighten.lua": [[TIGHTENING]]})


def outcome_of(scenario, rows):
    return run(scenario, rows).table()[0]


def counted_sources(scenario, rows):
    """Checks each decision, and returns the sources that each decided item counts."""
    study = run(scenario, rows)
    (outcome,), reports, counted = study.table(), study.table("predictions"), {}
    if scenario["protocol"]["kind"] in FINAL:
        assert outcome["verdict"] in ("completed", "stalled"), outcome["verdict_reason"]
    for report in reports:
        assert report["attacked"] or report["sent"] == rows[int(report["item"])][int(report["node"])], report
    for decision in study.table("decisions"):
        own = {int(report["node"]): report["sent"] for report in reports
               if report["item"] == decision["item"] and report["accepted"] == 1 and not report["late"]}
        if math.isfinite(decision["value"]):
            assert decision["predictions"] == len(own), decision
            assert math.isclose(decision["value"], RULES[scenario["aggregator"]](own.values()), abs_tol=1e-9), decision
            counted[decision["item"]] = set(own)
    return counted


def check_all_count(scenario, rows, sources):
    counted = counted_sources(scenario, rows)
    lost = {item: sources - counted.get(item, set()) for item in range(N_ITEMS)}
    assert not any(lost.values()), f"items lose the reports {lost} with the faults {scenario.get('faults')}"


def check_baseline(rng, calm, rows):
    """The delays are constant, so that both runs have the same ones."""
    n, k = len(rows[0]), calm["voters"]
    regions = {"kind": "regions", "place": rng.sample(REGIONS, 3)}
    scenario = calm | {"network": {"latency": rng.choice(["20 ms", regions])}}
    if rng.random() < .5:
        scenario |= {"faults": [{"kind": "crash", "nodes": [rng.randrange(1, k)]}],
                     "workload": calm["workload"] | {"quorum": n - 1}}
    with_protocol, without = outcome_of(scenario, rows), outcome_of(scenario | {"protocol": "none"}, rows)
    assert without["decided"] == N_ITEMS, f"`none` decides {without['decided']} items in {json.dumps(scenario)}"
    assert not without["latency_mean_s"] > with_protocol["latency_mean_s"], f"`none` is slower: {json.dumps(scenario)}"
    lie = {"kind": "targeted", "offset": 50, "nodes": [n - 1], "heard_by": "half"}
    split = outcome_of(scenario | {"protocol": "none", "aggregator": "mean", "attacks": [lie]}, rows)
    assert "faults" in scenario or split["divergence"] == 1, f"only {split['divergence']} of the items diverge"


def check_adaptive(rng, calm, rows):
    """The items are far apart, so that they close in their order under any protocol."""
    n, k = len(rows[0]), calm["voters"]
    attack = {"kind": "adaptive", "search": "quick", "nodes": rng.sample(range(k, n), min(n - k, max(n // 4, 1)))}
    workload = calm["workload"] | {"arrivals": {"kind": "regular", "rate": "0.5 /s"}}
    scenario = calm | {"aggregator": "mean", "attacks": [attack], "workload": workload,
                       "scorer": rng.choice(["tighten.lua", "learned", {"kind": "reputation", "half_life": 2}])}
    if calm["seed"] % 20 == 2:  # an attacker replays 256 items on a copy of the memory, which hides a stale one
        scenario, rows = scenario | {"scorer": "tighten.lua", "stop": {"items": 75 * N_ITEMS}, "record": []}, 75 * rows
    few, everybody = outcome_of(scenario, rows), outcome_of(scenario | {"voters": "n", "protocol": "central"}, rows)
    for kpi in "shift", "false_accept_rate":
        assert str(few[kpi]) == str(everybody[kpi]), f"{kpi} {few[kpi]}, not {everybody[kpi]}: {json.dumps(scenario)}"


def check(case, calm, trouble, rows):
    everybody = set(range(len(rows[0])))
    n_decisions = len(counted_sources(calm | trouble, rows))
    if calm["protocol"]["kind"] in FINAL:
        check_all_count(calm, rows, everybody)
        crash = {"kind": "crash", "nodes": [0], "from": f"{random.Random(case).randint(0, 1500)} ms"}
        check_all_count(calm | {"faults": [crash]}, rows, everybody - {0})
        check_adaptive(random.Random(case), calm, rows)
    check_baseline(random.Random(case), calm, rows)
    if case % 3 == 0:
        plain = {key: value for key, value in (calm | trouble).items() if key not in ("voters", "membership")}
        (old,), (new,) = run(plain, rows).table(), run(plain | {"voters": "n"}, rows).table()
        changed = [key for key in old if str(old[key]) != str(new[key])]
        assert not changed, f"`voters: n` changes {changed}"
    return n_decisions


if __name__ == "__main__":
    counts = Counter()
    for case in cases(300):
        calm, trouble, rows = draw(case)
        try:
            counts["decisions"] += check(case, calm, trouble, rows)
        except AssertionError as failure:
            print(f"case {case}: {failure}: {json.dumps(calm | trouble)}", flush=True)
            counts["failed"] += 1
    print(f"{counts['failed']} of {len(cases(300))} cases failed; the others had {counts['decisions']} decisions")
    sys.exit(int(counts["failed"] > 0 or counts["decisions"] == 0))
