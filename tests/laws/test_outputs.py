#!/usr/bin/env python3
"""Seven laws of the outputs about many runs: test_outputs.py [N [LAW [FIRST]]] tries N random sweeps of each.

means: each output has the means, intervals and counts that means.py computes from the single runs.
spelling: scenarios that differ only in spelling or in written defaults have the same tables, figures and report.
diverged: `stats` has the same p-values in every unit, and prints no `nan` for extreme values.
happened: no output states what did not happen, or draws what the table hides (happened.py).
table: by default, `run` prints one table that fits the width, has each point once, and shows the means of the CSV.
across: `--across` has the cells and the verdicts of the long table, and only best means are bold (across.py).
labels: no figure or table misnames a number, also of a search, a vector or several sessions (labels.py).

The variable SYNOD names the program, and JOBS limits the processes. gnuplot draws every 50th sweep. Unless it
is named, the slow law `labels` gets a twelfth of the sweeps."""
import copy
import difflib
import functools
import html
import io
import json
import multiprocessing
import os
import random
import re
import sys
import tempfile
from collections import Counter
from pathlib import Path
from typing import Iterator

try:
    import numpy as np
    import pandas as pd

    import means
    from labels import law_of_labels
    from means import Cell
except ModuleNotFoundError:
    print("NOT TRIED, for want of pandas, SciPy or scikit-learn")
    sys.exit(77)
from across import law_of_across
from diverged import law_of_diverged
from happened import law_of_happened, without_setup
from sweeps import CASES, COUNT, DELAY, SHARES, Program, Sweep, draw_sweep, respell

TROUBLES = ("unsafe", "stalled", "overloaded")
NUMBER = r"-?\d+\.?\d*(?:e[-+]?\d+)?"
PLACE = rf"{COUNT} = (\d), \S+ = ([^,\n]+)"
HEADINGS = {"latency_mean_s": "mean latency", "messages_per_item": "messages per item"}
KPI_OF_HEADING = {
    "items/s": "throughput_per_s", "latency": "latency_mean_s", "p99": "latency_p99_s", "commit": "commit_mean_s",
    "msgs/item": "messages_per_item", "msgs/inst": "messages_per_instance", "bytes/item": "bytes_per_item",
    "outage": "outage_max_s", "diverged": "divergence", "leader changes": "leader_changes",
    "time with none late": "served_in_time",
    "blocks lost": "blocks_lost", "views given up": "views_given_up", "steady/s": "steady_throughput_per_s"}
SCALES = {"ms": 1e3, "µs": 1e6, "percentage": 100}
seen: Counter = Counter()


def agree(output: str, found: list, wanted: list) -> None:
    seen[output] += 1
    assert len(found) == len(wanted), f"{output}: {found}, but pandas has {wanted}"
    assert np.allclose(np.array(found, float), wanted, 1e-6, 1e-8, True), f"{output}: {found}, but pandas has {wanted}"


def agree_rounded(output: str, texts: list[str], wanted: list[float]) -> None:
    """Each number must be right to its last digit."""
    def is_rounded(text: str, value: float) -> bool:
        digits, _, exponent = text.partition("e")
        return abs(float(text) - value) <= .5001 * 10 ** (int(exponent or 0) - len(digits.partition(".")[2]))
    seen[output] += 1
    wanted = [value for value in wanted if not np.isnan(value)]
    right = len(texts) == len(wanted) and all(map(is_rounded, texts, wanted))
    assert right, f"{output}: {texts}, but pandas has {wanted}"


def agree_in_words(output: str, text: str, cell: Cell, scale: float) -> None:
    """A mean with its half-width, or with both ends, and the number of its runs if some have no value."""
    low, high = cell.interval
    wanted = [cell.mean, (high - low) / 2] if "±" in text else [cell.mean, low, high]
    some = r"n=(\d+)|(\d+)\sof\s\d+"
    agree_rounded(output, re.findall(NUMBER, re.sub(some, "", text)), [scale * it for it in wanted])
    if 0 < cell.counts["values"] < cell.counts["runs"]:
        agree(f"counts in {output}", ["".join(it) for it in re.findall(some, text)], [cell.counts["values"]])


def agree_in_counts(output: str, text: str, counts: dict[str, int]) -> None:
    """A verdict without a number holds for all runs."""
    found = [re.search(rf"(?:(\d+) )?(?:was |were )?{word}", text) for word in TROUBLES]
    agree(f"counts in {output}", [int(it[1] or counts["runs"]) if it else 0 for it in found],
          [counts[it] for it in TROUBLES])


def read_runs(synod: Program, path: str) -> pd.DataFrame:
    return pd.read_csv(io.StringIO(synod("show", path, "--csv")))


def scale_of(label: str) -> float:
    return next((scale for unit, scale in (("(ms)", 1e3), ("(%)", 100), ("(µs)", 1e6)) if unit in label), 1)


class Outputs:
    """Compares each output of one sweep with pandas."""

    def __init__(self, sweep: Sweep, synod: Program, rng: random.Random):
        self.sweep, self.synod, self.rng, self.kpi = sweep, synod, rng, sweep.kpi
        options = ["--kpi", "items" if self.kpi in means.VERDICTS else self.kpi]
        self.summary = synod.run(sweep.scenario, sweep.shards, *options, *["--json"] * (rng.random() < .4))
        self.runs = means.with_values(read_runs(synod, "r.h5"), self.kpi)
        self.keys = ["protocol", COUNT, sweep.other]
        self.points = self.cells(self.runs, self.keys)
        self.compares_nothing = self.runs.value.isna().all() or self.runs.protocol.nunique() < 2
        total = means.count(self.runs)
        features = {word + " runs": total[word] for word in TROUBLES} | {
            "missing values": self.runs.value.isna().any(), "a partial merge": sweep.shards,
            "unequal replications": len({cell.counts["runs"] for cell in self.points.values()}) > 1,
            **{key: key in sweep.scenario for key in ("zip", "skip_unfit", "sample")}}
        seen.update(f"sweeps with {feature}" for feature, has in features.items() if has)

    def cells(self, runs: pd.DataFrame, keys: list[str], averaged: str | None = None) -> dict[tuple, Cell]:
        return means.cells(runs, keys, averaged, self.kpi, self.kpi in SHARES)

    def point(self, protocol: str, count: str, other: str) -> Cell:
        if self.sweep.other == DELAY:
            seconds = float(str(other).split()[0]) / (1000 if "ms" in str(other) else 1)
            other = min((key[2] for key in self.points), key=lambda it: abs(it - seconds))
        return self.points[protocol, int(count), other]

    def terminal(self) -> None:
        has_kpi = self.kpi not in means.VERDICTS and not self.sweep.shards
        if self.summary.startswith("{"):
            for row in json.loads(self.summary)["rows"]:
                cell, found = self.point(*(row[key] for key in self.keys)), row.get(self.kpi) or {"n": 0}
                assert row["verdicts"] == {it: cell.counts[it] for it in means.VERDICTS if cell.counts[it]}, row
                if has_kpi:
                    self.estimate("run --json", found, cell)
        elif self.sweep.other != DELAY:
            for key, cell in self.points.items():
                rows = list(self.rows_of(key))
                assert rows, f"run: no row for {key}"
                for table, row in rows if has_kpi else ():
                    if heading := re.search(rf"{self.kpi.removesuffix('_s')}(?:_s| (ms|%))?\n", table):
                        agree_in_words("run", row.split("  ")[-1], cell, scale_of(f"({heading[1]})"))
                agree_in_counts("run", " ".join(row for _, row in rows), cell.counts)

    def exported(self) -> None:
        words = ["show", "r.h5", "--summary", "--kpi", self.kpi]
        rows = json.loads(self.synod(*words, "--json"))["rows"]
        table = pd.read_csv(io.StringIO(self.synod(*words, "--csv")))
        assert len(rows) == self.runs.point.nunique(), rows
        for name in "point", "mean", "low", "high", "n", "runs":
            agree("--summary --csv", [row[name] for row in rows], list(table[name]))
        for row in rows:
            cell = self.point(*(row[key] for key in self.keys))
            self.estimate("--summary --json", row, cell)
            assert row["runs"] == cell.counts["runs"], row
            assert all(word in row["caveats"] for word in ("unsafe", "stalled") if cell.counts[word]), row

    def paper(self) -> None:
        """The rows follow the points. A formula holds a mean or its interval."""
        if self.sweep.other == DELAY or self.sweep.shards:
            return
        text = self.synod("show", "r.h5", "--latex", "--kpi", self.kpi)
        parts = re.findall(r"toprule(.*?)midrule\n(.*?)\\bottomrule", text, re.DOTALL)  # a long table has several
        head, body = parts[0][0], "".join(rows for _, rows in parts)
        points = list(self.runs[self.keys].drop_duplicates().itertuples(index=False))
        for point, row in zip(points, re.findall(r".* \\\\$", body, re.MULTILINE), strict=True):
            numbers = " ".join(re.findall(r"\$(.*?)\$", row)).replace("\\pm", "±")
            numbers = re.sub(r" \\times 10\^\{(.*?)\}", r"e\1", numbers)
            agree_in_words("--latex", numbers, self.point(*point), scale_of(re.sub(r"[{}\\]", "", head)))

    def rows_of(self, point: tuple) -> Iterator[tuple[str, str]]:
        """The tables of the terminal with their row for a point. A row may stand for several points."""
        for table in re.split(r"\n\n(?:note: |run \d)", self.summary)[0].split("\n\n"):
            same = re.split(r",\s", "".join(re.findall(r"same for all values of ([^:]*):", table)).replace(".kind", ""))
            values = [str(value) for key, value in zip(self.keys, point) if key.removesuffix(".kind") not in same]
            for row in table.splitlines()[0 if values else -1:]:
                fields = re.split("  +", row)
                if len(fields) > len(values) and all(value in it.split(", ") for value, it in zip(values, fields)):
                    yield table, row

    def estimate(self, output: str, found: dict, cell: Cell) -> None:
        agree(output, [found.get(it) for it in ("n", "mean", "low", "high")],
              [len(cell.observations), cell.mean, *cell.interval])

    def stats(self) -> None:
        as_json = self.rng.random() < .6
        text = self.synod("stats", "r.h5", "--kpi", self.kpi, "--by", "protocol", *["--json"] * as_json,
                          may_refuse=self.compares_nothing)
        for part in json.loads(text)["parts"] if as_json and text else []:
            for group in part["groups"]:
                self.estimate("stats --json", group, self.point(group["value"], *re.findall(PLACE, part["part"])[0]))
        for count, other, table in re.findall(rf"^{PLACE}(.*?)(?=^{COUNT}|\Z)", text, re.M | re.S):
            for protocol in self.sweep.scenario["sweep"]["protocol"]:
                if rows := re.findall(rf"^{protocol}  +(.*)", table, re.M):
                    cell = self.point(protocol, count, other)
                    numbers = re.findall(NUMBER, re.sub(r"\d+ [a-z].*", "", rows[0]))
                    agree_rounded("stats", numbers, [len(cell.observations), cell.mean, *cell.interval])
        if text and not as_json:
            self.caption("stats", re.sub(r"\([^()]*\)", "", text), self.runs)

    def worst_case(self) -> None:
        """The interval is widened for the choice, and is not compared."""
        if self.sweep.other == DELAY or self.compares_nothing or self.rng.random() < .7:
            return
        text = self.synod("stats", "r.h5", "--kpi", self.kpi, "--worst-over", "protocol", "--json")
        for part in json.loads(text)["parts"]:
            if part.get("worst") in self.sweep.scenario["sweep"]["protocol"]:
                cell = self.point(part["worst"], *re.findall(PLACE, part["part"])[0])
                agree("stats --worst-over", [part["n"], part["mean"]], [len(cell.observations), cell.mean])

    def words(self) -> None:
        """A sentence has the pairs and the difference of two points."""
        if self.compares_nothing:
            return
        _, count, other = self.rng.choice(list(self.points))
        runs = self.runs[(self.runs[COUNT] == count) & (self.runs[self.sweep.other] == other)]
        if runs.protocol.nunique() < 2:
            return
        where = [word for point in set(runs.point) for word in ("-w", f"point={point}")]
        text = self.synod("stats", "r.h5", "--kpi", self.kpi, "--by", "protocol", "--words", *where)
        sentence, _, caveats = text.partition("\n")
        self.caption("--words", re.sub(r"\([^()]*\)", "", caveats), runs)
        totals = runs.groupby("point")[["unanswered", "items"]].sum()
        must, may = (totals.unanswered > .1 * totals["items"]).any(), (totals.unanswered > 0).any()
        assert must <= ("Unanswered at the end" in caveats) <= may, text
        pairs = runs.pivot(index="replication", columns="protocol", values="value")[runs.protocol.unique()].dropna()
        if found := re.search(r"(\d+) pairs", sentence):
            agree("pairs in --words", [found[1]], [len(pairs)])
        if found := re.search(r"in (\d+) of (\d+) runs (no fault)?", sentence):
            lacking = runs[runs.value.isna()]
            began = lacking.outage_from_s.notna() | (self.kpi != "recovered_s")
            agree("counts in --words", [found[1], found[2]], [(~began if found[3] else began).sum(), len(runs)])
        if found := re.search(rf"(?:, by|difference) ({NUMBER}) ?(ms|µs|percentage)?", sentence):
            by = np.diff(pairs)[:, 0] if len(pairs) else np.diff(runs.groupby("protocol", sort=False).value.mean())
            middle = np.median(np.add.outer(by, by)[np.triu_indices(len(by))]) / 2
            size = (middle if "Hodges-Lehmann" in sentence else by.mean()) * SCALES.get(found[2], 1)
            sign = -1 if re.search("lower with .*, by", sentence) else 1
            agree_rounded("--words", [found[1]], [sign * size])
            if "too few for a test" in sentence and self.kpi not in SHARES:
                agree_rounded("few pairs", re.findall(NUMBER, "".join(re.findall(r"CI ([^)]*)", sentence))),
                              [it * SCALES.get(found[2], 1) for it in means.plain(pd.Series(by)).interval])

    def variant(self, name: str) -> tuple[Program, dict]:
        """A folder, and a scenario with one point of the sweep."""
        protocol, count, other = self.rng.choice(list(self.points))
        scenario = copy.deepcopy(self.sweep.scenario) | {"protocol": protocol, "replications": self.rng.randint(1, 6)}
        for key in ("sweep", "zip", "sample", "panels", "record"):
            scenario.pop(key, None)
        scenario["attacks"][0]["count"] = int(count)
        if self.sweep.other == "case":
            scenario["network"]["bandwidth"], scenario["faults"], scenario["stop"]["time"] = CASES[other]
        return Program(self.synod.folder / name, False), scenario

    def effect(self) -> None:
        """Both arms are also the points of a sweep, in which the attack begins at once or never."""
        synod, scenario = self.variant("effect")
        scenario["attacks"][0]["count"] = max(1, scenario["attacks"][0]["count"])
        synod.run(scenario | {"sweep": {"attacks.0.from": ["0 s", "1000000000 s"]}}, [])
        table = read_runs(synod, "r.h5")
        synod.write(scenario)
        text = synod("effect", "s.yaml", "--without", "attacks.0")
        for point, arm in enumerate(("with", "without")):
            line = "".join(re.findall(f"^runs {arm} attacks.0: (.*)", text, re.M))
            self.caption("effect", line, means.with_values(table[table.point == point], "items"))
        rows = re.findall(r"^([a-z]\w*)  +([-+\d].*)", text.partition("\n\nOf ")[0], re.M)
        units = {it["name"]: it["unit"] for it in json.loads(synod("list", "kpis", "--json"))["kpis"]}
        for kpi in dict(rows):
            numbers = " ".join(part for name, part in rows if name == kpi)  # a wide table has two parts
            arms = table.pivot(index="replication", columns="point", values=kpi)
            difference = means.difference(arms, kpi, units[kpi] == "share")
            agree_rounded("effect", re.findall(NUMBER, numbers), [*arms.mean(), difference.mean, *difference.interval])

    def search(self) -> None:
        """The limit of a replication is the largest delay at which its run meets the condition."""
        synod, scenario = self.variant("search")
        scenario["network"]["latency"] = {"kind": "lognormal", "median": "20 ms", "sigma": .6}
        bound = self.rng.choice([.3, .6])
        scenario["sweep"] = {DELAY: {"from": "5 ms", "to": "305 ms", "step": "20 ms"}}
        scenario["search"] = {"largest": DELAY, "while": f"latency_mean_s < {bound} s"}
        of_run = json.loads(synod.run(scenario, [], "--json"))["limits"]
        runs = means.with_values(read_runs(synod, "r.h5"), "latency_mean_s")
        holds = (runs.verdict == "completed") & (runs.value < bound) & ~(runs.queue_growth > .01)
        limits = runs[DELAY].where(holds).groupby(runs.replication).max()
        cell = means.plain(limits if (limits < runs.groupby("replication")[DELAY].max()).all() else limits[:0])
        assert of_run == json.loads(synod("stats", "r.h5", "--json"))["limits"], "run and stats have other limits"
        agree("limits", [of_run[0][it] for it in ("n", "limit", "low", "high")],
              [len(limits), cell.mean, *np.maximum(cell.interval, 0)])
        text = synod("stats", "r.h5", "--words")
        self.caption("limits", text, runs)
        if of_run[0]["status"] == "found":
            found = re.findall(rf"({NUMBER}) (ms|µs|s)\b", text.splitlines()[0].partition(" was ")[2])
            agree_rounded("limits in --words", [f"{it}e-{np.log10(SCALES.get(unit, 1)):.0f}" for it, unit in found],
                          [cell.mean, *np.maximum(cell.interval, 0)])

    def ranking(self) -> None:
        """Each row is a point of ranking.h5. Incomplete latencies come first, and the others in descending order."""
        synod, scenario = self.variant("ranking")
        synod.write(scenario | {"attacks": [], "stop": scenario["stop"] | {"items": 6}})
        text = synod("explore", "s.yaml", "--worst", "latency_mean_s", "--liars", "1", "--runs", "8", "-j", "1",
                     "-o", "w", may_refuse=bool(scenario.get("faults")))
        if not text:
            return
        runs = means.with_values(read_runs(synod, "w/ranking.h5"), "latency_mean_s")
        cells = means.cells(runs, ["attacks"], None, "latency_mean_s", False)
        long_names, order = dict(re.findall(r"^(\(\d+\))  (\[.*)", text, re.M)), []
        written = re.findall(r"^      - (.*)", synod.read("w/ranking.yaml").replace("kind: ", ""), re.M)
        for name, *numbers in [re.split("  +", row) for row in text.split("\n\n")[1].splitlines()[1:]]:
            own = runs[runs.point == (0 if name == "none" else written.index(long_names.get(name, name)))]
            cell = cells[own.attacks.iloc[0], ]
            agree_rounded("rankings", [it for it in numbers[:3] if it != "-"], [cell.mean, *cell.interval])
            agree("counts in rankings", numbers[3:] or [0],
                  [((own.verdict != "completed") | (own.unfinished_cause == "halted")).sum()])
            harm = np.inf if own.unfinished.any() or own.value.isna().any() else round(cell.mean, 9)
            order.append(harm)
        assert len(order) == len(cells), text
        assert order[0] == np.inf or order[1:] == sorted(order[1:], reverse=True), text
        self.caption("rankings", text, runs)

    def extreme_runs(self, text: str, key: tuple, cell: Cell) -> None:
        """A mean names the runs with its lowest and highest value, unless all are equal."""
        runs = self.runs[(self.runs[self.keys] == list(key)).all(axis=1)]
        values = runs.set_index("run").value.dropna()
        named = [values[int(run)] for run in re.findall(r"[↓↑]#(\d+)", text)]
        if named or (cell.counts["values"] > 0 and not means.is_constant(values.to_numpy())):
            agree("extreme runs in report", named, [values.min(), values.max()])

    def report(self) -> None:
        if self.kpi not in HEADINGS or self.sweep.other == DELAY:
            return
        self.synod("report", "r.h5", "-o", "r.html")
        shown = self.cells(self.runs.assign(value=self.runs.value.mask(self.runs.hidden)), self.keys)
        for table in re.findall("<table.*?</table>", self.synod.read("r.html"), re.S):
            head, *rows = [[html.unescape(re.sub("<.*?>", "", it))
                            for it in re.findall(r"<t[dh]\b.*?</t[dh]>", row, re.S)]
                           for row in re.findall("<tr.*?</tr>", table, re.S)]
            for i, heading in enumerate(head):
                for row in rows if heading.startswith(HEADINGS[self.kpi]) or heading == "runs" else []:
                    if heading == "runs":
                        agree_in_counts("report", row[i], self.point(*row[:3]).counts)
                    else:
                        key = row[0], int(row[1]), row[2]
                        agree_in_words("report", row[i].partition("↓")[0], shown[key], scale_of(heading))
                        self.extreme_runs(row[i], key, shown[key])

    def figure(self, kind: str, *options: str,
               synod: Program | None = None) -> tuple[str, list[tuple[str, list[list[float]]]]]:
        """The caption and the terminal's caveats, and the heading and rows of each block of data. Both are empty if the
        figure is refused."""
        synod = synod or self.synod
        if not (said := synod("plot", "r.h5", "--kind", kind, "-o", f"{kind}.svg", *options, may_refuse=True)):
            return "", []
        lines = re.findall("^set label '(.*)' at screen .* left tc rgb grey_note", synod.read(f"{kind}.gp"), re.M)
        blocks = [block.split("\n") for block in synod.read(f"{kind}.dat").split("# ")[1:]]
        caption = without_setup(" ".join(lines))
        assert len(caption.replace(" %", "%").split()) <= 100, caption
        assert not re.search(r"\d of \d+ runs|Of \d", caption), caption
        return f"{caption}\n{said}", [(head, [[float(it) for it in row.split()] for row in rows if row])
                                      for head, *rows in blocks]

    def drawn(self, kind: str, row: list[float], cell: Cell, scale: float) -> None:
        """A row of data, by the rules of docs/topics/figures.md."""
        n = max(len(cell.observations), cell.n_settings > 0)
        agree(kind, row[1:5], [scale * it for it in (cell.mean, *cell.interval)] + [n])
        agree("counts in data files", row[-4:-1], [cell.counts[it] for it in ("unsafe", "stalled", "many open")])

    def caption(self, kind: str, caption: str, runs: pd.DataFrame) -> None:
        counts, sentence = means.count(runs), re.search(r"(?:Of (\d+) runs|The run )(?:[^.]|\.\d)*", caption)
        agree_in_counts("sentences", sentence[0] if sentence else "", counts)
        assert not sentence or int(sentence[1] or 1) == counts["runs"], f"{kind}: {sentence[0]}, not {len(runs)}"

    def panels(self) -> None:
        """The panel averages over the third key, or fixes it if it is a number."""
        caption, blocks = self.figure("panels")
        runs, other = self.runs, self.sweep.other
        values = runs.groupby(["protocol", COUNT, "replication"]).value
        inert = values.nunique(dropna=False).max() == 1 and values.size().min() == runs[other].nunique() > 1
        inert &= other != "case"  # its runs also differ in the keys of the zip
        assert not blocks or inert == ("do not depend on" in caption), f"panels: {caption}"
        if other == DELAY and not inert:
            runs = runs[runs[other] == runs.value.mask(runs.hidden).groupby(runs[other]).count()[::-1].idxmax()]
        shown = runs.assign(value=runs.value.mask(runs.hidden))
        cells = self.cells(shown, self.keys[:2], other)
        valued = {key: cell for key, cell in cells.items() if cell.n_settings > 0}
        rows = {(re.findall(r"\(a\) (\w+)", head)[0], row[0]): (row, scale_of(head))
                for head, rows in blocks for row in rows if row[4] > 0}
        assert rows.keys() == valued.keys(), f"panels: the points {list(rows)}, but pandas has {list(valued)}"
        for key, (row, scale) in rows.items():
            self.drawn("panels", row, valued[key], scale)
        if valued:
            self.caption("panels", caption, runs)
            n_omitted = runs[other].nunique() - max(it.n_settings for it in valued.values())
            agree("omitted settings", [max(line.count("(no value ") for line in caption.splitlines())], [n_omitted])
            seen["sweeps with omitted settings"] += n_omitted > 0
            n_troubled = sum(cell.counts["marked"] > 0 for cell in valued.values())
            agree("daggers", [len(re.findall("set label '[†‡]' at first", self.synod.read("panels.gp")))], [n_troubled])

    def own_caption(self) -> None:
        """An author's caption above differences keeps the counts of troubled runs, and names both sides."""
        synod, scenario = self.variant("caption")
        protocols = self.sweep.scenario["sweep"]["protocol"]
        panel = {"kpi": self.rng.choice([self.kpi, "unsafe"]), "x": COUNT, "than": f"protocol={protocols[0]}"}
        synod.run(scenario | {"sweep": {"protocol": protocols, COUNT: [0, 2]}, "caption": "Mine.", "panels": [panel]},
                  [])
        caption, blocks = self.figure("panels", synod=synod)
        if blocks:
            seen["own captions"] += 1
            assert re.search(f"Δ.*{protocols[1]}.*{protocols[0]}", caption), caption
            self.caption("own caption", caption, means.with_values(read_runs(synod, "r.h5"), "items"))

    def plot(self) -> None:
        """One more kind of figure, for one value of the third key."""
        if self.sweep.other == DELAY:
            _, blocks = self.figure("scatter", "--kpi", self.kpi, "--x", DELAY)
            scale = scale_of("".join(re.findall(".* rotate by 90", self.synod.read("scatter.gp")))) if blocks else 1
            agree("scatter", sorted(row[1] for _, rows in blocks for row in rows if not np.isnan(row[1])),
                  sorted(scale * cell.mean for cell in self.points.values() if cell.n_settings > 0))
            return
        _, count, other = self.rng.choice(list(self.points))
        kind = "latency-cdf" if "record" in self.sweep.scenario else self.rng.choice(["line", "cost", "box"])
        runs = self.runs[(self.runs[self.sweep.other] == other) & ((self.runs[COUNT] == count) | (kind == "line"))]
        if runs.protocol.nunique() < 2 or (kind == "line" and runs[COUNT].nunique() < 2):
            return
        options = ["--x", COUNT] if kind == "line" else ["-w", f"{COUNT}={count}"]
        options += ["--kpi", self.kpi] if kind != "latency-cdf" else []
        caption, blocks = self.figure(kind, "--by", "protocol", "-w", f"{self.sweep.other}={other}", *options)
        shown = self.runs.assign(value=self.runs.value.mask(self.runs.hidden))
        values = runs.latency_mean_s if kind == "latency-cdf" else shown.value[runs.index]
        assert blocks or values.isna().all(), f"{kind} is refused"
        points = self.cells(shown, self.keys)
        for head, rows in blocks:
            for protocol in set(runs.protocol) & set(re.findall(r"\w+", head)):
                if kind == "box" and head.endswith("x, value"):
                    agree(kind, [row[1] / scale_of(head) for row in rows if not np.isnan(row[1])],
                          sorted(points[protocol, count, other].observations))
                for row in rows if kind in ("line", "cost") else []:
                    cell = points.get((protocol, row[0] if kind == "line" else count, other))
                    if row[4] > 0 or (cell and cell.n_settings > 0):
                        self.drawn(kind, row, cell, scale_of(head))
        if blocks:
            self.caption(kind, caption, runs)


def law_of_means(sweep: Sweep, rng: random.Random, folder: Path, number: int) -> list[str]:
    outputs, failures = Outputs(sweep, Program(folder / "a", number % 50 == 0), rng), []
    checks = [outputs.terminal, outputs.stats, outputs.worst_case, outputs.panels, outputs.plot, outputs.report]
    rarer = {outputs.words: 2, outputs.paper: 2, outputs.effect: 7, outputs.search: 7, outputs.ranking: 25,
             outputs.own_caption: 3, outputs.exported: 2}  # in one of so many sweeps
    for check in checks + [check for check, every in rarer.items() if number % every == 0]:
        try:
            check()
        except (AssertionError, LookupError, ValueError) as failure:
            failures.append(f"{check.__name__}: {failure!r}")
    return failures


def law_of_spelling(sweep: Sweep, rng: random.Random, folder: Path, number: int) -> list[str]:
    """The report contains all kinds of figures. It also quotes the scenario, which is not compared.
    Neither is the note on defaults, since a default that is written out is meant to lose it."""
    if rng.random() < .5:
        del sweep.scenario["panels"]
    if rng.random() < .3:  # the kinds do not tell the values apart
        sweep.scenario["sweep"]["protocol"].append({"kind": sweep.scenario["sweep"]["protocol"][0], "batch": 1})
    form, texts = rng.choice([[], ["--words"], ["--latex"], ["--worst-over", COUNT]]), []
    for name, scenario in (("a", sweep.scenario), ("b", respell(sweep.scenario, rng))):
        synod = Program(folder / name, number % 50 == 0)
        summary = synod.run(scenario, sweep.shards)
        synod("report", "r.h5", "-o", "r.html")
        texts.append({"run": summary, "stats": synod("stats", "r.h5", "--kpi", sweep.kpi, *form, may_refuse=True),
                      "report": re.sub("<pre.*?</pre>|[0-9a-f]{32}", "", synod.read("r.html"), flags=re.S)})
    on_defaults = re.compile(r"\n+(note: |<p>).*(he default (`|<code>)|--defaults).*")
    texts = [{output: on_defaults.sub("", text) for output, text in each.items()} for each in texts]
    seen.update(texts[0].keys())
    return [f"{output}: " + "\n".join(line[:300] for line in list(difflib.unified_diff(
        texts[0][output].splitlines(), texts[1][output].splitlines(), n=0))[3:9])
        for output in texts[0] if texts[0][output] != texts[1][output]]


def law_of_table(sweep: Sweep, rng: random.Random, folder: Path, number: int) -> list[str]:
    while sweep.other == DELAY:  # a sample has no table of points
        sweep = draw_sweep(rng)
    synod, width, scenario = Program(folder / "a", False), rng.randint(80, 140), sweep.scenario
    synod.environment["COLUMNS"] = str(width)
    own, other = scenario["sweep"]["protocol"]
    if has_claim := number % 2 == 0:
        scenario["sweep"] |= {"protocol": ["raft", "pbft", "tendermint", "hotstuff"], COUNT: [0, 1, 2]}
        scenario["claims"] = [{"says": "It is cheaper.", "that": "bytes_per_item lower",
                               "where": [f"protocol={own}", f"{COUNT}=1"], "than": f"protocol={other}"}]
        scenario["claims"] *= rng.choice([1, 4])
    text = synod.run(scenario, [])
    table, _, rest = text.partition("\n\n")
    assert synod("show", "r.h5", "--summary").startswith(table), "the file has another table"
    assert max(map(len, table.splitlines())) <= width, f"wider than {width}:\n{table}"
    rest = re.sub(r"^(system|workload|trouble|defence) +", "", rest, flags=re.M)
    assert not re.search(r"\S  +\S|skewed", rest), f"a second table or a needless caveat:\n{text}"
    head, *rows = [re.split("  +", line) for line in table.splitlines() if not line.startswith(" ")]
    keys, runs = ["protocol", COUNT, sweep.other], read_runs(synod, "r.h5")
    if has_claim and runs.point.nunique() > (23 if len(scenario["claims"]) >= 4 else 30):
        runs = runs[runs.protocol.isin([own, other]) & (runs[COUNT] == 1)]
        seen["tables of claimed points"] += 1
    points = [(row[0], int(row[1]), row[2]) for row in rows]
    assert points == list(runs[keys].drop_duplicates().itertuples(index=False)), f"other points:\n{text}"
    assert "verdict" in head or (runs.verdict == "completed").all(), text
    shown = []
    for i, heading in list(enumerate(head))[3:]:
        name, unit = re.fullmatch(r"(.*?)( ms| s| %|/h|)", heading).groups()
        kpi = "items" if name == "verdict" else KPI_OF_HEADING.get(name + "/s" * (unit == "/h"), name)
        shown += [kpi] * (name != "verdict")
        valued = means.with_values(runs, kpi)
        cells = means.cells(valued.assign(value=valued.value.mask(valued.hidden)), keys, None, kpi, unit == " %")
        for row, cell in zip(rows, map(cells.get, points)):
            if name == "verdict":
                agree_in_counts("verdicts", row[i], cell.counts | {"overloaded": 0}
                                if "..." in row[i] and "overloaded" not in row[i] else cell.counts)
            elif row[i] != "-" or cell.mean != 0:  # the CSV has 0 for a count that does not apply
                agree_in_words("cells", row[i], cell, {" ms": 1e3, " %": 100, "/h": 3600}.get(unit, 1))
    stated = [it for it in ["bytes_per_item"] * has_claim + [sweep.kpi] if it in runs and runs[it].notna().any()]
    assert shown and shown[:len(stated)] == stated[:len(shown)], f"{stated} are not first:\n{table}"
    for names in re.findall(r"^([a-z\d_, ]+): (?:The value|Means)", rest.partition("\n\n")[0], re.M):
        assert set(names.split(", ")) <= set(shown), f"a caveat for a hidden KPI:\n{text}"
    return []


def law_of_extremes(sweep: Sweep, rng: random.Random, folder: Path, number: int) -> list[str]:
    failures, seen["p-values"] = law_of_diverged(rng, folder)
    return failures


def law_of_events(sweep: Sweep, rng: random.Random, folder: Path, number: int) -> list[str]:
    return law_of_happened(rng, Program(folder / "a", False), seen)


def law_of_columns(sweep: Sweep, rng: random.Random, folder: Path, number: int) -> list[str]:
    while sweep.other == DELAY:
        sweep = draw_sweep(rng)
    law_of_across(sweep, rng, Program(folder / "a", False), seen)
    return []


def law_of_names(sweep: Sweep, rng: random.Random, folder: Path, number: int) -> list[str]:
    return law_of_labels(rng, Program(folder / "a", False), number, seen)


def try_sweep(name: str, verbose: bool, number: int) -> tuple[list[str], Counter]:
    rng = random.Random(number)
    seen.clear()
    with tempfile.TemporaryDirectory() as folder:
        try:
            failures = LAWS[name](draw_sweep(rng), rng, Path(folder), number)
        except AssertionError as failure:
            failures = [str(failure)]
        scenarios = [path.read_text() for path in sorted(Path(folder).glob("*/s.yaml")) if failures and verbose]
    return [f"{name}, sweep {number}: {failure}" for failure in failures] + scenarios, seen


def try_law(name: str, first: int, n: int) -> bool:
    n_failed, total = 0, Counter()
    with multiprocessing.Pool(int(os.environ.get("JOBS", 0)) or None) as pool:
        for failures, compared in pool.imap(functools.partial(try_sweep, name, n == 1), range(first, first + n)):
            total += compared
            if failures:
                n_failed += 1
                print("\n".join(failures), flush=True)
    print(f"{name}: {n_failed} of {n} sweeps fail. Compared:", ", ".join(f"{total[it]} {it}" for it in sorted(total)))
    if n_failed > 0 and n > 1:
        print(f"`./dev outputs 1 {name} NUMBER` prints the scenario of a sweep.")
    return n_failed == 0


LAWS = {"means": law_of_means, "spelling": law_of_spelling, "diverged": law_of_extremes, "table": law_of_table,
        "happened": law_of_events, "across": law_of_columns, "labels": law_of_names}

if __name__ == "__main__":
    size, start = int((sys.argv[1:] or ["2000"])[0]), int((sys.argv[3:] or ["0"])[0])
    sizes = dict.fromkeys(sys.argv[2:3], size) or dict.fromkeys(LAWS, size) | {"labels": max(size // 12, min(size, 8))}
    sys.exit(not all([try_law(law, start, n) for law, n in sizes.items()]))
