# VeriFrame: how far does the indexer of a job market lag behind the chain?
#
# Workers do computing jobs for a reward, and an observer copies the contract's events. It polls every 10 s, which is
# VeriFrame's setting if its interval is in seconds. Tendermint stands in for StarkNet, and the outage is our addition.
# docs/validation/systems.md has the credit.
#
# The observer reads the events as VeriFrame's indexer does. The scenario does not simulate StarkNet's sequencer and proofs, the
# transfer of files through IPFS, or updates that are pushed to clients.
#
#   synod run systems/veriframe --kpi observer_lag_mean_s,observer_backlog_max
title: VeriFrame, a job market with an indexer
seed: 1
replications: 5
stop: {items: 200}
validators: 4
protocol: tendermint
workload: {kind: jobs, work: 4 s, epoch: 1 s, observers: 1, poll: 10 s}
sweep:
  workload.outage: [off, [60 s, 120 s]]
  workload.poll: [5 s, 10 s, 20 s]
