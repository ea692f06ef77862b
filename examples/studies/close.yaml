# Approximate agreement in eleven rounds, with one attacker that equivocates.
validators: 4
protocol: {kind: approximate, distance: 0.001, range: 2}
workload: {kind: vector, dims: 1}
stop: {items: 20}
attacks:
  - {kind: inflation, nodes: [0], share: 0, offset: 100, heard_by: half}
  - {kind: inflation, nodes: [0], share: 0, offset: -100, heard_by: other-half}
