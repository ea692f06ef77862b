#!/usr/bin/env python3
"""Everything that `synod new` can write also runs.

Usage: test_new.py SYNOD [TEST...]. The program itself says what it can write, so a new template is tested without
an edit here. Each case runs the command that `new` prints, with fewer and shorter runs."""
import json
import os
import random
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SYNOD = Path(sys.argv.pop(1)).resolve()
ENVIRONMENT = os.environ | {"PATH": f"{SYNOD.parent}:{os.environ['PATH']}"}
SHORT = "-j 1 --set replications=1 --set stop.items=2"
# Between them, these forms must use every option for tables.
DATA_FORMS = [
    "--data wide.csv",
    "--data wide.csv --sources a,b,c,d --truth truth --unit kg --missing -200 --set validators=4",
    "--data wide.csv --sources a,b,c,d --time day --time-format %Y-%m-%d --columns '{a: number}' --form '{header: 1}'",
    "--data wide.csv --like consensus --sources a,b,c,d --truth truth",
    "--data wide.csv --like consensus-demo --target truth",
    "--data wide.csv --target truth --features a,b",
    "--data wide.csv --label heavy --features a,b",
    "--data wide.csv --label truth --features a,b",
    "--data long.csv --item parcel --source scale --value weight --truth-file truths.csv",
    "--data long.csv --item parcel --source scale --value weight --fault-labels stuck --faulty-sources d",
]


def tables() -> dict[str, str]:
    rng = random.Random(1)
    wide, long, truths = ["day,a,b,c,d,truth,heavy"], ["parcel,scale,weight,stuck"], ["parcel,truth"]
    for i in range(300):
        truth = rng.uniform(10, 30)
        weights = [f"{rng.gauss(truth, 1):.2f}" for _ in "abcd"]
        wide.append(f"2020-{i // 25 + 1:02}-{i % 25 + 1:02},{','.join(weights)},{truth:.2f},{int(truth > 20)}")
        long += [f"p{i},{scale},{weight},{int(i % 50 == 0)}" for scale, weight in zip("abcd", weights)]
        truths.append(f"p{i},{truth:.2f}")
    return {"wide.csv": "\n".join(wide), "long.csv": "\n".join(long), "truths.csv": "\n".join(truths)}


class New(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def attempt(self, command: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(command, shell=True, cwd=self.folder, env=ENVIRONMENT, capture_output=True, text=True,
                              check=False)

    def output(self, command: str) -> str:
        done = self.attempt(command)
        if "libxgboost" not in done.stderr:  # the library is optional
            self.assertEqual(done.returncode, 0, f"{command}\n{done.stderr}")
        return done.stdout

    def names(self, plural: str) -> list[str]:
        return [entry["name"] for entry in json.loads(self.output(f"synod list {plural} --json"))[plural]]

    def follow(self, printed: str, options: str = "") -> None:
        """Runs the commands that `new` has printed. The exit status of `run` also covers runs that fail."""
        commands = re.findall(r"`([^`]*synod (?:run|explore) [^`]*)`", printed)
        self.assertTrue(commands, printed)
        for command in commands:
            command = command.replace("cc -O2 ", "cc -O0 -Wall -Werror ")
            if "synod explore" in command:
                self.output(re.sub(r"--runs \d+", "--runs 3", command))
            else:
                self.output(f"{command} {SHORT} {options}")

    def test_the_template_of_a_scenario(self) -> None:
        self.follow(self.output("synod new"))

    def test_each_shipped_scenario(self) -> None:
        """The first shard has only one run, but `run` reads and checks all points."""
        for i, name in enumerate(self.names("scenarios")):
            with self.subTest(name):
                self.follow(self.output(f"synod new copy{i} --like {name}"), f"--shard 0/1000 -o copy{i}.h5")

    def test_a_copy_needs_the_files_next_to_its_original(self) -> None:
        (self.folder / "own").mkdir()
        (self.folder / "own/wide.csv").write_text(tables()["wide.csv"])
        (self.folder / "own/a.yaml").write_text(
            "protocol: raft\nworkload: {kind: readings, data: wide.csv, sources: [a, b, c], truth: truth}\n")
        self.follow(self.output("synod new own/b --like own/a.yaml"))
        for i, original in enumerate(["own/a.yaml", "lua/flaws/ibft"]):
            refused = self.attempt(f"synod new copy{i} --like {original}")
            self.assertEqual(refused.returncode, 2)
            self.assertFalse((self.folder / f"copy{i}.yaml").exists())
            self.output(f"cp {' '.join(refused.stderr.splitlines()[1:])} .")
            self.output(f"synod new copy{i} --like {original} && synod check copy{i}.yaml")

    def test_each_template_of_a_plugin(self) -> None:
        kinds = re.split(", | or ", re.search("KIND is (.*)", self.output("synod new --help"))[1])
        templates = (Path(__file__).parents[3] / "scenarios/new").glob("*.lua")
        self.assertLessEqual({path.stem for path in templates}, set(kinds))
        for kind in kinds:
            for name in f"my-{kind}.lua", f"my-{kind}.c":
                with self.subTest(name):
                    new = self.attempt(f"synod new {name} --kind {kind}")
                    if "have templates in C" not in new.stderr:
                        self.follow(new.stdout)

    def test_each_copy_of_a_plugin(self) -> None:
        n_copies = 0
        for kind in "protocol", "attack":
            for name in self.names(kind + "s"):
                with self.subTest(name):
                    new = self.attempt(f"synod new --kind {kind} --like {name}")
                    if f"there is no {kind} `{name}` to copy" not in new.stderr:
                        self.follow(new.stdout)
                        n_copies += 1
        self.assertGreaterEqual(n_copies, 5)

    def test_each_form_of_a_table(self) -> None:
        options = set(re.findall(r"^  (--[a-z-]+)", self.output("synod new --help"), re.MULTILINE))
        others = {"--kind", "--force", "--module", "--allow-external", "--allow-command"}
        self.assertEqual(options - others - set(" ".join(DATA_FORMS).split()), set())
        for name, text in tables().items():
            (self.folder / name).write_text(text + "\n")
        for form in DATA_FORMS:
            with self.subTest(form):
                self.follow(self.output(f"synod new study --force {form}"))


if __name__ == "__main__":
    unittest.main()
