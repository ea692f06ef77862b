# What does a partition do, and what does it cost to stay available?
#
# A partition lasts from 10 s to 20 s, and each case names the sizes of its two sides. The first leader is never on the larger
# side. In the last case, all items arrive during a partition, so its numbers describe only these items. In `kv`, clients read
# and write keys, and a fifth of the operations use one shared key. In `dimweight`, validators weigh parcels, and a decision
# needs more than two thirds of their predictions, or its deadline.
#
# Neighbours:
#   between cloud regions: --set 'network.latency={kind: regions, matrix: aws}' --set replications=40
#   at 100 requests per second: --set 'sweep={workload: [{kind: kv, clients: 8, conflict: 0.2, arrivals: 100 /s}], protocol: [eventual, raft, pbft]}'
#   with ten exchanges per second: --set 'sweep={workload: [{kind: kv, clients: 8, conflict: 0.2, arrivals: 20 /s}], protocol: [{kind: eventual, interval: 100 ms}, raft]}' --set 'zip={case: [2+6 of 8], faults: [[{kind: partition, groups: [[0, 7]], from: 10 s, until: 20 s}]]}'
title: Availability and consistency in a partition
seed: 28
replications: 30
stop: {time: 30 s}
validators: 8
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: kv
sweep:
  workload:
    - {kind: kv, clients: 8, conflict: 0.2, arrivals: 20 /s}
    - {kind: dimweight, arrivals: {kind: regular, rate: 3.2 /s}, deadline: 2 s}
  protocol: [eventual, raft, pbft]
zip:
  case: [intact, 4+4 of 8, 2+6 of 8, 3+4 of 7, 4+4 always]
  validators: [8, 8, 8, 7, 8]
  stop: [{time: 30 s}, {time: 30 s}, {time: 30 s}, {time: 30 s}, {arrivals: 15 s}]
  faults:
    - []
    - [{kind: partition, groups: [[0, 1, 2, 3]], from: 10 s, until: 20 s}]
    - [{kind: partition, groups: [[0, 7]], from: 10 s, until: 20 s}]
    - [{kind: partition, groups: [[0, 1, 2]], from: 10 s, until: 20 s}]
    - [{kind: partition, groups: [[0, 1, 2, 3]], until: 25 s}]
kpi: {within: 1 s}
record: [series]
claims:
  - says: Under `eventual`, both sides of a partition answer all requests of `kv` within a second.
    that: within = 1
    where: [workload=kv, protocol=eventual]
  - says: Raft and PBFT stop without a quorum. After a split into halves, over a fifth of all requests are late.
    that: within < 0.8
    where: [workload=kv, case=4+4 of 8, protocol=raft, protocol=pbft]
  - says: With four of seven validators on one side, Raft answers more requests in time than PBFT.
    that: within higher
    margin: 5 %
    where: [workload=kv, case=3+4 of 7, protocol=raft]
    than: [protocol=pbft]
  - says: Under Raft and PBFT, no answer changes later.
    that: changed_rate = 0
    where: [protocol=raft, protocol=pbft]
  - says: "Availability costs consistency: under `eventual`, a partition makes more answers of `kv` change later."
    that: changed_rate higher
    margin: 1.5x
    where: [workload=kv, protocol=eventual, case=4+4 of 8, case=2+6 of 8]
    than: [case=intact]
  - says: Of the answers of `kv` that `eventual` gives during a split into halves, over a tenth change later.
    that: changed_rate > 0.1
    where: [workload=kv, protocol=eventual, case=4+4 always]
  - says: After a split into halves, over a fifth of the parcels are late under every protocol.
    that: within < 0.8
    where: [workload=dimweight, case=4+4 of 8]
  - says: Under `eventual`, over a quarter of the weights that are decided during a split into halves change later.
    that: changed_rate > 0.25
    where: [workload=dimweight, protocol=eventual, case=4+4 always]
  - says: Without a partition, no weight changes.
    that: changed_rate = 0
    where: [workload=dimweight, protocol=eventual, case=intact]
  - says: But even during a partition, the first weights have less than twice the error of those of Raft.
    that: mae equal
    margin: 2x
    where: [workload=dimweight, protocol=eventual]
    than: [protocol=raft]
  - says: The replicas of `eventual` agree within three seconds of the healing.
    that: convergence_s < 3 s
    where: [protocol=eventual, case=4+4 of 8, case=2+6 of 8, case=3+4 of 7]
  - says: Raft and PBFT answer again within three seconds of the healing.
    that: recovery_s < 3 s
    where: [protocol=raft, protocol=pbft, case=4+4 of 8]
