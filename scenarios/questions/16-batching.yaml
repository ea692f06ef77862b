# How much gas do batches save?
#
# Twenty validators earn rewards in ten epochs. The operator registers them and records each epoch, with 1 to 20 validators
# in one transaction.
#
# Neighbours:
#   with 40 validators: --set validators=40 --set protocol=raft --set 'sweep={submit.batch: [1, 20]}'
#   with the rule `tiered`: --set rewards=tiered --set 'sweep={submit.batch: [1, 20]}'
title: Gas by size of the batches
seed: 36
replications: 3
stop: {items: 50}
validators: 20
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: vector, arrivals: {kind: poisson, rate: 20 /s}}
scorer: none
rewards: proportional
sweep:
  submit.batch: [1, 2, 5, 10, 20]
