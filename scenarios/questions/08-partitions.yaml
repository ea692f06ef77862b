# What does a partition do to replicas that never reconcile? 08-consistency.yaml compares eventual consistency instead, and
# names its cases.
#
# A partition lasts from 10 s to 20 s. Eight validators stay together, or are split into four and four, or two and six. Seven
# validators are split into three and four. The first leader is never in the larger group.
title: What partitions do
seed: 28
replications: 10
stop: {time: 30 s}
validators: 8
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: kv, clients: 8, arrivals: {kind: poisson, rate: 20 /s}}
faults:
  - {kind: partition, groups: [[0, 1, 2, 3]], from: 10 s, until: 20 s}
sweep:
  protocol: [none, raft, pbft]
zip:
  validators: [8, 8, 8, 7]
  faults:
    - []
    - [{kind: partition, groups: [[0, 1, 2, 3]], from: 10 s, until: 20 s}]
    - [{kind: partition, groups: [[0, 7]], from: 10 s, until: 20 s}]
    - [{kind: partition, groups: [[0, 1, 2]], from: 10 s, until: 20 s}]
record: [series]
claims:
  - says: A split into halves stops Raft and PBFT.
    that: availability < 0.75
    where: ["faults=[{kind: partition, groups: [[0, 1, 2, 3]], from: 10 s, until: 20 s}]", protocol=raft, protocol=pbft]
  - says: Without a protocol, replicas differ at over 40 % of the log, even without a partition.
    that: divergence > 0.4
    where: [protocol=none]
