# What does it gain to remove validators for their scores, and can attackers turn this defence against consensus?
#
# Ten validators weigh parcels under PBFT. After each 20 parcels, the members whose share of misses exceeds the threshold
# leave. The threshold 1 removes nobody, so it shows the scorer alone. Framing attackers copy an honest prediction, and a
# censoring leader ignores the reports of six validators. Both kinds equivocate from 32 s on.
# The scorer `reputation` has a lenient threshold here, because with its default, framing succeeds as it does with `mad`.
# These runs have only three reviews: `membership-long` shows what changes in longer ones.
title: Scores decide who validates
replications: 20
validators: 10
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: dimweight, arrivals: {kind: regular, rate: 2 /s}}
aggregator: mean
membership: {kind: suspend, every: 20}
stop: {items: 75}
sweep:
  membership.threshold: [0.1, 0.2, 0.3, 0.4, 0.5, 0.7, 1]
zip:
  case:
    - false reports
    - crashes in waves
    - equal sensors
    - unequal sensors
    - unequal with reputation
    - framing
    - framing with reputation
    - framing with decisions
    - censoring
    - censoring with minimum 7
    - censoring with quick timeout
  scorer: [&lenient {kind: reputation, threshold: 0.3}, *lenient, mad, mad, *lenient, mad, *lenient, mad, *lenient, *lenient, *lenient]
  workload.sensor_spread: [0, 0, 0, 0.5, 0.5, 0, 0, 0, 0, 0, 0]
  membership.evidence: [score, score, score, score, score, score, score, decision, score, score, score]
  membership.absence: [off, on, off, off, off, off, off, off, on, on, on]
  membership.minimum: [4, 4, 4, 4, 4, 5, 5, 5, 4, 7, 4]
  protocol.view_timeout: [auto, auto, auto, auto, auto, auto, auto, auto, 30 s, 30 s, auto]
  attacks:
    - [{kind: targeted, count: 3}]
    - []
    - []
    - []
    - []
    - [{kind: mimic, nodes: [0, 1, 2]}, {kind: equivocate, nodes: [0, 1, 2], from: 32 s}]
    - [{kind: mimic, nodes: [0, 1, 2]}, {kind: equivocate, nodes: [0, 1, 2], from: 32 s}]
    - [{kind: mimic, nodes: [0, 1, 2]}, {kind: equivocate, nodes: [0, 1, 2], from: 32 s}]
    - [{kind: censor, nodes: [0], of: [4, 5, 6, 7, 8, 9], until: 32 s}, {kind: equivocate, nodes: [0, 1], from: 32 s}]
    - [{kind: censor, nodes: [0], of: [4, 5, 6, 7, 8, 9], until: 32 s}, {kind: equivocate, nodes: [0, 1], from: 32 s}]
    - [{kind: censor, nodes: [0], of: [4, 5, 6, 7, 8, 9], until: 32 s}, {kind: equivocate, nodes: [0, 1], from: 32 s}]
  faults: [[], [{kind: crash, nodes: [7, 8, 9], from: 1 s}, {kind: crash, nodes: [5, 6], from: 25 s}], [], [], [], [], [], [], [], [], []]
caption: >-
  {validators} validators under PBFT suspend the members whose share of misses in 20 items exceeds the threshold. The
  threshold 1 removes nobody. Points are means of {replications} runs with 95 % intervals.
panels:
  - {title: Three attackers send false reports, kpi: mae, x: membership.threshold, where: [case=false reports]}
  - title: Without attackers
    kpi: honest_removed
    x: membership.threshold
    by: [case]
    where: [case=equal sensors, case=unequal sensors, case=unequal with reputation]
  - title: Three attackers copy an honest report
    kpi: seats_of_attackers
    x: membership.threshold
    by: [case]
    where: [case=framing, case=framing with reputation, case=framing with decisions]
  - title: A leader and one accomplice
    kpi: seats_of_attackers
    x: membership.threshold
    by: [case]
    where: [case=censoring, case=censoring with minimum 7, case=censoring with quick timeout]
claims:
  - says: At the threshold 0.1, removing attackers saves messages beside a lenient `reputation` alone.
    that: messages_per_item lower
    where: [case=false reports, membership.threshold=0.1]
    than: [membership.threshold=1]
  - says: At that threshold, it also lowers the error.
    that: mae lower
    where: [case=false reports, membership.threshold=0.1]
    than: [membership.threshold=1]
  - says: With removal, PBFT survives five crashes among ten validators in two waves.
    that: completed
    where: [case=crashes in waves, membership.threshold<1]
  - says: Without removal, these crashes stall it.
    that: stalled
    where: [case=crashes in waves, membership.threshold=1]
  - says: Up to the threshold 0.2, more honest validators leave if their sensors differ.
    that: honest_removed higher
    where: [case=unequal sensors, membership.threshold<=0.2]
    than: [case=equal sensors]
  - says: Up to the threshold 0.2, three attackers that copy an honest report break PBFT.
    that: unsafe
    where: [case=framing, membership.threshold<=0.2]
  - says: If absence counts and views change slowly, a censoring leader and one accomplice break PBFT.
    that: unsafe
    where: [case=censoring, membership.threshold<1]
  - says: A lenient reputation stops this framing, and a minimum of seven members or a quick view change stops this censorship.
    that: time_over_bound_s = 0
    where: [case=framing with reputation, case=censoring with minimum 7, case=censoring with quick timeout]

# Results: In one case, three validators crash, followed by two more 24 s later. Without removal, PBFT stalls in
# every run. With removal and `absence: on`, which counts a missing report as a miss, no run stalls.
