#!/usr/bin/env python3
"""The demo's report opens with the README's study and a link to the player, and the runs support all its claims."""
import re
import subprocess
import sys
import tempfile
from pathlib import Path

source, synod = sys.argv[1:]
with tempfile.TemporaryDirectory(prefix="synod-test-") as scratch:
    folder = Path(scratch, "demo")
    demo = subprocess.run(["sh", f"{source}/tools/demo.sh", synod, folder], capture_output=True, text=True)
    assert (demo.returncode, demo.stderr) == (0, ""), demo.stderr
    assert (folder / "run.html").exists()
    _, first, second = (folder / "report.html").read_text(encoding="utf-8").split("<section ")

assert "<h1>Three protocols under three attacks</h1>" in first
assert first.index('<a href="run.html">') < first.index("<figure")
assert "<h1>What does consensus buy" in second
CLAIM = re.compile(r'<details class="claim"[^>]*><summary><b class="(\w+)"')
assert CLAIM.findall(first) == ["supported"] * 2, CLAIM.findall(first)
assert set(CLAIM.findall(second)) == {"supported"}, CLAIM.findall(second)
print("[  PASSED  ] 1 test(s).")
