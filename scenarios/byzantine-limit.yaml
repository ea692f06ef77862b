# How many of ten validators may falsify their predictions before the decisions are wrong? Does it depend on
# the attack, or on the protocol that orders the predictions?
#
# The sweep varies the share of attackers from 0 to one half, the attack, and the protocol (none, Raft, PBFT). Each decision
# is the median of all ten predictions, so it needs a majority of honest ones. Two attacks, `targeted` and
# `sign-flip`, report values far from the truth. With `gradient` (FGSM), an attacker deceives its own predictor. With `alie`,
# `min-max` and `adaptive`, the attackers know the honest predictions and stay close to them. The manual shows the
# results in docs/topics/byzantine-ml-rules.md. In `byzantine-limit-safety.yaml`, validators violate the protocol itself.
#
#     synod run byzantine-limit.yaml -j 2 -o limit.h5
#     synod plot limit.h5 --kind line --kpi corruption_rate --by attacks.0 --x attacks.0.fraction
#     synod stats limit.h5 --kpi corruption_rate --by protocol
title: How many validators may falsify predictions
seed: 11
replications: 10
stop: {items: 200}
validators: 10
protocol: pbft
network:
  latency: {kind: lognormal, median: 20 ms, sigma: 0.25}
workload:
  kind: dimweight
  arrivals: {kind: poisson, rate: 20 /s}
  tolerance: 0.1                    # a decision within 10 % of the truth is right
predictor: {kind: linear, train: 1000}
scorer: none
aggregator: median
attacks:
  - {kind: targeted, fraction: 0.3}
sweep:
  attacks.0:
    - {kind: targeted, fraction: 0.3, threshold: 0}   # 1.5 times the weight
    - {kind: sign-flip, fraction: 0.3}
    - {kind: gradient, fraction: 0.3, epsilon: 0.1}
    - {kind: alie, fraction: 0.3}
    - {kind: min-max, fraction: 0.3}
    - {kind: adaptive, fraction: 0.3}
  protocol: [none, raft, pbft]
  attacks.0.fraction: [0, 0.1, 0.2, 0.3, 0.4, 0.5]
claims:
  - says: The false predictions of `targeted` are 50 % off.
    that: attack_size = 0.5
    margin: 1 %
    where: [attacks.0=targeted, attacks.0.fraction=0.3]
