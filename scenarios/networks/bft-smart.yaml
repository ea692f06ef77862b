# How well does PBFT predict a real BFT-SMaRt?
#
# These are the cases in which BFT-SMaRt 2.0 was measured behind a proxy that added delays and limited the bandwidth. Nothing is
# fitted. docs/validation/deployed.md has the method and the measurements.
#
# BFT-SMaRt runs one consensus instance at a time. The default `window` does the same unless batches are full, so set
# `protocol.window=1` to come closer in the cases with full batches. The measurements count the replies between `warmup` and
# `stop.time`. In the lists below, each line holds the values for the same line of `case`.
#
# BFT-SMaRt ran with its shipped settings, apart from the timeout, the batch size and `numrepliers: 0`. The case with batches of
# 5 requests needed its setting `fairbatch`. Without this setting, BFT-SMaRt starved some clients, changed its leader six times,
# and served 4.2 requests per second.
#
# In the measurements of all four servers, a pause was the signal SIGSTOP, and a crash was SIGKILL.
#
# Throughput and mean latency are computed from the table `transactions`. The KPIs `steady_throughput_per_s` and
# `latency_mean_s` select their requests slightly differently and can deviate by a few percent. The gap is the longest time
# without a reply after the first 4 s, so it shows an outage. If the leader fails, throughput and latency are measured only
# after the recovery. If the proxy's timers were more than 10 ms late on average, the machine was too busy.
#
# Here and in etcd-proxy.yaml, the measured value is that of the run with the most punctual timers, and the remark `busy
# machine` in real-servers.csv flags a run with late timers. In these two scenarios together, we left out five runs in which
# BFT-SMaRt's client hung, two on an extremely busy machine, and a pilot with delays of 50 ms (302 ms against a predicted 250
# ms).
#
# With one client and empty requests, the real servers exchanged 6.7 kB per request including TLS, against 3.2 kB in synod. With
# 100 clients, whose requests share a batch, they exchanged 227 B per request, against 185 B in synod. With ten clients and
# requests of 4 KiB, the two differ by 3 %.
#
# With one client, synod predicts the gap after the leader's crash within 5 %. On narrow links with 60 clients, its throughput
# is 6 % too high with `window: 1`, and 20 % with the default window. Under light load on these links, its latency is 6 % too
# low. Under overload with a timeout of 800 s, which never expires, BFT-SMaRt kept serving, but reached only 59 % of the
# predicted throughput.
title: PBFT in the cases in which BFT-SMaRt was measured
x-requests: &requests {kind: requests, client_timeout: 8 s}
protocol: pbft
network: {latency: 200 ms, transport: tcp, repetitions: always}
record: [transactions]
zip:
  case:
    [1 client, 10 clients, 100 clients, 1 client with 4 KiB, 10 clients with 4 KiB,
     7 servers and 1 client, 7 servers and 4 KiB, batches of 5, open loop,
     follower paused, follower crashed, follower slow, two followers slow,
     paused follower needed, restarted follower needed,
     leader crash with 1 client, leader crash with 10 clients, leader crash in open loop, two leaders crash,
     leader paused 6 s, leader paused 32 s, leader 6 s late, leader 12 s late, leader 20 s late,
     narrow and light load, narrow and 60 clients, narrow follower, overload, overload without timeouts]
  validators:
    [4, 4, 4, 4, 4,
     7, 7, 4, 4,
     4, 4, 4, 4,
     4, 4,
     4, 4, 4, 7,
     4, 4, 4, 4, 4,
     4, 4, 4, 4, 4]
  protocol.batch:
    [1024, 1024, 1024, 1024, 1024,
     1024, 1024, 5, 1024,
     1024, 1024, 1024, 1024,
     1024, 1024,
     1024, 1024, 1024, 1024,
     1024, 1024, 1024, 1024, 1024,
     40, 40, 1024, 40, 40]
  protocol.view_timeout:
    [8 s, 8 s, 8 s, 8 s, 8 s,
     8 s, 8 s, 8 s, 8 s,
     8 s, 8 s, 8 s, 8 s,
     8 s, 8 s,
     8 s, 8 s, 8 s, 8 s,
     8 s, 8 s, 8 s, 8 s, 8 s,
     8 s, 8 s, 8 s, 8 s, 800 s]
  network.bandwidth:
    [unlimited, unlimited, unlimited, unlimited, unlimited,
     unlimited, unlimited, unlimited, unlimited,
     unlimited, unlimited, unlimited, unlimited,
     unlimited, unlimited,
     unlimited, unlimited, unlimited, unlimited,
     unlimited, unlimited, unlimited, unlimited, unlimited,
     2 Mbit/s, 2 Mbit/s, [10 Gbit/s, 10 Gbit/s, 10 Gbit/s, 0.25 Mbit/s], 2 Mbit/s, 2 Mbit/s]
  warmup:
    [12 s, 12 s, 12 s, 12 s, 12 s,
     12 s, 12 s, 12 s, 12 s,
     12 s, 12 s, 12 s, 16 s,
     128 s, 176 s,
     48 s, 48 s, 48 s, 80 s,
     32 s, 60 s, 24 s, 48 s, 56 s,
     20 s, 20 s, 20 s, 0 s, 0 s]
  stop.time:
    [56 s, 56 s, 56 s, 56 s, 56 s,
     56 s, 56 s, 56 s, 56 s,
     56 s, 56 s, 56 s, 80 s,
     152 s, 200 s,
     72 s, 72 s, 72 s, 104 s,
     56 s, 88 s, 120 s, 120 s, 96 s,
     100 s, 100 s, 160 s, 400 s, 240 s]
  workload:
    - {<<: *requests, clients: 1}  # 1 client
    - {<<: *requests, clients: 10}  # 10 clients
    - {<<: *requests, clients: 100}  # 100 clients
    - {<<: *requests, clients: 1, size: 4 KiB}  # 1 client with 4 KiB
    - {<<: *requests, clients: 10, size: 4 KiB}  # 10 clients with 4 KiB
    - {<<: *requests, clients: 1}  # 7 servers and 1 client
    - {<<: *requests, clients: 10, size: 4 KiB}  # 7 servers and 4 KiB
    - {<<: *requests, clients: 30}  # batches of 5
    - {<<: *requests, clients: 10, arrivals: 12.5 /s}  # open loop
    - {<<: *requests, clients: 10}  # follower paused
    - {<<: *requests, clients: 10}  # follower crashed
    - {<<: *requests, clients: 1}  # follower slow
    - {<<: *requests, clients: 1}  # two followers slow
    - {<<: *requests, clients: 10}  # paused follower needed
    - {<<: *requests, clients: 10}  # restarted follower needed
    - {<<: *requests, clients: 1}  # leader crash with 1 client
    - {<<: *requests, clients: 10}  # leader crash with 10 clients
    - {<<: *requests, clients: 10, arrivals: 5 /s}  # leader crash in open loop
    - {<<: *requests, clients: 1}  # two leaders crash
    - {<<: *requests, clients: 10}  # leader paused 6 s
    - {<<: *requests, clients: 10}  # leader paused 32 s
    - {<<: *requests, clients: 1}  # leader 6 s late
    - {<<: *requests, clients: 1}  # leader 12 s late
    - {<<: *requests, clients: 1}  # leader 20 s late
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 7.5 /s}  # narrow and light load
    - {<<: *requests, clients: 60, size: 4 KiB}  # narrow and 60 clients
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 10 /s}  # narrow follower
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 40 /s}  # overload
    - {<<: *requests, clients: 10, size: 4 KiB, arrivals: 40 /s, client_timeout: 800 s}  # overload without timeouts
  faults:
    - []  # 1 client
    - []  # 10 clients
    - []  # 100 clients
    - []  # 1 client with 4 KiB
    - []  # 10 clients with 4 KiB
    - []  # 7 servers and 1 client
    - []  # 7 servers and 4 KiB
    - []  # batches of 5
    - []  # open loop
    - [{kind: pause, nodes: [3], from: 8 s, lasts: 400 s}]  # follower paused
    - [{kind: crash, nodes: [3], from: 20 s}]  # follower crashed
    - - {kind: slow-link, from_nodes: [3], to_nodes: [0, 1, 2], from: 4 s, delay: 800 ms}  # follower slow
      - {kind: slow-link, from_nodes: [0, 1, 2], to_nodes: [3], from: 4 s, delay: 800 ms}
    - - {kind: slow-link, from_nodes: [2, 3], to_nodes: [0, 1, 2, 3], from: 4 s, delay: 800 ms}  # two followers slow
      - {kind: slow-link, from_nodes: [0, 1], to_nodes: [2, 3], from: 4 s, delay: 800 ms}
    - - {kind: pause, nodes: [3], from: 12 s, lasts: 80 s}  # paused follower needed
      - {kind: crash, nodes: [2], from: 92 s}
    - - {kind: crash, nodes: [3], from: 12 s, lasts: 48 s}  # restarted follower needed
      - {kind: crash, nodes: [2], from: 140 s}
    - [{kind: crash, nodes: [0], from: 16.4 s}]  # leader crash with 1 client
    - [{kind: crash, nodes: [0], from: 16.4 s}]  # leader crash with 10 clients
    - [{kind: crash, nodes: [0], from: 16.4 s}]  # leader crash in open loop
    - [{kind: crash, nodes: [0, 1], from: 16.4 s}]  # two leaders crash
    - [{kind: pause, nodes: [0], from: 16.4 s, lasts: 6 s}]  # leader paused 6 s
    - [{kind: pause, nodes: [0], from: 16.4 s, lasts: 32 s}]  # leader paused 32 s
    - [{kind: slow-link, from_nodes: [0], to_nodes: [1, 2, 3], from: 8 s, delay: 6000 ms}]  # leader 6 s late
    - [{kind: slow-link, from_nodes: [0], to_nodes: [1, 2, 3], from: 8 s, delay: 12000 ms}]  # leader 12 s late
    - [{kind: slow-link, from_nodes: [0], to_nodes: [1, 2, 3], from: 8 s, delay: 20000 ms}]  # leader 20 s late
    - []  # narrow and light load
    - []  # narrow and 60 clients
    - []  # narrow follower
    - []  # overload
    - []  # overload without timeouts
