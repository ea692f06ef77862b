# By how much are customers overcharged if some of ten validators report 1.5 times the weight of each parcel? Do disputes help?
#
# With disputes, a validator that finds a decided weight wrong by more than the tolerance has the parcel measured again, more
# exactly. The attackers falsify the new measurement, too, and the same aggregator decides it. The sweep varies this
# aggregator, the number of attackers, and whether disputes are possible.
#
#     synod run charges.yaml -j 2 -o charges.h5
#     synod plot charges.h5 --kind line --kpi overcharged --by aggregator --x attacks.0.count --where workload.disputes=on
#     synod plot charges.h5 --kind line --kpi disputes_upheld --by aggregator --x attacks.0.count --where workload.disputes=on
title: Disputes over parcels that attackers have weighed
seed: 16
replications: 10
stop: {items: 200}
validators: 10
protocol: pbft
network:
  latency: {kind: lognormal, median: 20 ms, sigma: 0.25}
workload:
  kind: dimweight
  arrivals: {kind: poisson, rate: 20 /s}
  density_sd: 0.2
  per_kg: 0.01 ether
  per_m3: 1 ether
  disputes: on
attacks:
  - {kind: inflation, share: 0.5, count: 3}
sweep:
  workload.disputes: [off, on]
  aggregator: [mean, median]
  attacks.0.count: [1, 2, 3, 4]
record: [disputes]
claims:
  - says: The attackers' predictions are 50 % off.
    that: attack_size = 0.5
    margin: 1 %

# Results: with four attackers and the median, customers are overcharged by 2.7 % without disputes, but by 4.7 % with
# them. With `quorum: n`, disputes lower the overcharge to 0.9 %.

# A dispute has no grace period. With ten validators, it is therefore decided by the first seven measurements by
# default, and four attackers can be a majority of these.
