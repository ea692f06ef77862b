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
claims:
  - says: Batches of 20 save over a third of the gas for rewards.
    that: reward_gas lower
    margin: 1.5x
    in: every run
    where: [submit.batch=20]
    than: [submit.batch=1]
  - says: They save less than half of it.
    that: reward_gas equal
    margin: 2x
    in: every run
    where: [submit.batch=20]
    than: [submit.batch=1]
  - says: They save less than a fifth of all gas.
    that: gas equal
    margin: 20 %
    in: every run
    where: [submit.batch=20]
    than: [submit.batch=1]
