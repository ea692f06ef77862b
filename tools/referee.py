#!/usr/bin/env python3
"""Runs `synod effect --assumptions` on the questions and the README's studies, and compares its findings with those
in tools/answers/findings.txt. The status is 1 if they differ, or if a page lacks the words that admit a finding.

    python3 tools/referee.py SYNOD [NAME ...]    from the top folder; all studies, or those whose names begin like this
"""
import re
import subprocess
import sys
from pathlib import Path
from typing import Iterator, NamedTuple

LIST = Path("tools/answers/findings.txt")
README_STUDIES = ("three-attacks", "three-protocols", "five-defences")


class Entry(NamedTuple):
    study: str
    variation: str
    finding: str
    reply: str


def findings(synod: str, study: Path) -> Iterator[tuple[str, str]]:
    """Yields the heading of the variation and the first line of each finding."""
    done = subprocess.run([synod, "effect", str(study), "--assumptions", "-q"], capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(done.stderr)
    heading = ""
    for line in done.stdout.splitlines():
        if not line.startswith(" "):
            heading = line.partition(" (--set ")[0]
        elif not line.startswith("   "):
            yield heading, re.sub(r"^(contradicted|not supported|reversed): ", "", line.strip())


def is_admitted(reply: str) -> bool:
    """A reply that quotes an answer or the README must quote it correctly. Any other reply is a reason."""
    quotation = re.fullmatch(r'(?:answer (\d\d)|README): "(.+)"', reply)
    if quotation is None:
        return not reply.startswith(("answer", "README")) and reply != ""
    if quotation[1] is None:
        return quotation[2] in Path("README.md").read_text()
    sections = re.split(r"\n##+ ", Path("scenarios/questions/README.md").read_text())
    return any(section.startswith(quotation[1]) and quotation[2] in section for section in sections)


def faults(synod: str, study: Path, entries: list[Entry]) -> Iterator[str]:
    unused = set(entries)
    for heading, text in findings(synod, study):
        listed = {entry for entry in entries if entry.variation in heading and text.startswith(entry.finding)}
        unused -= listed
        if not listed:
            yield f"this finding is not listed: {heading} | {text}"
    for entry in entries:
        if entry in unused:
            yield f"this finding is listed, but was not found: {entry.variation} | {entry.finding}"
        if not is_admitted(entry.reply):
            yield f"this reply neither quotes its page nor gives a reason: {entry.reply}"


def main(synod: str, *names: str) -> int:
    lines = [line for line in LIST.read_text().splitlines() if line and not line.startswith("#")]
    entries = [Entry(*line.split(" | ")) for line in lines]
    studies = sorted(Path("scenarios/questions").glob("*.yaml"))
    studies += [Path("scenarios", name + ".yaml") for name in README_STUDIES]
    studies = [study for study in studies if study.stem.startswith(names or "")]
    n_faults = 0
    for study in studies:
        for fault in faults(synod, study, [entry for entry in entries if entry.study == study.stem]):
            print(f"{study.stem}: {fault}", flush=True)
            n_faults += 1
    print(f"{len(studies)} studies have {n_faults} differences from {LIST}")
    return int(n_faults > 0 or not studies)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
