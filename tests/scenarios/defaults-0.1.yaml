# All defaults of version 0.1, from `synod list` of commit 52568a7.
protocol central: {fetch_delay: auto, fetch_delay.auto: [4, 50 ms]}
protocol raft: {batch: 64, window: auto, batch_delay: 0 s, election_timeout: auto, election_timeout.auto: [10, 150 ms,
  20, 300 ms], heartbeat: auto, initial_leader: 0, write_delay: 0 s, snapshot_every: off, snapshot_size: 1 MiB,
  snapshot_chunk: 64 KiB, pre_vote: off, check_quorum: off, members: ~, learners: ~, reads: log, lease: 0.9,
  clock_drift: 0.01}
protocol pbft: {batch: 64, window: auto, batch_delay: 0 s, view_timeout: auto, view_timeout.auto: [20, 1 s], quorum:
  auto, reply_quorum: auto, checkpoint_interval: 100, watermark_window: auto, state_chunk: 64 KiB, tentative: off,
  read_only: off, fast_path: off, authentication: signatures, write_delay: 0 s}
protocol streamlet: {signatures: list, batch: 64, delta: auto, delta.auto: [2, 1 ms]}
protocol tendermint: {signatures: list, batch: 64, quorum: auto, power: ~, timeout_propose: auto,
  timeout_propose.auto: [20, 1 s], timeout_propose_delta: auto, timeout_propose_delta.auto: [10, 500 ms],
  timeout_prevote: auto, timeout_prevote.auto: [10, 500 ms], timeout_prevote_delta: auto, timeout_prevote_delta.auto:
  [10, 500 ms], timeout_precommit: auto, timeout_precommit.auto: [10, 500 ms], timeout_precommit_delta: auto,
  timeout_precommit_delta.auto: [10, 500 ms], commit_delay: 0 s}
protocol qbft: {signatures: list, batch: 64, quorum: auto, round_timeout: auto, round_timeout.auto: [20, 1 s]}
protocol hotstuff: {signatures: list, batch: 400, view_timeout: auto, view_timeout.auto: [20, 1 s], leader: rotate,
  synchronizer: timeout}
protocol chained-hotstuff: {signatures: list, batch: 400, view_timeout: auto, view_timeout.auto: [20, 1 s], leader:
  rotate, synchronizer: timeout}
protocol jolteon: {signatures: list, batch: 400, view_timeout: auto, view_timeout.auto: [20, 1 s], leader: rotate}
protocol monadbft: {signatures: list, batch: 400, view_timeout: auto, view_timeout.auto: [20, 1 s], speculative: on}
protocol mysticeti: {power: ~, batch: 400, leader_timeout: auto, leader_timeout.auto: [3, 1 ms], ask_after: auto,
  ask_after.auto: [0.1, 1 us], leaders: 1}
protocol bullshark: {power: ~, batch: 400, leader_timeout: auto, leader_timeout.auto: [3, 1 ms], ask_after: auto,
  ask_after.auto: [0.1, 1 us], signatures: list}
protocol nakamoto: {interval: 600 s, power: ~, rule: longest, confirmations: 6, batch: 64}
protocol authority: {interval: 5 s, confirmations: auto, batch: 64}
protocol gasper: {interval: 12 s, slots: 32, power: ~, boost: 0.4, subnets: 0, aggregators: 16, leak: off,
  confirmations: auto, batch: 64}
protocol sampled: {base_latency: 0.8 s, variability: 0.15, throughput: 85 /s, tolerance: 0.33}
protocol external: {patience: 10 s, log: off}
source of parcels uniform: {length_min: 10, length_max: 60, width_min: 5, width_max: 45, height_min: 2, height_max:
  35, density_min: 0.2, density_max: 3}
source of parcels normal: {length_mean: 30, length_sd: 15, width_mean: 22, width_sd: 11, height_mean: 16, height_sd:
  8, density_mean: 1.4, density_sd: 0.7, side_min: 1, density_min: 0.1}
distribution lognormal: {sigma: 1}
delay exponential: {min: 0 s}
latency exponential: {min: 0 s}
source of parcels exponential: {length_mean: 30, width_mean: 22, height_mean: 16, density_mean: 1.3, side_min: 1,
  density_min: 0.1}
distribution zipf: {exponent: 1}
latency regions: {matrix: aws, place: ~, jitter: none}
topology ring: {reach: 1}
topology random-regular: {degree: 8}
topology small-world: {degree: 4, rewire: 0.1}
topology scale-free: {edges: 2}
gossip flood: {fanout: all, push: on}
workload requests: {clients: 1, outstanding: 1, size: 0 B, conflict: 0, arrivals: ~, reply_quorum: auto, queue:
  unlimited, client_timeout: auto, client_timeout.auto: [40, 2 s]}
workload kv: {keys: 16, reads: 0.5, concurrency: off, clients: 1, outstanding: 1, size: 0 B, conflict: 0, arrivals: ~,
  reply_quorum: auto, queue: unlimited, client_timeout: auto, client_timeout.auto: [40, 2 s]}
workload ledger: {accounts: 100, amount: 100, transfers: 0.5, clients: 1, outstanding: 1, size: 0 B, conflict: 0,
  arrivals: ~, reply_quorum: auto, queue: unlimited, client_timeout: auto, client_timeout.auto: [40, 2 s]}
workload transactions: {keys: 8, length: 4, reads: 0.5, appends: 32, isolation: serializable, clients: 1, outstanding:
  1, size: 0 B, conflict: 0, arrivals: ~, reply_quorum: auto, queue: unlimited, client_timeout: auto,
  client_timeout.auto: [40, 2 s]}
workload broadcast: {settle: auto, settle.auto: [20, 1 s], clients: 1, outstanding: 1, size: 0 B, conflict: 0,
  arrivals: ~, reply_quorum: auto, queue: unlimited, client_timeout: auto, client_timeout.auto: [40, 2 s]}
workload dimweight: {arrivals: {kind: poisson, rate: 100 /s}, tolerance: 0.1, quorum: auto, deadline: auto, queue:
  unlimited, client_timeout: auto, client_timeout.auto: [40, 2 s], validation: off, identities: validators, sensor_sd:
  0.01, density_sd: 0.05, parcels: model, data: ~, sensor_spread: 0, per_kg: 0, per_m3: 0, flat: 0, funds: 1000 ether,
  owners: auto, owner_quorum: auto, reprice: off, reprice_by: 1.1, disputes: off, remeasure: 0.5}
workload vector: {arrivals: {kind: poisson, rate: 100 /s}, tolerance: 0.1, quorum: auto, deadline: auto, queue:
  unlimited, client_timeout: auto, client_timeout.auto: [40, 2 s], validation: off, identities: validators, dims: 8,
  noise: 0.1}
workload uptime: {websites: 1, interval: 10 s, up: 1 h, down: 60 s, profiles: [good, ok, noisy], wrong_status: 0.01,
  weighted: on, price: 0.0001 ether, fund: 1 ether, top_up: off, lifetime: off, claim: 60 s, batch: 1, data: ~,
  tolerance: 0.1, quorum: auto, deadline: auto, queue: unlimited, client_timeout: auto, client_timeout.auto: [40, 2 s],
  validation: off, identities: validators}
workload jobs: {arrivals: {kind: poisson, rate: 1 /s}, workers: 10, requesters: 5, market: assign, capabilities: 3,
  capable: 2, price: 0.01 ether, minimum: 400, due: 20, patience: 10, grace: 20, work: 4 s, speed: 0.25, quality: 0.8,
  concentration: 10, variation: 5, rating_sd: 5, stake: 0.02 ether, slash: 0.25, unverify: 300, rate_once: on,
  pay_by_quality: on, hold_deadlines: on, refunds: on, rate_others: on, registration_fee: 0.05 ether, observers: 1,
  poll: 10 s, chunk: 100, request: 100 ms, outage: off, pause: off, epoch: 1 s, tolerance: 0.1, quorum: auto, deadline:
  auto, queue: unlimited, client_timeout: auto, client_timeout.auto: [40, 2 s], validation: off, identities: validators}
workload fltrain: {model: logistic, hidden: 32, data: digits, rows: 2000, features: 20, classes: 10, test: drawn,
  shards: equal, rounds: 200, quorum: auto, quorum_share: none, patience: 30, staleness: 2, epoch: 1 s, optimiser:
  momentum, rate: 0.2, clip: none, worker_momentum: 0, local_steps: 1, minibatch: 16, compression: none, top: 0.1,
  compute: 0 s, store.nodes: 3, store.copies: 2, store.bandwidth: unlimited, store.availability: 0.99, stake: 100,
  stake_min: 100, pause_at: off, resume_at: off, stop_at: off, queue: unlimited, client_timeout: auto,
  client_timeout.auto: [40, 2 s]}
# Added later. It has the default that `defaults: 0.1` gives to all workloads.
workload readings: {client_timeout.auto: [40, 2 s]}
arrival process poisson: {rate: 100 /s}
arrival process regular: {rate: 100 /s}
arrival process burst: {size: 100, every: 1 s}
arrival process ramp: {start: 0 /s, end: 100 /s, over: 60 s}
arrival process mmpp: {low: 10 /s, high: 1000 /s, low_for: 9 s, high_for: 1 s}
spread dirichlet: {alpha: 0.1}
spread similarity: {common: 0.5}
predictor linear: {train: 1000, shards: own, label_noise: 0, drift: none, retrain: off, retrain_at: ~, cost: 0 s}
drift linear: {from: 0 s, feature: none, rate: 0.001}
predictor ridge: {train: 1000, shards: own, label_noise: 0, drift: none, retrain: off, retrain_at: ~, cost: 0 s,
  lambda: 1}
predictor of an ensemble ridge: {lambda: 1}
predictor trees: {train: 1000, shards: own, label_noise: 0, drift: none, retrain: off, retrain_at: ~, cost: 0 s,
  rounds: 100, depth: 4, eta: 0.1, lambda: 1, subsample: 1, colsample: 1, child_weight: 1, method: exact}
predictor of an ensemble trees: {rounds: 100, depth: 4, eta: 0.1, lambda: 1, subsample: 1, colsample: 1, child_weight:
  1, method: exact}
predictor forest: {train: 1000, shards: own, label_noise: 0, drift: none, retrain: off, retrain_at: ~, cost: 0 s,
  trees: 100, depth: 10, lambda: 0.00001, subsample: 0.632, colsample: 0.8, child_weight: 1, method: exact}
predictor of an ensemble forest: {trees: 100, depth: 10, lambda: 0.00001, subsample: 0.632, colsample: 0.8,
  child_weight: 1, method: exact}
scorer forest: {threshold: 0.3, train: 4000, claimed: 50, claimed_sd: 25, learner: {kind: forest, trees: 50, depth: 6,
  child_weight: 10}}
predictor mlp: {train: 1000, shards: own, label_noise: 0, drift: none, retrain: off, retrain_at: ~, cost: 0 s, hidden:
  16, layers: 1, activation: tanh, epochs: 100, batch: 32, rate: 0.01, decay: 0.0001}
predictor of an ensemble mlp: {hidden: 16, layers: 1, activation: tanh, epochs: 100, batch: 32, rate: 0.01, decay:
  0.0001}
predictor gp: {train: 1000, shards: own, label_noise: 0, drift: none, retrain: off, retrain_at: ~, cost: 0 s, points:
  100, length: 0, noise: 0}
predictor of an ensemble gp: {points: 100, length: 0, noise: 0}
predictor ensemble: {train: 1000, shards: own, label_noise: 0, drift: none, retrain: off, retrain_at: ~, cost: 0 s,
  of: [linear, mlp, gp], combine: mean, bootstrap: off}
predictor oracle: {train: 1000, shards: own, label_noise: 0, drift: none, retrain: off, retrain_at: ~, cost: 0 s, sd:
  0.05, bias: 0}
sharding overlapping: {overlap: 0.5}
sharding skewed: {alpha: 0.5}
drift jump: {from: 0 s, feature: none, size: 0.1}
scorer mad: {threshold: 0.3}
scorer z-score: {threshold: 0.3}
scorer iqr: {threshold: 0.3}
scorer isolation: {threshold: 0.3, method: distance, neighbours: auto, trees: 100, sample: 256}
scorer classifier: {threshold: 0.3, train: 4000, half_life: 10}
scorer reputation: {threshold: 0.3, of: mad, evidence: score, half_life: 10, initial: 0.5, present: off}
scorer combined: {threshold: 0.3, of: [mad, isolation]}
scorer latency: {threshold: 0.3}
aggregator mean: {faulty: auto, before: none, s: 2, norm: 1}
aggregator median: {faulty: auto, before: none, s: 2, norm: 1}
aggregator trimmed-mean: {faulty: auto, before: none, s: 2, norm: 1}
aggregator weighted-mean: {faulty: auto, before: none, s: 2, norm: 1}
aggregator krum: {faulty: auto, before: none, s: 2, norm: 1}
aggregator multi-krum: {faulty: auto, before: none, s: 2, norm: 1, m: auto}
aggregator bulyan: {faulty: auto, before: none, s: 2, norm: 1}
aggregator geometric-median: {faulty: auto, before: none, s: 2, norm: 1}
aggregator centered-clipping: {faulty: auto, before: none, s: 2, norm: 1, tau: 1, iterations: 3, start: median}
aggregator majority: {faulty: auto, before: none, s: 2, norm: 1, bin: 1}
aggregator inverse-variance: {faulty: auto, before: none, s: 2, norm: 1, cap: 4}
aggregator mean-around-median: {faulty: auto, before: none, s: 2, norm: 1}
aggregator weighted-majority: {faulty: auto, before: none, s: 2, norm: 1}
aggregator mda: {faulty: auto, before: none, s: 2, norm: 1}
aggregator dnc: {faulty: auto, before: none, s: 2, norm: 1, cut: 1}
aggregator caf: {faulty: auto, before: none, s: 2, norm: 1}
aggregator monna: {faulty: auto, before: none, s: 2, norm: 1, trusted: 0}
monitor page-hinkley: {learn: 50, slack: 0.5, threshold: 12}
monitor cusum: {learn: 50, slack: 0.5, threshold: 12}
monitor adwin: {learn: 50, confidence: 0.002}
reward strategy proportional: {pool: 0.1 ether, sessions: 1, epochs: 10, epoch: 1 s, work: 60 s, consistency: norm,
  outliers: none, limit: 3, exclude: off, funds: 10 ether, stake: 0, slash: 0, claim_epochs: 100, pause: off, data: ~}
reward strategy tiered: {pool: 0.1 ether, sessions: 1, epochs: 10, epoch: 1 s, work: 60 s, consistency: norm,
  outliers: none, limit: 3, exclude: off, funds: 10 ether, stake: 0, slash: 0, claim_epochs: 100, pause: off, data: ~}
reward strategy minimum: {pool: 0.1 ether, sessions: 1, epochs: 10, epoch: 1 s, work: 60 s, consistency: norm,
  outliers: none, limit: 3, exclude: off, funds: 10 ether, stake: 0, slash: 0, claim_epochs: 100, pause: off, data: ~}
reward strategy hybrid: {pool: 0.1 ether, sessions: 1, epochs: 10, epoch: 1 s, work: 60 s, consistency: norm,
  outliers: none, limit: 3, exclude: off, funds: 10 ether, stake: 0, slash: 0, claim_epochs: 100, pause: off, data: ~}
attack random: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s}
attack targeted: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, factor: 1.5,
  threshold: 1}
attack gradient: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, epsilon:
  0.1, norm: linf}
attack pgd: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, epsilon: 0.1,
  iterations: 10, step: 0, norm: linf}
attack sign-flip: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, factor: 1}
attack inflation: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, share: 0.1,
  offset: 0}
attack inner-product: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s,
  epsilon: 0.1}
attack fang: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, b: 2}
attack alie: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, z: -1e9,
  direction: up}
attack min-max: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, perturbation:
  std, direction: down}
attack min-sum: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, perturbation:
  std, direction: down}
attack mimic: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, row: 0, pick:
  fixed}
attack free-rider: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, copies:
  participant}
attack random-within: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s}
attack not-a-number: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, value:
  nan}
attack adaptive: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, reach: 10,
  steps: 8}
attack sybil: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, identities: 5,
  jitter: 0}
attack label-flip: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, share: 1,
  how: mirror}
attack poisoning: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, share: 0.2,
  direction: up}
attack backdoor: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, confidence: 1, ramp: 0 s, shift: 0.4,
  share: 0.1, trigger_rate: 0.1}
attack hold-back: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, given_to: 0, digest: right}
attack silent: {fraction: none, count: none, nodes: ~, from: 0 s, until: off}
attack slow-primary: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, delay: auto}
attack equivocate: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, groups: ~}
attack lying-leader: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, groups: ~}
attack collude: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, groups: ~}
attack double-vote: {fraction: none, count: none, nodes: ~, from: 0 s, until: off}
attack withhold: {fraction: none, count: none, nodes: ~, from: 0 s, until: off}
attack forge-certificate: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, stale: off}
attack bend-certificate: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, how: omit, groups: ~}
attack campaign: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, every: 100 ms, ahead: 1}
attack false-ack: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, ahead: 1000}
attack inflate-term: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, by: 1}
attack false-reply: {fraction: none, count: none, nodes: ~, from: 0 s, until: off}
attack censor: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, of: ~, item: none}
attack selective: {fraction: none, count: none, nodes: ~, from: 0 s, until: off}
attack bad-macs: {fraction: none, count: none, nodes: ~, from: 0 s, until: off}
attack replay: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, probability: 0.5}
attack crash-prone: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, up: 10 s, down: 1 s}
attack twins: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, groups: ~}
attack selfish-mining: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, gamma: none}
attack double-spend: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, premined: 1, give_up: 60}
attack balancing: {fraction: none, count: none, nodes: ~, from: 0 s, until: off}
attack ex-ante-reorg: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, lead: auto, lead.auto: [0.5, 0
  s]}
attack eclipse: {fraction: none, count: none, nodes: ~, from: 0 s, until: off, together: off}
attack re-rate: {fraction: none, count: none, nodes: ~, from: 0 s, until: off}
attack pay-regardless: {fraction: none, count: none, nodes: ~, from: 0 s, until: off}
attack late-submit: {fraction: none, count: none, nodes: ~, from: 0 s, until: off}
attack no-refund: {fraction: none, count: none, nodes: ~, from: 0 s, until: off}
attack self-rate: {fraction: none, count: none, nodes: ~, from: 0 s, until: off}
attack whitewash: {fraction: none, count: none, nodes: ~, from: 0 s, until: off}
fault crash: {every: off, lasts: 5 s, at_once: auto, from: 0 s, until: off}
fault pause: {every: off, lasts: 200 ms, at_once: auto, from: 0 s, until: off}
fault partition: {from: 0 s, until: off}
fault cut: {from_nodes: ~, to_nodes: ~, from: 0 s, until: off}
fault flap: {nodes: ~, from_nodes: ~, to_nodes: ~, from: 0 s, until: off}
fault isolate: {follow: off, from: 0 s, until: off}
fault churn: {every: 10 s, from: 0 s, until: off}
fault slow-node: {factor: 1, delay: 0 s, from: 0 s, until: off}
fault slow-disk: {factor: 1, delay: none, from: 0 s, until: off}
fault disk: {stall: off, cache: 0 s, unsynced: lost, wipe: off, from: 0 s, until: off}
fault slow-link: {from_nodes: ~, to_nodes: ~, delay: none, factor: 1, from: 0 s, until: off}
fault skew: {offset: 0 s, drift: 0, from: 0 s, until: off}
fault loss: {among: validators, from: 0 s, until: off}
fault duplicate: {copies: 1, delay: 0 s, among: validators, from: 0 s, until: off}
fault reorder: {among: validators, from: 0 s, until: off}
fault corrupt: {among: validators, from: 0 s, until: off}
fault stabilise: {loss: 0}
fault rule: {message: all, from_nodes: ~, to_nodes: ~, view: none, term: none, instance: none, nth: none, delay: 0 s,
  release: auto, copies: 1, from: 0 s, until: off}
fault step: {to: none, members: ~, learners: ~, joint: on, force: off}
aggregator foolsgold: {result: sum}   # added later, with this default
precision interval: {halfwidth: 0.05, absolute: 0, confidence: 0.95}
scenario: {seed: 1, replications.max: 1, replications.min: 10, replications.until: [], stop.items: unlimited,
  stop.time: off, stop.events: 1e10, stop.views: 10000, stop.memory: none, faulty: auto, network.latency: {kind:
  constant, value: 10 ms}, network.bandwidth: unlimited, network.topology: full, network.gossip: ~, network.loss: 0,
  node.send: 0 s, node.receive: 0 s, node.crypto: none, node.sign: auto, node.verify: auto, node.aggregate: auto,
  node.verify_aggregate: auto, node.mac: 0 s, predictor: linear, scorer: none, aggregator: median, monitor: ~,
  audit.share: 0, audit.delay: 5 s, rewards: ~, submit.mode: queue, submit.batch: 1, submit.gas_limit: 500000,
  submit.gas_margin: 1.2, submit.confirm_timeout: 120 s, submit.retries: 3, submit.retry_delay: 1 s, costs.block_gas:
  auto, costs.gas_price: 20 gwei, costs.cpu: 0, costs.traffic: 0, attacks: [], faults: [], skip_unfit: off, compress:
  off, series.window: 1 s, kpi.within: 1 s, warmup: 0 s, rare.runs: 100, rare.levels: auto, rare.by: leader_changes,
  liveness_bound: auto, checkers: on, liveness_after: off}
# Version 0.1 had no such scorer. An empty line gives it the defaults that keep older results.
scorer external: {}
