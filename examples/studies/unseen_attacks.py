"""Trains a scikit-learn model and `learned` on each attack in turn, and compares the two on all attacks."""
import functools
from typing import Any

import numpy
import synod
from sklearn.linear_model import LogisticRegression


def features(reports: Any) -> Any:
    off = abs(reports - numpy.median(reports))
    return numpy.log1p(off / (numpy.median(off) + 1e-12))[:, None]


def mine(reports: Any, model: Any) -> Any:
    return model.predict_proba(features(reports))[:, 0]


training = synod.run("unseen-attacks", {"replications": 2})
for case, runs in training.runs.groupby("case"):
    rows = training.table("predictions").merge(runs[["run"]]).sort_values(["run", "item"])
    x = numpy.vstack([features(item.sent.to_numpy()) for _, item in rows.groupby(["run", "item"])])
    model = LogisticRegression().fit(x, rows.attacked)
    scorers = [functools.partial(mine, model=model), {"kind": "learned", "data": rows}]
    test = synod.run("unseen-attacks", {"seed": 2, "replications": 2}, sweep={"scorer": scorers})
    print(case, test.runs.groupby(["scorer", "case"])[["false_accept_rate", "auc"]].mean())
