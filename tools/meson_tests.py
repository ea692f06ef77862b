#!/usr/bin/env python3
"""Reads what Meson records about the tests of a build folder, for `./dev`.

    meson_tests.py names BUILD    prints the name of each test program
    meson_tests.py targets BUILD NAME...
                                  prints the files that ninja must build for these test programs
    meson_tests.py counts BUILD   prints how many tests of the last run passed, failed and were skipped,
                                  and on stderr the reason of each skip
    meson_tests.py slowest BUILD  prints the ten slowest test programs of the last run

In the gate (GATE=on), a skipped test counts as failed unless tests/skips.txt lists it.
"""
import json
import os
import re
import sys
from pathlib import Path
from typing import Any

SKIPS = Path(__file__).resolve().parent.parent / "tests" / "skips.txt"


def names(build: Path) -> list[str]:
    return [test["name"] for test in json.loads((build / "meson-info" / "intro-tests.json").read_text())]


def targets(build: Path, wanted: list[str]) -> list[str]:
    info = build / "meson-info"
    files = {target["id"]: target["filename"] for target in json.loads((info / "intro-targets.json").read_text())}
    tests = [test for test in json.loads((info / "intro-tests.json").read_text()) if test["name"] in wanted]
    return sorted({os.path.relpath(file, build) for test in tests for name in test["depends"] for file in files[name]})


def intended_skips(build: Path) -> dict[tuple[str, str], str]:
    """The reasons by program and test that tests/skips.txt lists for this build."""
    options = json.loads((build / "meson-info" / "intro-buildoptions.json").read_text())
    is_sanitized = any(option["name"] == "b_sanitize" and "address" in option["value"] for option in options)
    builds = {"all", "sanitized"} if is_sanitized else {"all"}
    rows = [line.split() for line in SKIPS.read_text().splitlines() if line and not line.startswith("#")]
    return {(program, test): " ".join(why) for where, program, test, *why in rows if where in builds}


def total(pattern: str, output: str) -> int:
    return sum(int(number) for number in re.findall(pattern, output, re.MULTILINE))


def stated_reason(output: str, test: str) -> str:
    """What a test says that it lacks, in the line before its skip. A whole program says so anywhere."""
    follows = "" if test == "all" else rf"\n\[  SKIPPED \] {re.escape(test)}$"
    said = re.search(r"^NOT TRIED, for want of (.*)" + follows, output, re.MULTILINE)
    return f"It needs {said[1]}." if said else "Its source has the reason."


def last_runs(build: Path) -> list[dict[str, Any]]:
    log = build / "meson-logs" / "testlog.json"
    runs = [json.loads(line) for line in log.read_text().splitlines()] if log.exists() else []
    return [{**run, "name": re.split("[ :]", run["name"])[-1]} for run in runs]  # without the suites and the project


def slowest(build: Path) -> list[str]:
    runs = sorted(last_runs(build), key=lambda run: -float(run["duration"]))
    return [f"{run['name']} {run['duration']:.0f} s" for run in runs[:10]]


def counts(build: Path) -> tuple[int, int, int]:
    intended = intended_skips(build)
    n_passed = n_failed = n_skipped = 0
    for run in last_runs(build):
        program = run["name"]
        output = run.get("stdout", "") + "\n" + run.get("stderr", "")
        n_passed += total(r"^\[  PASSED  \] (\d+) test\(s\)\.$", output)
        n_failed_here = total(r"^\[  FAILED  \].* (\d+) test\(s\), listed below:$", output)
        if run["result"] not in ("OK", "SKIP"):
            n_failed_here = max(n_failed_here, 1)  # the program may not have come to its end
        n_failed += n_failed_here
        skipped = set(re.findall(r"^\[  SKIPPED \] (\S+)$", output, re.MULTILINE))
        if run["result"] == "SKIP":
            skipped.add("all")
        for test in sorted(skipped):
            if os.environ.get("GATE") == "on" and (program, test) not in intended:
                print(f"dev: {program} skipped `{test}`, which tests/skips.txt does not list", file=sys.stderr)
                n_failed += 1
            else:
                reason = intended.get((program, test)) or stated_reason(output, test)
                print(f"dev: {program} skipped `{test}`. {reason}", file=sys.stderr)
                n_skipped += 1
    return n_passed, n_failed, n_skipped


if __name__ == "__main__":
    if sys.argv[1] == "names":
        print(*names(Path(sys.argv[2])), sep="\n")
    elif sys.argv[1] == "targets":
        print(*targets(Path(sys.argv[2]), sys.argv[3:]), sep="\n")
    elif sys.argv[1] == "slowest":
        print("dev: the slowest were", ", ".join(slowest(Path(sys.argv[2]))))
    else:
        print(*counts(Path(sys.argv[2])))
