#!/usr/bin/env python3
"""Runs the manual's examples and a user's own code in real notebooks: `./dev torch`."""
import re
from pathlib import Path

from common import DOCS, Case, main

import nbformat
from nbclient.client import execute

CELLS = ["import numpy, synod\nshift = 1",
         "class Mine:\n    def __call__(self, x):\n        print('called')\n        return numpy.mean(x) + shift",
         "synod.run({'validators': 4, 'protocol': 'pbft', 'workload': 'readings', 'stop': {'items': 2}},"
         " aggregator=Mine(), output='r.h5');"]


def outputs(cells):
    notebook = nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell(cell) for cell in cells])
    return "".join(output.get("text", "") for cell in execute(notebook, timeout=600).cells for output in cell.outputs)


class Kernels(Case):
    def test_the_examples_of_the_manual_leave_no_progress_lines(self):
        for page in "guide/python.md", "topics/python-rules.md", "topics/python-models.md", "topics/pytorch.md":
            with self.subTest(page):
                cells = re.findall(r"^```python\n(.*?)^```", (DOCS / page).read_text(), re.MULTILINE | re.DOTALL)
                self.assertNotIn("\r", outputs(cells))

    def test_a_new_kernel_continues_only_unchanged_code(self):
        self.assertIn("called\ncalled\n", outputs(CELLS))
        self.assertIn("numpy.mean(x) + shift", next(Path("r-inputs").glob("*.source.txt")).read_text())
        self.assertIn("called\ncalled\n", outputs(["other = 2", *CELLS]))
        self.assertRaisesRegex(Exception, "force=True", outputs, [*CELLS[:2], "shift = 2", CELLS[2]])


main()
