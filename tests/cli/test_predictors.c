/* Results of every predictor are the same bytes again, with one thread and with two, and on a
 * processor without fused multiply-add; and trees' library is there for trees alone. */
#include "program.h"

static const char scenario[] =
	"cat > s.yaml <<'END'\n"
	"seed: 8\nreplications: 2\nvalidators: 4\nprotocol: none\nstop: {items: 60}\n"
	"network: {latency: {kind: constant, value: 10 ms}}\nworkload: dimweight\n"
	"record: [predictions, models]\n"
	"predictor: {kind: linear, train: 200, label_noise: 0.1, retrain: 300 ms, shards: {kind: skewed}}\n"
	"attacks: [{kind: pgd, nodes: [0]}, {kind: poisoning, nodes: [1]}, {kind: label-flip, nodes: [2]},\n"
	"  {kind: backdoor, nodes: [1], feature: ln_density, trigger: 1.5}]\n"
	"END\n";

static bool has_trees(void)
{
	struct output output = finish(start("$SYNOD run s.yaml -q --set predictor=trees"));
	bool has = output.status == 0;
	if (!has) { /* then it says what to install */
		assert_non_null(strstr(output.err, "libxgboost"));
	}
	output_free(&output);
	return has;
}

/* Whole result files, with predictions and models: one thread and fused multiply-add, then two threads without it. */
static void expect_same_bytes(const char *const *predictors, size_t n)
{
	print_message(mask_works() ? "" : "this processor has no fused multiply-add to mask\n");
	expect(scenario, 0, NULL);
	for (size_t i = 0; i < n; i++) {
		char command[512];
		snprintf(command, sizeof(command),
			"$SYNOD run s.yaml -q -j 1 --force -o a.h5 --set 'predictor%s' && " MASK
			" $SYNOD run s.yaml -q -j 2 --force -o b.h5 --set 'predictor%s' && cmp a.h5 b.h5",
			predictors[i], predictors[i]);
		expect(command, 0, NULL);
	}
}

TEST(results_are_the_same_bytes)
{
	static const char *const predictors[] = {
		".kind=linear", ".kind=ridge", ".kind=mlp", ".kind=gp", ".kind=ensemble", ".kind=oracle"};
	expect_same_bytes(predictors, sizeof(predictors) / sizeof(predictors[0]));
}

TEST(results_of_trees_are_the_same_bytes)
{
	/* `hist` has 256 thresholds a feature. */
	static const char *const predictors[] = {".kind=trees", ".kind=forest", "={kind: trees, method: hist}"};
	expect(scenario, 0, NULL);
	if (!has_trees()) {
		skip_without("XGBoost");
	}
	expect_same_bytes(predictors, sizeof(predictors) / sizeof(predictors[0]));
}

/* As the loader tells it. */
TEST(the_trees_library_is_loaded_for_trees_alone)
{
	expect(scenario, 0, NULL);
	expect("! LD_DEBUG=files $SYNOD run s.yaml -q 2>&1 | grep -q 'xgboost\\|libgomp'", 0, NULL);
	if (!has_trees()) {
		skip_without("XGBoost");
	}
	expect("LD_DEBUG=files $SYNOD run s.yaml -q --set predictor=trees 2>&1 | grep -q xgboost", 0, NULL);
	/* It says nothing of its own. */
	expect(
		"test \"$($SYNOD run s.yaml -q --set predictor.kind=trees --set attacks=[] 2>&1 >/dev/null)\" = ''", 0, NULL);
}

/* Validators 0 and 2 are in region a, and the website in region b. Validator 3 lies. */
static const char uptime[] = "cat > u.yaml <<'END'\n"
							 "validators: 4\nprotocol: pbft\nstop: {items: 40}\nrecord: [ticks]\n"
							 "network: {latency: {kind: regions, matrix: delays.csv, place: [a, b]}}\n"
							 "workload: {kind: uptime, regions: [b], up: off, wrong_status: 0}\n"
							 "attacks: [{kind: inflation, nodes: [3], share: -2, offset: 1, confidence: 10}]\n"
							 "END\n"
							 "printf ',a,b\\na,2,100\\nb,120,2\\n' >delays.csv\n";

TEST(latencies_of_websites_follow_from_the_network)
{
	expect(uptime, 0, NULL);
	expect(
		"$SYNOD run u.yaml -q -o u.h5 && $SYNOD show u.h5 --table ticks --csv >ticks.csv; head -4 ticks.csv; grep -c ',0$' ticks.csv",
		0,
		"run,website,validator,region,time_s,status,latency_ms,honest\n"
		"0,0,0,a,10,1,110,1\n0,0,1,b,10,1,2,1\n0,0,2,a,10,1,110,1\n40\n");
	expect("$SYNOD check u.yaml --set workload.regions=[c]", 1, "`c` is not listed in network.latency.place");
	expect("$SYNOD check u.yaml --set network.latency='10 ms'", 1, "needs a latency of kind `regions`");
}

/* The liar's ticks are recognised, also those of other runs. */
TEST(a_scorer_learns_from_recorded_ticks)
{
	expect(scenario, 0, NULL);
	expect(uptime, 0, NULL);
	if (!has_trees()) {
		skip_without("XGBoost");
	}
	expect("$SYNOD run u.yaml -q -o u.h5 && $SYNOD show u.h5 --table ticks --csv >ticks.csv", 0, NULL);
	expect(
		"$SYNOD run u.yaml -q --set seed=7 --set workload.quorum=n --set scorer='{kind: forest, data: ticks.csv}' -o f.h5 && "
		"$SYNOD show f.h5 --csv | python3 -c \"import csv, sys; print(next(csv.DictReader(sys.stdin))['ticks_rejected'])\"",
		0, "\n40\n");
	/* A stored forest needs no training, and judges alike. */
	expect("$SYNOD run u.yaml -q --set workload.quorum=n --set scorer='{kind: forest, data: ticks.csv}' --set "
		   "record=[ticks,forest] -o g.h5 && $SYNOD show g.h5 --table forest --csv >forest.csv && $SYNOD run u.yaml -q "
		   "--set workload.quorum=n --set scorer='{kind: forest, trees: forest.csv}' -o h.h5 && $SYNOD diff g.h5 h.h5",
		0, "equal numbers");
	expect("head -n -1 forest.csv >cut.csv; $SYNOD check u.yaml --set scorer='{kind: forest, trees: cut.csv}'", 1,
		"scorer.trees: ends within a tree");
	expect("grep -v ',0$' ticks.csv >honest.csv; $SYNOD check u.yaml --set scorer='{kind: forest, data: honest.csv}'",
		1, "but has 120 honest and 0 false ones");
	expect("sed 's/,0$/,2/' ticks.csv >two.csv; $SYNOD check u.yaml --set scorer='{kind: forest, data: two.csv}'", 1,
		"has 2 in line 5, where `honest` must be 0 or 1");
}

TEST(verbose_tells_of_models)
{
	expect(scenario, 0, NULL);
	expect(
		"$SYNOD run s.yaml -q --verbose -j 1 2>&1 | grep -q 'validator 3: predictor linear: on held-out data mean "
		"absolute error .*; increase of the root mean squared error if a feature is shuffled: ln_length .*; gradient "
		"analytic'",
		0, NULL);
}

TEST(impossible_settings)
{
	static const struct {
		const char *set, *says;
	} cases[] = {
		{"predictor.shards=disjoint", "at least"},
		{"predictor={kind: ensemble, of: []}", "must name 1 to"},
		{"predictor={kind: ensemble, of: [oracle]}", "oracle"},
		{"predictor={kind: ridge, lambda: 0}", "lambda"},
		{"predictor={kind: gp, noise: 1e-12}", "noise"},
		{"predictor.drift={kind: jump, feature: colour}", "no feature `colour`"},
		{"attacks.3.feature=colour", "no feature `colour`"},
		{"attacks.1.confidence=0", "confidence"},
		{"predictor={kind: linear, retrain_at: [2 s, 1 s]}", "the times must ascend, and 1 s does not"},
		{"predictor={kind: linear, retrain_at: [2 s, 2 s]}", "the times must ascend, and 2 s does not"},
		{"predictor={kind: linear, retrain_at: []}", "must be a list of durations"},
		{"predictor={kind: linear, retrain_at: [5]}", "needs a unit"},
		{"predictor.retrain_at=[2 s]", "cannot be combined with `retrain`"},
	};
	expect(scenario, 0, NULL);
	/* Known before anything runs, and told where it stands. */
	expect("$SYNOD check s.yaml --set attacks.3.feature=density", 1,
		"attacks.3.feature: dimweight has no feature `density`; its features are `ln_length`, `ln_width`, "
		"`ln_height`, `ln_density`\n");
	expect("$SYNOD check s.yaml --set 'predictor.drift={kind: jump, feature: colour}'", 1,
		"predictor.drift.feature: dimweight has no feature `colour`; its first feature is `ln_length`\n");
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char command[256];
		snprintf(command, sizeof(command), "$SYNOD run s.yaml -q --set predictor.train=%d --set '%s'",
			strstr(cases[i].set, "disjoint") != NULL ? 60 : 200, cases[i].set);
		struct output output = finish(start(command));
		assert_true(output.status == 2 || output.status == 1 || output.status == 3);
		if (strstr(output.err, cases[i].says) == NULL) {
			fail_msg("%s: %s", cases[i].set, output.err);
		}
		output_free(&output);
	}
}

/* The first batch has 256 items, so each of three validators asks once for 20 items. */
TEST(a_program_with_batches_is_asked_once_and_predicts_the_same)
{
	write_file("model.py",
		"import json, sys\n"
		"for line in sys.stdin:\n"
		"    question, answer = json.loads(line), {}\n"
		"    if 'x' in question and 'y' not in question:\n"
		"        x = question['x']\n"
		"        firsts = [row[0] for row in x] if isinstance(x[0], list) else x[::4]\n"
		"        answer = {'y': [3 + first for first in firsts]}\n"
		"        with open(sys.argv[1], 'a') as log: print(len(firsts), question.get('ahead'), file=log)\n"
		"    print(json.dumps(answer), flush=True)\n");
	write_file("b.yaml", "validators: 3\nprotocol: none\nworkload: dimweight\nstop: {items: 20}\n");
	expect("for batch in off on; do $SYNOD run b.yaml -q --allow-external --json --kpi mae --set "
		   "\"predictor={kind: external, command: python3 model.py $PWD/$batch.log, batch: $batch}\" "
		   "| grep -o '\"mae\": {[^}]*' >$batch.txt || exit 1; done; cmp off.txt on.txt",
		0, NULL);
	expect("sort on.log | uniq -c", 0, " 3 256 True\n");
	expect("! grep -v '256 True' on.log", 0, NULL);
}

ALL_TESTS_WITH(make_folder, remove_folder);

TEST(a_gaussian_process_learns_from_hundreds_of_rows)
{
	write_file("gp.yaml",
		"validators: 1\nprotocol: central\nworkload: dimweight\nstop: {items: 20}\n"
		"predictor: {kind: gp, train: 250, length: 2, noise: 0.01}\n");
	expect(
		"for more in '' '--set predictor.points=250' '--set predictor.points=100'; do "
		"$SYNOD run gp.yaml -q --kpi mae --json $more | grep -o '\"mae\": {[^}]*'; done | uniq -c | awk '{print $1}' | xargs",
		0, "2 1\n");
}
