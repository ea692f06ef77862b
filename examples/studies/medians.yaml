# Nine attackers defeat the median of five groups' medians, but not the plain median.
validators: 25
protocol: central
workload: {kind: readings, data: {kind: walk, noise: 0.2}}
attacks: [{kind: inflation, offset: 100, nodes: [0, 1, 2, 5, 6, 7, 10, 11, 12]}]
stop: {items: 20}
sweep:
  aggregator: [median, {kind: grouped, count: 5, within: median, between: median}]
