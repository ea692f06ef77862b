# How much does an attacker gain from a missing rule in a contract?
#
# Workers do computing jobs for money, and validators rate the results. Each of the six attacks exploits a rule that real
# contracts lacked. The workers of one validator attack, from the beginning or (`from: 1 h`) not at all. If all rules are on,
# the attackers gain nothing. If all are off, they gain reputation, or money for worthless, late or missing results.
#
#     synod plot FILE.h5 --kind box --kpi spoils --where attacks.0.from=0
#     synod stats FILE.h5 --by attacks.0.from --kpi reputation_of_attackers
title: Six attacks on contracts that pay for jobs
seed: 12
replications: 10
stop: {items: 200}
validators: 4
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: jobs, work: 4 s, epoch: 1 s, workers: 12, arrivals: {kind: poisson, rate: 2.5 /s}}
attacks:
  - {kind: re-rate, count: 1, from: 0 s}
sweep:
  attacks.0.kind: [re-rate, self-rate, pay-regardless, late-submit, no-refund, whitewash]
  attacks.0.from: [1 h, 0 s]
zip:
  workload.rate_once: [on, off]
  workload.rate_others: [on, off]
  workload.pay_by_quality: [on, off]
  workload.hold_deadlines: [on, off]
  workload.refunds: [on, off]
  workload.registration_fee: [0.05 ether, 0]
record: [validators, workers, reputation]

# The bound W/(P + S) of docs/topics/workloads/jobs.md assumes that each offence costs the whole stake (`slash:
# 1`, `restake: on`), that reputation has no effect (`reputation: off`), and that guesses are always wrong (`lazy_by:
# agree`). In synod, validators never make mistakes when they recompute a result.

# The contract also depends on the order of its transactions. Without consensus, a transaction can overtake an earlier
# one for the same job, and a validator rejects a transaction that arrives too early. If network delays are random,
# many jobs therefore remain unfinished in that validator's copy of the contract.

# With the attack `{kind: choose, among: [honest, lazy]}`, workers learn which strategy earns more per job. Neither
# these workers nor the bound above take into account that guessing needs only 10 % of the time that computing does.
# In a busy market, a lazy worker can therefore earn less per job but more in total.
