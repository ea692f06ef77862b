# How much error does each protocol's latency add when the truth moves?
#
# The truth is a random walk with a standard deviation of 1 after a second. Validators report it exactly, ten times in a
# second, so all error comes from the age of the latest decision. With the crash, the first leader is down for 4 s.
#
# Neighbours:
#   with seven validators: --set validators=7
#   with twice the delay: --set network.latency.median=40ms
#   in one data centre: --set network.latency.median=0.5ms
#   between three cloud regions: --set 'network.latency={kind: regions, matrix: aws, place: [use1, euw1, apne1]}'
title: Error of a moving truth by protocol
seed: 42
replications: 20
stop: {time: 20 s}
validators: 4
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: readings, data: {kind: walk, sd: 1, every: 100 ms, noise: 0}}
aggregator: median
sweep:
  protocol: [none, raft, pbft, tendermint, hotstuff]
  faults: [[], [{kind: crash, nodes: [0], from: 8 s, until: 12 s}]]
claims:
  - says: Agreement adds error.
    that: live_error higher
    where: [protocol=raft, protocol=pbft, faults=none]
    than: [protocol=none]
  - says: Raft adds less than PBFT and Tendermint.
    that: live_error higher
    where: [protocol=pbft, protocol=tendermint, faults=none]
    than: [protocol=raft]
  - says: The errors under PBFT and Tendermint differ by less than 5 %.
    that: live_error equal
    margin: 5 %
    where: [protocol=pbft, faults=none]
    than: [protocol=tendermint]
  - says: HotStuff adds more than Tendermint.
    that: live_error higher
    where: [protocol=hotstuff, faults=none]
    than: [protocol=tendermint]
  - says: PBFT with a crash has less error than HotStuff without one.
    that: live_error lower
    where: [protocol=pbft, faults=crash]
    than: [protocol=hotstuff, faults=none]
