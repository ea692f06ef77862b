"""Random ragged sweeps, other spellings of them, and the program that runs them."""
import copy
import json
import os
import random
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any

COUNT, DELAY = "attacks.0.count", "network.latency.median"
SHARES = ("unanswered_rate", "unsafe", "stalled")
KPIS = ("latency_mean_s",) * 4 + ("latency_p99_s", "recovered_s", "messages_per_item", "items") + SHARES

# bandwidth, faults and length of the run
CASES = {
    "calm": ("1 Gbit/s", [], "3 s"),
    "narrow": ("600 kbit/s", [], "2 s"),
    "choked": ("300 kbit/s", [], "2 s"),
    "halved": ("1 Gbit/s", [{"kind": "crash", "nodes": [2, 3], "from": "150 ms"}], "100 s"),
    "headless": ("1 Gbit/s", [{"kind": "crash", "nodes": [0], "from": "200 ms"}], "2 s"),
    "late": ("1 Gbit/s", [{"kind": "crash", "nodes": [2, 3], "from": "50 s"}], "100 s"),
    "split": ("1 Gbit/s", [{"kind": "partition", "groups": [[0, 1]], "from": "150 ms", "until": "9 s"}], "2 s"),
}

# gnuplot takes most of the time, and computes no number. Its stand-in copies the commands and data into the figure.
STAND_IN = """#!/bin/sh
suffix=${3#*[\\"\\']}
{ echo '<?xml version="1.0"?><svg viewBox="0 0 9 9"><desc></desc>'
  grep -hv '^#' "$4" "${4%.gp}.dat"; echo '</svg>'; } \\
    >"${4%.gp}.svg${suffix%?}"
"""


@dataclass
class Sweep:
    scenario: dict[str, Any]
    other: str  # the third swept key, after the protocol and the number of attackers
    kpi: str
    shards: list[str]  # of a partial merge


def draw_sweep(rng: random.Random) -> Sweep:
    scenario: dict[str, Any] = {
        "seed": rng.randrange(10 ** 6), "validators": 4, "stop": {"items": rng.choice([6, 12]), "time": "2 s"},
        "replications": rng.choice([1, 2, 3, 5, 6]),
        "network": {"latency": {"kind": "lognormal", "median": "20 ms", "sigma": rng.choice([.2, .6])}},
        "workload": {"kind": "requests", "size": "4 KiB", "arrivals": {"kind": "poisson", "rate": "20 /s"}},
        "attacks": [{"kind": rng.choice(["equivocate", "equivocate", "silent"]), "count": 0}],
        "sweep": {"protocol": rng.sample(["raft", "pbft", "tendermint"], 2),
                  COUNT: rng.choice([[0, 1], [0, 2], [1, 2]])}}
    other = rng.choice(["case"] * 3 + ["attacks.0.kind"] * 2 + [DELAY])
    if other == "case":
        names = rng.sample(list(CASES), rng.choice([2, 3, 4]))
        keys = ("network.bandwidth", "faults", "stop.time")
        scenario["zip"] = {"case": names} | {key: [CASES[name][i] for name in names] for i, key in enumerate(keys)}
    elif other == DELAY:
        scenario["sample"] = {"kind": "sobol", "points": 4}
        scenario["sweep"][DELAY] = {"from": "10 ms", "to": "300 ms"}
    else:
        scenario["skip_unfit"] = "on"
        scenario["sweep"][other] = ["equivocate"] + rng.sample(["silent", "withhold", "double-vote", "collude"], 2)
    if other != DELAY and rng.random() < .1:  # nothing is random without attackers
        scenario["network"]["latency"] = "20 ms"
        scenario["workload"]["arrivals"]["kind"] = "regular"
    shards = [f"{i}/3" for i in rng.sample(range(3), 2)] if rng.random() < .2 else []
    if not shards and rng.random() < .5:
        scenario["replications"] = {"min": 3, "max": 7, "until": {"kpi": "latency_mean_s", "halfwidth": "10 %"}}
    kpi = rng.choice(KPIS)
    if rng.random() < .2:
        scenario["record"] = ["decisions"]
    scenario["panels"] = [{"kpi": kpi, "x": COUNT, "by": ["protocol"]}]
    return Sweep(scenario, other, kpi, shards)


def respell(scenario: dict[str, Any], rng: random.Random) -> dict[str, Any]:
    """The same scenario in other words: other units and orders, long and short forms, and written defaults."""
    new = copy.deepcopy(scenario)
    defaults = [("workload", "clients", "auto"), ("network", "loss", 0), ("network", "topology", "full")]
    for section, key, value in rng.sample(defaults, rng.randrange(3)):
        new[section][key] = value
    new |= dict(rng.sample([("warmup", "0 s"), ("faulty", "auto"), ("skip_unfit", new.get("skip_unfit", "off"))], 1))
    if isinstance(new["replications"], int) and rng.random() < .5:
        new["replications"] = {"max": new["replications"]}
    if rng.random() < .5:
        new["workload"] = dict(reversed(new["workload"].items()))
    has_maps = any(isinstance(it, dict) for it in new["sweep"]["protocol"])
    form = rng.choice(["map", "map"] + ["name", "kind"] * (not has_maps))
    if form == "map":
        new["sweep"]["protocol"] = [{"kind": it} if isinstance(it, str) else it for it in new["sweep"]["protocol"]]
    text = json.dumps(dict(rng.sample(list(new.items()), len(new))))
    words = [('"20 ms"', '"0.02 s"'), ('"2 s"', '"2000 ms"'), ('"4 KiB"', '"4096 B"'), ('"1 Gbit/s"', '"1000 Mbit/s"'),
             ('"200 ms"', '"0.2 s"'), ('"on"', "true"), ('"pbft"', '"PBFT"'), ('["protocol"]', '"protocol"'),
             ('{"kind": "crash", "nodes": [2, 3],', '{"nodes": [2, 3], "kind": "crash",')]
    for old, other in rng.sample(words, 4) + [('"protocol":', '"protocol.kind":')] * (form == "kind"):
        text = text.replace(old, other)
    return json.loads(text)


class Program:
    """Runs synod in a folder of its own."""

    def __init__(self, folder: Path, draws: bool):
        self.folder, self.environment = folder, dict(os.environ)
        folder.mkdir()
        if not draws:
            (folder / "gnuplot").write_text(STAND_IN)
            (folder / "gnuplot").chmod(0o755)
            self.environment["PATH"] = f"{folder}:{os.environ['PATH']}"

    def __call__(self, *arguments: str, may_refuse: bool = False) -> str:
        """The output, or "" if the command may refuse and does so."""
        done = subprocess.run([os.environ["SYNOD"], *arguments], cwd=self.folder, env=self.environment,
                              capture_output=True, text=True, timeout=60)
        assert done.returncode == 0 or (may_refuse and done.returncode == 2), f"{' '.join(arguments)}: {done.stderr}"
        return done.stdout if done.returncode == 0 else ""

    def write(self, scenario: dict[str, Any]) -> None:
        (self.folder / "s.yaml").write_text("".join(f"{key}: {json.dumps(it)}\n" for key, it in scenario.items()))

    def run(self, scenario: dict[str, Any], shards: list[str], *options: str) -> str:
        """Writes r.h5, and returns the summary."""
        self.write(scenario)
        if not shards:
            return self("run", "s.yaml", "-q", "-j", "1", "-o", "r.h5", *options)
        for shard in shards:
            self("run", "s.yaml", "-q", "-j", "1", "--shard", shard, "-o", f"{shard[0]}.h5")
        self("merge", "--partial", "-o", "r.h5", *(f"{shard[0]}.h5" for shard in shards))
        return self("show", "r.h5", "--summary", "--long")

    def read(self, name: str) -> str:
        return (self.folder / name).read_text()
