# The messages of validator 1 are late, so that only some validators see a block that refers to the leader's.
# The search has found this schedule.
title: Sailfish with a commit after one vote
validators: 4
protocol: {kind: sailfish-flaws.lua, flaw: few-votes}
network: {latency: 10 ms}
workload: {kind: requests, clients: 2, arrivals: {kind: poisson, rate: 140 /s}}
stop: {items: 2}
seed: 1
faults:
  - {kind: rule, from_nodes: [1], action: delay, delay: 40 ms, until: 100 ms}
sweep: {protocol.corrected: [off, on]}
