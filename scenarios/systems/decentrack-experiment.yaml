# DecenTrack's own experiment: how do a scorer and weighted pay change the rewards of three validators?
#
# The three latency classes, the 200 rounds and both cases are those of DecenTrack's sim/experiment_pow_vs_ml.py. The score is
# that of its code without a model. docs/validation/systems.md has the credit.
title: DecenTrack, equal pay against scored and weighted pay
seed: 1
replications: 10
stop: {items: 200}
validators: 3
protocol: central
workload: {kind: uptime, profiles: [good, ok, noisy]}
record: [validators]
zip:
  case: [equal pay, scored]
  scorer: [none, {kind: latency, threshold: 0.35}]
  workload.weighted: [off, on]
