# How much latency does agreement between four cloud regions cost, and does synod reproduce the measured values?
#
# BFT-SMaRt ran on four replicas in the cloud regions us-west-2 (leader), eu-west-1, sa-east-1 and ap-southeast-2 (data sets
# of the Delphi-BFT tool). In synod, the one-way delay between two regions is half of the measured round trip.
#
#                                      measured    synod
#   time to commit at the leader       237.1 ms    238.14 ms
#   latency of clients in us-west-2    353.9 ms    357.12 ms
#                         eu-west-1    415.9 ms    418.87 ms
#                         sa-east-1    414.5 ms    418.87 ms
#                    ap-southeast-2    437.6 ms    439.62 ms
#
# The differences are at most 1.05 %. As with BFT-SMaRt, clients of PBFT wait for 2f+1 equal replies. The large `window`
# keeps these busy clients from waiting for each other's instances, so that their latencies consist only of network delays.
# Raft and `none` run on the same network for comparison. The latency at each site is in the table of decisions:
#   synod show wan.h5 --csv --table decisions
title: Agreement between four cloud regions
seed: 1
stop: {items: 400}
validators: 4
faulty: 1
protocol: pbft
network:
  latency:
    kind: regions
    matrix: aws-bftsmart            # round trips between us-west-2, eu-west-1, sa-east-1, ap-southeast-2
    place: [usw2, euw1, sae1, apse2]
workload: {kind: requests, clients: 4}
sweep:
  protocol: [none, raft, {kind: pbft, reply_quorum: 3, window: 200}]
record: [decisions]
