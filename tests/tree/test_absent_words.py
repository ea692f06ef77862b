#!/usr/bin/env python3
"""A test that forbids a phrase in some output would pass for ever once the phrase is reworded. Its file must therefore
also have the phrase in another string, usually one that expects it in the opposite case. A test of a declared note
uses the note's code instead (`expect_not_noted` and `has_note` in C, and `Study.notes` in Python), and a test of
another sentence compares all sentences (testing/prose.h). The reason that a protocol logs has no other name than its
phrase, so a test may forbid it as long as a source in protocols/ has it.

This check knows only the usual ways to forbid a literal, and only phrases of several plain words.

    test_absent_words.py SOURCE
"""
import pathlib
import re
import sys

from test_notes import STRING

PHRASE = re.compile(r"[a-z ,:`-]*[a-z] [a-z][a-z ,:`-]*", re.I)
QUOTED = r"""'[^']*'|[^\s;|&"]+"""
GREP = rf"grep(?: -[a-df-uw-zA-Z]+)*(?P<words>(?: -e (?:{QUOTED}))+| (?:{QUOTED}))"
LITERAL = rf"(?P<words>{STRING})"
FORBIDDING = {
    ".c": [rf"! (?:[^;&\n]|>&)*?{GREP}",  # a negated pipeline
           rf'{GREP}[^;&|"\n]*",\s*1,',  # the last command finds nothing
           rf'{GREP}[^;&|"\n]*(?:;|\|\|) true",\s*0,\s*"0',
           rf"assert_null\(\s*strstr\([^\"]*{LITERAL}",
           rf"assert_silent\([^\"]*{LITERAL}",
           rf"\bNOT {LITERAL}"],
    ".py": [rf"assertNot(?:In|Regex)\(r?{LITERAL}",
            rf"assert (?:[^\n]* and )?{LITERAL} not in "],
}
UNTOLD = r'assert_int_equal\(cluster_told\([^"]*"([^"]* [^"]*)"\), 0\)'
COMMENT = {".c": r"/\*.*?\*/", ".py": r'""".*?"""|#[^\n]*'}


def phrases(words):
    """The alternatives in a literal or in the patterns of grep."""
    for quoted in [words] if words.startswith('"') else re.findall(QUOTED, words):
        yield from filter(PHRASE.fullmatch, re.split(r"\\*\|", quoted.strip("'\"")))


def unpaired(text, ending):
    """The phrases that a source forbids, and has nowhere else."""
    code = re.sub(rf"{COMMENT[ending]}|({STRING}|'(?:\\.|[^'\\\n])*')", lambda found: found[1] or "", text, flags=re.S)
    code = re.sub(r'(?<!\\)"\s*\n\s*"', "", code)  # joins the lines of a long literal
    found = [match for form in FORBIDDING[ending] for match in re.finditer(form, code)]
    rest = code
    for match in found:
        start, end = match.span("words")
        rest = rest[:start] + " " * (end - start) + rest[end:]
    return sorted({phrase for match in found for phrase in phrases(match["words"]) if phrase not in rest})


def main(root):
    example = r"""expect("! run 2>&1 | grep -e 'a b' -e c", 0, NULL); expect("run | grep -c 'd e\\|f g'", 1, "0");
        /* a b */ expect("run | grep 'h i'", 0, "f g"); assert_null(strstr(out, "j k")); f(NOT "l m", NOT "h i");"""
    assert unpaired(example, ".c") == ["a b", "d e", "j k", "l m"]
    example = 'self.assertNotIn("a b", x)  # a b\nassert y and "c d" not in x\nassert "e f" not in x\nf("e f g")'
    assert unpaired(example, ".py") == ["a b", "c d"]
    paths = [path for path in sorted((root / "tests").rglob("*")) if path.suffix in FORBIDDING]
    faults = [f"{path.relative_to(root)} forbids '{phrase}': use a code, or also expect the phrase in the opposite case"
              for path in paths if path.name != pathlib.Path(__file__).name
              for phrase in unpaired(path.read_text(encoding="utf-8"), path.suffix)]
    protocols = "".join(path.read_text(encoding="utf-8") for path in (root / "protocols").rglob("*.[ch]"))
    faults += [f"{path.relative_to(root)} forbids the reason '{reason}', which no protocol logs"
               for path in (root / "tests/protocols").glob("*.c")
               for reason in re.findall(UNTOLD, path.read_text(encoding="utf-8")) if reason not in protocols]
    sys.exit("\n".join(faults) or None)


if __name__ == "__main__":
    main(pathlib.Path(sys.argv[1]))
