# Which protocol answers soonest, which one serves the most requests, and which one loses the least time to a fault?
#
# Raft and fourteen Byzantine protocols with final decisions run with seven validators in the same network. The load is
# one request at a time, or 2000 clients. The runs have no fault, a crash of the first leader, or a partition into four
# and three validators. Four validators are a majority, which is enough for Raft. Minimmit needs six, and the others five.
title: Protocols with deterministic finality, compared in one network
seed: 7
validators: 7
network:
  latency: {kind: lognormal, median: 20 ms, sigma: 0.2}
  bandwidth: 1 Gbit/s
node: {send: 10 us, receive: 10 us}
workload: {kind: requests, size: 200 B, clients: 1}
stop: {time: 12 s}
warmup: 1 s
sweep:
  workload.clients: [1, 2000]       # synod-new: [1, 100]
  faults:
    - []
    - [{kind: crash, nodes: [0], from: 4 s}]
    - [{kind: partition, groups: [[0, 1, 2, 3], [4, 5, 6]], from: 4 s, until: 8 s}]
  protocol:
    [raft, pbft, tendermint, qbft, hotstuff, chained-hotstuff, jolteon, monadbft, streamlet, mysticeti, bullshark, tusk,
     simplex, minimmit, votor]
record: [series]
