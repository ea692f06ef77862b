#!/usr/bin/env python3
"""./dev on a system without apt and without the tools for the build. Small scripts stand in for conda and Meson."""
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

CONDA = """#!/bin/sh
echo "$@" >>installed
mkdir -p "$4/bin" "$4/lib"
echo 'mkdir -p build; echo "$LDFLAGS" >build/build.ninja; echo "$CC" >compiler' >"$4/bin/meson"
echo : >"$4/bin/ninja"
chmod +x "$4"/bin/*
"""

with tempfile.TemporaryDirectory() as folder:
    top = Path(folder).resolve()
    (top / "bin").mkdir()
    for name in "cat chmod cp dirname env grep id ln ls mkdir mv rm sed".split():
        (top / "bin" / name).symlink_to(shutil.which(name))
    for name in ["dev", "environment.yml"]:
        shutil.copy(Path(sys.argv[1], name), top)

    def build(root=top):
        return subprocess.run([root / "dev", "build"], env={"PATH": top / "bin"}, capture_output=True, text=True)

    refusal = build()
    assert refusal.returncode == 3 and refusal.stderr.count("\n") == 1, refusal
    assert "install micromamba, mamba or conda" in refusal.stderr

    (top / "bin/mamba").write_text(CONDA)
    (top / "bin/mamba").chmod(0o755)
    (top / "my work").mkdir()
    for name in ["dev", "environment.yml"]:
        shutil.copy(top / name, top / "my work")
    refusal = build(top / "my work")
    assert refusal.returncode == 3 and "path with a space" in refusal.stderr, refusal
    assert not (top / "my work/installed").exists()

    for _ in range(2):
        done = build()
        assert done.returncode == 0, done
    [installed] = (top / "installed").read_text().splitlines()
    assert f"--prefix {top}/build-conda --override-channels --channel conda-forge gcc=16 " in installed
    assert "#" not in installed
    assert (top / "build-conda/lib/libxgboost.so.0").resolve() == top / "build-conda/lib/libxgboost.so"
    assert f"-rpath,{top}/build-conda/lib" in (top / "build/build.ninja").read_text()

    with open(top / "environment.yml", "a") as packages:
        packages.write("  - another\n")
    build()
    assert (top / "installed").read_text().endswith(" another\n")

    for gcc, missing, others, chosen in [("16.2.0", "hdf5", [], "gcc"), ("16.2.0", "nothing", [], "cc"),
                                         ("9", "nothing", [], "gcc"), ("15", "nothing", [], "gcc"),
                                         ("14", "nothing", ["clang-22"], "clang-22")]:
        for name in ["build-conda", "build"]:
            shutil.rmtree(top / name, ignore_errors=True)
        scripts = {"cc": f"echo {gcc}", "meson": 'mkdir -p build; echo "${CC:-cc}" >compiler', "ninja": "",
                   "pkg-config": f'case "$*" in *{missing}*) exit 1 ;; esac', **dict.fromkeys(others, "")}
        for name, script in scripts.items():
            (top / "bin" / name).write_text(f"#!/bin/sh\n{script}\n")
            (top / "bin" / name).chmod(0o755)
        assert build().returncode == 0
        assert (top / "compiler").read_text().strip() == chosen, (gcc, missing)
        assert (top / "build-conda").exists() == (chosen == "gcc")
        assert (top / "build-cc/cc").resolve().name == ("clang-22" if chosen == "clang-22" else "cc")
print("[  PASSED  ] 1 test(s).")
