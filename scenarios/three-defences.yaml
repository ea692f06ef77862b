# Which defence limits the error, against the attacks of `three-attacks` and against stronger ones?
#
# Decisions have no grace period (`quorum: n`), because the worst errors are exact only if nobody can choose among the reports.
title: Defences against three attackers in ten
validators: 10
protocol: pbft
network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}
workload: {kind: dimweight, quorum: n}
attacks: [{kind: honest, count: 3}]
stop: {items: 20}
replications: 5
sweep:
  aggregator: [mean, median, krum]
  scorer: [none, classifier]
zip:
  # With `honest` attackers, `mae` is the error without an attack, and `mae_worst` what they could have caused.
  attacks.0.kind: [honest, random, targeted, gradient, adaptive]
  kpi.worst:      [on,     off,    off,      off,      off]
claims:
  - says: Without any scorer, the median reduces the error under the three simple attacks.
    that: mae lower
    margin: 2x
    in: every run
    where: [aggregator=median, scorer=none, attacks.0.kind=random, attacks.0.kind=targeted, attacks.0.kind=gradient]
    than: [aggregator=mean]
  - says: Under these attacks, the classifier reduces the error of the mean.
    that: mae lower
    margin: 2x
    in: every run
    where: [aggregator=mean, scorer=classifier, attacks.0.kind=random, attacks.0.kind=targeted, attacks.0.kind=gradient]
    than: [scorer=none]
  - says: Against `adaptive`, the mean with the classifier is worse than the plain median.
    that: mae higher
    in: every run
    where: [aggregator=mean, scorer=classifier, attacks.0.kind=adaptive]
    than: [aggregator=median, scorer=none]
  - says: Attackers can move the plain mean anywhere.
    that: worst_unbounded = 1
    where: [aggregator=mean, scorer=none, attacks.0.kind=honest]
  - says: In the worst case, the mean with the classifier has more than twice the error of the plain median.
    that: mae_worst higher
    margin: 2x
    in: every run
    where: [aggregator=mean, scorer=classifier, attacks.0.kind=honest]
    than: [aggregator=median, scorer=none]
  - says: In the worst case, Krum is worse than the plain median, with or without the classifier.
    that: mae_worst higher
    in: every run
    where: [aggregator=krum, attacks.0.kind=honest]
    than: [aggregator=median, scorer=none]
  - says: In the worst case, the classifier makes the median worse.
    that: mae_worst higher
    in: every run
    where: [aggregator=median, scorer=classifier, attacks.0.kind=honest]
    than: [scorer=none]

# Results: With `--set 'sweep.scorer=[none, classifier, learned]' --kpi mae,mae_worst`, the worst-case error is 0.086
# kg for the plain median. For the mean with `learned`, it is at least 0.27 kg. This is only a lower bound, because
# synod has to search for the worst values and may miss them. The gap between the two defences grows further if the
# attackers first behave well to earn the scorer's trust.
