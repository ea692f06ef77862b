# Which attacks does Ethereum's proposer boost prevent? With the boost, a block that arrives in the first third of its slot
# counts as much as 40 % of the slot's votes, until the slot ends.
#
# balancing: the attackers publish two blocks, and each half of the honest validators receives a different one first. With
# their own votes, the attackers keep both branches equally heavy. Without the boost, a third of the stake can continue this
# for ever, and nothing becomes final. With the boost, the attackers run out of votes at once.
#
# ex-ante-reorg: an attacker keeps its block secret, and other attackers vote for it. They publish the block and the votes
# after the next block, which the chain then leaves out. Without the boost, one vote is enough. With the boost, the attackers
# need more than 40 % of a slot's votes. With a third of the stake, they sometimes have so many
# (docs/topics/protocols/gasper.md).
#
#     synod run proposer-boost.yaml -j 2 -o boost.h5
#     synod plot boost.h5 --kind line --kpi heads --x attacks.0.fraction --by protocol.boost --where attacks.0.kind=balancing
title: What the proposer boost helps against
seed: 29
replications: 10
stop: {time: 2000 s}                # 20 epochs of 8 slots
validators: 96
protocol: {kind: gasper, slots: 8}
network:
  latency: {kind: constant, value: 200 ms}
workload: {kind: requests, clients: 1, arrivals: {kind: regular, rate: 0.01 /s}}
attacks:
  - {kind: balancing, fraction: 0.334}
sweep:
  attacks.0.kind: [balancing, ex-ante-reorg]
  protocol.boost: [0, 0.4]
  attacks.0.fraction: [0.1, 0.2, 0.334]

# Results: with a fifth of the stake, `ex-ante-reorg` displaces 19 % of the honest validators' blocks without the
# boost, and 1 % with it.
