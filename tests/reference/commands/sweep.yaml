# A small comparison, in which defaults have large shares.
validators: 4
replications: 3
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: requests, arrivals: 50 /s}
faults: [{kind: crash, nodes: leader, from: 1 s}]
stop: {items: 200}
sweep: {protocol: [raft, pbft]}
