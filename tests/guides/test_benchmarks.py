#!/usr/bin/env python3
"""Tests tools/benchmarks.py with a made-up table: test_benchmarks.py SOURCE PROGRAM."""
import json
import pathlib
import subprocess
import sys
import tempfile

SOURCE, PROGRAM = map(pathlib.Path, sys.argv[1:3])
TABLE = """system,nodes,faulty,workers,offered_tx_s,tx_bytes,end_to_end_tx_s,end_to_end_latency_ms
narwhal-hotstuff,4,0,1,20000,512,40000,1000
narwhal-hotstuff,4,0,1,30000,512,60000,100000
"""

with tempfile.TemporaryDirectory() as name:
    here = pathlib.Path(name)
    (here / "table.csv").write_text(TABLE)
    text = subprocess.run([SOURCE / "tools/benchmarks.py", here / "table.csv", "--program", PROGRAM.resolve(),
                           "--bundle", "100", "-o", here], stdout=subprocess.PIPE, text=True, check=True).stdout
    # The cluster carries its load, which is half of the made-up throughput. Only the first row is light.
    errors = [row["error"] for row in json.loads((here / "narwhal-hotstuff.json").read_text())["rows"]]
    assert abs(errors[1] + .5) < .05 and abs(errors[3] + .5) < .05, errors
    assert f"| narwhal-hotstuff | 1 | {100 * abs(errors[0]):.0f} %," in text, text
