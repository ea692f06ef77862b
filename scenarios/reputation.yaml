# Does reputation make PBFT faster under attack, and can attackers abuse it?
#
# Sixteen validators serve eight clients, and the attackers are drawn anew for each run. Plain PBFT keeps its leader until a
# timeout. The other three designs review the validators after every 40 requests. `random leader` ignores their conduct, and
# is the baseline of many papers. The last two rate the validators by their recorded votes and their turns as leader.
#
# To see the stakes of single runs:
#
#     synod run reputation --set replications=1 --set 'record=[membership]' -o one.h5
#     synod plot one.h5 --kind stakes --where attacks.0.count=5 --where 'case=drawn by reputation'
title: Reputation in PBFT
replications: 30
validators: 16
protocol: {kind: pbft, batch_delay: 10 ms}
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: requests, clients: 8}
attacks: [{kind: silent, count: 0}]
stop: {items: 1200}
skip_unfit: on   # the first two designs record no votes that `omit-votes` could omit
sweep:
  attacks.0.kind: [silent, slow-primary, omit-votes]
  attacks.0.count: [0, 1, 3, 5]
zip:
  case: [plain PBFT, random leader, drawn by reputation, best reputation]
  membership:
    - none
    - {kind: staking, every: 40, reward: 0, slash: 0}
    - {kind: reputation, every: 40, slow: 200 ms, floor: 0.5, order: lot}
    - {kind: reputation, every: 40, slow: 200 ms, floor: 0.5, order: rank}
caption: >-
  {validators} validators under PBFT serve eight clients. With reputation, a review after every 40 requests draws the leader
  by reputation or takes the best validator, and removes those below 0.5. Points are means of {replications} runs with 95 %
  confidence intervals.
panels:
  - {title: Silent attackers, kpi: latency_mean_s, x: attacks.0.count, by: [case], where: [attacks.0.kind=silent]}
  - {title: Slow leaders, kpi: latency_mean_s, x: attacks.0.count, by: [case], where: [attacks.0.kind=slow-primary]}
  - {title: Traffic with silent attackers, kpi: bytes_per_item, x: attacks.0.count, by: [case], where: [attacks.0.kind=silent]}
  - {title: Leaders that omit honest votes, kpi: honest_removed, x: attacks.0.count, by: [case], where: [attacks.0.kind=omit-votes]}
claims:
  - says: With five silent attackers, the best validator as leader halves the latency of a random leader.
    that: latency_mean_s lower
    margin: 50 %
    where: [attacks.0.kind=silent, attacks.0.count=5, case=best reputation]
    than: [case=random leader]
  - says: Plain PBFT has most of this gain too, because it keeps a good leader.
    that: latency_mean_s lower
    margin: 40 %
    where: [attacks.0.kind=silent, attacks.0.count=5, case=plain PBFT]
    than: [case=random leader]
  - says: With the best validator as leader, five slow leaders raise the latency to at most 160 ms.
    that: latency_mean_s < 160 ms
    where: [attacks.0.kind=slow-primary, attacks.0.count=5, case=best reputation]
  - says: If the leader is drawn by reputation instead, they cause more than twice this latency.
    that: latency_mean_s higher
    margin: 100 %
    where: [attacks.0.kind=slow-primary, attacks.0.count=5, case=drawn by reputation]
    than: [case=best reputation]
  - says: Without attackers, the recorded votes add over 20 % to the traffic.
    that: bytes_per_item higher
    margin: 20 %
    where: [attacks.0.kind=silent, attacks.0.count=0, case=best reputation]
    than: [case=plain PBFT]
  - says: Five attackers that omit votes get honest validators removed, even if the leader is drawn.
    that: honest_removed > 4
    where: [attacks.0.kind=omit-votes, attacks.0.count=5, case=drawn by reputation]

# Attackers can abuse both designs with reputation. Five attackers with `omit-votes` get more than f seats in 7 of 30
# runs if the best validator leads, which requires that one of them is the first leader. They succeed in 25 of 30
# runs if the leader is drawn, because each of them then leads now and then.

# These are the mean latencies without an attack, with five silent attackers, and with five slow leaders:
#
# - plain PBFT: 129 ms, 174 ms and 461 ms, the last with a very wide confidence interval;
# - a random leader at each review: 142 ms, 332 ms and 640 ms;
# - a leader drawn by reputation: 142 ms, 156 ms and 512 ms;
# - the leader with the best reputation: 129 ms, 139 ms and 140 ms.

# Plain PBFT keeps a good leader, so silent attackers cost it little. The large gains that many papers report appear
# only against a baseline whose leader rotates. Reputation helps most against leaders that are just fast enough to
# avoid the timeout: with five of them, letting the best validator lead lowers the mean latency from 461 ms to 140 ms.
# In return, the recorded votes add 25 % to the traffic, and attackers with `omit-votes` can capture more than f
# seats.
