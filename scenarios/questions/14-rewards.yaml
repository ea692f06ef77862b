# Which reward rule makes cheating unprofitable?
#
# Three of ten validators work honestly, report 1.5 times the weight of each parcel, do so only at the end, report one
# standard deviation more than the mean of the others (`alie`), or copy their predictions. The scorer rejects outliers. The
# pool is 0.1 ether, and a validator's work costs 0.004.
#
# Neighbours:
#   between cloud regions: --set 'network.latency={kind: regions, matrix: aws}' --set replications=8
#   with sealed reports: --set workload.reports=sealed --set replications=8
#   with sealed reports between cloud regions: --set workload.reports=sealed --set 'network.latency={kind: regions, matrix: aws}' --set replications=8
#   if the copiers are 40 ms late: --set 'faults=[{kind: slow-link, from_nodes: [7, 8, 9], delay: 40 ms}]' --set replications=8 --set 'sweep={attacks: [[{kind: honest, nodes: [7, 8, 9]}], [{kind: free-rider, nodes: [7, 8, 9]}]], workload.quorum: [7, auto]}'
#
# Searches, with the options of `synod explore`:
#   three validators: --worst profit_of_attackers --liars 3 --runs 1600
title: What attackers earn
seed: 34
replications: 24
stop: {items: 100}
validators: 10
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: dimweight, arrivals: {kind: regular, rate: 20 /s}}
predictor: {kind: linear, train: 300}
scorer: mad
aggregator: median
attacks:
  - {kind: targeted, count: 3, threshold: 0}
submit: {batch: 10}
rewards: proportional
costs: {prediction: 0.00004 ether, gas_price: 0.1 gwei}
sweep:
  rewards:
    - proportional
    - hybrid
    - {kind: proportional, outliers: mad, exclude: on}
  attacks:
    - [{kind: honest, count: 3}]
    - [{kind: targeted, count: 3, threshold: 0}]
    - [{kind: targeted, count: 3, threshold: 0, from: 4.5 s}]
    - [{kind: alie, count: 3, z: 1}]
    - [{kind: free-rider, count: 3}]
claims:
  - says: The attackers that inflate the weight are 50 % off.
    that: attack_size = 0.5
    margin: 1 %
    where: ["attacks=[{kind: targeted, count: 3, threshold: 0}]"]
  - says: Under all three rules, a small shift pays more than honest work.
    that: profit_of_attackers higher
    where: ["attacks=[{kind: alie, count: 3, z: 1}]"]
    than: ["attacks=[{kind: honest, count: 3}]"]
  - says: So does copying.
    that: profit_of_attackers higher
    where: ["attacks=[{kind: free-rider, count: 3}]"]
    than: ["attacks=[{kind: honest, count: 3}]"]
  - says: A large shift pays less than honest work.
    that: profit_of_attackers lower
    where: ["attacks=[{kind: targeted, count: 3, threshold: 0}]"]
    than: ["attacks=[{kind: honest, count: 3}]"]
  - says: Exclusion punishes a large shift most, by over 3.5 milliether more than the other rules.
    that: profit_of_attackers lower
    margin: 0.0035 ether
    where: ["attacks=[{kind: targeted, count: 3, threshold: 0}]", "rewards={kind: proportional, outliers: mad, exclude: on}"]
    than: [rewards=proportional, rewards=hybrid]
