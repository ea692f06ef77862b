# Only replica 0 prepares a batch in view 0, and only replica 3 prepares another one in view 1. View 2 takes the first
# batch without new prepares, and replica 2 commits it. Its certificate is still from view 0, and so loses in view 3.
title: A new view skips the prepares of batches that have a certificate
validators: 4
protocol: {kind: pbft, batch: 1, view_timeout: 5 s}
network: {latency: 10 ms}
workload: {kind: requests, clients: 2}
stop: {items: 4}
faults:
  - {kind: rule, view: 0, message: prepare, instance: 1, to_nodes: [1, 2, 3], action: drop}
  - {kind: step, at: 200 ms, node: [2], action: campaign}
  - {kind: step, at: 200 ms, node: [3], action: campaign}
  - {kind: partition, view: 1, groups: [[0]]}
  - {kind: rule, view: 1, message: prepare, to_nodes: [1, 2], action: drop}
  - {kind: step, at: 400 ms, node: [1], action: campaign}
  - {kind: step, at: 400 ms, node: [2], action: campaign}
  - {kind: partition, view: 2, groups: [[3]]}
  - {kind: rule, view: 2, message: commit, to_nodes: [0, 1], action: drop}
  - {kind: step, at: 600 ms, node: [0], action: campaign}
  - {kind: step, at: 600 ms, node: [1], action: campaign}
