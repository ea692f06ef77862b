#!/usr/bin/env python3
"""The law of the worst case, for any attack on values, scorer, aggregator, quorum and protocol.

Usage: test_worst_case.py [N [FIRST]]. $SYNOD is the program. Each scenario runs without and with `kpi.worst`.

1. The key changes no other KPI, no table, and nothing that a script prints.
2. No item's worst error is below its measured one, and the KPIs are the means of the items.
3. For a monotone aggregator without a scorer, the worst error is that of the formulas below.
4. A rule that ignores the values has its measured error as the worst one. It reads all else that a rule can know, so
   this holds only if tried decisions have the senders, the order, the memory and the random numbers of the real one.
5. A run in which some report did not count is never exact, also with `pick-reports` and slow validators.
6. With `quorum: n`, no other attack on the same attackers' values causes more than an exact worst error.
7. The formulas below give the stored worst error for the stored worst values.
"""
import collections
import json
import math
import os
import random
import statistics
import subprocess
import sys
import tempfile

import h5py

MONOTONE = ["mean", "median", "trimmed-mean", "midpoint", "weighted-median"]
AGGREGATORS = ["weighted-mean", "krum", "multi-krum", "bulyan", "geometric-median", "centered-clipping", "majority",
               "inverse-variance", "mean-around-median", "weighted-majority", "mda", "dnc", "caf", "monna", "select",
               "chainlink", "pyth", "allora", "crh", "picky.lua", {"kind": "median", "before": "nnm"},
               {"kind": "mean", "before": "arc"}, {"kind": "median", "before": "bucketing"}]
VOTES = ["majority", "weighted-majority", "crh", {"kind": "majority", "ties": "random"},
         {"kind": "majority", "ties": "undecided"}]
SCORERS = ["mad", "z-score", "iqr", {"kind": "isolation", "trees": 4}, "classifier", "reputation", "combined",
           "wary.lua"]
ATTACKS = ["honest", "random", "targeted", "sign-flip", "inflation", "inner-product", "fang", "alie", "min-max",
           "min-sum", "mimic", "free-rider", "random-within", "not-a-number", "sybil",
           {"kind": "adaptive", "search": "quick"}]
PROTOCOLS = ["none", "central", "raft", "pbft", "streamlet", "tendermint", "qbft", "hotstuff", "chained-hotstuff",
             "jolteon", "monadbft", "mysticeti", "bullshark", "tusk", "nakamoto", "authority", "sampled", "simplex",
             "eventual"]
TABLES = ["decisions", "predictions", "validators", "transactions", "series", "roc"]
NEW_KPIS = ["mae_worst", "corruption_rate_worst", "worst_exact", "worst_unbounded", "worst_partial", "worst_history"]
FORMS = ["monotone", "deaf", "monotone", "any", "any", "classes", "monotone", "textbook"]
RIVALS = [{"kind": "sign-flip", "factor": 1000}, {"kind": "inflation"}, {"kind": "adaptive", "search": "quick"}]
MAD_EDGE = 1.4826 * 2 * math.sqrt(7 / 3)  # in MADs; the score 1 / (1 + (z / 2)^2) is 0.3 there
SCRIPTS = {
    "deaf.lua": """function aggregate(predictions, faulty, scores, context)
        local memory, sum = context.memory, context.age + context.time + #context.audits + #context.rejected + faulty
        for _, report in ipairs(context.reports) do
            sum = sum + (report.sender + 1) * report.stake * (report.sd or 1)
        end
        memory.past = (memory.past or 0) / 2 + context.item + math.random()
        print(context.item)
        return sum + memory.past
    end""",
    "picky.lua": """function aggregate(predictions, faulty, scores, context)
        table.sort(predictions)
        local middle = predictions[#predictions // 2 + 1]
        if predictions[#predictions] > 1e9 then error("too large") end
        context.memory.last = (middle + (context.memory.last or middle)) / 2
        print(middle)
        return context.memory.last + math.random()
    end""",
    "wary.lua": """function score(predictions, confidence, context)
        local scores, last = {}, context.memory.last or predictions[1]
        for i, value in ipairs(predictions) do scores[i] = 1 / (1 + math.abs(value - last) / 50) end
        context.memory.last = builtin("median", predictions)
        return scores
    end"""}
COUNTS = collections.Counter()


def some(rng, options, chance=0.3):
    return {key: value for key, value in options.items() if rng.random() < chance}


def write_table(rng, n, has_classes):
    with open("data.csv", "w") as file:
        print("truth", *(f"s{i}" for i in range(n)), sep=",", file=file)
        offset, spread = rng.choice([0, 20, -3e4]), rng.choice([0, 1e-3, 1, 1, 8])
        for item in range(4):
            if has_classes:
                row = ["abc"[item % 3]] + [rng.choice(["abc"[item % 3], rng.choice("abc")]) for _ in range(n)]
            else:
                row = [offset + item] + [round(offset + item + rng.gauss(0, spread), 4) for _ in range(n)]
                if item == 1:  # coarse readings, of which two are equal
                    row = [round(value) for value in row[:-1] + row[-2:-1]]
            print(*row, sep=",", file=file)


def draw(case):
    rng = random.Random(case)
    n, form = rng.randint(4, 11), FORMS[case % len(FORMS)]
    workload = {"kind": "readings", "data": "data.csv", "classes": form == "classes"}
    attacks = ["honest", "random", "targeted", "runner-up"] if form == "classes" else ATTACKS
    write_table(rng, n, form == "classes")
    if form != "classes" and rng.random() < 0.4:
        workload, attacks = {"kind": "dimweight"}, attacks + ["gradient", "pgd", "poisoning"]
    attack = rng.choice(attacks)
    attack = {**(attack if isinstance(attack, dict) else {"kind": attack}),
              "count": rng.choice([1, 1, 2, 2, 3, n // 2])}
    if form == "deaf":
        attack["count"] = min(attack["count"], 2)  # each attacker costs thousands of calls of the script
    workload.update(quorum=rng.choice(["n", "n", "auto", n - 1]), **some(rng, {"reports": "sealed"}, 0.1))
    if attack["kind"] == "sybil":
        workload.update(identities="open", quorum="auto")
    scenario = {"seed": case, "validators": n, "protocol": rng.choice(PROTOCOLS), "workload": workload,
                "network": {"latency": {"kind": "lognormal", "median": "20 ms", "sigma": 0.5}},
                "record": TABLES, "stop": {"items": 3},
                "attacks": [{**attack, **some(rng, {"heard_by": "half"}, 0.1)}],
                **some(rng, {"stakes": [rng.randint(1, 4) for _ in range(n)], "audit": {"share": 0.5, "delay": "1 ms"},
                             "faults": [{"kind": "crash", "nodes": [rng.randrange(n)],
                                         "from": f"{rng.randint(10, 150)} ms"}]})}
    if workload["quorum"] != "n" and rng.random() < 0.5:
        scenario["protocol"] = rng.choice(["pbft", "raft"])
        scenario["attacks"].append({"kind": "pick-reports", "nodes": [0]})
    if rng.random() < 0.3:
        scenario["node"] = {"send": "1 ms"}
        scenario.setdefault("faults", []).append({"kind": "slow-node", "nodes": rng.sample(range(n), 2), "factor": 10})
    if form == "textbook":
        scenario.update(rng.choice([{"aggregator": {"kind": "krum", "faulty": 1}},
                                    {"aggregator": {"kind": "mean-around-median", "faulty": (n - 1) // 3}},
                                    {"aggregator": {"kind": rng.choice(["mean", "median"])}, "scorer": "mad"}]))
    elif form == "monotone":
        scenario["aggregator"] = {"kind": rng.choice(MONOTONE)}
        if scenario["aggregator"]["kind"] in ("trimmed-mean", "midpoint"):
            scenario["aggregator"]["faulty"] = rng.randint(0, (n - 1) // 3)
    elif form == "deaf":
        scenario["aggregator"] = "deaf.lua"
    else:
        scenario["aggregator"] = rng.choice(VOTES if form == "classes" else AGGREGATORS + MONOTONE)
        scenario.update(some(rng, {"scorer": rng.choice(SCORERS)}, 0.6))
    return form, scenario


def read_rows(table):
    """NaN becomes None, so that equal rows compare as equal."""
    return [{name: None if value != value else value for name, value in zip(table.dtype.names, row)}
            for row in table[()].tolist()]


def run(scenario):
    """Returns the tables, the printed lines and the status; None if the scenario is refused."""
    with open("s.yaml", "w") as file:
        json.dump(scenario, file)
    done = subprocess.run([os.environ["SYNOD"], "run", "s.yaml", "-q", "-j1", "--force", "--no-table", "-o", "s.h5"],
                          capture_output=True, text=True, check=False)
    if done.returncode == 2:
        assert "unknown" not in done.stderr, done.stderr
        return None
    assert done.returncode in (0, 1), done.stderr
    with h5py.File("s.h5") as file:
        tables = {name: read_rows(file[name]) for name in ["runs"] + TABLES}
    return tables, [line for line in done.stderr.splitlines() if line.startswith(tuple(SCRIPTS))], done.returncode


def number(value):
    return math.nan if value is None else value


def decide(rule, reports):
    """The textbook formula for pairs of a value and a stake. Values may be infinite."""
    reports = sorted(reports)
    values, cut = [value for value, _ in reports], rule.get("faulty", 0)
    total = sum(stake for _, stake in reports)
    if rule["kind"] == "weighted-median" and total > 0:
        low = min(value for value in values if 2 * sum(stake for other, stake in reports if other <= value) >= total)
        high = max(value for value in values if 2 * sum(stake for other, stake in reports if other >= value) >= total)
        return (low + high) / 2
    if rule["kind"].endswith("median"):
        cut = (len(values) - 1) // 2
    kept = values[cut:len(values) - cut]
    return (kept[0] + kept[-1]) / 2 if rule["kind"] == "midpoint" else sum(kept) / len(kept)


def formula(scenario, tables, item):
    n = scenario["validators"]
    stakes = scenario.get("stakes", [1] * n)
    attacks = {row["node"]: row["byzantine"] == 1 for row in tables["validators"]}
    counted = [(row["node"], row["sent"]) for row in tables["predictions"]
               if row["item"] == item["item"] and row["accepted"] == 1]

    def error(far):
        reports = [(far, 0) if node >= n else (far if attacks[node] else sent, stakes[node]) for node, sent in counted]
        return abs(decide(scenario["aggregator"], reports) - item["truth"])

    return max(error(-math.inf), error(math.inf))


def decisions(scenario, reports):
    """All decisions that the textbook allows for pairs of a value and a stake, however it breaks ties."""
    rule, values = scenario["aggregator"], sorted(value for value, _ in reports)
    middle, n_kept = statistics.median(values), len(values) - rule.get("faulty", 0)
    if "scorer" in scenario:
        edge = MAD_EDGE * statistics.median(abs(value - middle) for value in values)
        return [decide(rule, [report for report in reports if abs(report[0] - middle) <= edge * rounding])
                for rounding in (1 - 1e-9, 1 + 1e-9)]
    if rule["kind"] == "krum":
        costs = [(sum(sorted((a - b) * (a - b) for b in values)[:n_kept - 1]), a) for a in values]
    elif rule["kind"] == "mean-around-median":
        windows = [values[i:i + n_kept] for i in range(rule["faulty"] + 1)]
        costs = [(max(abs(value - middle) for value in window), sum(window) / n_kept) for window in windows]
    else:
        return [decide(rule, reports)]
    return [decision for cost, decision in costs if cost <= min(costs)[0] * (1 + 1e-9)]


def replay(scenario, tables, item, worst):
    n, reports = scenario["validators"], []
    for row in tables["predictions"]:
        if row["item"] == item["item"] and row["score"] is not None:
            attacks = row["node"] >= n or tables["validators"][row["node"]]["byzantine"] == 1
            assert attacks == (row["worst_value"] is not None), row
            stake = scenario.get("stakes", [1] * n)[row["node"]] if row["node"] < n else 0
            reports.append((row["worst_value" if attacks else "sent"], stake))
    errors = [abs(decision - item["truth"]) for decision in decisions(scenario, reports)]
    assert any(error > 1e9 if worst == math.inf else math.isclose(error, worst, rel_tol=1e-9, abs_tol=1e-10)
               for error in errors), f"{reports} give {errors}, and not {worst}"
    COUNTS["items replayed"] += 1


def check_exactness(form, scenario, tables, errors, kpis):
    counted = collections.Counter(row["item"] for row in tables["predictions"] if row["score"] is not None)
    attack = scenario["attacks"][0]
    if sum(counted.values()) < len(tables["predictions"]):
        assert (kpis["worst_exact"], kpis["worst_partial"]) == (0, 1), "exact, although a report did not count"
        COUNTS["partial runs"] += 1
    elif scenario["workload"]["quorum"] == "auto" and scenario["validators"] > 3:
        pass  # A leader could outwait the grace period, which tests/runs/predictions/test_grace.c covers.
    elif form == "monotone" and set(counted.values()) == {scenario["validators"]} and attack["kind"] != "sybil":
        assert kpis["worst_exact"] == 1, "not exact, although all reports counted"
        if scenario["workload"]["quorum"] == "n" and "faults" not in scenario:
            rival = {**RIVALS[scenario["seed"] % len(RIVALS)], "count": attack["count"]}
            for item, worst in zip(run({**scenario, "attacks": [attack, rival]})[0]["decisions"], errors):
                assert not abs(number(item["value"]) - item["truth"]) > worst + 1e-9, f"{rival} beats {worst}"
            COUNTS["exact runs attacked"] += 1


def check_items(form, scenario, tables, errors, kpis):
    judged = []
    for item, worst in zip(tables["decisions"], errors):
        measured = abs(number(item["value"]) - number(item["truth"]))
        assert math.isnan(worst) == math.isnan(measured), f"item {item['item']} has the worst error {worst}"
        if math.isnan(worst):
            continue
        judged.append(worst)
        assert worst >= (measured > 0 if form == "classes" else measured), f"item {item['item']}: {worst} < {measured}"
        if form in ("monotone", "deaf"):
            wanted = measured if form == "deaf" else formula(scenario, tables, item)
            assert math.isclose(worst, wanted, rel_tol=1e-9, abs_tol=1e-10), f"{worst} is not {wanted}"
        if form in ("monotone", "textbook"):
            replay(scenario, tables, item, worst)
    if judged:
        mean = kpis["corruption_rate_worst" if form == "classes" else "mae_worst"]
        assert math.isclose(mean, sum(judged) / len(judged)), f"the mean of {judged} is not {mean}"
        assert kpis["corruption_rate_worst"] >= tables["runs"][0]["corruption_rate"]
        assert kpis["worst_unbounded"] == (math.inf in judged)
        check_exactness(form, scenario, tables, errors, kpis)
    return len(judged)


def check(form, scenario):
    """Returns the number of judged items; None if synod refuses the scenario without the key."""
    plain = run(scenario)
    if plain is None:
        return None
    worst = run({**scenario, "kpi": {"worst": "on"}})
    assert worst is not None, "the key is refused"
    tables = worst[0]
    kpis = {name: number(tables["runs"][0].pop(name)) for name in NEW_KPIS}
    errors = [number(item.pop("worst_error")) for item in tables["decisions"]]
    predictions = [dict(row) for row in tables["predictions"]]
    for row in tables["predictions"]:
        del row["worst_value"]
    changed = [name for name in tables if tables[name] != plain[0][name]]
    assert worst == plain, f"the key changes {changed or 'the printed lines or the status'}"
    return check_items(form, scenario, {**tables, "predictions": predictions}, errors, kpis)


def main():
    n_cases = int(sys.argv[1]) if len(sys.argv) > 1 else 1000
    case = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    for name, text in SCRIPTS.items():
        with open(name, "w") as file:
            file.write(text)
    n_items, n_refused, n_broken = collections.Counter(), 0, 0
    for _ in range(n_cases):
        n_judged = None
        while n_judged is None:
            form, scenario = draw(case)
            try:
                n_judged = check(form, scenario)
            except AssertionError as error:
                print(f"case {case}: {error}\n{json.dumps(scenario)}", flush=True)
                n_judged, n_broken = 0, n_broken + 1
            n_refused += n_judged is None
            case += 1
        n_items[form] += n_judged
    if n_broken > 0:
        sys.exit(f"{n_broken} of {n_cases} scenarios break the law of the worst case.")
    assert sum(n_items.values()) > 2 * n_cases, n_items
    print(f"All {n_cases} scenarios keep the law of the worst case, and {n_refused} more have parts that do not fit.")
    print("Judged items:", ", ".join(f"{n} {form}" for form, n in sorted(n_items.items())))
    print("Checked:", ", ".join(f"{n} {what}" for what, n in sorted(COUNTS.items())))


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        main()
