# `./dev soak` searches this frame too, and draws the steps that change its members.
validators: 7
protocol: pbft
membership: steps
network: {latency: {kind: lognormal, median: 10 ms, sigma: 0.3}}
workload: {kind: kv, clients: 4}
stop: {items: 40}
