#!/usr/bin/env python3
"""Prints a map of the C sources: each file with the first sentence of its first comment, folder by folder.

    map.py [WORD ...]      from the top folder

A file without such a comment is usually described by its header.
With words, it prints only the files whose path or first comment has each of them at the beginning of a word."""
import re
import sys
from pathlib import Path

FOLDERS = ["cli", "analysis", "studies", "lab", "scenarios", "attacks", "workloads", "protocols", "results", "sim",
           "tables", "base"]


def first_comment(path: Path) -> str:
    """The comment at the start of the file, on one line. It is empty if the file starts with code."""
    found = re.match(r"\s*/\*(.*?)\*/", path.read_text(encoding="utf-8"), re.DOTALL)
    return " ".join(re.sub(r"\n\s*\*", " ", found[1]).split()) if found else ""


def main(words: list[str]) -> None:
    for top in FOLDERS:
        folder = None
        for path in sorted(Path(top).rglob("*.[ch]"), key=lambda path: (path.parent, path.name)):
            comment = first_comment(path)
            if not all(re.search(f"(?<![a-z]){re.escape(word)}", f"{path} {comment}", re.IGNORECASE) for word in words):
                continue
            if path.parent != folder:
                folder = path.parent
                print(f"{folder}/")
            sentence = re.split(r"(?<=\.) ", comment)[0]
            print(f"  {path.name:28} {sentence}".rstrip())


if __name__ == "__main__":
    main(sys.argv[1:])
