# Is soft voting more robust than hard voting? Three of nine classifiers back the likeliest wrong digit.
#
#     synod run soft-voting.yaml -o soft-voting.h5
#     synod plot soft-voting.h5 --kind confusion --where attacks.0.count=3
title: Soft voting under attack
replications: 5
validators: 9
protocol: pbft
workload: {kind: readings, data: digits, probabilities: on, shuffle: on}
predictor: {kind: logistic, epochs: 20, shards: disjoint}
aggregator: mean
attacks:
  - {kind: runner-up, count: 3}
record: [confusion]
sweep:
  attacks.0.count: [0, 3]
zip:
  workload.probabilities: [off, on, on, on]
  aggregator: [majority, mean, median, {kind: multi-krum, faulty: 3}]
