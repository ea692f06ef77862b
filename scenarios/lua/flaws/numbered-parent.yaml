# The leader of view 2 names the parent 0. The votes to finalize view 1 are late, so that the others accept this block.
title: A parent that is named by an unchecked number
validators: 4
protocol: numbered-parent.lua
promises: {progress: off} # the script repeats no lost message
network: {latency: 10 ms}
workload: {kind: requests, clients: 2}
stop: {items: 8}
faults:
  - {kind: rule, message: request, from_nodes: [client 1], action: delay, delay: 150 ms, until: 10 ms}
  - {kind: rule, message: proposal, view: 2, from_nodes: [2], action: replace, with: [parent = previous]}
  - {kind: rule, message: finalize, view: 1, action: delay, delay: 500 ms}
sweep: {protocol.corrected: [off, on]}
