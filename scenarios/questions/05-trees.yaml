# Do ensembles help if the single model is not the best one? BlockchainDT uses boosted trees, which fit these data badly.
#
# None or three of ten validators report 1.5 times the weight of each parcel. Each validator has boosted trees, or an ensemble
# of them and two other models. A decision is the median, and is wrong if it is more than 2 % off.
title: Ensembles compared with boosted trees
seed: 25
replications: 10
stop: {items: 60}
validators: 10
protocol: raft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: dimweight, arrivals: {kind: poisson, rate: 20 /s}, tolerance: 0.02}
aggregator: median
attacks:
  - {kind: targeted, count: 0, threshold: 0}
sweep:
  attacks.0.count: [0, 3]
zip:
  case: [trees, ensembles]
  predictor:
    - {kind: trees, train: 300}
    - {kind: ensemble, train: 300, of: [trees, mlp, gp]}
claims:
  - says: Against three attackers, ensembles make fewer wrong decisions than boosted trees.
    that: corruption_rate lower
    where: [case=ensembles, attacks.0.count=3]
    than: [case=trees]
  - says: They do so without attackers too, so the gain is one of accuracy.
    that: corruption_rate lower
    where: [case=ensembles, attacks.0.count=0]
    than: [case=trees]
  - says: The attackers' predictions are 50 % off.
    that: attack_size = 0.5
    margin: 1 %
    where: [attacks.0.count=3]
