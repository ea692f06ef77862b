"""synod simulates consensus protocols. This package calls the program `synod`, and reads its result files.

A study runs a scenario, compares its points and draws them::

    result = synod.run({"validators": 7, "workload": "requests"}, sweep={"protocol": ["pbft", "raft"]}, replications=5)
    result.runs                                     # a pandas DataFrame, with a row for each run
    result.stats("latency_mean_s", by="protocol")   # means, intervals and tests
    result.plot("box", kpi="latency_mean_s").save("latency.pdf")

These are the functions. `help(synod.run)` and `help(synod.Result.plot)` show the keywords of single ones::

    run(scenario, set, output=...)      runs a dict, a path or a shipped scenario, and returns a Result
    open(path)                          loads a result file as a Result
    Result.stats(kpi, by=...)           compares a KPI between the values of a swept key
    Result.plot(kind, kpi=...)          draws a figure
    Result.table(name)                  returns a recorded table as a DataFrame
    explore(scenario, worst=...)        searches for violations, or for the attack that harms a KPI most
    trace(scenario)                     shows the messages of one run
    calibrate(scenario, to, fit)        compares a scenario with your measurements, and fits keys to them
    aggregate(rule, rows)               applies one aggregator to an array
    predictor(estimator)                puts a model of scikit-learn into a scenario
    torch_model(module)                 puts a module of PyTorch into a scenario
    rule(function)                      puts your aggregator, scorer, lie or reward rule into a scenario
    call(command, ...)                  runs any command of the program, and returns its text

The manual's page docs/python.md has more examples. `synod.call("list", "keys")` describes all keys of a scenario.
"""
from .aggregation import aggregate
from .calibration import Calibration, calibrate
from .commands import Search, Trace, call, explore, open, run, trace
from .figure import Figure
from .models import predictor, torch_model
from .program import Error, Note
from .result import Result, Statistics
from .rules import rule

__all__ = [
    "Calibration", "Error", "Figure", "Note", "Result", "Search", "Statistics", "Trace",
    "aggregate", "calibrate", "call", "explore", "open", "predictor", "rule", "run", "torch_model", "trace",
]


def __getattr__(name: str) -> str:
    """`__version__` is that of the program."""
    if name != "__version__":
        raise AttributeError(f"module 'synod' has no attribute {name!r}")
    return call("--version").split()[1]
