"""No claim, sentence, caption or LaTeX table states what did not happen, and no figure draws what the table hides.

Each case has a fault or an attack that begins after the end, a partition that never heals, or one that heals. The truth
follows from the scenario alone."""
import random
import re
from collections import Counter
from typing import Any, Iterator

from sweeps import Program

NEVER = "never began"
OF_LATENCY = ("box", "line", "cost", "scaling", "pareto", "path", "panels")


def draw(rng: random.Random, sort: str) -> dict[str, Any]:
    """All runs last 6 s. Half of the validators cannot reach the others in a partition."""
    scenario: dict[str, Any] = {
        "seed": rng.randrange(10 ** 6), "validators": 4, "replications": rng.choice([2, 5]), "stop": {"time": "6 s"},
        "network": {"latency": {"kind": "lognormal", "median": "20 ms", "sigma": .3}},
        "workload": {"kind": "kv", "clients": 4, "conflict": .5, "arrivals": {"kind": "poisson", "rate": "10 /s"}},
        "record": ["series", "path"], "sweep": {"protocol": ["eventual", rng.choice(["raft", "pbft"])],
                                                "workload.arrivals.rate": ["10 /s", "15 /s", "20 /s"]},
        "claims": [{"says": "Safe.", "that": "unsafe = 0"},
                   {"says": "Stable.", "that": "changed_rate < 0.9", "where": ["protocol=eventual"]}]}
    partition = {"kind": "partition", "groups": [[0, 1]], "from": "2 s"}
    if sort == "late":
        start = rng.choice(["7 s", "2 min"])
        key, part = rng.choice([("faults", partition | {"from": start}),
                                ("faults", {"kind": "crash", "nodes": [0, 1], "from": start}),
                                ("faults", {"kind": "step", "node": [0], "action": "restart", "at": start}),
                                ("attacks", {"kind": "silent", "nodes": [0], "from": start})])
        if key == "attacks":  # `eventual` refuses attacks on the protocol
            scenario["sweep"]["protocol"][0] = "hotstuff"
            del scenario["claims"][1]
        return scenario | {key: [part]}
    return scenario | {"faults": [partition | {"until": "2.5 s" if sort == "healed" else "50 s"}]}


def without_setup(text: str) -> str:
    """The statement of the setup gives the settings, whatever happened, and its length depends on them."""
    return re.sub(r" ?\b(System|Workload|Trouble|Defence): .*?(?<!\.)\.(?=[ }]|$)", "", text)


def caption_of(script: str) -> str:
    return without_setup(" ".join(re.findall("^set label '(.*)' at screen .* left tc rgb grey_note", script, re.M)))


def outputs_of(synod: Program, scenario: dict[str, Any], rng: random.Random) -> dict[str, str]:
    synod.run(scenario, [])
    summary = synod("show", "r.h5", "--summary", "--long")
    kpi = ["--kpi", "messages_per_item", "--by", "protocol"]
    texts = {"claim": summary.partition("Safe.")[2].partition("tested:")[0],
             "stored claim": synod("show", "r.h5", "--claims").partition("tested:")[0],
             "sentence": synod("stats", "r.h5", *kpi, "--words"), "stats": synod("stats", "r.h5", *kpi),
             "effect": synod("effect", "s.yaml", "--without", "attacks.0" if "attacks" in scenario else "faults.0"),
             "stats --latex": synod("stats", "r.h5", *kpi, "--latex"), "show --latex": synod("show", "r.h5", "--latex")}
    if rng.random() < .3:
        texts["run --latex"] = synod("run", "s.yaml", "-q", "-j", "1", "--latex", "--set", "claims=[]")
    synod("plot", "r.h5", "--format", "svg", "-o", ".")
    synod("plot", "r.h5", "-o", "panels.svg")
    scripts = [path for path in sorted(synod.folder.glob("*.gp")) if path.stem != "style"]
    assert len(scripts) > 4, scripts
    return {name: without_setup(" ".join(text.replace("~", " ").split())) for name, text in texts.items()} | {
        path.name: caption_of(path.read_text()) for path in scripts}


def hidden_values(synod: Program, seen: Counter) -> Iterator[str]:
    """The table hides the latencies of the protocol that a partition has stopped."""
    rows = [re.split("  +", line) for line in synod("show", "r.h5", "--summary").partition("\n\n")[0].splitlines()]
    columns = [i for i, heading in enumerate(rows[0]) if heading.startswith("latency")]
    dead = [row for row in rows[1:] if row[0] in ("raft", "pbft")]
    if not columns or any(row[columns[0]] != "-" for row in dead):
        return
    for kind in OF_LATENCY:
        path = synod.folder / f"{kind}.dat"
        for head, *lines in (block.split("\n") for block in path.read_text().split("# ")[1:]) if path.exists() else ():
            if "latency" in head.partition(":")[0] and dead[0][0] in head:
                seen["hidden latencies"] += 1
                if any(len(words := line.split()) > 1 and words[1].lower() != "nan" for line in lines):
                    yield f"{kind} draws a hidden latency: {head} {lines[0]}"


def law_of_happened(rng: random.Random, synod: Program, seen: Counter) -> list[str]:
    sort = rng.choice(["late", "late", "lasting", "lasting", "healed"])
    scenario = draw(rng, sort)
    texts, failures = outputs_of(synod, scenario, rng), []
    for name, text in texts.items():
        seen[f"outputs of a {sort} fault"] += 1
        if (NEVER in text) != (sort == "late"):
            failures.append(f"{name} is wrong about the start: {text}")
        if sort == "late" and re.search("runs (also )?have an? |Grey marks", text):
            failures.append(f"{name} describes what never began: {text}")
        if sort == "lasting" and "50 s" in text.replace("until 50 s)", ""):  # the setup has the planned end
            failures.append(f"{name} describes an end that never came: {text}")
        if name.endswith(".gp") and len(text.replace(" %", "%").split()) > 100:
            failures.append(f"{name} has more than 100 words: {text}")
        if "of its answers changed" in text and "at least" not in text and sort == "lasting" or (
                "had converged" in text and "lower bound" not in text):
            failures.append(f"{name} gives a lower bound as the value: {text}")
    is_supported = "supported: Stable." in synod("show", "r.h5", "--claims")
    can_support = scenario["replications"] > 2 and "attacks" not in scenario  # two runs support no such claim
    if can_support and is_supported != (sort != "lasting"):
        failures.append(f"the claim on `changed_rate` is wrong about a {sort} fault")
    return failures + list(hidden_values(synod, seen))
