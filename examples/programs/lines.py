"""A predictor as an external program: a linear model for each validator. docs/topics/predictors.md runs it."""
import json
import sys
from typing import Any

import numpy as np

weights: dict[int, Any] = {}  # one model for each validator
for line in sys.stdin:
    question = json.loads(line)
    x = np.insert(question["x"], 0, 1, axis=1)
    model = question["model"]
    if question["type"] == "train":
        weights[model] = np.linalg.lstsq(x, question["y"], rcond=None)[0]
        answer: dict[str, Any] = {}
    else:
        answer = {"y": list(x @ weights[model])}
    print(json.dumps(answer), flush=True)
