#!/usr/bin/env python3
"""The gate counts the tests rightly, and a skip that is not listed fails it."""
import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

TOOL = Path(sys.argv[1], "tools", "meson_tests.py")
PASSED = "[  PASSED  ] 3 test(s).\n"
LISTED = "long_run_without_an_order"


def skip(test):
    return f"[  SKIPPED ] {test}\n{PASSED}[  SKIPPED ] tests: 1 test(s), listed below:\n[  SKIPPED ] {test}\n"


def counts(name, result, output, gate, sanitizer):
    with tempfile.TemporaryDirectory() as build:
        for path, content in [("meson-info/intro-buildoptions.json", [{"name": "b_sanitize", "value": sanitizer}]),
                              ("meson-logs/testlog.json", {"name": name, "result": result, "stderr": output})]:
            Path(build, path).parent.mkdir()
            Path(build, path).write_text(json.dumps(content))
        return subprocess.run([sys.executable, TOOL, "counts", build], env={**os.environ, "GATE": gate},
                              capture_output=True, text=True, check=True)


CASES = [
    ("synod:lab / lab/kv", "OK", PASSED, "on", "none", "3 0 0"),
    ("synod:lab / lab/kv", "FAIL", PASSED + "[  FAILED  ] tests: 2 test(s), listed below:\n", "on", "none", "3 2 0"),
    ("synod:lab / lab/kv", "TIMEOUT", "", "", "none", "0 1 0"),
    ("synod:lab / lab/kv", "OK", skip("other"), "", "none", "3 0 1"),
    ("synod:lab / lab/kv", "OK", skip("other"), "on", "none", "3 1 0"),
    ("synod:lab / lab/kv", "SKIP", "", "on", "none", "0 1 0"),
    ("synod:lab / lab/kv", "OK", skip(LISTED), "on", "address,undefined", "3 1 0"),
    ("synod:lab / lab/memory_use", "OK", skip(LISTED), "on", "none", "3 1 0"),
    ("synod:lab / lab/memory_use", "OK", skip(LISTED), "on", "address,undefined", "3 0 1"),
    ("lab - synod:lab/memory_use", "OK", skip(LISTED), "on", ["address", "undefined"], "3 0 1"),  # Meson 1.12
]
for *case, expected in CASES:
    assert counts(*case).stdout.strip() == expected, case
LACKS = "NOT TRIED, for want of {}\n".format
said = counts("synod:lab / lab/kv", "OK", LACKS("man") + skip("a") + LACKS("MPI") + skip("b"), "", "none").stderr
assert said == "dev: lab/kv skipped `a`. It needs man.\ndev: lab/kv skipped `b`. It needs MPI.\n", said

# In a build without Lua, the output passes through a wrapper before it is counted.
STEPS = """asks() { echo 'NOT TRIED, for want of Lua' >>"$SYNOD_LUA_WANTED"; }
begins() { echo "[ RUN      ] $1"; }
fails() { echo "[  FAILED  ] $1"; }
ends() { echo "[  FAILED  ] tests: $1 test(s), listed below:"; exit $1; }
"""
for steps, status, skips_a, expected in [
        ("asks", 0, False, "0 0 0"),
        ("exit 1", 1, False, "0 1 0"),
        ("ends 2", 2, False, "0 2 0"),
        ("asks; exit 1", 77, False, "0 0 1"),
        ("asks; ends 1", 77, False, "0 0 1"),
        ("asks; kill $$", 143, False, "0 1 0"),
        ("begins a; asks; fails a; ends 1", 0, True, "0 0 1"),
        ("begins a; asks; fails a; begins b; fails b; ends 2", 1, True, "0 1 1"),
        ("begins a; asks; fails a; begins b; exit 1", 1, True, "0 1 1"),
        ("begins a; fails a; begins b; asks; ends 1", 1, False, "0 1 0")]:
    done = subprocess.run([Path(sys.argv[1], "tests/without_lua.py"), "sh", "-c", STEPS + steps],
                          capture_output=True, text=True)
    assert (done.returncode, "Lua\n[  SKIPPED ] a" in done.stdout) == (status, skips_a), steps
    result = {0: "OK", 77: "SKIP"}.get(status, "FAIL")
    assert counts("synod:lab / lab/kv", result, done.stdout, "", "none").stdout.strip() == expected, steps


def dev_passes(meson_status, counts_said):
    """Calls the functions of ./dev that judge the tests, with stand-ins for the programs that they start."""
    dev = Path(sys.argv[1], "dev").read_text()
    functions = re.findall(r"^(?:run_tests|run_built_tests|counts)\(\) \{.*?^\}", dev, re.S | re.M)
    script = ["n_passed=0 n_failed=0 n_skipped=0", "say() { :; }", "compile() { :; }", "rm() { :; }",
              f"meson() {{ return {meson_status}; }}", f"python3() {{ echo {counts_said}; }}",
              *functions, "run_tests build", "counts"]
    return subprocess.run(["sh", "-euc", "\n".join(script)], capture_output=True).returncode == 0


assert dev_passes(0, "3 0 1")
for case in [(1, "3 0 0"), (1, ""), (0, ""), (0, "0 0 0"), (0, "0 0 2"), (0, "3 1 0")]:
    assert not dev_passes(*case), case


def changed_by(edits):
    """Asks ./dev which files have changed, after the edits have moved them into the folder `new`."""
    function = re.search(r"^changed_since\(\) \{.*?^\}", Path(sys.argv[1], "dev").read_text(), re.S | re.M)[0]
    with tempfile.TemporaryDirectory() as folder:
        def shell(script):
            return subprocess.check_output(["sh", "-ec", script], cwd=folder, text=True)

        for name in edits:
            lines = "".join(f"int {name}_{i};\n" for i in range(9))
            Path(folder, name + ".c").write_text('#include "a.h"\nint first;\n' + lines)
        tree = shell("git init -q 2>/dev/null; git add .; git write-tree; mkdir new; mv *.c new").strip()
        for name, edit in edits.items():
            path = Path(folder, "new", name + ".c")
            path.write_text(edit(path.read_text()))
        return shell(f"git add .\n{function}\nchanged_since {tree}").split()


assert changed_by({
    "moved": lambda text: text,
    "new_path": lambda text: text.replace("a.h", "new/a.h"),
    "other_header": lambda text: text.replace("a.h", "new/b.h"),
    "reordered": lambda text: text.replace("int first;\n", "") + "int first;\n",
}) == ["new/other_header.c", "new/reordered.c"]
print("[  PASSED  ] 4 test(s).")
