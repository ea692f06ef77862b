# What does PBFT gain from groups, and what does it lose? All designs have 16 validators. The grouped ones have four groups of
# four, whose representatives are the validators 0 to 3.
#
# An instance of PBFT among m validators takes 2m(m - 1) messages, and one of Raft 2(m - 1). This gives 480 messages for flat
# PBFT, 24 + 4 * 24 = 120 with PBFT inside the groups, and 24 + 4 * 6 = 48 with Raft inside.
title: Flat PBFT and PBFT in groups
replications: 3
validators: 16
protocol: {kind: pbft, view_timeout: 5 s}
network: {latency: {kind: lognormal, median: 10 ms, sigma: 0.1}}
node: {sign: 1 ms, verify: 0.1 ms, receive: 0.1 ms}
workload: {kind: requests, client_timeout: 5 s}  # so that no client repeats a request that only waits in a queue
stop: {arrivals: 20 s}
zip:
  case: [flat, PBFT inside, Raft inside]
  groups:
    - none
    - {count: 4, protocol: {kind: pbft, batch: 1}}  # each decision is already a batch
    - {count: 4, protocol: {kind: raft, batch: 1}}
sweep:
  protocol.batch: [1, 400]
  workload.clients: [1, 100]
  attacks: [[], [{kind: equivocate, nodes: [0, 1]}]]
caption: >-
  PBFT among {validators} validators, either flat or between the representatives of four groups. In (d), the validators 0 and 1
  equivocate. Points are means of {replications} runs with 95 % intervals.
panels:
  - {title: Messages, kpi: messages_per_instance, x: case, where: [attacks=none, workload.clients=1, protocol.batch=1]}
  - {title: Latency of one client, kpi: latency_mean_s, x: case, where: [attacks=none, workload.clients=1, protocol.batch=1]}
  - {title: Throughput of 100 clients, kpi: throughput_per_s, x: case, by: [protocol.batch], where: [attacks=none, workload.clients=100]}
  - {title: Two attackers, kpi: unsafe, x: case, where: [attacks=equivocate, workload.clients=1, protocol.batch=1]}
claims:
  - says: An instance of flat PBFT takes 480 messages.
    that: messages_per_instance = 480
    where: [case=flat, attacks=none, workload.clients=1]
  - says: With PBFT inside the groups, it takes 120.
    that: messages_per_instance = 120
    where: [case=PBFT inside, attacks=none, workload.clients=1]
  - says: With Raft inside the groups, it takes 48.
    that: messages_per_instance = 48
    where: [case=Raft inside, attacks=none, workload.clients=1]
  - says: A single client waits longer with groups.
    that: latency_mean_s higher
    where: [case!=flat, attacks=none, workload.clients=1]
    than: [case=flat]
  - says: Without batching, groups raise the throughput.
    that: throughput_per_s higher
    where: [case!=flat, attacks=none, workload.clients=100, protocol.batch=1]
    than: [case=flat]
  - says: With batching, groups lower the throughput.
    that: throughput_per_s lower
    where: [case!=flat, attacks=none, workload.clients=100, protocol.batch=400]
    than: [case=flat]
  - says: Flat PBFT is safe against two equivocating validators.
    that: unsafe = 0
    where: [case=flat, attacks=equivocate]
  - says: As representatives, the same two validators break agreement.
    that: unsafe = 1
    where: [case!=flat, attacks=equivocate]

# Results: a single client waits 56 ms under flat PBFT, 87 ms with PBFT inside the groups, and 79 ms with Raft
# inside. In the same order, 100 clients get 109, 132 and 168 requests per second with `batch: 1`, and 580, 501 and
# 540 with `batch: 400`.
