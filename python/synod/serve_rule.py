"""Answers questions with the functions that rules.py has packed.

docs/topics/external-rules.md describes them. An answer depends on its question alone, so one process serves many runs.
"""
from __future__ import annotations

import base64
import hashlib
import json
import pickle
import random
import sys
import zlib
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any, BinaryIO

import numpy

Message = dict[str, Any]
JUDGED = {"score": "report", "credit": "report", "weights": "participant"}
# The true values that rules have been told. A key stands for a history: it leads to the earlier one and the new values.
HISTORIES: dict[str, tuple[str, dict[int, float]]] = {}


class NeedsTrusted(BaseException):
    """Ends the call of a rule, which is repeated with the trusted gradient. `except Exception` lets it pass."""


class Context:
    """What a rule knows beyond the reports. An aggregator may set `interval` and `weights`."""

    def __init__(self, given: Message, values: Any) -> None:
        self.item, self.time, self.classes = given["item"], given["time"], given["classes"]
        self.age, self.faulty, self._trusted = given["age"], given.get("faulty"), given.get("trusted")
        self.series = given.get("series")
        self.rejected = numpy.array(given["rejected"], int) if "rejected" in given else None
        reports = given["reports"]
        self.reports = SimpleNamespace(**{
            name: numpy.array([report[name] for report in reports], {"sender": int, "accepted": bool}.get(name, float))
            for name in (reports[0] if reports else ("sender", "stake", "credit"))})
        self.validator, self.round = given.get("validator"), given.get("round")
        self.own: Any = None
        if "own" in given:
            self.own = numpy.array(given["own"], float)[()]
        elif self.validator is not None and self.validator in self.reports.sender:
            self.own = values[self.reports.sender == self.validator][0]
        decision = given.get("decision")
        self.decision = numpy.array(decision, float) if isinstance(decision, list) else decision
        self.audits = {audit["item"]: float(audit["truth"]) for audit in given["audits"]}
        self._history, self.memory = pickle.loads(base64.b64decode(given["memory"])) if given["memory"] else ("", {})
        if self.audits:
            earlier = self._history
            self._history = hashlib.sha256(repr((earlier, self.audits)).encode()).hexdigest()[:24]
            HISTORIES[self._history] = earlier, dict(self.audits)
        self.interval: Any = None
        self.weights: Any = None

    def truth(self, item: int) -> float | None:
        """The true value of an item, if an audit has revealed it."""
        history = self._history
        while history:
            history, truths = HISTORIES[history]
            if item in truths:
                return truths[item]
        return None

    def trusted(self) -> Any:
        """In `fltrain`, the gradient of the trusted rows."""
        if self._trusted is None:
            raise NeedsTrusted
        return numpy.array(self._trusted, float)

    def answer(self) -> Message:
        lists = {name: numpy.asarray(value, float).ravel().tolist()
                 for name, value in (("interval", self.interval), ("weights", self.weights)) if value is not None}
        return {**lists, "memory": base64.b64encode(pickle.dumps((self._history, self.memory), 4)).decode()}


def arguments(question: Message, names: list[str], first: Any, context: Context | None) -> Message:
    """The values of the parameters that the function names after its first one."""
    values = {}
    for name in names:
        if name == "context":
            values[name] = context
        elif name == "stakes" and context is not None:
            values[name] = context.reports.stake
        elif name == "rng":
            values[name] = numpy.random.default_rng(question["seed"])
        elif name == "scores" and name not in question:
            values[name] = numpy.ones(len(first))
        elif name == "sd" and name not in question:
            values[name] = numpy.full(len(first), numpy.nan)
        else:
            values[name] = question[name] if name == "faulty" else numpy.array(question[name], float)
    return values


def checked(result: Any, question: Message, first: Any, name: str) -> Any:
    """The result as an array of the shape that the question needs. All liars may send the same lie."""
    type_ = question["type"]
    if result is None:
        raise TypeError(f"`{name}` has returned None: it needs a `return`")
    result = numpy.asarray(result, float)
    if type_ == "lie":
        shape, what = numpy.shape(question["own"]), "one lie, or a lie for each attacker"
        result = numpy.broadcast_to(result, shape) if result.shape == shape[1:] else result
    elif type_ == "aggregate":
        shape = first.shape[1:]
        what = "a vector like each report, such as `reports.mean(axis=0)`" if shape else "one number"
        result = result.reshape(()) if not shape and result.size == 1 else result
    else:
        shape, what = (question["shape"][0],), f"a number for each {JUDGED[type_]}"
    if result.shape != shape:
        raise ValueError(f"`{name}` must return {what}: the shape {shape}, and not {result.shape}")
    if not numpy.isfinite(result).all():
        raise ValueError(f"`{name}` must return finite numbers, but has returned {result}")
    return result


def answer_to(question: Message, numbers: bytes, function: Callable[..., Any], names: list[str]) -> bytes:
    first: Any = numpy.frombuffer(numbers).reshape(question["shape"]).copy()
    context = Context(question["context"], first) if "context" in question else None
    given = first
    if question["type"] == "weights":
        given = numpy.rec.fromarrays(first.reshape(-1, 3).T, names="score,quality,reliability")
    result = function(given, **arguments(question, names, first, context))
    answer = {} if context is None else context.answer()
    if result is False and context is not None and question["type"] == "aggregate":
        return json.dumps(answer).encode() + b"\n"
    result = checked(result, question, first, getattr(function, "__name__", "the rule"))
    return json.dumps({**answer, "doubles": result.size}).encode() + b"\n" + bytes(result.tobytes())


def serve(functions: dict[str, tuple[Callable[..., Any], list[str]]], answers: BinaryIO,
          report: Callable[[Exception], Message]) -> None:
    """Answers until the input ends. `report` makes the answer for an exception."""
    for line in sys.stdin.buffer:
        question = json.loads(line)
        numbers = sys.stdin.buffer.read(8 * question["doubles"])
        seed = zlib.crc32(numbers, zlib.crc32(line))  # the global generators also repeat with the question
        random.seed(seed)
        numpy.random.seed(seed)
        try:
            answer = answer_to(question, numbers, *functions[question["type"]])
        except NeedsTrusted:
            answer = b'{"needs": "trusted"}\n'
        except Exception as error:
            answer = json.dumps(report(error)).encode() + b"\n"
        answers.write(answer)
        answers.flush()
