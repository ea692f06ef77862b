"""Evaluates a trust model for a paper. docs/topics/trust.md explains the script.

In this study, `Trust` has about the same error as `mad`, while `reputation` has a much larger error under the random
and on-off attacks.
"""
from typing import Any

import numpy
import synod


class Trust:
    def __init__(self, rise: float = 0.05, fall: float = 0.5) -> None:
        self.rise, self.fall, self.trust = rise, fall, numpy.full(16, 0.5)

    def __call__(self, reports: Any, context: Any) -> Any:
        i, off = context.reports.sender, abs(reports - numpy.median(reports))
        is_near, old = off <= 6 * numpy.median(off), self.trust[i]
        self.trust[i] = numpy.where(is_near, old + self.rise * (1 - old), old * (1 - self.fall))
        return self.trust[i]


on_off = {"kind": "inflation", "share": 0.5, "fraction": 0.3, "off_for": 15, "on_for": 10}
study = {"validators": 10, "protocol": "pbft", "replications": 5, "stop": {"items": 100}, "aggregator": "mean",
         "workload": {"kind": "dimweight", "quorum": "n", "arrivals": {"kind": "regular", "rate": "10 /s"}},
         "attacks": [on_off], "scorer": Trust()}
scorers = [Trust(), "mad", "reputation"]
attacks = {"case": ["random", "gradient", "on-off"],
           "attacks.0": [{"kind": "random", "fraction": 0.3}, {"kind": "gradient", "fraction": 0.3}, on_off]}
plain: dict[str, Any] = {"title": "none", "note": "none"}

rivals = synod.run(study, output="rivals.h5", record=["trust"], sweep={"scorer": scorers}, zip=attacks)
with open("table.tex", "w") as table:
    table.write(rivals.latex(["mae", "detection_f1", "attackers_flagged", "honest_flagged"], across="case"))
rivals.plot("reputation", by="role", where={"case": "on-off"}, ylabel="trust", names={"role=inflation": "attackers"},
            **plain).save("figures/trust.pdf")

share = synod.run(study, output="share.h5", sweep={"scorer": scorers, "attacks.0.fraction": [0, .1, .2, .3, .4]})
share.plot(kpi="mae", **plain).save("figures/error.pdf")

grid = synod.run(study, output="grid.h5", sweep={"scorer.rise": [.02, .05, .1], "scorer.fall": [.1, .3, .5, .7]})
grid.plot("heat", kpi="mae", width="column", **plain).save("figures/map.pdf")

cost = synod.run(study, output="cost.h5", node={"like": "board"}, scorer=synod.rule(Trust(), cost="2 ms"),
                 sweep={"protocol": ["central", "raft", "pbft"], "validators": [4, 10, 16]},
                 panels=[{"kpi": kpi, "x": "validators", "by": "protocol"}
                         for kpi in ("latency_mean_s", "cpu_per_item_s")])
cost.plot("panels", **plain).save("figures/cost.pdf")

print(synod.effect({**study, "sweep": {"scorer": scorers}}, assumptions=True, kpi="mae"))
for result in (rivals, share, grid, cost):
    synod.call("pack", result, figures="figures", allow_external=True)
