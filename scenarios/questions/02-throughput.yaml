# How much latency does a high load cost under PBFT? 02-saturation.yaml also compares other protocols.
#
# A message takes 5 ms and a verification 0.1 ms. Each instance needs the same votes, however many requests it contains.
title: Latency against throughput
seed: 22
replications: 5
stop: {time: 1500 ms}
warmup: 500 ms
validators: 7
protocol: pbft
network: {latency: 5 ms}
node: {verify: 100 us}
workload: {kind: requests, client_timeout: off, arrivals: {kind: poisson, rate: 1000 /s}}
sweep:
  protocol:
    - pbft
    - {kind: pbft, batch: 1}
    - {kind: pbft, batch: 8}
    - {kind: pbft, window: 1}
    - {kind: pbft, window: 200}     # the most that the watermarks allow
  workload.arrivals.rate: [1000 /s, 4000 /s, 16000 /s]
claims:
  - says: Under PBFT, the p99 latency changes by less than a fifth from 1000 to 4000 requests a second.
    that: latency_p99_s equal
    margin: 20 %
    where: [protocol=pbft, workload.arrivals.rate=4000/s]
    than: [workload.arrivals.rate=1000/s]
  - says: At 16000 requests a second, the p99 latency of PBFT is more than three times as high.
    that: latency_p99_s higher
    margin: 3x
    where: [protocol=pbft, workload.arrivals.rate=16000/s]
    than: [workload.arrivals.rate=1000/s]
