# Which verification of results is cheapest if some workers are lazy?
#
# Lazy workers submit a guess, which is right once in 100 times. Results are rated, compared with that of another worker,
# or recomputed by a validator. A job and a check each pay 0.01 ether. The work costs 0.005. An offence that is found costs
# a quarter of the stake of 0.02.
#
# Neighbours:
#   if wrong results look good: --set workload.plausible=75 --set replications=10
#   with two possible answers: --set workload.answers=2 --set replications=20
#   with 2000 jobs: --set stop.items=2000 --set replications=48 --set 'zip={workload.verify: [rating, copies, spot-check, spot-check], workload.checks: [1, 1, 0.1, 0.5]}'
#   with 20 jobs per second: --set 'workload.arrivals.rate=20 /s' --set replications=10
#   with ten times the stake: --set 'workload.stake=0.2 ether' --set replications=120 --set 'zip={workload.verify: [rating, copies, spot-check, spot-check], workload.checks: [1, 1, 0.1, 0.5]}'
#   if two of the four validators skip their checks: --set 'attacks=[{kind: skip-check, count: 2}]' --set 'zip={workload.verify: [rating, copies, spot-check, spot-check], workload.checks: [1, 1, 0.1, 0.5]}'
#   if wrong results look clearly bad: --set workload.plausible=30 --set 'zip={workload.verify: [rating, copies, spot-check, spot-check], workload.checks: [1, 1, 0.1, 0.5]}' --set replications=20
#   if caught workers keep getting jobs: --set workload.reputation=off --set 'zip={workload.verify: [rating, copies, spot-check, spot-check], workload.checks: [1, 1, 0.1, 0.5]}' --set replications=10
#
# Searches, with the options of `synod explore`:
#   one validator: --worst job_profit_lazy --liars 1 --runs 200 --set 'zip={workload.verify: [spot-check], workload.checks: [0.5]}'
title: Profit of a lazy worker by share of checks
seed: 38
replications: 40
stop: {items: 600}
validators: 4
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: jobs, workers: 30, lazy: 0.3, lazy_by: guess, work: 1 s, arrivals: {kind: poisson, rate: 4 /s}, copies: 2, restake: on}
costs: {job: 0.005 ether}
zip:
  workload.verify: [rating, copies, spot-check, spot-check, spot-check, spot-check]
  workload.checks: [1, 1, 0.1, 0.3, 0.5, 1]
claims:
  - says: An honest worker earns 5 milliether a job.
    that: job_profit_honest = 0.005 ether
    margin: 5 %
    where: [workload.verify=spot-check]
  - says: A lazy worker earns more if a tenth of the results is checked.
    that: job_profit_lazy > 0.005 ether
    where: [workload.checks=0.1]
  - says: It earns less if half of them are checked.
    that: job_profit_lazy < 0.005 ether
    where: [workload.checks=0.5]
  - says: It earns more under ratings.
    that: job_profit_lazy > 0.005 ether
    where: [workload.verify=rating]
  - says: A right result costs less if half of the results are checked than if two workers do each job.
    that: right_result_cost lower
    where: [workload.checks=0.5]
    than: [workload.verify=copies]
