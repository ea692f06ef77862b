#!/usr/bin/env python3
"""./dev finds each command of its groups, and the laws that concern a folder.

    test_dev.py SOURCE
"""
import re
import subprocess
import sys
from pathlib import Path

root = Path(sys.argv[1])


def dev(*words):
    return subprocess.run([root / "dev", *words], capture_output=True, text=True, check=False)


def laws_for(*paths):
    function = re.search(r"^laws_for\(\) \{.*?^\}", (root / "tools/dev/law.sh").read_text(), re.S | re.M)[0]
    command = ["sh", "-c", f'{function}; laws_for "$@"', "sh", *paths]
    return subprocess.check_output(command, cwd=root, text=True).split()


assert 10 < len(dev("help").stdout.splitlines()) <= 24
assert dev("nothing").returncode == dev("law", "nothing").returncode == dev("write", "pairs").returncode == 2
files = dev("map", "SIM/ENGINE", "queue").stdout.split()
assert files[0] == "sim/engine/" and "queue.c" in files and "disk.c" not in files
assert dev("map", "ueue").stdout == ""
for text in (root / "tools/dev/help").iterdir():
    usage = re.match(r"usage: \./dev ([a-z ]+?) \[", text.read_text())[1].split()
    assert dev(*usage, "--help").stdout == dev(text.stem, "--help").stdout == text.read_text(), text
seen = set()
laws = (root / "tests/laws/laws.txt").read_text()
sampled = set(re.findall(r"^([a-z]+) \|.* (?:quick|slow|long) \w+\.py", laws, re.M))
for group in ["law", "measure", "compare", "write", "package"]:
    script = (root / f"tools/dev/{group}.sh").read_text()
    names = set(re.findall(r"^  ([a-z-]+) ", dev(group).stdout, re.M))
    assert names and not names & seen, group
    seen |= names
    for name in names - sampled:  # Meson finds the scripts of the samples
        assert re.search(rf"^\t?{name}\)", script, re.M) or (root / f"tests/laws/test_{name}.py").exists(), name
    assert set(re.findall(r"^([a-z][a-z-]*)\)$", script, re.M)) <= names, group
for line in laws.splitlines():
    assert line.startswith("#") or all((root / path).exists() for path in line.split("|")[1].split()), line
of_raft = set(laws_for("protocols/raft/election.c"))
assert of_raft >= {"pairs", "soak", "recovery", "repair", "orders"} and not of_raft & {"views", "exchange", "why"}
assert laws_for() == []
assert "tolerance" in laws_for("protocols/part_size.h")
assert laws_for("tests/laws/test_why.py", "tests/laws/steps.h") == ["invariance", "why"]
for script in (root / "tests/laws").glob("*.py"):
    assert laws_for(f"tests/laws/{script.name}"), f"no line of laws.txt names {script.name}"
assert laws_for("./tables/", "docs/guide") == ["forms"]
assert laws_for("docs") == ["prices"]
assert "tolerance" in laws_for("protocols") and laws_for("protocols_of_mine") == []
