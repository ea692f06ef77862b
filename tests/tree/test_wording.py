#!/usr/bin/env python3
"""No C code searches a text for literal words or for the end of a sentence, since a rewording would silently change
what it does. The writer of the text should pass a field or a code instead.

    test_wording.py SOURCE
"""
import pathlib
import re
import sys

from test_notes import FOLDERS, calls, joined

SEARCHES = ["strstr", "strcasestr", "strncmp", "memmem", "text_begins", "text_ends"]
PROSE = re.compile(r"[a-z] [a-z]|, [a-z]|^\. $|^[a-z]+ $|^ [a-z]+ $")
# These files may search prose, for the given reason.
EXCEPTIONS = {
    "results/older_files.c": "it opens the files of earlier releases",
    "results/older_outcomes.c": "it opens the files of earlier releases",
    "base/process.c": "it reads the errors of other programs",
    "scenarios/reader/yaml/yaml_syntax_errors.c": "it reads the errors of libyaml",
    "sim/script/script.c": "it reads the errors of Lua",
    "workloads/scripts/context.c": "it reads the errors of Lua",
    "analysis/runs/stated_units.c": "it reads the user's labels",
    "scenarios/reader/values/values.c": "it reads the user's values",
    "tables/source_names.c": "it reads the user's headings",
    "cli/list/list_scenarios.c": "it cuts the question out of a scenario's comment, whatever its words",
    "cli/new/new.c": "it reads the commands in the comments of scenarios",
    "cli/argument_errors.c": "it reads the commands in a usage text",
    "cli/list/references.c": "it reads BibTeX",
    "analysis/rankings/attack_ranking.c": "it reads YAML",
    "base/vocabulary/facts.c": "it reads the language of facts",
    "cli/list/list_facts.c": "it reads the language of facts",
    "studies/explore/attack_space.c": "it looks for a fact",
    "scenarios/reader/checks/when.c": "it reads the conditions of parameters",
    "tables/columns.c": "it reads the declarations of columns",
    "analysis/figures/gnuplot/gnuplot_script.c": "it cuts an overlong caption after a sentence, whatever its words",
}


def searched_prose(text):
    """The literals that a source searches for, if they look like a part of a sentence."""
    if not any(name in text for name in SEARCHES):
        return []
    literals = (joined(argument) for _, arguments in calls(text, SEARCHES) for argument in arguments)
    return [literal for literal in literals if PROSE.search(literal)]


def main(root):
    example = 'strstr(a, ", got "); strncmp(f(b, 1), "must ", 5); strstr(c, ". "); strstr(d, ".csv"); puts("no such");'
    assert searched_prose(example) == [", got ", "must ", ". "]
    found = {str(path.relative_to(root)): searched_prose(path.read_text(encoding="utf-8"))
             for folder in [*FOLDERS, "tables"] for path in sorted((root / folder).rglob("*.[ch]"))}
    faults = [f"{path} searches for {words}: pass a field or a code"
              for path, words in found.items() if words and path not in EXCEPTIONS]
    faults += [f"{path} needs no exception" for path in EXCEPTIONS if not found.get(path)]
    sys.exit("\n".join(faults) or None)


if __name__ == "__main__":
    main(pathlib.Path(sys.argv[1]))
