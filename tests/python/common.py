"""What the tests of the Python package share."""
import importlib.util
import os
import sys
import tempfile
import unittest
import warnings
from pathlib import Path

import synod

if not all(map(importlib.util.find_spec, ["pandas", "cloudpickle", "sklearn", "matplotlib"])):
    print("NOT TRIED, for want of pandas, cloudpickle, scikit-learn or matplotlib")
    sys.exit(77)

DOCS = Path(os.environ["SOURCE"], "docs")
STUDIES = Path(os.environ["SOURCE"], "examples", "studies")
SMALL = {"validators": 4, "protocol": "pbft", "workload": "requests", "stop": {"items": 5}}


class Notes(str):
    """The texts of caught warnings on one line. The attribute `each` has the warnings themselves."""

    def __new__(cls, caught):
        notes = super().__new__(cls, " ".join(" ".join(str(one.message).split()) for one in caught))
        notes.each = [one.message for one in caught]
        return notes


class Case(unittest.TestCase):
    def setUp(self):
        warnings.simplefilter("ignore", synod.Note)
        folder = tempfile.TemporaryDirectory(prefix="synod-test-")
        self.addCleanup(folder.cleanup)
        os.chdir(folder.name)

    def assert_no_note(self, notes, besides=()):
        """Most of the package's notes have no code, and a test that forbade some words would miss a reworded note.
        `besides` has the codes or some words of the notes that are allowed."""
        self.assertEqual([note for note in getattr(notes, "each", notes) if not any(
            allowed == getattr(note, "code", "") or allowed in str(note) for allowed in besides)], [])

    def assert_only_note(self, words, notes, is_noted, besides=()):
        """The notes have these words if `is_noted`, and otherwise there are none."""
        if is_noted:
            self.assertIn(words, str(notes))
        else:
            self.assert_no_note(notes, besides)


def readings(data, predictor=None, **keys):
    """A scenario in which one validator learns, or in which each source has a validator."""
    more = {} if predictor is None else {"validators": 1, "predictor": predictor}
    return {"protocol": "none", "workload": {"kind": "readings", "data": data, **keys}, **more}


class Result(unittest.TextTestResult):
    """Marks the beginning and the failure of each test as cmocka does, for tests/without_lua.py."""

    def startTest(self, test):
        print(f"[ RUN      ] {test.id()}", flush=True)
        self.n_before = len(self.failures + self.errors)
        super().startTest(test)

    def stopTest(self, test):
        super().stopTest(test)
        for _ in range(self.n_before, len(self.failures + self.errors)):  # each subtest counts
            print(f"[  FAILED  ] {test.id()}", flush=True)


def main():
    unittest.TextTestRunner.resultclass = Result
    outcome = unittest.main(exit=False, verbosity=0).result
    for test, _ in outcome.skipped:
        print(f"[  SKIPPED ] {test.id()}")
    print(f"[  PASSED  ] {outcome.testsRun - len(outcome.failures + outcome.errors + outcome.skipped)} test(s).")
    if not outcome.wasSuccessful():
        print(f"[  FAILED  ] {len(outcome.failures + outcome.errors)} test(s), listed below:")
    sys.exit(not outcome.wasSuccessful())
