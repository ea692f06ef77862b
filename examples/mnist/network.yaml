# Four nodes train the network of network.py on images in the format of MNIST.
#
# `command` names every file that the program reads, so that synod notices changes and `pack` includes the files. For
# MNIST's 28 x 28 pixels, `parameters` is 25450.
#
#     python3 images.py
#     synod run network.yaml --allow-external
validators: 4
protocol: pbft
stop: {items: 40}
workload:
  kind: fltrain
  model: {kind: external, command: python3 network.py images.idx labels.idx serve.py, parameters: 2410}
  data: program
  shards: dirichlet
