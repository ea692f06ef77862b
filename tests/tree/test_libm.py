#!/usr/bin/env python3
"""The packages know each function of libm that the program calls: test_libm.py SOURCE PROGRAM

A function must be exact (packaging/dist.sh), or be built in plain arithmetic (packaging/libraries.sh).
"""
import re
import subprocess
import sys
from pathlib import Path

source, program = sys.argv[1:]


def symbols(option, path):
    lines = subprocess.check_output(["nm", "-D", option, path], text=True).splitlines()
    return {line.split()[-1].partition("@")[0] for line in lines}


libm = re.search(r"libm\.so\.6 => (\S+)", subprocess.getoutput(f"ldd '{program}'"))
if libm is None:
    print("NOT TRIED, for want of glibc")
    sys.exit(77)
exact = re.search(r"^exact='(.*)'", Path(source, "packaging/dist.sh").read_text(), re.M)[1]
built = re.search(r"build_libm\(\).*?for name in (.*?);", Path(source, "packaging/libraries.sh").read_text(), re.S)[1]
called = symbols("--undefined-only", program) & symbols("--defined-only", libm[1])
assert "log" in called, called
plain = {*built.split(), "erfc"}  # musl has it in the file of erf
unknown = sorted(name for name in called - plain if not re.fullmatch(exact, name))
assert not unknown, f"add {unknown} to `exact` in packaging/dist.sh, or to build_libm in packaging/libraries.sh"
print("[  PASSED  ] 1 test(s).")
