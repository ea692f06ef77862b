# Can 200 validators all over the world keep Monad's block time?
#
# Published: a mean block time of 302 ms (docs.monad.xyz, 2026). Expected in synod: within 5 %, which is 32 to 34 instances in
# 10 s. The block time follows from a setting, the pace of votes, so this is no independent measurement. It shows that a block and
# its votes travel within that time.
#
# The pace of 300 ms and the limit of 3,750 transactions a block are those of Monad's proposal MIP-12, and 10,000 requests a second
# are the capacity that Monad states. Assumed: requests of 200 bytes, and equal numbers of validators in nine regions. Monad's
# leaders send erasure-coded pieces, which the others forward. Here a leader sends the whole block to each validator, at 10 Gbit/s.
# Monad's clients ask one node for a receipt, so one validator answers each request (`replies`, also assumed).
title: MonadBFT with 200 validators in nine regions
stop: {time: 10 s}
warmup: 2 s
validators: 200   # synod-new: 25
protocol: {kind: monadbft, vote_pace: 300 ms, batch: 3750}
replies: proposer
node: {like: server, crypto: secp256k1}
network:
  latency: {kind: regions, matrix: azure}
workload: {kind: requests, clients: 9, size: 200 B, arrivals: {kind: poisson, rate: 10000 /s}}
