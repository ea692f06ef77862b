# Short timeouts and frequent snapshots let a short run reach elections, and validators that lag behind a snapshot.
validators: 5
protocol: {kind: libraft, tick: 50 ms, election_timeout: 200 ms, write_delay: 2 ms, snapshot_every: 4}
network: {latency: 10 ms}
workload: {kind: kv, clients: 3}
stop: {items: 20}
