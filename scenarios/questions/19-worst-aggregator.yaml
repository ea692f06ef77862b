# Which aggregator has the best worst case?
#
# Seven validators weigh parcels. Up to two of them report anything from half to twice the weight that they predict. The scenario
# has no attack of its own: this command searches for the worst one against each aggregator.
#
#   synod explore 19-worst-aggregator.yaml --worst mae --liars 2 --lies 0.5:2 --runs 300
#
# Neighbours:
#   with nine validators: --set validators=9
#   under PBFT: --set protocol=pbft
title: The worst attack on each aggregator
stop: {items: 30}
validators: 7
protocol: none
workload: {kind: dimweight, quorum: n}
predictor: oracle
sweep:
  aggregator: [mean, median, trimmed-mean, krum]
