# What does an asynchronous protocol buy?
#
# An adversary holds back the messages of each leader until the next leader begins. It delays one validator at a time, and loses
# no message. Protocols whose leaders are known in advance lose all or much of their service. Tusk elects its leaders when the votes
# for their blocks are cast already, and continues. For comparison, the adversary also chooses its victims at random.
title: An adversary that delays the leaders
replications: 3
stop: {time: 20 s}
validators: 7
protocol: tusk
network: {latency: {kind: normal, mean: 20 ms, sd: 2 ms}}
workload: {kind: requests, clients: 7, arrivals: {kind: poisson, rate: 100 /s}}
sweep:
  faults:
    - []
    - [{kind: asynchrony, schedule: at-random, delay: 20 s}]
    - [{kind: asynchrony, schedule: against-leaders, delay: 20 s}]
  protocol: [raft, pbft, tendermint, hotstuff, jolteon, mysticeti, bullshark, tusk]

# Results: When the adversary targets the leaders, Raft, PBFT, Tendermint, Jolteon, Mysticeti and Bullshark serve no
# requests at all. HotStuff leaves 45 % of the requests unanswered. Tusk serves 99 requests per second, and its
# latency only rises from 0.37 s to 0.44 s.
