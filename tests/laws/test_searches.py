#!/usr/bin/env python3
"""A search reports only values that ran, in whole nodes: test_searches.py [CASES [FIRST]]

The runs count their attackers and gradients themselves. A median fails once half of the validators attack."""
import csv
import json
import math
import random
import re
import sys

from studies import Study


def draw(rng, key):
    n = rng.randint(4, 24)
    scenario = {"validators": n, "protocol": "none", "workload": {"kind": "readings", "quorum": "n"},
                "aggregator": "median", "stop": {"items": 5}, "replications": rng.choice([1, 3]),
                "attacks": [{"kind": "targeted", "offset": 900}],
                "search": {"largest": key, "while": "corruption_rate < 5 %"}}
    values = {"from": round(rng.uniform(0.01, 0.2), 3), "to": round(rng.uniform(0.7, 0.95), 3)}
    if key == "attacks.0.count":
        values = {"from": 0, "to": n - 1}
    elif key == "validators":
        scenario["attacks"][0]["count"] = n // 3
        scenario["search"] = {"smallest": key, "while": "corruption_rate < 5 %"}
        values = {"from": n // 3 + 1, "to": 40}
    elif key == "workload.quorum_share":
        scenario = {"validators": n, "protocol": "central", "aggregator": "mean", "record": ["rounds"],
                    "workload": {"kind": "fltrain", "rounds": 1, "population": 60, "cohort": rng.randint(5, 12)},
                    "search": {"largest": key, "while": "completed"}}
    elif rng.random() < 0.3:
        scenario["aggregator"] = "mean"
        values["from"] = 0.001
    elif rng.random() < 0.3:  # a single attack needs no list
        scenario["attacks"] = scenario["attacks"][0]
        scenario["search"]["largest"] = key = "attacks.fraction"
    return {**scenario, "seed": rng.randrange(1000), "sweep": {key: values}}


def values_that_ran(study, key):
    if key == "workload.quorum_share":
        return {row["gradients"] / study.scenario["workload"]["cohort"] for row in study.table("rounds")}
    if key == "validators":
        return {row[key] for row in study.table()}
    whole = study.scenario["validators"] if key.endswith("fraction") else 1
    return {row["attackers"] / whole for row in study.table()}


def reported(study):
    """Each number of the searched key, by its place. All replications of these scenarios have the same limit."""
    row = next(csv.DictReader(study.call("stats", "s.h5", "--csv").splitlines()))
    yield from ((name, row[name]) for name in ("limit", "lowest", "highest", "fails_at"))
    for each in json.loads(study.call("stats", "s.h5", "--json"))["limits"][0]["replications"]:
        yield "--json", each["limit"]
    text = study.call("stats", "s.h5") + study.call("run", "s.yaml", "-q")
    yield from (("the table", v) for v in re.findall(r"(?:^ *\d+  +(?:>= )?|holds at )([\d.]+)", text, re.MULTILINE))
    yield from (("--words", v) for v in re.findall(r"(?:was|from|to) ([\d.]+)", study.call("stats", "s.h5", "--words")))
    study.call("plot", "s.h5", "--kind", "limit", "-o", "f.svg")
    yield from (("the figure", row.split()[0]) for row in re.findall(r"(?m)^\d.*", (study.path / "f.dat").read_text()))


def check(case):
    key = ["attacks.0.fraction", "workload.quorum_share", "attacks.0.fraction", "attacks.0.count", "attacks.0.fraction",
           "validators"][case % 6]
    scenario = draw(random.Random(case), key)
    study = Study(scenario)
    ran = values_that_ran(study, key)
    numbers = [(place, float(text)) for place, text in reported(study) if text not in (None, "", "NaN")]
    assert {place for place, _ in numbers} >= {"the table", "--words", "the figure"}, numbers
    for place, value in numbers:
        assert any(math.isclose(value, own, rel_tol=5e-3) for own in ran), \
            f"case {case}: {place} has {value}, but {sorted(ran)} ran: {json.dumps(scenario)}"
    if key == "attacks.0.fraction":
        n, found = scenario["validators"], dict(numbers)
        most = (n - 1) // 2 if scenario["aggregator"] == "median" else 0
        assert [round(found[name] * n, 6) for name in ("limit", "fails_at")] == [most, most + 1], f"case {case}"
    return len(numbers)


if __name__ == "__main__":
    n_cases, first = (list(map(int, sys.argv[1:])) + [400, 0][len(sys.argv) - 1:])[:2]
    print(sum(check(number) for number in range(first, first + n_cases)), "reported values ran")
