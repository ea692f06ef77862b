# How close is close enough? Ten sources read one quantity with an error of their own, and up to three of them equivocate. The
# attackers add 10 for one half of the honest validators, and subtract 10 for the other half.
#
# The validators take the median of the readings that they receive (`none`), agree approximately in 1, 3 or 10 rounds, or
# first agree on the readings by Raft or PBFT. The median waits for all ten readings, as the synchronous algorithm does.
title: How close is close enough?
seed: 1
replications: 10
stop: {items: 20}
validators: 10
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: readings, data: {kind: walk, noise: 1}}
aggregator: median
attacks:
  - {kind: inflation, share: 0, offset: 10, heard_by: half}
  - {kind: inflation, share: 0, offset: -10, heard_by: other-half, nodes: same}
sweep:
  attacks.0.nodes: [[], [9], [8, 9], [7, 8, 9]]
zip:
  case: [no agreement, 1 round, 3 rounds, 10 rounds, raft, pbft]
  protocol:
    - none
    - {kind: approximate, rounds: 1}
    - {kind: approximate, rounds: 3}
    - {kind: approximate, rounds: 10}
    - raft
    - pbft
caption: >-
  Ten sources read one quantity with errors of standard deviation 1. Attackers add 10 for one half of the validators, and
  subtract 10 for the other half. The rounds are those of approximate agreement. Points are means with 95 % intervals.
panels:
  - title: Do honest validators agree?
    kpi: disagreement
    x: attacks.0.nodes
    by: [case]
  - title: How wrong is the decision?
    kpi: mae
    x: attacks.0.nodes
    by: [case]
  - title: "Three attackers: latency"
    kpi: disagreement
    x: latency_mean_s
    by: [case]
    where: ["attacks.0.nodes=[7, 8, 9]"]
  - title: "Three attackers: traffic"
    kpi: disagreement
    x: bytes_per_item
    by: [case]
    where: ["attacks.0.nodes=[7, 8, 9]"]
    log: x

# Results: Each further round of approximate agreement halves the disagreement that three attackers cause. However,
# the error is larger than under Raft or PBFT, because the attackers get a new opportunity in every round.
