#!/usr/bin/env python3
"""Each text with a placeholder of base/for_python.h passes through FOR_CALLER, so that no user sees its brackets.

    test_placeholders.py SOURCE
"""
import collections
import pathlib
import re
import sys

from test_notes import FOLDERS, TOKEN, calls

PLACEHOLDER = re.compile(r'^".*\[\[(--|synod |[^]]*\|)')
RETURNED = re.compile(r"\breturn\s+([^;(]*[?:]\s*)?(OPTION_)?FOR_CALLER\(")
OPTION = re.compile(r'"(--[a-z-]+)", (?:NULL|"-\w"), (NULL|")')  # the name, the alias and the value
# The texts of these files are spelled by the code that prints them.
EXCEPTIONS = {
    "analysis/pivot/guard.c",
    "analysis/rankings/attack_ranking.c",
    "cli/stats.c",
    "results/include/results/same_runs.h",
}


def unspelled(text):
    """The literals with a placeholder that are outside a call of FOR_CALLER."""
    if "[[" not in text:
        return []
    literals = collections.Counter(token for token in TOKEN.findall(text) if PLACEHOLDER.search(token))
    literals.subtract(token for _, arguments in calls(text, ["FOR_CALLER"]) for token in arguments[0])
    return list(literals.elements())


def main(root):
    assert unspelled('f(FOR_CALLER("[[--a]]" "[[--b]]"), "use [[--b]]", "[[0, 1]]");') == ['"use [[--b]]"']
    sources = {str(path.relative_to(root)): path.read_text(encoding="utf-8")
               for folder in [*FOLDERS, "tables"] for path in sorted((root / folder).rglob("*.[ch]"))}
    found = {path: unspelled(text) for path, text in sources.items()}
    faults = [f"{path} needs FOR_CALLER around {texts}" for path, texts in found.items()
              if texts and path not in EXCEPTIONS]
    faults += [f"{path} needs no exception" for path in EXCEPTIONS if not found.get(path)]
    options = OPTION.findall("".join(text for path, text in sources.items() if path.startswith("cli/")))
    switches = {name for name, value in options} - {name for name, value in options if value != "NULL"}
    assert "--force" in switches and "--kpi" not in switches
    faults += [f"{path} must spell the switch {name} with `=True` for Python"
               for path, text in sources.items() for name in sorted(switches) if f"[[{name}]]" in text]
    faults += [f"{path} returns the buffer of FOR_CALLER, which ends with its block"
               for path, text in sources.items() if RETURNED.search(text)]
    sys.exit("\n".join(faults) or None)


if __name__ == "__main__":
    main(pathlib.Path(sys.argv[1]))
