# How well does Tendermint predict a real CometBFT?
#
# These are the cases in which CometBFT 0.37 was measured behind a proxy that added delays and limited the bandwidth. Nothing is
# fitted. docs/validation/deployed.md has the method and the measurements.
#
# The timeouts are those that CometBFT ships. Each client is next to one validator, and needs only its reply. The measurements
# count the replies between `warmup` and `stop.time`. In the lists below, each line holds the values for the same line of
# `case`.
#
# CometBFT relays every block and vote, which is `gossip: flood`. A message first waits until the sender's loop for that peer
# wakes up, for at most peer_gossip_sleep_duration, and then for flush_throttle_timeout. The latencies add both timers to the
# link's delay of 200 or 50 ms. The timers were 10 and 2 ms, except in the last three cases, which have the shipped 100 ms each.
# The gossip was added to this scenario after the measurements.
#
# CometBFT ran an empty application without empty blocks, and with its database in memory. The real clients sent their next
# request immediately after a reply, except in the case with the remark `pausing` in real-servers.csv, which synod simulates
# without the pauses. In the recorded predictions, all clients paused after each reply. libhotstuff.yaml says which runs were
# used, and bft-smart.yaml how throughput, latency and the gap are computed.
#
# The gossip timers matter most on fast links: with delays of 50 ms, the recorded prediction of the latency was 53 % too low,
# and this scenario is 3 % too low.
title: Tendermint in the cases in which CometBFT was measured
x-requests: &requests {kind: requests, size: 250 B, reply_quorum: 1, client_timeout: off}
x-short: &short {kind: uniform, min: 202 ms, max: 212 ms}
x-shipped: &shipped {kind: uniform, min: 300 ms, max: 400 ms}
protocol:
  kind: tendermint
  timeout_propose: 3 s
  timeout_prevote: 1 s
  timeout_precommit: 1 s
network: {transport: tcp, gossip: flood, repetitions: always}
replications: 5
record: [transactions]
zip:
  case:
    [1 client, 20 clients, open loop, 7 servers, batches of 10,
     no commit delay and 1 client, no commit delay and open loop,
     validator slow, validator crashed, two of 7 crashed,
     narrow and light load, narrow and 30 clients,
     open loop at 50 ms, 20 clients with shipped gossip, open loop with shipped gossip]
  validators:
    [4, 4, 4, 7, 4,
     4, 4,
     4, 4, 7,
     4, 4,
     4, 4, 4]
  protocol.batch:
    [5000, 5000, 5000, 5000, 10,
     5000, 5000,
     5000, 5000, 5000,
     5000, 5000,
     5000, 5000, 5000]
  protocol.commit_delay:
    [1 s, 1 s, 1 s, 1 s, 1 s,
     0 s, 0 s,
     1 s, 1 s, 1 s,
     1 s, 1 s,
     1 s, 1 s, 1 s]
  protocol.timeout_propose_delta: &deltas  # no round fails in the last two cases, so the increase does not matter there
    [500 ms, 500 ms, 500 ms, 500 ms, 500 ms,
     500 ms, 500 ms,
     500 ms, 500 ms, 500 ms,
     500 ms, 500 ms,
     500 ms, auto, auto]
  protocol.timeout_prevote_delta: *deltas
  protocol.timeout_precommit_delta: *deltas
  network.latency:
    [*short, *short, *short, *short, *short,
     *short, *short,
     *short, *short, *short,
     *short, *short,
     {kind: uniform, min: 150 ms, max: 250 ms}, *shipped, *shipped]
  network.clients:
    [{beside: [0, 1, 2, 3]}, {beside: [0, 1, 2, 3]}, {beside: [0, 1, 2, 3]}, {beside: [0, 1, 2, 3, 4, 5, 6]}, {beside: [0, 1, 2, 3]},
     {beside: [0, 1, 2, 3]}, {beside: [0, 1, 2, 3]},
     {beside: [0, 1, 2]}, {beside: [0, 1, 2]}, {beside: [0, 1, 2, 3, 4]},
     {beside: [0, 1, 2, 3]}, {beside: [0, 1, 2, 3]},
     {beside: [0, 1, 2, 3]}, {beside: [0, 1, 2, 3]}, {beside: [0, 1, 2, 3]}]
  network.bandwidth:
    [unlimited, unlimited, unlimited, unlimited, unlimited,
     unlimited, unlimited,
     unlimited, unlimited, unlimited,
     2 Mbit/s, 2 Mbit/s,
     unlimited, unlimited, unlimited]
  warmup:
    [8 s, 8 s, 8 s, 8 s, 8 s,
     8 s, 8 s,
     8 s, 8 s, 8 s,
     8 s, 12 s,
     8 s, 8 s, 8 s]
  stop.time:
    [45 s, 45 s, 45 s, 45 s, 45 s,
     45 s, 45 s,
     60 s, 68 s, 68 s,
     60 s, 60 s,
     45 s, 45 s, 45 s]
  workload:
    - {<<: *requests, clients: 1}  # 1 client
    - {<<: *requests, clients: 20}  # 20 clients
    - {<<: *requests, clients: 20, arrivals: 10 /s}  # open loop
    - {<<: *requests, clients: 21, arrivals: 10 /s}  # 7 servers
    - {<<: *requests, clients: 40}  # batches of 10
    - {<<: *requests, clients: 1}  # no commit delay and 1 client
    - {<<: *requests, clients: 20, arrivals: 10 /s}  # no commit delay and open loop
    - {<<: *requests, clients: 21, arrivals: 10 /s}  # validator slow
    - {<<: *requests, clients: 21, arrivals: 10 /s}  # validator crashed
    - {<<: *requests, clients: 20, arrivals: 10 /s}  # two of 7 crashed
    - {<<: *requests, clients: 20, size: 4 KiB, arrivals: 4 /s}  # narrow and light load
    - {<<: *requests, clients: 30, size: 4 KiB}  # narrow and 30 clients
    - {<<: *requests, clients: 20, arrivals: 10 /s}  # open loop at 50 ms
    - {<<: *requests, clients: 20}  # 20 clients with shipped gossip
    - {<<: *requests, clients: 20, arrivals: 10 /s}  # open loop with shipped gossip
  faults:
    - []  # 1 client
    - []  # 20 clients
    - []  # open loop
    - []  # 7 servers
    - []  # batches of 10
    - []  # no commit delay and 1 client
    - []  # no commit delay and open loop
    - - {kind: slow-link, from_nodes: [3], to_nodes: [0, 1, 2], from: 2 s, delay: 600 ms}  # validator slow
      - {kind: slow-link, from_nodes: [0, 1, 2], to_nodes: [3], from: 2 s, delay: 600 ms}
    - [{kind: crash, nodes: [3], from: 2 s}]  # validator crashed
    - [{kind: crash, nodes: [5, 6], from: 2 s}]  # two of 7 crashed
    - []  # narrow and light load
    - []  # narrow and 30 clients
    - []  # open loop at 50 ms
    - []  # 20 clients with shipped gossip
    - []  # open loop with shipped gossip
