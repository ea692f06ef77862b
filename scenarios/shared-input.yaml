# What if an attacker alters the input that all validators see, such as the parcel itself or a shared camera?
#
# All ten validators are honest. In the case `shared`, each feature that they observe is raised by about 5 %, after the models
# have been trained (`from: 1 us`). In the case `three sensors`, each validator has its own sensor, and the attacker raises the
# features of three of them by twice as much. The attack `gradient` (FGSM) stands for these three sensors.
title: An attack on the input that all validators see
seed: 1
replications: 10
stop: {items: 50}
validators: 10
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: dimweight
predictor: {kind: linear, drift: {kind: jump, size: 0, from: 1 us}}
attacks: [{kind: gradient, count: 0, epsilon: 0.1}]
sweep:
  scorer: [none, classifier]
  aggregator: [median, krum]
zip:
  case: [no attack, shared, three sensors]
  predictor.drift.size: [0, 0.05, 0]
  attacks.0.count: [0, 0, 3]
claims:
  - says: "Consensus does not notice a shared input that is altered: all validators agree."
    that: disagreement = 0
    where: [case=shared]
  - says: It corrupts nearly all decisions of the median and of Krum, with and without the scorer.
    that: corruption_rate > 0.9
    in: every run
    where: [case=shared]
  - says: The scorer rejects as few predictions as without an attack, within one percentage point.
    that: false_reject_rate equal
    margin: 1 %
    where: [case=shared, scorer=classifier]
    than: [case=no attack]
  - says: The three altered sensors raise their predictions by about 37 %.
    that: attack_size = 0.37
    margin: 5 %
    where: [case=three sensors]
  - says: "Independent sensors limit the attack: twice the shift on three of ten causes less than a fifth of the error."
    that: mae lower
    margin: 5x
    where: [case=three sensors]
    than: [case=shared]
