# How far do two Byzantine sensors move the agreed value of a quantity that changes?
#
# Seven validators report a random walk with noise. After two seconds, two of them add 5 to their reports. To use your own
# readings, write the name of a table after `data`.
title: Byzantine sensors of a moving quantity
seed: 1
replications: 3
stop: {items: 60}
validators: 7
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: readings, data: {kind: walk, sd: 1, every: 100 ms, noise: 0.2}}
attacks: [{kind: targeted, count: 2, offset: 5, from: 2 s}]
sweep:
  aggregator: [mean, median, crh]
record: [readings]
