#!/usr/bin/env python3
"""An attack of no size is not "detected" in silence: test_placebo.py [N [FIRST]] tries N studies (100).

Each study has three replications of a placebo, which changes reports by a millionth, and of a real attack. Wherever an
output shows a delay of detection, nine in ten placebos must get the caveat on false alarms. An attack must not get it
if over half of its false values are rejected, and under a fifth of the honest ones. SYNOD names the program."""
import json
import random
import shutil
import sys
import tempfile
from collections import Counter
from pathlib import Path

from sweeps import Program

CAVEAT = "False alarms can explain"
SCORERS = ("mad", "reputation", "learned", "isolation", "classifier")


def draw(rng):
    n = rng.randint(5, 13)
    workload = rng.choice([{"kind": "dimweight"}, {"kind": "readings", "data": "walk", "noise": 0.5}])
    scorers = SCORERS if workload["kind"] == "dimweight" else SCORERS[:2]
    attack = {"kind": "inflation", "count": rng.randint(1, (n - 1) // 3)}
    return {"seed": rng.randrange(10 ** 6), "validators": n, "protocol": "central", "replications": 3,
            "stop": {"items": rng.choice([50, 100, 200])}, "workload": workload | {"quorum": "n"},
            "scorer": {"kind": rng.choice(scorers), "threshold": rng.choice([0.1, 0.3, 0.3, 0.5])}, "attacks": [attack]}


def outputs_of(synod, kpi):
    chosen = ["r.h5", "--kpi", kpi]
    for form in [], ["--latex"]:
        yield " ".join(["show", *form]), synod("show", *chosen, *(form or ["--summary"]))
        yield " ".join(["stats", *form]), synod("stats", *chosen, *form)
    shutil.copy(synod.folder / "r.h5", synod.folder / "copy.h5")
    yield "stats of two files", synod("stats", "copy.h5", *chosen)
    if kpi == "detection_s":
        yield "stats --survival", synod("stats", *chosen, "--survival")
    for kind in "cost", "box":
        synod("plot", *chosen, "--kind", kind, "-o", "f.svg")
        yield kind, " ".join(line.split("'")[1] for line in synod.read("f.gp").splitlines() if "grey_note" in line
                             and line.startswith("set label"))


def try_case(case, folder, shown, marked):
    """Counts the placebo's outputs, and returns whether the real attack keeps the law."""
    rng = random.Random(case)
    scenario, kpi = draw(rng), rng.choice(["detection_s", "detection_items"])
    options = ["--kpi", kpi, "--kpi", "false_accept_rate", "--kpi", "honest_reject_rate", "--json"]
    is_kept = True
    for point, share in enumerate([1e-6, rng.choice([0.1, 0.5, 3])]):
        scenario["attacks"][0]["share"] = share
        synod = Program(folder / f"{case}-{point}", False)
        row, = json.loads(synod.run(scenario, [], *options))["rows"]
        if not (row.get(kpi) or {}).get("n") or row["false_accept_rate"]["mean"] == 1:  # nothing was detected
            continue
        is_clear = point == 1 and row["false_accept_rate"]["mean"] < 0.5 and row["honest_reject_rate"]["mean"] < 0.2
        for output, text in outputs_of(synod, kpi) if point == 0 or is_clear else ():
            has_caveat = CAVEAT in " ".join(text.split())
            shown[output if point == 0 else "clear"] += 1
            marked[output] += has_caveat and point == 0
            if has_caveat != (point == 0):
                print(f"case {case}, {output}: {json.dumps(scenario)}")
                is_kept &= point == 0
    return is_kept


def main(n=100, first=0):
    shown, marked = Counter(), Counter()
    with tempfile.TemporaryDirectory() as folder:
        n_doubted = sum(not try_case(case, Path(folder), shown, marked) for case in range(first, first + n))
    n_clear = shown.pop("clear", 0)
    print("Placebos with the caveat:", ", ".join(f"{marked[it]} of {shown[it]} in {it}" for it in shown) + ".")
    print(f"{n_doubted} clear attacks have it, in {n_clear} outputs.")
    return n_doubted > 0 or not shown or any(10 * marked[it] < 9 * shown[it] for it in shown)


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
