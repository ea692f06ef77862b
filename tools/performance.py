"""Measures the figures of docs/validation/performance.md on protocols and sweeps. speed/speed.py measures the rest.

`./dev performance [SECTION ...]` calls it. Nothing else should run on the machine meanwhile.
"""
import json
import os
import re
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

SYNOD = str(Path("build/synod").resolve())
MOST_VALIDATORS = 100_000
IN_C = """none central raft pbft streamlet tendermint qbft hotstuff chained-hotstuff jolteon monadbft mysticeti
bullshark tusk nakamoto authority gasper""".split()


def run(*arguments: str, repeat: int = 5, folder: str = ".") -> tuple[float, float]:
    """The median seconds of `synod run` on one thread, and its most memory in MB."""
    seconds, megabytes = [], 0.0
    for _ in range(repeat):
        with tempfile.TemporaryDirectory() as scratch:
            start = time.monotonic()
            process = subprocess.Popen([SYNOD, "run", *arguments, "-q", "-j", "1", "-o", f"{scratch}/r.h5"],
                                       cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            _, status, usage = os.wait4(process.pid, 0)
            seconds.append(time.monotonic() - start)
        if status != 0:
            sys.exit(f"`synod run {' '.join(arguments)}` failed")
        megabytes = max(megabytes, usage.ru_maxrss / 1024)
    return statistics.median(seconds), megabytes


def bench(*arguments: str) -> Any:
    return json.loads(subprocess.check_output([SYNOD, "bench", *arguments, "--json"]))


def demo() -> None:
    """Builds the program anew, as `./dev demo` does on a machine that has the packages."""
    with tempfile.TemporaryDirectory() as folder:
        start = time.monotonic()
        for command in (["meson", "setup", folder, "-Ddebug=false", "-Dc_args=-g1"], ["ninja", "-C", folder, "program"],
                        ["sh", "tools/demo.sh", f"{folder}/synod", f"{folder}/demo"]):
            subprocess.run(command, env=os.environ | {"CCACHE_DISABLE": "1"}, stdout=subprocess.DEVNULL, check=True)
            print(f"after {command[0]}: {time.monotonic() - start:.0f} s")


def starting() -> None:
    print(f"one item: {1e3 * run('bench/pbft-small', '--set', 'stop.items=1')[0]:.0f} ms")
    with tempfile.TemporaryDirectory() as folder:
        for name, text in re.findall(r"^```\w+ (echo\.\w+)\n(.*?)^```", Path("docs/topics/external.md").read_text(),
                                     re.M | re.S):
            Path(folder, name).write_text(text)
        seconds, _ = run("echo.yaml", "--allow-external", "--set", "stop.items=20000", repeat=3, folder=folder)
    print(f"a request to the echo server: {1e6 * seconds / 20000:.0f} µs")


def protocols() -> None:
    for n in (4, 16, 64, 128, 256):
        print(f"pbft, n = {n}: {bench('protocol', 'pbft', '-n', str(n))['ms_per_decision']:.2g} ms")
    in_c = bench("protocol", "tendermint", "-n", "16")["ns_per_message"]
    for name in ("simplex", "minimmit", "votor", "kudzu"):
        ratio = bench("protocol", name, "-n", "16", "--repeat", "1")["ns_per_message"] / in_c
        print(f"a message of {name} takes {ratio:.0f} times as long as one of tendermint")


def sizes() -> None:
    """Doubles the validators until a decision would take more than a second, or the run more than 1 GB."""
    for name in IN_C:
        largest, n = "fewer than 256", 256
        while True:
            result = bench("protocol", name, "-n", str(n), "--repeat", "1")
            used = max(result["ms_per_decision"], result["peak_MB"]) / 1000
            if used > 1:
                break
            largest = f"{n} validators, {result['ms_per_decision']:.0f} ms, {result['peak_MB']:.0f} MB"
            if n == MOST_VALIDATORS or used > 0.5:
                break
            n = min(2 * n, MOST_VALIDATORS)
        print(f"{name}: {largest}")


def growth() -> None:
    """Draws docs/figures/growth.svg."""
    blocks: dict[str, str] = {}
    for case in bench("growth", "--repeat", "3"):
        line = f"{case['value']} {case['processor_ms']} {case['peak_MB']}\n"
        blocks[case["axis"]] = blocks.get(case["axis"], "") + line
    Path("tools/growth.dat").write_text("\n\n".join(blocks.values()))
    subprocess.run(["gnuplot", "growth.gp"], cwd="tools", check=True)


def sweeps() -> None:
    result = bench("sweep", "--repeat", "3")
    print(f"{result['runs_per_s']:.0f} runs a second, {result['speedup']:.2g} times as many as on one thread")
    for n in (10**6, 10**7):
        print(f"{n} decisions: {run('bench/pbft-small', '--set', f'stop.items={n}', repeat=1)[1]:.0f} MB")
    for case in bench("memory", "--repeat", "1"):
        print(f"{case['case']}: {case['bytes_per_item']:.0f} bytes for each item")


def replays() -> None:
    """A limit on the memory turns the replay off, and changes nothing else."""
    tutorial = Path("docs/guide/tutorial.md").read_text().split("```yaml study.yaml\n")[1].split("```")[0]
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(tutorial)
        file.flush()
        for study in (file.name, "consensus", "five-defences"):
            replayed = run(study, repeat=3)[0]
            full = run(study, "--set", "stop.memory=10GiB", repeat=3)[0]
            print(f"{'tutorial' if study == file.name else study}: {replayed:.3g} s, {full:.3g} s in full")


def networks() -> None:
    print("bitcoin: {:.3g} s, {:.0f} MB".format(*run("networks/bitcoin", repeat=1)))
    print("ethereum: {:.3g} s, {:.0f} MB".format(*run("networks/ethereum-mainnet", repeat=1)))


def queue() -> None:
    """Times the event queue with the hold model, in which each event schedules a new one.

    The delay is 0.1 plus an exponential time with mean 0.9. With 100,000 pending events, an event took 276 ns in synod,
    366 ns in Cimba 3.0.0 RC1, 620 ns in ns-3.37 with its priority queue, and 8,004 ns in SimPy. Each simulator has its
    own version of the model, and the other three ran on faster machines."""
    print(f"an event: {bench('hold', '--pending', '100000')['ns_per_event']:.0f} ns")


SECTIONS: dict[str, Callable[[], None]] = {
    section.__name__: section
    for section in (demo, starting, protocols, sizes, growth, sweeps, replays, networks, queue)
}

if __name__ == "__main__":
    if not set(sys.argv[1:]) <= set(SECTIONS):
        sys.exit(f"usage: ./dev performance [{' | '.join(SECTIONS)} ...]")
    print(f"The load of this machine is {os.getloadavg()[0]:.2f}.")
    for wanted in sys.argv[1:] or SECTIONS:
        print(f"\n{wanted}")
        SECTIONS[wanted]()
