# Can an optimistic path cut the cost of updates that don't conflict?
#
# With `fast_path`, PBFT commits an update in one round if no other pending update uses the same object. `conflict` is the
# share of updates that use one common object. With `concurrency: optimistic`, an update based on an old version is refused,
# and the client tries again.
#
# Neighbours:
#   with ten validators: --set validators=10 --set replications=20
#   with 31 validators: --set validators=31 --set 'sweep={protocol.fast_path: [off, on], workload.concurrency: [off], workload.conflict: [0]}'
#   between cloud regions: --set 'network.latency={kind: regions, matrix: aws}'
#   with one silent validator: --set 'attacks=[{kind: silent, nodes: [3]}]'
#   with three validators in Europe and one in America: --set 'network.latency={kind: regions, matrix: aws, place: [euw1, euc1, use1]}' --set 'sweep={protocol.fast_path: [off, on], workload.concurrency: [off], workload.conflict: [0]}'
#   at ten updates per second: --set 'workload.arrivals.rate=10 /s'
#   with large requests on narrow links: --set validators=10 --set 'network={latency: 1 ms, bandwidth: 100 Mbit/s}' --set workload.size=10kB --set 'workload.arrivals.rate=10 /s' --set 'sweep={protocol.fast_path: [off, on], workload.concurrency: [off], workload.conflict: [0]}'
#   with widely varying delays: --set network.latency.sigma=1.5 --set 'workload.arrivals.rate=10 /s' --set 'sweep={protocol.fast_path: [off, on], workload.concurrency: [off], workload.conflict: [0]}'
#   with 5 % of the messages lost: --set network.loss=0.05 --set 'sweep={protocol.fast_path: [off, on], workload.concurrency: [off], workload.conflict: [0]}'
#
# Searches, with the options of `synod explore`:
#   one attacker: --worst latency_mean_s --liars 1 --runs 200 --set 'sweep={protocol.fast_path: [off, on]}'
title: An optimistic path
seed: 23
replications: 5
stop: {items: 200}
validators: 4
protocol: pbft
network: {latency: {kind: lognormal, median: 10 ms, sigma: 0.1}}
workload: {kind: kv, clients: 8, reads: 0, arrivals: {kind: poisson, rate: 100 /s}}
sweep:
  protocol.fast_path: [off, on]
  workload.concurrency: [off, optimistic]
  workload.conflict: [0, 0.25, 0.5, 1]
claims:
  - says: Without conflicts, the fast path saves more than a tenth of the latency.
    that: latency_mean_s lower
    margin: 10 %
    where: [protocol.fast_path=on, workload.concurrency=off, workload.conflict=0]
    than: [protocol.fast_path=off]
  - says: It then also saves more than a third of the messages.
    that: messages_per_instance lower
    margin: 1.5x
    where: [protocol.fast_path=on, workload.concurrency=off, workload.conflict=0]
    than: [protocol.fast_path=off]
  - says: If all 100 updates a second conflict, it changes the latency by less than 5 %.
    that: latency_mean_s equal
    margin: 5 %
    where: [protocol.fast_path=on, workload.concurrency=off, workload.conflict=1]
    than: [protocol.fast_path=off]
  - says: With optimistic concurrency, half of the updates overload one object, and the 200 updates need over 200 further attempts.
    that: aborts > 200
    where: [workload.concurrency=optimistic, workload.conflict=0.5]
