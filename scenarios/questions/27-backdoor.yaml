# Which defence stops a backdoor?
#
# Ten validators train a classifier of handwritten digits. Three attackers give half of their samples a stroke at the left
# edge, where images are nearly always blank, and the label 0. They do not scale their updates.
#
# Neighbours, also in pairs:
#   with unequal shards: --set 'workload.shards={kind: dirichlet, alpha: 0.3}'
#   with a Byzantine leader: --set workload.quorum=7 --set 'attacks=[{kind: backdoor, nodes: [7, 8, 9], share: 0.5}, {kind: pick-reports, nodes: [0]}]'
#   with the scorer `mad`: --set scorer=mad --set 'sweep={aggregator: [mean, median]}'
#   with four attackers: --set 'attacks.0.nodes=[6, 7, 8, 9]'
#   with a stroke in the seventh column: --set 'attacks.0.features=[6, 14, 22, 30, 38, 46, 54, 62]'
#   with strokes along both edges: --set 'attacks.0.features=[0, 8, 16, 24, 32, 40, 48, 56, 7, 15, 23, 31, 39, 47, 55, 63]' --set 'sweep={aggregator: [mean, median]}'
#   with one attacker: --set 'attacks.0.nodes=[9]' --set 'sweep={aggregator: [median, {kind: foolsgold, result: mean}]}'
#
# Searches, with the options of `synod explore`:
#   three attackers: --worst backdoor_success --liars 3 --runs 80 --without adaptive --set workload.quorum=7 --set 'sweep={aggregator: [median]}'
title: Defences against a backdoor
seed: 27
replications: 6
stop: {items: 80}
validators: 10
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: fltrain, staleness: 0, evaluate_every: 80}
attacks: [{kind: backdoor, nodes: [7, 8, 9], share: 0.5}]
sweep:
  aggregator: [mean, median, fltrust, {kind: foolsgold, result: mean}]
claims:
  - says: The backdoor enters the mean.
    that: backdoor_success > 0.9
    in: every run
    where: [aggregator=mean]
  - says: "The median stops this trigger in nearly blank pixels: its success is over 75 percentage points lower."
    that: backdoor_success lower
    margin: 75 %
    where: [aggregator=median]
    than: [aggregator=mean]
