"""Five agents on a ring vote again, and agent 0 always says C. docs/topics/exchange.md explains the example."""
from typing import Any

import pandas
import synod

questions = ["Which planet is largest?", "Which gas is most common in air?"]
answers = pandas.DataFrame([list("AABAAA"), list("BBBCBB")], columns=["v", "w", "x", "y", "z", "truth"])


def ask_model(question: str, own: str, others: list[str]) -> str:
    """Stands in for the call of a language model."""
    return others[0] if len(set(others)) == 1 else own  # it yields if its neighbours agree


def agent(reports: Any, context: Any) -> Any:
    names = context.class_names()
    others = [names[int(c)] for c in reports[context.reports.sender != context.validator]]
    return names.index(ask_model(questions[context.row], names[int(context.own)], others))


result = synod.run({"network": {"topology": "ring"}, "workload": {"kind": "readings", "data": answers},
                    "protocol": {"kind": "exchange", "rounds": 3}, "aggregator": agent, "replications": 1,
                    "attacks": [{"kind": "targeted", "target": "C", "nodes": [0]}]})
# Seven of the eight honest answers end up correct. The neighbours correct both wrong first answers, but on the
# second question, agent 4 hears C from both sides and adopts it.
print(result.runs["accuracy"][0])
