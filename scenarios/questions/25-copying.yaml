# When does copying stop paying?
#
# Seven validators report a random walk five times a second. Reports are sealed, so the one that copies can only repeat
# the latest decision. Honest work earns a seventh of 0.1 ether, less 0.002 for the effort.
#
# Neighbours:
#   with the mean: --set aggregator=mean --set replications=20
#   if work costs four times as much: --set 'costs.prediction=0.00008 ether'
#   with two copiers: --set attacks.0.count=2 --set replications=10
#   with three copiers: --set attacks.0.count=3
#   without a scorer: --set scorer=none
title: Profit of copying by speed of the truth
seed: 45
replications: 5
stop: {items: 100}
validators: 7
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: readings, data: {kind: walk, every: 200 ms, sd: 1, noise: 0.5}, reports: sealed, quorum: n}
scorer: mad
aggregator: median
rewards: {kind: proportional, epoch: 1 s, epochs: 26}
submit: {batch: 7}
costs: {prediction: 0.00002 ether, gas_price: 0}
attacks: [{kind: free-rider, count: 1, copies: decision}]
sweep:
  workload.seal: [0 s, 1 s, 4 s]
  workload.data.sd: [0.5, 1, 2, 4, 8]
claims:
  - says: Honest work earns 12.29 milliether. Without a waiting time, copying earns more while the truth moves by at most 2 in a second.
    that: profit_of_attackers > 0.01229 ether
    where: [workload.seal=0 s, workload.data.sd<=2]
  - says: It earns less if the truth moves by 8.
    that: profit_of_attackers < 0.01229 ether
    in: every run
    where: [workload.data.sd=8]
