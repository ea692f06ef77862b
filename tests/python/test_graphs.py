#!/usr/bin/env python3
"""Graphs and mixing rules in Python, and the example of docs/guide/training.md."""
import importlib.util
import itertools
import os
import random
import re
import subprocess
import tempfile
import unittest
import warnings
from pathlib import Path

from common import main
import numpy
import pandas
import synod

DOCS = Path(os.environ["SOURCE"], "docs")
CLIPPED_IN_LUA = """\
function aggregate(models, faulty, scores, context)
  local own, mixed = context.own, {}
  for k = 1, #own do mixed[k] = own[k] end
  for i, model in ipairs(models) do
    local squares = 0
    for k = 1, #own do squares = squares + (model[k] - own[k]) ^ 2 end
    local share = context.reports[i].weight * math.min(1, 1 / math.sqrt(squares))
    for k = 1, #own do mixed[k] = mixed[k] + share * (model[k] - own[k]) end
  end
  return mixed
end
"""
MATRIX = [[.5, .5, 0], [0, .5, .5], [.25, .25, .5]]


class Graph:
    """The methods of networkx that synod uses."""

    def __init__(self, nodes, links, directed=False):
        self.nodes, self.links, self.directed = nodes, links, directed

    def edges(self, data):
        return [(*link, None)[:3] for link in self.links]

    def is_directed(self):
        return self.directed


def clipped(models, context):
    differences = models - context.own
    lengths = numpy.linalg.norm(differences, axis=1)
    return context.own + context.reports.weight / numpy.maximum(lengths, 1) @ differences


def forms_of(labels, links, directed):
    """One graph in all its forms. `links` has pairs of positions."""
    pairs = [(labels[a], labels[b]) for a, b in links]
    matrix = numpy.zeros((len(labels), len(labels)))
    for a, b in links + ([] if directed else [link[::-1] for link in links]):
        matrix[b, a] = 1
    lists = [pairs, [(*pair, {}) for pair in pairs], pandas.DataFrame(pairs, columns=["source", "target"])]
    forms = [Graph(labels[::-1], pairs, directed), pandas.DataFrame(matrix, labels, labels).iloc[::-1]]
    if isinstance(labels[0], int):
        lists.append(numpy.array(pairs, float))
    if labels == list(range(len(labels))):
        forms.append(matrix)
    if importlib.util.find_spec("networkx"):
        import networkx

        for kind in (networkx.DiGraph, networkx.MultiDiGraph) if directed else (networkx.Graph, networkx.MultiGraph):
            forms += [kind(pairs), kind(pairs).edges, kind(pairs).edges(), kind(pairs).edges(data=True)]
    return matrix, forms + [{"kind": "edges", "file": one, "directed": directed} for one in lists]


class Graphs(unittest.TestCase):
    def setUp(self):
        warnings.simplefilter("ignore")

    def test_forms_of_a_graph(self):
        path, mixed = [4, 16, 28], [6, 24, 21]
        named = pandas.DataFrame(MATRIX, list("abc"), list("abc")).loc[list("cab"), list("cab")]
        cases = [([(0, 1), (1, 2)], path), ({"kind": "edges", "file": [("c", "b"), ("a", "b")]}, path),
                 (numpy.array([[0, 1, 0], [1, 0, 1], [0, 1, 0]], bool), path), (MATRIX, mixed), (named, mixed),
                 (pandas.DataFrame(MATRIX).loc[[1, 2, 0], [1, 2, 0]], mixed),
                 ([(0, 1, .25), (1, 2, .5), (2, 2, .5)], [3, 21, 24]),
                 (Graph([(0, 0), (0, 1), (0, 2)], [((0, 2), (0, 1), 7), ((0, 0), (0, 1), 7)]), path),
                 (pandas.DataFrame({"source": [0, 1], "target": [1, 2], "weight": [.25, .5]}), [3, 21, 24]),
                 (Graph([2, 1, 0], [(0, 1), (1, 2)], True), [0, 6, 24]),
                 ({"kind": "weighted-edges", "file": Graph("abc", [("a", "b", .25), ("b", "c", .5)])}, [3, 21, 24])]
        data = pandas.DataFrame({"a": [0.], "b": [12.], "c": [36.]})
        for graph, wanted in cases:
            with self.subTest(graph=graph):
                result = synod.run({"protocol": "exchange", "aggregator": "mean", "network": {"topology": graph},
                                    "workload": {"kind": "readings", "data": data, "classes": False},
                                    "record": ["outputs"]})
                numpy.testing.assert_allclose(result.table("outputs").sort_values("node")["value"], wanted)

    def test_all_forms_of_a_graph_and_a_table_mix_alike(self):
        names = [[0, 1, 2, 3], [1, 2, 3, 4], [40, 7, 19, 2], list("abcd"), ["# x", "b ", "c,d", "e"],
                 ["01", "1", "2", "3"], [.5, 1.5, 2.5, 3.5]]
        for number in range(len(names) * int(os.environ.get("EXAMPLES", 1))):
            draw, labels = random.Random(number), names[number % len(names)]
            path, directed = draw.sample(range(4), 4), draw.random() < .5
            matrix, forms = forms_of(labels, list(zip(path, path[1:])), directed)
            values, degrees = numpy.array([draw.uniform(0, 99) for _ in labels]), matrix.sum(axis=1)
            weights = matrix / (1 + (degrees[:, None] if directed else numpy.maximum.outer(degrees, degrees)))
            wanted = sorted(values + weights @ values - weights.sum(axis=1) * values)
            wide = pandas.DataFrame([values], columns=labels).iloc[:, draw.sample(range(4), 4)]
            tables = [wide, wide.melt(var_name="source").assign(item=0)] + [values[None]] * (labels[0] == 0)
            for graph, table in itertools.product(forms, tables):
                with self.subTest(graph=graph, table=table):
                    result = synod.run({"protocol": "exchange", "aggregator": "mean", "network": {"topology": graph},
                                        "workload": {"kind": "readings", "data": table}, "record": ["outputs"]})
                    numpy.testing.assert_allclose(sorted(result["outputs"]["value"]), wanted)

    def test_a_matrix_may_have_rounding_errors_and_names_its_direction(self):
        scenario = {"protocol": "exchange", "validators": 3, "workload": "vector", "stop": {"items": 1}}
        synod.run(scenario, network={"topology": [[1 - .9 - .1, .9, .1], *MATRIX[1:]]})
        with self.assertWarnsRegex(synod.Note, "transpose"):
            synod.run(scenario, network={"topology": numpy.roll(numpy.eye(3), 1, 0)})

    def test_own_rules_give_the_losses_of_clipped_gossip(self):
        with tempfile.TemporaryDirectory() as folder:
            script = Path(folder, "clipped.lua")
            script.write_text(CLIPPED_IN_LUA)
            rules = [{"kind": "clipped-gossip", "tau": 1}, clipped, {"kind": "lua", "file": script}, "mean"]
            graphs = [[(0, 1), (1, 2), (1, 3), (3, 4)], {"kind": "time-varying", "directed": True}]
            result = synod.run({"validators": 5, "protocol": "exchange", "workload": {"kind": "fltrain", "rounds": 8},
                                "attacks": [{"kind": "sign-flip", "nodes": [3], "about": "model"}]},
                               sweep={"network.topology": graphs, "aggregator": rules}, jobs=1)
        for built_in, in_python, in_lua, mean in result.runs["loss"].to_numpy().reshape(2, 4):
            numpy.testing.assert_allclose([in_python, in_lua], built_in, rtol=1e-9)
            self.assertGreater(abs(mean - built_in), 1e-3)

    def test_the_own_value_is_that_before_any_transformation(self):
        data = pandas.DataFrame({"a": [5.], "b": [12.], "c": [.5]})
        rule = synod.rule(lambda values, context: context.own + context.round, before="clipping", norm=1)
        result = synod.run({"protocol": {"kind": "exchange", "rounds": 3}, "aggregator": rule, "record": ["outputs"],
                            "workload": {"kind": "readings", "data": data}})
        self.assertEqual(sorted(result.table("outputs")["value"]), [3.5, 8, 15])

    def test_the_guide_leads_to_a_defence(self):
        page = (DOCS / "guide/training.md").read_text()
        commands = re.findall(r"^\$ (.*)", page, re.M)[:2]
        names = {"print": lambda text: None}
        with tempfile.TemporaryDirectory() as folder:
            subprocess.run(" && ".join(commands).replace("synod", '"$SYNOD"'), shell=True, cwd=folder, check=True,
                           capture_output=True)
            code = re.search(r"```python\n(.*?)```", page, re.S)[1]
            exec(code.replace('"training.yaml"', repr(f"{folder}/training.yaml")), names)
        self.assertEqual(len(names["result"].runs), 9)
        self.assertGreater(names["result"].runs["accuracy_mean"].min(), .9)

    def test_the_figure_of_rounds_has_the_worst_node_of_an_exchange(self):
        for protocol in "exchange", "central":
            result = synod.run({"validators": 4, "protocol": protocol, "workload": {"kind": "fltrain", "rounds": 3},
                                "record": ["rounds"]})
            self.assertEqual("worst" in result.plot(kind="rounds")._repr_svg_(), protocol == "exchange")


if __name__ == "__main__":
    main()
