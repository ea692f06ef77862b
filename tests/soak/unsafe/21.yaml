# Replicas 4 and 5 have twins, so each side has four replicas.
title: A quorum never has more than four replicas
validators: 7
protocol: {kind: pbft, view_timeout: 1 s}
network: {latency: 10 ms}
workload: {kind: requests, arrivals: {kind: regular, rate: 2 /s}, client_timeout: 20 ms}
stop: {time: 30 s}
attacks:
  - {kind: twins, nodes: [4, 5], groups: [[0, 3], [1, 2, 6]], until: 20 s}
faults:
  - {kind: partition, groups: [[0, 3, 4, 5], [1, 2, 4, 5, 6]], until: 20 s}
