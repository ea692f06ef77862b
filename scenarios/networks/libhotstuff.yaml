# How well does chained HotStuff predict a real libhotstuff?
#
# These are the cases in which libhotstuff was measured behind a proxy that added delays and limited the bandwidth. Nothing is
# fitted. docs/validation/deployed.md has the method and the measurements.
#
# libhotstuff keeps its leader until a timeout expires, and its clients never retransmit. The measurements count the replies
# between `warmup` and `stop.time`. In the lists below, each line holds the values for the same line of `case`.
#
# libhotstuff ran its example server with TLS, its round-robin pacemaker and a timeout of 11 s. bft-smart.yaml says how
# throughput, latency and the gap are computed.
#
# Here, in cometbft.yaml and in etcd-overload.yaml, the measured value is the mean of the valid runs. In these three scenarios
# together, we left out 41 runs with late timers, seven invalid ones, and four pilots without predictions. A recorded prediction
# is the mean of five replications if the case has Poisson arrivals, and comes from a single run otherwise. The column `synod`
# of real-servers.csv uses the replications of the scenario, so the two columns can also differ by chance.
#
# After the leader's crash, libhotstuff answered 30 requests, and then had a second outage and a second change of leader. This
# raised its latency after the recovery, whose recorded prediction was 44 % too low. After the crash of two leaders,
# libhotstuff recovered sooner than predicted.
#
# With four clients or Poisson arrivals, synod's latency is 20 to 33 % too low. A single client even has to wait for
# a change of leader, which makes the real latency seven times as high as predicted. On narrow links, the recorded predictions
# of the throughput were 34 and 44 % too low.
title: Chained HotStuff in the cases in which libhotstuff was measured
x-requests: &requests {kind: requests, size: 0 B, client_timeout: off}
protocol: {kind: chained-hotstuff, leader: stable, view_timeout: 11 s, timeout_growth: 1.2}
network: {latency: 200 ms, transport: tcp, repetitions: always}
replications: 1
record: [transactions]
zip:
  case:
    [4 clients, 10 clients, 50 clients, 200 clients, 2000 outstanding,
     7 servers and 4 clients, 7 servers and 100 clients,
     1 client, regular arrivals, Poisson arrivals,
     follower crashed, follower slow, two followers slow, leader slow,
     leader paused, leader crash, two leaders crash,
     narrow follower, narrow, narrow and 7 servers]
  validators:
    [4, 4, 4, 4, 4,
     7, 7,
     4, 4, 4,
     4, 4, 4, 4,
     4, 4, 7,
     4, 4, 7]
  protocol.batch:
    [1, 1, 10, 10, 400,
     1, 10,
     1, 1, 10,
     10, 10, 10, 10,
     10, 10, 10,
     100, 400, 400]
  network.bandwidth:
    [unlimited, unlimited, unlimited, unlimited, unlimited,
     unlimited, unlimited,
     unlimited, unlimited, unlimited,
     unlimited, unlimited, unlimited, unlimited,
     unlimited, unlimited, unlimited,
     [10 Gbit/s, 10 Gbit/s, 10 Gbit/s, 0.1 Mbit/s], 1 Mbit/s, 1 Mbit/s]
  warmup:
    [9 s, 9 s, 9 s, 18 s, 9 s,
     9 s, 9 s,
     9 s, 9 s, 9 s,
     9 s, 9 s, 24 s, 10 s,
     17 s, 32 s, 48 s,
     9 s, 16 s, 26 s]
  stop.time:
    [33 s, 33 s, 33 s, 42 s, 33 s,
     33 s, 33 s,
     60 s, 33 s, 33 s,
     33 s, 33 s, 64 s, 34 s,
     41 s, 56 s, 72 s,
     33 s, 56 s, 66 s]
  workload:
    - {<<: *requests, clients: 4}  # 4 clients
    - {<<: *requests, clients: 10}  # 10 clients
    - {<<: *requests, clients: 50}  # 50 clients
    - {<<: *requests, clients: 200}  # 200 clients
    - {<<: *requests, clients: 10, outstanding: 200}  # 2000 outstanding
    - {<<: *requests, clients: 4}  # 7 servers and 4 clients
    - {<<: *requests, clients: 100}  # 7 servers and 100 clients
    - {<<: *requests, clients: 1}  # 1 client
    - {<<: *requests, clients: 10, arrivals: {kind: regular, rate: 2 /s}}  # regular arrivals
    - {<<: *requests, clients: 10, arrivals: 15 /s}  # Poisson arrivals
    - {<<: *requests, clients: 100}  # follower crashed
    - {<<: *requests, clients: 100}  # follower slow
    - {<<: *requests, clients: 100}  # two followers slow
    - {<<: *requests, clients: 50}  # leader slow
    - {<<: *requests, clients: 100}  # leader paused
    - {<<: *requests, clients: 100}  # leader crash
    - {<<: *requests, clients: 100}  # two leaders crash
    - {<<: *requests, clients: 10, outstanding: 50}  # narrow follower
    - {<<: *requests, clients: 10, outstanding: 200}  # narrow
    - {<<: *requests, clients: 10, outstanding: 200}  # narrow and 7 servers
  faults:
    - []  # 4 clients
    - []  # 10 clients
    - []  # 50 clients
    - []  # 200 clients
    - []  # 2000 outstanding
    - []  # 7 servers and 4 clients
    - []  # 7 servers and 100 clients
    - []  # 1 client
    - []  # regular arrivals
    - []  # Poisson arrivals
    - [{kind: crash, nodes: [3], from: 3 s}]  # follower crashed
    - - {kind: slow-link, from_nodes: [3], to_nodes: [0, 1, 2], from: 2 s, delay: 300 ms}  # follower slow
      - {kind: slow-link, from_nodes: [0, 1, 2], to_nodes: [3], from: 2 s, delay: 300 ms}
    - - {kind: slow-link, from_nodes: [2, 3], to_nodes: [0, 1, 2, 3], from: 2 s, delay: 300 ms}  # two followers slow
      - {kind: slow-link, from_nodes: [0, 1], to_nodes: [2, 3], from: 2 s, delay: 300 ms}
    - - {kind: slow-link, from_nodes: [0], to_nodes: [1, 2, 3], from: 2 s, delay: 100 ms}  # leader slow
      - {kind: slow-link, from_nodes: [1, 2, 3], to_nodes: [0], from: 2 s, delay: 100 ms}
    - [{kind: pause, nodes: [0], from: 6 s, lasts: 5 s}]  # leader paused
    - [{kind: crash, nodes: [0], from: 6 s}]  # leader crash
    - [{kind: crash, nodes: [0, 1], from: 6 s}]  # two leaders crash
    - []  # narrow follower
    - []  # narrow
    - []  # narrow and 7 servers
