#!/usr/bin/env python3
"""Text files are UTF-8. The expected lines, classes and widths come from Python's codecs and `unicodedata`."""
import gzip
import os
import random
import re
import subprocess
import unicodedata
from pathlib import Path

from common import Case, main, readings, synod

SCENARIO = "validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 3}\n"
LETTERS = "abcksłóźżñßäöσςάαжйяաბǆſﬁệ"
LABELS = ["東京", "とうきょうと", "서울", "Zu\u0308rich", "Łódź", "ＡＢ", "Ulm"]


def call(*words, given=b""):
    done = subprocess.run([os.environ["SYNOD"], *words], input=given, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          env={**os.environ, "COLUMNS": "200"})
    return done.returncode, done.stdout.decode()


def columns(text):
    return sum(0 if unicodedata.combining(c) else 2 if unicodedata.east_asian_width(c) in "WF" else 1 for c in text)


def folded(text):
    return unicodedata.normalize("NFC", unicodedata.normalize("NFD", text).casefold())


class Encodings(Case):
    def refuses(self, line, remedy, *words, given=b""):
        status, said = call(*words, given=given)
        self.assertNotEqual(status, 0, said)
        self.assertRegex(said, f"is not UTF-8 text, since line {line} has .*: save it as UTF-8.*{remedy}")

    def test_each_kind_of_file_is_refused_with_its_line_and_remedy(self):
        Path("good.yaml").write_text(SCENARIO)
        self.assertEqual(call("run", "good.yaml", "-o", "good.h5")[0], 0)
        for encoding, line in ("cp1250", 3), ("utf-16", 1), ("utf-16-be", 1):
            table = "town,delay\nUlm,1\nŁódź,2\n".encode(encoding)
            Path("t.csv").write_bytes(table)
            Path("t.csv.gz").write_bytes(gzip.compress(table))
            for words in ("stats", "t.csv", "--kpi=delay", "--by=town"), ("eval", "mean", "t.csv.gz"), \
                    ("calibrate", "t.csv"), ("eval", "mean", "-"), ("new", "study", "--data=t.csv"), \
                    ("check", "good.yaml", "--set=network.topology={kind: edges, file: t.csv}"):
                with self.subTest(encoding=encoding, words=words):
                    self.refuses(line, "Excel", *words, given=table)
            text = "\n\n# Łódź\n".encode(encoding)
            for name in "t.yaml", "t.lua", "t.txt":
                Path(name).write_bytes(text)
            for words in ("check", "t.yaml"), ("check", "-"), ("check", "good.yaml", "--set=protocol=t.lua"), \
                    ("show", "good.h5", "--latex", "--names=t.txt"), ("show", "good.h5", "--claims-from=t.yaml"):
                with self.subTest(encoding=encoding, words=words):
                    self.refuses(line, "editor", *words, given=text)

    def test_a_table_is_refused_at_the_line_where_python_fails_to_decode_it(self):
        draw = random.Random(1)
        pieces = [b"\xc0\x80", b"\xed\xa0\x80", b"\xf4\x90\x80\x80", b"\xe6\x9d", b"\xb5", b"\xc3"]
        for _ in range(40):
            rows = [b"town,y", *(f"{draw.choice(LABELS)}{'x' * draw.randrange(20)},{i}".encode() for i in range(8))]
            end = draw.choice([b"\n", b"\r\n", b"\r"])
            rows[draw.randrange(1, len(rows))] += draw.choice(pieces)
            content = end.join(rows)
            with self.assertRaises(UnicodeDecodeError) as raised:
                content.decode()
            self.refuses(content[:raised.exception.start].count(end) + 1, "", "eval", "mean", "-", given=content)

    def test_python_passes_the_refusal_on(self):
        Path("t.csv").write_bytes("truth,a\nKöln,Köln\n".encode("latin-1"))
        with self.assertRaisesRegex(synod.Error, "line 2 .*CSV UTF-8"):
            synod.run(readings("t.csv"))


class LetterCase(Case):
    def test_labels_are_one_class_if_their_case_foldings_are_equal(self):
        draw = random.Random(2)

        def spelled(word):
            mixed = "".join(draw.choice([c, c.upper()]) for c in word)
            return unicodedata.normalize(draw.choice(["NFC", "NFD"]), mixed)

        for _ in range(10):
            words = ["".join(draw.choices(LETTERS, k=4)) for _ in range(6)]
            rows = [(spelled(word), spelled(draw.choice([word, draw.choice(words)]))) for word in words * 4]
            Path("t.csv").write_text("truth,a\n" + "".join(f"{x},{y}\n" for x, y in rows), encoding="utf-8")
            expected = sum(folded(x) == folded(y) for x, y in rows) / len(rows)
            self.assertAlmostEqual(synod.run(readings("t.csv", sources=["a"])).runs.accuracy[0], expected, msg=rows)

    def test_headings_and_missing_values_match_in_any_case(self):
        Path("t.csv").write_text("truth,ŁÓDŹ,other\n1,2,9\n1,NIEZNANĄ,9\n1,2,9\n", encoding="utf-8")
        runs = synod.run(readings("t.csv", sources=["łódź"], missing=["nieznaną"])).runs
        self.assertEqual(runs.mae[0], 1)

    def test_a_cell_is_missing_if_its_case_folding_is_that_of_a_listed_word(self):
        pairs = [("Straße", "STRASSE"), ("οδός", "ΟΔΌΣ"), ("e\u0323\u0302", "Ệ"), ("e\u0302\u0323", "e\u0323\u0302"),
                 ("\u212am", "km"), ("한", "\u1112\u1161\u11ab"), ("한", "하"), ("żaba", "zaba"), ("不明", "不在")]
        for word, cell in pairs:
            Path("t.csv").write_text(f"truth,a\nup,up\ndown,down\nup,{cell}\n", encoding="utf-8")
            runs = synod.run(readings("t.csv", sources=["a"], missing=[word])).runs
            self.assertEqual(runs.decided[0], 2 if folded(word) == folded(cell) else 3, (word, cell))


class Widths(Case):
    def assert_lined_up(self, said, mark):
        """The first match of `mark` ends in the same column in all lines that have a label."""
        found = [re.search(mark, line) for line in said.splitlines() if any(label in line for label in LABELS)]
        ends = [columns(one.string[:one.end()]) for one in found if one]
        self.assertGreaterEqual(len(ends), len(LABELS), said)
        self.assertEqual(len(set(ends)), 1, said)

    def test_tables_line_up(self):
        sweep = f"zip: {{case: [{', '.join(LABELS)}], validators: {list(range(4, 4 + len(LABELS)))}}}"
        Path("s.yaml").write_text(f"{SCENARIO}sweep:\n  {sweep}", encoding="utf-8")
        said = call("run", "s.yaml", "-o", "s.h5")[1]
        self.assert_lined_up(said.partition("\n\n")[0], r"[^\d ] +\d+")
        self.assert_lined_up(call("show", "s.h5")[1], r"[^\d ] +\d")
        Path("t.csv").write_text("g,y\n" + "".join(f"{label},{i}.5\n" for label in LABELS for i in range(3)), "utf-8")
        self.assert_lined_up(call("stats", "t.csv", "--kpi=y", "--by=g")[1], r"^\S+ +3\b")

    def test_the_account_of_a_table_lines_up(self):
        rows = [["truth", *LABELS], *([f"{i}.5"] * (1 + len(LABELS)) for i in range(3))]
        Path("t.csv").write_text("\n".join(map(",".join, rows)), encoding="utf-8")
        Path("s.yaml").write_text("protocol: none\nworkload: {kind: readings, data: t.csv}\n")
        self.assert_lined_up(call("check", "s.yaml")[1], r"^# +\S+ +source")

    def test_a_caret_stands_under_its_character(self):
        for label in LABELS:
            text = f"{{title: {label}, validators: 4, protocol: pbft, workload: requests, network: {{loss: 7}}}}"
            line, caret = call("check", "-", given=text.encode())[1].splitlines()[1:3]
            self.assertEqual(columns(line[:line.index("7")]), caret.index("^"), label)


class Selections(Case):
    def test_where_selects_a_swept_dict_whatever_its_texts_contain(self):
        files = ["Zürich.csv", "a, b.csv", "a: #b.csv", 'it\'s "x".csv', "plain.csv"]
        for i, name in enumerate(files):
            Path(name).write_text(f"delay (ms)\n{i + 1}\n")
        values = [{"kind": "empirical", "file": name} for name in files]
        result = synod.run(SCENARIO, sweep={"network.latency": values, "validators": [4, 7]}, replications=2)
        for i, value in enumerate(values):
            for given in value, dict(reversed(value.items())):
                means = result.stats("latency_mean_s", by="validators", where={"network.latency": given}).groups["mean"]
                self.assertAlmostEqual(means.iloc[0], 5 * (i + 1) / 1000, msg=given)  # PBFT takes five message delays


main()
