#!/usr/bin/env python3
"""./dev on a system without apt and without the tools for the build. Small scripts stand in for conda and Meson."""
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

CONDA = """#!/bin/sh
echo "$@" >>installed
mkdir -p "$5/bin"
echo 'mkdir -p build; echo "$LDFLAGS" >build/build.ninja' >"$5/bin/meson"
echo : >"$5/bin/ninja"
chmod +x "$5"/bin/*
"""

with tempfile.TemporaryDirectory() as folder:
    top = Path(folder).resolve()
    (top / "bin").mkdir()
    for name in "cat chmod cmp cp dirname env grep id ls mkdir mv rm sed".split():
        (top / "bin" / name).symlink_to(shutil.which(name))
    for name in ["dev", "environment.yml"]:
        shutil.copy(Path(sys.argv[1], name), top)

    def build():
        return subprocess.run([top / "dev", "build"], env={"PATH": top / "bin"}, capture_output=True, text=True)

    refusal = build()
    assert refusal.returncode == 3 and refusal.stderr.count("\n") == 1, refusal
    assert "install micromamba, mamba or conda" in refusal.stderr

    (top / "bin/mamba").write_text(CONDA)
    (top / "bin/mamba").chmod(0o755)
    for _ in range(2):
        done = build()
        assert done.returncode == 0, done
    [installed] = (top / "installed").read_text().splitlines()
    assert f"--prefix {top}/build-conda --override-channels --channel conda-forge gcc " in installed
    assert f"-rpath,{top}/build-conda/lib" in (top / "build/build.ninja").read_text()

    with open(top / "environment.yml", "a") as packages:
        packages.write("  - another\n")
    build()
    assert (top / "installed").read_text().endswith(" another\n")

for command, status in [('touch "$SYNOD_LUA_WANTED"; exit 1', 77), ('touch "$SYNOD_LUA_WANTED"', 0), ("exit 1", 1)]:
    done = subprocess.run([Path(sys.argv[1], "tests/without_lua.sh"), "sh", "-c", command], capture_output=True)
    assert done.returncode == status, command
print("[  PASSED  ] 2 test(s).")
