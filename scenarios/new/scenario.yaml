# Which protocol answers fastest, and how long does each pause when its leader crashes?
#
#     synod stats scenario.h5 --kpi outage_max_s
title: A crashed leader
validators: 7             # PBFT tolerates 2 faulty validators of 7, Raft 3 crashed ones
network:                  # the one-way delay of a message
  latency: {kind: lognormal, median: 20 ms, sigma: 0.25}
node: {like: server}      # the type of machine; see `synod list machines`
workload:                 # 100 requests per second
  kind: requests
  clients: 10
  arrivals: {kind: poisson, rate: 100 /s}
  client_timeout: 200 ms  # a client then retries, which starts PBFT's view timeout
faults:                   # validator 0 is the first leader
  - {kind: crash, nodes: [0], from: 4 s, until: 8 s}
stop: {time: 12 s}        # the simulated time of a run
replications: 10          # runs with different random numbers, for confidence intervals
sweep:                    # every combination of these values is run
  protocol:               # the timeouts decide how long a crashed leader goes unnoticed
    - {kind: raft, election_timeout: [1 s, 2 s]}
    - {kind: pbft, view_timeout: 1 s}
    - {kind: hotstuff, view_timeout: 1 s}
record: [series]          # for the figure of requests over time
series: {window: auto}    # divides the run into about 50 time windows

# `synod list keys` describes all settings, and `synod list pbft` those of PBFT.
# `synod list scenarios` shows scenarios for other questions. `synod new --like NAME`
# writes a copy of one that you can edit.
