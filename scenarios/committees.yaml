# When is a committee that validates updates better than the median and Multi-Krum?
#
# Twenty nodes train a classifier of handwritten digits, and the attackers send -4 times their gradient. In each round, five
# nodes test all updates on their own rows instead of training, and the best six updates are averaged. Multi-Krum is told the
# true number of attackers. The attackers follow PBFT. More than six would also exceed its bound if they attacked the protocol.
title: Committees against poisoned updates
seed: 2
replications: 20
validators: 20
protocol: pbft
workload: {kind: fltrain, optimiser: sgd, rate: 1, rounds: 40, minibatch: 0, evaluate_every: 40}
attacks: [{kind: sign-flip, factor: 4}]
sweep:
  workload.shards: [equal, {kind: dirichlet, alpha: 0.3}]
  attacks.0.count: [0, 2, 4, 6, 8]
zip:
  case: [median, Multi-Krum, honest committee, elected with collusion, drawn with collusion]
  aggregator: [median, {kind: multi-krum, faulty: attackers}, mean, mean, mean]
  workload.committee:
    - none
    - none
    - {kind: elected, size: 5, keep: 6, attackers: honest}
    - {kind: elected, size: 5, keep: 6, attackers: collude}
    - {kind: random, size: 5, keep: 6, attackers: collude}
caption: >-
  {validators} nodes train a classifier under PBFT, and attackers send -4 times their gradient. Committees have five members
  and keep six updates. Points are means of {replications} runs with 95 % intervals.
panels:
  - {title: IID data, kpi: accuracy, x: attacks.0.count, by: [case], where: [workload.shards=equal]}
  - {title: Non-IID data, kpi: accuracy, x: attacks.0.count, by: [case], where: [workload.shards=dirichlet]}
claims:
  - says: An honest committee beats the median against six or eight attackers.
    that: accuracy higher
    where: [case=honest committee, attacks.0.count=6, attacks.0.count=8]
    than: [case=median]
  - says: On IID data, an honest committee is within one percentage point of Multi-Krum.
    that: accuracy equal
    margin: 1 %
    where: [case=honest committee, workload.shards=equal]
    than: [case=Multi-Krum]
  - says: On non-IID data, an honest committee loses to Multi-Krum even without attackers.
    that: accuracy lower
    where: [case=honest committee, workload.shards=dirichlet, attacks.0.count=0]
    than: [case=Multi-Krum]
  - says: Eight colluding attackers make a drawn committee worse than the median.
    that: accuracy lower
    where: [case=drawn with collusion, attacks.0.count=8]
    than: [case=median]

# docs/topics/workloads/committees.md lists the main departures from BFLC. These are the smaller ones:
#
# - Updates are kept in a separate store instead of on the chain.
# - synod breaks ties by a fixed rule, and by default draws the first committee at random. The authors' code leaves
#   ties unspecified, and does not choose its first committee at random.
# - In the paper, colluding members give random high scores, and attackers add Gaussian noise to their updates.
# - synod has no managers who admit nodes. Payments follow synod's reward rules, which pay nothing for scoring.
