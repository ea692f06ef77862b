"""Compares a result with another one, or with its repetition."""
from __future__ import annotations

import json
import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, fields
from typing import Any

from .program import Text, options, refuse_sklearn_keywords, several, shows_progress, start
from .result import Result


@dataclass(repr=False)
class Comparison:
    """The result of `synod.diff` or `synod.verify`. It is true if the check has passed, and prints as a report.

    The attributes are the members of `synod diff --json`, whose fields docs/reference/differences.md describes. In
    them, `a` is the first result, and `b` is the second result or the repetition.

    Attributes
    ----------
    passed : bool
        Whether the check has passed.
    text : str
        The report that the command prints.
    origins : list of dict
        Differences in how the results were produced, such as the version of synod.
    inputs : list of str
        The names of the input files that have changed.
    settings : list of dict
        The settings that differ.
    runs : dict
        How many runs are common to both results, how many differ, and how many only one result has.
    verdicts : list of dict
        Each change of a verdict, with its number of runs.
    kpis : list of dict
        The metrics that differ, with the size of each difference.
    noise : dict or None
        If the seeds differ, the number of statistical tests, and how many found more than random variation.
    tables : list of dict
        The recorded tables that differ, each with an example.
    claims : list of dict
        The outcome of each tested claim in both results.
    uncompared : dict
        The tables and columns that only one result has.
    deterministic : bool or None
        For `verify`, whether the scenario's external programs and modules gave the same numbers in two repetitions,
        or None if that was not tested.
    first : dict or None
        For `diff` with `first=True`, the first event or value that differs.
    """

    passed: bool
    text: Text
    origins: list[dict[str, Any]]
    inputs: list[str]
    settings: list[dict[str, Any]]
    runs: dict[str, int]
    verdicts: list[dict[str, Any]]
    kpis: list[dict[str, Any]]
    noise: dict[str, int] | None
    tables: list[dict[str, Any]]
    claims: list[dict[str, str]]
    uncompared: dict[str, list[str]]
    deterministic: bool | None
    first: dict[str, Any] | None = None

    def __bool__(self) -> bool:
        return self.passed

    def __repr__(self) -> str:
        return self.text


def compare(words: list[str], tolerance: float | Sequence[float] | str | None, progress: bool = False) -> Comparison:
    if tolerance is not None:
        words = [*words, "--tolerance=" + ",".join(str(number) for number in several(tolerance))]
    members = json.loads(start([*words, "--json"], progress=progress, answers=(0, 1)).text)
    members["text"] = Text(members["text"])
    return Comparison(*(members.get(field.name) for field in fields(Comparison)))


def diff(a: str | os.PathLike[str], b: str | os.PathLike[str], *, common: bool = False,
         tolerance: float | Sequence[float] | str | None = None, first: bool = False,
         modules: Sequence[str | os.PathLike[str]] = (), allow_external: bool = False) -> Comparison:
    """Compare two results, and report which runs differ, by how much, and what may have caused it.

    Parameters
    ----------
    a, b : Result or path
        The results to compare.
    common : bool, default False
        Pass if the runs that both results have are equal, even if one result has further runs or another order.
    tolerance : float or tuple of two floats, optional
        The relative difference to accept, or a relative and an absolute one. For example, `(1e-9, 1e-12)` accepts
        rounding errors. By default, the numbers must be exactly equal.
    first : bool, default False
        Simulate one differing run of both results again, and report the first event or value that differs. This
        needs the original scripts and data files.
    modules : list of paths, optional
        With `first`, the compiled plugins (`.so` files) that the scenarios use.
    allow_external : bool, default False
        With `first`, allow the runs to start external programs and stored Python code. A result from your own call of
        `synod.run` does not need this permission.

    Returns
    -------
    Comparison
        It is true if the results are equal. A difference does not raise an exception.

    Examples
    --------
    >>> scenario = {"validators": 4, "protocol": "pbft", "workload": "requests", "stop": {"items": 20}}
    >>> result = synod.run(scenario)
    >>> synod.diff(result, synod.run(scenario)).passed
    True
    >>> synod.diff(result, synod.run(scenario, validators=7)).passed
    False
    """
    words = options({"common": common, "first": first, "module": list(modules), "allow_external": allow_external})
    for result in a, b:
        if first and isinstance(result, Result):
            words += [word for word in result._common + result._permits if word not in words]
    return compare(["diff", os.fspath(a), os.fspath(b), *words], tolerance)


def verify(result: str | os.PathLike[str], *, sample: int | None = None,
           where: Mapping[str, Any] | Sequence[str] | None = None,
           tolerance: float | Sequence[float] | str | None = None, jobs: int | None = None,
           require_claims: bool = False, modules: Sequence[str | os.PathLike[str]] = (), allow_external: bool = False,
           progress: bool | None = None, **more: Any) -> Comparison:
    """Simulate the runs of a result again, and check that they give the same numbers.

    Parameters
    ----------
    result : Result or path
        A result, a result file, or an archive that `synod pack` has written.
    sample : int, optional
        Repeat at most this many runs, spread over the points of the sweep. By default, all runs are repeated.
    where : dict or list of str, optional
        Use only the runs with these values of swept keys, such as `{"protocol": "raft"}` or `["validators<=7"]`.
    tolerance : float or tuple of two floats, optional
        The relative difference to accept, or a relative and an absolute one. For example, `(1e-9, 1e-12)` accepts
        rounding errors. By default, the numbers must be exactly equal.
    jobs : int, optional
        The number of threads, by default one for each core. The results do not depend on it.
    require_claims : bool, default False
        Pass only if the scenario has claims, and all of them are supported.
    modules : list of paths, optional
        Compiled plugins (`.so` files) that the scenario uses.
    allow_external : bool, default False
        Allow the runs to start external programs and stored Python code. A result from your own call of `synod.run`
        does not need this permission.
    progress : bool, optional
        Whether to show a progress bar. By default, it is shown in terminals and notebooks.
    **more
        Further options of `synod verify`.

    Returns
    -------
    Comparison
        It is true if the numbers were reproduced. A difference does not raise an exception.

    Examples
    --------
    >>> result = synod.run({"validators": 4, "protocol": "raft", "workload": "requests"}, replications=5)
    >>> synod.verify(result, sample=2).passed
    True
    """
    refuse_sklearn_keywords(more, random_state="")
    progress = shows_progress() if progress is None else progress
    if isinstance(where, tuple):  # `options` takes a pair for a range
        where = list(where)
    words = options({"sample": sample, "where": where, "jobs": jobs, "require_claims": require_claims,
                     "module": list(modules), "allow_external": allow_external, "quiet": not progress, **more})
    if isinstance(result, Result):
        words += [word for word in result._common + result._permits if word not in words]
    return compare(["verify", os.fspath(result), *words], tolerance, progress)
