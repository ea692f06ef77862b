"""synod simulates consensus protocols. This package calls the program `synod`, and reads its result files.

    result = synod.run({"validators": 7, "protocol": "pbft", "workload": "requests"}, replications=10)
    result.runs                     # a pandas DataFrame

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
