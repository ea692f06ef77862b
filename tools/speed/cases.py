"""Chooses a small and a large scenario for each plugin that `synod list` has, and for the other features."""
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from itertools import islice
from typing import Any

from data import classes_table, numbers_table, sources_table
from timing import Scenario, Timer

Setup = Callable[[bool], Scenario]  # takes true for the large size
SORTS = ("predictor", "scorer", "aggregator", "attack")
STUDY = "questions/05-ensembles"  # a shipped study that trains many models
ALONE = {"kind": "none", "replicas": "one"}  # the protocol that adds the least time
ATTACKERS = 0.2  # as a fraction of the validators or clients
# Keys that a plugin needs, and that have no default.
NEEDED: dict[str, dict[str, Any]] = {
    "aggregator grouped": {"count": 5}, "attack backdoor": {"features": [0], "target": 1}, "attack censor": {"of": [0]},
    "attack selective": {"to": [0, 1, 2]}, "attack bad-macs": {"to": [0]}, "attack eclipse": {"victims": [0]},
    "attack false-field": {"field": "timeouts"}, "attack false-role": {"message": "proposal"}}


@dataclass
class Case:
    name: str
    setup_name: str
    setup: Setup


def training(is_large: bool) -> Scenario:
    """10 clients with 650 weights for 50 rounds; 100 clients with 50,890 weights for one round"""
    size = {"population": 10, "cohort": 10, "features": 64, "rounds": 50}
    if is_large:
        size = {"population": 100, "cohort": 100, "features": 784, "rounds": 1, "hidden": 64}
    workload = {"kind": "fltrain", "server": "plain", "data": "synthetic", "rows": 1000, "test_rows": 100, **size}
    return {"validators": 1, "protocol": "central", "workload": {**workload, **({"model": "mlp"} if is_large else {})}}


def numbers(is_large: bool) -> Scenario:
    """10 validators with 500 items of `dimweight`; 100 validators with 200 items"""
    return {"validators": 100 if is_large else 10, "protocol": ALONE, "workload": "dimweight",
            "predictor": "oracle", "stop": {"items": 200 if is_large else 500}}


def regression(is_large: bool) -> Scenario:
    """10 validators learn from 300 parcels each; from a table with 20,000 rows of 50 features"""
    workload = {"kind": "readings", "data": numbers_table(20_000, 50), "target": "y"} if is_large else "dimweight"
    return {"validators": 10, "protocol": ALONE, "workload": workload, "predictor": "oracle",
            "stop": {"items": 200}}


def classification(is_large: bool) -> Scenario:
    """10 validators learn ten classes from 2,000 rows of 10 features; from 20,000 rows of 50"""
    table = classes_table(20_000, 50) if is_large else classes_table(2000, 10)
    return {"validators": 10, "protocol": ALONE, "stop": {"items": 200},
            "workload": {"kind": "readings", "data": table, "target": "y", "classes": True}}


def votes(is_large: bool) -> Scenario:
    """10 sources label 500 items; 100 sources label 500 items"""
    return {"validators": 100 if is_large else 10, "protocol": ALONE,
            "workload": {"kind": "readings", "data": sources_table(500, 100 if is_large else 10, has_classes=True)}}


def requests(is_large: bool) -> Scenario:
    """10 validators order 100 requests of 5 clients with PBFT; 100 validators do so"""
    return {"validators": 100 if is_large else 10, "protocol": "pbft", "stop": {"items": 100},
            "workload": {"kind": "requests", "clients": 5}}


def as_map(plugin: Scenario | str) -> Scenario:
    return {"kind": plugin} if isinstance(plugin, str) else plugin


def changed(setup: Setup, workload_keys: Scenario | None = None, **keys: Any) -> Setup:
    def scenario(is_large: bool) -> Scenario:
        whole = {**setup(is_large), **keys}
        if workload_keys:
            whole["workload"] = {**as_map(whole["workload"]), **workload_keys}
        return whole
    return scenario


RING: Scenario = {"protocol": "exchange", "network": {"topology": "ring"}}
SETUPS: dict[str, Setup] = {
    setup.__name__: setup for setup in (training, numbers, regression, classification, votes, requests)}


def further_setups(timer: Timer) -> dict[str, Setup]:
    """For plugins that need more than reports. Their names begin with the setup whose sizes they have."""
    protocols = [one["name"] for one in timer.listed("protocols")]
    return {
        **{f"requests, {name}": changed(requests, protocol=name) for name in protocols},
        **{f"requests, {one['name']}": changed(requests, workload=one["name"]) for one in timer.listed("workloads")},
        "requests, MACs": changed(requests, protocol={"kind": "pbft", "authentication": "macs"}),
        "requests, mempool": changed(requests, mempool="batches"),
        "requests, membership": changed(requests, membership="reputation"),
        "training": training, "classification": classification, "votes": votes,
        "votes, vectors": changed(votes, {"vector": 50}),
        "numbers, central": changed(numbers, protocol="central"),
        "numbers, sealed": changed(numbers, {"reports": "sealed"}, protocol="central"),
        "numbers, ring": changed(numbers, **RING),
    }


def with_plugin(setup: Setup, sort: str, name: str) -> Setup:
    plugin: Scenario = {"kind": name, **NEEDED.get(f"{sort} {name}", {})}
    if sort == "attack":
        return changed(setup, attacks=[{**plugin, "fraction": ATTACKERS}])
    return changed(setup, **{sort: plugin})


def has_workload_for(plugin: dict[str, Any], scenario: Scenario) -> bool:
    """`synod check` accepts some attacks that can have no effect. The list is empty if no default workload fits."""
    return not plugin.get("works_with") or as_map(scenario["workload"])["kind"] in plugin["works_with"]


def plugin_cases(timer: Timer, sort: str, plugin: dict[str, Any], further: dict[str, Setup]) -> Iterator[Case]:
    """A plugin runs in each usual setup that accepts it, or else in the first further one that does."""
    def fitting(setups: dict[str, Setup]) -> Iterator[Case]:
        for setup_name, setup in setups.items():
            case = Case(f"{sort} {plugin['name']}", setup_name, with_plugin(setup, sort, plugin["name"]))
            if has_workload_for(plugin, case.setup(False)) and timer.accepts(case.setup(False)):
                yield case

    usual = ["regression"] if sort == "predictor" else ["numbers", "training"]
    if sort == "attack" and "predictions" not in plugin.get("needs", []):
        usual = ["requests"]
    yield from list(fitting({name: SETUPS[name] for name in usual})) or islice(fitting(further), 1)


def sweep(is_large: bool) -> Scenario:
    """Half of the points get a note, since their attack begins after the end."""
    n_values = 10_000 if is_large else 100
    starts = {"from": "1 ms", "to": f"{n_values} ms", "step": "1 ms"}
    return {"validators": 4, "protocol": "none", "workload": {"kind": "vector", "arrivals": "0.5 /s"},
            "attacks": [{"kind": "noise", "count": 1}], "stop": {"time": f"{n_values // 2} ms"},
            "sweep": {"attacks.0.from": starts}}


def table(is_large: bool) -> Scenario:
    path = sources_table(100_000 if is_large else 1000, 7)
    return {"validators": 7, "protocol": ALONE, "workload": {"kind": "readings", "data": path}}


def feature_cases() -> list[Case]:
    def of(name: str, setup_name: str, workload_keys: Scenario | None = None, **keys: Any) -> Case:
        return Case(name, setup_name, changed(SETUPS[setup_name], workload_keys, **keys))

    return [
        *(of("plain", name) for name in SETUPS),
        of("groups", "requests", groups={"count": 2, "protocol": "pbft"}),
        of("groups with Raft", "requests", groups={"count": 4, "protocol": "raft"}),
        *(of(f"membership {kind}", "requests", membership={"kind": kind, "every": 10})
          for kind in ("staking", "reputation")),
        of("stakes", "numbers", stakes="zipf", aggregator="weighted-median"),
        of("classes in exchange", "votes", **RING),
        *(of(f"before {step}", "training", aggregator={"kind": "trimmed-mean", "before": step})
          for step in ("nnm", "bucketing", "clipping", "arc")),
        *(of(f"compression {kind}", "training", {"compression": kind}) for kind in ("top-k", "8-bit")),
        of("rewards", "numbers", rewards="proportional"),
        Case("table of 7 sources", "1,000 or 100,000 rows", table),
        Case("sweep", "100 or 10,000 values", sweep),
    ]
