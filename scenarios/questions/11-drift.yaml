# Is it noticed if a model becomes worse?
#
# After 25 s, each feature jumps by 5 % at one of ten validators, or at all of them. This raises a prediction by 17 %. Each
# replica compares the predictions with the decisions. If items are audited, it also compares the decisions with the true values.
#
# Neighbours, also in pairs:
#   with four validators: --set validators=4 --set replications=20
#   with half the threshold: --set monitor.threshold=6
#   with twice the threshold: --set monitor.threshold=24
#
# Neighbours:
#   with the model alone: --set workload.volumetric=off
title: Detection of drift
seed: 31
replications: 10
stop: {items: 800}
validators: 10
protocol: raft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: dimweight, arrivals: {kind: poisson, rate: 20 /s}}
predictor: {kind: linear, train: 300, drift: {kind: jump, size: 0.05}}
attacks:
  - {kind: gradient, count: 0, epsilon: 0.05, from: 25 s}
audit: {share: 0, delay: 1 s}
monitor: {kind: cusum, threshold: 12}
zip:
  attacks.0.count: [1, 0, 0]
  predictor.drift.from: [1000 s, 25 s, 25 s]
  audit.share: [0, 0, 0.3]
claims:
  - says: The monitor notices a jump of one validator's predictions more often than a jump of all predictions.
    that: noticed higher
    where: [attacks.0.count=1]
    than: [attacks.0.count=0, audit.share=0]
  - says: If all predictions jump, audits of the true values make the monitor notice it more often.
    that: noticed higher
    where: [audit.share=0.3]
    than: [attacks.0.count=0, audit.share=0]
  - says: This common jump corrupts more than a quarter of the decisions.
    that: corruption_rate > 0.25
    where: [attacks.0.count=0, audit.share=0]
  - says: In the runs with one such validator, there are fewer than ten false alarms in 1000 decisions.
    that: false_alarms_per_1000 < 10
    where: [attacks.0.count=1]
  - says: The jump of one validator's predictions is about 17 %.
    that: attack_size = 0.17
    margin: 5 %
    where: [attacks.0.count=1]
