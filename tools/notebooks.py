"""Runs notebooks anew and stores their outputs: notebooks.py FILE.ipynb...

Progress bars, notes and the names of temporary folders are left out, since they differ from run to run.
"""
import json
import subprocess
import sys
from pathlib import Path

for path in map(Path, sys.argv[1:]):
    subprocess.run([sys.executable, "-m", "nbconvert", "--execute", "--inplace", "--ExecutePreprocessor.timeout=-1",
                    "--ExecutePreprocessor.record_timing=False", str(path)], check=True)
    notebook = json.loads(path.read_text())
    for cell in notebook["cells"]:
        if cell["cell_type"] == "code":
            cell["outputs"] = [output for output in cell["outputs"] if output.get("name") != "stderr"]
            for output in cell["outputs"]:
                if "text" in output:
                    output["text"] = [line for line in output["text"] if not line.startswith("results: ")]
    path.write_text(json.dumps(notebook, indent=1, ensure_ascii=False) + "\n")
