# Can requests be final within a second if the validators are in different cloud regions? 07-regions.yaml has the same points,
# and names its cases.
#
# The validators are in cloud regions, or on the internet with the first leader (validator 0) in North or South America. Each
# message takes a random time more than the distance requires, 5 ms on average.
title: Finality within a second
seed: 27
replications: 10
stop: {items: 100}
kpi: {within: 1 s}
validators: 10
protocol: pbft
network: {latency: {kind: regions, matrix: aws}}
node: {crypto: ed25519, send: 2 us, receive: 2 us}
workload: {kind: requests, clients: 10, size: 200 B, arrivals: {kind: poisson, rate: 10 /s}}
sweep:
  network.latency:
    - {kind: regions, matrix: aws, jitter: {kind: exponential, mean: 5 ms}}
    - {kind: regions, matrix: internet, jitter: {kind: exponential, mean: 5 ms}}
    - {kind: regions, matrix: internet, jitter: {kind: exponential, mean: 5 ms}, place: [sa, ap, jp, au, na, eu]}
  protocol: [raft, pbft, tendermint, hotstuff]
record: [decisions]
claims:
  - says: Between cloud regions, Raft, PBFT and Tendermint answer at least 99 % of the requests within a second.
    that: within >= 0.99
    in: every run
    where: ["network.latency={kind: regions, matrix: aws, jitter: {kind: exponential, mean: 5 ms}}", protocol=raft, protocol=pbft, protocol=tendermint]
