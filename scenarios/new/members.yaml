# Does a membership rule remove two attackers, and keep the honest validators?
#
#     synod plot FILE.h5 --kind seats
#
# `synod new mine.lua --kind membership` writes a template for your own rule. Select it with `membership: mine.lua`.
title: A rule of membership against two attackers
validators: 7
protocol: pbft
workload:
  kind: readings
  data: {kind: walk, every: 250 ms, sd: 1, noise: 0.3}
  max_error: 2       # a report beyond this distance from the decision is `far`
scorer: mad
aggregator: median
attacks: [{kind: targeted, nodes: [2, 5], offset: 40}]
membership: suspend
stop: {items: 200}
record: [membership]
