# How fast do blocks and votes spread among Ethereum's 10,000 nodes, with a million validators?
#
# Published for August 2025 ("An analysis of attestation timings in a 6-s slot", ethresear.ch/t/23016), and expected in synod:
#
# - 95 % of the arrivals of a block are within 0.8 s of its publication (block_delay_p95_s). Expected: 0.6 to 1.0 s.
# - In slots without a block, votes arrive 0.83 s after their deadline on average (attestation_delay_mean_s, second command).
#   Expected: within 25 %.
#
# Participation is above 99 % (vote_participation), and the specification gives 768 s to finality (finality_mean_s, third
# command). Expected: the same.
#
# synod gives 0.598 s for blocks, just below the range. Its votes take 0.13 s, far less than published. The model has only the
# network and the signatures, and none of the delays in validator clients, remote signers and home connections.
#
# Committees, subnets, aggregators and peers are those of the consensus specification. The nodes have the 8 cores and the
# 50 Mbit/s that EIP-7870 recommends, here in both directions. Assumptions: all nodes have 100 validators; 40 % are in North
# America, 45 % in Europe and 15 % in Asia and Australia, with the delays of Azure; a proposer waits 1.5 s for bids; a block
# has 100 kB of transactions, and no blobs.
#
#     synod run networks/ethereum-mainnet.yaml
#     synod run networks/ethereum-mainnet.yaml --set protocol.proposal_delay=7s --set stop.time=24s
#     synod run networks/ethereum-mainnet.yaml --set validators=100 --set stop.time=1536s
title: Ethereum with a million validators
stop: {time: 48 s}
validators: 10000   # synod-new: 500
protocol:
  kind: gasper
  keys: 1000000
  subnets: 64
  equal_aggregates: ignore
  proposal_delay: 1.5 s
  confirmations: 1
node: {like: laptop, crypto: bls12-381}
network:
  bandwidth: 50 Mbit/s
  latency:
    kind: regions
    matrix: azure
    place: [east-us, east-us, east-us, east-us, north-central-us, north-central-us, west-us, west-us,
      germany-west-central, germany-west-central, germany-west-central, germany-west-central, france-central,
      france-central, uk-south, uk-south, sweden-central, japan-east, japan-east, australia-east]
workload: {kind: requests, size: 25 kB, arrivals: {kind: regular, rate: 20 /min}}
