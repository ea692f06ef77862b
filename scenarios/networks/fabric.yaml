# How does the size of Hyperledger Fabric's blocks change the latency and the aborts?
#
# Validators 0 to 2 are the ordering service, and 3 to 5 are the peers of three organisations. A client has a majority of the peers
# endorse a transaction, and submits it through its own peer. Raft orders blocks that are cut by size or time. Each peer validates
# them, and aborts a transaction if its key has changed since the endorsement. Here, 2 % of the transactions use one common key.
#
# `batch` is MaxMessageCount and `batch_delay` is BatchTimeout. They and Raft's timers have the usual values of configtx.yaml:
# ticks of 500 ms, an election after ten of them, and five blocks in flight. If PreferredMaxBytes holds fewer transactions, use that
# number for `batch`.
#
# The size of a transaction, the time to validate it (`node.execute`) and the delays are assumptions: measure your own. Also measure
# `node.receive`, the cost of a message, which adds to the cost of its bytes (`node.receive_per_mb`). `execute` has a thread of its
# own, so only the larger of it and that sum limits the throughput. The scenario is compared with no measurement. Keep `execute` for
# the orderers too: it does not delay their blocks, and a client turns to them after a timeout.
title: Hyperledger Fabric with Raft in one data centre
replications: 3
stop: {time: 60 s}
warmup: 4 s
validators: 6
faulty: 1
protocol:
  kind: raft
  learners: [3, 4, 5]
  forward: on
  batch: 10
  batch_delay: 2 s
  window: 5
  heartbeat: 500 ms
  election_timeout: [5 s, 10 s]
node: {like: server, execute: 1 ms}
network:
  latency: 250 us
  transport: tcp
  clients: {beside: [3, 4, 5]}
workload:
  kind: kv
  clients: 6
  keys: 10000
  reads: 0
  size: 3 kB
  conflict: 0.02
  concurrency: optimistic
  endorsers: [3, 4, 5]
  aborted: drop
  arrivals: {kind: poisson, rate: 100 /s}
sweep:
  protocol.batch: [10, 100, 500]

# The model makes three simplifications. Each transaction uses a single database key, the application's code
# (chaincode) takes no time, and the peers receive their blocks directly from the leader instead of by gossip.
#
# Until a peer has validated the next block, it endorses transactions on the basis of its old state. If several
# transactions in a block use the same key, only one of them succeeds, and the others abort. Aborted transactions are
# not retried, and they are included in the throughput and the latency. Suppose that a fraction c of the transactions
# (`workload.conflict`) use the same key, and that each block holds B transactions. If network delays are short, the
# fraction of transactions that abort is then c - (1 - (1 - c)^B)/B.
