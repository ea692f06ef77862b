# Short timeouts and frequent snapshots let a short run reach elections, and validators that lag behind a snapshot.
validators: 3
protocol: {kind: external, command: ./etcd -heartbeat 100 -election 300 -write 2 -snapshot 4, folder: private}
network: {latency: 10 ms}
workload: {kind: kv, clients: 3, conflict: 1}
stop: {items: 20}
