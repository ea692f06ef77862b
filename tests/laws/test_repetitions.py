#!/usr/bin/env python3
"""The law of repetitions: under an overload, the repetitions of clients do not cost the throughput.

A case limits the links or the CPUs, and offers 1.3 to 3 times the throughput of a closed loop with many clients. It
runs for 100 s, with the default `client_timeout` and without any repetitions. At least 80 % of the cases must reach
80 % of the throughput without repetitions, and so must 80 % of the cases of PBFT and Raft. Each miss is printed.

If merely receiving the requests overloads its CPU, PBFT's primary gets no votes in time and holds its next batch
until it is replaced. Such a collapse has no part in this law, so PBFT's cases limit the links.

Usage: test_repetitions.py [N [FIRST]]. $SYNOD is the program."""
import json
import random
import sys

from studies import Study, cases, draw_between

FIXED_LEADER = ["pbft", "raft"]
PROTOCOLS = 2 * FIXED_LEADER + ["tendermint", "hotstuff", "jolteon", "bullshark", "mysticeti"]
SHARE_MIN = .8


def throughput(scenario, seconds, **workload):
    row, = Study(scenario | {"workload": scenario["workload"] | workload, "stop": {"time": f"{seconds} s"}}).table()
    return row["decided"] / seconds


def draw(case):
    """A system that serves some hundred requests a second, and the load that overloads it."""
    rng = random.Random(case)
    scenario = {"seed": case, "replications": 1, "validators": rng.choice([4, 4, 7]),
                "protocol": PROTOCOLS[case % len(PROTOCOLS)],
                "network": {"latency": f"{draw_between(rng, 2, 40)} ms"},
                "workload": {"kind": "requests", "clients": rng.choice([1, 4])}}
    if rng.random() < .5 or scenario["protocol"] == "pbft":
        size_kb = draw_between(rng, 2, 20)
        scenario["workload"]["size"] = f"{size_kb} kB"
        scenario["network"]["bandwidth"] = f"{size_kb * draw_between(rng, 3, 10):.1f} Mbit/s"
    else:
        scenario["node"] = {"receive": f"{draw_between(rng, 1.5, 5)} ms"}
    capacity = throughput(scenario, 10, clients=200, client_timeout="off")
    assert capacity > 0, f"case {case} serves nothing: {json.dumps(scenario)}"
    scenario["workload"]["arrivals"] = f"{rng.uniform(1.3, 3) * capacity:.0f} /s"
    return scenario


def main():
    holds = {}
    for case in cases(90):
        scenario = draw(case)
        repeating, patient = throughput(scenario, 100), throughput(scenario, 100, client_timeout="off")
        holds[case] = repeating >= SHARE_MIN * patient
        if not holds[case]:
            print(f"case {case}: {repeating:.0f} instead of {patient:.0f} /s: {json.dumps(scenario)}", flush=True)
    of_leaders = [good for case, good in holds.items() if PROTOCOLS[case % len(PROTOCOLS)] in FIXED_LEADER]
    print(f"{sum(holds.values())} of {len(holds)} overloads keep their throughput, "
          f"and {sum(of_leaders)} of the {len(of_leaders)} under PBFT and Raft")
    return sum(holds.values()) < SHARE_MIN * len(holds) or sum(of_leaders) < SHARE_MIN * len(of_leaders)


if __name__ == "__main__":
    sys.exit(main())
