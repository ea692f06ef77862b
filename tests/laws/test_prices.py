#!/usr/bin/env python3
"""The law of prices: each protocol does the work of its paper's message pattern, and no other work.

The formulas are those of the table in docs/topics/costs.md, which this law reads. Each part measures one cost by
setting it to a round number. The difference between a short and a long run removes the start and the end.

certificates  A lone request takes the table's messages and verifications, with lists and with aggregates.
views         A failed view adds O(n) verifications for each validator of a chained protocol.
reports       An item takes the table's verifications of reports, besides those of the protocol's messages.
bytes         Each signature in a message, certificate, report or reply has `node.signature_size`.
schemes       With aggregate votes, requests, reports and replies pay for Ed25519, unless BLS is explicit.
mempools      Behind a mempool, a request is verified as often as without one, on any number of cores.
cores         A burst of requests takes as long as the cores need to verify it, with and without a mempool.
timers        Without faults, long timers that become ten times longer change no latency.
example       The bytes that the manual prints under post-quantum signatures follow from the table.

The protocols take turns, so 18 cases cover all. Usage: test_prices.py [N [FIRST [PART]]]. $SYNOD is the program."""
import json
import os
import random
import re
import sys
from dataclasses import dataclass
from pathlib import Path

from studies import Study, cases, draw_between

MANUAL = Path(__file__).resolve().parents[2] / "docs/topics/costs.md"
CHAINED = ["hotstuff", "chained-hotstuff", "jolteon", "monadbft"]
WITHOUT_AGGREGATES = ["raft", "pbft", "mysticeti", "mahi-mahi"]
DAGS = ["mysticeti", "mahi-mahi", "tusk", "bullshark", "sailfish"]
VARYING = [*DAGS, "streamlet"]
# The timers that only a fault should let expire. Streamlet's epochs are its pace, and Tusk has no such timer.
TIMERS = {"raft": ["retransmit"], "pbft": ["view_timeout"], "qbft": ["round_timeout"],
          "tendermint": ["timeout_propose", "timeout_prevote", "timeout_precommit"],
          **dict.fromkeys(CHAINED, ["view_timeout"]),
          **dict.fromkeys(["simplex", "votor", "kudzu", "minimmit"], ["timeout", "fetch_after"]),
          **dict.fromkeys(["mysticeti", "bullshark", "sailfish"], ["leader_timeout"])}
CHOICES = {"mysticeti": {"leaders": [1, 2], "leader": ["rotate", "random"]},
           "bullshark": {"leader": ["rotate", "random"]},
           "simplex": {"echo": ["off", "on"]}, "minimmit": {"echo": ["off", "on"]}, "votor": {"leader_slots": [1, 4]},
           "pbft": {"tentative": ["off", "on"]}, "monadbft": {"speculative": ["off", "on"]}}


@dataclass(frozen=True)
class Prices:
    """A row of the table, for given numbers of validators and sources."""
    blocks: float
    messages: float
    sent: float
    verified: float
    reports: float


def evaluate(formula, **values):
    """A formula has products without a sign, such as `(2n + 1)m`."""
    text = re.sub(r"(?<=[\w)])(?=[a-z(])", "*", formula.replace("−", "-").replace(" ", ""))
    assert re.fullmatch(r"[\dnms()*+-]+", text), formula
    return eval(text, {"__builtins__": {}}, values)


def read_table():
    section = MANUAL.read_text().split("## What each protocol pays")[1].split("\n## ")[0]
    rows = [line.strip("|").split("|") for line in section.splitlines() if line.startswith("| `")]
    return {name: cells for names, *cells in rows for name in re.findall(r"`(.+?)`", names)}


TABLE = read_table()


def prices_of(protocol, n, n_sources=0):
    return Prices(*(evaluate(cell, n=n, m=n - 1, s=n_sources) for cell in TABLE[protocol]))


def n_signers(protocol, n):
    """Of a certificate, by the papers. These numbers of validators are 3f + 1 and 5f + 1 at once."""
    assert n % 15 == 1
    return {"minimmit": 2 * (n // 5) + 1, "votor": 3 * (n // 5) + 1}.get(protocol, 2 * (n // 3) + 1)


def forms_of(protocol):
    return ["list"] if protocol in WITHOUT_AGGREGATES else ["list", "aggregate"]


def draw_size(rng, protocol):
    return 16 if protocol in DAGS else rng.choice([16, 31])


def per_item(scenario, measure, n_items=8):
    short, long = Study(scenario | {"sweep": {"stop.items": [n_items, 2 * n_items]}}).table()
    assert short["verdict"] == long["verdict"] == "completed", json.dumps(scenario)
    return [(b - a) / n_items for a, b in zip(measure(short), measure(long))]


def n_sent(row):
    return row["messages_per_item"] * row["decided"]


def bytes_sent(row):
    return row["bytes_per_item"] * row["decided"]


def cpu_ns(row):
    return row["cpu_per_item_s"] * row["decided"] * 1e9


def compare(what, found, expected, tolerance=1e-6):
    if abs(found - expected) > tolerance * max(expected, 1):
        yield f"{what}: {found:.6g}, where {expected:.6g} are right"


def lone_requests(rng, protocol, n, **node):
    """Raft sends no heartbeat in so short a run, and Streamlet's epochs are so long that nobody asks for late votes."""
    delay_ms = draw_between(rng, 1, 50)
    settings = {"raft": {"heartbeat": "100 s", "election_timeout": ["300 s", "400 s"]},
                "streamlet": {"delta": "200 ms"}}.get(protocol, {})
    return {"seed": rng.randrange(1000), "validators": n, "protocol": {"kind": protocol} | settings,
            "workload": {"kind": "requests"}, "network": {"latency": f"{delay_ms} ms"}, "node": node}


def blocks_of(protocol, prices, n_messages):
    """A request's blocks can depend on a DAG's leaders, or on its time in an epoch. The other formulas hold anyway."""
    return n_messages / prices.messages if protocol in VARYING else prices.blocks


def certificates(rng, protocol):
    n = draw_size(rng, protocol)
    prices = prices_of(protocol, n)
    n_checks_of_request = prices_of(protocol, n, n + 1).reports - prices_of(protocol, n, n).reports
    for form in forms_of(protocol):
        scenario = lone_requests(rng, protocol, n, verify="1 ns", verify_aggregate="3 ns")
        scenario["protocol"] |= {"signatures": form} if form == "aggregate" else {}
        n_messages, time_ns = per_item(scenario, lambda row: (n_sent(row), cpu_ns(row)))
        n_blocks = blocks_of(protocol, prices, n_messages)
        each_ns = n_signers(protocol, n) if form == "list" else 3
        expected_ns = n_blocks * (prices.messages + prices.verified * each_ns) + n_checks_of_request
        yield from compare(f"messages with n = {n}", n_messages, n_blocks * prices.messages)
        yield from compare(f"verifications with n = {n}, {form}", time_ns, expected_ns, .01)
    if protocol in VARYING:
        n_items = 300 if protocol == "tusk" else 32  # Tusk draws its leaders
        plain = lone_requests(rng, protocol, n, verify="1 ns") | {"protocol": protocol, "stop": {"items": n_items}}
        run, = Study(plain).table()
        yield from compare(f"rounds with n = {n}", run["messages_per_item"] / prices.messages, prices.blocks, .05)
    if protocol in CHAINED:
        scenario["node"] = {"aggregate": "1 ns"}
        n_made, = per_item(scenario, lambda row: [cpu_ns(row)])
        if n_made < prices.blocks - 1e-6:
            yield f"{n_made:.3g} aggregations for {prices.blocks} blocks"


def views(rng, protocol):
    """A crashed leader costs up to two views. In each, a validator verifies n timeouts, and a few new certificates."""
    if protocol not in CHAINED:
        return
    n = rng.choice([31, 46, 61])
    scenario = lone_requests(rng, protocol, n, verify="1 ns") | {"stop": {"items": 3}}
    plain, crashed = Study(scenario | {"sweep": {"faults": [[], [{"kind": "crash", "nodes": [2]}]]}}).table()
    assert crashed["latency_max_s"] > 2 * plain["latency_max_s"], "no view has failed"
    n_more = (cpu_ns(crashed) - cpu_ns(plain)) / (n - 1)
    if n_more > 6 * n:
        yield f"a crashed leader adds {n_more:.0f} verifications for each of {n} validators"


def readings(rng, protocol, n, n_sources, **node):
    """Each item is decided before the next one arrives."""
    workload = {"kind": "readings", "data": {"kind": "walk", "every": "5 s"}, "quorum": "n"}
    return lone_requests(rng, protocol, n, **node) | {"validators": n_sources, "workload": workload} | (
        {"voters": n} if n_sources > n else {})


def reports(rng, protocol):
    """Certificates are free aggregates, so only the messages' senders and the reports take time. A run ends with a few
    messages on their way, so the count may be off by less than one report for each validator."""
    n = rng.randint(6, 12)
    for n_sources in (n, n + rng.randint(1, 30)):
        scenario = readings(rng, protocol, n, n_sources, verify="1 ns", verify_aggregate="0 ns", aggregate="0 ns")
        scenario["protocol"] |= {} if protocol in WITHOUT_AGGREGATES else {"signatures": "aggregate"}
        found, = per_item(scenario, lambda row: [cpu_ns(row) - n_sent(row)], 4)
        expected = prices_of(protocol, n, n_sources).reports
        if abs(found - expected) > n - 1:
            yield f"verified reports with n = {n}, s = {n_sources}: {found:.6g}, where {expected} are right"


def bytes_(rng, protocol):
    for form in forms_of(protocol):
        yield from bytes_of_validators(rng, protocol, form)
    yield from bytes_of_clients(rng, protocol)


def bytes_of_validators(rng, protocol, form):
    n = draw_size(rng, protocol)
    prices = prices_of(protocol, n)
    scenario = lone_requests(rng, protocol, n, sign="1 ns")
    scenario["protocol"] |= {"signatures": form} if form == "aggregate" else {}
    n_messages, usual = per_item(scenario, lambda row: (n_sent(row), bytes_sent(row)))
    if usual < (32 + 64) * n_messages:
        yield f"the mean message has {usual / n_messages:.0f} B, too few for a digest and a signature"
        return
    size = rng.choice([0, 96, 666, 2420])
    scenario["node"]["signature_size"] = f"{size} B"
    other, = per_item(scenario, lambda row: [bytes_sent(row)])
    n_shown = prices.sent * n_signers(protocol, n) if form == "list" else 0
    yield from compare(f"signatures sent with n = {n}, {form}", (other - usual) / (size - 64),
                       blocks_of(protocol, prices, n_messages) * (prices.messages + n_shown))


def bytes_of_clients(rng, protocol):
    """A reply and a report have one signature each, and a client's request has none of this size."""
    sweep = {"sweep": {"node.signature_size": ["100 B", "101 B"]}, "stop": {"items": 1}, "record": ["validators"]}

    def n_signatures_of(scenario):
        study = Study(scenario | sweep)
        rows = study.table("validators")
        return study.table(), [b["bytes_sent"] - a["bytes_sent"] for a, b in zip(rows, rows[len(rows) // 2:])], rows

    _, signatures, rows = n_signatures_of(readings(rng, protocol, 6, 8))
    yield from compare("signatures that a source sends", signatures[-1], rows[-1]["messages_sent"])
    (small, large), signatures, _ = n_signatures_of(lone_requests(rng, protocol, 6))
    yield from compare("signatures in replies", sum(signatures) - (large["bytes"] - small["bytes"]),
                       1 if protocol == "raft" else 6)


def free_machine(**costs):
    """A machine on which only the given steps take time."""
    steps = ["send", "receive", "ed25519_sign", "ed25519_verify", "bls_sign", "bls_verify", "bls_aggregate",
             "bls_verify_aggregate"]
    return {"kind": "server"} | dict.fromkeys(steps, "0 s") | costs


def schemes(rng, protocol):
    """Only Ed25519 takes time here, so the CPU time counts the steps that use it."""
    if protocol in WITHOUT_AGGREGATES:
        return
    n, n_cores = rng.randint(6, 9), rng.choice([1, 2, 16])

    def ed25519_ns(scenario):
        scenario["protocol"]["signatures"] = "aggregate"
        return per_item(scenario, lambda row: [cpu_ns(row)], 4)[0]

    verifier = free_machine(ed25519_verify="1 ns", cores=n_cores)
    yield from compare("Ed25519 checks of a request", ed25519_ns(lone_requests(rng, protocol, n, like=verifier)), n, .1)
    yield from compare("Ed25519 checks of an item", ed25519_ns(readings(rng, protocol, n, 2 * n, like=verifier)),
                       prices_of(protocol, n, 2 * n).reports, .1)
    signers = [free_machine(ed25519_sign=f"{i + 1} ns", cores=n_cores) for i in range(n)]
    yield from compare("time to sign replies on different machines",
                       ed25519_ns(lone_requests(rng, protocol, n, like=signers)), n * (n + 1) / 2, .1)
    for explicit in {"crypto": "bls12-381"}, {"verify": "0 s"}:
        yield from compare(f"Ed25519 checks despite {explicit}",
                           ed25519_ns(lone_requests(rng, protocol, n, like=verifier, **explicit)), 0)


def burst_of(scenario, n_requests, mempool):
    """Returns the run in which all requests arrive at once. A mempool puts them into one batch."""
    workload = {"kind": "requests", "clients": 1, "outstanding": n_requests, "client_timeout": "off"}
    run, = Study(scenario | {"workload": workload, "stop": {"items": n_requests}, "mempool": mempool}).table()
    assert run["verdict"] == "completed", json.dumps(scenario)
    return run


def mempools(rng, protocol):
    """The protocol orders one digest in both runs, so their difference is the work for the further requests."""
    n, n_more = rng.randint(6, 9), rng.randint(2000, 3000)
    scenario = lone_requests(rng, protocol, n, verify="48 ns", cores=rng.choice([1, 3, 16]))
    if protocol == "pbft" and rng.random() < .5:
        scenario["protocol"]["authentication"] = "macs"
        scenario["node"] |= {"verify": "0 s", "mac": "48 ns"}
    few, many = (cpu_ns(burst_of(scenario, size, {"kind": "batches", "delay": "100 ms"})) for size in (1, 1 + n_more))
    n_checks = (many - few) / 48 / n_more
    yield from compare(f"checks of a request with n = {n}", n_checks, 1 if protocol == "raft" else n, .05)


def cores(rng, protocol):
    """Each request passes at most three validators in a row, which verify it on 16 cores."""
    n_requests, verify_s = rng.randint(2000, 4000), draw_between(rng, 1e-4, 5e-4)
    for mempool in "none", {"kind": "batches", "delay": "5 ms"}:
        scenario = lone_requests(rng, protocol, 6, cores=16) | {"network": {"latency": "1 ms"}}
        scenario["protocol"]["batch"] = n_requests
        free = burst_of(scenario, n_requests, mempool)["latency_max_s"]
        scenario["node"]["verify"] = f"{verify_s} s"
        found, work_s = burst_of(scenario, n_requests, mempool)["latency_max_s"], n_requests * verify_s / 16
        if not work_s <= found <= 3 * work_s + 2 * free + 50 * verify_s:
            yield f"with the mempool {mempool}, a burst takes {found:.3g} s, and its verification {work_s:.3g} s"


def timers(rng, protocol):
    if protocol not in TIMERS:
        return
    settings = {"kind": protocol, "batch": rng.choice([1, 10, 400])}
    settings |= {key: rng.choice(values) for key, values in CHOICES.get(protocol, {}).items()}
    load = rng.choice([{"clients": 1}, {"clients": rng.randint(2, 8)}, {"arrivals": f"{draw_between(rng, 2, 20)} /s"}])
    scenario = {"seed": rng.randrange(1000), "validators": rng.choice([4, 4, 6, 7]), "stop": {"items": 100},
                "network": {"latency": {"kind": "lognormal", "median": "10 ms", "sigma": rng.choice([.5, 1, 1])}},
                "workload": {"kind": "requests", "client_timeout": "500 s"} | load,
                "sweep": {"protocol": [settings | dict.fromkeys(TIMERS[protocol], time) for time in ("5 s", "50 s")]}}
    long, longer = (row["latency_mean_s"] for row in Study(scenario).table())
    if long != longer:
        yield f"the latency rises from {long:.4g} to {longer:.4g} s with the timers: {json.dumps(scenario)}"


def example(rng, protocol):
    """The manual's comparison under post-quantum signatures."""
    if protocol in ("pbft", "jolteon"):
        prices = prices_of(protocol, 31)
        expected = prices.blocks * (prices.messages * (64 + 2420) + prices.sent * n_signers(protocol, 31) * 2420)
        printed = re.search(rf"^{protocol} +(\d+)$", MANUAL.read_text(), re.MULTILINE)
        yield from compare("bytes in the manual's example", int(printed[1]), expected, .01)


PARTS = {"certificates": certificates, "views": views, "reports": reports, "bytes": bytes_, "schemes": schemes,
         "mempools": mempools, "cores": cores, "timers": timers, "example": example}


def parts_of(case):
    """The gate's sample (testing/sample.h) has the parts that check the manual, and every third other part."""
    always = ("certificates", "example")
    return [name for i, name in enumerate(PARTS)
            if "SYNOD_SAMPLE" not in os.environ or name in always or (i + case) % 3 == 0]


def main():
    protocols, n_misses = list(TABLE), 0
    assert len(protocols) == 18
    for case in cases(10 * len(protocols)):
        protocol = protocols[case % len(protocols)]
        for name in sys.argv[3:] or parts_of(case):
            for miss in PARTS[name](random.Random(f"{case} {name}"), protocol):
                print(f"case {case}, {name}: {protocol}: {miss}", flush=True)
                n_misses += 1
    print(f"{n_misses} misses")
    return n_misses > 0


if __name__ == "__main__":
    sys.exit(main())
