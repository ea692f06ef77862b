# What do 1000 requests a second and sudden bursts do?
#
# The load is 1000 requests a second, or 5000 requests at once every five seconds, or a rate that rises from 100 to 2000
# requests a second within 10 s.
#
# Neighbours:
#   with four validators: --set validators=4
#   with 16 validators: --set validators=16
#   between cloud regions: --set 'network.latency={kind: regions, matrix: aws}' --set replications=3
#   on servers with 16 cores: --set node.like=server
title: Bursts, ramps and 1000 updates a second
seed: 33
replications: 3
stop: {time: 10 s}
validators: 7
protocol: pbft
network: {latency: {kind: lognormal, median: 5 ms, sigma: 0.25}}
node: {crypto: ed25519, send: 2 us, receive: 2 us}
workload: {kind: requests, clients: 10, size: 200 B, arrivals: {kind: poisson, rate: 1000 /s}}
sweep:
  protocol: [raft, pbft, {kind: tendermint, batch: 400}, {kind: tendermint, batch: 4096}]
  workload.arrivals:
    - {kind: poisson, rate: 1000 /s}
    - {kind: burst, size: 5000, every: 5 s}
    - {kind: ramp, start: 100 /s, end: 2000 /s, over: 10 s}
record: [series]
series: {window: 20 ms}
claims:
  - says: Under PBFT, a rate that rises slowly to 2000 requests a second changes the p99 latency by less than a fifth.
    that: latency_p99_s equal
    margin: 20 %
    where: [protocol=pbft, workload.arrivals=ramp]
    than: [workload.arrivals=poisson]
  - says: With one core, a burst more than triples it.
    that: latency_p99_s higher
    margin: 3x
    where: [protocol=pbft, workload.arrivals=burst]
    than: [workload.arrivals=poisson]
  - says: Larger batches help Tendermint in a burst.
    that: latency_p99_s lower
    where: ["protocol={kind: tendermint, batch: 4096}", workload.arrivals=burst]
    than: ["protocol={kind: tendermint, batch: 400}"]
