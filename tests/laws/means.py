"""The means, intervals and counts of docs/reference/mean-rules.md, computed from `synod show --csv` as it says.

If a figure cannot show all swept keys, synod fixes some of the remaining keys, and averages over the others. Each
combination of the averaged keys' values is called a setting. For example, a mean over three kinds of attack has
three settings.

- A setting is included only if it has a value in all cells of that KPI in the figure or panel, apart from entirely
  empty cells. A latency that is hidden because many items are unanswered is treated as missing.
- The output lists each omitted setting. The counts of unsafe and unfinished runs still include it.
- The cell's mean m is the unweighted mean of its settings' means.
- Each replication that has a value in all these settings gives one observation, the mean of these values. If every
  setting has identical runs, there is only one observation.
- The interval follows the manual's table of intervals. It is centred on m, and uses the n and s of the
  observations. If a replication has no value in one setting, its other values contribute to m but to no
  observation, which makes the interval conservative.

Wilson's interval needs observations that are 0 or 1, and whose mean is m. If averaging breaks one of these
conditions, a proportion of runs gets the interval for a proportion of items instead."""
from dataclasses import dataclass

import numpy as np
import pandas as pd
from scipy.special import expit, logit, ndtri, stdtr, stdtrit
from scipy.stats import t as student_t

VERDICTS = ("completed", "stalled", "unsafe", "limit")
SHARES_OF_RUNS = (*VERDICTS, "overloaded")
NO_INTERVAL = (np.nan, np.nan)


@dataclass
class Cell:
    counts: dict[str, int]
    mean: float = np.nan
    observations: tuple[float, ...] = ()
    interval: tuple[float, float] = NO_INTERVAL
    wilson: bool = False
    n_settings: int = 0


def is_constant(values: np.ndarray, share: float = 1e-12) -> bool:
    return bool(np.ptp(values) <= share * np.abs(values).max())


def leaves_many(sums: pd.DataFrame) -> pd.Series:
    p = np.minimum(sums["p"], sums["items"] - sums["unanswered"])
    return sums["unanswered"] - p > np.maximum(sums["items"] / 50, 2 * np.sqrt(p))


def with_values(runs: pd.DataFrame, kpi: str) -> pd.DataFrame:
    """Adds the columns `value`, `overloaded`, and `hidden` for the latencies that a table or a figure hides."""
    p = np.fmax(np.fmax(runs.throughput_per_s * runs.latency_mean_s, runs.unanswered - runs.overdue), 0)
    ran = runs.verdict != "failed"
    items = runs[["unanswered", "items"]].assign(p=p).where(ran & (runs["items"] > 0), 0)
    absent = ((runs["items"] - runs.unanswered) / (1 - runs.unserved_rate) - runs["items"]).round().fillna(0)
    planned = items.assign(unanswered=items.unanswered + absent, items=items["items"] + absent)
    of_answers = kpi.startswith("latency_") and kpi != "latency_p50_all_s"
    waited = runs.simulated_s - runs.unfinished_from_s
    is_usual = waited <= 2 * np.fmax(runs.latency_max_s, runs.outage_max_s)
    lacks_evidence = (runs.unfinished_evidence == "none") | (
        (runs.unfinished_cause == "starved") & (runs.surely_unfinished == 0) & is_usual)
    return runs.assign(
        value=(runs.verdict == kpi if kpi in VERDICTS else runs[kpi]).astype(float).where(ran),
        overloaded=leaves_many(items) & ~runs.verdict.isin(["stalled", "unsafe"]),
        marked=runs.verdict.isin(["stalled", "unsafe"]) | runs.unfinished_cause.isin(["halted", "starved", "overload"])
        | (runs.verdict == "limit") & (kpi not in (*VERDICTS, "items"))
        | runs.missing_events.astype(str).str.contains(kpi + "="),
        unfinished_cause=runs.unfinished_cause.astype(str).where(~lacks_evidence, "long wait"),
        hidden=leaves_many(planned.groupby(runs.point).transform("sum")) & of_answers)


def wilson_interval(m: float, n: int) -> tuple[float, float]:
    z = ndtri(.975)
    middle, half = m + z * z / (2 * n), z * np.sqrt(m * (1 - m) / n + z * z / (4 * n * n))
    return (middle - half) / (1 + z * z / n), (middle + half) / (1 + z * z / n)


def interval(m: float, values: np.ndarray, share: bool, wilson: bool) -> tuple[float, float]:
    n = len(values)
    if n < 2 or (is_constant(values) and not wilson):
        return NO_INTERVAL
    if wilson:
        return wilson_interval(m, n)
    t = stdtrit(n - 1, .975)
    t -= (stdtr(n - 1, t) - .975) / student_t.pdf(t, n - 1)  # SciPy's quantile alone has only nine correct digits
    h = t * values.std(ddof=1) / np.sqrt(n)
    if not share:
        return m - h, m + h
    return expit(logit(m) - h / (m * (1 - m))), expit(logit(m) + h / (m * (1 - m)))


def count(runs: np.recarray) -> dict[str, int]:
    counts = {verdict: int((runs.verdict == verdict).sum()) for verdict in VERDICTS}
    return counts | {"runs": len(runs), "values": int((~np.isnan(runs.value)).sum()),
                     "overloaded": int((runs.unfinished_cause == "overload").sum()),
                     "many open": int(runs.overloaded.sum()), "marked": int(runs.marked.sum())}


def combine(runs: np.recarray, shared: set, kpi: str, share: bool) -> Cell:
    valued = runs[~np.isnan(runs.value)]
    if len(valued) == 0 or not shared:
        return Cell(count(runs))
    points = [valued[valued.setting == setting] for setting in shared]
    m = float(np.mean([point.value.mean() for point in points]))
    whole = [runs[runs.setting == setting] for setting in shared]
    if all(len(point) > 1 and len(set(point.digest)) == 1 and is_constant(point.value) for point in whole):
        return Cell(count(runs), m, (m,), n_settings=len(points))
    common = list(set.intersection(*(set(point.replication) for point in points)))
    values = np.mean([point.value[np.isin(point.replication, common)] for point in points], axis=0)
    wilson = kpi in VERDICTS and all(len(point) == len(values) for point in points) and set(values) <= {0, 1}
    return Cell(count(runs), m, tuple(values), interval(m, values, share, wilson), wilson, len(points))


def cells(runs: pd.DataFrame, keys: list[str], averaged: str | None, kpi: str, share: bool) -> dict[tuple, Cell]:
    """A cell for each combination of the keys' values. The values of `averaged` are its settings."""
    table = runs[["value", "verdict", "overloaded", "unfinished_cause", "marked", "digest", "replication"]]
    rows = table.assign(setting=runs[averaged] if averaged else 0).to_records()
    groups = {key if len(keys) > 1 else (key,): rows[at] for key, at in runs.groupby(keys).indices.items()}
    valued = [set(group.setting[~np.isnan(group.value)]) for group in groups.values()]
    shared = set(rows.setting).intersection(*filter(None, valued))
    return {key: combine(group, shared, kpi, share) for key, group in groups.items()}


def plain(values: pd.Series) -> Cell:
    """Observations that are no runs, such as differences and limits."""
    known = values.dropna()
    ends = interval(known.mean(), known.to_numpy(), False, False)
    return Cell({}, known.mean(), tuple(known), NO_INTERVAL if is_constant(np.array(ends), 1e-10) else ends)


def newcombe(first: np.ndarray, second: np.ndarray) -> tuple[float, float]:
    """Newcombe's interval for the difference of paired yes-or-no values."""
    y, x = first.mean(), second.mean()
    excess, spread = (first * second).mean() - x * y, first.std() * second.std()
    r = excess / spread if spread else 0
    a, b = abs(wilson_interval(y, len(first)) - y), abs(wilson_interval(x, len(second)) - x)[::-1]
    below, above = np.sqrt(a * a - 2 * r * a * b + b * b)
    return y - x - below, y - x + above


def difference(pairs: pd.DataFrame, kpi: str, share: bool) -> Cell:
    """The first column minus the second."""
    cell = plain(pairs[0] - pairs[1])
    if kpi in SHARES_OF_RUNS and cell.observations:
        cell.interval, cell.wilson = newcombe(*pairs.dropna().to_numpy().T), True
    if share:
        cell.interval = tuple(np.clip(cell.interval, -1, 1))
    return cell
