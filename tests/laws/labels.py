"""No output misnames a number. Each kind of figure, `stats` and LaTeX either refuse, or keep these rules:

1. Their numbers, divided by the unit in their label, equal pandas on the tables. The limits of a search are computed
   from its runs.
2. One label has one value in all outputs of a result.
3. A curve's weighted mean or end, and the height of a stacked bar, equal the KPI of their label. The exception is a
   curve over the time of a run with a warm-up, whose axis shows that it includes this time.
4. The mean absolute error and the root mean square error equal scikit-learn's on the recorded rows."""
import io
import random
import re
from collections import Counter
from typing import Any, Iterator

import numpy as np
import pandas as pd
from sklearn.metrics import mean_absolute_error, mean_squared_error

from sweeps import Program

STUDIES = ("search", "vectors", "sessions", "rewards", "numbers", "classes", "sample", "choice")
SCALES = {"%": 100, "ms": 1e3, "µs": 1e6, "kB": 1e-3, "MB": 1e-6, "min": 1 / 60, "h": 1 / 3600}
DELAY = "network.latency.median"
NUMBER = r"-?\d+\.?\d*(?:e[-+]?\d+)?"
# These kinds show means over the points of a sweep. `box` and `violin` show their runs.
OF_POINTS = ("line", "scaling", "pareto", "cost", "availability", "accuracy", "severity", "heat", "scatter", "panels",
             "box", "violin")
# These kinds have no axis with a KPI: they show who is a member, and the ranks of keys.
WITHOUT_KPI = ("stakes", "seats", "influence")
Block = tuple[str, np.ndarray]


def write_table(rng: random.Random, synod: Program, has_classes: bool) -> None:
    def report(truth: Any) -> Any:
        if has_classes:
            return truth if rng.random() < .7 else rng.choice(["oak", "fir"])
        return truth + rng.gauss(0, 1)
    truths = [rng.choice(["oak", "fir"]) if has_classes else rng.gauss(20, 5) for _ in range(48)]
    table = pd.DataFrame({name: [report(truth) for truth in truths] for name in "abcd"}).assign(truth=truths)
    table.to_csv(synod.folder / "t.csv", index=False)


def draw(rng: random.Random, study: str) -> tuple[dict[str, Any], list[str]]:
    """A scenario, and the three KPIs that are requested."""
    scenario: dict[str, Any] = {
        "seed": rng.randrange(10 ** 6), "validators": 4, "replications": rng.choice([2, 3]), "stop": {"items": 24},
        "network": {"latency": {"kind": "lognormal", "median": "5 ms", "sigma": .3}}, "record": ["series", "path"],
        "series": {"window": "500 ms"},
        "sweep": {"protocol": rng.sample(["raft", "pbft", "tendermint"], 2), DELAY: ["2 ms", "5 ms", "9 ms"]}}
    kpis = ["latency_mean_s", rng.choice(["messages_per_item", "throughput_per_s", "latency_p99_s"])]
    if study in ("search", "sample"):
        scenario |= {"workload": "requests", "stop": {"items": 4}, "record": []}
        scenario["sweep"][DELAY] = {"from": "1 ms", "to": "60 ms"}
        if study == "sample":
            return scenario | {"sample": {"kind": "sobol", "points": 32}, "replications": 1}, kpis + ["bytes"]
        scenario["sweep"]["validators"] = [4, 5, 7]
        bound = f"latency_mean_s < {rng.randint(40, 150)} ms"
        return scenario | {"search": {"largest": DELAY, "while": bound}}, ["limit"]
    if study == "sessions":
        workload = {"kind": "fltrain", "sessions": rng.choice([2, 3]), "rounds": 3}
        del scenario["stop"]
        return scenario | {"workload": workload, "record": ["rounds"]}, ["accuracy", "loss", kpis[0]]
    if rng.random() < .5:
        scenario["warmup"] = "600 ms"
    if study in ("rewards", "choice"):
        attack = {"kind": "random"} if study == "rewards" else {"kind": "choose", "among": ["honest", "free-rider"]}
        scenario |= {"workload": {"kind": "dimweight", "arrivals": "10 /s", "quorum": "n"}, "predictor": "oracle",
                     "scorer": "reputation", "rewards": {"kind": "proportional", "sessions": 4},
                     "attacks": [attack | {"count": 1} | ({"every": 6} if study == "choice" else {})]}
        if study == "rewards":
            scenario |= {"validators": 7, "sweep": {"protocol": ["raft", "pbft"], "attacks.0.count": [1, 2, 3]}}
        scenario["record"] += ["decisions", "validators", "roc"] + ["strategies"] * (study == "choice")
        return scenario, [kpis[0], "mae", rng.choice(["rmse", "false_accept_rate", "reward_gini"])]
    scenario["workload"] = {"kind": "readings", "data": "t.csv", "truth": "truth", "quorum": "n", "arrivals": "10 /s"}
    scenario["record"] += ["decisions", "readings"] + ["confusion"] * (study == "classes")
    if study == "classes":
        scenario["replications"] = 8  # for `violin`
    if study == "vectors":
        scenario["workload"]["vector"] = rng.choice([2, 3])
        scenario["stop"] = {"items": 16}
    return scenario, kpis + ["corruption_rate"] if study == "classes" else [kpis[0], "mae", "rmse"]


def name_and_scale(label: str) -> tuple[str, float]:
    name, unit = re.fullmatch(r"\s*(.*?)(?: \(([^()]*)\))?\s*", label).groups()
    return name.replace("’", "'"), SCALES.get(unit, 1)


def are_among(values: Any, others: Any, share: float = 1e-6) -> bool:
    values, others = (np.array(it, float).ravel() for it in (values, others))
    return bool(np.isclose(values[~np.isnan(values), None], others, share, 1e-9).any(axis=1).all())


class Result:
    def __init__(self, synod: Program, scenario: dict[str, Any], seen: Counter):
        self.synod, self.scenario, self.seen = synod, scenario, seen
        self.is_search = "search" in scenario
        self.runs = self.table("runs")
        self.runs["bytes_per_item"] = self.runs.bytes / self.runs["items"]
        self.keys = [it for it in scenario["sweep"] if it != DELAY or not self.is_search]
        self.rows = self.limits() if self.is_search else self.runs
        self.means = self.rows.groupby(self.keys).mean(numeric_only=True)
        self.meanings: dict[str, set[str]] = {}  # the KPIs that have had a label's values in all outputs
        self.failures: list[str] = []

    def table(self, name: str, run: int | None = None) -> pd.DataFrame:
        table = pd.read_csv(io.StringIO(self.synod("show", "r.h5", "--csv", "--table", name)))
        return table if run is None else table[table.run == run]

    def limits(self) -> pd.DataFrame:
        bound = float(self.scenario["search"]["while"].split()[2]) / 1000
        held = self.runs[(self.runs.latency_mean_s < bound) & (self.runs.verdict == "completed")]
        return held.groupby(self.keys + ["replication"])[DELAY].max().rename("limit").reset_index()

    def expect(self, output: str, holds: bool, problem: str) -> None:
        self.seen[output] += 1
        if not holds:
            self.failures.append(f"{output}: {problem}")

    def of_points(self, output: str, label: str, values: Any, kpi: str | None, truth: pd.DataFrame,
                  share: float = 1e-6) -> None:
        """Rules 1 and 2. Without a requested KPI, the values may be those of any KPI."""
        name, scale = name_and_scale(label)
        values = np.array(values, float) / scale
        candidates = [kpi] if kpi else truth.select_dtypes("number")
        fitting = {it for it in candidates if are_among(values, truth[it], share)}
        self.expect(output, bool(fitting), f"`{label}` has {values}, which are not the values of {kpi or 'any KPI'}")
        if fitting:
            self.meanings[name] = self.meanings.get(name, fitting) & fitting
            self.expect(output, bool(self.meanings[name]), f"`{label}` has other values than in another output")

    def of_kpi(self, output: str, label: str, value: float, truth: pd.DataFrame) -> None:
        """Rule 3, if some KPI has this label."""
        name, scale = name_and_scale(label)
        if kpis := self.meanings.get(name):
            self.expect(f"{output} and its KPI", are_among([value / scale], truth[sorted(kpis)]),
                        f"`{label}` gives {value}, which is not the KPI {sorted(kpis)}")

    def figure(self, kind: str, *options: str) -> list[Block]:
        """The heading and the rows of each block of data; none if the figure is refused."""
        if not self.synod("plot", "r.h5", "--kind", kind, "-o", "f.svg", *options, may_refuse=True):
            return []
        blocks = [block.strip().split("\n") for block in re.split("^# ", self.synod.read("f.dat"), flags=re.M)[1:]]
        return [(head, np.array([row.split() for row in rows if row], float)) for head, *rows in blocks if rows]

    def y_label(self) -> str:
        return " ".join(re.findall("^set label '(.*?)' at .* rotate by 90", self.synod.read("f.gp"), re.M))

    def curves(self, kind: str, *options: str) -> Iterator[tuple[str, float, np.ndarray, np.ndarray]]:
        """The label of each curve, the scale of its x, and its points."""
        for head, rows in self.figure(kind, *options):
            if ", low, high" in head:
                x_label = head.rpartition(": ")[2].partition(", " + head.partition(":")[0])[0]
                yield head.partition(":")[0], name_and_scale(x_label)[1], rows[:, 0], rows[:, 1]

    def points(self, kind: str, kpi: str | None) -> None:
        for head, rows in self.figure(kind, *(["--kpi", kpi] if kpi else [])):
            label = head.partition(":")[0]
            if kind == "scatter":
                if head.count(",") > 0 and rows.shape[1] == 2 and not self.is_search or kpi == "limit":
                    self.of_points(kind, self.y_label(), rows[:, 1], kpi, self.means)
            elif kind == "heat":
                self.of_points(kind, label, rows[:, 2], kpi, self.means)
            elif head.endswith("x, value") and label != "outlines":
                self.of_points(kind, label, rows[:, 1], kpi, self.rows)
            elif kind not in ("box", "violin") and ", low, high" in head:
                self.of_points(kind, label, rows[:, 1], kpi, self.means)

    def tables(self, kpi: str) -> None:
        """Their numbers have three digits or more."""
        options = [] if kpi == "limit" else ["--kpi", kpi]
        text = self.synod("stats", "r.h5", "--by", "protocol", "--latex", *options, may_refuse=True)
        parts = re.findall(r"\\multicolumn\{\d+\}\{(?:l|p\{\w+\})\}\{([^;}]*)(.*?)\\bottomrule",
                           text.replace("\\%", "%"), re.S)
        self.expect("stats", bool(parts) or "sample" in self.scenario, f"{kpi} is refused")
        for label, body in parts:
            self.of_points("stats", label, re.findall(rf"^\w+ & \d+ & ({NUMBER}) &", body, re.M), kpi, self.means, 1e-3)
        text = self.synod("show", "r.h5", "--latex", "--kpi", kpi).replace("\\%", "%").replace("{(}", "(")
        if "sample" in self.scenario:
            return
        head, body = re.search(r"toprule\n(.*?)\\midrule\n(.*?)\\bottomrule", text, re.S).groups()
        column = 3 if self.is_search else 2
        cells = [re.split(r"\s*&\s*", re.sub(r"\\multicolumn\{\d\}\{\w\}\{(.*?)\}(?= &| \\\\)", r"\1", line))
                 for line in head.strip().splitlines()]
        label = " ".join(row[column].removesuffix("\\\\").strip() for row in cells if len(row) > column)
        numbers = [re.match(rf"\$({NUMBER})", it[column]) for it in (row.split(" & ") for row in body.splitlines())
                   if len(it) > column]
        digits = min((len(it[1].replace(".", "").lstrip("0")) for it in numbers if it and float(it[1])), default=9)
        self.of_points("LaTeX", " ".join(label.split()), [it[1] for it in numbers if it], kpi, self.means,
                       .51 * 10 ** (1 - digits))

    def recorded_errors(self) -> None:
        """Rule 4."""
        if self.scenario["record"][-1:] != ["readings"]:
            return
        rows = self.table("readings").dropna(subset="decision")
        for name, error in (("mean absolute error", mean_absolute_error),
                            ("root mean square error", lambda *it: mean_squared_error(*it) ** .5)):
            right = [error(run.truth, run.decision) for _, run in rows.groupby("run")]
            for label in {name, name + " of a coordinate"} & set(self.meanings):
                self.expect("scikit-learn", any(np.allclose(self.runs[it], right) for it in self.meanings[label]),
                            f"`{label}` is not the error of the recorded rows")

    def series(self, run: int) -> None:
        table = self.table("series", run)
        for column in {"latency_mean_s", "mae", "row_mae"} & set(table.dropna(axis=1, how="all")):
            for label, _, _, y in self.curves("series", "--kpi", column, "-w", f"run={run}"):
                scale = name_and_scale(label)[1]
                self.expect("series", are_among(y / scale, table[column]), f"`{label}` is not the column {column}")
                windows = table.dropna(subset=column)
                if "warmup" not in self.scenario or column != "latency_mean_s":
                    mean = np.average(windows[column], weights=windows.accepted_per_s * windows.length_s)
                    self.of_kpi("series", label, mean * scale, self.runs.loc[[run]])

    def errors(self, run: int) -> None:
        table = self.table("series", run)
        for label, _, _, y in self.curves("errors", "-w", f"run={run}"):
            values = y / name_and_scale(label)[1]
            self.expect("errors", any(are_among(values, table[it]) for it in table), f"`{label}` is no column")

    def rounds(self, run: int) -> None:
        for label, _, _, y in self.curves("rounds", "-w", f"run={run}"):
            name, scale = name_and_scale(label)
            means = self.table("rounds", run).groupby("session")[name].apply(np.array).mean()
            self.expect("rounds", are_among(y / scale, means), f"`{label}` is not the mean of the sessions")
            self.of_kpi("rounds", label, y[-1], self.runs.loc[[run]])

    def path(self, run: int) -> None:
        if blocks := self.figure("path", "-w", f"run={run}"):
            height = max(rows[0, 2] for head, rows in blocks if head.endswith("from, to"))
            label, items = self.y_label(), self.table("decisions", run)
            mean = (items.decided_s - items.arrived_s).mean() * name_and_scale(label)[1]
            self.expect("path", np.isclose(height, mean), f"`{label}` is {height}, but the items took {mean}")
            self.of_kpi("path", label, height, self.runs.loc[[run]])

    def latency_cdf(self, run: int) -> None:
        for _, scale, x, _ in self.curves("latency-cdf", "-w", f"run={run}"):
            items = self.table("decisions", run)
            self.expect("latency-cdf", are_among(x / scale, items.decided_s - items.arrived_s), "other latencies")

    def reputation(self, run: int) -> None:
        for label, _, _, y in self.curves("reputation", "-w", f"run={run}"):
            column = label.split()[-1] + ("_of_honest" if "honest" in label else "_of_attackers")
            self.expect("reputation", are_among(y, self.table("series", run)[column]), f"`{label}` is not {column}")

    def survival(self, run: int) -> None:
        for _, scale, x, y in self.curves("survival", "-w", f"run={run}"):
            self.expect("survival", are_among(x[y < 100][:1] / scale, [self.runs.detection_s[run]]), "another time")

    def roc(self, run: int) -> None:
        for label, scale, x, y in self.curves("roc", "-w", f"run={run}"):
            area = np.sum(np.diff(x) * (y[1:] + y[:-1]) / 2) / scale / name_and_scale(label)[1]
            self.expect("roc", abs(area - self.runs.auc[run]) < .03, f"the area is {area}")  # the curve has a grid

    def lorenz(self, run: int) -> None:
        for label, scale, x, y in self.curves("lorenz", "-w", f"run={run}"):
            paid = np.cumsum([0, *sorted(self.table("validators", run).reward)])
            right = np.interp(x / scale, np.linspace(0, 1, len(paid)), paid / paid[-1])
            self.expect("lorenz", np.allclose(y / name_and_scale(label)[1], right), "other shares")

    def readings(self, run: int) -> None:
        for head, rows in self.figure("readings", "-w", f"run={run}"):
            if head.endswith("decision"):
                self.expect("readings", are_among(rows[:, 1], self.table("readings", run).decision), "other decisions")

    def sources(self, run: int) -> None:
        for _, rows in self.figure("sources", "-w", f"run={run}")[:1]:
            table = pd.read_csv(self.synod.folder / "t.csv")[:len(self.table("readings", run))]
            is_error = "mean absolute error" in self.synod.read("f.gp")
            measure = mean_absolute_error if is_error else lambda truth, reports: 100 * (truth == reports).mean()
            right = [measure(table.truth, table[it]) for it in "abcd"]
            self.expect("sources", are_among(rows[:, 1], right), f"{rows[:, 1]}, but the table gives {right}")

    def confusion(self, run: int) -> None:
        for _, rows in self.figure("confusion", "-w", f"run={run}")[:1]:
            shares = [0, *self.table("confusion", run).share]
            self.expect("confusion", are_among(rows[:, 2] / 100, shares), "other shares")

    def strategies(self, run: int) -> None:
        for label, _, _, y in self.curves("strategies", "-w", f"run={run}"):
            column = "error" if "error" in label else "share"
            self.expect("strategies", are_among(y / name_and_scale(label)[1], self.table("strategies", run)[column]),
                        f"`{label}` is not the column {column}")

    def limit(self, run: int) -> None:
        for head, rows in self.figure("limit"):
            if head.endswith("searched value"):
                values = rows[:, 1] / name_and_scale(self.y_label())[1]
                self.expect("limit", are_among(values, self.runs.latency_mean_s), "other latencies")


def law_of_labels(rng: random.Random, synod: Program, number: int, seen: Counter) -> list[str]:
    study = STUDIES[number % len(STUDIES)]
    scenario, kpis = draw(rng, study)
    write_table(rng, synod, study == "classes")
    synod.run(scenario, [])
    result = Result(synod, scenario, seen)
    kinds = re.findall(r"^  ([a-z-]+) ", synod("plot", "--list"), re.M)
    for kpi in kpis:
        result.tables(kpi)
    for kind in (it for it in kinds if it in OF_POINTS and (study != "sample" or it == "scatter")):
        for kpi in kpis + [None] * (study not in ("search", "sample")):
            result.points(kind, kpi)
    result.recorded_errors()
    run = rng.randrange(len(result.runs))
    for kind in (it for it in kinds if it not in OF_POINTS + WITHOUT_KPI):
        if kind not in ("series", "errors") or "series" in scenario["record"]:
            getattr(result, kind.replace("-", "_"))(run)  # a new kind needs a check
    return [f"{study}: {failure}" for failure in dict.fromkeys(result.failures)]
