# How long does Raft take to commit across three cloud regions?
#
# No measurement was found. A commit needs at least one round trip from the leader to the nearest majority, and one write. The
# leader is in east-us, and the nearest follower in west-us. Expected in synod: within 5 % above the sum of these times.
#
# Disks and requests are those of networks/etcd.yaml.
title: Raft across three cloud regions
stop: {time: 20 s}
warmup: 1 s
validators: 3
protocol: {kind: raft, batch: 400, write_delay: 1 ms}
node: {like: server}
network:
  latency: {kind: regions, matrix: azure, place: [east-us, west-us, germany-west-central]}
workload: {kind: requests, size: 264 B}
