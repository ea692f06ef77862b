# How many Byzantine validators corrupt the state?
#
# The attackers report 1.5 times the weight of each parcel. The first leader is one of them and proposes different batches to
# different validators. All attackers vote for all of these batches.
#
# Neighbours:
#   between cloud regions: --set 'network.latency={kind: regions, matrix: aws}'
#   from the first seven predictions: --set workload.quorum=7
#   with nine validators: --set validators=9 --set 'sweep={protocol: [pbft], aggregator: [median]}'
#   if one attacker reports ten times the weight: --set attacks.0.factor=10 --set 'sweep={protocol: [pbft], aggregator: [mean]}' --set 'zip={attacks.0.nodes: [[], [9]]}'
#
# Searches, with the options of `synod explore`:
#   three attackers: --worst mae --liars 3 --runs 400 --set 'sweep={aggregator: [median]}'
title: Wrong state by number of attackers
seed: 24
replications: 10
stop: {items: 20, time: 120 s}
validators: 10
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: dimweight, arrivals: {kind: poisson, rate: 20 /s}}
predictor: {kind: linear, train: 300}
attacks:
  - {kind: targeted, threshold: 0, nodes: []}
  - {kind: equivocate, nodes: []}
  - {kind: double-vote, nodes: []}
sweep:
  protocol: [raft, pbft]
  aggregator: [mean, median]
zip:
  attacks.0.nodes: [[], [0], [0, 1], [0, 1, 2], [0, 1, 2, 3], [0, 1, 2, 3, 4]]
  attacks.1.nodes: [[], [0], [0], [0], [0], [0]]
  attacks.2.nodes: [[], [0], [0, 1], [0, 1, 2], [0, 1, 2, 3], [0, 1, 2, 3, 4]]
claims:
  - says: Under PBFT, replicas agree despite up to three attackers of ten.
    that: unsafe = 0
    where: [protocol=pbft, "attacks.0.nodes=[]", "attacks.0.nodes=[0]", "attacks.0.nodes=[0, 1]", "attacks.0.nodes=[0, 1, 2]"]
  - says: Four attackers make the replicas of PBFT diverge.
    that: unsafe = 1
    where: [protocol=pbft, aggregator=median, "attacks.0.nodes=[0, 1, 2, 3]"]
  - says: Under Raft, an attacking leader alone makes them diverge.
    that: unsafe = 1
    where: [protocol=raft, aggregator=median, "attacks.0.nodes=[0]"]
  - says: Although the replicas of PBFT agree, three attackers corrupt most decisions by the mean.
    that: corruption_rate > 0.5
    where: [protocol=pbft, aggregator=mean, "attacks.0.nodes=[0, 1, 2]"]
  - says: They corrupt less than a tenth of the decisions by the median.
    that: corruption_rate < 0.1
    in: every run
    where: [protocol=pbft, aggregator=median, "attacks.0.nodes=[0, 1, 2]"]
  - says: The attackers' predictions are 50 % off.
    that: attack_size = 0.5
    margin: 1 %
    where: [protocol=pbft, "attacks.0.nodes=[0, 1, 2]"]
