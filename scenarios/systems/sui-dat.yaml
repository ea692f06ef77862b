# Sui-DAT: does reputation protect a jointly trained model?
#
# Ten contributors train a classifier of digits. Mysticeti, the protocol of Sui, orders their submissions, and a blob store
# keeps the gradients. The session pauses for five seconds. Sui-DAT publishes no numbers, so all of these are our choice.
# docs/validation/systems.md has the credit.
#
# The formula that updates the reputations is our choice too. Walrus's erasure codes and the upload of data sets are not
# simulated.
#
#   synod run systems/sui-dat --kpi accuracy,bytes_stored
title: Sui-DAT, joint training with reputations and a blob store
seed: 1
replications: 5
stop: {items: 60}
validators: 10
protocol: mysticeti
workload: {kind: fltrain, store: {nodes: 5, copies: 2}, pause_at: 2 s, resume_at: 7 s}
aggregator: mean
attacks: [{kind: sign-flip, count: 3, factor: 10}]
record: [rounds]
sweep:
  attacks.0.count: [0, 3]
  workload.reputation: [off, on]
