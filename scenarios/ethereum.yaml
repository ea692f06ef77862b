# How long does a client of an application on Ethereum wait for its answer?
#
# The client accepts an answer when its block has one confirmation, twelve confirmations, or is final. Up to 40 % of the
# validators are silent.
#
# Without silent validators, these answers take 7 s, 139 s and 1000 s. A block becomes final 64 to 95 slots of 12 s after its
# own slot. With nearly a third of the validators silent, it takes longer. With more than a third, no block becomes final,
# although the chain still grows. Confirmations take longer with each silent validator, because its slots stay empty
# (docs/topics/protocols/gasper.md).
#
#     synod run ethereum.yaml -j 2 -o ethereum.h5
#     synod plot ethereum.h5 --kind line --kpi latency_mean_s --x attacks.0.fraction --by protocol.confirmations --log y
title: Latency of answers on Ethereum
seed: 23
replications: 5
stop: {items: 200}
validators: 60
protocol: {kind: gasper, interval: 12 s}
network:
  latency: {kind: lognormal, median: 200 ms, sigma: 0.5}
workload: {kind: requests, clients: 4, arrivals: {kind: poisson, rate: 0.05 /s}}
attacks:
  - {kind: silent, fraction: 0}
sweep:
  protocol.confirmations: [1, 12, auto]
  attacks.0.fraction: [0, 0.1, 0.2, 0.3, 0.4]
