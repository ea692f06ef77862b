# How well does Raft predict a real etcd on slow and narrow links?
#
# These are the cases in which etcd 3.4 was measured behind a proxy that added delays and limited the bandwidth. Nothing is
# fitted. docs/validation/deployed.md has the method and the measurements.
#
# The clients are next to one member, and validator 0 leads. The measurements count the replies between `warmup` and
# `stop.time`. In the lists below, each line holds the values for the same line of `case`.
#
# etcd ran with pre-vote and without fsync. bft-smart.yaml says which runs were used, and how throughput and latency are
# computed. After 7 or 9 s, etcd reports a write as failed, even if it later commits that write. We therefore measure its
# throughput by its commits, and omit the latency of cases in which writes have failed.
#
# At a load of twice its capacity, etcd committed 29.5 requests per second for 41 s, and then dropped messages because its send
# buffer was full. After a pause, the real follower did not need to catch up, because its entries had been buffered on the way.
# The real latency can vary widely: two further runs of the case `follower restarts at 20 Mbit/s`, on a busier machine, measured
# 530 and 5,061 ms.
#
# Under overload, etcd's clients get fewer replies than its commits suggest, because their writes time out, whereas synod's
# clients wait for ever. At 20 Mbit/s, a restarted follower caught up in both etcd and synod.
title: Raft in the cases in which etcd was measured
x-requests: &requests {kind: requests}
validators: 3
protocol: {kind: raft, batch: 400, forward: on, heartbeat: 200 ms, election_timeout: [2 s, 4 s]}
network: {latency: 100 ms, transport: tcp, repetitions: always}
record: [transactions]
zip:
  case:
    [10 clients, follower paused, follower slow, clients at slow follower,
     narrow follower, narrow and light load, narrow and 30 clients,
     overload 1.5x, overload 2x for 10 s, overload 2x for 100 s,
     follower resumes, follower restarts, restarted follower needed,
     follower restarts at 20 Mbit/s, restarted follower needed at 20 Mbit/s]
  network.clients:
    [{beside: [0]}, {beside: [0]}, {beside: [0]}, {beside: [2]},
     {beside: [0]}, {beside: [0]}, {beside: [0]},
     {beside: [0]}, {beside: [0]}, {beside: [0]},
     {beside: [0]}, {beside: [0]}, {beside: [0]},
     {beside: [0]}, {beside: [0]}]
  network.bandwidth:
    [unlimited, unlimited, unlimited, unlimited,
     [10 Gbit/s, 10 Gbit/s, 0.4 Mbit/s], 2 Mbit/s, 2 Mbit/s,
     2 Mbit/s, 2 Mbit/s, 2 Mbit/s,
     2 Mbit/s, 2 Mbit/s, 2 Mbit/s,
     20 Mbit/s, 20 Mbit/s]
  warmup:
    [4 s, 4 s, 4 s, 6 s,
     5 s, 4 s, 4 s,
     0 s, 0 s, 0 s,
     33 s, 33 s, 55 s,
     33 s, 55 s]
  stop.time:
    [20 s, 20 s, 20 s, 30 s,
     40 s, 30 s, 30 s,
     60 s, 10 s, 100 s,
     48 s, 48 s, 70 s,
     48 s, 70 s]
  workload:
    - {<<: *requests, clients: 10, size: 256 B}  # 10 clients
    - {<<: *requests, clients: 10, size: 256 B}  # follower paused
    - {<<: *requests, clients: 10, size: 256 B}  # follower slow
    - {<<: *requests, clients: 10, size: 256 B}  # clients at slow follower
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 20 /s}  # narrow follower
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 15 /s}  # narrow and light load
    - {<<: *requests, clients: 30, size: 4 KiB}  # narrow and 30 clients
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 45 /s}  # overload 1.5x
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 60 /s}  # overload 2x for 10 s
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 60 /s}  # overload 2x for 100 s
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 15 /s}  # follower resumes
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 15 /s}  # follower restarts
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 15 /s}  # restarted follower needed
    - {<<: *requests, clients: 10, size: 40 KiB, arrivals: 15 /s}  # follower restarts at 20 Mbit/s
    - {<<: *requests, clients: 10, size: 40 KiB, arrivals: 15 /s}  # restarted follower needed at 20 Mbit/s
  faults:
    - []  # 10 clients
    - [{kind: pause, nodes: [2], from: 2 s, lasts: 100 s}]  # follower paused
    - - {kind: slow-link, from_nodes: [2], to_nodes: [0, 1], from: 1 s, delay: 400 ms}  # follower slow
      - {kind: slow-link, from_nodes: [0, 1], to_nodes: [2], from: 1 s, delay: 400 ms}
    - - {kind: slow-link, from_nodes: [2], to_nodes: [0, 1], from: 1 s, delay: 400 ms}  # clients at slow follower
      - {kind: slow-link, from_nodes: [0, 1], to_nodes: [2], from: 1 s, delay: 400 ms}
    - []  # narrow follower
    - []  # narrow and light load
    - []  # narrow and 30 clients
    - []  # overload 1.5x
    - []  # overload 2x for 10 s
    - []  # overload 2x for 100 s
    - [{kind: pause, nodes: [2], from: 3 s, lasts: 30 s}]  # follower resumes
    - [{kind: crash, nodes: [2], from: 3 s, lasts: 30 s}]  # follower restarts
    - - {kind: crash, nodes: [2], from: 3 s, lasts: 30 s}  # restarted follower needed
      - {kind: crash, nodes: [1], from: 35 s}
    - [{kind: crash, nodes: [2], from: 3 s, lasts: 30 s}]  # follower restarts at 20 Mbit/s
    - - {kind: crash, nodes: [2], from: 3 s, lasts: 30 s}  # restarted follower needed at 20 Mbit/s
      - {kind: crash, nodes: [1], from: 35 s}
