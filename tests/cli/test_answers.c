/* Programs that answer questions: predictors. Their answers can stand for them, and their failures end the run. */
#include "program.h"

/* Predicts what stands in a file. */
static const char constant[] = "echo $$ >>pids\nread y <y\nwhile read x; do echo \"{\\\"y\\\": [$y]}\"; done\n";

static const char scenario[] = "validators: 3\n"
							   "protocol: pbft\n"
							   "workload: dimweight\n"
							   "predictor: {kind: external, command: exec sh constant.sh, train: 20}\n"
							   "stop: {items: 5}\n";

/* Of a process that has ended, an entry may remain. */
#define ALL_ENDED "! ps -o stat= -p $(paste -sd, pids) | grep -v Z"

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("parcels.yaml", scenario);
	write_file("constant.sh", constant);
	write_file("y", "7\n");
	return status;
}

TEST(answers_take_the_place_of_a_program)
{
	expect("$SYNOD run parcels.yaml -q", 2, "allow them with --allow-external\n  exec sh constant.sh");
	expect("$SYNOD run parcels.yaml -q --allow-external -o a.h5 --set replications=3 -j 2", 0, "completed");
	expect(ALL_ENDED " && test $(wc -l <pids) = 3", 0, NULL);
	expect("$SYNOD verify a.h5 --allow-external", 0, "reproduced");
	expect("$SYNOD verify a.h5", 2, "allow them with --allow-external");
	expect("$SYNOD run parcels.yaml -q --allow-external -o k.h5 --set predictor.keep=on", 0, "completed");
	write_file("y", "8\n");
	expect("$SYNOD verify a.h5 --allow-external", 1, "not reproduced");
	expect("rm pids; $SYNOD verify k.h5 && ! test -e pids", 0, "reproduced");
	expect("$SYNOD run k.h5 -q --set seed=5", 1, "no answer to question 0 of run 0, since something has changed");
}

/* Its weight is far above that of any parcel's volume. */
#define CLAIMING(more) \
	"$SYNOD run parcels.yaml -q --allow-external -o c.h5 --force --set 'record=[predictions]' " \
	"--set 'predictor.command=exec python3 claim.py " more "'"
#define CLAIMS \
	" && $SYNOD show c.h5 --csv --table predictions | awk -F, 'NR == 1 {for (i = 1; i <= NF; i++) if ($i == " \
	"\"confidence\") k = i} NR == 2 {printf \"claims %.4f kg\", $k}'"

TEST(a_program_claims_its_accuracy)
{
	write_file("claim.py",
		"import json, sys\n"
		"for line in sys.stdin:\n"
		"    n = len(json.loads(line)['x'])\n"
		"    print(json.dumps({'y': [14] * n, sys.argv[1]: [float(sys.argv[2])] * n}), flush=True)\n");
	expect(CLAIMING("sd 0.001") CLAIMS, 0, "claims 1.2026 kg"); /* e^14 g times sinh(0.001) */
	expect(CLAIMING("sd 0.1") CLAIMS, 0, "claims 120.4610 kg");
	expect(CLAIMING("sd 0"), 1, "`sd` must be above 0");
}

TEST(a_program_is_asked_for_its_error_on_a_table_only_if_it_counts)
{
	write_file("t.csv", "x,y\n1,2\n4,8\n3,6\n2,4\n4,9\n1,3\n2,5\n1,1\n3,7\n2,3\n4,7\n3,5\n");
	write_file("count.py",
		"import json, sys\n"
		"for line in sys.stdin:\n"
		"    print(file=open('asked', 'a'))\n"
		"    print(json.dumps({'y': [7] * len(json.loads(line)['x'])}), flush=True)\n");
	write_file("t.yaml",
		"validators: 3\nprotocol: central\nworkload: {kind: readings, data: t.csv, target: y}\n"
		"predictor: {kind: external, command: exec python3 count.py}\nattacks: [{kind: targeted, count: 1}]\n");
	expect(
		"asked() { rm -f asked; $SYNOD run t.yaml -q --allow-external -o t.h5 --force --set $1 >&2; wc -l <asked; }; "
		"echo $(($(asked aggregator=inverse-variance) - $(asked aggregator=median))) more",
		0, "3 more");
}

/* One answer for all questions: ten rows, and a single weight as a binary double. */
#define LABELS "\\\"labels\\\": [0, 1, 0, 1, 0, 1, 0, 1, 0, 1]"
#define MODEL(answer, numbers) "echo $$ >>pids\nwhile read x; do printf \"{" answer "}\\n" numbers "\"; done\n"
#define TRAIN "$SYNOD run training.yaml --allow-external -q -o m.h5 --force"
static const char training[] = "validators: 3\n"
							   "protocol: pbft\n"
							   "workload: {kind: fltrain, data: program, model: {kind: external, keep: on, "
							   "parameters: 1, command: exec sh model.sh}}\n"
							   "stop: {items: 5}\n";

TEST(programs_compute_gradients)
{
	static const struct {
		const char *program, *said;
	} cases[] = {
		{MODEL("\\\"weights\\\": [1, 2], " LABELS, ""), "has 2 weights, but `parameters` is 1"},
		{MODEL("\\\"weights\\\": [1]", ""), "needs `labels` in the answer to `begin`"},
		{MODEL("\\\"weights\\\": [1], \\\"labels\\\": [0, 1, 2, 3, 4, 5, 6, 7, 8, 0.5]", ""),
			"label 9 of the program is 0.5"},
		{MODEL("\\\"weights\\\": [1], " LABELS, ""), "has 0 numbers in `gradient`, but 1 are needed"},
	};
	write_file("training.yaml", training);
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		write_file("model.sh", cases[i].program);
		expect(TRAIN, 1, cases[i].said);
	}
	write_file("model.sh", MODEL(LABELS ", \\\"loss\\\": 0.25, \\\"doubles\\\": 1", "\\0\\0\\0\\0\\0\\0\\0\\0"));
	expect(TRAIN, 0, "completed");
	expect("rm pids; $SYNOD verify m.h5 && ! test -e pids", 0, "reproduced");
}

TEST(failures_end_the_run)
{
	static const struct {
		const char *program, *said;
	} cases[] = {
		{"echo oh no >&2; exit 4", "the program ended with status 4; its last line on standard error: oh no"},
		{"read x; echo hello; cat", "the program's answer is not a JSON object, '[' or '{' expected near 'hello'"},
		{"read x; echo '[1]'; cat", "the program's answer is not a JSON object, but another value: '[1]'"},
		{"read x; echo '{\"error\": \"too few\"}'; cat", "the program answered with an error: too few"},
		{"while read x; do echo '{\"y\": [1, 2]}'; done", "has 2 numbers in `y`, but 1 are needed"},
		{"while read x; do echo '{\"y\": [true]}'; done", "other than a number in `y`, at place 0"},
		{"while read x; do echo '{\"y\": [null]}'; done", "the program's prediction is not a finite number"},
		{"read x; echo '{}\n{}'; cat", "the program wrote more than one answer: '{}"},
		{"sleep 99 & echo $! >>pids; cat >/dev/null",
			"within 0.5 s of real time: if it needs longer, raise its `patience`"},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		write_file("broken.sh", cases[i].program);
		expect("$SYNOD run parcels.yaml --allow-external -q --set predictor.patience='500 ms' "
			   "--set predictor.command='echo $$ >>pids; . ./broken.sh'",
			1, cases[i].said);
	}
	expect(ALL_ENDED, 0, NULL);
}

ALL_TESTS_WITH(prepare, remove_folder);
