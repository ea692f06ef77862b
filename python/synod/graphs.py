"""Turns a graph of networkx, a list of links or a matrix into a topology. A graph is recognised by its methods."""
from __future__ import annotations

import csv
import io
import numbers
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from .frames import is_frame
from .program import Error, note

ROUNDING = 1e-9  # of a weight such as 1 - sum(others)


@dataclass
class GraphFile:
    """A graph that the program reads as a topology of this kind."""
    kind: str
    nodes: list[Any]
    rows: list[list[Any]]  # links, or the rows of a matrix
    header: list[str]  # empty: a matrix whose nodes have no labels

    def names(self, sources: Mapping[Any, str]) -> dict[Any, Any]:
        """Nodes that are neither sources, whole numbers nor texts, such as coordinates, are numbered in their order."""
        if all(node in sources for node in self.nodes):
            return {node: sources[node] for node in self.nodes}
        if any(node in sources and not isinstance(node, str) for node in self.nodes):
            note("the graph's nodes count as positions, since only some of them are labels of the DataFrame's sources")
        if all(isinstance(node, str) or is_whole(node) for node in self.nodes):
            return {node: node if isinstance(node, str) else int(node) for node in self.nodes}
        note(f"the graph's nodes are numbered in order of appearance, so {self.nodes[0]!r} is validator 0")
        return {node: i for i, node in enumerate(self.nodes)}

    def text(self, sources: Mapping[Any, str]) -> str:
        """`sources` has the program's name for the label of each source in a DataFrame."""
        names, out = self.names(sources), io.StringIO()
        rows = [[rounded(cell) for cell in row] for row in self.rows]
        if self.kind != "matrix":
            rows = [self.header, *([names[link[0]], names[link[1]], *row[2:]] for link, row in zip(self.rows, rows))]
        elif self.header or isinstance(names[0], str):
            rows = [["node", *names.values()], *([name, *row] for name, row in zip(names.values(), rows))]
        csv.writer(out, lineterminator="\n", quoting=csv.QUOTE_NONNUMERIC).writerows(rows)
        return out.getvalue()


def file_value(path: str, nodes: Iterable[Any], columns: Iterable[str]) -> Any:
    """The value of `file`. Names such as "01" and "b " stay as they are only if their columns are stated as texts."""
    if not any(isinstance(node, str) and re.search(r"^(0\d|[\s#])|\s$", node) for node in nodes):
        return path
    return {"file": path, "form": {"exact": True}, "columns": dict.fromkeys(columns, "class")}


def is_whole(node: Any) -> bool:
    return isinstance(node, numbers.Real) and float(node).is_integer()


def rounded(weight: Any) -> Any:
    is_near = isinstance(weight, float) and -ROUNDING < weight < 1 + ROUNDING
    return min(max(float(weight), 0.), 1.) if is_near else weight


def is_networkx(value: Any) -> bool:
    return hasattr(value, "edges") and hasattr(value, "is_directed")


def is_view(value: Any) -> bool:
    """Is this `graph.edges` or `graph.edges(...)`? Such a view may outlive its graph, so only its type describes it."""
    return type(value).__name__.endswith(("EdgeView", "EdgeDataView"))


def is_directed(value: Any) -> bool:
    if is_view(value):
        return type(value).__name__.startswith(("Out", "In"))
    return is_networkx(value) and bool(value.is_directed())


def links_of(value: Any, kind: str | None) -> list[list[Any]]:
    """The links of a graph, or the rows of any other value. The attribute `weight` counts only if the kind says so."""
    if is_view(value) and isinstance(value, Mapping):  # the edges of a MultiGraph have keys
        value = [(*link[:2], data) for link, data in value.items()]
    links = rows_of(value.edges(data="weight") if is_networkx(value) else value)
    if links and all(len(link) > 2 and isinstance(link[-1], Mapping) for link in links):
        links = [[*link[:2], link[-1].get("weight")] for link in links]
    elif not is_networkx(value):
        return links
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


def matrix_file(rows: list[list[Any]], labels: list[Any]) -> GraphFile:
    rows = [[float(cell) for cell in row] for row in rows]
    if all(cell in (0, 1) for row in rows for cell in row) and rows != [list(column) for column in zip(*rows)]:
        note("row i of the matrix names the nodes that send to node i. An adjacency matrix of networkx has the "
             "opposite meaning: transpose it, or give the graph itself")
    return GraphFile("matrix", labels or list(range(len(rows))), rows, ["node"] if labels else [])


def graph_file(value: Any, kind: str | None = None) -> Any:
    """The value as a GraphFile, if it is a graph. A DataFrame of links stays a table."""
    if is_frame(value):
        has_labels = set(value.index) == set(value.columns)
        if kind == "matrix" or (kind is None and has_labels):
            if not has_labels and list(value.index) != list(range(value.shape[1])):
                raise Error("a matrix must name its rows and its columns alike")
            ordered = value.loc[value.columns] if has_labels else value
            return matrix_file(ordered.astype(float).to_numpy().tolist(), list(value.columns))
        return value
    rows = links_of(value, kind)
    if not rows:
        return value
    if not is_networkx(value) and not is_view(value) and (kind == "matrix" or is_matrix(rows)):
        return matrix_file(rows, [])
    if {len(row) for row in rows} not in ({2}, {3}):
        raise TypeError("a graph is a square matrix, or a list of (source, target) or of (source, target, weight)")
    header = ["source", "target", "delay" if kind == "edges" else "weight"][:len(rows[0])]
    nodes = value.nodes if is_networkx(value) else dict.fromkeys(node for row in rows for node in row[:2])
    return GraphFile("weighted-edges" if "weight" in header else "edges", list(nodes), rows, header)


def ends_of(links: Any) -> list[Any]:
    return ["source", "target"] if {"source", "target"} <= set(links.columns) else list(links.columns[:2])


def with_names(links: Any, sources: Mapping[Any, str]) -> Any:
    """A DataFrame of links whose ends have the program's names of the sources."""
    ends = ends_of(links)
    links = links.apply(lambda column: column.map(rounded) if column.name == "weight" else column)
    if all(node in sources for end in ends for node in links[end]):
        for end in ends:
            links[end] = [sources[node] for node in links[end]]
    return links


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
    if is_directed(graph):
        keys.setdefault("directed", True)
    return {"kind": file.kind, **keys, "file": file}


def topology_file(value: Any) -> Any:
    """The value of `network.topology.file` as a key of its own, which cannot set the keys beside it."""
    if is_directed(value):
        raise TypeError("give a directed graph as `network.topology`, so that its links keep their directions")
    return graph_file(value)
