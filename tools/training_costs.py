"""Runs each attack, aggregator, scorer and compression of `fltrain` with 79,510 weights. `./dev costs` runs it.

Each part replaces its like in a plain round: 25 nodes, five of them with `alie`, against `nnm` and the trimmed mean.
A part's cost is the instructions of one round, less those of a run without rounds. The script names the parts that
cost more than five plain rounds, and fails unless `check` warns of each. A part with a warning would need minutes
under valgrind, so its cost is a rough ratio of processor times. The whole takes about three minutes.
"""
import argparse
import json
import os
import re
import resource
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import Any

LIMIT = 5
TRAINING = {"kind": "fltrain", "model": "mlp", "hidden": 100, "data": "synthetic", "features": 784, "rows": 1000,
            "test_rows": 10, "minibatch": 32, "quorum": "n", "rate": 0.05, "rounds": 200}
PLAIN = {"validators": 25, "protocol": "central", "workload": TRAINING, "attacks": [{"kind": "alie", "count": 5}],
         "aggregator": {"kind": "trimmed-mean", "before": "nnm", "faulty": 5}}
RING = {"protocol": "exchange", "network": {"topology": "ring"}}
NEEDED: dict[str, dict[str, Any]] = {
    "attack backdoor": {"attacks": [{"kind": "backdoor", "count": 5, "features": [0], "target": 1}]},
    "attack dissensus": {**RING, "aggregator": "mean"},
    "aggregator clipped-gossip": RING,
    "aggregator bulyan": {"aggregator": {"kind": "bulyan", "faulty": 5}}}


def parts(synod: str) -> Iterator[tuple[str, dict[str, Any]]]:
    def kinds(plural: str) -> list[str]:
        listed = json.loads(subprocess.check_output([synod, "list", plural, "--json"]))
        return [plugin["name"] for plugin in listed[plural]]

    for kind in kinds("attacks"):
        yield f"attack {kind}", {"attacks": [{"kind": kind, "count": 5}]}
    yield "attack adaptive, quick", {"attacks": [{"kind": "adaptive", "count": 5, "search": "quick"}]}
    for kind in kinds("aggregators"):
        yield f"aggregator {kind}", {"aggregator": kind}
    for kind in "bucketing", "clipping", "arc":
        yield f"before {kind}", {"aggregator": {"kind": "trimmed-mean", "before": kind, "faulty": 5}}
    for kind in kinds("scorers"):
        yield f"scorer {kind}", {"scorer": kind}
    for kind in "top-k", "8-bit":
        yield f"compression {kind}", {"workload": {**TRAINING, "compression": kind}}
    yield "rewards proportional", {"rewards": "proportional"}


def call(command: list[str], keys: dict[str, Any]) -> subprocess.CompletedProcess[str]:
    with open("part.yaml", "w") as file:
        json.dump({**PLAIN, **keys}, file)
    return subprocess.run([*command, "part.yaml", "-q"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


def cost(synod: str, is_timed: bool, keys: dict[str, Any]) -> float:
    counter = [] if is_timed else ["valgrind", "--tool=cachegrind", "--cache-sim=no"]
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    done = call([*counter, synod, "run", "-j1"], {"stop": {"items": 1}, **keys})
    if done.returncode < 0:
        sys.exit(done.stdout)
    if is_timed:
        return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before
    return sum(float(count.replace(",", "")) for count in re.findall(r"I +refs: +([\d,]+)", done.stdout))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("synod")
    parser.add_argument("pattern", nargs="?", default="", help="a regular expression for names such as `attack fang`")
    parser.add_argument("--seconds", action="store_true", help="compare processor times, which is quick and rough")
    options = parser.parse_intermixed_args()
    options.synod = os.path.abspath(options.synod)
    refused, silent = [], []
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        start = {timed: cost(options.synod, timed, {"stop": {"time": "1 ms"}}) for timed in {True, options.seconds}}
        plain = {timed: cost(options.synod, timed, {}) - start[timed] for timed in start}
        for name, keys in parts(options.synod):
            if not re.search(options.pattern, name):
                continue
            keys.update(NEEDED.get(name, {}))
            checked = call([options.synod, "check"], keys)
            if checked.returncode != 0:
                refused.append(name)
                continue
            is_declared = "is slow" in checked.stdout
            timed = is_declared or options.seconds
            ratio = (cost(options.synod, timed, keys) - start[timed]) / plain[timed]
            print(f"{name:36}{ratio:7.1f}{'  by time; `check` warns' if is_declared else ''}", flush=True)
            if ratio > LIMIT and not is_declared:
                silent.append(name)
    print("These parts do not fit the scenario:", ", ".join(refused) or "none")
    if silent:
        sys.exit(f"These parts cost more than {LIMIT} plain rounds without a warning: {', '.join(silent)}")


if __name__ == "__main__":
    main()
