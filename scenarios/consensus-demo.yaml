# What does consensus buy, in brief? Ten validators predict the weight of each parcel, and up to four of them are Byzantine.
# They decide alone (`none`), or first agree on the predictions by Raft or PBFT.
#
# The attack `gradient` (FGSM) raises a prediction by about 37 %, far beyond the honest ones, and the scorer is
# trained on such attacks. The adaptive attackers know the scorer and the median. In the case "equivocation", the two
# halves of the honest validators get different predictions. In "Byzantine leader", the leader also sends conflicting
# proposals, and the other attackers vote for both.
#
# The scenario `consensus` has two more attacks, up to five attackers, and all aggregators and scorers in each case.
#
# The scorer remembers each sender's earlier predictions. Without consensus, validators process the parcels in different orders.
# Their scorers then have different histories, and may reject different predictions. As a result, decisions can differ by a gram
# even if nobody attacks.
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
  case:            [mean, scored mean, median, scored median, quorum of 7, adaptive, scored adaptive, equivocation, Byzantine leader]
  aggregator:      [mean, mean,        median, median,        median,      median,   median,          median,       median]
  scorer:          [none, classifier,  none,   classifier,    classifier,  none,     classifier,      none,         classifier]
  workload.quorum: [auto, auto,        auto,   auto,          7,           auto,     auto,            auto,         auto]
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
  {validators} validators predict the weights of parcels, and decide alone (none) or by consensus, on the median unless stated.
  Attackers add about 37 % (gradient) or evade the scorer (adaptive). Their predictions conflict in (c), and their proposals
  too in (d). In (e), the leader and three others attack, and errors over 10 % count.
  In (f), each protocol has its default settings, with which only PBFT batches predictions.
  Points are means of {replications} runs with 95 % intervals.
panels:
  - {title: Defences limit the error, kpi: mae, x: attacks.0.nodes, by: [aggregator, scorer], log: y,
     where: [protocol=raft, case=mean, case=scored mean, case=median, case=scored median]}
  - {title: The scorer helps or harms, kpi: mae, than: scorer=none, x: attacks.0.nodes, by: [aggregator, attacks],
     where: [protocol=raft, case=median, case=scored median, case=adaptive, case=scored adaptive]}
  - {title: Consensus gives agreement, kpi: disagreement, x: attacks.0.nodes, by: protocol, where: case=equivocation}
  - {title: A Byzantine leader, kpi: unsafe, x: attacks.0.nodes, by: protocol, bound: f,
     where: [case=Byzantine leader, protocol=raft, protocol=pbft]}
  - {title: A smaller quorum is riskier, kpi: corruption_rate, x: workload.quorum, by: protocol,
     where: [case=quorum of 7, case=scored median, "attacks.0.nodes=[0, 1, 2, 3]"]}
  - {title: Cost without attackers, kpi: latency_mean_s, x: messages_per_item, by: protocol, log: x,
     where: [case=median, "attacks.0.nodes=[]"]}
claims:
  - says: Consensus does not reduce the error of the mean if all predictions count.
    that: mae equal
    margin: 1 %
    where: [case=mean, protocol=raft, protocol=pbft, "attacks.0.nodes=[0, 1, 2, 3]"]
    than: [protocol=none]
  - says: The median with a scorer withstands four FGSM attackers better than the plain mean.
    that: corruption_rate lower
    where: [case=scored median, protocol=raft, "attacks.0.nodes=[0, 1, 2, 3]"]
    than: [case=mean]
  - says: Against four attackers who know the scorer, the scorer makes the median worse.
    that: mae higher
    where: [case=scored adaptive, protocol=raft, "attacks.0.nodes=[0, 1, 2, 3]"]
    than: [case=adaptive]
  - says: Against four attackers, a quorum of seven is worse than waiting for all.
    that: corruption_rate higher
    where: [case=quorum of 7, protocol=raft, "attacks.0.nodes=[0, 1, 2, 3]"]
    than: [case=scored median]
  - says: With this quorum, attackers corrupt more decisions if they lead Raft than without consensus.
    that: corruption_rate higher
    where: [case=quorum of 7, protocol=raft, "attacks.0.nodes=[0, 1, 2, 3]"]
    than: [protocol=none]
  - says: Without consensus, one equivocating attacker makes honest validators disagree.
    that: disagreement > 0
    in: every run
    where: [case=equivocation, protocol=none, "attacks.0.nodes=[0]"]
  - says: "Raft suffices while attackers only falsify predictions: all validators agree."
    that: disagreement = 0
    where: [case=equivocation, protocol=raft]
  - says: One attacker breaks Raft if it leads and sends conflicting proposals.
    that: unsafe = 1
    where: [case=Byzantine leader, protocol=raft, "attacks.0.nodes=[0]"]
  - says: PBFT withstands up to three Byzantine validators, including its leader.
    that: unsafe = 0
    where: [case=Byzantine leader, protocol=pbft, "attacks.0.nodes=[0]", "attacks.0.nodes=[0, 1]", "attacks.0.nodes=[0, 1, 2]"]
  - says: Four colluding attackers exceed PBFT's bound, and break its safety.
    that: unsafe = 1
    where: [case=Byzantine leader, protocol=pbft, "attacks.0.nodes=[0, 1, 2, 3]"]
  - says: On this network, consensus makes a decision more than three times as slow.
    that: latency_mean_s higher
    margin: 200 %
    where: [case=median, protocol=raft, protocol=pbft, "attacks.0.nodes=[]"]
    than: [protocol=none]
  - says: FGSM makes a prediction about 37 % too high.
    that: attack_size = 0.37
    margin: 5 %
    where: [case=mean, protocol=raft, "attacks.0.nodes=[0, 1, 2]"]

# Consensus does worse with `quorum: 7` because the leader is an attacker, and a leader's own prediction is ordered
# first. With an honest leader, this disadvantage disappears. Dropping consensus is no remedy, however, because each
# validator then uses a different set of seven predictions, and their decisions often differ widely.
