# Server 0 keeps an entry of term 1 to itself, and server 2 does the same in term 2. Server 0 leads again in term 3, and
# commits its old entry without a no-op. Server 2, whose entry has the later term, then wins term 4 and replaces it.
title: A leader that returns uses its own last entry as the no-op
validators: 3
protocol: {kind: raft, election_timeout: [5 s, 10 s], heartbeat: 50 ms, pre_vote: off, check_quorum: off}
network: {latency: 10 ms}
workload: {kind: requests, arrivals: {kind: regular, rate: 1 /s}}
stop: {items: 3}
faults:
  - {kind: rule, term: 1, message: append-entries, from: 0.9 s, action: drop}
  - {kind: step, at: 1.1 s, node: [2], action: campaign}
  - {kind: rule, term: 2, message: append-entries, action: drop}
  - {kind: step, at: 1.3 s, node: [0], action: campaign}
  - {kind: rule, term: 3, message: append-entries, to_nodes: [2], action: drop}
  - {kind: step, at: 1.5 s, node: [2], action: campaign}
