# What does consensus buy, in brief? Ten validators predict the weight of each parcel, and up to four of them lie. They
# decide alone (`none`), or first agree on the predictions by Raft or PBFT.
#
# The fixed lie, `gradient`, is about 19 standard deviations of the honest predictions large, and the scorer is trained on
# such lies. The adaptive attackers know the scorer and the median. With two lies, each half of the honest validators hears
# another one. A lying leader also sends each half another proposal, and the other attackers vote for both.
#
# The scenario `consensus` has two more fixed lies, five attackers, and all rules in each case.
title: What does consensus buy?
seed: 1
compress: on
replications: 25
stop: {items: 40}
validators: 10
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: dimweight, arrivals: 50 /s}
sweep:
  protocol: [none, raft, pbft]
  attacks.0.nodes: [[], [0], [0, 1], [0, 1, 2], [0, 1, 2, 3]]   # validator 0 is the first leader
zip:
  case:            [mean, scored mean, median, scored median, auto quorum, adaptive, scored adaptive, two lies, lying leader]
  aggregator:      [mean, mean,        median, median,        median,      median,   median,          median,   median]
  scorer:          [none, classifier,  none,   classifier,    classifier,  none,     classifier,      none,     classifier]
  workload.quorum: [n,    n,           n,      n,             auto,        n,        n,               n,        n]
  attacks:
    - [gradient]
    - [gradient]
    - [gradient]
    - [gradient]
    - [gradient]
    - [{kind: adaptive, search: quick}]
    - [{kind: adaptive, search: quick}]
    - - {kind: gradient, heard_by: half}
      - {kind: targeted, factor: 0.5, threshold: 0, nodes: same, heard_by: other-half}
    - - {kind: gradient, heard_by: half}
      - {kind: targeted, factor: 0.5, threshold: 0, nodes: same, heard_by: other-half}
      - {kind: equivocate, nodes: same}
caption: >-
  Consensus buys agreement, not accuracy. n = {validators} simulated validators predict the weights of {stop.items} parcels
  (items), with a median delay of {network.latency.median}, and decide alone (none) or by a protocol (Raft in a, b). Unless
  stated, they take the median of all predictions. Attackers add about 35 % (“gradient”); one of them leads, but obeys the
  protocol except in (d). A scorer, trained on large lies, filters predictions in (a, b, d, e). (b) Paired change of the
  error by the scorer; adaptive attackers know it. (c) Range of honest decisions if half of the validators hear a halved
  weight instead. (d) The leader sends conflicting proposals; unsafe: honest logs differ; f: tolerated attackers. (e) Errors
  over 10 % with 4 attackers, using all n or the first n − f predictions (auto); the leader's own comes first. Points are
  means of {replications} runs, shifted apart, with 95 % confidence intervals (Student; Wilson in d).
panels:
  - {title: The rule sets the error, kpi: mae, x: attacks.0.nodes, by: [aggregator, scorer], log: y,
     where: [protocol=raft, case=mean, case=scored mean, case=median, case=scored median]}
  - {title: The scorer helps or harms, kpi: mae, than: scorer=none, x: attacks.0.nodes, by: [aggregator, attacks],
     where: [protocol=raft, case=median, case=scored median, case=adaptive, case=scored adaptive]}
  - {title: Protocols give agreement, kpi: disagreement, x: attacks.0.nodes, by: protocol, where: case=two lies}
  - {title: A lying leader breaks Raft, kpi: unsafe, x: attacks.0.nodes, by: protocol, bound: f,
     where: [case=lying leader, protocol=raft, protocol=pbft]}
  - {title: Not waiting lets lies in, kpi: corruption_rate, x: workload.quorum, by: protocol,
     where: [case=auto quorum, case=scored median, "attacks.0.nodes=[0, 1, 2, 3]"]}
  - {title: Cost without attackers, kpi: latency_mean_s, x: messages_per_item, by: protocol, log: x,
     where: [case=median, "attacks.0.nodes=[]"]}
claims:
  - says: "No protocol corrects a lie: if all predictions count, the mean errs as much as without a protocol."
    that: mae equal
    margin: 1 %
    where: [case=mean, protocol=raft, protocol=pbft, "attacks.0.nodes=[0, 1, 2, 3]"]
    than: [protocol=none]
  - says: The median with a scorer withstands four large lies better than the mean.
    that: corruption_rate lower
    where: [case=scored median, protocol=raft, "attacks.0.nodes=[0, 1, 2, 3]"]
    than: [case=mean]
  - says: Against four attackers who know the scorer, the scorer makes the median worse.
    that: mae higher
    where: [case=scored adaptive, protocol=raft, "attacks.0.nodes=[0, 1, 2, 3]"]
    than: [case=adaptive]
  - says: Against four attackers, the default quorum is worse than waiting for all.
    that: corruption_rate higher
    where: [case=auto quorum, protocol=raft, "attacks.0.nodes=[0, 1, 2, 3]"]
    than: [case=scored median]
  - says: "With this quorum the protocol matters too: Raft lets more lies in if an attacker leads."
    that: corruption_rate higher
    where: [case=auto quorum, protocol=raft, "attacks.0.nodes=[0, 1, 2, 3]"]
    than: [protocol=none]
  - says: Without a protocol, one attacker with two lies makes honest validators differ.
    that: disagreement > 0
    in: every run
    where: [case=two lies, protocol=none, "attacks.0.nodes=[0]"]
  - says: "Raft suffices while attackers only falsify predictions: all decide alike."
    that: disagreement = 0
    where: [case=two lies, protocol=raft]
  - says: One attacker breaks Raft if it leads and sends conflicting proposals.
    that: unsafe = 1
    where: [case=lying leader, protocol=raft, "attacks.0.nodes=[0]"]
  - says: PBFT withstands up to three such attackers.
    that: unsafe = 0
    where: [case=lying leader, protocol=pbft, "attacks.0.nodes=[0]", "attacks.0.nodes=[0, 1]", "attacks.0.nodes=[0, 1, 2]"]
  - says: Four attackers who collude are beyond its bound, and break it too.
    that: unsafe = 1
    where: [case=lying leader, protocol=pbft, "attacks.0.nodes=[0, 1, 2, 3]"]
  - says: On this network, agreement makes a decision more than three times as slow.
    that: latency_mean_s higher
    margin: 200 %
    where: [case=median, protocol=raft, protocol=pbft, "attacks.0.nodes=[]"]
    than: [protocol=none]
