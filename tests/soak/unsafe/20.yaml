# Each half of the cluster has three replicas, and they suffice in a view whose primary is among them.
title: Only a group of replicas votes
validators: 6
protocol: {kind: pbft, view_timeout: 1 s}
network: {latency: 10 ms}
workload: {kind: kv, clients: 2, conflict: 1}
stop: {items: 4}
faults:
  - {kind: partition, groups: [[1, 2, 4]], until: 20 s}
