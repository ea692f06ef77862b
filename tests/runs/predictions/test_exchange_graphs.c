/* Exchanges on directed, weighted and changing graphs, and lies about the model. Each test reads all validators' outputs. */
#include "study.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static char folder[] = "/tmp/synod-graphs-XXXXXX";

static int enter_folder(void **state)
{
	assert_non_null(mkdtemp(folder));
	return chdir(folder);
}

static int remove_folder(void **state)
{
	return unlink("values.csv") | unlink("graph.csv") | rmdir(folder);
}

ALL_TESTS_WITH(enter_folder, remove_folder);

/* The text is the first line, and then `times` times the others. */
static void write_file(const char *path, const char *text, int times)
{
	FILE *file = fopen(path, "w");
	assert_non_null(file);
	fputs(text, file);
	for (int i = 1; i < times; i++) {
		fputs(strchr(text, '\n'), file);
	}
	fclose(file);
}

#define SCENARIO \
	"protocol: {kind: exchange%s}\nnetwork: {topology: %s}\naggregator: mean\nrecord: [outputs]\n" \
	"workload: {kind: readings, data: values.csv, classes: off%s}\n%s\n"
#define FILE_OF(kind) "{file: graph.csv, kind: " kind "}"

static enum table_id table_called(const struct outcome *outcome, const char *name)
{
	return run_schemas_find(&outcome->study->schemas, name);
}

/* Closes the outcome. NaN stands for any output. */
static void assert_outputs(struct outcome *outcome, const double *wanted, size_t n, const char *what)
{
	const enum table_id table = table_called(outcome, "outputs");
	assert_int_equal(n_rows(outcome, table), n);
	for (size_t i = 0; i < n; i++) {
		const int64_t node = int_at(outcome, table, i, "node");
		const double output = real_at(outcome, table, i, "value");
		if (!isnan(wanted[node]) && !(fabs(output - wanted[node]) < 1e-6)) {
			fail_msg("%s: validator %d has %g, not %g", what, (int)node, output, wanted[node]);
		}
	}
	outcome_close(outcome);
}

#define MATRIX "0.5,0.5,0\n0,0.5,0.5\n0.25,0.25,0.5"

TEST(graphs_from_files)
{
	static const struct {
		const char *topology, *file, *keys;
		double outputs[3], n_messages;
	} rows[] = {
		{FILE_OF("matrix"), MATRIX, "", {6, 24, 21}, 4},
		{FILE_OF("matrix"), MATRIX, ", rounds: 50", {19.2, 19.2, 19.2}, 200},
		{FILE_OF("matrix"), ",c,a,b\nc,0.5,0.25,0.25\na,0,0.5,0.5\nb,0.5,0,0.5", "", {6, 24, 21}, 4},
		{FILE_OF("matrix"), "0 .5 .5\n.33 .33 .33\n0 0 1", "", {24, 16, 36}, 4},
		{FILE_OF("matrix"), "0,1,0\n1,0,1\n0,1,0", "", {4, 16, 28}, 4},
		{FILE_OF("weighted-edges, directed: on"), "source,target,weight\nb,a,.5\nc,b,.5\na,c,.25\nb,c,.25", "",
			{6, 24, 21}, 4},
		{FILE_OF("weighted-edges"), "source,target,weight,delay\n0,1,.25,5\n1,2,.5,5\n0,2,0,5\n2,2,.5,0", "",
			{3, 21, 24}, 4},
		{FILE_OF("edges, directed: on"), "source,target\n0,1\n1,2\n0,2", "", {0, 6, 16}, 3},
		{FILE_OF("edges"), "source,target\n0,1\n1,2\n0,2", "", {16, 16, 16}, 6},
	};
	write_file("values.csv", "a,b,c\n0,12,36", 1);
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		write_file("graph.csv", rows[i].file, 1);
		struct outcome *outcome = run_text(SCENARIO, rows[i].keys, rows[i].topology, "", "");
		assert_near(kpi(outcome, "messages_per_item"), rows[i].n_messages, 0);
		assert_outputs(outcome, rows[i].outputs, 3, rows[i].file);
	}
	write_file("graph.csv", MATRIX, 1);
	assert_outputs(
		run_text(SCENARIO, ", deadline: 1 s", FILE_OF("matrix"), "", "faults: [{kind: isolate, nodes: [0]}]"),
		(double[]){0, 24, 30}, 3, "the weight of a lost value");
}

TEST(unfit_graphs_are_refused)
{
	static const char *const rows[][3] = {
		{FILE_OF("matrix"), "0.5,0,0.25\n0.5,0.5,0.25\n0,0.5,0.5", ""},
		{FILE_OF("matrix"), "1.5,-0.5,0\n0,0.5,0.5\n0.25,0.25,0.5", ""},
		{FILE_OF("matrix"), "0.5,0.5\n0.5,0.5", ""},
		{FILE_OF("matrix"), ",a,b,c\nb,0,1,1\na,1,0,0\nc,1,0,0", ""},
		{FILE_OF("matrix"), "c,a,bb\n0.5,0.25,0.25\n0,0.5,0.5\n0.5,0,0.5", ""},
		{FILE_OF("matrix"), "node,1,2,0\n0,.5,0,.5\n1,.5,.5,0\n2,.25,.5,.25", ""},
		{FILE_OF("matrix"), MATRIX, "faults: [churn]"},
		{FILE_OF("weighted-edges"), "source,target,weight\n0,1,.5\n1,2,.5\n0,1,.25", ""},
		{FILE_OF("weighted-edges"), "source,target,weight\n0,1,.75\n1,2,.5", ""},
		{"{kind: time-varying, degree: 1}", "", ""},
	};
	write_file("values.csv", "a,b,c\n0,12,36", 1);
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		write_file("graph.csv", rows[i][1], 1);
		assert_null(study_try(SCENARIO, "", rows[i][0], "", rows[i][2]));
	}
	assert_null(study_try("validators: 4\nprotocol: pbft\nworkload: vector\nnetwork: {topology: time-varying}"));
}

TEST(numbers_that_name_the_sources_are_joined_by_name)
{
	static const char *const files[] = {
		"from,to\n1,2\n2,3", "from,to\nsource 1,source 2\nsource 2,source 3", "from,to\n2,0\n0,1"};
	write_file("values.csv", "item,source,value\n1,2,12\n1,3,36\n1,1,0", 1);
	for (size_t i = 0; i < 3; i++) {
		write_file("graph.csv", files[i], 1);
		assert_outputs(run_text(SCENARIO, "", FILE_OF("edges"), ", item: item, source: source, value: value", ""),
			(double[]){16, 28, 4}, 3, files[i]);
	}
	write_file("values.csv", "item,source,value\n1,1,12\n1,2,36\n1,0,0", 1);
	write_file("graph.csv", MATRIX, 1);
	assert_outputs(run_text(SCENARIO, "", FILE_OF("matrix"), ", item: item, source: source, value: value", ""),
		(double[]){24, 21, 6}, 3, "a matrix without a header");
}

/* The factors of Epidemic Learning for the squared distance from the average, with n = 10. */
TEST(a_changing_graph_shrinks_distances_as_in_its_paper)
{
	enum { N_ITEMS = 600 };
	write_file("values.csv", "a,b,c,d,e,f,g,h,i,j\n-9,-7,-5,-3,-1,1,3,5,7,9", N_ITEMS);
	for (int i = 0; i < 6; i++) {
		const int degree = (int[]){1, 2, 7}[i / 2];
		const bool is_directed = i % 2 == 1;
		const double unlinked = 1 - degree / 9.;
		const double factor = is_directed ? (1 - pow(unlinked, 10)) / degree - 1. / 9 : unlinked / (degree + 1);
		char topology[80];
		snprintf(topology, sizeof(topology), "{kind: time-varying, degree: %d, directed: %s}", degree,
			is_directed ? "on" : "off");
		struct outcome *outcome = run_text(SCENARIO, is_directed ? "" : ", rounds: 2", topology, "", "");
		const enum table_id table = table_called(outcome, "outputs");
		double left[N_ITEMS] = {0}, sum = 0;
		for (size_t row = 0; row < n_rows(outcome, table); row++) {
			const double output = real_at(outcome, table, row, "value");
			left[int_at(outcome, table, row, "item")] += output * output / 330;
			sum += output;
		}
		const struct estimate found = estimate(left, N_ITEMS);
		assert_near(found.mean, is_directed ? factor : factor * factor, 3 * found.error);
		assert_true((fabs(sum) > 1e-9) == is_directed);
		assert_run(outcome, "completed", "values_missed = 0");
	}
}

TEST(lies_about_the_model_follow_the_receivers_neighbourhood)
{
	static const struct {
		const char *attack;
		double first, third;
	} rows[] = {
		{"sign-flip", -8, 16},
		{"inner-product, epsilon: 0.1", 3.8, 26.6},
		{"alie, z: 1, direction: down", 3.171573, 33.514719},
		{"sign-flip, heard_by: [3]", 16, 16},
		{"sign-flip, from: 1 h", 16, 40},
	};
	write_file("values.csv", "a,b,c,d,e,f\n0,12,36,24,60,48", 1);
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char attacks[120];
		snprintf(attacks, sizeof(attacks), "attacks: [{nodes: [2], about: model, kind: %s}]", rows[i].attack);
		assert_outputs(run_text(SCENARIO, "", "ring", "", attacks),
			(double[]){20, rows[i].first, 24, rows[i].third, 44, 36}, 6, attacks);
	}
	assert_null(study_try(
		"validators: 4\nprotocol: central\nworkload: fltrain\nattacks: [{kind: alie, count: 1, about: model}]"));
	assert_null(study_try(
		"validators: 4\nprotocol: exchange\nworkload: fltrain\nattacks: [{kind: label-flip, count: 1, about: model}]"));
}

TEST(the_tables_have_each_honest_node_and_the_worst)
{
	struct outcome *outcome = run_text(
		"validators: 5\nprotocol: exchange\nnetwork: {topology: time-varying}\nrecord: [nodes, rounds]\n"
		"workload: {kind: fltrain, shards: sorted, rounds: 4, evaluate_every: 2}\nattacks: [{kind: sign-flip, nodes: [1], about: model}]");
	const enum table_id nodes = table_called(outcome, "nodes");
	double sum = 0, worst = 1;
	assert_int_equal(n_rows(outcome, nodes), 8);
	for (size_t i = 0; i < 8; i++) {
		if (int_at(outcome, nodes, i, "round") == 3) {
			sum += real_at(outcome, nodes, i, "accuracy");
			worst = fmin(worst, real_at(outcome, nodes, i, "accuracy"));
		}
	}
	assert_near(sum / 4, kpi(outcome, "accuracy_mean"), 1e-12);
	assert_near(worst, kpi(outcome, "accuracy_worst_node"), 0);
	assert_near(worst, real_at(outcome, table_called(outcome, "rounds"), 3, "accuracy_worst_node"), 0);
	outcome_close(outcome);
}

/* Each validator takes the middle of three values, which is one of the two equal honest ones. */
TEST(three_peers_outvote_one)
{
	assert_run(run_text("validators: 3\nprotocol: exchange\naggregator: trimmed-mean\nstop: {items: 3}\n"
						"workload: {kind: readings, noise: 0}\nattacks: [{kind: targeted, nodes: [1], offset: 90}]\n"),
		"completed", "mae = 0");
}
