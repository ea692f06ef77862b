"""Searches for the timeout of PBFT with the lowest maximum latency when the leader crashes.

A long timeout prolongs the outage, while a short one replaces leaders that still work."""
from scipy.optimize import minimize_scalar

import synod

scenario = {"validators": 4, "protocol": "pbft", "workload": "requests", "stop": {"items": 100},
            "network": {"latency": {"kind": "lognormal", "median": "20 ms", "sigma": 0.5}}}


def worst_latency(timeout: float) -> float:
    runs = synod.run(scenario, {"protocol.view_timeout": timeout, "workload.client_timeout": 0.2},
                     faults=[{"kind": "crash", "nodes": [0], "from": 1}], replications=3).runs
    return float(runs["latency_max_s"].mean())


best = minimize_scalar(worst_latency, bounds=(0.01, 1), method="bounded", options={"xatol": 0.01}).x
print(f"The best timeout is {best:.2f} s.")
