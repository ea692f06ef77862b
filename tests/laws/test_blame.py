#!/usr/bin/env python3
"""The law of blame: the advice of a note helps. test_timers.py checks the notes that blame a timer.

Two notes give advice, which the cases follow whether the note appears or not. The advice must help in nine of ten
appearances, and appear in half of the cases where it helps. N cases are drawn for each.

- If a training ends with a higher loss than it began with, a lower `workload.rate` helps if it ends this, and costs at
  most two points of accuracy. The same holds for `aggregator: mean`. If the note advises both, the case may take both.
- Under a partition, naming `view_timeout` helps if a quarter of it lowers the mean latency by 15 %. This is three
  quarters of the 20 % from which the note appears.

Usage: test_blame.py [N [FIRST]]. $SYNOD is the program."""
import functools
import json
import math
import os
import random
import re
import subprocess
import sys
import tempfile

from studies import draw_between

LOSS_ROSE = "above that of the untrained model"


def run_points(scenario, *options):
    """Returns the means of the KPIs for each point, of which a refused scenario has none, and the notes."""
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        json.dump(scenario, file)
        file.flush()
        done = subprocess.run([os.environ["SYNOD"], "run", file.name, "-q", "-j", "1", "--json", *options],
                              capture_output=True, text=True, env=os.environ | {"COLUMNS": "999"})
    assert done.returncode in (0, 1) or (options and done.returncode == 2), f"{done.stderr}\n{json.dumps(scenario)}"
    return json.loads(done.stdout)["rows"] if done.stdout else [], done.stderr


def run(scenario, *options):
    rows, notes = run_points(scenario, *options)
    return rows[0] if rows else {}, notes


def mean(row, kpi):
    value = row.get(kpi, {}).get("mean")
    return math.nan if value is None else value


@functools.cache
def train(seed):
    """Returns the results of the next two functions, which share their runs."""
    rng = random.Random(seed)
    rate = rng.choice([.2, draw_between(rng, 2, 50)])
    scenario = {"seed": seed, "validators": rng.choice([7, 10]), "protocol": "raft",
                "aggregator": rng.choice(["krum", "krum", "multi-krum", "median", "trimmed-mean", "mean"]),
                "workload": {"kind": "fltrain", "quorum": "n", "rounds": 60, "evaluate_every": 60, "rate": rate,
                             "model": rng.choice(["logistic", "logistic", "mlp"]),
                             "shards": rng.choice(["equal", "sorted", {"kind": "dirichlet", "alpha": .1},
                                                   {"kind": "dirichlet", "alpha": 1}])}}
    usual, notes = run(scenario)
    advice = "".join(re.findall(f"{LOSS_ROSE}.*", notes))
    lowers, averages = "lower the learning rate (`workload.rate`)" in advice, "`aggregator: mean`" in advice

    @functools.cache
    def mends(with_lower_rate, with_mean):
        for divisor in (16, 4, 64) if with_lower_rate else (1,):
            changed = scenario | {"workload": scenario["workload"] | {"rate": rate / divisor}}
            other, other_notes = run(changed | {"aggregator": "mean"} if with_mean else changed)
            if LOSS_ROSE not in other_notes and mean(other, "accuracy") >= mean(usual, "accuracy") - .02:
                return True
        return False

    if not advice:
        return (scenario, False, False), (scenario, False, False)
    return ((scenario, lowers, mends(True, False) or (lowers and averages and mends(True, True))),
            (scenario, averages, mends(lowers and averages, True)))


def try_lower_rate(rng):
    """Each `try_` function returns a scenario, whether the note appears, and whether its advice helps."""
    return train(rng.randrange(10**6))[0]


def try_mean(rng):
    return train(rng.randrange(10**6))[1]


def try_partition(rng):
    n, protocol = rng.choice([4, 7]), rng.choice(["pbft", "hotstuff"])
    scenario = {"seed": rng.randrange(10**6), "replications": 2, "validators": n, "protocol": {"kind": protocol},
                "network": {"latency": f"{draw_between(rng, 5, 50)} ms"}, "stop": {"arrivals": "12 s"},
                "workload": {"kind": "requests", "clients": 4, "arrivals": "10 /s"},
                "faults": [{"kind": "partition", "groups": [rng.sample(range(n), rng.choice([1, n // 2]))],
                            "from": "2 s", "lasts": f"{draw_between(rng, .5, 6)} s"}]}
    usual, notes = run(scenario)
    hasty = run(scenario, "--set", "protocol.view_timeout=250ms")[0]
    helps = mean(hasty, "latency_mean_s") <= .85 * mean(usual, "latency_mean_s")
    return scenario, "the default `protocol.view_timeout`" in notes, helps


def advice_fails(try_case, cases):
    n_appears = n_helps = n_both = 0
    for case in cases:
        scenario, appears, helps = try_case(random.Random(case))
        n_appears, n_helps, n_both = n_appears + appears, n_helps + helps, n_both + (appears and helps)
        if appears and not helps:
            print(f"case {case}: the advice does not help: {json.dumps(scenario)}", flush=True)
    print(f"{try_case.__name__}: the advice helps in {n_both} of its {n_appears} appearances, "
          f"and appears in {n_both} of the {n_helps} cases where it helps")
    return n_both == 0 or n_both < .9 * n_appears or n_both < .5 * n_helps


def main(n="200", first="0"):
    cases = range(int(first), int(first) + int(n))
    tries = try_lower_rate, try_mean, try_partition
    failures = [advice_fails(try_case, cases) for try_case in tries]
    return any(failures)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
