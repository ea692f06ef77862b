"""The calls of the Python package that are timed: whole runs, and the user's own functions, models and arrays."""
import functools
from collections.abc import Callable, Iterator

import pandas
import synod
from sklearn.linear_model import Ridge

import cases
import data
from own_rules import equal_scores, first_honest, middle, middle_with_context
from timing import Scenario

Call = Callable[[], object]


def run(scenario: Scenario) -> Call:
    return lambda: synod.run({"replications": 1, **scenario}, jobs=1).runs


def items(is_large: bool) -> Scenario:
    """The difference between the two sizes is the cost of 10,000 calls."""
    return {**cases.numbers(False), "stop": {"items": 11_000 if is_large else 1000}}


def run_with(setup: cases.Setup, keys: Scenario, is_large: bool) -> Call:
    return run({**setup(is_large), **keys})


def run_on_frame(is_large: bool) -> Call:
    scenario = cases.table(is_large)
    return run({**scenario, "workload": {"kind": "readings", "data": pandas.read_csv(scenario["workload"]["data"])}})


def aggregate(is_large: bool) -> Call:
    rows = data.normal_rows(100, 50_890) if is_large else data.normal_rows(10, 650)
    return lambda: synod.aggregate("median", rows)


def calls() -> Iterator[tuple[str, str, Callable[[bool], Call]]]:
    """Each name, with its setup, and a function that prepares the call for a size."""
    own: dict[str, Scenario] = {
        "built-in rules": {}, "own aggregator": {"aggregator": synod.rule(middle, order="ascending")},
        "own aggregator with context": {"aggregator": synod.rule(middle_with_context, order="ascending")},
        "own scorer": {"scorer": equal_scores},
        "own attack": {"attacks": [synod.rule(first_honest, fraction=cases.ATTACKERS)]}}
    for name, keys in own.items():
        yield name, "1,000 or 11,000 items", functools.partial(run_with, items, keys)
    yield "own aggregator", "training", functools.partial(run_with, cases.training, own["own aggregator"])
    yield "scikit-learn's Ridge", "regression", functools.partial(run_with, cases.regression, {"predictor": Ridge()})
    yield "DataFrame of 7 sources", "1,000 or 100,000 rows", run_on_frame
    yield "synod.aggregate", "10 × 650 or 100 × 50,890", aggregate
