/* The program as its users meet it: commands, options, errors, exit statuses. */
#include "printed_notes.h"

static const char small[] = "validators: 4\n"
							"protocol: pbft\n"
							"stop: {items: 20}\n"
							"network: {latency: {kind: normal, mean: 10 ms, sd: 2 ms}}\n"
							"workload: requests\n"
							"replications: 4\n"
							"sweep: {protocol: [none, raft, pbft]}\n";

TEST(helps_with_an_example)
{
	expect("$SYNOD --help", 0, "usage: synod COMMAND");
	expect("$SYNOD --help | awk '/^  [a-z]/ { print $1 }' | xargs", 0, "new run plot stats report list check");
	expect("$SYNOD run --help | grep -oE '^(example|  --shard|  --kpi)' | xargs", 0, "--kpi example --shard");
	expect("n=0; for c in $($SYNOD --help | sed -n 's/^  \\([a-z]*\\)  *[a-z].*/\\1/p'); do "
		   "$SYNOD $c --help | grep -A 1 '^examples*:$' | grep -q \"^  synod $c \" || { echo $c has none; exit 1; }; "
		   "n=$((n + 1)); done; test $n -ge 10",
		0, NULL);
	expect("$SYNOD --version", 0, "synod ");
	expect("$SYNOD help run", 0, "usage: synod run SCENARIO");
	expect("$SYNOD help rnu", 2, "did you mean 'run'?");
}

/* The first commands work in an empty folder, and a second time. */
TEST(welcomes_new_users)
{
	expect("$SYNOD", 2, "usage: synod COMMAND");
	for (int i = 0; i < 2; i++) {
		expect("mkdir -p empty && cd empty && $SYNOD 2>&1 | sed -n 's/^  \\([^ ].*[^ ]\\)   *.*/\\1/p' >steps; "
			   "grep -c . steps && sh -e steps",
			0, "3\n");
	}
	expect("cd empty && $SYNOD check scenario -q", 0, NULL);
}

TEST(names_the_nearest)
{
	expect("$SYNOD rnu x", 2, "did you mean 'run'?");
	expect("$SYNOD run --rezume x", 2, "did you mean '--resume'?");
	expect("$SYNOD list protocls", 2, "did you mean 'protocols'?");
	expect("$SYNOD run", 2, "usage: synod run SCENARIO");
	expect("$SYNOD run a b", 2, "usage: synod run SCENARIO");
	expect("$SYNOD run a --set stop.time=10 s", 2, "'s' is one argument too many: put quotes around a setting");
	expect("$SYNOD run compare-protocol.yaml", 2, "did you mean `compare-protocols.yaml`? `synod list scenarios`");
	expect("$SYNOD list scenarios", 0, "questions/04-liars.yaml");
	expect("$SYNOD run small.yaml -j 0", 2, "-j takes a whole number from 1 to 1024, got '0'");
	expect("$SYNOD run small.yaml -j", 2, "--jobs needs a value");
	expect("$SYNOD run small.yaml --quiet=yes", 2, "--quiet takes no value");
	expect("$SYNOD run small.yaml --resume", 2, "--resume needs the result file");
	expect("$SYNOD show x.h5 --table runz", 2, "there is no table 'runz'");
	expect("$SYNOD show x.h5 --transaction 3 --where run=1", 2,
		"--where can't be used with --scenario, --transaction or --history");
	expect("$SYNOD plot x.h5 --format gif", 2, "--format takes svg, png and pdf");
}

TEST(explains_wrong_arguments)
{
	static const struct {
		const char *command;
		int status;
		const char *why;
	} rows[] = {
		{"run -o small.yaml out.h5", 2, "small.yaml is a scenario: write `synod run small.yaml -o out.h5`"},
		{"trace -o small.yaml out.svg", 2, "write `synod trace small.yaml -o out.svg`"},
		{"plot -o same.h5 figures", 2, "same.h5 is a result file: write `synod plot same.h5 -o figures`"},
		{"run -o small.yaml textbook-pbft", 2, "is not a result file"},
		{"run small.yaml out.h5", 2, "'out.h5' is one argument too many: if it is the file to write, put -o before it"},
		{"run small.yaml protocol=raft", 2, "'protocol=raft' is one argument too many: put --set before it"},
		{"plot same.h5 box", 2, "put --kind before it"},
		{"show same.h5 runs", 2, "put --table before it"},
		{"run small.yaml --set protocol raft", 2, "write --set KEY=VALUE, without a blank"},
		{"run small.yaml --protocol raft", 2, "to set this key, write --set protocol=VALUE"},
		{"run small.yaml --stop.items=5", 2, "write --set stop.items=5"},
		{"scenarios", 2, "`synod list scenarios`"},
		{"-q run small.yaml", 2, "the command must come first"},
		{"run small.yaml small.yaml", 2, "'small.yaml' is one argument too many\nusage: "},
		{"report same.h5 out.html", 2, "there is no file out.html: if it is the file to write"},
		{"report missing.h5", 3, "missing.h5: No such file"},
		{"diff same.h5", 2, "an argument is missing after 'same.h5'"},
		{"diff same.h5 same.h5", 0, "same.h5 and same.h5 have equal numbers"},
		{"show small.yaml", 3, "it is a scenario: `synod run SCENARIO -o FILE.h5` writes its results"},
		{"show", 2, "the result file is missing"},
		{"show same", 3, "did you mean `same.h5`?"},
		{"check", 2, "the scenario is missing"},
		{"eval median", 2, "an argument is missing after 'median'"},
		{"small.yaml", 2, "write `synod run small.yaml`"},
		{"explore small.yaml --runs 9 --for 1s", 2, "--runs and --for exclude each other"},
		{"explore small.yaml --for soon", 2, "such as 10min, got 'soon'"},
		{"run liars", 2, "did you mean `questions/04-liars.yaml`?"},
		{"run smal.yaml", 2, "did you mean `small.yaml`?"},
		{"run small -q", 0, "completed"},
	};
	expect("$SYNOD run small.yaml -q -o same.h5", 0, NULL);
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char command[100];
		snprintf(command, sizeof(command), "$SYNOD %s", rows[i].command);
		expect(command, rows[i].status, rows[i].why);
	}
}

/* Shipped scenarios have a question and a measured time, from which `new` computes the number of replications. */
TEST(begins_scenarios)
{
	expect("$SYNOD list scenarios | grep '^  ' | grep -v '[?] ([a-z].*; CPU time: [0-9]* \\(s\\|min\\))$'", 1, "");
	expect("$SYNOD new study && $SYNOD check study.yaml -q", 0, "study.yaml: edit this scenario");
	expect(
		"echo mine >study.yaml; $SYNOD new study", 2, "the file exists: name another one, or replace it with --force");
	expect("cat study.yaml", 0, "mine\n");
	expect("$SYNOD new study --force --like byzantine-limit.yaml && $SYNOD check study.yaml -q && "
		   "grep '^replications: [1-9] ' study.yaml",
		0, "   # 10 in byzantine-limit.yaml\n");
	expect("cat study.yaml", 0, "#     synod plot study.h5 --kind line --kpi corruption_rate ");
	/* A report prints only the question. */
	expect("$SYNOD new study --force > new.txt && sed '/^$/q' study.yaml | grep -c synod", 1, "0\n");
	expect("$SYNOD new training --like robust-training && cat training.yaml", 0,
		"\nstop: {items: 30}   # {items: 100} in ");
	expect(
		"printf '# Mine?\\nvalidators: 9\\nreplications: 70\\n' >own.yaml; $SYNOD new other --like ./own.yaml; cat other.yaml",
		0, "# Mine?\n\n# `synod report`");
	expect("tail -n 3 other.yaml", 0, "validators: 9\nreplications: 70\n");
	expect("$SYNOD new coins --like bitcoin && grep -A 1 -e '^# synod gives' coins.yaml", 0, "\n# overloaded");
	expect("$SYNOD new a --like liar", 2, "did you mean `questions/04-liars.yaml`?");
	expect("$SYNOD new a.lua", 2, "a.lua is the name of a script: add --kind with ");
	expect("$SYNOD new missing/a", 3, "missing");
	expect("$SYNOD new crash", 0, "note: it is not a copy of the shipped scenario crash, which `--like crash` makes");
	expect("mkdir -p studies && $SYNOD new studies/", 0, "studies/scenario.yaml: edit");
}

TEST(completes_words)
{
	static const struct {
		const char *line, *words;
	} rows[] = {
		{"synod ru", "run\n"},
		{"synod help  ver", "verify\n"},
		{"synod run cra", "crash.yaml\n"},
		{"synod run sma", "small.yaml\n"},
		{"synod run small.yaml --str", "--strict\n"},
		{"synod run small.yaml --set protocol=str", "protocol=streamlet\n"},
		{"synod run small.yaml --set protocol.view_ti", "protocol.view_timeout=\n"},
		{"synod run small.yaml --set checkers=", "checkers=on\ncheckers=off\n"},
		{"synod plot x.h5 --kpi latency_m", "latency_mean_s\nlatency_max_s\n"},
		{"synod plot x.h5 -k ser", "series\n"},
		{"synod list glo", "glossary\n"},
		{"synod stats same.h5 --by ", "protocol\n"},
		{"synod stats same.h5 --where protocol=r", "protocol=raft\n"},
	};
	expect("test -f same.h5 || $SYNOD run small.yaml -q -o same.h5", 0, NULL);
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char command[200];
		snprintf(command, sizeof(command), "$SYNOD --complete '%s' | uniq", rows[i].line);
		struct output output = finish(start(command));
		assert_string_equal(output.out, rows[i].words);
		output_free(&output);
	}
	/* bash replaces only what follows the last = */
	expect(
		"bash -c '. $SOURCE/cli/completion.bash; COMP_LINE=\"synod run x --set protocol=str\"; COMP_POINT=${#COMP_LINE}; "
		"_synod $SYNOD str protocol=; echo $COMPREPLY'",
		0, "streamlet\n");
}

TEST(makes_manual_pages)
{
	expect("MESON_SOURCE_ROOT=$SOURCE MESON_BUILD_ROOT=$(dirname $SYNOD) MESON_INSTALL_DESTDIR_PREFIX=$PWD "
		   "sh $SOURCE/cli/manual.sh man && grep -c '^[.]SS synod ' man/man1/synod.1",
		0, NULL);
	expect(
		"grep -A 1 '^.B protocol$' man/man5/synod-scenario.5", 0, "consensus protocol. Values: protocol; required.\n");
	expect("grep -A 1 '^.B latency_mean_s$' man/man5/synod-results.5", 0, "mean latency, measured from");
	if (system("command -v man >/dev/null") != 0) {
		skip_without("man");
	}
	expect("for page in man/man?/*; do "
		   "LC_ALL=C.UTF-8 MANWIDTH=80 man --warnings -E UTF-8 -l -Tutf8 $page 2>&1 >/dev/null; done | wc -c",
		0, "0\n");
}

TEST(refuses_a_wrong_scenario)
{
	write_file("bad.yaml", "validators: 4\nfaulty: 2\nprotocol: pbtf\nworkload: requests\n");
	expect("$SYNOD run bad.yaml -o bad.h5", 2, "did you mean `pbft`?");
	assert_false(exists("bad.h5"));
	assert_false(exists("bad.h5.journal"));
	expect("$SYNOD check bad.yaml", 1, "bad.yaml:3:11: error");
	/* A network that is wrong hides nothing of what a plugin alone can check. */
	write_file("three.yaml",
		"validators: 4\nprotocl: pbft\nprotocol: raft\n"
		"network: {latency: {kind: constant, value: 20}}\n"
		"workload: {kind: dimweight, quorum: 9}\n");
	expect("$SYNOD check three.yaml 2>&1 | grep -c ' error: '", 0, "3");
	expect("$SYNOD run nothing.yaml", 2, "nothing.yaml");
	expect("$SYNOD run small.yaml --set validators=3 --set faulty=1", 2, "faulty");
	expect("$SYNOD run small.yaml --set network.los=1", 2, "did you mean `loss`?");
}

TEST(says_what_the_environment_lacks)
{
	expect("$SYNOD run small.yaml -q -o small.yaml/x.h5", 3, "small.yaml/x.h5");
	expect("$SYNOD show nothing.h5", 3, "nothing.h5");
	expect("$SYNOD diff nothing.h5 nothing.h5", 3, "nothing.h5");
	expect("$SYNOD show small.yaml", 3, "small.yaml");
	expect("$SYNOD check small.yaml > /dev/full", 3, "standard output");
}

TEST(checks_and_reads_its_own_words)
{
	expect("$SYNOD check small.yaml > expanded.yaml && $SYNOD check expanded.yaml -q", 0, NULL);
	expect("$SYNOD check small.yaml --set sweep=none", 0, "view_timeout: 1 s  # auto");
	expect("$SYNOD check small.yaml --set sweep=none --set protocol.fast_path=Yes "
		   "--set protocol.tentative=false --set checkers=no",
		0, "fast_path: on\n");
	expect("$SYNOD check small.yaml --set sweep=none --set protocol.fast_path=maybe", 1, "must be one of off, on");
	expect("$SYNOD check small.yaml --set sweep=none --set checkers=no", 0, "checkers: off\n");
	expect("$SYNOD check small.yaml --set 'faults=[{kind: loss, probability: 0.1}]' "
		   "--set 'faults.1={kind: loss, probability: 0.1}'",
		1, "set the whole list, as in --set faults=[...]");
	expect("$SYNOD check -q small.yaml bad.yaml", 1, "bad.yaml");
	expect("$SYNOD check textbook-pbft.yaml", 0, "PBFT by the textbook");
}

TEST(runs_alike_on_any_number_of_threads)
{
	expect("$SYNOD run small.yaml -q -j 1 -o a.h5", 0, "results: a.h5");
	expect("$SYNOD run small.yaml -q -j 2 -o b.h5", 0, NULL);
	expect("$SYNOD run small.yaml -q -j 7 -o c.h5", 0, NULL);
	expect("cmp a.h5 b.h5 && cmp a.h5 c.h5", 0, NULL);
	expect("$SYNOD diff a.h5 b.h5", 0, "");
	expect("$SYNOD run small.yaml -q -o d.h5 --set seed=2", 0, NULL);
	expect("$SYNOD diff a.h5 d.h5", 1, "seed: 1 -> 2\n");
	expect("$SYNOD show a.h5", 0, "completed");
	expect("$SYNOD show a.h5 --csv", 0, "latency_mean_s");
	expect("$SYNOD show d.h5 --scenario", 0, "seed: 2");
	expect("test $($SYNOD show a.h5 --csv | wc -l) = 13", 0, NULL);
}

/* A number that a statistic overflows with is no reason to end. */
TEST(survives_numerical_errors)
{
	write_file("huge.csv", "g,x\na,1e300\na,2e300\na,4e300\nb,-1e300\nb,3e307\nb,6e300\n");
	expect("$SYNOD stats huge.csv --kpi x --by g", 0, "b - a  6       1e+307         -     -      - ");
	/* 1 and 1.0 are one group. */
	expect("printf 'g;t\n1;1,5\n1.0;2,5\n2;N/A\n2;3\n2;4\n' | $SYNOD stats - --kpi T --by G", 0, "\n2 - 1  4   1.5");
	expect("printf 'g\tt\n1,250\t1\n2\t3\n' | $SYNOD stats - --kpi t --by g", 2,
		"`1,250` is ambiguous: write 1250 or 1.250");
}

/* No command writes over its inputs or over files of another kind. */
TEST(keeps_what_it_did_not_make)
{
	static const struct {
		const char *command, *why;
	} rows[] = {
		{"run small.yaml -o small.yaml", "the same command reads this file"},
		{"run small.yaml -o small.yaml --force", "the same command reads this file"},
		{"run kept.h5 -o ./kept.h5 --force", "the same command reads this file"},
		{"run small.yaml -o notes", "is not a result file"},
		{"run small.yaml -o runs.csv", "use .h5 or .hdf5; `synod show FILE.h5 --csv` prints its tables"},
		{"run small.yaml -o -q", "looks like an option: write ./-q"},
		{"merge kept.h5 -o kept.h5 --force", "the same command reads this file"},
		{"merge kept.h5 -o merged.json", "use .h5"},
		{"report kept.h5 -o kept.h5 --force", "the same command reads this file"},
		{"report kept.h5 -o small.yaml", "not recognised as an earlier output"},
		{"calibrate log.csv --matrix notes", "not recognised as an earlier output"},
		{"report kept.h5 -o notes",
			"not recognised as an earlier output: name another file, or replace it with --force"},
		{"trace small.yaml -o small.yaml -f csv --force", "the same command reads this file"},
		{"trace small.yaml --set network.latency='{kind: empirical, file: notes.csv}' -o link.csv --force",
			"reads this"},
		{"trace small.yaml -o -v", "looks like an option"},
		{"trace small.yaml -o notes.svg", "notes.dat: the file exists and is not recognised"},
		{"plot kept.h5 -o notes.pdf", "notes.dat: the file exists and is not recognised"},
		{"effect small.yaml --set 'faults=[{kind: loss, probability: 0}]' --without faults.0 --items notes",
			"not recognised as an earlier output"},
		{"calibrate log.csv --matrix log.csv --force", "the same command reads this file"},
	};
	write_file("notes", "mine\n");
	write_file("notes.csv", "delay_ms\n3\n");
	write_file("notes.dat", "3\n");
	expect(
		"ln -s notes.csv link.csv && $SYNOD run small.yaml -q -o kept.h5 && (echo from,to,kind,size_bytes,sent_s,"
		"received_s; seq 999 | awk '{d = $1 % 3; print \"v\" d \",v\" (d + 1) % 3 \",a,9,\" $1 \",\" $1 + .1 + d}') > log.csv && "
		"cat small.yaml kept.h5 log.csv notes* link.csv > all",
		0, NULL);
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char command[256];
		snprintf(command, sizeof(command), "$SYNOD %s", rows[i].command);
		expect(command, 2, rows[i].why);
		expect("cat small.yaml kept.h5 log.csv notes* link.csv | cmp - all", 0, NULL);
	}
	expect("ls | grep -c 'partial$\\|^style.gp\\|^-'", 1, "0\n");
}

/* Links, pipes and devices stay what they are, and an old file stays whole until the new one is. */
TEST(writes_through_links_and_pipes)
{
	expect("$SYNOD trace small.yaml > t.txt && $SYNOD trace small.yaml -o - | cmp - t.txt", 0, NULL);
	expect("ln -s behind.txt to.txt && : > behind.txt && $SYNOD trace small.yaml -o to.txt && test -L to.txt && "
		   "cmp behind.txt t.txt",
		0, NULL);
	expect(
		"mkfifo pipe.txt && (timeout 60 cat pipe.txt > got.txt & timeout 60 $SYNOD trace small.yaml -o pipe.txt; wait) && "
		"test -p pipe.txt && cmp got.txt t.txt",
		0, NULL);
	expect(
		"(echo first; $SYNOD trace small.yaml -o /dev/stdout -f text) > both.txt && tail -n +2 both.txt | cmp - t.txt",
		0, NULL);
	expect("ln -s /dev/null null && $SYNOD report kept.h5 -o null && test -L null && test -c /dev/null", 0, NULL);
	expect("ln -s /dev/full full && $SYNOD report kept.h5 -o full", 3, "cannot write all of full: No space left");
	expect("(ulimit -f 8; $SYNOD trace small.yaml --set stop.items=90 -o behind.txt)", 3,
		"cannot write all of behind.txt");
	expect("cmp behind.txt t.txt && ls behind.txt.partial", 2, "");
	expect("chmod a-w behind.txt && $SYNOD trace small.yaml -o to.txt", 3, "it is read-only");
	expect("$SYNOD trace small.yaml -o notes.csv --force && head -c 8 notes.csv", 0, "from,to,");
}

TEST(keeps_what_is_not_a_result)
{
	expect("mkfifo pipe.h5 && timeout 60 $SYNOD run small.yaml -q -o pipe.h5", 3, "pipe.h5: it is a pipe");
	expect("timeout 60 $SYNOD show pipe.h5", 3, "not a plain file");
	expect("echo mine > m.h5.journal && $SYNOD run small.yaml -q --force -o m.h5", 3,
		"m.h5.journal: the existing file was not written by synod");
	expect("cat m.h5.journal; ls m.h5", 2, "mine");
	expect("ln -s mine.txt l.h5.partial && $SYNOD run small.yaml -q -o l.h5", 3, "a symbolic link");
	assert_false(exists("mine.txt"));
}

/* What was computed stays unless --force gives it up. */
TEST(gives_no_work_up_silently)
{
	expect("$SYNOD run small.yaml -q -o w.h5 && cp w.h5 w.copy", 0, "results: w.h5");
	expect("$SYNOD run small.yaml -q -o w.h5", 0, "already complete");
	expect("$SYNOD run small.yaml -q -o w.h5 --set seed=2", 2,
		"w.h5: it is a result of a scenario with another value of `seed`; name another file "
		"(`synod run --reuse` takes the fitting runs of this one), or replace it with --force");
	expect("cmp w.h5 w.copy", 0, NULL);
	expect("$SYNOD run small.yaml -q -o w.h5 --set seed=2 --force", 0, "results: w.h5");
	expect("$SYNOD show w.h5 --scenario", 0, "seed: 2");
	expect("$SYNOD run small.yaml -q -o w.h5 --resume --force", 2, "use only one of them");
	/* A limit on files, as a full disk would, leaves what is finished. */
	expect("(ulimit -f 140; $SYNOD run small.yaml -q -o u.h5 --set 'record=[transactions, validators]')", 3,
		"run the same command again to continue");
	expect("(ulimit -f 140; $SYNOD run small.yaml -q -o u.h5 --set 'record=[transactions, validators]')", 3,
		"`ulimit -f`");
	expect("$SYNOD run small.yaml -q -o u.h5 --set seed=2", 2, "unfinished work of a scenario with another value of `");
	expect("$SYNOD run small.yaml -q -o u.h5", 2, "unfinished work of a scenario with another value of `record`");
	expect("$SYNOD run small.yaml -q -o u.h5 --set 'record=[transactions, validators]'", 0, "continuing u.h5");
	expect("$SYNOD run small.yaml -q -o v.h5 --set 'record=[transactions, validators]' && cmp u.h5 v.h5", 0, NULL);
	expect("(ulimit -n 4; $SYNOD run small.yaml -q -o n.h5)", 3, "`ulimit -n`");
}

/* A finished sweep within a larger one is not run again, and leaves no trace in the larger one's bytes. */
TEST(extends_a_finished_sweep)
{
	write_file("some.yaml",
		"validators: 4\nprotocol: pbft\nstop: {items: 30}\nseed: 5\n"
		"network: {latency: {kind: normal, mean: 10 ms, sd: 2 ms}}\n"
		"workload: {kind: dimweight, arrivals: {kind: poisson, rate: 50 /s}}\n"
		"predictor: {kind: linear, train: 50}\n"
		"attacks: [{kind: random, fraction: 0.25}]\n"
		"faults: [{kind: crash, nodes: [0], from: 300 ms, until: 600 ms}]\n"
		"record: [decisions, predictions, transactions, validators, series, roc, models]\n"
		"replications: 2\n"
		"sweep: {protocol: [raft, pbft]}\n");
#define MORE \
	"--set replications=3 --set 'sweep={protocol: [none, pbft, raft], validators: [7, 4], " \
	"network.latency.mean: [9 ms, 10 ms]}'"
	expect("$SYNOD run some.yaml -q -o e.h5", 0, NULL);
	expect("$SYNOD run some.yaml -q -o e.h5 --set replications=3", 0, "synod: extending e.h5: 4 of 6 runs are reused");
	expect("$SYNOD run some.yaml -q -o f.h5 --set replications=3 && cmp e.h5 f.h5", 0, NULL);
	/* Other points, in another order, with other columns. */
	expect("$SYNOD run some.yaml -q -o e.h5 " MORE, 0, "6 of 36 runs are reused");
	expect("$SYNOD run some.yaml -q -o g.h5 " MORE " && cmp e.h5 g.h5", 0, NULL);
	/* One that was cut off is gone on with, beside the finished one. */
	expect("(ulimit -f 1200; $SYNOD run some.yaml -q -o f.h5 " MORE ")", 3, "`ulimit -f`");
	expect("$SYNOD run some.yaml -q -o f.h5 " MORE " && cmp f.h5 g.h5", 0, "synod: continuing f.h5");
	/* What holds not all of it is another. */
	expect("$SYNOD run some.yaml -q -o e.h5", 2, "it is a result of a scenario with another");
	expect("$SYNOD run some.yaml -q -o e.h5 --set replications=4 --set 'sweep={protocol: [none, pbft]}'", 2,
		"a scenario with another");
	expect("$SYNOD run some.yaml -q -o e.h5 " MORE " --set stop.items=31", 2, "another value of `stop.items`");
	expect("cmp e.h5 g.h5", 0, NULL);
}

/* Runs with other data or another program are neither continued nor extended nor merged. */
TEST(a_result_belongs_to_its_files)
{
	static const struct {
		const char *file, *then, *now, *set;
	} rows[] = {
		{"d.csv", "delay_ms\n10\n", "delay_ms\n11\n", "network.latency={kind: empirical, file: d.csv}"},
		{"m.csv", "round_trip_ms,a\na,20\n", "round_trip_ms,a\na,22\n",
			"network.latency={kind: regions, matrix: m.csv, place: [a]}"},
		{"a.csv", "time_s\n0\n1\n", "time_s\n0\n2\n",
			"workload={kind: requests, arrivals: {kind: trace, file: a.csv}}"},
		{"n.sh", "date +%N >> n.log; date +%N >&2; exit 1\n", "date +%N >> n.log; date +%N >&2; exit 2\n",
			"protocol={kind: external, command: sh ./n.sh --log n.log 2>> n.err}"},
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char changed[100];
		snprintf(changed, sizeof(changed), "%s has changed", rows[i].file);
		setenv("SET", rows[i].set, 1);
		write_file(rows[i].file, rows[i].then);
#define FILES_RUN "$SYNOD run small.yaml --allow-external -q --set sweep=none --set \"$SET\" "
		expect("for i in 1 2; do " FILES_RUN "-o i.h5 --force > out.txt; done; " FILES_RUN "-o i.h5", i == 3,
			i == 3 ? "runs failed" : "already complete"); /* a failed program is started again */
		expect(FILES_RUN "-o 0.h5 --force --shard 0/2 > out.txt; $SYNOD verify i.h5 --allow-external", 0, "reproduced");
		expect("$SYNOD show i.h5 | grep -c '^inputs   [0-9a-f]\\{32\\}  '", 0, "1\n");
		write_file(rows[i].file, rows[i].now);
		expect("cp i.h5 copy.h5; " FILES_RUN "-o i.h5", 2, changed);
		expect(FILES_RUN "-o i.h5 --set replications=9", 2, changed);
		expect("cmp i.h5 copy.h5 && $SYNOD verify i.h5 --allow-external", i < 3, changed);
		expect(FILES_RUN "-o 1.h5 --force --shard 1/2 > out.txt; $SYNOD merge -o 01.h5 0.h5 1.h5", 2, changed);
		expect(FILES_RUN "-o i.h5 --force", i == 3, "results: i.h5");
	}
}

/* Every command that reads a result refuses one in which a bit has changed, in a sentence. */
TEST(refuses_damage)
{
	static const char *const commands[] = {"show d.h5", "show d.h5 --csv", "show d.h5 --transaction 1",
		"diff d.h5 good.h5", "diff good.h5 d.h5", "stats d.h5 --kpi latency_mean_s", "plot d.h5 -o f",
		"run small.yaml -o d.h5"};
	expect("$SYNOD run small.yaml -q -o good.h5 --set 'record=[transactions, decisions]'", 0, NULL);
	for (size_t i = 0; i < sizeof(commands) / sizeof(commands[0]); i++) {
		char command[256];
		snprintf(command, sizeof(command),
			"cp good.h5 d.h5 && printf '~' | dd of=d.h5 bs=1 seek=%zu conv=notrunc 2> dd.txt; $SYNOD %s", 700 + 777 * i,
			commands[i]);
		expect(command, 3, "cannot read d.h5: it is damaged or incomplete, or another program has changed it");
	}
	expect("$SYNOD run small.yaml -q -o d.h5 --force", 0, "results: d.h5");
}

TEST(says_what_came_too_late)
{
	expect("$SYNOD run small.yaml -q --set 'faults=[{kind: crash, nodes: [1], from: 900 s}]'", 0,
		"faults.0 (from 900 s) never took effect");
	expect("$SYNOD run small.yaml -q --set 'faults=[{kind: crash, nodes: [1], from: 900 s}]'", 0,
		"nevertheless makes nodes retransmit messages from the start");
	expect("$SYNOD run small.yaml -q --set 'attacks=[{kind: equivocate, nodes: [1], from: 900 s}]'", 0,
		"exempts them from the invariants");
	/* What ends the run has taken effect. */
	expect_not_noted(
		"$SYNOD run small.yaml -q --set protocol=raft --set 'faults=[{kind: crash, nodes: [1, 2], from: 100 ms}]'",
		"late-part");
}

TEST(says_what_does_nothing)
{
	expect("$SYNOD run small.yaml -q --set sweep=none --set validators=10 --set "
		   "'attacks=[{kind: silent, fraction: 0.04}]'",
		0, "note: attacks.0: no validator attacks: 0.04 of 10 rounds to 0. Raise");
	expect("$SYNOD run small.yaml -q --set 'attacks=[{kind: silent, fraction: 0.1}]'", 0,
		"0.1 of 4 rounds to 0. Raise the fraction, or use `count` (point 0, protocol none)\n");
	expect("$SYNOD run small.yaml -q --set 'attacks=[{kind: silent, fraction: 0}]' | grep -c note:", 1, "0");
	expect("$SYNOD run small.yaml -q --set sweep=none --set "
		   "'faults=[{kind: rule, message: view-change, action: drop}]'",
		0, "note: faults.0 (rule) had no effect: it matched no message.");
	expect("$SYNOD run small.yaml -q --set sweep=none --set "
		   "'faults=[{kind: rule, message: commit, nth: 100000, action: drop}]'",
		0, "note: faults.0 (rule) had no effect: it matched fewer than 100000 messages.");
	expect("$SYNOD run small.yaml -q --set 'faults=[{kind: rule, message: commit, nth: 1, action: drop}]' "
		   "--set 'sweep={faults.0.view: [0, 7]}'",
		0, "note: faults.0.view 7: faults.0 (rule) had no effect in 4 of 8 runs: it matched no message.");
	expect("$SYNOD run small.yaml -q --set sweep=none --set protocol=raft --set "
		   "'faults=[{kind: step, at: 10 ms, node: [1], action: transfer, to: 2}]'",
		0, "note: faults.0 (step) had no effect: validator 1 could not transfer at 0.01 s: it was down");
	expect("$SYNOD run small.yaml -q --set protocol=pbft --set "
		   "'sweep={faults: [[{kind: step, at: 10 ms, node: leader, action: propose}], "
		   "[{kind: step, at: 10 ms, node: [2], action: propose}]]}'",
		0, "runs: validator 2 could not propose at 0.01 s");
	expect("$SYNOD run small.yaml -q --set sweep=none --set protocol=raft --set "
		   "'faults=[{kind: step, at: 10 ms, node: [0], action: transfer, to: 2}]' | grep -c note:",
		1, "0");
	expect("$SYNOD run small.yaml -q --set 'faults=[{kind: isolate, nodes: leader, until: 1 s}]'", 0,
		"note: faults.0: `isolate` with nodes = leader needs a leader, but `none` has none (point 0, protocol none)\n");
	expect("$SYNOD check small.yaml --set sweep=none --set 'workload={kind: dimweight}' --set "
		   "'predictor={kind: linear, train: 100}' --set "
		   "'attacks=[{kind: label-flip, nodes: [1], from: 3 s, until: 7 s}]'",
		1, "attacks.0.from: the attack has no effect: no model is trained between its `from` and `until`");
	expect("$SYNOD check -q small.yaml --set sweep=none --set 'workload={kind: dimweight}' --set "
		   "'predictor={kind: linear, train: 100, retrain: 4 s}' --set "
		   "'attacks=[{kind: label-flip, nodes: [1], from: 3 s, until: 4 s}]'",
		1, "the attack has no effect");
	expect("$SYNOD check -q small.yaml --set sweep=none --set 'workload={kind: dimweight}' --set "
		   "'predictor={kind: linear, train: 100, retrain: 4 s}' --set "
		   "'attacks=[{kind: label-flip, nodes: [1], from: 4 s, until: 5 s}]'",
		0, NULL);
}

/* Points on the axis were once drawn of it, as if something had been shown. */
TEST(draws_no_figure_of_one_window)
{
	expect("$SYNOD run small.yaml -q --set 'record=[series]' -o window.h5", 0, NULL);
	expect("$SYNOD show window.h5 --table importance", 3, "add `record: [models]` to the scenario and run it again");
	expect(
		"$SYNOD plot window.h5 --kind series -o figures", 2, "no run is longer than one window; `series.window: auto`");
	expect("$SYNOD run small.yaml -q --set 'record=[series]' --set series.window='10 ms' -o windows.h5", 0, NULL);
	expect("$SYNOD plot windows.h5 --kind series -o figures --format svg", 0, "figures/series.svg");
	expect("$SYNOD plot windows.h5 -o one/figure.PDF && ls one && head -c 4 one/figure.pdf", 0,
		"This is the figure of kind `panels`; --kind selects another one.\n"
		"figure.dat\nfigure.gp\nfigure.pdf\nstyle.gp\n%PDF");
}

/* 60 sizes side by side: their names were once written over each other. */
TEST(names_along_x_do_not_overlap)
{
	expect("$SYNOD run small.yaml -q --set replications=1 --set stop.items=1 --set 'sweep={workload.size: {from: 1 B, "
		   "to: 60 B, step: 1 B}}' -o sizes.h5",
		0, NULL);
	expect("$SYNOD plot sizes.h5 --kind cost -o figures --format svg", 0, "figures/cost.svg");
	expect(
		"grep -o \"^set xtics rotate.*\" figures/cost.gp | tail -n 1 | grep -o \"'[0-9][0-9]*' \" | wc -l", 0, "30\n");
}

/* More lines than the legend has room for were once drawn without a name; gnuplot took minutes for thousands
 * of bars. */
TEST(draws_no_more_than_can_be_told_apart)
{
	expect("$SYNOD run small.yaml -q --set replications=1 --set stop.items=1 --set 'record=[decisions]' --set "
		   "'sweep={workload.size: {from: 1 B, to: 450 B, step: 1 B}}' -o sizes450.h5",
		0, NULL);
	expect("$SYNOD plot sizes450.h5 --kind cost -o f", 2,
		"would have 450 groups, but 400 is the maximum: use only some runs");
	expect("$SYNOD plot sizes450.h5 --kind latency-cdf --by workload.size -o f", 2,
		"would have 450 groups, but 24 is the maximum");
	expect("$SYNOD plot sizes450.h5 --kind line --kpi bytes -o f --format svg", 0, "f/line-bytes.svg");
}

/* All latencies are 40 ms, but for the rounding of times: gnuplot can't plot with an empty range. */
TEST(draws_what_does_not_vary)
{
	write_file("steady.yaml",
		"validators: 4\nprotocol: {kind: pbft, window: 200}\nworkload: dimweight\nstop: {items: 10}\nreplications: 2\n"
		"sweep: {workload.tolerance: [0.1, 0.10000000000001, 0.10000000000002]}\nrecord: [decisions, series]\n"
		"series: {window: 10 ms}\n");
	expect("$SYNOD run steady.yaml -q -o steady.h5", 0, NULL);
	expect("$SYNOD plot steady.h5 -o steady --format svg", 0, "steady/latency-cdf.svg");
	expect("$SYNOD plot steady.h5 -o steady --format svg --kind line --kpi events", 0, "steady/line-events.svg");
	expect("$SYNOD plot steady.h5 -o steady --format svg --kind box --kpi commit_mean_s", 0,
		"steady/box-commit_mean_s.svg");
	expect("sed '/^# band/q' steady/latency-cdf.dat | grep -c '^40 '", 0, "2\n");
	expect(
		"$SYNOD plot steady.h5 -o steady --format svg --kind box --kpi decided --log y", 0, "steady/box-decided.svg");
}

/* Requests in progress at the end are censored: all are answered after 80 ms. A quarter is never answered. */
TEST(draws_latencies_up_to_the_end)
{
	write_file("open.yaml",
		"validators: 4\nnetwork: {latency: 20 ms}\nstop: {time: 2.005 s}\nrecord: [decisions]\n"
		"workload: {kind: requests, clients: 4, client_timeout: off, arrivals: {kind: regular, rate: 100 /s}}\n");
	expect("$SYNOD run open.yaml -q --set protocol=raft -o open.h5", 0, NULL);
	expect("$SYNOD plot open.h5 -o open --format svg --kind latency-cdf && cat open/latency-cdf.dat", 0, "\n80 100 ");
	expect(CAPTION_OF("open/latency-cdf.gp"), 0, " 8 unanswered");
	expect("$SYNOD run open.yaml -q --set protocol=none --set 'faults=[{kind: crash, nodes: [3]}]' -o q.h5", 0, NULL);
	expect("$SYNOD plot q.h5 -o q --format svg --kind latency-cdf && cat q/latency-cdf.dat", 0, "\n40 75 ");
	/* A stalled run never answers the 8 of 199 that wait. */
	expect("$SYNOD run open.yaml -q --set protocol=raft --set 'faults=[{kind: crash, nodes: [2, 3], from: 2 s}]' "
		   "-o stalled.h5",
		0, NULL);
	expect("$SYNOD plot stalled.h5 -o open --force --format svg --kind latency-cdf && cat open/latency-cdf.dat", 0,
		"\n80 95.5 "); /* 191 of the 200 planned items */
	expect_words(CAPTION_OF("open/latency-cdf.gp"),
		"Curves are from one replication. The numbers are the curves’ medians. †: some runs halted. The value "
		"leaves out unfinished work.");
}

/* One group is never answered, and so has no latency: gnuplot once died of a bar's number without a bar. */
TEST(draws_bars_of_what_some_lack)
{
	write_file("lack.yaml",
		"validators: 4\nprotocol: raft\nworkload: requests\nstop: {items: 3}\n"
		"sweep: {network.loss: [0, 1]}\n");
	expect("$SYNOD run lack.yaml -q -o lack.h5", 0, NULL);
	expect("$SYNOD plot lack.h5 -o lack --kind cost --format svg,png", 0, "lack/cost.svg");
	/* An answer at once and none are not the same, and both groups are drawn. */
	expect(
		"$SYNOD run lack.yaml -q --set network.latency='0 s' --set 'record=[decisions, series]' --set series.window='10 ms' "
		"--set 'workload={kind: requests, arrivals: {kind: regular, rate: 10 /s}}' -o lack0.h5",
		0, NULL);
	expect(
		"$SYNOD plot lack0.h5 -o lack --format svg --kind latency-cdf && grep -c '^#.*high, repl' lack/latency-cdf.dat",
		0, "2\n");
	expect("$SYNOD plot lack0.h5 -o lack --format svg --kind series --kpi latency_mean_s && "
		   "grep -c '^#.*high, repl' lack/series-latency_mean_s.dat",
		0, "2\n");
}

/* Also where nothing else is beside it, and so no legend with its name. */
TEST(says_what_is_no_consensus)
{
	expect("$SYNOD list", 0, "sampled (not consensus)");
	write_file("sampled.yaml",
		"validators: 4\nprotocol: sampled\nworkload: requests\nstop: {items: 5}\n"
		"record: [decisions]\nsweep: {protocol.base_latency: [1 s, 2 s, 3 s]}\n");
	expect("$SYNOD run sampled.yaml -q -o sampled.h5", 0, "completed, not consensus");
	expect("$SYNOD plot sampled.h5 -o sampled --format svg", 0, "sampled/line.svg");
	expect("for f in sampled/*.gp; do tr -d '\\n' <$f | grep -c 'rotocol.*sampled:.*not.*consensus'; done | sort -u", 0,
		"1\n");
	expect("$SYNOD stats sampled.h5 --kpi latency_mean_s --by protocol.base_latency", 0,
		"Protocol sampled: not consensus.");
	expect("$SYNOD trace sampled.yaml", 0, "# sampled (not consensus), 4 validators");
	expect("$SYNOD trace sampled.yaml -o sampled.svg && grep -c 'sampled (not consensus), 4' sampled.svg", 0, "1\n");
}

TEST(lists_what_there_is)
{
	expect("$SYNOD list", 0, "protocols    none, central, raft, pbft");
	expect("$SYNOD list protocols", 0, "view_timeout");
	expect("$SYNOD list keys", 0, "liveness_bound");
	expect("$SYNOD list kpis", 0, "messages_per_instance");
	expect("$SYNOD list attacks", 0, "the attacker knows");
	/* Each once, by what it is on. */
	expect("$SYNOD list", 0, "\nattacks      on predictions: random, ");
	expect("$SYNOD list", 0, "\n             on nodes as a whole: crash-prone, twins");
	expect("$SYNOD list attacks", 0, "\nattacks on training\n\n  label-flip: ");
	expect("$SYNOD list attacks > all.txt; for a in $($SYNOD list | sed -n '/^attacks /,/^faults /p' | "
		   "sed '$d; s/.*: //; s/,//g'); do grep -c \"^  $a: \" all.txt; done | sort | uniq -c | wc -l",
		0, "1\n");
	expect("$SYNOD bench protocol pbtf", 2, "there is no protocol 'pbtf'; did you mean 'pbft'?");
	expect("$SYNOD bench kernels krun", 2, "there is no kernel 'krun'; did you mean 'krum'?");
	expect("$SYNOD bench kernels -n 2", 2, "kernels need 3 to 1000 rows");
	expect("$SYNOD bench kernels training --columns 5", 2, "`training` has fixed sizes");
	expect("$SYNOD bench kernels -n 7 --columns 5 -r 1", 0, "\nnnm, 7 x 5 ");
	expect("$SYNOD bench xyz", 2,
		"there is no bench 'xyz'; there are hold, protocol, kernels, timers, sweep, raft, short, memory and growth");
	/* A terminal gets names and summaries. */
	expect("script -qec '$SYNOD list aggregators' /dev/null | grep -c '^  mean  *arithmetic\\|^    faulty '", 0, "1\n");
	expect("$SYNOD list equivocate", 0, "attacks\n\n  equivocate: ");
	expect("$SYNOD list equivocate | grep -c 'fraction  \\|groups  '", 0, "2");
	/* a predictor, one of an ensemble and a drift */
	expect("$SYNOD list lasts", 0, "; default 5 s if `every` is not `off`, otherwise none\n");
	expect("$SYNOD list linear | grep -c '^  linear:'", 0, "4");
	expect("$SYNOD list", 0, "\nparcels      model, uniform, exponential, normal\n");
	expect("$SYNOD list parcels", 0, "  exponential: ");
	expect("$SYNOD list topologies", 0, "every topology except `full` needs either `network.gossip`");
	expect("$SYNOD list leese raft", 2, "there is no list or entry");
	expect("$SYNOD list lease", 0, "protocols: raft\n\n  lease ");
	expect("$SYNOD list protocol.batch", 0, "protocols: pbft, ");
	expect("$SYNOD list predictor.train", 0,
		"predictors: linear, ridge, trees, forest, mlp, gp, ensemble, oracle, external, logistic\n\n  train ");
	expect("$SYNOD list protocol.batch | grep -c predictors", 1, "0");
	expect("$SYNOD list attacks.0.epsilon | grep -c '^  epsilon '", 0, "4\n");
	expect("$SYNOD list network.transport.slow_start", 0, "transports: tcp\n\n  slow_start ");
	expect("$SYNOD list workload.arrivals.rate", 0, "arrivals: poisson, regular\n\n  rate ");
	expect("$SYNOD list workload.store.nodes", 0, "\n\n  store.nodes ");
	expect("$SYNOD list node.send.sigma", 0, "distributions: lognormal\n");
	expect("$SYNOD list network.latency.kind", 0, "constant, uniform, ");
	expect("$SYNOD list network.transport.batch", 2, "there is no list or entry");
	expect("$SYNOD list stop", 0, "  stop.memory ");
	expect("$SYNOD list mac", 0, "  node.mac ");
	expect("$SYNOD list raft", 0, "default 0.9; used only if `reads` is `lease`\n");
	expect("$SYNOD list sybil", 0, "    has an effect only if `workload.identities` is `open`\n");
	expect("$SYNOD list tables", 0, "\npredictions: one row per prediction; record: [predictions]\n\n  run ");
	expect("$SYNOD list importance", 0, "; record: [models]\n\n  run ");
	expect("$SYNOD list record", 0, "list of decisions, predictions, transactions, validators, series, roc, ");
	expect("$SYNOD list latency_mean_s", 0, "table runs\n\n  latency_mean_s");
	expect("$SYNOD list 'msgs/inst'", 0, "  messages_per_instance ");
	expect("$SYNOD list arrived_s", 0, "table decisions\n\n  arrived_s ");
	expect("$SYNOD list network.loss", 0, "probability that a message is lost\n");
	expect("$SYNOD list latency_men_s", 2, "did you mean 'latency_mean_s'?");
	expect("$SYNOD list equivocat", 2, "did you mean 'equivocate'?");
	expect("$SYNOD list attacks | grep -c '^    fraction '", 0, "1\n");
	expect("$SYNOD list attacks | grep -c '^    epsilon '", 0, "4\n");
	expect("$SYNOD list faults", 0, "duration, -10000000 s to 10000000 s; default 0 s");
	expect("$SYNOD list crash", 0, "duration, at least 1 us, or off; default off");
	expect("$SYNOD list glossary", 0, "\nWhat is agreed on\n\n  item: one thing to agree on");
	expect("$SYNOD list glossary | grep -c '[*]'", 1, "0");
	expect("$SYNOD list glossary | grep -c '^  [^ ]'", 0, NULL);
	expect("$SYNOD list closing", 0, "glossary\n\n  closing: the moment in the log");
	expect("$SYNOD list Term", 0, "  view, term: ");
	expect("$SYNOD list 'leader change'", 0, "  leader change: ");
	expect("$SYNOD list closng", 2, "did you mean 'closing'?");
	expect("$SYNOD list textbook-pbft", 0, "scenarios\n\n  textbook-pbft  ");
	expect("$SYNOD list --json | python3 -m json.tool", 0,
		"    \"scenarios\": [\n        \"approximate-agreement.yaml\",");
	expect("$SYNOD list protocols keys kpis tables scenarios --json | python3 -m json.tool", 0, "\"Which reward rule");
	expect("$SYNOD list crash_at --json", 2, "there is no list or entry");
	expect("$SYNOD list crash --json", 0, "{\"faults\": [{\"name\": \"crash\", \"help\": \"validators stop");
	expect("$SYNOD list keys faults | grep -c 'at least 0\\|default $\\|[0-9] ns'", 1, "0");
}

/* What an interrupted run has finished is kept, and the rest ends in the same bytes. */
static void goes_on_after(int signal)
{
	write_file("long.yaml",
		"validators: 7\n"
		"protocol: pbft\n"
		"stop: {items: 300}\n"
		"network: {latency: {kind: normal, mean: 10 ms, sd: 2 ms}}\n"
		"workload: {kind: dimweight, arrivals: {kind: poisson, rate: 50 /s}}\n"
		"replications: 40\n"
		"record: [decisions]\n");
	expect("rm -f long.h5*; test -f whole.h5 || $SYNOD run long.yaml -q -o whole.h5", 0, NULL);
	pid_t pid = start("exec $SYNOD run long.yaml -q -j 2 -o long.h5");
	char path[256];
	snprintf(path, sizeof(path), "%s/long.h5.journal", folder);
	struct stat stats;
	for (int i = 0; i < 2000 && (stat(path, &stats) != 0 || stats.st_size < 100000); i++) {
		usleep(1000);
	}
	kill(pid, signal);
	struct output output = finish(pid);
	if (signal == SIGINT) {
		assert_int_equal(output.status, 130);
		assert_non_null(strstr(output.err, "runs are saved"));
	} else {
		assert_int_equal(output.status, -SIGKILL);
	}
	output_free(&output);
	assert_false(exists("long.h5"));
	assert_true(exists("long.h5.journal"));
	expect("$SYNOD run small.yaml -q -o long.h5 --resume", 2, "a scenario with another value");
	expect("$SYNOD run small.yaml -q -o long.h5", 2, "unfinished work of a scenario with another value");
	expect(signal == SIGINT ? "$SYNOD run long.yaml -q -j 2 -o long.h5"
							: "$SYNOD run long.yaml -q -j 2 -o long.h5 --resume",
		0, "synod: continuing long.h5");
	assert_false(exists("long.h5.journal"));
	expect("cmp long.h5 whole.h5", 0, NULL);
	expect("$SYNOD run small.yaml -q -o long.h5 --resume", 2, "cannot write long.h5: it ");
	expect("$SYNOD run long.yaml -q -o long.h5 --resume", 0, "already complete");
	expect("cmp long.h5 whole.h5", 0, NULL);
	assert_false(exists("long.h5.journal"));
}

TEST(goes_on_after_an_interruption)
{
	goes_on_after(SIGINT);
}

TEST(goes_on_after_a_kill)
{
	goes_on_after(SIGKILL);
}

/* The reason for the limit on events begins with a number. */
TEST(each_limit_gets_its_own_line)
{
	write_file("limits.yaml",
		"validators: 3\nprotocol: raft\nworkload: requests\nstop: {items: 500, time: 200 ms}\n"
		"network: {latency: 10 ms}\nsweep: {stop.events: [10, 11, 100000]}\n");
	expect("$SYNOD run limits.yaml -q | grep 'hit a limit'", 0,
		": 10 events (the first of 2 such runs)\nstop.events 100000 hit");
}

/* An unsafe or stalled run is a result, but not one to overlook. */
TEST(says_aloud_what_went_wrong)
{
	write_file("stalled.yaml",
		"validators: 3\nprotocol: raft\nstop: {items: 5}\nworkload: requests\nliveness_bound: 2 s\n"
		"network: {latency: {kind: constant, value: 10 ms}}\nreplications: 2\n"
		"faults: [{kind: crash, nodes: [0, 1], from: 0 s}]\n");
	expect(
		"$SYNOD run stalled.yaml -q > out.txt", 0, "synod: 2 of 2 runs are stalled; the first is run 0: after 0 s, ");
	expect("cat out.txt", 0, "a quorum needs 2 (the first of 2 such runs)");
	expect("$SYNOD run stalled.yaml -q --strict -o s.h5", 1, "results: s.h5");
	expect("$SYNOD run stalled.yaml -q --strict -o s.h5 --resume", 1, "2 of 2 runs are stalled");
	expect("$SYNOD run small.yaml -q --strict 2>&1 > /dev/null | wc -l", 0, "0\n");
	expect("$SYNOD run small.yaml -q --strict", 0, NULL);
}

/* Exact where delays are constant; said to be unknown where processors take time; drawn behind the runs. */
TEST(holds_runs_to_theory)
{
	expect("$SYNOD run small.yaml -q -o t.h5 --set 'network.latency={kind: constant, value: 10 ms}' "
		   "--set 'sweep.node.verify=[0 s, 1 ms]'",
		0, "results: t.h5");
	expect("$SYNOD stats t.h5 --kpi latency_mean_s --theory", 0, "pbft      0 s          4     0.05    0.05   equal\n");
	expect("$SYNOD stats t.h5 --kpi latency_mean_s --theory", 0, " -                  CPUs take time\n");
	expect("$SYNOD show t.h5 --json --where protocol=pbft | python3 -m json.tool", 0, "\"detection_s\": null,");
	expect("$SYNOD run small.yaml --json 2> notes.txt | python3 -m json.tool", 0, "\"throughput_per_s\": {");
	expect("$SYNOD run small.yaml -q --no-table | grep -c protocol", 1, "0\n");
	expect("$SYNOD stats t.h5 --kpi messages_per_instance --theory --json", 0, "\"mean\": 24, \"theory\": 24,");
	expect("$SYNOD stats t.h5 --kpi messages_per_instance --theory --words", 2,
		"cannot be used with --against, --by, --csv, --full or --words");
	expect("$SYNOD plot t.h5 --kind box --theory --format svg -o f", 0,
		"theoretical value of latency_mean_s: known at 3 of 6 points; at the others: ");
	expect("grep -c '^# theory' f/box.dat", 0, "1\n");
	write_file("liars.yaml",
		"validators: 4\nprotocol: pbft\nscorer: none\naggregator: median\nstop: {items: 5}\npredictor: oracle\n"
		"workload: {kind: dimweight, quorum: 4}\nattacks: [{kind: targeted, threshold: 0, count: 0}]\n"
		"sweep: {attacks.0.count: [0, 1, 2]}\n");
	expect("$SYNOD run liars.yaml -q -o borne.h5 && $SYNOD plot borne.h5 --kind severity --theory --format svg -o f", 0,
		"theoretical value of breakdown: known at 3 of 3 points\n");
	expect("grep -c \"first 1, graph 0 .* lw 5 \" f/severity.gp", 0, "1\n");
	expect("$SYNOD plot t.h5 --kind cost --theory -o f", 2, "cannot show theory");
}

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("small.yaml", small);
	return status;
}

ALL_TESTS_WITH(prepare, remove_folder);
