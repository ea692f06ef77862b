# How many requests does Narwhal-HotStuff carry between five cloud regions?
#
# Published for ten validators and requests of 512 bytes, from the client to the first commit: 1.70 s at 50,000 requests a second,
# and 1.83 s at 120,000. At most 115,000 a second were committed (github.com/facebookresearch/narwhal, v0.2.0, 2021). Compare the
# KPIs first_commit_latency_s and first_commit_per_s. More `workers` or a larger `window` raise the limit.
#
# Select these KPIs with the option --kpi of `synod run`. In the usual table, `items/s` includes the empty start, and the requests
# of the last two seconds are unanswered. `in time` has a limit of 1 s (`kpi.within`), and availability counts the start too.
#
# Workers, primaries and connections have the settings of benchmark/data/paper-data/README.md, as in networks/tusk.yaml. The
# program's HotStuff commits after a chain of two (hotstuff/src/core.rs), which is Jolteon's rule. A leader proposes the first
# certificate of the primaries' latest round (hotstuff/src/proposer.rs). The timeout of 5 s is that of networks/jolteon.yaml.
#
# The published consensus latency begins at a primary's header, and first_commit_consensus_s only at the leader's proposal.
# Machines, regions and clients are those of networks/hotstuff.yaml. `window` and `receive_per_mb` are fitted to three published
# rows (docs/validation/deployed.md).
#
# The clients' `latency`, which represents delays inside the program, is fitted to the same three rows. We fitted the parameters
# of this scenario, of Tusk, HotStuff and Jolteon with a simpler model: its mempool workers did not verify requests, and many
# requests were simulated as one large request. That model needs less simulated CPU time, so fitting the parameters again could
# reduce the errors.
title: Narwhal-HotStuff on five cloud regions
stop: {time: 16 s}
warmup: 4 s
validators: 10
protocol: {kind: jolteon, view_timeout: 5 s, timeout_growth: 1, leader: random, batch: 65536}
mempool: {kind: batches, size: 500 kB, delay: 200 ms, workers: 1, headers: 200 ms, retry: 10 s}
replies: proposer
node: {like: server, receive_per_mb: 13.9 ms}
network:
  transport: {kind: tcp, nagle: on, slow_start: on, window: 1.84 MB}
  clients: {beside: all, latency: 50 us}
  latency:
    kind: regions
    matrix: azure
    place: [east-us, sweden-central, australia-east, west-us, japan-east]
workload: {kind: requests, clients: 10, client_timeout: off, size: 512 B, arrivals: {kind: poisson, rate: 50000 /s}}
