# Only replica 0 prepares a batch in view 0, and only replica 1 prepares another one in view 1. Replica 2 commits the first
# batch in view 2, but replica 0 keeps its certificate of view 0. In view 3, the Byzantine replica 3 uses its other twin,
# which has prepared nothing, so the certificate of view 1 wins.
title: A replica that prepares a batch again keeps its old certificate
validators: 4
protocol: {kind: pbft, batch: 1, view_timeout: 5 s}
network: {latency: 10 ms}
workload: {kind: requests, clients: 2}
stop: {items: 4}
attacks:
  - {kind: twins, nodes: [3], groups: [[0, 1, 2], [0]]}   # only the first twin is heard
  - {kind: twins, nodes: [3], view: 3, groups: [[2], [0, 1]]}
faults:
  - {kind: rule, view: 0, message: prepare, instance: 1, to_nodes: [1, 2, 3], action: drop}
  - {kind: step, at: 200 ms, node: [1], action: campaign}
  - {kind: step, at: 200 ms, node: [2], action: campaign}
  - {kind: partition, view: 1, groups: [[0]]}
  - {kind: rule, view: 1, message: prepare, to_nodes: [2, 3], action: drop}
  - {kind: step, at: 400 ms, node: [1], action: campaign}
  - {kind: step, at: 400 ms, node: [2], action: campaign}
  - {kind: rule, view: 2, from_nodes: [1], to_nodes: [2], action: drop}
  - {kind: rule, view: 2, to_nodes: [1], action: drop}
  - {kind: rule, view: 2, message: commit, to_nodes: [0, 3], action: drop}
  - {kind: step, at: 600 ms, node: [0], action: campaign}
  - {kind: step, at: 600 ms, node: [1], action: campaign}
