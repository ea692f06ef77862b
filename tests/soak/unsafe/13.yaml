# Only replica 0 prepares the first request. View 1 does not hear of it and fills the gap with a null request, which only
# replica 3 commits. In view 2, nobody reports the null request, so replica 0's old certificate wins.
title: View changes omit null requests
validators: 4
protocol: {kind: pbft, batch: 1, view_timeout: 5 s}
network: {latency: 10 ms}
workload: {kind: requests, clients: 2}
stop: {items: 4}
faults:
  - {kind: rule, view: 0, message: prepare, instance: 1, to_nodes: [1, 2, 3], action: drop}
  - {kind: rule, view: 0, message: commit, action: drop}
  - {kind: step, at: 200 ms, node: [2], action: campaign}
  - {kind: step, at: 200 ms, node: [3], action: campaign}
  - {kind: partition, view: 1, groups: [[0]]}
  - {kind: rule, view: 1, message: commit, to_nodes: [1, 2], action: drop}
  - {kind: step, at: 400 ms, node: [1], action: campaign}
  - {kind: step, at: 400 ms, node: [2], action: campaign}
  - {kind: rule, view: 2, message: view-change, from_nodes: [3], action: drop}
