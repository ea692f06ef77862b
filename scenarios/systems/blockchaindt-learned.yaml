# BlockchainDT with its own setting: what do three attacks do if trees make every prediction?
#
# No formula replaces the model, and about 9 % of each weight is unexplained, so all models err together. Their own error
# corrupts many decisions, so compare `mae` with the points without attackers. `trees` needs XGBoost.
# docs/validation/systems.md has the credit.
#
#   synod run systems/blockchaindt-learned --kpi mae --across attacks
title: BlockchainDT, parcel weights that only trees predict
seed: 1
replications: 10
stop: {items: 200}
validators: 10
protocol: pbft
workload: {kind: dimweight, parcels: uniform, volumetric: off, unexplained_sd: 0.09}
predictor: trees
sweep:
  aggregator: [mean, median]
  scorer: [none, mad]
  attacks: [[], [{kind: random, fraction: 0.3}], [{kind: targeted, fraction: 0.3}], [{kind: gradient, fraction: 0.3}]]
