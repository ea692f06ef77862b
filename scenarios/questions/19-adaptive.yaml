# Which aggregator has the least error against attackers that know it?
#
# This is the scenario of question 19 with the attack that its search finds against most aggregators, so that claims can state
# the ranking. Two of seven validators report anything from half to twice the weight that they predict.
title: Each aggregator against an adaptive attack
replications: 20
stop: {items: 30}
validators: 7
protocol: none
workload: dimweight
predictor: oracle
attacks: [{kind: adaptive, count: 2, lowest: 0.5, highest: 2, reach: 1000}]
sweep:
  aggregator: [mean, median, trimmed-mean, krum]
claims:
  - says: The median and the trimmed mean have less error than Krum and the mean.
    that: mae lower
    where: [aggregator=median, aggregator=trimmed-mean]
    than: [aggregator=krum, aggregator=mean]
