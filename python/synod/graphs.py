"""Turns a graph of networkx, a list of links or a matrix into a topology. A graph is recognised by its methods."""
from __future__ import annotations

import csv
import io
import numbers
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from .frames import is_frame
from .program import note


@dataclass
class GraphFile:
    """The text of a file that the program reads as a topology of this kind."""
    kind: str
    text: str


def csv_text(rows: Iterable[Iterable[Any]]) -> str:
    out = io.StringIO()
    csv.writer(out, lineterminator="\n").writerows(rows)
    return out.getvalue()


def is_networkx(value: Any) -> bool:
    return hasattr(value, "edges") and hasattr(value, "is_directed")


def links_of(graph: Any, kind: str | None) -> list[list[Any]]:
    """Nodes that are neither numbers nor names, such as the coordinates of a grid, are numbered in their order."""
    are_names = all(isinstance(node, (str, numbers.Integral)) for node in graph.nodes)
    names = {node: node if are_names else i for i, node in enumerate(graph.nodes)}
    links = [[names[source], names[target], weight] for source, target, weight in graph.edges(data="weight")]
    if not links:
        raise ValueError('the graph has no links: with the protocol {"kind": "exchange", "wait": 0}, nodes stay alone')
    if kind == "weighted-edges":
        return links
    if any(link[2] is not None for link in links):
        note('the weights of the graph are ignored: {"kind": "weighted-edges", "file": graph} mixes with them')
    return [link[:2] for link in links]


def rows_of(value: Any) -> list[list[Any]]:
    """The rows of a matrix or of a list of links. Other values have none."""
    value = value.toarray() if hasattr(value, "toarray") else value
    value = value.tolist() if hasattr(value, "tolist") else value
    if isinstance(value, (str, dict)) or not isinstance(value, Iterable):
        return []
    rows = [row.tolist() if hasattr(row, "tolist") else row for row in value]
    return [list(row) for row in rows] if all(isinstance(row, (list, tuple)) for row in rows) else []


def is_matrix(rows: list[list[Any]]) -> bool:
    """Two or three links also form a square, but they name a node above 1."""
    return all(len(row) == len(rows) for row in rows) and \
        (len(rows) > 3 or all(isinstance(cell, numbers.Real) and cell <= 1 for row in rows for cell in row))


def graph_file(value: Any, kind: str | None = None) -> Any:
    """The value as a GraphFile, if it is a graph. A DataFrame of links stays a table."""
    if is_frame(value):
        if kind == "matrix" or (kind is None and set(value.index) == set(value.columns)):
            return GraphFile("matrix", value.astype(float).to_csv(index_label="node"))
        return value
    rows = links_of(value, kind) if is_networkx(value) else rows_of(value)
    if not rows:
        return value
    if not is_networkx(value) and (kind == "matrix" or is_matrix(rows)):
        return GraphFile("matrix", csv_text(map(float, row) for row in rows))
    if {len(row) for row in rows} not in ({2}, {3}):
        raise TypeError("a graph is a square matrix, or a list of (source, target) or of (source, target, weight)")
    header = ["source", "target", "delay" if kind == "edges" else "weight"][:len(rows[0])]
    return GraphFile("weighted-edges" if "weight" in header else "edges", csv_text([header, *rows]))


def topology(value: Any) -> Any:
    """The value of `network.topology`, which may be a graph, or have one as its `file`."""
    has_keys = isinstance(value, Mapping) and all(isinstance(key, str) for key in value)  # `graph.edges` is a Mapping
    keys = dict(value) if has_keys else {"file": value}
    graph = keys.get("file")
    file = graph_file(graph, keys.get("kind"))
    if not isinstance(file, GraphFile):
        if is_frame(file) and not has_keys:
            return {"kind": "weighted-edges" if "weight" in file.columns else "edges", **keys}
        return value
    if graph is not None and is_networkx(graph) and graph.is_directed():
        keys.setdefault("directed", True)
    return {"kind": file.kind, **keys, "file": file}


def topology_file(value: Any) -> Any:
    """The value of `network.topology.file` as a key of its own, which cannot set the keys beside it."""
    if is_networkx(value) and value.is_directed():
        raise TypeError("give a directed graph as `network.topology`, so that its links keep their directions")
    return graph_file(value)
