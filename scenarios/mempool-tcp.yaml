# What do a mempool and TCP's window do to the latency of large requests?
#
# Without a mempool, the leader sends each request to all other validators. With one, each validator spreads its own
# clients' requests in batches, and blocks carry only digests. A connection carries at most one window in a round trip.
title: A mempool and TCP between cloud regions
seed: 1
stop: {items: 300}
validators: 4
protocol: jolteon
network:
  latency: {kind: regions, matrix: aws, place: [use1, euw1, apne1, sae1]}
  bandwidth: 100 Mbit/s
workload: {kind: requests, clients: 4, size: 4 kB, arrivals: {kind: poisson, rate: 200 /s}}
sweep:
  mempool: [none, {kind: batches, size: 50 kB, delay: 50 ms}]
  network.transport: [none, {kind: tcp, window: 64 kB}]
