# PySyncObj (Debian: python3-pysyncobj). In this folder: synod explore scenario.yaml --allow-external
validators: 3
protocol: {kind: external, command: /usr/bin/python3 node.py, folder: private}
network: {latency: 10 ms}
workload: {kind: kv, clients: 3, conflict: 1}
stop: {items: 20}
assumes: {ordered_links: on} # the library talks over TCP
