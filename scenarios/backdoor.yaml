# How long does a backdoor last in a shared model, and does a scorer keep it out?
#
# Ten nodes train a classifier of handwritten digits. From round 20 to round 39, one of them gives half of its rows a stroke
# at the left edge and the label 0, and multiplies its update by ten. Honest rows have no ink there, so only weight decay
# removes the backdoor. `synod plot --kind rounds` draws the result.
title: A backdoor in federated training
seed: 1
replications: 3
stop: {items: 100}
validators: 10
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: fltrain, weight_decay: 0.01, evaluate_every: 2}
aggregator: mean
attacks: [{kind: backdoor, count: 1, share: 0.5, scale: 10, from_round: 20, until_round: 40}]
record: [rounds]
sweep:
  scorer: [none, mad, {kind: reputation, half_life: 3}]
