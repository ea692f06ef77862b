# For instruction counts: parcels, predicted, attacked, scored and decided at n = 10.
validators: 10
protocol: pbft
stop: {items: 100}
network: {latency: {kind: regions, matrix: aws, jitter: {kind: exponential, mean: 2 ms}}}
workload: {kind: dimweight, arrivals: {kind: poisson, rate: 50 /s}}
scorer: {kind: mad, threshold: 0.3}
aggregator: trimmed-mean
attacks: [{kind: gradient, fraction: 0.3, epsilon: 0.1}]
record: [decisions, predictions, series]
