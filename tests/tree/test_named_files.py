#!/usr/bin/env python3
"""A source file or a page of docs/ that a comment names exists: some path of the tree ends with this name.

    test_named_files.py SOURCE
"""
import os
import re
import sys

TOKEN = re.compile(r'/\*.*?\*/|//[^\n]*|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])*\'', re.S)
NAME = re.compile(r"(?<![\w/.*<>$-])(?:[\w/-]+\.(?:c|h|sh|js|css|bib)|docs/[\w/-]+\.md)\b(?![\w(]|\.\w)")


def paths_in(root):
    for folder, folders, names in os.walk(root):
        folders[:] = [name for name in folders if not name.startswith((".", "build", "lua-5"))]
        for name in names:
            yield os.path.relpath(os.path.join(folder, name), root)


def missing_names(text, known):
    """The line and the name of each file in a comment that is not known."""
    for token in TOKEN.finditer(text):
        for name in NAME.finditer(token.group()) if token.group()[0] == "/" else ():
            if name.group() not in known:
                yield text.count("\n", 0, token.start() + name.start()) + 1, name.group()


def main(root):
    example = 'int a; /* see old.c,\n * b/new.h and a.c.x */ f("/* text.c */"); // gone/new.h'
    assert list(missing_names(example, {"b/new.h"})) == [(1, "old.c"), (2, "gone/new.h")]
    paths = sorted(paths_in(root))
    known = set()
    for path in paths:
        parts = path.removesuffix(".in").split("/")
        known.update("/".join(parts[i:]) for i in range(len(parts)))
    faults = []
    for path in paths:
        if path.endswith((".c", ".h")):
            with open(os.path.join(root, path), encoding="utf-8", errors="replace") as file:
                faults += ["%s:%d: there is no file %s" % (path, *found) for found in missing_names(file.read(), known)]
    print("\n".join(faults))
    return bool(faults)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
