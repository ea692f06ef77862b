# Servers 3 and 4 are silent while server 0 commits 26 entries. They then elect server 2, out of reach of servers 0 and
# 1. Server 0 still takes them for dead, so one further vote makes it the leader, although it lacks committed entries.
title: A candidate does not count servers that were silent while it led
validators: 5
protocol: {kind: raft, election_timeout: [5 s, 10 s], heartbeat: 50 ms, pre_vote: off, check_quorum: off}
network: {latency: 10 ms}
workload: {kind: requests, arrivals: {kind: regular, rate: 25 /s}}
stop: {items: 50}
faults:
  - {kind: partition, groups: [[3, 4]], until: 1.05 s}
  - {kind: partition, groups: [[0, 1]], from: 1.05 s, until: 2 s}
  - {kind: step, at: 1.1 s, node: [2], action: campaign}
  - {kind: step, at: 1.4 s, node: [0], action: restart}
  - {kind: step, at: 1.5 s, node: [0], action: campaign}
