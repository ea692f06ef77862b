# BlockchainDT: what do three protocols and three attacks do to the predicted weights of parcels?
#
# The protocols, the attacks, the 30 % of attackers and the two kinds of data are those of BlockchainDT's experiments. Its
# model is XGBoost, which `trees` needs too. The trees' own error corrupts some decisions, so each attack has a baseline
# without attackers. docs/validation/systems.md has the credit.
#
#   synod run systems/blockchaindt --kpi latency_mean_s,corruption_rate
title: BlockchainDT, parcel weights under three protocols and three attacks
seed: 1
replications: 3
stop: {items: 200}
validators: 10
protocol: pbft
workload: dimweight
predictor: trees
scorer: mad
sweep:
  protocol: [none, raft, pbft]
  attacks: [[], [{kind: random, fraction: 0.3}], [{kind: targeted, fraction: 0.3}], [{kind: gradient, fraction: 0.3}]]
  workload.parcels: [uniform, exponential]
