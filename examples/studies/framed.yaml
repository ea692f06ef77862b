# Three attackers copy an honest prediction, so that the rule `suspend` removes the other honest validators.
validators: 10
protocol: pbft
workload: dimweight
scorer: mad
attacks: [{kind: mimic, count: 3}]
membership: {kind: suspend, every: 20, threshold: 0.2}   # a review after each 20 items
stop: {items: 100}
record: [membership]
