#!/usr/bin/env python3
"""Fuzzes synod's parsers, each in a temporary folder, and prints the covered share of their lines.

It uses libFuzzer with the sanitizers. The target `conditions` includes claims, and `lines` is the output of
external programs. The gate only checks that each target can read its seed inputs.

Inputs are limited to 8 KiB, and sweeps to 64 points. An input fails if it causes a crash or a leak, or needs more
than 20 s or 2 GiB. It also fails if it makes synod try to start a program, or to open a file outside the target's
temporary folder. The bytes of zip and HDF5 files are not fuzzed, since third-party libraries parse them.

The corpus stays beside the program, and failing inputs are saved in `build-fuzz/tests/fuzz/TARGET/findings/`. The
command tries these files first, so `./dev fuzz TARGET 1` replays them. Fix each bug, and add its input to the
parser's tests.
"""
import argparse
import gzip
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
LIMITS = ["-max_len=8192", "-timeout=20", "-report_slow_units=20", "-rss_limit_mb=2048"]
# The files whose lines count. Some of them also write their format.
PARSERS = {
    "scenarios": r"scenarios/reader/[\w/]+",
    "tables": r"(?<!tests/)tables/\w+",
    "journals": r"results/journal\w*",
    "archives": r"results/archive/(zip|verify|figure_origin)",
    "conditions": r"base/vocabulary/(condition|claim_form)|results/where",
    "lines": r"protocols/external/(external|line_formats|maelstrom_services|program_reports)|workloads/program",
}
INIT = '{"dest":"synod","body":{"type":"init_ok","clock":true,"resets":true}}\ndone\n'


def expand(line: str) -> bytes:
    """Writes out the escapes of stored_tables.txt, and INIT, which is a program's first answer."""
    def repeated(match: re.Match[str]) -> str:
        return "".join(match[2].replace("@", str(i)).replace("~", str(i * i % 7)) for i in range(int(match[1])))

    line = re.sub(r"\{(\d+)\*(.*?)\}", repeated, line).replace("INIT", INIT)
    return re.sub(r"\\([ntrf])", lambda match: "\n\t\r\f"["ntrf".index(match[1])], line).encode("latin-1")


def literals(files: str) -> list[str]:
    """The strings in the C files whose paths match, with their escapes."""
    paths = [path for path in SOURCE.glob("*/**/*.c") if re.fullmatch(rf"({files})\.c", str(path.relative_to(SOURCE)))]
    code = re.sub(r'"\n\s*"', "", "".join(path.read_text("latin-1") for path in paths))
    return sorted(set(re.findall(r'"((?:\\.|[^"\\\n])*)"', code)))


def scenario_seeds(work: Path) -> list[bytes]:
    """The shipped and stored scenarios, and those of the manual and the reader's tests. Copies their data to `work`."""
    for folder in ("scenarios", "tests/pairs/data", "tests/kept/data"):
        shutil.copytree(SOURCE / folder, work, dirs_exist_ok=True)
    for stored in (SOURCE / "tests/kept/scenarios.txt").read_bytes().split(b"\n=== ")[1:]:
        name, _, text = stored.partition(b"\n")
        (work / name.decode()).write_bytes(re.sub(rb"(?m)^record: .*", b"", text) + b"\n")  # slow to check
    seeds = [path.read_bytes() for path in sorted(work.rglob("*.yaml"))]
    parts = [part.encode() for page in sorted(SOURCE.glob("docs/**/*.md"))
             for part in re.findall(r"^```yaml.*?\n(.*?)^```", page.read_text(), re.M | re.S)]
    parts += [expand(part) for part in literals(r"tests/scenarios/[\w/]+") if re.match(r"\w+:[ \\]", part)]
    parts += [b"x-a: &a {kind: silent, count: f}\nx-b: &b {from: &t 1 s}\nattacks: [*a, {<<: [*b, *a], until: *t}]\n",
              b"sweep: {attacks: [[{kind: silent, nodes: &n !!python/tuple [1]}], [{kind: twins, nodes: *n}]]}\n"]
    needed = {b"validators:": b" 4\n", b"protocol:": b" pbft\n", b"workload:": b" requests\n"}
    seeds += [b"".join(key + value for key, value in needed.items() if b"\n" + key not in b"\n" + part) + part
              for part in parts]
    return seeds + [seed + b"\fnetwork.latency=5 ms" for seed in seeds[::50]]


def seeds_of(target: str, work: Path) -> list[bytes]:
    if target == "scenarios":
        return scenario_seeds(work)
    if target == "tables":
        lines = (SOURCE / "tests/tables/stored_tables.txt").read_text("latin-1").split("\n")
        whole = (SOURCE / "tests/kept/data/gaps.csv").read_text()
        seeds = [expand(line) for line in lines if line and not line.startswith("#")]
        return seeds + [whole.encode("utf-16"), gzip.compress(whole.encode(), mtime=0)]
    return list(map(expand, re.findall(f"^{target} (.*)", (SOURCE / "tests/fuzz/seeds.txt").read_text(), re.M)))


def coverage(program: Path, target: str, counts: Path) -> str:
    merged = program.parent / target / "coverage.profdata"
    subprocess.check_call(["llvm-profdata-22", "merge", "-o", merged, counts])
    report = json.loads(subprocess.check_output(["llvm-cov-22", "export", "-summary-only", "-instr-profile", merged,
                                                 program]))
    files = [file["summary"]["lines"] for file in report["data"][0]["files"]
             if re.search(rf"/({PARSERS[target]})\.c$", file["filename"])]
    n_covered, n = (sum(file[key] for file in files) for key in ("covered", "count"))
    return f"{n_covered} of {n} lines ({100 * n_covered / n:.0f} %) in {len(files)} files"


def passes(program: Path, target: str, seconds: int, only_seeds: bool, folder: Path) -> bool:
    work, seeds, kept = folder / "work", folder / "seeds", program.parent / target
    work.mkdir()
    seeds.mkdir()
    for i, seed in enumerate(seeds_of(target, work)):
        (seeds / str(i)).write_bytes(seed)

    def run(*arguments: object) -> bool:
        variables = {"UBSAN_OPTIONS": "print_stacktrace=1", "FUZZ_TARGET": target,
                     "LLVM_PROFILE_FILE": str(folder / "counts")}
        return subprocess.call([program, *map(str, arguments)], cwd=work, env=os.environ | variables,
                               stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL) == 0

    if only_seeds:
        return run()
    for name in ("corpus", "findings"):
        (kept / name).mkdir(parents=True, exist_ok=True)
    findings = sorted((kept / "findings").iterdir())
    words = [word for word in literals(PARSERS[target]) if re.fullmatch(r"[ -\[\]-~]{2,20}", word)]
    (folder / "words").write_text("".join(f'"{word}"\n' for word in words))
    options = [*LIMITS, f"-max_total_time={seconds}", f"-artifact_prefix={kept}/findings/", "-dict=../words",
               "-entropic_scale_per_exec_time=1", "-verbosity=0", "-print_funcs=0", "-print_final_stats=1"]
    print(f"{target}: fuzzing for {seconds} s.", flush=True)
    if (findings and not run(*options, *findings)) or not run(*options, kept / "corpus", seeds):
        print(f"{target}: FAILED. The input is in {kept / 'findings'}.", flush=True)
        return False
    print(f"{target}: no finding. The inputs cover {coverage(program, target, folder / 'counts')}.", flush=True)
    return True


def main() -> int:
    parser = argparse.ArgumentParser(prog="./dev fuzz", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=Path, help=argparse.SUPPRESS)
    parser.add_argument("--seeds", action="store_true", help=argparse.SUPPRESS)
    parser.add_argument("target", nargs="?", choices=["all", *PARSERS], default="all")
    parser.add_argument("seconds", nargs="?", type=int, default=60, help="the real time for each target (60)")
    arguments = parser.parse_args()
    if arguments.seconds < 1:
        parser.error("the time must be at least 1 second")
    is_good = True
    for target in PARSERS if arguments.target == "all" else [arguments.target]:
        with tempfile.TemporaryDirectory(prefix="synod-fuzz-") as folder:
            is_good &= passes(arguments.program.resolve(), target, arguments.seconds, arguments.seeds, Path(folder))
    return 0 if is_good else 1


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit("interrupted")
