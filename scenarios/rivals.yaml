# How does your protocol compare with its rivals, under load and with a crashed validator, if all else is equal?
#
# Ten validators run in eight cloud regions. Sailfish stands for your protocol: put your script in its place. Defaults
# differ between protocols and can reverse a ranking, so this scenario states the timeouts, the waits for a silent leader,
# the replies and the sizes. It limits the blocks of a round to the same 200 requests, for one proposer or ten.
#
# All leader timeouts are 500 ms. In a DAG, this timer starts when a quorum of the round's blocks has arrived. In Simplex, it
# starts when the view begins. The clients of the crashed validator time out during the warm-up, which is not measured. All
# protocols have the default `signatures: list`.
#
#     synod run rivals.yaml -o rivals.h5
#     synod plot rivals.h5 -o rivals.pdf
title: Your protocol beside its rivals
seed: 5
validators: 10
network:
  latency: {kind: regions, matrix: aws}
  bandwidth: 1 Gbit/s
node: {send: 10 us, receive: 10 us}
replies: proposer                   # one reply for each request
workload:
  kind: requests
  clients: 10
  size: 512 B
  client_timeout: 3 s
  failover: spread                  # all other validators share the load of a crashed one
  arrivals: {kind: poisson, rate: 100 /s}
stop: {time: 20 s}
warmup: 8 s
sweep:
  protocol:
    - {kind: sailfish, leader_timeout: 500 ms, leader_wait: always, batch: 20}   # yours: {kind: mine.lua, ...}
    - {kind: bullshark, leader_timeout: 500 ms, leader_wait: always, batch: 20}
    - {kind: mysticeti, leader_timeout: 500 ms, leader_wait: always, batch: 20}
    - {kind: mahi-mahi, batch: 20}                                               # it waits for no leader
    - {kind: simplex, timeout: 500 ms, batch: 200}
  faults:
    - []
    - [{kind: crash, nodes: [4], from: 0 s}]
  workload.arrivals.rate: [100 /s, 300 /s, 500 /s, 700 /s, 900 /s]
panels:
  - {title: without faults, kpi: latency_mean_s, x: workload.arrivals.rate, by: [protocol], where: [faults=none]}
  - {title: with a crashed validator, kpi: latency_mean_s, x: workload.arrivals.rate, by: [protocol], where: [faults=crash]}
