#!/usr/bin/env python3
"""The law of agents: if validators exchange class labels, every honest answer equals that of a plain loop, and
`accuracy` covers all honest validators.

The graphs are drawn, with one-way or two-way links, and the tables have gaps. Honest validators follow the majority or
are stubborn, and attackers send a fixed class, the next class, or a number that must be rounded to a class.

Usage: test_agents.py [N [FIRST]]. $SYNOD is the program."""
import collections
import json
import math
import random
import sys

from studies import Study, cases

N_ITEMS = 12
STUBBORN_RULE = """
local stubborn = {%s}
function aggregate(votes, faulty, scores, context)
  if stubborn[context.validator] and context.own then return context.own end
  local counts, best = {}, nil
  for _, vote in ipairs(votes) do counts[vote] = (counts[vote] or 0) + 1 end
  for _, vote in ipairs(votes) do
    if not best or counts[vote] > counts[best] or (counts[vote] == counts[best] and vote < best) then best = vote end
  end
  return best
end"""


def draw_links(rng, n, is_directed):
    """A random tree, which keeps the graph connected, and some further links."""
    links = {tuple(rng.sample([i, rng.randrange(i)], 2)) for i in range(1, n)}
    links |= {tuple(rng.sample(range(n), 2)) for _ in range(rng.randint(0, 2 * n))}
    return sorted(links if is_directed else {tuple(sorted(link)) for link in links})


def draw_attack(rng, classes):
    """The keys of an attack, and the lie that it makes of a class number."""
    target, offset = rng.randrange(len(classes)), rng.choice([-1.3, 0.7, 9])
    return rng.choice([
        ({"kind": "targeted", "target": classes[target]}, lambda own: target),
        ({"kind": "targeted"}, lambda own: (own + 1) % len(classes)),
        ({"kind": "inflation", "share": 0, "offset": offset},
         lambda own: min(max(round(own + offset), 0), len(classes) - 1))])


def next_answer(own, heard, rule):
    """None stands for no answer."""
    votes = [vote for vote in [own, *heard] if vote is not None]
    if not votes or (rule == "stubborn" and own is not None):
        return own
    counts = collections.Counter(votes)
    winners = [vote for vote in votes if counts[vote] == max(counts.values())]
    if rule == "undecided" and len(set(winners)) > 1:
        return own
    return winners[0] if rule in ("first", "undecided") else min(winners)


def plain_loop(answers, senders, rules, lies, n_rounds, about):
    """With `about: model`, only honest validators hear the lies."""
    for _ in range(n_rounds):
        sent = [lies[i](own) if i in lies and own is not None else own for i, own in enumerate(answers)]
        views = [answers if about == "model" and i in lies else sent for i in range(len(answers))]
        answers = [next_answer(view[i], [view[k] for k in senders[i]], rules[i]) for i, view in enumerate(views)]
    return answers


def fault_of(case):
    rng = random.Random(case)
    n, classes, gaps = rng.randint(3, 12), list("ABCDE")[:rng.randint(2, 5)], rng.choice([0, 0, .3])
    is_directed, n_rounds, about = rng.random() < .3, rng.randint(1, 5), rng.choice(["step", "step", "model"])
    links = draw_links(rng, n, is_directed)
    arcs = links if is_directed else links + [(to, source) for source, to in links]
    senders = [sorted(source for source, to in arcs if to == i) for i in range(n)]
    truths = [item % len(classes) for item in range(N_ITEMS)]
    rows = [[None if i != item % n and item > 0 and rng.random() < gaps else rng.choice([truth, *range(len(classes))])
             for i in range(n)] for item, truth in enumerate(truths)]

    attacks, lies = [], {}
    for node in rng.sample(range(n), rng.randint(0, (n - 1) // 2)):
        keys, lies[node] = draw_attack(rng, classes)
        attacks.append(keys | {"nodes": [node], "about": about})
    ties = rng.choice(["first", "undecided", "lowest"])
    stubborn = rng.sample(range(n), rng.randint(1, n // 2)) if ties == "lowest" else []
    rules = ["stubborn" if i in stubborn else ties for i in range(n)]

    scenario = {"seed": case, "replications": 1, "protocol": {"kind": "exchange", "rounds": n_rounds},
                "network": {"topology": {"kind": "edges", "file": "g.csv", "directed": is_directed}},
                "workload": {"kind": "readings", "data": "t.csv"}, "attacks": attacks, "record": ["outputs"],
                "aggregator": "r.lua" if stubborn else {"kind": "majority", "ties": ties}}
    table = [[f"s{i}" for i in range(n)] + ["truth"]]
    table += [["" if c is None else classes[c] for c in [*row, truth]] for row, truth in zip(rows, truths)]
    script = STUBBORN_RULE % ", ".join(f"[{i}] = true" for i in stubborn)
    study = Study(scenario, {"t.csv": table, "g.csv": [["source", "target"], *links], "r.lua": [[script]]})

    wanted = {(item, i): answer for item, row in enumerate(rows)
              for i, answer in enumerate(plain_loop(row, senders, rules, lies, n_rounds, about))
              if i not in lies and answer is not None}
    found = {(row["item"], row["node"]): row["value"] for row in study.table("outputs")
             if row["node"] not in lies and not math.isnan(row["value"])}
    if found != wanted:
        return f"the answers differ: {json.dumps(scenario)}"
    accuracy = sum(answer == truths[item] for (item, _), answer in wanted.items()) / len(wanted)
    if not math.isclose(study.table()[0]["accuracy"], accuracy):
        return f"the accuracy is not {accuracy}: {json.dumps(scenario)}"
    return ""


def main():
    faults = {case: fault for case in cases(300) if (fault := fault_of(case))}
    for case, fault in faults.items():
        print(f"case {case}: {fault}")
    print(f"{len(faults)} of {len(cases(300))} exchanges differ from the plain loop")
    return bool(faults)


if __name__ == "__main__":
    sys.exit(main())
