"""Runs notebooks anew and stores their outputs: notebooks.py [--check] FILE.ipynb...

With --check, it stores nothing, and fails if a cell prints other numbers than its stored output has. An error in a
cell always fails. Progress bars, notes and the names of temporary folders are left out, since they differ from run to
run.
"""
import copy
import re
import sys
from pathlib import Path
from typing import Any

import nbformat
from nbclient.client import execute

FILES: Any = nbformat  # whose functions have no annotations


def executed(stored: Any, folder: Path) -> Any:
    notebook = execute(copy.deepcopy(stored), cwd=str(folder), timeout=600, record_timing=False, coalesce_streams=True)
    for cell in notebook.cells:
        if cell.cell_type == "code":
            cell.outputs = [output for output in cell.outputs if output.get("name") != "stderr" and
                            output.get("data") != {"text/plain": ""}]
            for output in cell.outputs:
                if "text" in output:
                    output.text = re.sub(r"\nresults: .*\n\n*", "", output.text)
    return notebook


def printed(cell: Any) -> str:
    return "\n".join(output.get("text") or output.data["text/plain"] for output in cell.get("outputs", []))


def numbers(cell: Any) -> list[str]:
    return re.findall(r"-?\d+(?:\.\d+)?(?:e[-+]?\d+)?|\b(?:nan|NaN|inf)\b", printed(cell))


def main(arguments: list[str]) -> int:
    n_changed = 0
    for path in [Path(argument) for argument in arguments if argument != "--check"]:
        stored = FILES.read(path, 4)
        notebook = executed(stored, path.parent)
        if "--check" not in arguments:
            FILES.write(notebook, path)
            continue
        for old, new in zip(stored.cells, notebook.cells):
            if numbers(old) != numbers(new):
                n_changed += 1
                print(f"{path} has stored\n{printed(old)}\nbut the cell prints\n{printed(new)}\n"
                      "Run `./dev notebooks`, and read whether the notebook's sentences still hold.")
    return int(n_changed > 0)


sys.exit(main(sys.argv[1:]))
