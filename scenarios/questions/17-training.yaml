# Which aggregators protect training?
#
# Ten validators train a classifier of handwritten digits. The attackers send the mean of the honest gradients with the
# opposite sign and ten times the length. Each aggregator knows the number of attackers (`faulty`), but assumes at most three.
#
# Neighbours, also in pairs:
#   with all ten gradients: --set workload.quorum=n --set 'zip={attacks.0.count: [3, 4, 4], aggregator.faulty: [3, 3, 4]}'
#   with unequal shards: --set 'workload.shards={kind: dirichlet, alpha: 0.5}' --set 'zip={attacks.0.count: [3], aggregator.faulty: [3]}'
#   against `alie`: --set 'attacks=[{kind: alie, count: 3}]' --set 'zip={attacks.0.count: [3], aggregator.faulty: [3]}'
#   against `fang`: --set 'attacks=[{kind: fang, count: 3}]' --set 'zip={attacks.0.count: [3], aggregator.faulty: [3]}'
#   against `label-flip`: --set 'attacks=[{kind: label-flip, count: 3}]' --set 'zip={attacks.0.count: [3], aggregator.faulty: [3]}'
#   against `adaptive`: --set 'attacks=[{kind: adaptive, count: 3, steps: 1, aim: against}]' --set 'zip={attacks.0.count: [3], aggregator.faulty: [3]}' --set 'sweep={aggregator: [median, {kind: median, before: nnm}]}'
#   against `adaptive` with `aim` at `farthest`: --set 'attacks=[{kind: adaptive, count: 3, steps: 1, aim: farthest}]' --set 'zip={attacks.0.count: [3], aggregator.faulty: [3]}' --set 'sweep={aggregator: [median, {kind: median, before: nnm}]}'
#   against short opposite gradients: --set attacks.0.epsilon=0.5 --set 'zip={attacks.0.count: [3], aggregator.faulty: [3]}'
#   against opposite gradients of equal length: --set attacks.0.epsilon=1 --set 'zip={attacks.0.count: [3], aggregator.faulty: [3]}'
#   against four `adaptive` attackers: --set workload.quorum=n --set 'attacks=[{kind: adaptive, count: 4, steps: 1, aim: against}]' --set 'zip={attacks.0.count: [4], aggregator.faulty: [4]}' --set 'sweep={aggregator: [median, {kind: median, before: nnm}]}'
#   with a neural network against `min-max`: --set workload.model=mlp --set workload.shards=equal --set 'attacks=[{kind: min-max, count: 3}]' --set 'zip={attacks.0.count: [3], aggregator.faulty: [3]}'
#
# Neighbours:
#   with a leader that picks the gradients: --set 'attacks=[{kind: inner-product, count: 3, epsilon: 0.5}, {kind: pick-reports, nodes: [0]}]' --set 'zip={attacks.0.count: [3], aggregator.faulty: [3]}' --set replications=10
#   without momentum: --set workload.optimiser=sgd --set attacks.0.epsilon=0.5 --set 'zip={attacks.0.count: [3], aggregator.faulty: [3]}' --set replications=15
#
# Searches, with the options of `synod explore`:
#   three attackers: --worst accuracy --liars 3 --runs 200 --without adaptive --set protocol=pbft --set 'sweep={aggregator: [{kind: median, before: nnm, faulty: 3}]}' --set 'zip={validators: [10]}'
title: Training under attack
seed: 37
replications: 5
skip_unfit: on # leaves out krum with 3 and 4 attackers: it needs 2f + 3 gradients
stop: {items: 60}
validators: 10
protocol: raft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: fltrain, quorum: 7}
aggregator: {kind: median, faulty: 0}
attacks:
  - {kind: inner-product, count: 0, epsilon: 10}
sweep:
  aggregator: [mean, median, krum, geometric-median, {kind: median, before: nnm}]
zip:
  attacks.0.count: [0, 1, 2, 3, 4]
  aggregator.faulty: [0, 1, 2, 3, 3]
claims:
  - says: The median after `nnm` withstands three attackers.
    that: accuracy > 0.85
    in: every run
    where: ["aggregator={kind: median, before: nnm}", attacks.0.count=3]
  - says: One attacker ruins the mean.
    that: accuracy < 0.2
    in: every run
    where: [aggregator=mean, attacks.0.count=1]
  - says: Four attackers defeat each aggregator that can run with seven gradients.
    that: accuracy < 0.2
    in: every run
    where: [attacks.0.count=4]
