#!/usr/bin/env python3
"""The output of `synod check` can be run, and gives the same numbers: test_printed.py [N [FIRST]]

It tries N of the stored and shipped scenarios without a sweep, evenly spread over them.
"""
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SHORT = ["--set", "replications=1", "--set", "stop.events=30000"]  # for the shipped scenarios


def synod(*words):
    return subprocess.run([os.environ["SYNOD"], *words], capture_output=True, text=True, check=False)


def unpack():
    """Fills the current folder as tests/kept/folder.c does, and returns the scenarios with their options."""
    for folder in "tests/pairs/data", "tests/kept/data":
        shutil.copytree(ROOT / folder, ".", dirs_exist_ok=True)
    shutil.copytree(ROOT / "scenarios", "shipped", ignore=shutil.ignore_patterns("reader"))
    os.symlink("shipped/lua", "lua")
    for series in "scenarios.txt", "written.txt":
        parts = re.split(rb"^=== (.*)\n", (ROOT / "tests/kept" / series).read_bytes(), flags=re.M)
        for name, text in zip(parts[1::2], parts[2::2]):
            Path(name.decode()).write_bytes(text.replace(b"record: all\n", b""))
    return ([(path, []) for path in sorted(Path().glob("*.yaml"))]
            + [(path, SHORT) for path in sorted(Path("shipped").rglob("*.yaml"))])


def numbers(path, options):
    done = synod("run", str(path), "-q", "-j", "1", "--json", *options)
    # The setups differ, since the printed scenario has numbers in place of `auto`.
    return json.loads(done.stdout) | {"setup": None} if done.stdout else done.stderr


def main():
    n_wanted = int(sys.argv[1]) if len(sys.argv) > 1 else 10000
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    n_tried = n_failed = 0
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        scenarios = unpack()
        for path, options in scenarios[first::max(1, len(scenarios) // n_wanted)]:
            checked = synod("check", str(path))
            if checked.returncode != 0 or "swept: " in checked.stdout.partition("\n")[0]:
                continue
            printed = path.with_name("printed.yml")
            printed.write_text(checked.stdout)
            n_tried += 1
            before, after = numbers(path, options), numbers(printed, options)
            if isinstance(after, str) or before != after:
                n_failed += 1
                print(f"{path}: {after if isinstance(after, str) else 'other numbers'}")
        os.chdir("/")
    print(f"{n_failed} of {n_tried} printed scenarios are refused, or give other numbers.")
    return 1 if n_failed > 0 or n_tried == 0 else 0


if __name__ == "__main__":
    sys.exit(main())
