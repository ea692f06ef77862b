# For instruction counts: federated learning under PBFT at n = 8.
validators: 8
protocol: pbft
stop: {items: 20}
network: {latency: {kind: normal, mean: 10 ms, sd: 2 ms}}
workload: {kind: fltrain}
aggregator: median
