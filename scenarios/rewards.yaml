# How much do validators earn if they falsify their predictions?
#
# Three of ten validators raise their predictions by a gradient attack. The scorer rejects predictions far from the others.
# Validators with rejected predictions earn less, and the reward rule determines how much less.
#
#     synod plot FILE.h5 --kind lorenz --by rewards
title: Rewards when three of ten validators attack
seed: 12
replications: 10
stop: {items: 400}
validators: 10
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: dimweight, arrivals: {kind: poisson, rate: 40 /s}}
scorer: {kind: mad, threshold: 0.3}
aggregator: mean
attacks:
  - {kind: gradient, count: 3, epsilon: 0.3}
submit: {batch: 10}
sweep:
  rewards: [proportional, tiered, minimum, hybrid]
record: [validators, rewards]
