#!/usr/bin/env python3
"""Tests tools/benchmarks.py with a made-up table: test_benchmarks.py SOURCE PROGRAM."""
import pathlib
import subprocess
import sys
import tempfile

SOURCE, PROGRAM = map(pathlib.Path, sys.argv[1:3])
HEADING = "system,nodes,faulty,offered_tx_s,end_to_end_tx_s,end_to_end_latency_ms,consensus_latency_ms\n"
# A request takes one delay to the leader, and three more until its commit.
SCENARIO = "validators: 7\nprotocol: pbft\nnetwork: {latency: 100 ms}\n" \
           "workload: {kind: requests, arrivals: {kind: regular, rate: 1 /s}}\n"


def compare(folder, rows, status):
    (folder / "table.csv").write_text(HEADING + rows)
    done = subprocess.run([SOURCE / "tools/benchmarks.py", folder / "table.csv", "--program", PROGRAM.resolve(),
                           "--requests", "1", "-o", folder / "out"], capture_output=True, text=True)
    assert done.returncode == status, done
    return " ".join((done.stdout + done.stderr).split())


def expect(text, *parts):
    for part in parts:
        assert part in text, (part, text)


with tempfile.TemporaryDirectory() as name:
    here = pathlib.Path(name)
    (here / "it's `own`.yaml").write_text(SCENARIO)
    own = "it's `own`"
    expect(compare(here, f"{own},4,0,1,1,500,300\n{own},4,0,2,1.6,800,\n{own},4,2,1,1,500,300\n", 0),
           "1* 0.50 0.40 -20 % 0.30 0.30", "2 0.80 0.40 -50 % - 0.30 -",
           "0.50 - none",  # two of four are down: the row counts, with an infinite error
           "n = 4 2 2 +25 %", "all 3 50 % / none 2 none / none 1 of 2")
    expect((here / "out/benchmark-curves.svg").read_text(), "`own`", "n = 4, 2 down")
    expect(compare(here, f"{own},four,0,1,1,500,300\n", 2), "table.csv:2: `nodes` must be a whole number")
    expect(compare(here, "other,4,0,1,1,500,300\n", 2), "there is no scenario `other`")
