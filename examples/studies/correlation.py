"""Computes the correlation of the decisions with the true values, and their largest error, for each run.

Both numbers leave out the items without a decision or a true value. For a rank correlation, pass method="spearman" to
`corr`.
"""
from typing import Any

import pandas
import synod

result = synod.run({"validators": 10, "protocol": "central", "workload": "readings", "stop": {"items": 200},
                    "aggregator": "median", "attacks": [{"kind": "noise", "count": 3, "sd": 5}],
                    "record": ["readings"], "replications": 5}, sweep={"workload.per_item": [1, 5]})


def judge(items: Any) -> Any:
    return pandas.Series({"correlation": items["decision"].corr(items["truth"]),
                          "largest_error": (items["decision"] - items["truth"]).abs().max()})


by_run = result["readings"].groupby("run")[["decision", "truth"]].apply(judge)
print(by_run.groupby(result.runs["workload.per_item"]).mean())
