# How fast do Bitcoin's blocks reach 20,000 nodes, and how many are stale?
#
# Published for whole blocks, 24 March 2014: 3.3 s to half of the nodes, and 13.5 s to 90 % (bitcoinstats.com). Expected in
# synod: 3.3 s within 30 %, and 3 to 5 times as long to 90 %.
# Published for compact blocks, 2021: a median of 0.454 s (Fechner and others, SAC 2022). Expected: within a factor of 2.
# Observers saw 1.2 % stale blocks in November 2013, and 0.03 % in the year to March 2021. They miss some, so that these two
# figures have no tolerance.
#
# From SimBlock (github.com/dsg-titech/simblock, Apache 2.0): delays and shares of the regions in 2019; the mean upload bandwidth
# of 2015 and 2019; blocks of 535 kB with compact blocks of 18 kB, of which 27 % lack a tenth of the block on average. From the
# simulator of Gervais and others (CCS 2016): 174 ms to validate 458 kB. The four largest miners have 53 % of the power (Gencer
# and others, FC 2018). Each node opens eight links and accepts eight on average.
#
# Assumptions: blocks had 200 kB in 2014; larger miners have faster links. Bandwidths are lognormal with sigma 1, and SimBlock's
# mean is taken as their median. Their mean here is therefore 1.65 times SimBlock's.
# One payment in four hours is simulated, and `block_size` stands for all others.
#
# synod gives 2.8 s and 0.69 s. It misses the time to 90 % in 2014, with 4.0 s. A likely reason is that no node here is
# overloaded or catching up, and that all blocks have one size.
#
# A run has about 100 blocks. The stale rate needs 10,000, which take a hundred times as long. With 2,000 nodes it is 0.31 % for
# whole blocks and 0.10 % for compact ones (31 and 10 blocks).
#
#     synod run bitcoin -j 2 --set 'stop.time=6000000 s'
#     synod run bitcoin -j 2 --set 'stop.time=6000000 s' --set validators=2000
title: Bitcoin with 20,000 nodes
stop: {time: 60000 s}
validators: 20000   # synod-new: 2000
protocol:
  kind: nakamoto
  interval: 10 min
  batch: 400
  power: {kind: zipf, exponent: 1.35}
network:
  topology: {kind: random-regular, degree: 16}
  gossip: {push: bitcoin, validation: 380 ms}
  bandwidth: {kind: lognormal, sigma: 1}
  latency:
    kind: regions
    matrix: internet
    place: [eu, na, ap, eu, na, eu, eu, na, eu, ap, na, eu, eu, na, eu, na, eu, ap, eu, na, eu, na, eu, jp, na,
            eu, na, ap, eu, na, eu, eu, na, eu, ap, na, eu, eu, na, eu, na, eu, ap, eu, na, eu, na, eu, au, eu]
workload: {kind: requests, size: 250 B, arrivals: {kind: poisson, rate: 0.25 /h}}
zip:
  protocol.block_size: [200 kB, 535 kB]
  network.bandwidth.median: [6.4 Mbit/s, 19 Mbit/s]
  network.gossip.compact: [none, 18 kB]
  network.gossip.incomplete: [0, 0.27]
