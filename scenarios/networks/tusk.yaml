# How long does Tusk, an asynchronous protocol on Narwhal's certificates, take between five cloud regions?
#
# Published for ten validators and 10,000 requests a second of 512 bytes, from a header to its first commit: 2.37 s, 3.02 s if one
# validator is down, and 4.73 s if three are (github.com/facebookresearch/narwhal, v0.2.0, 2021). From the client, it took 2.91 s,
# 3.62 s and 5.72 s. Compare the KPIs first_commit_consensus_s and first_commit_latency_s.
#
# The timers and the size of a batch are those of benchmark/data/paper-data/README.md. The program learns the leader of a wave one
# round later than the paper (`coin`). It never sets TCP_NODELAY, and its headers, votes and certificates share one connection
# (network/src/reliable_sender.rs). The last validators are down, and their clients are not started (benchmark/benchmark/remote.py).
# A validator votes for a header when it has its batches (primary/src/core.rs).
#
# Leaders take turns by their public keys (consensus/src/lib.rs); in the program, only every second key leads. It also never commits
# a header that the next round leaves out. Machines, regions and clients are those of networks/hotstuff.yaml. `window` and
# `receive_per_mb` are fitted to three published rows (docs/validation/deployed.md). Votes wait for batches, so the window of
# the longest connection limits the rounds.
#
# Nagle's algorithm makes the simulated rounds almost twice as long, and real TCP shows the same effect. However, we did not run
# Tusk itself. We only inferred from the published numbers that this algorithm slowed it down, and how large its TCP window was.
title: Narwhal with Tusk on five cloud regions
replications: 3
stop: {time: 60 s}
warmup: 10 s
validators: 10
protocol: {kind: tusk, coin: next-round, leader: random, batch: 65536}
mempool: {kind: batches, size: 500 kB, delay: 200 ms, workers: 1, retry: 10 s, propose: received}
replies: proposer
node: {like: server, receive_per_mb: 6.5 ms}
network:
  transport: {kind: tcp, nagle: on, slow_start: on, window: 2.77 MB}
  clients: {beside: all, latency: 50 us}
  latency:
    kind: regions
    matrix: azure
    place: [east-us, sweden-central, australia-east, west-us, japan-east]
workload: {kind: requests, clients: 10, client_timeout: off, size: 512 B, arrivals: {kind: poisson, rate: 10000 /s}}
zip:
  faults: [[], [{kind: crash, nodes: [9]}], [{kind: crash, nodes: [7, 8, 9]}]]
  workload.clients: [10, 9, 7]
  workload.arrivals.rate: [10000 /s, 9000 /s, 7000 /s]
