# What do Raft and PBFT cost, compared with no agreement at all? Do they keep decisions right if 30 % of the validators
# corrupt their predictions?
#
# A carrier bills each parcel by its weight and size. Ten validators in eight cloud regions predict this billable weight,
# each with a model that it has trained on its own data. A protocol puts the ten predictions of a parcel in order. A
# scorer may then reject outliers, and an aggregator, such as the median, combines the others into the decision. A decision
# is corrupted if it is more than 10 % off. In half of the runs, three validators attack.
#
# Each decision waits for all ten predictions, so all protocols decide from the same predictions.
title: Cost of agreement, and decisions under attack
seed: 42
replications: 10
stop: {items: 400}
validators: 10
protocol: pbft
network:
  latency:
    kind: regions
    matrix: aws
    jitter: {kind: exponential, mean: 2 ms}
workload:
  kind: dimweight
  arrivals: {kind: poisson, rate: 20 /s}
  tolerance: 0.1                    # a decision within 10 % of the truth is right
predictor: {kind: linear, train: 1000}
scorer: none
aggregator: mean
attacks:
  - {kind: gradient, fraction: 0.3, epsilon: 0.1}
sweep:
  protocol: [none, raft, pbft]
  aggregator: [mean, median, trimmed-mean]
  scorer: [none, {kind: mad, threshold: 0.3}]
  attacks.0.fraction: [0, 0.3]
record: [decisions, series]
