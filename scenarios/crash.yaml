# What happens when the leader crashes? Validator 0, the first leader, is down from 5 s to 15 s.
#
# Ten validators predict the weights of parcels. A parcel is decided from the predictions of all running validators.
#
# Until the next leader begins, Raft and PBFT pause for about two seconds. `none` has no leader, and therefore no such pause.
title: A crashed leader
seed: 11
replications: 10
stop: {items: 600}
validators: 10
protocol: pbft
network:
  latency:
    kind: regions
    matrix: aws
    jitter: {kind: exponential, mean: 2 ms}
workload:
  kind: dimweight
  arrivals: {kind: poisson, rate: 20 /s}
  client_timeout: 1 s               # a gateway asks again after a second
  deadline: 5 s
aggregator: median
faults:
  - {kind: crash, nodes: [0], from: 5 s, until: 15 s}
sweep:
  protocol: [none, {kind: raft, election_timeout: [1 s, 2 s]}, {kind: pbft, view_timeout: 1 s}]
record: [series]
