# Forty sensors report, and only a few of them vote. What do few voters save, and how often do they fail?
#
# Each run draws 8 of the 40 validators as attackers, whatever the number of voters k = 3f + 1. PBFT stalls exactly if more
# than f voters are silent. This has the hypergeometric probability
#
#     P = sum over i > f of C(8, i) C(32, k - i) / C(40, k).
#
# Equivocating voters can break agreement only in the same runs, and only if one of them leads.
title: The price of few voters
replications: 300
validators: 40
protocol: {kind: pbft, batch_delay: 50 ms}
network: {latency: 20 ms, bandwidth: 10 Mbit/s}
workload: {kind: dimweight, arrivals: {kind: regular, rate: 2 /s}}
stop: {items: 2}
sweep:
  voters: [4, 7, 10, 13, 19, 25]
zip:
  case: [no attack, silent, equivocating]
  attacks: [[], [{kind: silent, fraction: 0.2}], [{kind: equivocate, fraction: 0.2}]]
caption: >-
  Of {validators} validators, the first k = 3f + 1 run PBFT, and all report. In (c) and (d), each run draws 8 attackers among
  all validators. More than f of them vote with the probability P = Σ C(8, i) C(32, k − i) / C(40, k), summed over i > f.
  P is 17.2, 12.8, 8.9, 5.7, 1.5 and 0 % at the six points. Points are means of {replications} runs with 95 % intervals.
panels:
  - {title: Traffic without attackers, kpi: all_messages_per_item, x: voters, where: [case=no attack]}
  - {title: Latency without attackers, kpi: latency_mean_s, x: voters, where: [case=no attack]}
  - {title: A fifth of all validators is silent, kpi: stalled, x: voters, where: [case=silent]}
  - {title: A fifth of all validators equivocates, kpi: unsafe, x: voters, where: [case=equivocating]}
claims:
  - says: With four voters, an item takes 39 reports and the 24 messages of one instance of PBFT.
    that: all_messages_per_item = 63
    where: [case=no attack, voters=4]
  - says: With a silent fifth, thirteen voters stall less often than four.
    that: stalled lower
    where: [case=silent, voters=13]
    than: [voters=4]
  - says: 25 voters tolerate all eight attackers.
    that: completed
    where: [voters=25]
