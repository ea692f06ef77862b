# What does consensus buy? Validators predict a number for each item, by default the billable weight of a parcel, and some
# of them are Byzantine. They decide alone (`none`), or first agree on the predictions by Raft or PBFT.
#
# In the case "no equivocation", each attacker sends the same false prediction to everyone. In "equivocation", the two
# halves of the honest validators get different predictions. In "Byzantine leader", attackers also violate the protocol: as
# leaders they send conflicting proposals, and they vote for both. Validator 0 is the first leader.
#
# Each decision waits for all ten predictions, so that all validators get the same honest ones. The attacks
# are large, and the scorer is trained on such attacks. `consensus-demo` has adaptive attackers and a smaller quorum.
#
# Only `targeted` has an offset: --set attacks.0.kind=targeted --set attacks.0.offset=5. For a simpler scenario to start from,
# use `synod new mine --like consensus --data TABLE.csv`.
title: What does consensus buy?
seed: 1
compress: on
replications: 10
stop: {items: 20}
validators: 10
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: dimweight, arrivals: 50 /s}
sweep:
  protocol: [none, raft, pbft]
  aggregator: [mean, median]
  scorer: [none, classifier]            # a logistic regression that has learned to reject false predictions
  attacks.0.kind: [random, targeted, gradient]
  attacks.0.nodes: [[], [0], [0, 1], [0, 1, 2], [0, 1, 2, 3], [0, 1, 2, 3, 4]]
zip:
  case: [no equivocation, equivocation, Byzantine leader]
  attacks:
    - - {heard_by: all}
    - - {heard_by: half}
      - {kind: targeted, factor: 0.5, threshold: 0, nodes: same, heard_by: other-half}
    - - {heard_by: half}
      - {kind: targeted, factor: 0.5, threshold: 0, nodes: same, heard_by: other-half}
      - {kind: equivocate, nodes: same}
caption: >-
  {validators} validators predict the weights of parcels, and each decision waits for all predictions. Points are means of {replications} runs with 95 %
  intervals. (a) shows Raft. In (b), attackers equivocate on their predictions. In (c) and (d), the leader also equivocates.
  (b) to (d) use the attack gradient (FGSM), and the mean without a scorer.
  In (e), each protocol has its default settings, with which only PBFT batches predictions.
panels:
  - title: False predictions
    kpi: mae
    x: attacks.0.nodes
    by: [aggregator, scorer]
    where: [case=no equivocation, protocol=raft]
    log: y
  - title: Equivocation
    kpi: disagreement
    x: attacks.0.nodes
    by: [protocol]
    where: [case=equivocation, aggregator=mean, scorer=none, attacks.0.kind=gradient]
  - title: "Byzantine leader: safety"
    kpi: unsafe
    x: attacks.0.nodes
    by: [protocol]
    bound: f
    where: [case=Byzantine leader, protocol=raft, protocol=pbft, aggregator=mean, scorer=none, attacks.0.kind=gradient]
  - title: "Byzantine leader: liveness"
    kpi: undecided
    x: attacks.0.nodes
    by: [protocol]
    where: [case=Byzantine leader, protocol=raft, protocol=pbft, aggregator=mean, scorer=none, attacks.0.kind=gradient]
  - title: Cost without attackers
    kpi: latency_mean_s
    x: messages_per_item
    by: [protocol]
    where: [case=no equivocation, "attacks.0.nodes=[]"]
claims:
  - says: "Consensus does not correct false predictions: the mean has the same error without it."
    that: mae equal
    margin: 1 %
    where: [case=no equivocation, aggregator=mean, scorer=none, protocol=raft, protocol=pbft]
    than: [protocol=none]
  - says: The median withstands three attackers better than the mean, for each of the three attacks.
    that: corruption_rate lower
    where: [case=no equivocation, aggregator=median, scorer=none, protocol=raft, "attacks.0.nodes=[0, 1, 2]"]
    than: [aggregator=mean]
  - says: Without consensus, one equivocating attacker makes honest validators disagree.
    that: disagreement > 0
    in: every run
    where: [case=equivocation, protocol=none, scorer=none, "attacks.0.nodes=[0]"]
  - says: "Raft suffices while attackers only falsify predictions: all validators agree."
    that: disagreement = 0
    where: [case=equivocation, protocol=raft]
  - says: One attacker breaks Raft if it leads and sends conflicting proposals.
    that: unsafe = 1
    where: [case=Byzantine leader, protocol=raft, "attacks.0.nodes=[0]"]
  - says: PBFT withstands up to three Byzantine validators, including its leader.
    that: unsafe = 0
    where: [case=Byzantine leader, protocol=pbft, "attacks.0.nodes=[0]", "attacks.0.nodes=[0, 1]", "attacks.0.nodes=[0, 1, 2]"]
  - says: The false predictions of `targeted` are 50 % off.
    that: attack_size = 0.5
    margin: 1 %
    where: [case=no equivocation, attacks.0.kind=targeted, "attacks.0.nodes=[0, 1, 2]"]
