"""Answers the questions of `model: external` in `fltrain`, and sends long vectors as binary doubles."""
import json
import sys
from typing import Any, Callable

import numpy as np

Array = Any  # an array of NumPy
Step = Callable[[Array, list[int], list[int]], Any]  # takes the weights, the rows and their labels


def serve(labels: Array, weights: Array, gradient: Step, evaluate: Step) -> None:
    test: dict[str, Any] = {}
    for line in sys.stdin.buffer:
        question = json.loads(line)
        if "doubles" in question:
            weights = np.frombuffer(sys.stdin.buffer.read(8 * question["doubles"]))
        answer, doubles = {}, np.array([])
        if question["type"] == "begin":
            answer, doubles = {"labels": labels.tolist()}, weights
        elif question["type"] == "gradient":
            doubles = gradient(weights, question["rows"], question["labels"])
        else:
            test = question if "rows" in question else test
            answer = evaluate(weights, test["rows"], test["labels"])
        if len(doubles) > 0:
            answer["doubles"] = len(doubles)
        sys.stdout.buffer.write(json.dumps(answer).encode() + b"\n")
        sys.stdout.buffer.write(doubles)
        sys.stdout.buffer.flush()
