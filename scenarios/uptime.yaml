# How many attackers does it take to report a working website as down, and how much do they earn?
#
# One to five of ten validators report the opposite of what they saw. They also claim a latency: the measured one, or a tenth
# of it (`confidence: 10`). The sweep varies the number of attackers, the claimed latency, and the scorer: none, `latency`, or a
# random forest trained on simulated attackers. The scorer `latency` trusts validators that claim a low latency, so it trusts
# these attackers most.
#
#     synod run uptime.yaml -j 2 -o uptime.h5
#     synod plot uptime.h5 --kind line --kpi wrong_status_rate --by scorer --x attacks.0.count --where attacks.0.confidence=10
#     synod plot uptime.h5 --kind line --kpi reward_of_attackers --by scorer --x attacks.0.count --where attacks.0.confidence=10
title: Attackers that claim a low latency
seed: 15
replications: 10
stop: {items: 200}
validators: 10
protocol: pbft
network:
  latency: {kind: lognormal, median: 20 ms, sigma: 0.25}
workload: {kind: uptime, websites: 3, up: 100 s, down: 60 s, profiles: [good, ok, noisy]}
attacks:
  - {kind: inflation, share: -2, offset: 1, count: 3, confidence: 10}
sweep:
  scorer: [none, latency, forest]
  attacks.0.confidence: [1, 10]
  attacks.0.count: [1, 2, 3, 4, 5]
record: [validators, sites]

# Results: if three validators claim a tenth of their latency, most decisions are wrong under the scorer `latency`,
# and the attackers earn more than half of the rewards on average. The forest prevents all wrong decisions in that
# case.
