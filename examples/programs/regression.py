"""A linear regression as a training program. docs/reference/training-programs.md runs it."""
import json
import sys
from typing import Any

import numpy as np

weights: Any = None
test: Any = None
for line in sys.stdin:
    question = json.loads(line)
    weights = np.array(question.get("weights", weights))
    if question["type"] == "begin":
        x = np.insert(question["x"], 0, 1, axis=1)
        answer: dict[str, Any] = {"weights": [0] * x.shape[1]}
    elif question["type"] == "gradient":
        part = x[question["rows"]]
        answer = {"gradient": list((part @ weights - question["labels"]) @ part / len(part))}
    else:  # evaluate
        test = question if "rows" in question else test
        answer = {"loss": np.mean((x[test["rows"]] @ weights - test["labels"]) ** 2) / 2}
    print(json.dumps(answer), flush=True)
