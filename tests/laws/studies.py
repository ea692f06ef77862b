"""Runs scenarios in a temporary folder, for the laws on whole studies. The variable SYNOD names the program."""
import csv
import functools
import json
import math
import os
import random
import subprocess
import sys
import tempfile
from pathlib import Path


def draw_between(rng: random.Random, low: float, high: float) -> float:
    return float(f"{math.exp(rng.uniform(math.log(low), math.log(high))):.3g}")


def cases(usual):
    """The numbers of the cases that the arguments [N [FIRST]] select."""
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    return range(first, first + (int(sys.argv[1]) if len(sys.argv) > 1 else usual))


def number(text):
    try:
        return float(text or "nan")
    except ValueError:
        return text


@functools.cache
def declared_codes():
    listed = json.loads(subprocess.check_output([os.environ["SYNOD"], "list", "notes", "--json"]))
    return {note["name"] for note in listed["notes"]}


class Study:
    def __init__(self, scenario, tables=None):
        """`tables` are CSV files by their names, as lists of rows."""
        self.scenario = scenario
        self.folder = tempfile.TemporaryDirectory()
        self.path = Path(self.folder.name)
        (self.path / "s.yaml").write_text(json.dumps(scenario))
        for name, rows in (tables or {}).items():
            (self.path / name).write_text("".join(",".join(map(str, row)) + "\n" for row in rows))
        self.call("run", "s.yaml", "-q", "-j", "1", "--no-table", "-o", "s.h5")

    def call(self, *words):
        done = subprocess.run([os.environ["SYNOD"], *words], cwd=self.path, capture_output=True, text=True)
        assert done.returncode in (0, 1), f"{words}: {done.stderr}\n{json.dumps(self.scenario)}"
        return done.stdout

    def table(self, name="runs"):
        rows = csv.DictReader(self.call("show", "s.h5", "--csv", "--table", name).splitlines())
        return [{key: number(text) for key, text in row.items()} for row in rows]

    def notes(self, *codes):
        """The texts of the notes with these codes. A misspelt or retired code fails, since it would find nothing."""
        assert codes and set(codes) <= declared_codes(), f"not all of {codes} are codes of notes"
        listed = json.loads(self.call("show", "s.h5", "--notes", "--json"))
        return [note["text"] for note in listed if note["code"] in codes]

    def results(self, claims):
        """The result of each claim."""
        found = []
        for first in range(0, len(claims), 20):
            some = [{"says": "It holds.", **claim} for claim in claims[first:first + 20]]
            (self.path / "c.yaml").write_text(json.dumps({"claims": some}))
            found += json.loads(self.call("show", "s.h5", "--claims-from", "c.yaml", "--json"))["claims"]
        return [claim["result"] for claim in found]
