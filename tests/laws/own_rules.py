"""The part of the law of the plain loop that concerns own KPIs and features.

A rule records numbers about its reports and its item. Each column of the result must equal one pass over the recorded
reports and the user's table, in whichever language the rule is written, and whichever calls decide nothing.
"""
import itertools
import random
import sys
from pathlib import Path

import numpy
import pandas
import synod

N_VALIDATORS, N_ROWS = 4, 48
SUMMARIES = {"spread": "mean", "count": "sum", "top": "max", "low": "last", "wide": "mean", "x": "mean", "is_b": "sum"}
# Each rule has the same KPIs. `count` gets a value for each report, and `wide` has gaps. A training has no features.
LUA = """
{declare}
local own = {{}}
for name, summary in pairs({{{summaries}}}) do own[name] = kpi(name, "a number", summary) end

local function record(reports, context)
  local top, low = -math.huge, math.huge
  for _, report in ipairs(reports) do
    local first = type(report) == "table" and report[1] or report
    top, low = math.max(top, first), math.min(low, first)
    own.count(1)
    own.top(first)
  end
  own.spread(top - low)
  own.low(low)
  if top > {limit} then own.wide(top) end
  if context and context.features then
    own.x(context.features.x)
    own.is_b(context.features.kind == "b")
  end
end

function aggregate(reports, faulty, scores{context})
  record(reports{context})
  return builtin("mean", reports)
end

function score(reports, sd{context})
  record(reports{context})
  local scores = {{}}
  for i = 1, #reports do scores[i] = 1 end
  return scores
end
"""
PYTHON = """
def rule(reports, {features}own_spread, own_wide, own_x, own_count=synod.SUM, own_top=synod.MAX, own_low=synod.LAST,
         own_is_b=synod.SUM):
    first = reports.reshape(len(reports), -1)[:, 0]
    for one in first:
        own_count(1)
        own_top(one)
    own_spread(first.max() - first.min())
    own_low(first.min())
    if first.max() > {limit}:
        own_wide(first.max())
    if {has_features}:
        own_x(features.x[0])
        own_is_b(features.kind[0] == "b")
    return reports.mean(axis=0) if {aggregates} else [1] * len(reports)
"""
PROGRAM = """
import json, sys
for line in sys.stdin:
    question = json.loads(line)
    reports = question["reports"]
    rows = [one if isinstance(one, list) else [one] for one in reports]
    first = [row[0] for row in rows]
    means = [sum(column) / len(rows) for column in zip(*rows)]
    answer = {{"result": means if question["type"] == "aggregate" else [1] * len(rows),
              "own_count": len(rows), "own_top": max(first), "own_spread": max(first) - min(first),
              "own_low": min(first), "own_wide": max(first) if max(first) > {limit} else None}}
    if features := question.get("context", {{}}).get("features"):
        answer.update(own_x=features["x"], own_is_b=int(features["kind"] == "b"))
    print(json.dumps(answer), flush=True)
"""
PROTOCOLS = {"none": "none", "raft": "raft", "pbft": "pbft",
             "nakamoto": {"kind": "nakamoto", "interval": "25 ms", "confirmations": 1}}
COMBINATIONS = list(itertools.product(("lua", "python", "program"), ("scorer", "aggregator"), PROTOCOLS,
                                      ("shift", "adaptive", "deviation", "worst", "rewards")))
random.Random(2).shuffle(COMBINATIONS)


def rule_in(language, role, has_features, limit, case, draw):
    if language == "lua":
        has_context = has_features or draw.random() < 0.5  # Lua repeats the first calls of a rule without one
        Path(f"own{case}.lua").write_text(LUA.format(
            declare='declare("needs features")' * has_features, context=", context" * has_context, limit=limit,
            summaries=", ".join(f'{name} = "{summary}"' for name, summary in SUMMARIES.items())))
        return {"kind": "lua", "file": f"own{case}.lua"}
    if language == "python":
        names = {"__name__": "__main__", "synod": synod}
        exec(PYTHON.format(features="features, " * has_features, has_features=has_features, limit=limit,
                           aggregates=role == "aggregator"), names)
        return synod.rule(names["rule"], **({"order": "sender"} if role == "aggregator" else {}))
    Path(f"own{case}.py").write_text(PROGRAM.format(limit=limit))
    return {"kind": "external", "command": f"{sys.executable} -S own{case}.py", "trials": draw.random() < 0.5,
            "context": "features" if has_features else draw.random() < 0.5,
            "kpis": [f"{summary}({name})" for name, summary in SUMMARIES.items()]}


def table_of(case):
    rng = numpy.random.default_rng(case)
    x, kind = rng.normal(0, 1, N_ROWS).round(4), rng.choice([*"abc"], N_ROWS)
    return pandas.DataFrame({"x": x, "kind": kind, "y": (x + (kind == "b") + rng.normal(0, .5, N_ROWS)).round(8)})


def scenario_of(case, draw, hidden):
    scenario = {"validators": N_VALIDATORS, "seed": case, "aggregator": "mean",
                "network": {"latency": {"kind": "lognormal", "median": "10 ms", "sigma": 0.4}}}
    quorum = draw.choice(["n", "auto"])
    if hidden == "rewards":
        workload = {"kind": "fltrain", "model": "linear", "data": "synthetic", "rounds": 8, "quorum": quorum}
        return {**scenario, "workload": workload, "rewards": "proportional",
                "record": ["gradients", "rounds", "series"]}
    workload = {"kind": "readings", "data": table_of(case), "target": "y", "quorum": quorum, "training": 0.75,
                "shuffle": draw.random() < 0.5,
                "arrivals": {"kind": "poisson", "rate": draw.choice(["5 /s", "200 /s"])}}
    attack = {"nodes": [draw.randrange(N_VALIDATORS)]}
    attacks = {"shift": [{"kind": "targeted", "offset": 3, **attack}], "worst": [{"kind": "honest", **attack}],
               "adaptive": [{"kind": "adaptive", "search": "quick", "aim": draw.choice(["auto", "error"]), **attack}]}
    if hidden == "deviation":
        del workload["arrivals"], workload["shuffle"]
        workload.update(data=workload["data"].assign(time=numpy.arange(N_ROWS) * 0.2), time="time",
                        publish={"deviation": 0.3})
    if hidden == "worst":
        scenario.update(kpi={"worst": True}, stop={"items": 2})
    return {**scenario, "workload": workload, "attacks": attacks.get(hidden, []), "predictor": "ridge",
            "record": ["reports", "predictions", "decisions", "series"]}


def values_of(first, limit, row=None):
    values = {"spread": first.max() - first.min(), "count": len(first), "top": first.max(), "low": first.min(),
              "wide": first.max() if first.max() > limit else numpy.nan, "x": numpy.nan, "is_b": 0}
    return values if row is None else {**values, "x": row.x, "is_b": row.kind == "b"}


def plain_loop(result, table, limit):
    """A row of values for each round or item, and the result's own table of them."""
    if table is None:
        sent = result["gradients"].query("place == 0 and node >= 0")
        return [values_of(rows.value, limit) for _, rows in sent.groupby("round")], result["rounds"]
    sent, reports = result["predictions"].set_index(["item", "node"]).sent, result["reports"]
    decisions = result["decisions"].dropna(subset="value")
    rows = [table.loc[(table.y - truth).abs().idxmin()] for truth in decisions.truth]
    return [values_of(sent[item][reports.validator[reports["item"] == item]], limit, row)
            for item, row in zip(decisions["item"], rows)], decisions


def summary_of(values, summary):
    return values.ffill().iloc[-1] if summary == "last" else values.agg(summary)


def outcome(case):
    """The verdict, and the number of reorganisations."""
    language, role, protocol, hidden = COMBINATIONS[case % len(COMBINATIONS)]
    draw = random.Random(case)
    is_training = hidden == "rewards"
    limit = 0 if is_training else 0.5
    scenario = {**scenario_of(case, draw, hidden), "protocol": PROTOCOLS[protocol],
                role: rule_in(language, role, not is_training, limit, case, draw)}
    try:
        result = synod.run(scenario, jobs=1, allow_external=True)
    except synod.Error as error:
        print(f"own KPIs of case {case} FAIL: {str(error).splitlines()[0]}")
        return "FAILS", 0
    values, recorded = plain_loop(result, scenario["workload"]["data"] if not is_training else None, limit)
    expected, run = pandas.DataFrame(values, dtype=float), result.runs.iloc[0]
    assert len(expected) >= 2 and (not is_training or len(expected) == run["rounds"])
    wrong = []
    for name, summary in SUMMARIES.items():
        column = f"own_{name}"
        pairs = [(expected[name], recorded[column]), (summary_of(expected[name], summary), run[column])]
        if summary in ("sum", "max"):
            pairs.append((run[column], result["series"][column].agg(summary)))
        has_gaps = summary == "mean" and expected[name].isna().any()
        has_note = any("recorded no value" in note and f"`{column}`" in note for note in result.notes)
        if has_gaps != has_note or not all(numpy.allclose(*pair, 1e-5, 1e-7, equal_nan=True) for pair in pairs):
            wrong.append(column)
    if wrong:
        print(f"own KPIs of case {case} FAIL: {wrong}, {language}, {role}, {protocol}, {hidden}")
    return "FAILS" if wrong else "equal", run.get("reorganisations", 0)
