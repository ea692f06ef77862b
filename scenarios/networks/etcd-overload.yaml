# How well does Raft predict a real etcd under overload, or with a slow follower?
#
# These are the cases in which etcd 3.4 was measured behind a proxy that added delays and limited the bandwidth. Nothing is
# fitted. docs/validation/deployed.md has the method and the measurements.
#
# The clients are next to one member and never retransmit, and validator 0 leads. The measurements count the replies between
# `warmup` and `stop.time`. In the lists below, each line holds the values for the same line of `case`.
#
# etcd-proxy.yaml says how etcd was configured and measured, and libhotstuff.yaml which runs were used.
#
# In the case `inbound overload`, the clients' requests alone saturated the leader's inbound link, and the recorded prediction
# of the throughput was 16 % too high.
title: Raft in the cases in which an overloaded etcd was measured
x-requests: &requests {kind: requests, client_timeout: off}
protocol: {kind: raft, forward: on, batch: 400, heartbeat: 100 ms, election_timeout: [1 s, 2 s]}
network: {latency: 50 ms, transport: tcp, repetitions: always}
replications: 5
record: [transactions]
zip:
  case:
    [overload 1.5x, overload 2x with 5 members, overload with 64 KiB, inbound overload,
     bursts, 200 outstanding, clients at follower,
     slow follower needed, slow follower needed in open loop,
     overload and slow follower, overload and narrow follower]
  validators:
    [3, 5, 3, 3,
     3, 3, 3,
     3, 3,
     3, 3]
  network.clients:
    [{beside: [0]}, {beside: [0]}, {beside: [0]}, {beside: [0]},
     {beside: [0]}, {beside: [0]}, {beside: [1]},
     {beside: [0]}, {beside: [0]},
     {beside: [0]}, {beside: [0]}]
  network.bandwidth:
    [4 Mbit/s, 4 Mbit/s, 8 Mbit/s, 2 Mbit/s,
     2 Mbit/s, 4 Mbit/s, 2 Mbit/s,
     2 Mbit/s, unlimited,
     2 Mbit/s, [2 Mbit/s, 2 Mbit/s, 0.5 Mbit/s]]
  warmup:
    [0 s, 0 s, 0 s, 0 s,
     0 s, 8 s, 6 s,
     6 s, 6 s,
     0 s, 0 s]
  stop.time:
    [30 s, 30 s, 30 s, 30 s,
     39 s, 30 s, 30 s,
     30 s, 30 s,
     30 s, 30 s]
  workload:
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 90 /s}  # overload 1.5x
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 60 /s}  # overload 2x with 5 members
    - {<<: *requests, clients: 10, size: 64 KiB, arrivals: 11.5 /s}  # overload with 64 KiB
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 90 /s}  # inbound overload
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: {kind: burst, size: 150, every: 10 s}}  # bursts
    - {<<: *requests, clients: 10, outstanding: 20, size: 4 KiB}  # 200 outstanding
    - {<<: *requests, clients: 40, size: 4 KiB}  # clients at follower
    - {<<: *requests, clients: 40, size: 4 KiB}  # slow follower needed
    - {<<: *requests, clients: 10, size: 4 kB, arrivals: 100 /s}  # slow follower needed in open loop
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 45 /s}  # overload and slow follower
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 45 /s}  # overload and narrow follower
  faults:
    - []  # overload 1.5x
    - []  # overload 2x with 5 members
    - []  # overload with 64 KiB
    - []  # inbound overload
    - []  # bursts
    - []  # 200 outstanding
    - []  # clients at follower
    - - {kind: crash, nodes: [1], from: 1 s}  # slow follower needed
      - {kind: slow-link, from_nodes: [2], to_nodes: [0, 1], from: 1 s, delay: 250 ms}
      - {kind: slow-link, from_nodes: [0, 1], to_nodes: [2], from: 1 s, delay: 250 ms}
    - - {kind: crash, nodes: [1], from: 1 s}  # slow follower needed in open loop
      - {kind: slow-link, from_nodes: [2], to_nodes: [0, 1], from: 1 s, delay: 250 ms}
      - {kind: slow-link, from_nodes: [0, 1], to_nodes: [2], from: 1 s, delay: 250 ms}
    - - {kind: slow-link, from_nodes: [2], to_nodes: [0, 1], from: 0 s, delay: 300 ms}  # overload and slow follower
      - {kind: slow-link, from_nodes: [0, 1], to_nodes: [2], from: 0 s, delay: 300 ms}
    - []  # overload and narrow follower
