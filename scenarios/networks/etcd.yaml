# How long does etcd take to write within one data centre?
#
# Published for three members and one client: 583 writes a second, which take 1.6 ms on average (etcd.io, Performance). Expected
# in synod: within 25 %.
#
# The same page says that a solid-state disk needs up to 1 ms for a write, and a round trip several hundred microseconds; the
# scenario has 300.
#
# The timers are etcd's defaults (etcd.io, Tuning); its timeout of 1 s is the lower end of a range. Each member serves its own
# clients. For reads, set protocol.reads: index (linearizableReadLoop in etcd's v3_server.go). The connections have no
# Nagle's algorithm, as is Go's default. docs/validation/deployed.md compares writes and reads with a real etcd at
# longer delays.
title: Raft in one data centre, as etcd uses it
stop: {time: 5 s}
warmup: 1 s
validators: 3
protocol: {kind: raft, batch: 400, forward: on, heartbeat: 100 ms, election_timeout: [1 s, 2 s], write_delay: 1 ms}
node: {like: server}
network: {latency: 150 us, transport: tcp}
workload: {kind: kv, clients: 1, conflict: 0, reads: 0, size: 264 B}
