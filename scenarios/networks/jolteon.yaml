# How long does Jolteon take to agree between five cloud regions?
#
# Published for ten validators and requests of 512 bytes, from a proposal to its first commit and from the client
# (github.com/asonnino/hotstuff, v0.3.0, 2021): 0.85 s and 1.27 s at 10,000 requests a second, 0.95 s and 1.44 s at 80,000. Compare
# the KPIs first_commit_consensus_s and first_commit_latency_s.
#
# The timers and the size of a batch are those of benchmark/data/2-chain/README.md. The timeout is constant
# (consensus/src/timer.rs), leaders follow the sorted public keys (leader.rs), and blocks have no limit (proposer.rs).
#
# Validators keep digests in a hash set, and remove them when they see them in a block (proposer.rs). No digest is offered twice,
# so `retry` is long. Shorten it if you add faults that lose messages.
#
# A leader proposes each batch that it has received, and its own after a quorum (mempool/src/mempool.rs). Validators vote when they
# have the batches (consensus/src/core.rs). The program never sets TCP_NODELAY. This delays only batches, since votes and
# proposals have separate connections. Machines, regions, clients and the two fitted numbers are those of networks/hotstuff.yaml.
#
# The program pushes back when 1,000 batches await their quorum (CHANNEL_CAPACITY in mempool/src/mempool.rs). This is too late to
# keep the scenario from collapsing under overload (docs/topics/overload.md).
#
# With crashed validators, HotStuff and Jolteon lose the requests in abandoned blocks (`pending: set`), and the real HotStuff
# loses more of them than synod does. The latency then also depends on the order of the leaders, which the published logs omit.
#
# With ten validators, a simulated commit takes 0.46 s and a real one 0.85 s, so a total latency that looks right can hide
# errors that cancel each other.
title: Jolteon on five cloud regions
stop: {time: 20 s}
warmup: 10 s # until the backlog from TCP's slow start has gone
validators: 10
protocol: {kind: jolteon, view_timeout: 5 s, timeout_growth: 1, leader: random, pending: set, batch: 65536}
mempool: {kind: batches, size: 500 kB, delay: 100 ms, retry: 1 h, propose: received, nagle: on, queue: 1000}
replies: proposer
node: {like: server, receive_per_mb: 13 ms}
network:
  transport: {kind: tcp, nagle: off, slow_start: on, window: 1.5 MB}
  clients: {beside: all, latency: 50 us}
  latency:
    kind: regions
    matrix: azure
    place: [east-us, sweden-central, australia-east, west-us, japan-east]
workload: {kind: requests, clients: 10, client_timeout: off, size: 512 B, arrivals: {kind: poisson, rate: 10000 /s}}
sweep:
  workload.arrivals.rate: [10000 /s, 80000 /s]

# Under overload, the batches pile up in the TCP connections and at the CPUs. A validator votes for a proposal only
# after it has received the proposal's batches, so rounds slow down or time out.
#
# The real Jolteon and HotStuff apply backpressure only after 1,000 batches, but they have two other mechanisms that
# synod does not simulate. Jolteon cancels the unsent copies of a batch as soon as a quorum has received it, and
# HotStuff pauses for 100 ms after each batch.
#
# Here and in `networks/narwhal`, at 80,000 requests per second, bundles of 40 change `first_commit_latency_s` and
# `first_commit_per_s` by less than 2 % (means of three runs each).
