# What does consensus buy if the attackers of `three-attacks` tell different validators different things?
#
# Validators 0, 1 and 2 attack in two ways. They send falsified predictions to some validators and true ones to the
# others. They are also the first leaders of Raft and PBFT, and send conflicting proposals (equivocation).
#
# The claims at the end are hypotheses that synod tests against the runs. `divergence` is the fraction of parcels that
# two honest validators decided differently, and `mae` is the mean absolute error of the decisions in kg.
#
# Agreement can reduce accuracy. With `--set scorer=none --kpi mae`, three attackers send false predictions to four of the seven
# honest validators. The error is 0.44 kg under PBFT, but only 0.24 kg under `none` or Raft, where the other three validators
# remain accurate. Under PBFT, only the proposal with the false predictions gets the necessary seven votes, so all validators
# use it.
title: Three protocols under equivocation
validators: 10
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: dimweight
aggregator: mean
scorer: classifier
attacks:
  - {kind: gradient, nodes: [0, 1, 2], heard_by: half}   # half of the honest validators get the falsified values
  - {kind: equivocate, nodes: same}                      # the same attackers send conflicting proposals
stop: {items: 50}
replications: 10
sweep:
  protocol: [none, raft, pbft]
claims:
  - says: Without consensus and under Raft, honest validators decide almost every parcel differently.
    that: divergence > 90 %
    in: every run
    where: [protocol!=pbft]
  - says: Raft is unsafe.
    that: unsafe = 1
    where: [protocol=raft]
  - says: Under PBFT, honest validators always agree.
    that: divergence = 0
    where: [protocol=pbft]
  - says: PBFT buys no accuracy, since its error is within 0.025 kg of that without consensus.
    that: mae equal
    margin: 0.025
    where: [protocol=pbft]
    than: [protocol=none]
  - says: Under Byzantine leaders, PBFT is slower than Raft.
    that: latency_mean_s higher
    in: every run
    where: [protocol=pbft]
    than: [protocol=raft]
