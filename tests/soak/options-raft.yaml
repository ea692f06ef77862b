# `./dev soak` searches this frame too. A search varies no options by itself, but draws the points of a sweep.
validators: 7
protocol: {kind: raft, snapshot_size: 200 kB}
network: {latency: 10 ms}
workload: {kind: kv, clients: 4, conflict: 1}
stop: {items: 60}
sweep:
  protocol.reads: [log, index, lease]
  protocol.snapshot_every: [off, 5]
  protocol.batch: [1, 400]
  workload.size: [0 B, 64 kB]
