# Does a scorer that has learned one attack also stop the others?
#
# The first run records the reports under each attack. The second trains on each of them, and tests with another seed.
#
#     synod run unseen-attacks -o train.h5
#     for a in random targeted gradient; do synod show train.h5 --table predictions --csv --where case=$a >$a.csv; done
#     synod run unseen-attacks --set seed=2 --set 'sweep.scorer.data=[random.csv, targeted.csv, gradient.csv]' \
#         --kpi false_accept_rate,auc
title: A scorer meets attacks that it has not seen
validators: 10
protocol: {kind: none, replicas: one}
workload: dimweight
aggregator: mean
scorer: {kind: learned}
attacks: [{kind: random, count: 3}]
stop: {items: 200}
replications: 10
record: [predictions]
zip:
  case: [random, targeted, gradient]
  attacks.0:
    - {kind: random, count: 3}
    - {kind: targeted, count: 3, factor: 1.15}
    - {kind: gradient, count: 3, epsilon: 0.02}
