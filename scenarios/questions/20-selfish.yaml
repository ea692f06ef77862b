# Which reward rule resists selfish contributors?
#
# Seven validators train a classifier together and are paid for their gradients. One of them works honestly, or computes
# its gradients from the others. It then sends their mean (`alie` with `z` 0), since it wants the reward and not to do harm.
#
# Neighbours:
#   with the geometric median: --set aggregator=geometric-median
#   with the median after `nnm`: --set 'aggregator={kind: median, before: nnm}'
#   with copied gradients: --set aggregator=geometric-median --set 'sweep={rewards: [{kind: proportional, outliers: mad, exclude: on}], attacks: [[{kind: honest, nodes: [6]}], [{kind: free-rider, nodes: [6]}]]}'
#   with FoolsGold: --set aggregator=foolsgold --set replications=40
#   with FoolsGold and a neural network: --set aggregator=foolsgold --set 'workload={kind: fltrain, model: mlp}' --set 'sweep={rewards: [proportional, tiered], attacks: [[{kind: honest, nodes: [6]}], [{kind: alie, nodes: [6], z: 0}]]}'
#
# Searches, with the options of `synod explore`:
#   one validator: --worst profit_of_attackers --liars 1 --runs 200
title: What a selfish contributor can earn
replications: 10
stop: {items: 15}
validators: 7
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: fltrain, data: synthetic, rows: 140, features: 4, classes: 3}
aggregator: median
rewards: proportional
submit: {batch: 7}
costs: {gradient: 0.0004 ether, gas_price: 0.1 gwei}
sweep:
  rewards:
    - proportional
    - tiered
    - hybrid
    - {kind: proportional, outliers: mad, exclude: on}
  attacks:
    - [{kind: honest, nodes: [6]}]
    - [{kind: alie, nodes: [6], z: 0}]
claims:
  - says: Under the three rules without exclusion, a selfish contributor earns over 2 milliether more than an honest one.
    that: profit_of_attackers higher
    margin: 0.002 ether
    where: [attacks!=honest, "rewards!={kind: proportional, outliers: mad, exclude: on}"]
    than: [attacks=honest]
