#!/usr/bin/env python3
"""Each public name has a numpydoc docstring that describes all its parameters, and the examples in them are right."""
import dataclasses
import doctest
import functools
import inspect
import re

import synod
from common import DOCS, Case, main

WITH_EXAMPLES = {"run", "open", "call", "explore", "trace", "calibrate", "diff", "verify", "study", "rule", "aggregate",
                 "predictor", "Result.table", "Result.stats", "Result.plot", "Result.check_claims"}


def public():
    """The functions, classes, methods and properties of the package, by their names."""
    found = {name: getattr(synod, name) for name in synod.__all__ if callable(getattr(synod, name))}
    for owner in filter(inspect.isclass, list(found.values())):
        for name, member in vars(owner).items():
            is_code = inspect.isfunction(member) or isinstance(member, (property, functools.cached_property))
            if is_code and not name.startswith("_"):
                found[f"{owner.__name__}.{name}"] = member
    return found


def described(member, heading):
    """The names that have a description in one section of a docstring."""
    section = re.search(rf"^{heading}\n-+\n(.*?)(?=^\w+\n-+\n|\Z)", inspect.getdoc(member), re.MULTILINE | re.DOTALL)
    entries = re.findall(r"^([*\w, ]+?)(?: : .+)?\n    \S", section[1] if section else "", re.MULTILINE)
    return [name.lstrip("*") for entry in entries if not entry.startswith(" ") for name in entry.split(", ")]


class Docstrings(Case):
    def test_each_docstring_begins_with_a_sentence_on_one_line(self):
        for name, member in public().items():
            with self.subTest(name):
                self.assertRegex(inspect.cleandoc(member.__doc__ or ""), r"\A[A-Z].*\.(\n\n|\Z)")

    def test_all_parameters_and_results_are_described(self):
        functions = {name: member for name, member in public().items() if inspect.isfunction(member)}
        self.assertLessEqual(WITH_EXAMPLES, set(functions))
        for name, function in functions.items():
            with self.subTest(name):
                signature = inspect.signature(function)
                self.assertEqual(described(function, "Parameters"),
                                 [parameter for parameter in signature.parameters if parameter != "self"])
                self.assertEqual("\nReturns\n" in inspect.getdoc(function), signature.return_annotation != "None")

    def test_all_fields_are_described(self):
        for owner in filter(dataclasses.is_dataclass, public().values()):
            self.assertEqual(described(owner, "Attributes"), [field.name for field in dataclasses.fields(owner)])

    def test_the_site_lists_each_public_name_and_begins_with_run(self):
        page = (DOCS.parent / "tools/site/package.rst").read_text()
        listed = re.findall(r"^(?:\.\. (?:auto\w+|data):: | {10})(\w+)", page, re.MULTILINE)
        self.assertEqual(listed[0], "run")
        self.assertCountEqual(listed, synod.__all__)

    def test_the_examples_print_what_they_show(self):
        for name, member in public().items():
            with self.subTest(name):
                test = doctest.DocTestParser().get_doctest(inspect.getdoc(member), {"synod": synod}, name, None, 0)
                report = []
                outcome = doctest.DocTestRunner(verbose=False).run(test, out=report.append)
                self.assertEqual(outcome.failed, 0, "".join(report))
                if name in WITH_EXAMPLES:
                    self.assertGreater(outcome.attempted, 0)


main()
