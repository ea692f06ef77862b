# Short timeouts and frequent snapshots let a short run reach elections, and validators that lag behind a snapshot.
# Each run of a search takes one point of the sweep. With the slow disk, writes overlap with heartbeats and elections.
validators: 5
protocol: {kind: libraft, tick: 50 ms, election_timeout: 200 ms}
network: {latency: 10 ms}
workload: {kind: kv, clients: 3}
stop: {items: 20}
sweep:
  protocol.write_delay: [2 ms, {kind: exponential, mean: 50 ms}]
  protocol.snapshot_every: [1, 4]
  protocol.pre_vote: [off, on]
