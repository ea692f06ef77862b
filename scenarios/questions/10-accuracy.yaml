# Does agreement make predictions more accurate? 10-agreement.yaml has the same points, and names its cases.
#
# Each of nine validators has a random error of 5 %. In half of the runs, all of them also predict 5 % too much. An item is
# decided from the first prediction (`quorum: 1`) or from the predictions of a quorum. With `validation: tolerance`, one
# validator decides, and a quorum must find its value within 10 % of their own predictions. In the last arm, there is only
# one party, and no agreement.
title: What validation does to accuracy
seed: 30
replications: 10
stop: {items: 60}
validators: 9
protocol: {kind: pbft, batch: 1}
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: dimweight, arrivals: {kind: poisson, rate: 5 /s}}
predictor: {kind: oracle, sd: 0.05}
sweep:
  predictor.bias: [0, 0.05]
  aggregator: [mean, median]
zip:
  workload:
    - {kind: dimweight, arrivals: {kind: poisson, rate: 5 /s}, quorum: 1}
    - {kind: dimweight, arrivals: {kind: poisson, rate: 5 /s}}
    - {kind: dimweight, arrivals: {kind: poisson, rate: 5 /s}, validation: tolerance}
    - {kind: dimweight, arrivals: {kind: poisson, rate: 5 /s}}
  protocol: [{kind: pbft, batch: 1}, {kind: pbft, batch: 1}, {kind: pbft, batch: 1}, central]
  validators: [9, 9, 9, 1]
claims:
  - says: Combining the predictions of a quorum divides independent errors by more than 1.5.
    that: mae lower
    margin: 1.5x
    where: ["workload={kind: dimweight, arrivals: {kind: poisson, rate: 5 /s}}", validators=9, aggregator=mean, predictor.bias=0]
    than: ["workload={kind: dimweight, arrivals: {kind: poisson, rate: 5 /s}, quorum: 1}"]
