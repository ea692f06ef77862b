#!/usr/bin/env python3
"""`synod new --data` finds the sources of benchmarks and of long tables, or asks for the option that names them."""
import csv
import os
import random
import subprocess
from pathlib import Path

from common import Case, main, synod

MODELS = ["lynx", "orca_7b", "wren"]
N_ROWS = 30


def call(*words):
    return subprocess.run([os.environ["SYNOD"], *words], capture_output=True, text=True)


def new(rows, *options):
    with Path("t.csv").open("w", newline="") as file:
        writer = csv.DictWriter(file, rows[0])
        writer.writeheader()
        writer.writerows(rows)
    return call("new", "s.yaml", "--force", "--data", "t.csv", *options)


def benchmark(classes, fields, heading="{model}_{field}"):
    """Model i is wrong in every third row, from row i on, so the majority is always right."""
    rng, rows = random.Random(1), []
    for row in range(N_ROWS):
        key = rng.choice(classes)
        rows.append({"id": row, "topic": rng.choice(["law", "art", "maths"]), "key": key})
        for i, model in enumerate(MODELS):
            answer = rng.choice([other for other in classes if other != key]) if row % 3 == i else key
            cells = {"answer": answer, "correct": answer == key, "score": int(answer == key),
                     "verdict": "pass" if answer == key else "miss", "latency": round(rng.uniform(0.5, 3), 2),
                     "reason": rng.choice(["I recall it.", "It is a guess."])}
            rows[-1].update({heading.format(model=model, field=field): cells[field] for field in fields})
    return rows


def long_table(**columns):
    """Each column is a function of the minute and the sensor."""
    return [{name: cell(minute, sensor) for name, cell in columns.items()}
            for minute in range(12) for sensor in range(4)]


def clock(minute, sensor):
    return f"2025-03-01 08:{minute:02}:00"


def probe(minute, sensor):
    return f"p{sensor}"


def level(minute, sensor):
    return 40 + minute / 4 + (minute * 7 + sensor * 3) % 5 / 10


class Layouts(Case):
    def study(self, rows, *options):
        """The sources of the written study, and its run without attackers."""
        done = new(rows, *options)
        self.assertEqual(done.returncode, 0, done.stderr)
        done = call("run", "s.yaml", "-j", "1", "-o", "s.h5", "--force", "--set", "replications=1",
                    "--set", "record=[readings]")
        self.assertEqual(done.returncode, 0, done.stderr)
        result = synod.open("s.h5")
        return list(result["sources"].query("run == 0")["source"]), result.runs.iloc[0]

    def assert_asks(self, option, rows, *options):
        done = new(rows, *options)
        self.assertNotEqual(done.returncode, 0, done.stdout)
        self.assertIn(option, done.stderr)

    def test_columns_without_a_true_class_do_not_vote(self):
        for fields, heading in ((["answer", "correct", "latency"], "{model}_{field}"),
                                (["verdict", "answer", "reason"], "{field}.{model}"),
                                (["answer", "score"], "{model} {field}")):
            rows = benchmark(["north", "east", "south"], fields, heading)
            sources, run = self.study(rows, "--truth", "key")
            self.assertEqual(sources, [heading.format(model=model, field="answer") for model in MODELS])
            self.assertEqual(run["accuracy"], 1)

    def test_a_benchmark_without_a_named_truth_is_ambiguous(self):
        self.assert_asks("--truth", benchmark(list("WXYZ"), ["answer", "latency"]))
        self.assert_asks("--truth", benchmark(list("WXYZ"), ["answer", "score"], "{field}_{model}"))
        self.assert_asks("--sources", benchmark(list("WXYZ"), ["answer", "verdict"]))

    def test_grades_and_durations_that_look_like_answers_are_ambiguous(self):
        for rows in (benchmark([True, False], ["answer", "correct"]),
                     benchmark([0, 1, 2, 3], ["answer", "latency"], "{field}_{model}"),
                     benchmark([0, 1, 2], ["answer", "score"])):
            self.assert_asks("--sources", rows, "--truth", "key")
            answers = [name for name in rows[0] if "answer" in name]
            self.assertEqual(self.study(rows, "--truth", "key", "--sources", ",".join(answers))[0], answers)

    def test_a_capital_separates_the_parts_of_a_heading_too(self):
        for heading in (lambda model, field: field + model.title(), lambda model, field: model.upper() + field.title()):
            rows = benchmark([0, 1, 2], ["answer", "score"], "{model}/{field}")
            rows = [{heading(*name.split("/")) if "/" in name else name: row[name] for name in row} for row in rows]
            self.assert_asks("--sources", rows, "--truth", "key")

    def test_a_grid_of_sources_of_one_quantity_is_not(self):
        for names in (["roof_east", "roof_west", "yard_east", "yard_west"],
                      ["roofEast", "roofWest", "yardEast", "yardWest"]):
            rows = [{name: level(minute, i) for i, name in enumerate(names)} for minute in range(40)]
            self.assertEqual(self.study(rows)[0], names)

    def test_a_study_of_votes_runs_without_shared_reports(self):
        rows = benchmark(["yes", "no", "maybe"], ["answer"])
        for option in "protocol=exchange", "protocol={kind: exchange, rounds: 2}":
            self.assertEqual(self.study(rows, "--truth", "key", "--set", option)[1]["accuracy"], 1)

    def test_the_only_remaining_column_of_a_long_table_has_the_reports(self):
        for rows in (long_table(time=clock, device=probe, pressure=level, fault=lambda m, s: int(m == 5 and s == 1)),
                     long_table(station=probe, altitude=lambda m, s: 100.5 * s, town=lambda m, s: "ab"[s % 2],
                                date=clock, ozone=level, reference=lambda m, s: 40 + m / 4),
                     long_table(task=lambda m, s: m, worker=probe,
                                mood=lambda m, s: ["sad", "glad"][(m + s // 3) % 2])):
            sources, run = self.study(rows)
            self.assertEqual((sources, run["items"]), (["p0", "p1", "p2", "p3"], 12))

    def test_a_long_table_with_two_quantities_is_ambiguous(self):
        for other in (lambda m, s: level(m, s) - 0.5), (lambda m, s: ["sad", "glad"][m % 2]):
            rows = long_table(time=clock, device=probe, air=level, other=other)
            self.assert_asks("--value", rows)
            self.assertEqual(len(self.study(rows, "--value", "air")[0]), 4)

    def test_headings_with_characters_that_need_escapes(self):
        for odd in "Tom\u0092s", "\u0085x\u009f", 'the "new" one', "a\\u0041", "del\x7f":
            names = ["plain", odd, "third"]
            rows = [{name: level(minute, i) for i, name in enumerate(names)} for minute in range(20)]
            self.assertEqual(self.study(rows)[0], names)
            rows = long_table(time=clock, sensor=probe, **{odd: level}, **{f"{odd}_sd": lambda m, s: 0.1 + m / 100})
            self.assertEqual(len(self.study(rows)[0]), 4)
            self.assertIn("  sd:", Path("s.yaml").read_text())

    def test_labelled_faults_without_a_reading_are_counted(self):
        def gappy(minute, sensor):
            return "" if sensor == 2 and minute > 6 else level(minute, sensor) + 9 * (minute == 3 and sensor == 0)

        def state(minute, sensor):
            return "dropout" if sensor == 2 and minute > 7 else "spike" if minute == 3 and sensor == 0 else "ok"

        long = long_table(time=clock, sensor=probe, value=gappy, state=state)
        flags = long_table(time=clock, sensor=probe, value=lambda m, s: gappy(m, s) or -999,
                           state=lambda m, s: int(state(m, s) != "ok"))
        wide = [{**{probe(m, s): gappy(m, s) for s in range(4)}, **{f"p{s}_state": state(m, s) for s in range(4)}}
                for m in range(12)]
        for rows, options in (long, ["state"]), (flags, ["state", "--missing=-999"]), \
                (wide, ["p0_state,p1_state,p2_state,p3_state"]):
            for done in new(rows, "--fault-labels", *options), call("run", "s.yaml", "-j", "1"):
                self.assertIn("4 labelled faults have no reading", done.stderr)


if __name__ == "__main__":
    main()
