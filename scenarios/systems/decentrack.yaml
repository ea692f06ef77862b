# DecenTrack: whom does a scorer of latencies reject, and whom do its weights reward?
#
# Nine honest validators check websites, and report status and latency in ticks. One party keeps the chain. The threshold 0.3
# is DecenTrack's setting, and the score 1/(1 + ms/300) is that of its code without a model. The latency classes good, ok
# and noisy and the 200 rounds are those of its script sim/experiment_pow_vs_ml.py. The other numbers are synod's.
# docs/validation/systems.md has the credit.
#
# DecenTrack's trained model is not simulated. DecenTrack's code also pays 100 units for each block, whereas synod pays for each
# check from the website's deposit.
#
#   synod run systems/decentrack --kpi false_reject_rate,reward_gini
title: DecenTrack, uptime checks with scored ticks
seed: 1
replications: 10
stop: {items: 200}
validators: 9
protocol: central
workload: {kind: uptime, profiles: [good, ok, noisy]}
scorer: {kind: latency, threshold: 0.3}
record: [validators]
sweep:
  workload.weighted: [off, on]
