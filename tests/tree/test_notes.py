#!/usr/bin/env python3
"""Each note is declared once in vocabulary/declared_notes.c, is used, and gets a phrase for each of its placeholders.

    test_notes.py SOURCE
"""
import pathlib
import re
import sys

STRING = r'"(?:\\.|[^"\\\n])*"'
TOKEN = re.compile(rf"{STRING}|'(?:\\.|[^'\\\n])*'|/\*.*?\*/|\w+|\S", re.S)
CODES_MAX = 115  # users stop reading notes if there are too many kinds
FOLDERS = "analysis attacks base cli lab protocols results scenarios sim studies workloads".split()
# These functions take a sentence without a declaration, which only modules and programs may give. The workload
# `vector` is also installed as the example of a module.
UNDECLARED = {"outside_note": {"workloads/environment_api.c", "workloads/apps/vector.c"},
              "outside_remark": {"workloads/environment_api.c", "lab/program_answer_store.c", "lab/run.c"}}


def calls(text, names):
    """The name and the arguments of each call, as lists of tokens."""
    tokens = [token for token in TOKEN.findall(text) if not token.startswith("/*")]
    for at, name in enumerate(tokens):
        if name not in names or tokens[at + 1] != "(" or tokens[at - 1] == "define":
            continue
        arguments, depth = [[]], 0
        for token in tokens[at + 2:]:
            depth += (token == "(") - (token == ")")
            if depth < 0:
                break
            if token == "," and depth == 0:
                arguments.append([])
            else:
                arguments[-1].append(token)
        yield name, arguments


def joined(tokens):
    return "".join(token[1:-1] for token in tokens if token.startswith('"'))


def faults(table, sources):
    declared = {}
    for _, (code, _, kpis, text, *variant) in calls(table, ["ON_RUN", "ON_SWEEP"]):
        if code == ["code_"]:
            continue  # the definition of one macro by the other
        placeholders = re.findall(r"\{(\w*)\}", joined(text))
        if joined(code) in declared:
            yield f"{joined(code)} is declared twice"
        if variant and not set(joined(variant[0]).split()) <= set(placeholders):
            yield f"a variant of {joined(code)} is no placeholder"
        declared[joined(code)] = ("NOTE_ON" if kpis == ["NULL"] else "NOTE", len(placeholders))
    used = {"remark"}
    for path, text in sources.items():
        for name, arguments in calls(text, ["NOTE", "NOTE_ON", *UNDECLARED]):
            if name in UNDECLARED:
                if path not in UNDECLARED[name]:
                    yield f"{path} calls {name}: declare the note, and call outside_add_note"
                continue
            code, *phrases = arguments[name == "NOTE_ON":]
            used.add(joined(code))
            if declared.get(joined(code)) != (name, len(phrases)):
                yield f"{path}: {name} with {len(phrases)} phrases fits no declaration of {joined(code)}"
    yield from (f"{code} is never used" for code in declared if code not in used)


def main(root):
    table = 'ON_RUN("a", LOW, "", "{x}" " {y: z}"), ON_RUN("b", LOW, NULL, "", .variant = "x"),'
    table += 'ON_RUN("a", LOW, "", "{x}")'
    example = 'f(NOTE("a", g(1, ",")), NOTE("a"), NOTE("c")); outside_remark(o, "d");'
    assert len(list(faults(table, {"e.c": example}))) == 6
    paths = [path for folder in FOLDERS for path in (root / folder).rglob("*.c")]
    sources = {str(path.relative_to(root)): path.read_text() for path in paths}
    users = {path: text for path, text in sources.items() if re.search("NOTE|outside_(note|remark)", text)}
    found = list(faults(sources["base/vocabulary/declared_notes.c"], users))
    n_codes = len(re.findall(r'\bON_(?:RUN|SWEEP)\("', sources["base/vocabulary/declared_notes.c"]))
    if n_codes > CODES_MAX:
        found.append(f"there are {n_codes} codes of notes, but at most {CODES_MAX} are allowed")
    sys.exit("\n".join(found) or None)


if __name__ == "__main__":
    main(pathlib.Path(sys.argv[1]))
