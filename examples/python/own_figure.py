"""Draws the latency of PBFT and Raft with matplotlib, as sweep.pdf. The error bars are standard deviations."""
import matplotlib.pyplot as plt

import synod

scenario = {"validators": 4, "protocol": "pbft", "workload": "requests", "stop": {"items": 100},
            "network": {"latency": {"kind": "lognormal", "median": "20 ms", "sigma": 0.5}}}
result = synod.run(scenario, sweep={"protocol": ["pbft", "raft"], "validators": [4, 7, 10]}, replications=5)

latency = result.runs.groupby(["validators", "protocol"], observed=True)["latency_mean_s"]
(1000 * latency.mean().unstack()).plot(yerr=1000 * latency.std().unstack(), marker="o", ylabel="latency (ms)")
plt.savefig("sweep.pdf")
