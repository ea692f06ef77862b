# What can a Byzantine leader do to the predictions, and what stops it?
#
# Three of ten validators report 1.5 times each weight, and they are the first leaders. A leader that picks orders the
# highest reports first. One that censors ignores six honest validators. All 50 parcels arrive before PBFT has replaced them.
#
#     synod run byzantine-leader --kpi mae --across protocol -o leader.h5
#     synod plot leader.h5 -o leader.png
title: A leader chooses the predictions
caption: Three of ten validators inflate their predictions, and are the first leaders. Each case names their behaviour and the defence. The quorum is seven, except with quorum n or the minimum.
validators: 10
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}, repetitions: always}
workload: {kind: dimweight}
aggregator: median
attacks: [{kind: targeted, nodes: [0, 1, 2], factor: 1.5, threshold: 0}, {kind: honest, nodes: same}]
stop: {items: 50}
replications: 10
sweep:
  protocol: [none, raft, pbft]
zip:
  case:                 [lies, picks, picks + quorum n, censors + quorum n, censors + minimum, censors + no deadline]
  workload.quorum:      [7,    7,     n,                n,                  n,                 7]
  workload.min_reports: [1,    1,     1,                1,                  2f+1,              1]
  workload.deadline:    [2 s,  2 s,   2 s,              2 s,                2 s,               off]
  attacks.1:
    - {kind: honest, nodes: same}
    - &picks {kind: pick-reports, nodes: same}
    - *picks
    - &censors {kind: censor, nodes: same, of: [4, 5, 6, 7, 8, 9]}
    - *censors
    - *censors
panels:
  - {title: Censors dictate the median, kpi: mae, x: case, by: [protocol], log: y}
  - {title: A minimum leaves their parcels without a value, kpi: decided, x: case, by: [protocol]}
claims:
  - says: A leader that picks seven reports raises the error.
    that: mae higher
    where: [protocol!=none, case=picks]
    than: [case=lies]
  - says: Waiting for all reports takes this choice away.
    that: mae lower
    where: [protocol!=none, case=picks + quorum n]
    than: [case=picks]
  - says: A leader that censors until the deadline dictates every median.
    that: outside_honest = 1
    where: [protocol!=none, case=censors + quorum n]
  - says: With a minimum, the censored parcels get no value instead of a false one.
    that: decided = 0
    where: [protocol!=none, case=censors + minimum]
  - says: Without a deadline, PBFT replaces the censors and decides among the honest reports.
    that: outside_honest = 0
    where: [protocol=pbft, case=censors + no deadline]
  - says: Raft keeps the censor, and then stalls.
    that: stalled
    where: [protocol=raft, case=censors + no deadline]
