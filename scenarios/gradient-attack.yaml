# How strong must a gradient attack (FGSM) be before it corrupts the mean, the median and the trimmed mean of ten predictions?
# Does a scorer help?
#
# Three of ten validators shift each feature that their predictor uses by epsilon, in the direction that raises the
# prediction. Epsilon is in natural logarithms: 0.1 shifts each feature by about 10 %, and the prediction by 37 %. The attack
# lasts from 4 s to 8 s, so that the table /series shows how decisions become wrong and right again.
title: A gradient attack of growing strength
seed: 7
replications: 10
stop: {items: 1000}
validators: 10
protocol: raft
network:
  latency: {kind: lognormal, median: 20 ms, sigma: 0.25}
workload:
  kind: dimweight
  arrivals: {kind: poisson, rate: 80 /s}
  tolerance: 0.1
predictor: {kind: linear, train: 1000}
scorer: {kind: mad, threshold: 0.3}
aggregator: mean
attacks:
  - {kind: gradient, fraction: 0.3, epsilon: 0.1, from: 4 s, until: 8 s}
sweep:
  scorer: [none, {kind: mad, threshold: 0.3}]
  aggregator: [mean, median, trimmed-mean]
  attacks.0.epsilon: [0, 0.02, 0.05, 0.1, 0.2]
record: [series]
claims:
  - says: With an epsilon of 0.1, false predictions are about 37 % off.
    that: attack_size = 0.37
    margin: 5 %
    where: [attacks.0.epsilon=0.1]
