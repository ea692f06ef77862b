# Replica 3 is silent for 20 instances, so the others demote it. Only replica 0 prepares instance 21. View 1 prepares
# another batch with the help of replica 3, which alone commits it. In view 2, the older certificate has better signers.
title: The certificate with the more reliable signers wins
validators: 4
protocol: {kind: pbft, batch: 1, view_timeout: 5 s}
network: {latency: 10 ms}
workload: {kind: requests, clients: 2}
stop: {items: 26}
faults:
  - {kind: cut, from_nodes: [3], until: 1 s}
  - {kind: rule, view: 0, message: prepare, instance: 21, to_nodes: [1, 2, 3], action: drop}
  - {kind: step, at: 1.2 s, node: [2], action: campaign}
  - {kind: step, at: 1.2 s, node: [3], action: campaign}
  - {kind: partition, view: 1, groups: [[0]]}
  - {kind: rule, view: 1, message: commit, to_nodes: [1, 2], action: drop}
  - {kind: step, at: 1.4 s, node: [1], action: campaign}
  - {kind: step, at: 1.4 s, node: [2], action: campaign}
  - {kind: rule, view: 2, message: view-change, from_nodes: [3], action: drop}
