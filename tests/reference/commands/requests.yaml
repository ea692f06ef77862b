# A single run with one client.
validators: 16
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: requests
stop: {items: 300}
