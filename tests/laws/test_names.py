#!/usr/bin/env python3
"""The law of names: long names and lists neither join nor hide the points of a sweep.

Usage: test_names.py [N [FIRST]]. $SYNOD is the program. A sweep has four values that differ in two places, at two
sizes. They are names in Latin, Cyrillic or Chinese letters, or lists of faults. Each case pads them at the front, in
the middle or at the end, to 30, 100 or 5,000 bytes. Every output must still have four names, each with its own mean.
"""
import itertools
import json
import os
import re
import subprocess
import sys
import tempfile
import warnings
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "python"))
import synod  # noqa: E402

CASES = list(itertools.product(["long name ", "длинное имя ", "很长的名字", None], [30, 100, 5000], [0, 1, 2]))
STRIDE = 13  # spreads a few cases over all letters, lengths and places
KPI = "latency_mean_s"


def command(*words):
    done = subprocess.run([os.environ["SYNOD"], *words], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout


def padded_sweep(letters, n_bytes, place):
    """Returns the swept key, and the zip in which each of its values has another latency."""
    def padded(parts, padding):
        return parts[:place] + padding + parts[place:]
    pairs = list(itertools.product([1, 2], [3, 4]))
    if letters is None:
        idle = [{"kind": "crash", "nodes": [3], "from": f"{100 + i} s", "lasts": "1 ms"} for i in range(n_bytes // 50)]
        lists = [padded([{"kind": "pause", "nodes": [0], "from": f"{at} ms", "lasts": f"{lasts} ms"}
                         for at, lasts in [(1, 40 * a), (200, 25 * b)]], idle) for a, b in pairs]
        return "faults", {"faults": lists}
    padding = (letters * n_bytes).encode()[:n_bytes].decode(errors="ignore").strip()
    return "case", {"case": [" ".join(padded([f"a{a}", f"b{b}"], [padding])) for a, b in pairs],
                    "network.latency": ["1 ms", "2 ms", "3 ms", "4 ms"]}


def check_names(names, text, output):
    assert len(set(names)) == 4, f"{output} has the names {names}"
    for number in re.findall(r"^\(\d+\)", "\n".join(names), re.M):
        assert f"{number} is" in " ".join(text.split()), f"{output} does not explain {number}"


def check_tables(key):
    said = command("run", "s.yaml", "-q", "--force", "-o", "s.h5", "--kpi", "messages," + KPI)
    assert "covers 8 points" in " ".join(said.split()), f"the claim is not tested at all points:\n{said}"
    rows = command("show", "s.h5", "--summary", "--where", "validators=4").partition("\n\n")[0].splitlines()[1:]
    assert len({re.split("  +", row)[1] for row in rows}) == len(rows) == 4, f"the terminal has {rows}"
    latex = command("show", "s.h5", "--latex", "--kpi", KPI, "--where", "validators=4").replace("{(}", "(")
    rows = latex.partition("\\midrule\n")[2].partition("\\bottomrule")[0].splitlines()
    check_names([row.split(" & ")[1] for row in rows if " & " in row], latex, "LaTeX")
    command("report", "s.h5", "-o", "s.html", "--force")
    report = Path("s.html").read_text()
    rows = re.findall(r"<tr><td>\d</td><td>(.*?)</td>.*completed", report)
    assert len(rows) == 8, f"the report has {len(rows)} rows"
    check_names(rows, report, "the report")
    groups = re.findall(r'"value": "(.*?)", "n"', command("stats", "s.h5", "--kpi", KPI, "--by", key, "--json"))
    assert len(set(groups)) == 4, "`stats` joins values"


def check_figures(key, values):
    result = synod.open("s.h5")
    means = list(1e3 * result.runs[result.runs["validators"] == 4][KPI])
    assert len(set(means)) == 4
    for keys in [{"kind": "panels"}, {"kind": "line", "kpi": KPI, "x": "validators", "by": key},
                 {"kind": "panels", "where": {"validators": 4}, "width": "column"}]:
        figure = result.plot(**keys)
        script, is_along_x = figure._script, "where" in keys
        texts = " ".join(re.findall(r"^set label '(.+)' at", script, re.M))
        if is_along_x:
            shown = re.findall(r"'(.+?)' \d[,)]", re.findall(r"^set xtics .*\(('.*)", script, re.M)[0])
        else:  # the lines of each entry follow its marker
            shown = [" ".join(re.findall("'(.*)'", entry)) for entry in
                     re.findall(r"^set label '' at screen .*\n((?:set label '.+' at .*grey_dark.*\n)+)", script, re.M)]
        check_names(shown, texts, f"the figure {keys}")
        data = figure.data[figure.data["series"] == "mean latency (ms)"]
        data = data if is_along_x else data[data["validators"] == 4]
        assert len(data) == 4, f"the data of {keys} have {len(data)} rows"
        for value, mean in zip(values, means):
            name = data[abs(data["mean latency (ms)"] - mean) < 1e-6]["x_name" if is_along_x else "group"].item()
            parts = [value] if key == "case" else [f"from: {one['from']}, lasts: {one['lasts']}" for one in value]
            assert all(part in name for part in parts), f"the data of {keys} give the mean {mean} another name"


def main():
    n = int(sys.argv[1]) if len(sys.argv) > 1 else len(CASES)
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    n_failed = 0
    for case in (CASES[number * STRIDE % len(CASES)] for number in range(first, first + n)):
        key, zipped = padded_sweep(*case)
        scenario = {"protocol": "pbft", "workload": "requests", "stop": {"items": 10}, "zip": zipped,
                    "sweep": {"validators": [4, 7]}, "claims": [{"says": "Quick.", "that": KPI + " < 9 s"}]}
        Path("s.yaml").write_text(json.dumps(scenario, ensure_ascii=False))
        try:
            check_tables(key)
            check_figures(key, zipped[key])
        except AssertionError as error:
            n_failed += 1
            print(f"{case}: {str(error)[:1500]}")
    print(f"{n_failed} of {n} padded sweeps lose a name or a point.")
    return int(n_failed > 0)


if __name__ == "__main__":
    warnings.simplefilter("ignore")
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        sys.exit(main())
