# A server samples 13 clients and waits for ten of them, but for no longer than 2 s.
validators: 1
protocol: central
workload:
  kind: fltrain
  server: plain
  population: 100
  cohort: 13
  quorum_share: 0.76                   # 0.76 × 13 = 9.88, rounded up to 10
  epoch: 10 ms
  patience: 200                        # epochs
  answers: {dropout: 0.1, time: {kind: exponential, mean: 1 s}}
