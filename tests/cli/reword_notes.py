#!/usr/bin/env python3
"""Prints base/vocabulary/declared_notes.c with other letters in the text of each note, but with the same placeholders.

    reword_notes.py FILE
"""
import codecs
import re
import sys
from pathlib import Path

STRING = r'"(?:\\.|[^"\\\n])*"'
DECLARATION = re.compile(rf"((?:ON_RUN|ON_SWEEP|RETIRED)\(\s*{STRING},\s*\w+,\s*[^,]*,)((?:\s*{STRING})+)")


def reworded(found):
    parts = re.split(r"(\{\w*\}|\\.)", found[2])
    text = "".join(part if at % 2 else codecs.encode(part, "rot13") for at, part in enumerate(parts))
    return f'{found[1]} "reworded: "{text}'


source = Path(sys.argv[1]).read_text()
changed, n = DECLARATION.subn(reworded, source)
assert n == len(re.findall(r"^\t(?:ON_RUN|ON_SWEEP|RETIRED)\((?!code_)", source, re.M))
print(changed)
