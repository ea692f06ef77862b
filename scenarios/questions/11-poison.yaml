# Is it noticed if training data are poisoned?
#
# All validators train anew after 25 s. One of the ten then replaces a fifth of the rows that it contributes by extreme ones.
# Each validator learns from its own rows, or all learn from the rows of all. The first point has no attacker.
title: Detection of poisoned data
seed: 31
replications: 10
stop: {items: 800}
validators: 10
protocol: raft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: dimweight, arrivals: {kind: poisson, rate: 20 /s}}
predictor: {kind: linear, train: 300, retrain_at: [25 s]}
attacks:
  - {kind: poisoning, count: 1, from: 25 s}
audit: {share: 0, delay: 1 s}
monitor: {kind: cusum, threshold: 12}
zip:
  attacks.0.count: [0, 1, 1, 1]
  predictor.shards: [shared, own, shared, shared]
  audit.share: [0, 0, 0, 0.3]
claims:
  - says: The monitor notices poison in one validator's own model more often than poison in the rows that all share.
    that: noticed higher
    where: [predictor.shards=own]
    than: [attacks.0.count=1, predictor.shards=shared, audit.share=0]
  - says: If all learn from the poisoned rows, the error of the decisions rises.
    that: mae higher
    where: [attacks.0.count=1, predictor.shards=shared, audit.share=0]
    than: [attacks.0.count=0]
