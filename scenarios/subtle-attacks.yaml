# How small an attack can scorers detect, and how much harm do undetected attacks do?
#
# Three of ten validators deceive their own predictors: they shift each feature by epsilon, in the direction that raises the
# prediction. Epsilon is in natural logarithms: 0.1 shifts each feature by about 10 %, and the prediction by 37 %. The sweep
# varies epsilon, the scorer, and whether a decision is the mean or the median of the accepted predictions. With the scorer
# `none`, all predictions are accepted. The attack begins at 5 s, when validators already have reputations.
#
#     synod run subtle-attacks.yaml -j 2 -o subtle.h5
#     synod plot subtle.h5 --kind line --kpi auc --by scorer --x attacks.0.epsilon
#     synod plot subtle.h5 --kind line --kpi mae --by scorer --x attacks.0.epsilon
#     synod plot subtle.h5 --kind roc --by scorer
title: Subtle attacks
seed: 13
replications: 10
stop: {items: 300}
validators: 10
protocol: raft
network:
  latency: {kind: lognormal, median: 20 ms, sigma: 0.25}
workload:
  kind: dimweight
  arrivals: {kind: poisson, rate: 20 /s}
  tolerance: 0.1
predictor: {kind: linear, train: 1000}
scorer: mad
aggregator: median
attacks:
  - {kind: gradient, fraction: 0.3, epsilon: 0.1, from: 5 s}
sweep:
  aggregator: [mean, median]
  scorer:
    - none
    - mad
    - z-score
    - isolation-forest
    - classifier
    - {kind: reputation, of: mad, half_life: 5}
  attacks.0.epsilon: [0.01, 0.02, 0.03, 0.05, 0.1, 0.2]
record: [roc]
claims:
  - says: With an epsilon of 0.1, false predictions are about 37 % off.
    that: attack_size = 0.37
    margin: 5 %
    where: [attacks.0.epsilon=0.1]
  - says: With 0.01, they are about 3 % off.
    that: attack_size = 0.03
    margin: 10 %
    where: [attacks.0.epsilon=0.01]

# Results: `z-score` and the isolation forest are of little help, because they fail when as many as three of ten
# validators attack. The median needs no scorer here, since its error stays at about 45 g or less.
