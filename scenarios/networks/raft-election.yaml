# How long is a Raft cluster without a leader after a crash?
#
# Published for five servers and election timeouts of 150 to 155 ms: 287 ms in the median (Ongaro and Ousterhout, In Search of an
# Understandable Consensus Algorithm, 2014, section 9.3). Expected in synod: within 10 %, as the median of `election_mean_s`.
#
# The leader crashes within its heartbeat interval of 75 ms, here in the middle. A broadcast took 15 ms, but the paper does not say
# how much of it the network and the disks took. The scenario has both extremes. Its logs are equal; in the measurement, some
# servers had shorter logs and could not win. The latency of the one request also includes the timeout of its client.
title: Raft's time without a leader
replications: 1000
stop: {items: 1}
validators: 5
protocol: {kind: raft, election_timeout: [150 ms, 155 ms], heartbeat: 75 ms, pre_vote: off, check_quorum: off, write_delay: 0 s}
network: {latency: 7.5 ms}
workload: {kind: requests, arrivals: {kind: regular, rate: 1 /s}, client_timeout: 500 ms}
faults: [{kind: crash, nodes: leader, from: 787.5 ms}]
sweep:
  zip:
    network.latency: [7.5 ms, 150 us]
    protocol.write_delay: [0 s, 14.7 ms]
