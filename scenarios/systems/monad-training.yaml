# Distributed training on Monad: what do four reward rules pay, and how much gas do their contracts use?
#
# Five nodes train a model, and contracts record their contributions for three epochs. The pool, the batches of ten and the
# rules are the system's settings, and synod's gas prices are its estimates. docs/validation/systems.md has the credit.
#
# Because of these gas prices, it is no independent check if the total costs agree. Where the system distinguishes a node's
# success rate from its acceptance rate, synod uses the fraction of accepted submissions for both. Tokens other than ether are
# not simulated. All nodes have the same computing time, unless you set it with `rewards.data`.
#
#   synod run systems/monad-training --kpi rewards_paid,reward_gas
title: Distributed training on Monad, rewards and gas
seed: 1
stop: {items: 30}
validators: 5
protocol: monadbft
workload: fltrain
aggregator: median
rewards: {kind: proportional, pool: 0.1 ether, epochs: 3, work: 50 s}
record: [validators]
sweep:
  rewards.kind: [proportional, tiered, minimum, hybrid]
  submit.batch: [1, 2, 5, 10]
