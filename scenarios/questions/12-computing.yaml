# How much computing do predictions by many validators cost?
#
# Each validator's prediction has a random error of 5 %, and takes no CPU time or 50 ms. With `central`,
# the validators predict, but do not agree. Its server forwards each prediction to all of them, unless `voters` is 1.
#
# Neighbours:
#   with the median: --set aggregator=median --set 'sweep={protocol: [raft, pbft], predictor.cost: [50 ms], validators: [1, 64]}'
#   with a common error of 5 %: --set predictor.bias=0.05 --set 'sweep={protocol: [raft, pbft], predictor.cost: [50 ms], validators: [1, 64]}'
#   on servers with predictions of 12 ms: --set 'node={like: server}' --set replications=3 --set 'sweep={protocol: [raft, pbft], protocol.batch_delay: [0 ms, 40 ms], predictor.cost: [12 ms], validators: [1, 64]}'
#   if one server collects the predictions: --set voters=1 --set 'sweep={protocol: [central], predictor.cost: [50 ms], validators: [1, 64]}'
title: What multi-party validation costs in computing
seed: 32
replications: 10
stop: {items: 20}
validators: 4
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
node: {crypto: ed25519, send: 2 us, receive: 2 us}
workload: {kind: dimweight, arrivals: {kind: poisson, rate: 5 /s}}
predictor: {kind: oracle, sd: 0.05}
aggregator: mean
sweep:
  protocol: [raft, pbft, central]
  predictor.cost: [0 ms, 50 ms]
  validators: [1, 4, 16, 64]
claims:
  - says: Under Raft, 64 validators need more than 55 times the CPU time of one.
    that: cpu_per_item_s higher
    margin: 55x
    where: [protocol=raft, predictor.cost=50ms, validators=64]
    than: [validators=1]
  - says: They need less than 75 times as much, so the work grows about linearly.
    that: cpu_per_item_s equal
    margin: 75x
    where: [protocol=raft, predictor.cost=50ms, validators=64]
    than: [validators=1]
  - says: Their error is smaller in every run.
    that: mae lower
    in: every run
    where: [protocol=raft, predictor.cost=50ms, validators=64]
    than: [validators=1]
  - says: But it is less than 55 times smaller, so the accuracy grows more slowly than the work.
    that: mae equal
    margin: 55x
    in: every run
    where: [protocol=raft, predictor.cost=50ms, validators=64]
    than: [validators=1]
  - says: "With one core and 50 ms for each, the predictions cause most of the work: PBFT needs less than twice the CPU time of a central server."
    that: cpu_per_item_s equal
    margin: 2x
    where: [protocol=pbft, predictor.cost=50ms, validators=4, validators=16, validators=64]
    than: [protocol=central]
