# How many Byzantine validators corrupt the state? In this baseline, a single party weighs all parcels, and is honest or
# Byzantine.
title: Wrong state with a single party
seed: 24
replications: 10
stop: {items: 20, time: 120 s}
validators: 1
protocol: central
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: dimweight, arrivals: {kind: poisson, rate: 20 /s}}
predictor: {kind: linear, train: 300}
attacks: [{kind: targeted, threshold: 0, nodes: []}]
sweep:
  attacks.0.nodes: [[], [0]]
claims:
  - says: A Byzantine single party corrupts nearly all decisions.
    that: corruption_rate > 0.9
    in: every run
    where: ["attacks.0.nodes=[0]"]
  - says: An honest single party corrupts less than a quarter.
    that: corruption_rate < 0.25
    in: every run
    where: ["attacks.0.nodes=[]"]
