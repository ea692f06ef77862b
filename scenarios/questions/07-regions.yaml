# Can requests be final within a second if the validators are in different cloud regions?
#
# The validators are in cloud regions, or on the internet with the first leader (validator 0) in North or South America. The
# last case also moves two validators from North America and Europe to Japan and Australia. Each message takes a random time
# more than the distance requires, 5 ms on average.
#
# Neighbours:
#   with four validators: --set validators=4
#   with 31 validators: --set validators=31 --set replications=5
#   at 100 requests per second: --set 'workload.arrivals.rate=100 /s' --set stop.items=500
#   with the regions in reverse order: --set 'zip={case: [cloud regions], network.latency: [{kind: regions, matrix: aws, jitter: {kind: exponential, mean: 5 ms}, place: [sae1, apse2, apse1, apne1, euc1, euw1, usw2, use1]}]}'
#   with one validator down: --set 'faults=[{kind: crash, nodes: [2], from: 0 s}]'
#   if only the leader's role moves: --set 'zip={case: [leader in North America, leader in South America], network.latency: [{kind: regions, matrix: internet, jitter: {kind: exponential, mean: 5 ms}}, {kind: regions, matrix: internet, jitter: {kind: exponential, mean: 5 ms}, place: [sa, eu, na, ap, jp, au, na, eu, sa, ap]}]}'
#   with a pipelined PBFT: --set 'sweep={protocol: [raft, pbft], protocol.window: [200]}'
title: Finality within a second, by region
seed: 27
replications: 10
stop: {items: 100}
validators: 10
protocol: pbft
network: {latency: {kind: regions, matrix: aws}}
node: {crypto: ed25519, send: 2 us, receive: 2 us}
workload: {kind: requests, clients: 10, size: 200 B, arrivals: {kind: poisson, rate: 10 /s}}
zip:
  case: [cloud regions, leader in North America, leader in South America]
  network.latency:
    - {kind: regions, matrix: aws, jitter: {kind: exponential, mean: 5 ms}}
    - {kind: regions, matrix: internet, jitter: {kind: exponential, mean: 5 ms}}
    - {kind: regions, matrix: internet, jitter: {kind: exponential, mean: 5 ms}, place: [sa, ap, jp, au, na, eu]}
sweep:
  protocol: [raft, pbft, tendermint, hotstuff]
kpi: {within: 1 s}
record: [decisions]
claims:
  - says: Between cloud regions, Raft, PBFT and Tendermint answer at least 99 % of the requests within a second.
    that: within >= 0.99
    in: every run
    where: [case=cloud regions, protocol=raft, protocol=pbft, protocol=tendermint]
  - says: Over the internet, Raft answers far more in time in the case with a leader in North America.
    that: within higher
    margin: 20 %
    where: [case=leader in North America, protocol=raft]
    than: [case=leader in South America]
  - says: Over the internet, PBFT answers fewer than half of the requests in time.
    that: within < 0.5
    where: [case=leader in North America, case=leader in South America, protocol=pbft]
  - says: Over the internet, HotStuff needs more than a second on average.
    that: latency_mean_s > 1 s
    where: [case=leader in North America, case=leader in South America, protocol=hotstuff]
