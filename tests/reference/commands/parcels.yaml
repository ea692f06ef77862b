# A single run with attackers and a scorer.
validators: 16
protocol: raft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: dimweight
scorer: classifier
attacks: [{kind: random, fraction: 0.25}]
stop: {items: 200}
