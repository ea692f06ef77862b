#!/usr/bin/env python3
"""No C code replaces the facts of a plugin, which would silently lose traits such as `allows replays`.

    test_added_facts.py SOURCE

Code calls `plugin_add_facts` instead. A plugin may also take the facts of its script, which begin with its own.
"""
import pathlib
import re
import sys

from test_notes import FOLDERS

ADDS_FACTS = "base/vocabulary/added_facts.c"
REPLACEMENT = re.compile(r"plugin(?:\.|->)facts =(?!=)(?!\s*\S*file\)?->facts;)")


def main(root):
    example = 'a.plugin.facts = "x"; plugin->facts =\n b; plugin->facts == c; plugin->facts = (*file)->facts;'
    assert len(REPLACEMENT.findall(example)) == 2
    found = [str(path.relative_to(root)) for folder in FOLDERS for path in sorted((root / folder).rglob("*.[ch]"))
             if REPLACEMENT.search(path.read_text(encoding="utf-8"))]
    found.remove(ADDS_FACTS)
    sys.exit("\n".join(f"{path} replaces the facts of a plugin: call plugin_add_facts" for path in found) or None)


if __name__ == "__main__":
    main(pathlib.Path(sys.argv[1]))
