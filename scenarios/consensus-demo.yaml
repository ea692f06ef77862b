# What does consensus buy, in brief? Ten validators predict the weight of each parcel, and up to four of them lie. They
# decide alone (`none`), or first agree on the predictions by Raft or PBFT.
#
# The fixed lie, `gradient`, is about 19 standard deviations of the honest predictions large, and the scorer is trained on
# such lies. The adaptive liars know the scorer and the median. With two lies, each half of the honest validators hears
# another one. A lying leader also sends each half another proposal, and the other liars vote for both.
#
# The scenario `consensus` has two more fixed lies, five liars, and all rules in each case.
title: What does consensus buy?
seed: 1
replications: 10
stop: {items: 40}
validators: 10
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: dimweight, arrivals: 50 /s}
sweep:
  protocol: [none, raft, pbft]
  attacks.0.nodes: [[], [0], [0, 1], [0, 1, 2], [0, 1, 2, 3]]   # validator 0 is the first leader
zip:
  case:            [mean, scored mean, median, scored median, first seven, adaptive, scored adaptive, two lies, lying leader]
  aggregator:      [mean, mean,        median, median,        median,      median,   median,          median,   median]
  scorer:          [none, classifier,  none,   classifier,    classifier,  none,     classifier,      none,     classifier]
  workload.quorum: [10,   10,          10,     10,            7,           10,       10,              10,       10]
  attacks:
    - [gradient]
    - [gradient]
    - [gradient]
    - [gradient]
    - [gradient]
    - [{kind: adaptive, steps: 1}]
    - [{kind: adaptive, steps: 1}]
    - - {kind: gradient, heard_by: half}
      - {kind: targeted, factor: 0.5, threshold: 0, nodes: same, heard_by: other-half}
    - - {kind: gradient, heard_by: half}
      - {kind: targeted, factor: 0.5, threshold: 0, nodes: same, heard_by: other-half}
      - {kind: equivocate, nodes: same}
caption: >-
  Ten validators predict the weights of parcels. Points are means of 10 runs with 95 % intervals. (a) and (b) use
  Raft. The scorer is trained on large lies; in (b) the attackers know it, and it does harm in paired runs. (c) to (f) use the
  median, (d) and (e) with the scorer. In (c), each half of the validators hears another lie. In (d), honest logs differ. In (e),
  the first 7 or all 10 predictions count, and an error above 10 % is corrupt.
panels:
  - {title: One large lie, kpi: mae, x: attacks.0.nodes, by: [aggregator, scorer], log: y,
     where: [protocol=raft, case=mean, case=scored mean, case=median, case=scored median]}
  - {title: An adaptive lie, kpi: mae, x: attacks.0.nodes, by: [aggregator, scorer],
     where: [protocol=raft, case=adaptive, case=scored adaptive]}
  - {title: Two lies, kpi: disagreement, x: attacks.0.nodes, by: protocol, where: case=two lies}
  - {title: A lying leader, kpi: unsafe, x: attacks.0.nodes, by: protocol, bound: f,
     where: [case=lying leader, protocol=raft, protocol=pbft]}
  - {title: "One lie, 4 attackers", kpi: corruption_rate, x: protocol, by: workload.quorum,
     where: [case=first seven, case=scored median, "attacks.0.nodes=[0, 1, 2, 3]"]}
  - {title: Cost without attackers, kpi: latency_mean_s, x: messages_per_item, by: protocol,
     where: [case=median, "attacks.0.nodes=[]"]}
claims:
  - says: "No protocol corrects a lie: the mean's error is the same as without one."
    that: mae equal
    margin: 1 %
    where: [case=mean, protocol=raft, protocol=pbft, "attacks.0.nodes=[0, 1, 2, 3]"]
    than: [protocol=none]
  - says: The median with a scorer withstands four large lies better than the mean.
    that: corruption_rate lower
    where: [case=scored median, protocol=raft, "attacks.0.nodes=[0, 1, 2, 3]"]
    than: [case=mean]
  - says: Against four liars who know the scorer, the scorer makes the median worse.
    that: mae higher
    where: [case=scored adaptive, protocol=raft, "attacks.0.nodes=[0, 1, 2, 3]"]
    than: [case=adaptive]
  - says: Against four liars, the first seven predictions are worse than all ten.
    that: corruption_rate higher
    where: [case=first seven, protocol=raft, "attacks.0.nodes=[0, 1, 2, 3]"]
    than: [case=scored median]
  - says: Without a protocol, one liar with two lies makes honest validators differ.
    that: disagreement > 0
    in: every run
    where: [case=two lies, protocol=none, "attacks.0.nodes=[0]"]
  - says: "Raft suffices while liars only falsify predictions: all decide alike."
    that: disagreement = 0
    where: [case=two lies, protocol=raft]
  - says: One liar breaks Raft if it is the leader.
    that: unsafe = 1
    where: [case=lying leader, protocol=raft, "attacks.0.nodes=[0]"]
  - says: PBFT withstands up to three such liars of ten.
    that: unsafe = 0
    where: [case=lying leader, protocol=pbft, "attacks.0.nodes=[0]", "attacks.0.nodes=[0, 1]", "attacks.0.nodes=[0, 1, 2]"]
  - says: Four liars who collude are beyond its bound, and break it too.
    that: unsafe = 1
    where: [case=lying leader, protocol=pbft, "attacks.0.nodes=[0, 1, 2, 3]"]
  - says: On this network, agreement makes a decision more than three times as slow.
    that: latency_mean_s higher
    margin: 200 %
    where: [case=median, protocol=raft, protocol=pbft, "attacks.0.nodes=[]"]
    than: [protocol=none]
