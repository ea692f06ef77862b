# Which protocol loses most service to one attacker?
#
# One of four validators is Byzantine. Requests arrive 20 times a second, and are in time if they wait for at most half a
# second. All protocols wait one second for a leader. This command searches for the worst attack on each. So few runs may miss
# attacks that need exact settings. The search therefore also starts from those below, which searches with other seeds have
# found.
#
#   synod explore 21-clever-liar.yaml --worst served_in_time --liars 1 --runs 300
#
# Neighbours:
#   with a limit of 0.3 s: --set 'kpi.within=0.3 s'
#   with a limit of 0.8 s: --set 'kpi.within=0.8 s'
#   with a limit of 1.2 s: --set 'kpi.within=1.2 s'
#   with a limit of 2.5 s: --set 'kpi.within=2.5 s'
#   with seven validators: --set validators=7
#   chained HotStuff: --set 'zip={protocol: [{kind: pbft, view_timeout: 1 s}, {kind: chained-hotstuff, view_timeout: 1 s}], attacks: [[{kind: slow-primary, nodes: [0], delay: 0.6 s}], [{kind: silent, nodes: [3]}]]}'
title: The service that one attacker can prevent
stop: {time: 10 s}
validators: 4
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: requests, clients: 4, arrivals: {kind: poisson, rate: 20 /s}}
kpi: {within: 0.5 s}
zip:
  protocol:
    - {kind: pbft, view_timeout: 1 s}
    - {kind: tendermint, timeout_propose: 1 s}
    - {kind: qbft, round_timeout: 1 s}
    - {kind: hotstuff, view_timeout: 1 s}
    - {kind: jolteon, view_timeout: 1 s}
    - {kind: monadbft, view_timeout: 1 s}
  attacks:
    - [{kind: slow-primary, nodes: [0], delay: 0.6 s}]
    - [{kind: selective, nodes: [0], to: [2]}]
    - [{kind: equivocate, nodes: [0], groups: [[2], [1, 3]]}]
    - [{kind: slow-primary, nodes: [0], delay: 1.1 s}]
    - [{kind: silent, nodes: [3]}]
    - [{kind: bend-certificate, nodes: [0], how: split, groups: [[2], [0, 1, 3]]}]
claims:
  - says: PBFT never replaces its slow leader.
    that: leader_changes = 0
    in: every run
    where: [protocol=pbft]
  - says: Under this leader, a request takes more than 0.8 s on average.
    that: latency_mean_s > 0.8 s
    in: every run
    where: [protocol=pbft]
  - says: Under its attack, each of the other five protocols answers over 5 % of the requests in time.
    that: within > 0.05
    in: every run
    where: [protocol!=pbft]
