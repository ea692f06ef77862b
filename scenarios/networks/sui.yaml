# How does Mysticeti, Sui's protocol, bear up to 100,000 requests a second in six cloud regions?
#
# Published for 49 validators and requests of 512 bytes, on average: 0.34 s at 10,000 requests a second, 0.36 s at 50,000 and
# 0.45 s at 100,000 (github.com/asonnino/mysticeti, 2026, a research program). Expected in synod: within 15 %.
#
# The program has two leaders in each round, waits for them for 1 s, and makes blocks of up to 4 MiB. Each validator measures its own
# requests, and signs no answers for those of others (`replies`). The validators are in us-east-1, us-east-2,
# eu-central-1, eu-west-2, eu-west-3 and ap-northeast-1 of AWS; the scenario has the nearest regions of Azure.
#
# Sui's capacity is not reproduced. Each simulated validator verifies every request, whereas Mysticeti's benchmark verifies no
# transactions. For ten validators, synod predicts a steady throughput of about 230,000 requests per second with verification,
# and 590,000 without it (`node.verify: 0 s`), in runs of 10 s with bundles of 40. Neither setting matches the 300,000 that
# Sui's documentation reports.
title: Mysticeti under the loads of Sui's benchmarks
replications: 1
stop: {time: 10 s}
warmup: 2 s
validators: 49
protocol: {kind: mysticeti, leaders: 2, leader_timeout: 1 s, batch: 8192, replies: proposer}
node: {like: server}
network:
  latency:
    kind: regions
    matrix: azure
    place: [east-us, north-central-us, germany-west-central, uk-south, france-central, japan-east]
workload: {kind: requests, clients: 49, size: 512 B, arrivals: {kind: poisson, rate: 10000 /s}}
sweep:
  workload.arrivals.rate: [10000 /s, 50000 /s, 100000 /s]
