# How much must nodes share? In decentralized learning, ten nodes learn the digits. They stay alone, mix their models with two
# neighbours on a ring or with four on a random graph, or send their gradients to a server or into PBFT's log. Under "server",
# each node downloads all gradients, as it does under PBFT. The plain server sends each node only the model.
#
# Without attackers, the shards are sorted (non-IID), so that each node sees only one or two digits. With attackers, the
# shards are IID, two nodes send ten times the opposite of their step, and the median takes the place of the mean.
title: How much must nodes share?
seed: 1
replications: 5
validators: 10
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: fltrain, compute: 10 ms, evaluate_every: 1000, store: {copies: 1, availability: 1}}
attacks:
  - {kind: sign-flip, factor: 10}
sweep:
  workload.rounds: [5, 15, 50, 150]
zip:
  case: [no links, ring, random graph, server, pbft,
         attacked alone, attacked ring, attacked graph, attacked server, attacked pbft,
         plain server, attacked plain server]
  protocol: [{kind: exchange, wait: 0}, exchange, exchange, central, pbft,
             {kind: exchange, wait: 0}, exchange, exchange, central, pbft, central, central]
  network.topology: [full, ring, {kind: random-regular, degree: 4}, full, full,
                     full, ring, {kind: random-regular, degree: 4}, full, full, full, full]
  workload.shards: [sorted, sorted, sorted, sorted, sorted, equal, equal, equal, equal, equal, sorted, equal]
  aggregator: [mean, mean, mean, mean, mean, median, median, median, median, median, mean, median]
  attacks.0.nodes: [[], [], [], [], [], [4, 9], [4, 9], [4, 9], [4, 9], [4, 9], [], [4, 9]]
  workload.server: [replicated, replicated, replicated, replicated, replicated,
                    replicated, replicated, replicated, replicated, replicated, plain, plain]
caption: >-
  Ten nodes learn the digits for 5, 15, 50 and 150 rounds. With wait 0, they learn alone. In (a) and (b), each node sees only
  one or two digits. In (c) and (d), all see all digits, two send poisoned updates, and the median is used. Except for the plain server, the bytes of central
  and pbft include a store from which each node downloads every gradient. Points are means with 95 % intervals.
panels:
  - title: "Non-IID data: time"
    kpi: accuracy_mean
    x: simulated_s
    along: workload.rounds
    by: [protocol, network.topology]
    marks: workload.server
    where: [workload.shards=sorted]
    log: x
  - title: "Non-IID data: bytes"
    kpi: accuracy_mean
    x: training_bytes
    along: workload.rounds
    by: [protocol, network.topology]
    marks: workload.server
    where: [workload.shards=sorted]
    log: x
  - title: "Two attackers: time"
    kpi: accuracy_mean
    x: simulated_s
    along: workload.rounds
    by: [protocol, network.topology]
    marks: workload.server
    where: [workload.shards=equal]
    log: x
  - title: "Two attackers: bytes"
    kpi: accuracy_mean
    x: training_bytes
    along: workload.rounds
    by: [protocol, network.topology]
    marks: workload.server
    where: [workload.shards=equal]
    log: x
