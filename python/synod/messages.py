"""Takes the program's output apart by its marks, and shows its tables as HTML."""
from __future__ import annotations

import html
import itertools
import re
from typing import NamedTuple

MARK = "\u2063"  # begins each cell of a table, if SYNOD_MARK_CELLS is set
# A record takes the place of a message's label. It has the kind `error`, `note` or `remark`, and may go on with a code
# and with the KPIs of a note. The pattern also matches a record that was wrapped to fit a screen.
RECORD_MARK = "\u2064"
RECORD = re.compile(f"{RECORD_MARK}((?:error|note|remark)\\b[^{RECORD_MARK}]*){RECORD_MARK}")


class Message(NamedTuple):
    text: str
    kind: str = ""  # empty if the text has no record, like the output of other programs
    code: str = ""
    kpis: tuple[str, ...] = ()

    @classmethod
    def of(cls, marked: str) -> Message:
        """The message in a text that may begin with a record."""
        record = RECORD.match(marked)
        if record is None:
            return cls(marked)
        kind, *words = record[1].split()
        kpis = tuple(word for word in words[1:] if "=" not in word)
        return cls(marked[record.end():].strip(), kind, words[0] if words else "", kpis)

    def __str__(self) -> str:
        return f"note: {self.text}" if self.kind == "note" else self.text


def labelled(marked: str) -> str:
    """The text for people, with labels in place of the records."""
    return RECORD.sub(lambda record: str(Message.of(record[0])), marked)


def messages(said: str, scratch: str) -> list[Message]:
    """The messages on the program's standard error. The user does not know the temporary files in `scratch`."""
    said = re.sub(re.escape(scratch) + r"/table-\w+\.csv", "DataFrame", said)
    temporary_result = re.compile(re.escape(scratch) + r"/\S+\.h5\b")
    found = []
    for text in filter(None, map(str.strip, re.split(r"\n+(?=\S)", said))):  # an indented line continues a message
        message = Message.of(text)
        if message.code == "not_reused":
            message = message._replace(text=temporary_result.sub("an earlier result", message.text, count=1))
        elif message.kind == "error":
            message = message._replace(text=temporary_result.sub("the result", message.text))
        if not temporary_result.search(message.text):
            found.append(message)
    return found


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
