#!/usr/bin/env python3
"""The laws of the KPIs of detection: test_detection.py [N [FIRST]]

1. `honest_reject_rate`, precision, recall and F1 are those of scikit-learn on the recorded reports, without the
   unchanged reports of senders whose attack is in force. The scenario alone tells when it is.
2. If three groups attack in turn, a scorer that bans for ever has a lower F1 than `mad`.
"""
import math
import random
import sys
from statistics import fmean

from studies import Study, cases

try:
    from sklearn.metrics import precision_recall_fscore_support
except ImportError:
    print("NOT TRIED, for want of scikit-learn")
    sys.exit(77)

KPIS = "honest_reject_rate", "detection_precision", "detection_recall", "detection_f1"
LIES = [{"kind": "targeted"}, {"kind": "targeted", "threshold": 3, "factor": 1.1}, {"kind": "random"},
        {"kind": "gradient", "epsilon": 0.02}, {"kind": "targeted", "heard_by": "half"}, {"kind": "not-a-number"},
        {"kind": "honest"}]
BAN = """function score(predictions, sd, context)
    local median, scores = builtin("median", predictions), {}
    for i, report in ipairs(context.reports) do
        if math.abs(predictions[i] - median) > 0.5 * median then context.memory[report.sender] = true end
        scores[i] = context.memory[report.sender] and 0 or 1
    end
    return scores
end"""


def is_in_force(attack, node, time):
    start, end, ramp = (float(attack.get(key, usual).split()[0])
                        for key, usual in [("from", "0"), ("until", "inf"), ("ramp", "0")])
    share = min(1, (time - start) / ramp) if ramp else 1
    return start <= time < end and node in sorted(attack["nodes"])[:math.floor(share * len(attack["nodes"]) + 0.5)]


def reports_of_items(rng):
    n = rng.randint(5, 10)
    attacks = []
    for _ in range(rng.randint(1, 3)):
        start = rng.choice([0, rng.randint(1, 20) / 10])
        attack = {**rng.choice(LIES), "nodes": rng.sample(range(n), rng.choice([1, 2, 3, 3, n])), "from": f"{start} s"}
        attacks.append(attack | rng.choice([{}, {"until": f"{start + 0.75} s"}, {"ramp": "1.5 s"}]))
    study = Study({"seed": rng.randrange(1000), "validators": n, "protocol": rng.choice(["raft", "pbft"]),
                   "workload": {"kind": "dimweight", "quorum": rng.choice(["n", "auto"]), "arrivals": "10 /s"},
                   "predictor": {"kind": "linear", "train": 100}, "attacks": attacks, "stop": {"items": 40},
                   "scorer": rng.choice(["mad", "reputation", "classifier", "learned", "z-score"]),
                   "record": ["predictions", "decisions"]})
    arrived = {row["item"]: row["arrived_s"] for row in study.table("decisions")}
    is_refused = math.isnan  # a report without a number is rejected before it is scored
    return study, [(row, any(is_in_force(attack, row["node"], arrived[row["item"]]) for attack in attacks))
                   for row in study.table("predictions") if not math.isnan(row["score"]) or is_refused(row["sent"])]


def reports_of_training(rng):
    """A factor of 1 changes no gradient. With a full quorum, each gradient is scored in the round that made it."""
    first, nodes = rng.randint(0, 4), rng.sample(range(7), 3)
    attacks = [{"kind": "sign-flip", "nodes": nodes[:1], "from_round": first, "until_round": first + 4},
               {"kind": "targeted", "factor": 1, "nodes": nodes[1:], "from_round": first + 2, "until_round": first + 5}]
    study = Study({"seed": rng.randrange(1000), "validators": 7, "protocol": "raft", "attacks": attacks,
                   "workload": {"kind": "fltrain", "data": "synthetic", "rows": 200, "rounds": 10, "quorum": "n"},
                   "scorer": {"kind": "mad", "threshold": 0.6}, "record": ["scores"]})
    return study, [(row, any(row["node"] in attack["nodes"] and
                             attack["from_round"] <= row["round"] < attack["until_round"] for attack in attacks))
                   for row in study.table("scores")]


def try_case(case):
    """Returns the number of unchanged reports that were left out."""
    study, reports = (reports_of_training if case % 4 == 3 else reports_of_items)(random.Random(case))
    kept = [row for row, in_force in reports if row["attacked"] or not in_force]
    is_false, is_rejected = [row["attacked"] == 1 for row in kept], [row["accepted"] == 0 for row in kept]
    honest = [rejected for false, rejected in zip(is_false, is_rejected) if not false]
    precision = recall = f1 = math.nan
    if any(is_false):
        precision, recall, f1, _ = precision_recall_fscore_support(
            is_false, is_rejected, average="binary", zero_division=0)
    wanted = [fmean(honest) if honest else math.nan, precision if honest and any(is_rejected) else math.nan, recall,
              f1 if honest else math.nan]
    (run,) = study.table()
    for kpi, value in zip(KPIS, wanted):
        assert math.isclose(run[kpi], value, abs_tol=1e-12) or (math.isnan(run[kpi]) and math.isnan(value)), \
            f"case {case}: {kpi} is {run[kpi]} instead of {value}: {study.scenario}"
    return len(reports) - len(kept)


def try_ban():
    turns = [{"kind": "random", "nodes": [3 * k + 1, 3 * k + 2, 3 * k + 3], "from": f"{2 + 4 * k} s", "lasts": "2 s"}
             for k in range(3)]
    study = Study({"validators": 10, "protocol": "raft", "attacks": turns, "stop": {"time": "20 s"}, "replications": 6,
                   "workload": {"kind": "dimweight", "quorum": "n", "arrivals": "5 /s"},
                   "sweep": {"scorer": ["ban.lua", "mad"]}}, {"ban.lua": [[BAN]]})
    sides = {"where": ["scorer=ban.lua"], "than": ["scorer=mad"]}
    results = study.results([{"that": "detection_f1 lower", **sides}, {"that": "detection_precision lower", **sides},
                             {"that": "honest_reject_rate higher", **sides}])
    assert results == ["supported"] * 3, results


if __name__ == "__main__":
    n_left_out = sum(map(try_case, cases(400)))
    try_ban()
    print(f"{len(cases(400))} runs have the KPIs of scikit-learn, without {n_left_out} unchanged reports of attackers.")
    sys.exit(int(n_left_out == 0))
