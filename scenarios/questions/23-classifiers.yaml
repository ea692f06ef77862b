# Does agreement among classifiers beat the best single one?
#
# Seven validators learn to recognise handwritten digits from one half of the images, and vote on the other half. Each has
# a seventh of the training images (`own`), or all of them (`shared`). The KPI best_accuracy is that of the best validator.
#
# Neighbours:
#   with 13 validators: --set validators=13
#   with 5 % of wrong labels: --set predictor.label_noise=0.05
#   with stronger regularisation: --set predictor.label_noise=0.05 --set predictor.decay=0.01
title: Accuracy of a majority of classifiers
seed: 43
replications: 20
validators: 7
protocol: none
workload: {kind: readings, data: digits, shuffle: on}
predictor: logistic
aggregator: majority
sweep:
  predictor.shards: [own, shared]
claims:
  - says: Classifiers that have all images make a better majority than those that have a part each.
    that: accuracy higher
    where: [predictor.shards=shared]
    than: [predictor.shards=own]
