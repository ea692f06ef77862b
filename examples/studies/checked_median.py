"""Checks the reports against a model of the item's features. docs/topics/python-rules.md has the results."""
from typing import Any

import numpy
import synod
from sklearn.linear_model import LinearRegression

scenario = {"validators": 10, "protocol": "pbft", "stop": {"items": 40},
            "workload": {"kind": "dimweight", "volumetric": False, "quorum": "n"}}
seen = synod.run(scenario, seed=2, record=["observations"])["observations"]
model = LinearRegression().fit(seen.filter(like="ln_"), seen["target"])  # the logarithm of the grams


def alone(reports: Any, features: Any) -> Any:
    return numpy.exp(model.predict(features)[0]) / 1000


def checked(reports: Any, features: Any) -> Any:
    guess = alone(reports, features)
    near = reports[abs(reports / guess - 1) < 0.15]
    return numpy.median(near) if len(near) else guess


result = synod.run(scenario, attacks=[{"kind": "adaptive", "aim": "error", "search": "quick", "reach": 100}],
                   sweep={"attacks.0.count": [0, 4, 8], "aggregator": ["median", checked, alone]})
print(result.runs.pivot(index="attacks.0.count", columns="aggregator", values="mae"))
