# How much does a robust aggregator help on non-IID data, and what does it cost?
#
# Ten nodes train a softmax regression on handwritten digits. The sweep varies the attack, the number of attackers from 0 to
# 4, and how much the nodes' data differ. With `alpha: 0.1`, most nodes have images of only one or two digits. The aggregator
# knows the number of attackers (`faulty`). Each cell of the figure shows the attack with the lowest accuracy.
#
#     synod run robust-training.yaml -j 2 -o robust.h5
#     synod plot robust.h5 --kind heat --kpi accuracy --x attacks.0.count --by workload.shards
#     synod run robust-training.yaml --set aggregator.kind=krum -o krum.h5
title: Robust training on non-IID data
seed: 32
replications: 3
stop: {items: 100}                  # synod-new: {items: 30}
validators: 10
protocol: raft
network:
  latency: {kind: lognormal, median: 20 ms, sigma: 0.25}
workload:
  kind: fltrain
  quorum: n
aggregator: {kind: trimmed-mean, before: nnm, faulty: 0}
attacks:
  - {kind: sign-flip, count: 0}
sweep:
  attacks.0:
    - {kind: sign-flip, count: 0, factor: 10}
    - {kind: inner-product, count: 0, epsilon: 0.5}
    - {kind: alie, count: 0}
    - {kind: min-max, count: 0}
    - {kind: mimic, count: 0}
    - {kind: label-flip, count: 0}
  workload.shards:
    - equal
    - {kind: dirichlet, alpha: 1}
    - {kind: dirichlet, alpha: 0.1}
zip:
  attacks.0.count: [0, 1, 2, 3, 4]
  aggregator.faulty: [0, 1, 2, 3, 4]

# Results: The training tolerates three attackers among ten nodes only if the data are similar. Research question 17
# examines this in more detail.
