#!/usr/bin/env python3
"""The schema accepts every shipped scenario and refuses misspelt keys: test_schema.py SOURCE PROGRAM."""
import json
import subprocess
import sys
import tempfile
from pathlib import Path

try:
    import jsonschema
    import yaml
except ImportError:
    print("NOT TRIED, for want of jsonschema or PyYAML")
    sys.exit(77)

SOURCE, PROGRAM = Path(sys.argv[1]), Path(sys.argv[2]).resolve()
MISSPELT = [
    "validatrs: 4",
    "stop: {item: 5}",
    "protocol: pbtf",
    "protocol: {kind: raft, heartbeet: 1 s}",
    "network: {latncy: 5 ms}",
    "network: {latency: {kind: lognormal, sigam: 1}}",
    "network: {latency: {kind: regions, jitter: {kind: normal, man: 1 ms}}}",
    "network: {unicast: drect}",
    "workload: {kind: requests, arrivals: {kind: poisson, rat: 1 /s}}",
    "attacks: [{kind: targeted, count: 1, ofset: 2}]",
    "attacks: [{kind: choose, among: [{kind: alie, zz: 1}]}]",
    "aggregator: {falty: 1}",
    "rewards: {kind: tiered, plan: {pols: [1]}}",
    "replications: {until: {kpi: mae, halfwith: 0.1}}",
]

with tempfile.TemporaryDirectory() as folder:
    subprocess.run([PROGRAM, "new", "mine"], cwd=folder, check=True, capture_output=True)
    written = Path(folder, "mine.yaml").read_text()
    text = Path(folder, written.split("# yaml-language-server: $schema=")[1].strip()).read_text()
assert text == subprocess.run([PROGRAM, "list", "--schema"], check=True, capture_output=True, text=True).stdout
schema = json.loads(text)
jsonschema.Draft7Validator.check_schema(schema)
validator = jsonschema.Draft7Validator(schema)
shipped = {str(path): path.read_text() for path in sorted(SOURCE.glob("scenarios/**/*.yaml"))}
assert len(shipped) > 80
faults = [f"{name}: {error.json_path}: {error.message[:200]}" for name, text in {**shipped, "new": written}.items()
          for error in validator.iter_errors(yaml.safe_load(text))]
faults += [f"the schema accepts {text}" for text in MISSPELT if validator.is_valid(yaml.safe_load(text))]
print("\n".join(faults))
print("[  FAILED  ] 1 test(s), listed below:" if faults else "[  PASSED  ] 1 test(s).")
sys.exit(bool(faults))
