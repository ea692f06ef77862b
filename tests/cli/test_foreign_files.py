#!/usr/bin/env python3
"""No command replaces a user's own file, and each replaces its own output: test_foreign_files.py SYNOD

Each command first runs in a clean folder, which shows the files that it writes. It then meets a user's file under each
of these names. That file has the same format as the output, since only such files are hard to tell from it.
"""
import io
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
import zipfile
from pathlib import Path

SYNOD = os.path.abspath(sys.argv.pop(1))

WRITERS = [
    "new",
    "new mine --data table.csv",
    "new mine --kind aggregator",
    "new mine --kind attack --like random",
    "run s.yaml --output out.h5",
    "merge 0.h5 1.h5 --output out.h5",
    "plot r.h5 --kind box --format svg,png,pdf --output out",
    "report r.h5",
    "report r.h5 --output out.htm",
    *(f"trace s.yaml --output out.{ending}" for ending in ("txt", "json", "csv", "html", "svg")),
    "effect s.yaml --set 'faults=[{kind: loss, probability: 0}]' --without faults.0 --items out.csv",
    "explore s.yaml --beyond --runs 2000 --first --output out",
    "explore readings.yaml --worst mae --runs 4 --output out",
    "calibrate s.yaml --to rows.csv --fit network.latency --output out.yaml --figure out.svg",
    "calibrate log.csv --matrix out.csv",
    "pack r.h5 --output out.zip",
]
# The other commands, and the other options whose value is the name of a file. `--postpone` only creates a new file.
READING_COMMANDS = "stats list check show why eval bench verify diff cite".split()
READING_OPTIONS = ("--module --names --data --truth-file --reuse --link --claims-from --to --source --figures --add"
                   " --postpone").split()

INPUTS = {
    "s.yaml": "{validators: 4, protocol: pbft, workload: requests, network: {latency: 10 ms}, stop: {items: 2},"
              " replications: 2}",
    "readings.yaml": "{validators: 4, protocol: pbft, workload: readings, stop: {items: 2}}",
    "table.csv": "a,b,c,d,truth\n1.5,1.6,1.4,1.5,1.5\n2.5,2.6,2.4,2.7,2.5\n",
    "rows.csv": "validators,latency_mean_s\n4,0.1\n7,0.1\n",
    "log.csv": "from,to,kind,size_bytes,sent_s,received_s\n" +
               "".join(f"v{i % 3},v{(i + 1) % 3},a,9,{i},{i + .1 + i % 3}\n" for i in range(1, 1000)),
}


def archive():
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as file:
        file.writestr("thesis/README.txt", "My thesis")
    return content.getvalue()


PAGE = b'<!DOCTYPE html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>Mine</title>\n'
FOREIGN = {
    ".html": [PAGE], ".htm": [PAGE], ".zip": [archive()], ".pdf": [b"%PDF-1.5\n"], ".png": [b"\x89PNG\r\n\x1a\n"],
    ".svg": [b'<?xml version="1.0"?>\n<svg/>\n'], ".json": [b'{"displayTimeUnit":"ms","traceEvents":[]}'],
    ".csv": [b"round_trip_ms,a\na,20\n", b"from,to,kind,message,day\n", b"replication,item,validator,mine\n", b"from"],
}


def synod(command, folder):
    return subprocess.run([SYNOD, *shlex.split(command)], cwd=folder, capture_output=True, text=True)


def files_in(folder):
    return {path.relative_to(folder) for path in folder.rglob("*") if path.is_file() and path.name != ".synod-plot"}


class ForeignFiles(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        temporary = tempfile.TemporaryDirectory(prefix="synod-test-")
        cls.addClassCleanup(temporary.cleanup)
        cls.inputs, cls.folder = Path(temporary.name, "inputs"), Path(temporary.name, "work")
        cls.inputs.mkdir()
        for name, text in INPUTS.items():
            (cls.inputs / name).write_text(text)
        for words in "-o r.h5", "--shard 0/2 -o 0.h5", "--shard 1/2 -o 1.h5":
            synod(f"run s.yaml {words}", cls.inputs).check_returncode()

    def begin(self, name=None, content=b""):
        """Makes a folder with the inputs, and perhaps with a file of the user."""
        shutil.rmtree(self.folder, ignore_errors=True)
        shutil.copytree(self.inputs, self.folder)
        if name is not None:
            (self.folder / name).parent.mkdir(exist_ok=True)
            (self.folder / name).write_bytes(content)

    def check_refusal(self, command, name, content):
        self.begin(name, content)
        done = synod(command, self.folder)
        self.assertEqual((self.folder / name).read_bytes(), content)
        self.assertRegex(done.stderr, "--force|is not a result file")

    def check_writer(self, command):
        self.begin()
        first = synod(command, self.folder)
        outputs = sorted(files_in(self.folder) - files_in(self.inputs))
        self.assertTrue(outputs, first.stderr)
        if not command.startswith("new"):  # users edit what `new` writes
            again = synod(command, self.folder)
            self.assertEqual(again.returncode, first.returncode, again.stderr)
            self.assertNotIn("--force", again.stderr)
        for name in outputs:
            for content in FOREIGN.get(name.suffix, [b"# My notes\n"]):
                with self.subTest(name=name, content=content):
                    self.check_refusal(command, name, content)
        # Even --force replaces no other file by a result, and `new` only adds the schema if its name is free.
        forced = [name for name in outputs if name.suffix != ".h5" and not name.name.endswith("schema.json")]
        for name in forced:
            (self.folder / name).parent.mkdir(exist_ok=True)
            (self.folder / name).write_text("mine\n")
        for name in set(outputs) - set(forced):
            (self.folder / name).unlink(missing_ok=True)
        self.assertEqual(synod(f"{command} --force", self.folder).returncode, first.returncode)
        self.assertEqual([name for name in forced if (self.folder / name).read_bytes() == b"mine\n"], [])

    def test_each_output_spares_a_foreign_file(self):
        for command in WRITERS:
            with self.subTest(command):
                self.check_writer(command)

    def test_each_command_and_each_option_for_a_file_is_covered(self):
        commands = re.findall(r"^  ([a-z]+)  ", synod("--help", self.inputs).stdout, re.MULTILINE)
        self.assertCountEqual(commands, {command.split()[0] for command in WRITERS} | set(READING_COMMANDS))
        for command in commands:
            options = re.findall(r"^  (?:-., )?(--[a-z-]+) ?(\S*)", synod(f"help {command}", self.inputs).stdout,
                                 re.MULTILINE)
            tried = {word for line in WRITERS if line.split()[0] == command for word in line.split()}
            for option, value in options:
                if re.search(r"FILE|DIR|FOLDER|PATH|\.[a-z]", value) or option == "--output":
                    self.assertIn(option, tried.union(READING_OPTIONS), f"add `{command} {option}` to this test")

    def test_an_image_beside_a_figure_in_another_format_is_foreign(self):
        self.begin("paper.pdf", FOREIGN[".pdf"][0])
        synod("plot r.h5 --kind box -o paper.svg", self.folder).check_returncode()
        self.assertEqual(synod("plot r.h5 --kind box -o paper.pdf", self.folder).returncode, 2)

    def test_a_search_spares_a_result_of_the_user(self):
        command = next(command for command in WRITERS if "--worst" in command)
        self.check_refusal(command, "out/ranking.h5", (self.inputs / "r.h5").read_bytes())

    def test_a_report_of_release_1_9_is_replaced(self):
        self.begin("report.html", PAGE + b"<style>\n:root { color-scheme: light dark; --paper: #fff; --ink: #1c1c1c; "
                   b"--pale: #5c5c5c; --line: #d8d8d8;")
        synod("report r.h5", self.folder).check_returncode()


unittest.main()
