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
# Nagle's algorithm, as is Go's default.
#
# Storing and executing a request costs nothing here. With 1,000 clients, the real etcd served 44,000 writes per second, but the
# simulated one serves 162,000.
#
# We also compared this scenario with a real cluster of three etcd 3.4.16 members at longer delays. The members ran on one
# machine without fsync, and a proxy delayed the messages between them. All clients used the same member, with values of 256 B,
# and waited for each reply before their next request. Each cell gives etcd's mean latency in ms, followed by synod's prediction
# for the delay that we measured at the proxy.
#
#   one-way delay  clients  write at the leader  read at the leader  write at a follower  read at a follower
#   26.8 ms        1        57, 54               55, 54              109, 107             110, 107
#   26.8 ms        8        62, 54               108, 107            118, 107             217, 214
#   108.5 ms       1        218, 217             214, 217            483, 434             468, 434
#
# For a disk without fsync, set `protocol.write_delay: 0 s`.
# To simulate the last column, also set `network.clients: {beside: [1]}` and `protocol.reads: index`.
title: Raft in one data centre, as etcd uses it
stop: {time: 5 s}
warmup: 1 s
validators: 3
protocol: {kind: raft, batch: 400, forward: on, heartbeat: 100 ms, election_timeout: [1 s, 2 s], write_delay: 1 ms}
node: {like: server}
network: {latency: 150 us, transport: tcp}
workload: {kind: kv, clients: 1, conflict: 0, reads: 0, size: 264 B}
