# How long does Tendermint take for a block between five cloud regions, while validators crash and return?
#
# Published for 16 validators, of which five are down at a time for 3 s, blocks of 2,048 requests of 250 bytes, and a timeout of
# 1 s for proposals: 0.98 s for the median block and 1.76 s on average (Buchman, Tendermint: Byzantine Fault Tolerance in the Age
# of Blockchains, 2016). Expected in synod: within 20 %, as `commit_p50_s` and as the time divided by `instances`.
#
# The measurement had small machines with two cores in seven unnamed data centres on five continents. Assumed: the regions of
# networks/hotstuff.yaml, network interfaces of 1 Gbit/s, and crashes at random times, 3 s long on average. Requests for two
# blocks are under way, but a validator misses those that arrive while it is down.
#
# The measured system gossiped its blocks between its machines, whereas the scenario sends them directly. The mean time for a
# block depends on the other timeouts, which we had to assume, and it varies widely between runs. It is 2.6 s with these ten
# replications, and 2.0 s with 40, where its 95 % confidence interval is about 10 % to either side.
title: Tendermint on five cloud regions, with crashes
replications: 10
stop: {time: 60 s}
validators: 16
protocol: {kind: tendermint, batch: 2048, timeout_propose: 1 s}
node: {like: server, cores: 2}
network:
  bandwidth: 1 Gbit/s
  latency:
    kind: regions
    matrix: azure
    place: [east-us, sweden-central, australia-east, west-us, japan-east]
workload: {kind: requests, clients: 16, outstanding: 256, size: 250 B}
faults:
  - {kind: crash, nodes: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15], every: 1 s, lasts: 3 s, at_once: 5}
