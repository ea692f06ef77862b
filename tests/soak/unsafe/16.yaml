# Replica 3 is Byzantine. It and replica 0 prepare a batch in view 0. Its other twin, which knows nothing of this, helps
# view 1 to commit another batch at replica 1. In view 2 the first twin returns, so the old batch has two reports to one.
title: The batch that most view changes report wins
validators: 4
protocol: {kind: pbft, batch: 1, view_timeout: 5 s}
network: {latency: 10 ms}
workload: {kind: requests, clients: 2}
stop: {items: 4}
attacks:
  - {kind: twins, nodes: [3], groups: [[0, 1, 2], [0]]}   # only the first twin is heard
  - {kind: twins, nodes: [3], view: 1, groups: [[0], [1, 2]]}
faults:
  - {kind: rule, view: 0, message: prepare, instance: 1, to_nodes: [1, 2], action: drop}
  - {kind: rule, view: 0, message: commit, action: drop}
  - {kind: step, at: 200 ms, node: [1], action: campaign}
  - {kind: step, at: 200 ms, node: [2], action: campaign}
  - {kind: partition, view: 1, groups: [[0]]}
  - {kind: rule, view: 1, message: commit, to_nodes: [2, 3], action: drop}
  - {kind: step, at: 400 ms, node: [1], action: campaign}
  - {kind: step, at: 400 ms, node: [2], action: campaign}
  - {kind: rule, view: 2, message: view-change, from_nodes: [1], to_nodes: [2], action: drop}
