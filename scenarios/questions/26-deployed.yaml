# Which deployed aggregator has the least error under the worst attack?
#
# Three validators with 30 % of the stake falsify a random walk, from the beginning or after 4 s. Allora learns each true
# value after a second. The searches leave out `adaptive`, which is slow against Lua scripts, so the sweep has it.
# Validator 0 orders the reports. Only the last search lets it censor them, or use a large stake in `twins`.
# Decisions have no grace period (`quorum: n`), so that the server cannot choose among the reports by delaying some.
#
# Neighbours:
#   if one attacker holds the 30 %: --set 'stakes=[30, 8, 8, 8, 8, 8, 8, 8, 7, 7]' --set 'sweep.attacks=[[{kind: targeted, nodes: [0], offset: 1000}], [{kind: adaptive, nodes: [0], reach: 30, steps: 2}]]'
#   with half of the validators: --set validators=6 --set 'stakes=[3, 3, 3, 7, 7, 7]' --set replications=12
#   if the attackers hold half of the stake: --set 'stakes=[16, 17, 17, 7, 7, 7, 7, 7, 7, 8]' --set 'sweep={aggregator: [weighted-median, chainlink], attacks: [[{kind: targeted, nodes: [0, 1, 2], offset: 1000}]]}'
#   with a silent attacker: --set 'sweep={aggregator: [weighted-median, chainlink], attacks: [[{kind: silent, nodes: [1]}]]}'
#   if the server is silent: --set 'sweep={aggregator: [weighted-median, chainlink], attacks: [[{kind: silent, nodes: [0]}]]}'
#
# Searches, with the options of `synod explore`:
#   three attackers: --worst mae --liars 3 --lies +-1000 --runs 150 --without adaptive --without censor
#   one attacker: --worst mae --liars 1 --lies +-1000 --runs 150 --without adaptive --without censor --without twins --set 'stakes=[30, 8, 8, 8, 8, 8, 8, 8, 7, 7]'
#   one attacker that may censor: --worst mae --liars 1 --lies +-1000 --runs 150 --without adaptive --set 'stakes=[30, 8, 8, 8, 8, 8, 8, 8, 7, 7]' --set 'sweep.aggregator=[weighted-median]'
title: Error of deployed aggregators under an adaptive attack
seed: 46
replications: 5
stop: {items: 100}
validators: 10
protocol: central
workload: {kind: readings, data: {kind: walk, every: 200 ms, sd: 1, noise: 1}, quorum: n}
audit: {share: 1, delay: 1 s}
sweep:
  aggregator: [weighted-median, chainlink, pyth, allora, crh]
  attacks:
    - [{kind: targeted, nodes: [0, 1, 2], offset: 1000}]
    - [{kind: targeted, nodes: [0, 1, 2], offset: 1000, from: 4 s}]
    - [{kind: targeted, nodes: [0], offset: 1000}, {kind: targeted, nodes: [1, 2], offset: 400}]
    - [{kind: adaptive, nodes: [0, 1, 2], reach: 30, steps: 2}]
claims:
  - says: The stake-weighted median keeps an error below 1.5 under each of these attacks.
    that: mae < 1.5
    in: every run
    where: [aggregator=weighted-median]
  - says: Attackers that begin honestly cause a larger error with Allora.
    that: mae higher
    in: every run
    where: [aggregator=allora, "attacks=[{kind: targeted, from: 4 s, nodes: [0, 1, 2], offset: 1000}]"]
    than: [aggregator=weighted-median]
  - says: One extreme attacker hides the others from CRH, whose error is then larger too.
    that: mae higher
    in: every run
    where: [aggregator=crh, "attacks=[{kind: targeted, nodes: [0], offset: 1000}, {kind: targeted, nodes: [1, 2], offset: 400}]"]
    than: [aggregator=weighted-median]
