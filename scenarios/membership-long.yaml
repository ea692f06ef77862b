# What does the removal of validators gain and risk as a run gets longer?
#
# As in the study `membership`, ten validators weigh parcels under PBFT, and a review follows each 20 parcels. The
# threshold 1 removes nobody. Constant delays and one batch for each item make the runs quick.
title: Removal in long runs
replications: 30
validators: 10
protocol: {kind: pbft, batch_delay: 25 ms}
network: {latency: 20 ms}
workload: {kind: dimweight, arrivals: {kind: regular, rate: 2 /s}}
aggregator: mean
membership: {kind: suspend, every: 20}
sweep:
  stop.items: [75, 750, 3000]
  membership.threshold: [0.1, 0.5, 1]
zip:
  case: [false reports, false reports with mad, unequal sensors, framing]
  scorer: [reputation, mad, mad, mad]
  workload.sensor_spread: [0, 0, 0.5, 0]
  membership.minimum: [4, 4, 4, 5]
  attacks: [[{kind: targeted, count: 3}], [{kind: targeted, count: 3}], [], [{kind: mimic, nodes: [0, 1, 2]}]]
caption: >-
  {validators} validators under PBFT suspend the members whose share of misses in 20 items exceeds the threshold. The
  threshold 1 removes nobody. Points are means of {replications} runs with 95 % intervals.
panels:
  - {title: False reports against reputation, kpi: mae, x: stop.items, by: [membership.threshold], where: [case=false reports]}
  - {title: False reports against mad, kpi: mae, x: stop.items, by: [membership.threshold], where: [case=false reports with mad]}
  - {title: Unequal sensors without attackers, kpi: honest_removed, x: stop.items, by: [membership.threshold], where: [case=unequal sensors]}
  - {title: Three attackers copy an honest report, kpi: seats_of_attackers, x: stop.items, by: [membership.threshold], where: [case=framing]}
claims:
  - says: In 750 items, removal at the threshold 0.1 lowers the error that `reputation` leaves.
    that: mae lower
    where: [case=false reports, stop.items=750, membership.threshold=0.1]
    than: [membership.threshold=1]
  - says: It also saves over a third of the messages.
    that: messages_per_item lower
    margin: 34 %
    where: [case=false reports, stop.items=750, membership.threshold=0.1]
    than: [membership.threshold=1]
  - says: At the threshold 0.1, a longer run loses more honest validators with unequal sensors.
    that: honest_removed higher
    where: [case=unequal sensors, stop.items=750, membership.threshold=0.1]
    than: [stop.items=75]
  - says: The threshold 0.5 only delays framing, so the attackers hold a larger share of the seats in a longer run.
    that: seats_of_attackers higher
    where: [case=framing, stop.items=3000, membership.threshold=0.5]
    than: [stop.items=75]

# Results: Three `targeted` attackers falsify some of their reports. Under the scorer `reputation`, removal at a threshold of
# 0.1 saves over a third of the messages in 750 items. It lowers the mean error only from 0.038 to 0.033 kg, because
# the scorer already rejects most of the attackers' reports.
#
# If some sensors are noisier than others, a threshold of 0.1 with the scorer `mad` removes honest validators until
# only the `minimum` of four members is left, even though nobody attacks. At the default threshold of 0.5, fewer than
# one is removed in 3,000 items (mean of 30 runs).
#
# The default threshold delays the framing attack, but does not stop it. The attackers get more than f seats in 4 of
# 30 runs with 750 items, and in 20 of 30 runs with 3,000 items.
