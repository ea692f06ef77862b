# Which defence has the smallest error, without an attack, under simple attacks, and against attackers who know it?
#
# Each defence consists of an aggregator, which combines the predictions, and optionally a scorer, which first rejects
# suspicious ones. `zip` lists these pairs column by column. The first pair, the plain mean, is the baseline.
#
# Every pair meets four kinds of attackers. `honest` ones change nothing, and `random` and `targeted` are the simple
# attacks. `adaptive` attackers know the defence, and search for the values that move the decision the most.
#
# The claims at the end are hypotheses that synod tests against the runs. `mae` is the mean absolute error in kg.
title: Defences against three attackers in ten
validators: 10
protocol: {kind: pbft, batch_delay: 50 ms}   # larger batches are quicker to simulate
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: dimweight
attacks: [{kind: honest, count: 3}]
stop: {items: 200}
replications: 30
sweep:
  attacks.0:
    - {kind: honest, count: 3}
    - {kind: random, count: 3}
    - {kind: targeted, count: 3}
    - {kind: adaptive, count: 3, search: quick, reach: 1000}   # a larger `reach` hurts the plain mean more
zip:
  aggregator: [mean, mean,       median, median,     krum, mean]
  scorer:     [none, classifier, none,   classifier, none, learned]
claims:
  - says: Without an attack, the plain mean beats the median and Krum.
    that: mae higher
    where: [attacks.0=honest, aggregator!=mean]
    than: [aggregator=mean, scorer=none]
  - says: Under the simple attacks, the mean with the classifier beats the median and Krum.
    that: mae higher
    where: [attacks.0=random, attacks.0=targeted, aggregator!=mean]
    than: [aggregator=mean, scorer=classifier]
  - says: Under all attacks, the classifier reduces the error of the mean.
    that: mae higher
    in: every run
    where: [attacks.0!=honest, aggregator=mean, scorer=none]
    than: [scorer=classifier]
  - says: Against `adaptive`, the plain median beats Krum, and the mean without `learned`.
    that: mae higher
    where: [attacks.0=adaptive, aggregator!=median, scorer!=learned]
    than: [aggregator=median, scorer=none]
  - says: Against `adaptive`, the classifier makes the median worse.
    that: mae higher
    where: [attacks.0=adaptive, aggregator=median, scorer=classifier]
    than: [scorer=none]
  - says: Under the simple attacks, the mean with `learned` beats the median and Krum.
    that: mae higher
    where: [attacks.0=random, attacks.0=targeted, aggregator!=mean]
    than: [aggregator=mean, scorer=learned]
  - says: Against `adaptive`, `learned` protects the mean better than the classifier.
    that: mae higher
    where: [attacks.0=adaptive, aggregator=mean, scorer=classifier]
    than: [scorer=learned]
