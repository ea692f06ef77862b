"""Zeno (Xie et al. 2019) ranks updates by their loss. Unlike in the paper, the clean sample never changes."""
from typing import Any

import numpy
import synod


def zeno(updates: Any, context: Any, dropped: int = 4, rho: float = 0.001) -> Any:
    costs = [context.loss(u) + rho * u @ u for u in updates]
    return updates[numpy.argsort(costs)[:-dropped]].mean(axis=0)


synod.run({"validators": 7, "protocol": "pbft", "aggregator": synod.rule(zeno, order="sender"),
           "workload": {"kind": "fltrain", "optimiser": "sgd", "rounds": 10, "quorum": "n"},
           "attacks": [{"kind": "sign-flip", "count": 4}]})
