#!/usr/bin/env python3
"""The law of the plain loop: test_plain_loop.py [N [FIRST]]

A scorer or aggregator in Python gives the scores and values of one pass over the recorded reports, wherever it keeps
its state, and whichever calls synod makes that decide nothing. If replicas may differ in their reports or in the order
of the items, a note may stand for this equality. The first numbers also draw cases of own_rules.py, on own KPIs and
features. SYNOD_PACKAGE names the folder with another release's package.
"""
import itertools
import os
import random
import sys
import tempfile
import warnings
from pathlib import Path

from studies import cases

try:
    import cloudpickle  # noqa: F401
    import numpy
    import pandas
except ImportError:
    print("NOT TRIED, for want of pandas or cloudpickle")
    sys.exit(77)

sys.path.insert(0, os.environ.get("SYNOD_PACKAGE", str(Path(__file__).resolve().parents[2] / "python")))
import own_rules  # noqa: E402
import synod  # noqa: E402

N_SENSORS, N_ITEMS = 4, 12
# Each is the body of `step(state, x, senders)`. The state begins as an empty dict.
STEPS = {
    "scorer": [
        "trust = state.setdefault('trust', numpy.zeros(4))\n"
        " trust[senders] += numpy.exp(-abs(x - numpy.median(x, axis=0))).reshape(len(x), -1).mean(axis=1)\n"
        " return 0.5 + trust[senders] / trust.max() / 2",
        "state['n'] = state.get('n', 0) + 1\n return 0.5 + (senders + state['n']) % 5 / 10",
        "seen = state.setdefault('seen', [])\n seen += list(senders)\n"
        " return [0.5 + seen.count(one) / len(seen) / 2 for one in senders]"],
    "aggregator": [
        "state['mean'] = 0.7 * state.get('mean', x.mean(axis=0)) + 0.3 * x.mean(axis=0)\n return state['mean']",
        "window = state.setdefault('window', [])\n window.append(numpy.median(x, axis=0))\n"
        " return numpy.mean(window[-3:], axis=0)",
        "weights = state.setdefault('weights', numpy.ones(4))\n"
        " weights[senders] *= 0.5 + 0.5 * (abs(x - x.mean(axis=0)).reshape(len(x), -1).mean(axis=1) < 1)\n"
        " state['n'] = state.get('n', 0) + 1\n"
        " return numpy.average(x, axis=0, weights=weights[senders]) * (1 + state['n'] / 100)"]}
HOMES = {
    "self": "class Rule:\n def __init__(self): self.state = {{}}\n"
            " def __call__(self, {0}): return step(self.state, {1})\nrule = Rule()",
    "global": "STATE = {{}}\ndef rule({0}): return step(STATE, {1})",
    "closure": "def make():\n state = {{}}\n return lambda {0}: step(state, {1})\nrule = make()",
    "memory": "def rule({0}): return step(context.memory, {1})"}
HIDDEN_CALLS = "shift", "adaptive", "deviation", "rewards"
COMBINATIONS = list(itertools.product(STEPS, HOMES, ("none", "raft", "pbft"), HIDDEN_CALLS))
random.Random(1).shuffle(COMBINATIONS)
N_CASES = 2 * len(COMBINATIONS)


def defined(case, text, is_module):
    name = f"rule{case}"
    Path(f"{name}.py").write_text(text)
    if is_module:
        sys.path_importer_cache.clear()
        return vars(__import__(name))
    names = {"__name__": "__main__"}
    exec(compile(text, os.path.abspath(f"{name}.py"), "exec"), names)
    return names


def scenario_of(case, draw, hidden, is_orderly):
    quorum = "n" if is_orderly or draw.random() < 0.5 else "auto"
    scenario = {"validators": N_SENSORS, "seed": case, "aggregator": "mean",
                "network": {"latency": {"kind": "lognormal", "median": "10 ms", "sigma": 0.4}}}
    if hidden == "rewards":
        workload = {"kind": "fltrain", "model": "linear", "data": "synthetic", "rounds": 5, "quorum": quorum}
        return {**scenario, "workload": workload, "rewards": "proportional",
                "record": ["gradients", "scores"]}
    rng = numpy.random.default_rng(case)
    truth = 20 + numpy.cumsum(rng.normal(0, 1, N_ITEMS))
    data = pandas.DataFrame(truth[:, None] + rng.normal(0, 1, (N_ITEMS, N_SENSORS)), columns=[*"abcd"])
    period_s = 1 if is_orderly else draw.choice([0.002, 0.02])
    data = data.assign(truth=truth, time=numpy.arange(N_ITEMS) * period_s)
    workload = {"kind": "readings", "data": data, "time": "time", "quorum": quorum}
    attack = {"nodes": [draw.randrange(N_SENSORS)], "from": f"{draw.choice([0, 0, 4]) * period_s} s"}
    attacks = {"shift": [{"kind": "targeted", "offset": 3, **attack}], "adaptive": [{"kind": "adaptive", **attack}]}
    if hidden == "deviation":
        workload["publish"] = {"deviation": 0.02}
    return {**scenario, "workload": workload, "attacks": attacks.get(hidden, []),
            "record": ["reports", "predictions", "decisions"]}


def recorded_calls(result, role, is_training, has_log):
    """Yields the reports, the senders and the result of each item, in the order of the log."""
    if is_training:
        scores = result["scores"].set_index(["round", "node"]).score if role == "scorer" else None
        for number, rows in result["gradients"].groupby("round"):
            table = rows.pivot(index="node", columns="place", values="value")
            sent = table.drop(-1)
            found = table.loc[-1] if scores is None else scores[number].sort_index()
            yield sent.to_numpy(), sent.index.to_numpy(), found
        return
    sent = result["predictions"].set_index(["item", "node"]).sent
    decisions, reports = result["decisions"].set_index("item"), result["reports"]
    for item, value in decisions.sort_values("instance" if has_log else "item").value.items():
        rows = reports[reports["item"] == item].sort_values("validator")
        senders = rows.validator.to_numpy()
        yield sent[item][senders].to_numpy(), senders, rows.score if role == "scorer" else value


def outcome(case):
    role, home, protocol, hidden = COMBINATIONS[case % len(COMBINATIONS)]
    draw = random.Random(case)
    is_orderly = draw.random() < 0.7
    scenario = {**scenario_of(case, draw, hidden, is_orderly), "protocol": protocol}
    if protocol != "none" and not is_orderly:
        scenario["protocol"] = {"kind": protocol, "batch": 1}  # the instances then show the order of the items
    has_context = home == "memory" or scenario["workload"]["quorum"] != "n" or draw.random() < 0.5
    arguments = ("x, context", "x, context.reports.sender") if has_context else ("x", "x, numpy.arange(len(x))")
    text = f"import numpy\ndef step(state, x, senders):\n {draw.choice(STEPS[role])}\n"
    text += HOMES[home].format(*arguments) + "\n"
    names = defined(case, text, draw.random() < 0.3)
    keys = {"threshold": 0.1} if role == "scorer" else {"order": "sender"}
    try:
        result = synod.run({**scenario, role: synod.rule(names["rule"], **keys)}, jobs=1)
    except synod.Error as error:
        print(f"case {case} FAILS: {str(error).splitlines()[0]}")
        return "FAILS"
    state, calls = {}, list(recorded_calls(result, role, hidden == "rewards", protocol != "none"))
    assert len(calls) >= 2
    pairs = [(names["step"](state, x, senders), found) for x, senders, found in calls]
    is_equal = all(numpy.shape(own) == numpy.shape(found) and numpy.allclose(own, found, 1e-5, 1e-7)
                   for own, found in pairs)
    has_note = "`context.memory`" in str([one for one in result.notes if "`shift` is unreliable" not in one])
    if is_orderly:
        verdict = "FAILS" if not is_equal else "FAILS with a false note" if has_note else "equal"
    else:
        verdict = "equal" if is_equal else "noted" if has_note else "FAILS"
    if verdict.startswith("FAILS"):
        print(f"case {case} {verdict}: {role}, {home}, {protocol}, {hidden}, {is_orderly=}, {has_context=}")
    return verdict


if __name__ == "__main__":
    warnings.simplefilter("ignore", synod.Note)
    if "SYNOD" in os.environ:
        os.environ["SYNOD"] = os.path.abspath(os.environ["SYNOD"])
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        sys.path.append(folder)
        numbers = cases(N_CASES)
        verdicts = [outcome(case) for case in numbers]
        n_own = max(len(numbers) * len(own_rules.COMBINATIONS) // N_CASES, 1)  # the full count tries each once
        own_verdicts, reorganisations = zip(*map(own_rules.outcome, numbers[:n_own]))
    verdicts += own_verdicts
    n_failed = sum(one.startswith("FAILS") for one in verdicts)
    print(f"{n_failed} of {len(verdicts)} cases fail, and {verdicts.count('noted')} differ with a note; "
          f"{sum(n > 0 for n in reorganisations)} have reorganisations")
    sys.exit(int(n_failed > 0))
