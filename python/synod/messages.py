"""Rewords what the program says for a user of Python, and shows its tables as HTML."""
from __future__ import annotations

import html
import itertools
import re
from typing import NamedTuple

MARK = "\u2063"  # begins each cell of a table, if SYNOD_MARK_CELLS is set
# The code of a message that the package must recognise, and the KPIs of a note. Like the patterns below, it also
# matches text that was wrapped to fit a screen.
CODE_MARK = "\u2064"
CODE = re.compile(f"{CODE_MARK}([^{CODE_MARK}]*){CODE_MARK}")
# Places in a scenario that Python wrote, and the lines that quote it.
PLACE = re.compile(r"^standard input(?::\d+)*: (.*\n)(?: +\d+ \|.*\n +\|.*\n)?", re.MULTILINE)
# The program's messages have the form of a compiler's, "SOURCE: LABEL: TEXT", where the source is optional.
LABEL = re.compile(r"(?:.*?: )??(error|note): ")
FRAME = re.compile(r"^(synod: |--set .*?: (?=error: |note: )|--set .*?: )?(error: |note: )?")
SWITCHES = ("allow-external beyond bootstrap csv first force full influence json latex narrow no-learning skip-unfit "
            "skipped steady survival theory unpaired words").split()
VALUED = ("against as by colours faulty fit font for format from height jobs kind kpi liars lies log mark module names "
          "node note output pair point replication run runs seed set show title until where width without worst "
          "worst-over x xlabel xrange y ylabel yrange").split()
RENAMED = {"as": "names", "for": "for_", "from": "from_"}  # Python reserves these words
# A value is a placeholder, a number, a name of a key or a KPI, or whatever ends a quotation.
OPTION = re.compile(r"(?<![\w'\"=-])--([a-z][a-z-]*)(?![\w-])"
                    r"(?:[ =]([\w.]+=[\w.]*\w|[A-Z][A-Z.:]*[A-Z]\b|[A-Z]\b|\d+\b|\w+[._][\w.]*\w|[\w.,-]+(?=`)))?")
# Whole command lines, rows of tables, the long settings below them, the commands that a user has to review, and
# the user's own claims.
VERBATIM = re.compile(rf"(`synod\s[^`]*`|^{MARK}.*|^\(\d+\)  .*(?:\n  .*)*|(?<=--allow-external)(?:\n  .*)+"
                      r"|^(?:supported|contradicted|undecided): .*(?:\n\S.*)*)", re.MULTILINE)
LIST = re.compile(r"`synod\s+(list|help)\s+([^`]+)`")


def keyword(found: re.Match[str]) -> str:
    option, value = found[1], found[2]
    name = RENAMED.get(option, option.replace("-", "_"))
    if option in SWITCHES:
        return f"{name}=True" + found[0][2 + len(option):]
    if option not in VALUED:
        return found[0]
    if value is None:
        return f"{name}="
    parts = [part if re.fullmatch(r"[A-Z.:]+|\d+", part) else f'"{part}"' for part in value.split("=", 1)]
    return f"{name}={parts[0]}" if len(parts) == 1 else f"{name}={{{parts[0]}: {parts[1]}}}"


def reworded(text: str) -> str:
    """Names Python's keywords and calls in place of the options and commands of the command line."""
    text = CODE.sub("", text)
    text = re.sub(r"`synod\s+run\s+--reuse`", "`reuse=`", text)
    text = LIST.sub(lambda found: '`synod.call("' + '", "'.join([found[1], *found[2].split()]) + '")`', text)
    parts = VERBATIM.split(text)
    return "".join(part if at % 2 else OPTION.sub(keyword, part) for at, part in enumerate(parts))


class Message(NamedTuple):
    text: str
    code: str = ""


def sentences(said: str, scratch: str) -> tuple[list[Message], list[Message]]:
    """The errors and the notes on the program's standard error. `scratch` is the folder of temporary files."""
    said = re.sub(re.escape(scratch) + r"/table-\w+\.csv", "DataFrame", PLACE.sub(r"\1", said))
    errors, notes = list[Message](), list[Message]()
    for text in filter(None, map(str.strip, re.split(r"\n+(?=\S)", said))):
        code = "".join(CODE.findall(text)[:1])
        text = CODE.sub("", text)
        if code == "not_reused":
            text = re.sub(re.escape(scratch) + r"/\S+\.h5", "an earlier result", text, count=1)
        if text.startswith("results: ") or (scratch in text and re.search(r"\.h5\b", text) and "error: " not in text):
            continue
        label = LABEL.match(text)
        is_note = label is not None and label[1] == "note"
        text = re.sub(r"^(-|standard input): ", "", FRAME.sub("", text.removeprefix("synod: ")))
        text = reworded(re.sub(r"^- ", "the scenario ", text))  # `-` is the name of the standard input
        if is_note and not errors:
            notes.append(Message(text, code))
        else:  # a note after an error belongs to it
            errors.append(Message(f"note: {text}" if is_note else text, code))
    return errors, notes


def table_html(rows: list[list[str]]) -> str:
    lines = ["".join(f"<{tag}>{html.escape(cell.strip())}</{tag}>" for cell in row)
             for tag, row in zip(itertools.chain(["th"], itertools.repeat("td")), rows)]
    return f"<table>\n<thead><tr>{lines[0]}</tr></thead>\n<tbody>\n" + \
        "".join(f"<tr>{line}</tr>\n" for line in lines[1:]) + "</tbody>\n</table>"


def as_html(marked: str) -> str:
    """The program's text, in which tables have marked cells. MathJax must not take a user's `$` for a formula."""
    parts = []
    for is_table, group in itertools.groupby(marked.split("\n"), lambda line: line.startswith(MARK)):
        lines = list(group)
        text = html.escape("\n".join(lines).strip("\n"))
        if is_table:
            parts.append(table_html([line.split(MARK)[1:] for line in lines]))
        elif text:
            parts.append(f'<pre style="white-space: pre-wrap">{text}</pre>')
    return '<div class="tex2jax_ignore mathjax_ignore">\n' + "\n".join(parts) + "\n</div>"
