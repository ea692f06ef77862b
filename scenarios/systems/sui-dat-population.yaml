# Sui-DAT with contributors that are no validators: does reputation protect the model if each takes part only now and then?
#
# Four validators keep the chain, and each round draws ten of thirty contributors. Sui-DAT publishes no numbers, so all of
# these are our choice. docs/validation/systems.md has the credit.
title: Sui-DAT, sampled contributors with reputations
seed: 1
replications: 5
stop: {items: 60}
validators: 4
protocol: mysticeti
workload: {kind: fltrain, population: 30, cohort: 10, store: {nodes: 5, copies: 2}}
aggregator: mean
attacks: [{kind: sign-flip, count: 9, factor: 10}]
record: [rounds]
sweep:
  attacks.0.count: [0, 9]
  workload.reputation: [off, on]
