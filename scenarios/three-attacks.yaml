# Does consensus or an ML scorer protect a decision from three Byzantine validators in ten?
#
# Ten validators each predict the weight of a parcel, and the mean of their predictions is the decision. The sweep tries
# every combination of three protocols, three attacks and two scorers. `random` attackers send arbitrary weights,
# `targeted` ones inflate the weights of heavy parcels, and `gradient` ones perturb the input of their model with the
# fast gradient sign method (FGSM).
validators: 10
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: dimweight    # all validators predict each parcel's weight in kg
aggregator: mean                          # turns their predictions into one decision
attacks: [{kind: random, count: 3}]       # three validators falsify their predictions
defaults:                                 # equal batching: one batch at a time
  protocol raft: {window: 1}
  protocol pbft: {window: 1}
stop: {items: 50}                         # parcels in a run
replications: 10                          # runs of each combination below
sweep:
  protocol: [none, raft, pbft]            # none: each validator decides alone
  attacks.0.kind: [random, targeted, gradient]   # gradient is FGSM
  scorer: [none, classifier]              # a classifier learns to reject false predictions
