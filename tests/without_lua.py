#!/usr/bin/env python3
"""Runs a test program in a build without Lua. A test that has asked for a script and then failed counts as skipped.

Each request adds a line to the program's output (sim/script/without_lua.c), between the lines with which
cmocka begins and ends a test. A program without such lines is a single test. Other failures and crashes remain."""
import os
import re
import subprocess
import sys
import tempfile

WANTED = "NOT TRIED, for want of Lua\n"
FAILURES = re.compile(r"^\[  FAILED  \].* (\d+) test\(s\), listed below:$", re.MULTILINE)

with tempfile.NamedTemporaryFile() as file, open(file.name, "a") as log:
    environment = {**os.environ, "SYNOD_LUA_WANTED": file.name}
    status = subprocess.run(sys.argv[1:], stdout=log, stderr=log, env=environment).returncode
    output, *tests = re.split(r"(?=\[ RUN      \] )", file.read().decode(errors="replace"))

if not tests and status > 0 and WANTED in output:
    print(WANTED + FAILURES.sub("", output))
    sys.exit(77)
n_excused = 0
for test in tests:
    name = test.split()[3]
    before, failure, after = test.partition(f"[  FAILED  ] {name}\n")
    if failure and WANTED in before:
        n_excused += test.split("[  PASSED  ]")[0].count(failure)  # Python reports each subtest
        test = f"{WANTED}[  SKIPPED ] {name}\n{after}"
    output += test
summary = FAILURES.search(output)
if summary and n_excused > 0:
    n_failed = int(summary[1]) - n_excused
    output = output[:summary.start(1)] + str(n_failed) + output[summary.end(1):]
    status = min(status, n_failed)
print(output, end="")
sys.exit(status if status >= 0 else 128 - status)
