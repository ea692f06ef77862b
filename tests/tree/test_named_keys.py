#!/usr/bin/env python3
"""The code that states the setup, and the code that ranks the KPIs, each name only a few keys and KPIs. What is special
about a key or a KPI belongs into its declaration, or else this code grows by a rule for each misread experiment.

    test_named_keys.py SOURCE
"""
import pathlib
import re
import sys

from test_notes import TOKEN

LIMITS = {
    "the statement of the setup": (30, ["analysis/runs/setup*.[ch]", "scenarios/reader/setup_keys.[ch]"]),
    "the ranking of KPIs": (25, ["analysis/pivot/kpi_ranking*.[ch]"]),
}
WORD = re.compile(r"[a-z][a-z0-9_]*(?:\.[a-z0-9_]+)*")


def declared_names(source):
    """The first words of the scenario's keys, and the names of the KPIs."""
    keys = (source / "scenarios/reader/keys.c").read_text()
    names = set(re.findall(r'(?:KEY\(\w+, |\.name = )"(\w+)', keys))
    for folder in "lab", "protocols", "workloads":
        for path in (source / folder).rglob("*.[ch]"):
            names |= set(re.findall(r'KPI\(\w+, "(\w+)"', path.read_text()))
    return names


def names_in(text, declared):
    """A string counts if all its words are names, so that a list counts and a sentence does not."""
    text = re.sub(r"^#include.*", "", text, flags=re.MULTILINE)
    names = set(re.findall(r"\bPROTOCOL_KEY_\w+", text))
    for token in TOKEN.findall(text):
        words = WORD.findall(re.sub(r"%[.*]*[a-z]+", "", token)) if token.startswith('"') else []
        if all(word.split(".")[0] in declared for word in words):
            names |= set(words)
    return names


def main():
    source = pathlib.Path(sys.argv[1])
    declared = declared_names(source)
    example = 'f("node.send mae", "the protocol is slow", PROTOCOL_KEY_BATCH); /* "seed" */'
    assert names_in(example, declared) == {"node.send", "mae", "PROTOCOL_KEY_BATCH"}
    good = True
    for subject, (limit, patterns) in LIMITS.items():
        paths = [path for pattern in patterns for path in source.glob(pattern)]
        assert len(paths) >= len(patterns), patterns
        names = set().union(*(names_in(path.read_text(), declared) for path in paths))
        print(f"{subject} has {len(names)} names, and may have {limit}: {', '.join(sorted(names))}")
        good &= len(names) <= limit
    return int(not good)


if __name__ == "__main__":
    sys.exit(main())
