#!/usr/bin/env python3
"""other_systems.py BUILD SYSTEM [FOLDER ...]: checks that the C files of a build compile for macOS on ARM, or for musl.

It checks syntax, types and declarations, with the build's own options and with warnings as errors. It neither links nor
runs anything. The compiler and the system's headers are those of the program `zig`, which $ZIG may name. The headers of
libraries are this machine's.
"""
import concurrent.futures
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile

TARGETS = {"macos": "aarch64-macos.13.0", "musl": "aarch64-linux-musl"}
WARNINGS = ["-Werror", "-Wno-gnu-zero-variadic-macro-arguments"]
INCLUDE = pathlib.Path("/usr/include")
# The headers of libraries that lie among those of this machine's C library.
LIBRARIES = ["archive*.h", "cmocka*.h", "gsl", "jansson*.h", "lua*.h", "raft*", "sleef*.h", "xgboost",
             "xxh*.h", "yaml.h", "zconf.h", "zlib.h"]


def compiler(zig: str, system: str, folder: pathlib.Path) -> list[str]:
    """The command for clang with the system's headers and those of the libraries."""
    for pattern in LIBRARIES:
        for parent in [INCLUDE, *INCLUDE.glob("*-linux-gnu")]:
            for header in parent.glob(pattern):
                if not (folder / header.name).exists():
                    (folder / header.name).symlink_to(header)
    if system == "macos":
        (folder / "features.h").touch()  # HDF5's headers include it if the library was configured for Linux
    said = subprocess.run([zig, "cc", "-target", TARGETS[system], "-E", "-v", "-x", "c", os.devnull], text=True,
                          capture_output=True, check=True).stderr
    headers = re.findall(r"^ (/\S+)$", said.partition("search starts here")[2], re.M)
    triple = re.findall(r"-triple (\S+)", said)[0]
    # Without the macro, the header of cmocka 1.1 overlooks that musl has uintptr_t.
    options = ["-include", "../base/system/musl_streams.h", "-D_UINTPTR_T_DEFINED"] if system == "musl" else []
    return [zig, "clang", "-target", triple, "-nostdinc", *(f"-isystem{path}" for path in [*headers, folder]), *options,
            "-fsyntax-only"]


def sources(build: str, system: str) -> dict[str, list[str]]:
    """The options of each file, from the first command that compiles it."""
    found: dict[str, list[str]] = {}
    for entry in json.loads(pathlib.Path(build, "compile_commands.json").read_text()):
        words = shlex.split(entry["command"])
        if "-mavx2" not in words:
            found.setdefault(entry["file"], [word for word in words if re.match(r"-([IDU]|W(?![pl],)|std=)", word)])
    options = found.pop("../base/system/linux.c", None) or found["../base/system/portable.c"]
    found["../base/system/portable.c"] = options
    if system != "macos":
        found["../base/system/linux.c"] = options
    return found


def main(build: str, system: str, *folders: str) -> int:
    zig = shutil.which(os.environ.get("ZIG", "zig"))
    if zig is None:
        sys.exit("this check needs the program `zig`: install it, for example from conda-forge, or name it in $ZIG")
    if system not in TARGETS:
        sys.exit(f"{system} is no known system: choose {' or '.join(TARGETS)}")
    chosen = {file: options for file, options in sources(build, system).items()
              if not folders or file.removeprefix("../").startswith(folders)}
    with tempfile.TemporaryDirectory() as folder, concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        command = compiler(zig, system, pathlib.Path(folder))
        n_failed = 0
        for result in pool.map(lambda file: subprocess.run([*command, *chosen[file], *WARNINGS, file], cwd=build,
                                                           text=True, capture_output=True), chosen):
            n_failed += result.returncode != 0
            print(result.stderr, end="", flush=True)
    print(f"{len(chosen) - n_failed} of {len(chosen)} files compile for {TARGETS[system]}")
    return int(n_failed > 0 or not chosen)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
