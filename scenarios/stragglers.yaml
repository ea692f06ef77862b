# Should a round of federated learning wait for stragglers, drop their gradients, or keep them for later rounds?
#
# Twelve nodes train a classifier of handwritten digits on non-IID shards, for 20 simulated seconds under PBFT. The slowest
# needs five times as long for a gradient as the fastest. A round waits for all gradients, or takes the first five. Without
# attackers, it takes their mean. In the attacked cases, the two fastest nodes send -4 times their gradient, and a round takes
# the median. All cases have the same learning rate, which is not tuned. The claims were chosen with seed 1, and confirmed with
# seed 2.
title: Wait for stragglers, drop them or keep them?
seed: 2
replications: 24
stop: {time: 20 s}
validators: 12
protocol: pbft
network: {latency: {kind: lognormal, median: 5 ms, sigma: 0.25}}
workload:
  kind: fltrain
  optimiser: sgd
  rate: 0.5
  rounds: 1000
  epoch: 1 s
  evaluate_every: 1000
  shards: {kind: dirichlet, alpha: 0.3}
  store: {availability: 1}
  compute: [1 s, 0.86 s, 0.75 s, 0.64 s, 0.56 s, 0.48 s, 0.42 s, 0.36 s, 0.31 s, 0.27 s, 0.23 s, 0.2 s]
attacks: [{kind: sign-flip, factor: 4}]
sweep:
  network.latency.median: [5 ms, 50 ms]
zip:
  case: [wait, drop, keep, attacked wait, attacked drop, attacked keep]
  workload.quorum: [n, 5, 5, n, 5, 5]
  workload.staleness: [0, 0, 1000, 0, 0, 1000]
  attacks.0.nodes: [[], [], [], [10, 11], [10, 11], [10, 11]]
  aggregator: [mean, mean, mean, median, median, median]
claims:
  - says: Without attackers, dropping the stragglers' gradients is worse than waiting for them.
    that: accuracy lower
    where: [case=drop]
    than: [case=wait]
  - says: Without attackers, keeping them is better than dropping them.
    that: accuracy higher
    where: [case=keep]
    than: [case=drop]
  - says: With delays of 5 ms and no attackers, keeping them is better than waiting.
    that: accuracy higher
    where: [case=keep, network.latency.median=5 ms]
    than: [case=wait]
  - says: With delays of 5 ms and two fast attackers, keeping them is better than waiting.
    that: accuracy higher
    where: [case=attacked keep, network.latency.median=5 ms]
    than: [case=attacked wait]
  - says: Rounds that keep them lose accuracy if the delays grow to 50 ms, with and without attackers.
    that: accuracy lower
    where: [case=keep, case=attacked keep, network.latency.median=50 ms]
    than: [network.latency.median=5 ms]

# Results: With network delays of 5 ms, keeping the late gradients is best, since the training then completes far
# more rounds than if it waits. With delays of 50 ms, the late gradients are older, and keeping them is about as good
# as waiting. This result depends on the learning rate, which we did not tune: with half the rate, keeping is best on
# the slow network too.

# Dropping late gradients gives the lowest accuracy after 20 s, because the seven slower nodes hardly ever contribute.
