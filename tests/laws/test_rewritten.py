#!/usr/bin/env python3
"""A scenario keeps its settings and claims if PyYAML loads and saves it: test_rewritten.py [N [FIRST]]

It tries N of the shipped scenarios with their output of `synod check`, and a stored scenario of each workload. A short
run of the original must serve the rewritten one through `--reuse`, which compares all settings of each point.
"""
import os
import re
import shutil
import sys
import tempfile
from pathlib import Path

import yaml
from test_histories import WORKLOADS
from test_printed import ROOT, synod

SHORT = ["-q", "--force", "--no-table", "--set=replications=1", "--set=stop.events=300"]


def rewritten(path, text, sorts):
    other = path.with_name("rewritten.yml")
    other.write_text(yaml.safe_dump(yaml.safe_load(text), sort_keys=sorts))
    return str(other)


def settings(path):
    done = synod("check", path)
    assert done.returncode == 0, done.stderr
    return [line for line in done.stdout.splitlines() if not line.startswith("#")]


def claims(result):
    said = synod("show", result, "--claims").stdout
    return re.findall(r"^(?:supported|undecided|contradicted).*|of \d+ settings|no run", said, re.M)


def check(path):
    printed = path.with_name("printed.yml")
    printed.write_text(synod("check", str(path)).stdout)
    assert synod("run", str(path), "-o", "first.h5", *SHORT).returncode in (0, 1)
    for sorts in False, True:
        assert settings(rewritten(path, printed.read_text(), sorts)) == settings(str(printed)), "`check` differs"
        done = synod("run", rewritten(path, path.read_text(), sorts), "--reuse=first.h5", "-o", "second.h5", *SHORT)
        assert re.search(r" (\d+) of its \1 runs are reused", done.stderr), done.stderr
        assert claims("first.h5") == claims("second.h5"), "the claims differ"


def stored(workload):
    Path("s.yaml").write_text(f"validators: 4\nprotocol: pbft\nworkload: {workload}\n")
    synod("run", "s.yaml", "-o", "s.h5", *SHORT)
    path = Path(f"{workload}.yaml")
    path.write_text(synod("show", "s.h5", "--scenario").stdout)
    return path


def main():
    n_wanted = int(sys.argv[1]) if len(sys.argv) > 1 else 10000
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    shutil.copytree(ROOT / "scenarios", "shipped", ignore=shutil.ignore_patterns("reader"))
    shipped = sorted(Path("shipped").rglob("*.yaml"))
    paths, n_failed = shipped[first::max(1, len(shipped) // n_wanted)] + list(map(stored, WORKLOADS)), 0
    for path in paths:
        try:
            check(path)
        except AssertionError as error:
            n_failed += 1
            print(f"{path}: {str(error)[:400]}")
    print(f"{n_failed} of {len(paths)} rewritten scenarios are refused, or have other settings or claims.")
    return int(n_failed > 0)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        sys.exit(main())
