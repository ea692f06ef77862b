# How much does TCP's slow start delay a leader that proposes only its own clients' requests?
#
# Some programs of HotStuff have no mempool. Each leader sends one large block with whole requests in its turn, and its connections
# are idle in between. By default, Linux then begins its slow start again. `once` stands for tcp_slow_start_after_idle=0.
#
# The scenario is compared with no measurement. Machines, regions, clients and the two fitted numbers are those of
# networks/hotstuff.yaml.
title: HotStuff with whole requests on five cloud regions
replications: 3
stop: {time: 120 s}
warmup: 40 s
validators: 10
protocol: {kind: chained-hotstuff, view_timeout: 5 s, timeout_growth: 1, leader: random, batch: 65536}
proposals: own
replies: proposer
kpi: {first_commit: on}
node: {like: server, receive_per_mb: 13 ms}
network:
  transport: {kind: tcp, nagle: off, slow_start: on, window: 1.5 MB}
  clients: {beside: all, latency: 50 us}
  latency:
    kind: regions
    matrix: azure
    place: [east-us, sweden-central, australia-east, west-us, japan-east]
workload: {kind: requests, clients: 10, client_timeout: off, size: 512 B, arrivals: {kind: poisson, rate: 800 /s}}
sweep:
  network.transport.slow_start: [once, on]
