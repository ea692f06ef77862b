#!/usr/bin/env python3
"""No data depend on the wording of a note, and no KPI depends on the advice.

$REWORDED is the program with another text for each note, and $WITHOUT_ADVICE has a stub for analysis/advice/."""
import importlib.util
import json
import os
import subprocess
import sys
import unittest
import warnings

if not importlib.util.find_spec("pandas"):
    print("NOT TRIED, for want of pandas")
    sys.exit(77)

JITTER = {"latency": {"kind": "lognormal", "median": "20 ms", "sigma": .3}}
SCENARIOS = [
    {"validators": 4, "stop": {"items": 10}, "workload": {"kind": "dimweight", "quorum": "n"}, "replications": 2,
     "faults": [{"kind": "crash", "nodes": [3]}, {"kind": "isolate", "nodes": [1], "from": "900 s"}],
     "sweep": {"protocol": ["none", "pbft"], "kpi.within": ["1 s", "9 s"]},
     "claims": [{"says": "Slow.", "that": "latency_mean_s > 1 s"}]},
    {"validators": 4, "stop": {"time": "6 s"}, "network": JITTER,
     "workload": {"kind": "kv", "clients": 1, "conflict": 0, "arrivals": "20 /s"},
     "faults": [{"kind": "partition", "groups": [[0, 1]], "from": "2 s"}], "replications": 2,
     "sweep": {"protocol": ["eventual", "raft", "pbft"]}},
    {"validators": 7, "protocol": "raft", "stop": {"items": 10}, "workload": {"kind": "readings", "quorum": 5},
     "attacks": [{"kind": "random", "count": 2}, {"kind": "silent", "nodes": [6]}],
     "sweep": {"scorer": ["none", "z-score"], "network.loss": [0, .1]}},
    {"validators": 4, "protocol": "raft", "workload": {"kind": "requests", "clients": 200}, "stop": {"items": 999},
     "faults": [{"kind": "crash", "nodes": [3], "from": "900 s"}],
     "sweep": {"network.latency": ["1 ms", "2 ms", "4 ms"]},
     "search": {"largest": "network.latency", "while": "latency_mean_s < 1 s"}}]


def observe():
    """Prints all that the calls of Python give."""
    import synod
    seen = []
    for scenario in SCENARIOS:
        with warnings.catch_warnings(record=True) as caught:
            warnings.simplefilter("always")
            result = synod.run(scenario)
        runs = result.runs
        seen.append({"warnings": [[each.message.code, each.message.kpis] for each in caught],
                     "notes": [[note.code, note.priority, note.kpis] for note in result.notes],
                     "texts": list(result.notes), "runs": runs.drop(columns="notes").to_csv(),
                     "claims": result.claims.to_csv() if "claims" in scenario else ""})
    print(json.dumps(seen))


def observed(variable):
    environment = {**os.environ, "SYNOD": os.environ[variable]}
    return json.loads(subprocess.check_output([sys.executable, __file__, "observe"], env=environment))


class Wording(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.usual = observed("SYNOD")

    def test_other_words_change_no_record_and_no_data(self):
        self.assertGreater(len({note[0] for usual in self.usual for note in usual["notes"]}), 7)
        for usual, other in zip(self.usual, observed("REWORDED")):
            self.assertTrue(other["texts"] and all("reworded: " in text for text in other["texts"]))
            self.assertEqual({**usual, "texts": ""}, {**other, "texts": ""})

    def test_the_kpis_need_no_advice(self):
        for usual, other in zip(self.usual, observed("WITHOUT_ADVICE")):
            self.assertEqual(usual["runs"], other["runs"])
            self.assertLess(len(other["notes"]), len(usual["notes"]))


if __name__ == "__main__":
    observe() if sys.argv[1:] == ["observe"] else unittest.main()
