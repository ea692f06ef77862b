#!/usr/bin/env python3
"""The laws of the scorer `learned`: test_learned.py [N [FIRST]]

1. With `data`, its scores are those of scikit-learn on the documented features. synod gets the table with other names,
   in another order and in another unit.
2. Without `data`, the mean of ten sensors with three attackers is nearly that of the honest ones.
3. It learns small attacks from their labels, and nothing from shuffled labels.
"""
import sys
from statistics import fmean

from studies import Study, cases

try:
    import numpy
    import pandas
    from sklearn.linear_model import LogisticRegression
except ImportError:
    print("NOT TRIED, for want of pandas or scikit-learn")
    sys.exit(77)

WITH_DATA = {"kind": "learned", "data": "train.csv"}


def features(reports):
    """The features and z of reports that are sorted by run and item."""
    sums, rows, distances = {}, [], []
    for (run, _), item in reports.groupby(["run", "item"]):
        off = item.sent.to_numpy() - item.sent.median()
        with numpy.errstate(all="ignore"):
            z = numpy.nan_to_num(off / (1.4826 * numpy.median(abs(off)))).clip(-1e6, 1e6)
        new = numpy.column_stack([z.clip(-3, 3), abs(z).clip(0, 3), abs(z).clip(0, 1), z * 0 + 1])
        for node, row in zip(item.node, new):
            row += 2 ** (-1 / 20) * sums.get((run, node), 0)
            sums[run, node] = row
        means = new[:, :3] / (new[:, 3:] + 2)
        bias, far, near = (means - numpy.median(means, axis=0)).T
        rows += zip(abs(bias), far, near, z * 0 + numpy.median(abs(bias)), numpy.log1p(abs(z)), z * 0 + 1)
        distances += list(z)
    return numpy.array(rows), numpy.array(distances)


def labelled(rng, n, n_items, shift):
    rows = [(run, item, node, rng.normal(item + shift * (node < n // 3)), int(node < n // 3))
            for run in range(3) for item in range(n_items) for node in range(n)]
    return pandas.DataFrame(rows, columns=["run", "item", "node", "sent", "attacked"])


def sensors(case, readings, training=None, **keys):
    """The truth is 0, and the last three of ten sensors attack."""
    tables = {"t.csv": [[*"abcdefghij", "truth"], *([*row, 0] for row in readings)]}
    if training is not None:
        tables["train.csv"] = [training.columns, *training.itertuples(index=False)]
    return Study({"seed": case, "protocol": {"kind": "none", "replicas": "one"}, "aggregator": "mean",
                  "workload": {"kind": "readings", "data": "t.csv", "quorum": "n"}, "scorer": "learned",
                  "attacks": [shifted(1.5)], **keys}, tables)


def shifted(offset):
    return {"kind": "targeted", "nodes": [7, 8, 9], "offset": offset}


def difference_of_scores(case, rng):
    training = labelled(rng, rng.integers(4, 20), 40, rng.choice([1, -3, 1000])).round(rng.choice([0, 6]))
    training = training[rng.random(len(training)) < 0.9]
    model = LogisticRegression(C=1e4 / len(training), fit_intercept=False, tol=1e-12, max_iter=10000)
    model.fit(features(training)[0], training.attacked)
    saved = training.assign(node=[f"sensor {chr(122 - i)}" for i in training.node], sent=training.sent * 1024)
    study = sensors(case, rng.standard_t(3, (60, 10)), saved.sample(frac=1, random_state=case), scorer=WITH_DATA,
                    record=["predictions"])
    scored = pandas.DataFrame(study.table("predictions")).sort_values(["item", "node"])
    rows, z = features(scored)
    odds = numpy.exp(model.decision_function(rows)) * (1 / training.attacked.mean() - 1)
    return abs((abs(z) <= 6) / (1 + odds) - scored.score).max()


def measures(case):
    """Yields a name, a value and its upper bound."""
    rng = numpy.random.default_rng(case)
    yield "difference from scikit-learn", difference_of_scores(case, rng), 0.001
    readings = rng.normal(size=(400, 10))

    def mean(kpi, attack, **keys):
        return fmean(run[kpi] for run in sensors(case, readings, attacks=attack, **keys).table())
    for offset in 4, -10, 100:
        honest = abs(readings[:, :7].mean(axis=1)).mean()
        yield f"error at {offset} sd / that of the honest mean", mean("mae", [shifted(offset)]) / honest, 1.1
    for attack, bound in (shifted(2.5), 0.85), ({"kind": "adaptive", "nodes": [7, 8, 9]}, 1.3):
        of_median = mean("mae", [attack], scorer="none", aggregator="median")
        yield f"error under {attack['kind']} / that of the median", mean("mae", [attack]) / of_median, bound
    yield "rejected without attackers", mean("false_reject_rate", []), 0.015
    training = labelled(rng, 10, 400, 1.5)
    yield "accepted after training", mean("false_accept_rate", [shifted(1.5)], training=training, scorer=WITH_DATA), 0.1
    training["attacked"] = rng.permutation(training.attacked)
    accepted = mean("false_accept_rate", [shifted(1.5)], training=training, scorer=WITH_DATA)
    yield "rejected after shuffled labels", 1 - accepted, 0.05


if __name__ == "__main__":
    found = pandas.DataFrame([row for case in cases(20) for row in measures(case)], columns=["law", "value", "bound"])
    laws = found.groupby(["law", "bound"], sort=False).value.agg(["mean", "max"])
    print(laws.to_string(float_format="%.3g"))
    sys.exit(int(not (found.value <= found.bound).all()))
