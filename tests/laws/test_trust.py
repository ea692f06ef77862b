#!/usr/bin/env python3
"""The laws of the nodes' scores: test_trust.py [N [FIRST]]

1. The table `trust` has each node's last recorded score of each window or round, and its role in the scenario.
2. `attackers_flagged`, `honest_flagged` and `flagged_f1` are those of scikit-learn on the nodes' last recorded scores,
   and the table `series` ends with the first two.
3. The points of `plot --kind reputation --by node` and `--by role` are those of pandas on the table.
"""
import io
import math
import random
import sys
from collections import Counter

from studies import Study, cases

try:
    import numpy
    import pandas
    from scipy.stats import t as student
    from sklearn.metrics import f1_score, recall_score
except ImportError:
    print("NOT TRIED, for want of pandas or scikit-learn")
    sys.exit(77)

FORMS = "7 nodes", "training", "membership", "100 nodes", "costs", "population", "sybil", "not finite"
WINDOW = 0.25


def draw_attacks(rng, form, n):
    """Attacks may overlap, be of one kind, or begin after the run has ended."""
    if form in ("training", "population"):
        kinds = [{"kind": "targeted", "factor": 30}, {"kind": "targeted", "factor": 1.5}, {"kind": "random"}]
        starts = [{"from_round": first} for first in (0, 0, 3, 1000)]
    else:
        kinds = [{"kind": "targeted"}, {"kind": "targeted", "factor": 1.05}, {"kind": "random"}, {"kind": "honest"}]
        starts = [{"from": f"{first} s"} for first in (0, 0, 0.5, 1000)]
    attacks = [{**rng.choice(kinds), **rng.choice(starts), "nodes": rng.sample(range(n), rng.randint(1, n // 5 + 1))}
               for _ in range(rng.randint(1, 2))]
    more = {"sybil": {"kind": "sybil", "identities": 3}, "not finite": {"kind": "not-a-number", "from": "0.3 s"}}
    return attacks + ([{**more[form], "nodes": [rng.randrange(n)]}] if form in more else [])


def draw_scenario(rng, form):
    n = {"100 nodes": 100, "population": 30, "membership": 10}.get(form, 7)
    scenario = {"seed": rng.randrange(1000), "validators": n, "protocol": "raft", "replications": rng.choice([1, 3, 5]),
                "scorer": {"kind": rng.choice(["mad", "reputation"]), "threshold": rng.choice([0.3, 0.5])},
                "attacks": draw_attacks(rng, form, n), "series": {"window": f"{WINDOW} s"}, "stop": {"items": 24},
                "workload": {"kind": "dimweight", "quorum": rng.choice(["n", "auto"]), "arrivals": "10 /s"},
                "predictor": {"kind": "linear", "train": 50}, "record": ["trust", "predictions", "decisions"]}
    if form in ("training", "population"):
        del scenario["predictor"], scenario["stop"]
        scenario |= {"record": ["trust", "scores"], "workload": {
            "kind": "fltrain", "data": "synthetic", "rows": 300, "rounds": 10, "compute": "50 ms"}}
    if form == "population":
        scenario |= {"validators": 1, "protocol": "central"}
        scenario["workload"] |= {"population": n, "cohort": 6}
    elif form == "membership":
        scenario |= {"membership": {"kind": "suspend", "every": 6, "threshold": 0.2}, "protocol": "pbft"}
        scenario["record"].append("membership")
    elif form == "costs":
        scenario["scorer"]["cost"] = "60 ms"
    elif form == "sybil":
        scenario["workload"]["identities"] = "open"
    return scenario, n


def find_roles(scenario, n):
    attacks = scenario["attacks"]
    n_alike = Counter(["honest"] + [attack["kind"] for attack in attacks])
    names = [one["kind"] + (f" (attacks.{i})" if n_alike[one["kind"]] > 1 else "") for i, one in enumerate(attacks)]
    roles = [" + ".join(name for name, one in zip(names, attacks) if node in one["nodes"]) or "honest"
             for node in range(n)]
    return roles + [roles[one["nodes"][0]] for one in attacks for _ in range(one.get("identities", 1) - 1)]


def read(study, name):
    return pandas.read_csv(io.StringIO(study.call("show", "s.h5", "--csv", "--table", name)),
                           float_precision="round_trip")


def read_reports(study):
    """The scores in the order in which they counted, with the round or the time as `x`."""
    if "scores" in study.scenario["record"]:
        return read(study, "scores").rename(columns={"round": "x"})
    reports = read(study, "predictions").merge(read(study, "decisions")[["run", "item", "decided_s"]], how="left")
    reports["is_refused"] = reports.sent.isna()
    reports["score"] = reports.score.mask(reports.is_refused, 0)
    return reports.dropna(subset="score").rename(columns={"decided_s": "x"})


def check_table(trust, reports, roles, end_s):
    assert list(trust.role) == [roles[node] for node in trust.node]
    is_training = "is_refused" not in reports
    untimed = [] if is_training else reports.node[reports.is_refused]  # no table has the time of a refusal
    steps = range(10) if is_training else [*numpy.arange(WINDOW, end_s, WINDOW), end_s]
    for x in steps:
        so_far = reports[(reports.x <= x) if x == steps[-1] or is_training else (reports.x < x)]
        wanted = so_far[~so_far.node.isin(untimed)].groupby("node").score.last()
        found = trust[(trust.x == x) & ~trust.node.isin(untimed)].set_index("node").score
        assert found.to_dict() == wanted.to_dict(), f"at {x}: {found} instead of {wanted}"
    assert set(trust.x) <= set(steps)


def check_kpis(run, series, reports, roles, threshold):
    last = reports.groupby("node").score.last().reindex(range(len(roles)))
    attacks, flagged = numpy.array(roles) != "honest", (last < threshold).to_numpy()
    shares = [recall_score(attacks, flagged), recall_score(~attacks, flagged)]
    wanted = [shares[0], shares[1], f1_score(attacks, flagged)]
    if math.isnan(run.lies_from_s):
        assert not reports.attacked.any()
        wanted[0] = wanted[2] = math.nan
    numpy.testing.assert_allclose([run.attackers_flagged, run.honest_flagged, run.flagged_f1], wanted, atol=1e-12)
    numpy.testing.assert_allclose(series[["attackers_flagged", "honest_flagged"]].iloc[-1], shares, atol=1e-12)


def check_members(trust, lists):
    for row in trust.itertuples():
        own = lists[lists.node == row.node]
        is_near = (abs(own.time_s - row.time_s) < 0.1).any()  # the members confirm a list after its time
        assert is_near or row.member == (own[own.time_s < row.time_s].seat.iloc[-1] >= 0), row


def drawn(study, by):
    """The rows of each role's block in the figure's data."""
    study.call("plot", "s.h5", "--kind", "reputation", "--by", by, "-o", f"{by}.svg")
    blocks, rows = {}, []
    for line in (study.path / f"{by}.dat").read_text().splitlines():
        if line.startswith("#"):
            rows = blocks.setdefault(line.split(": ")[-2].strip(), []) if "score, " in line else []
        elif line and "NaN" not in line.split()[1]:
            rows.append([float(word) for word in line.split()])
    assert f"first {study.scenario['scorer']['threshold']} to graph 1" in (study.path / f"{by}.gp").read_text()
    return blocks


def check_figures(study, trust):
    first = trust[trust.run == 0]
    first = first.assign(removed=first.member < first.groupby("node").member.shift(fill_value=1))
    blocks = drawn(study, "node")
    assert set(blocks) == set(first.role)
    for role, rows in first.groupby("role"):
        numpy.testing.assert_allclose(
            numpy.array(blocks[role])[:, :4], rows[["x", "score", "node", "removed"]].astype(float), rtol=1e-9)
    blocks = drawn(study, "role")
    assert set(blocks) == set(trust.role)
    for role, rows in trust.groupby("role"):
        means = rows.groupby(["x", "run"]).score.mean().groupby("x").agg(["mean", "sem", "count"]).reset_index()
        means = means[2 * means["count"] > rows.run.nunique()]
        half = (student.ppf(0.975, means["count"] - 1) * means["sem"]).fillna(0)
        found = numpy.array(blocks[role]).reshape(len(means), -1)
        numpy.testing.assert_allclose(found[:, [0, 1, 4]], means[["x", "mean", "count"]], rtol=1e-6, atol=1e-12)
        halves = numpy.nan_to_num(abs(found[:, 2:4] - found[:, 1:2]))
        numpy.testing.assert_allclose(halves, numpy.transpose([half, half]), rtol=1e-5, atol=1e-6)


def try_case(case):
    """Returns what the case has tried."""
    form = FORMS[case % len(FORMS)]
    scenario, n = draw_scenario(random.Random(case), form)
    study, roles = Study(scenario), find_roles(scenario, n)
    try:
        runs, series, trust, reports = (*(read(study, name) for name in ("runs", "series", "trust")),
                                        read_reports(study))
        trust["x"] = trust["round"] if "scores" in scenario["record"] else trust.time_s
        for run in runs.itertuples():
            own = reports[reports.run == run.run]
            check_table(trust[trust.run == run.run], own, roles, run.simulated_s)
            check_kpis(run, series[series.run == run.run], own, roles, scenario["scorer"]["threshold"])
            if form == "membership":
                check_members(trust[trust.run == run.run], read(study, "membership").query(f"run == {run.run}"))
        check_figures(study, trust)
    except AssertionError:
        print(f"case {case}: {scenario}")
        raise
    return Counter({"runs": len(runs), "with an F1 between 0 and 1": runs.flagged_f1.between(0.01, 0.99).sum(),
                    "without a lie": runs.flagged_f1.isna().sum(),
                    "with a removed member": trust[trust.member == 0].run.nunique()})


if __name__ == "__main__":
    tried = sum(map(try_case, cases(120)), Counter())
    print(f"{len(cases(120))} studies have the table, the KPIs and the figures of pandas and scikit-learn:",
          ", ".join(f"{n} {what}" for what, n in tried.items()))
