#!/usr/bin/env python3
"""`./dev python [CHECKOUT]` measures what it costs to cross between Python and the program.

Each line compares synod with a floor, in real time and in the processor time of all processes. Each time is the
least of several calls. CHECKOUT is a built checkout of another version, whose small call is the last floor.
"""
from __future__ import annotations

import os
import resource
import subprocess
import sys
import tempfile
import time
import warnings
from collections.abc import Callable
from typing import Any

import synod

N_ROWS = 100_000
Times = tuple[float, float]


def now() -> Times:
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    return time.perf_counter(), time.process_time() + children.ru_utime + children.ru_stime


def least(function: Callable[[], Any], n: int) -> Times:
    times = []
    for _ in range(n):
        before = now()
        function()
        times.append([end - begin for begin, end in zip(before, now())])
    return min(real for real, _ in times), min(processor for _, processor in times)


def show(name: str, own: Times, floor: Times) -> None:
    cells = [f"{1000 * a:10.1f}{1000 * b:10.1f}{a / b:7.2f}" for a, b in zip(own, floor)]
    print(f"{name:34}" + "".join(cells), flush=True)


def median() -> None:
    import numpy

    rows = numpy.random.default_rng(1).random((10, N_ROWS))
    show("aggregate / numpy.median", least(lambda: synod.aggregate("median", rows), 20),
         least(lambda: numpy.median(rows, axis=0), 20))


def forest() -> None:
    """Counts from the end of the fit to the end of the call. Processor time includes the program's whole run."""
    import numpy
    import pandas
    from sklearn.ensemble import RandomForestRegressor

    random = numpy.random.default_rng(1)
    x = pandas.DataFrame(random.random((N_ROWS + 4000, 5)).round(4), columns=list("abcde"))
    y = (x["a"] * x["b"] + random.normal(0, .1, len(x))).round(4)
    with tempfile.NamedTemporaryFile() as log:
        path = log.name

        class Forest(RandomForestRegressor):  # type: ignore[misc]
            """Writes down the clocks of its own process around each prediction. The first follows the fit."""

            def predict(self, rows: Any) -> Any:
                before = time.perf_counter(), time.process_time()
                values = super().predict(rows)
                with open(path, "a") as file:
                    print(*before, time.process_time(), file=file)
                return values

        workload = {"kind": "readings", "data": x.assign(y=y), "target": "y", "training": 4000 / len(x)}
        scenario = {"validators": 1, "protocol": "none", "workload": workload, "predictor": Forest(30, random_state=1)}
        times = []
        for _ in range(3):
            log.truncate(0)
            before = now()[1] - time.process_time()
            synod.run(scenario)
            end, program = time.perf_counter(), now()[1] - time.process_time() - before
            clocks = numpy.loadtxt(path)
            times.append((end - clocks[0, 0], program + clocks[-1, 2] - clocks[0, 1]))
    model = RandomForestRegressor(30, random_state=1).fit(x[:4000], y[:4000])
    show("forest / one call of predict", (min(times)[0], min(processor for _, processor in times)),
         least(lambda: model.predict(x[4000:]), 3))


def small_call() -> Times:
    scenario = {"validators": 4, "protocol": "pbft", "workload": "requests", "stop": {"items": 10}}
    return least(lambda: synod.run(scenario).runs, 40)


def main(arguments: list[str]) -> None:
    warnings.simplefilter("ignore", synod.Note)
    if arguments == ["--small"]:
        print(*small_call())
        return
    print(f"{'':34}{'real time (ms)':>27}{'processor time (ms)':>27}")
    print(f"{'':34}" + f"{'synod':>10}{'floor':>10}{'ratio':>7}" * 2)
    median()
    forest()
    own = small_call()
    if not arguments:
        print(f"{'small call':34}{1000 * own[0]:10.1f}{1000 * own[1]:27.1f}")
        return
    other = dict(os.environ, PYTHONPATH=f"{arguments[0]}/python", SYNOD=f"{arguments[0]}/build/synod")
    real, processor = map(float, subprocess.check_output([sys.executable, __file__, "--small"], env=other).split())
    show("small call / the other version", own, (real, processor))


if __name__ == "__main__":
    main(sys.argv[1:])
