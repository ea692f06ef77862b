# Which aggregator withstands which attack? Can an ensemble of models in each validator replace a robust aggregator?
#
# Three of fifteen validators attack. With fewer validators, Bulyan would not be defined (n >= 4f + 3). The sweep varies the
# attack (the first entry has no attackers), the aggregator, and the predictor: a linear model, a neural network, or the mean
# of three kinds of models. In each replication, all settings have the same parcels and the same observations, so that their
# differences are paired.
#
#     synod run ensembles.yaml -j 2 -o ensembles.h5
#     synod stats ensembles.h5 --kpi mae --by aggregator --against mean
#     synod stats ensembles.h5 --kpi mae --by predictor --against ensemble
#     synod plot ensembles.h5 --kind box --kpi mae --by aggregator
title: Robust aggregation and ensembles
seed: 12
replications: 10
stop: {items: 100}                  # synod-new: {items: 200}
validators: 15
protocol: raft
network:
  latency: {kind: lognormal, median: 20 ms, sigma: 0.25}
workload:
  kind: dimweight
  arrivals: {kind: poisson, rate: 20 /s}
  tolerance: 0.1
predictor: {kind: linear, train: 500}
scorer: none
aggregator: mean
attacks:
  - {kind: gradient, fraction: 0.2}
sweep:
  attacks.0:
    - {kind: targeted, fraction: 0, factor: 1.5, threshold: 0}
    - {kind: targeted, fraction: 0.2, factor: 1.5, threshold: 0}
    - {kind: gradient, fraction: 0.2, epsilon: 0.1}
    - {kind: alie, fraction: 0.2}
    - {kind: min-max, fraction: 0.2}
    - {kind: adaptive, fraction: 0.2}
  predictor:
    - {kind: linear, train: 500}
    - {kind: mlp, train: 500}
    - {kind: ensemble, train: 500, of: [linear, mlp, gp]}
  aggregator:
    - mean
    - {kind: median, faulty: 3}
    - {kind: trimmed-mean, faulty: 3}
    - {kind: krum, faulty: 3}
    - {kind: multi-krum, faulty: 3}
    - {kind: bulyan, faulty: 3}
    - {kind: median, faulty: 3, before: nnm}
