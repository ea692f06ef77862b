/* The figures of a made-up sweep: what numbers they show, and that the same numbers give the same
 * bytes. */
#include "prose.h"
#include "sweep_file.h"

#include "figures/gnuplot/gnuplot_script.h"
#include "figures/layout/text_width.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The row-th row of numbers after the comment that begins with `start` (a line of the data file).
 */
static bool data_row(const char *data, const char *start, size_t row, double out[6])
{
	const char *line = strstr(data, start);
	assert_non_null(line);
	for (size_t i = 0; i <= row; i++) {
		line = strchr(line, '\n') + 1;
	}
	for (size_t i = 0; i < 6; i++) {
		char *end;
		out[i] = strtod(line, &end);
		if (end == line) {
			return i > 0;
		}
		line = end;
		if (*line == '\n') {
			return true;
		}
	}
	return true;
}

/* Compares the numbers of a row, as far as they are given, to 1e-6. */
#define ANY ((double)NAN)
#define expect_row(data, start, row, ...) \
	check_row(data, start, row, (const double[]){__VA_ARGS__}, sizeof((const double[]){__VA_ARGS__}) / sizeof(double))

static void check_row(const char *data, const char *start, size_t row, const double *expected, size_t n)
{
	double found[6];
	data_row(data, start, row, found);
	for (size_t i = 0; i < n; i++) {
		if (!isnan(expected[i]) && !(fabs(found[i] - expected[i]) <= 1e-6)) {
			fail_msg("%s, row %zu: %.12g at %zu, expected %.12g", start, row, found[i], i, expected[i]);
		}
	}
}

static char *drawn(void **state, const char *kind, const char *suffix)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures/deep");
	sweep_write(path, &(struct sweep){.counts_open_item = strcmp(kind, "latency-cdf") == 0});
	expect_figures(FIGURES(path, figures, .kind = kind), 0);
	char name[64];
	snprintf(name, sizeof(name), "%s.%s", kind, suffix);
	char *text = file_text(figures, name);
	assert_non_null(text);
	return text;
}

TEST_WITH(test_cost_numbers, folder_setup, folder_teardown)
{
	char *data = drawn(state, "cost", "dat");
	/* Latency of raft: 200, 210, 220, 230 ms; t(0.975; 3) = 3.182446. Scorers and attacks change
	 * nothing and must not count as further replications. */
	double half = 3.1824463053 * sqrt(500.0 / 3 / 4);
	expect_row(data, "# mean latency (ms):  raft", 0, 1, 215, 215 - half, 215 + half, 4);
	expect_row(data, "# messages per item:  pbft", 0, ANY, 36);
	expect_row(data, "# traffic per item (kB):  pbft", 0, ANY, 60);
	/* What is right depends on the scorer as well: a mean over scorers is no bar. */
	assert_null(strstr(data, "corrupted"));
	free(data);
	expect_text(file_text(in_folder(state, "figures/deep"), "cost.gp"), "These values do not depend on ");
}

TEST_WITH(test_accuracy_numbers, folder_setup, folder_teardown)
{
	char *data = drawn(state, "accuracy", "dat");
	/* Along x the scorer, pale and full the attack. Panels of protocols would be equal. */
	expect_row(data, "# corrupted decisions (%):  none 30 % attackers", 0, ANY, 81.5);
	expect_row(data, "# corrupted decisions (%):  mad 30 % attackers", 0, ANY, 5);
	expect_row(data, "# corrupted decisions (%):  mad no attackers", 0, ANY, 0, ANY, ANY, 4);
	assert_non_null(strstr(data, " 0 NaN NaN 4 ")); /* a share of 0 in all runs is drawn without its interval */
	assert_null(strstr(data, "error"));             /* mae is NaN everywhere: no panel */
	free(data);
	expect_text(caption_of(in_folder(state, "figures/deep"), "accuracy.gp"), "These values do not depend on protocol.");
}

TEST_WITH(test_cdf_numbers, folder_setup, folder_teardown)
{
	char *data = drawn(state, "latency-cdf", "dat");
	double row[6];
	/* pbft: 4 replications of 5 items, 300 to 334 ms; after the starting point, the k-th of 20. */
	expect_row(data, "# items answered (%):  pbft:", 0, ANY, 0);
	for (size_t k = 1; k <= 20; k++) {
		expect_row(data, "# items answered (%):  pbft:", k, 300 + 10 * (double)((k - 1) / 5) + (double)((k - 1) % 5),
			5 * (double)k);
	}
	/* At the fifth item the first replication has all and the others none: shares 0, 0, 0, 1, whose
	 * quantiles are 0 and, linear between the last two at place 2.925, 92.5 %. */
	expect_row(data, "# items answered (%):  pbft:", 5, ANY, ANY, 0, 92.5);
	/* One of the 20 items of group none has no answer: its curve levels off below 100 %, to the axis's end. */
	expect_row(data, "# items answered (%):  none:", 1, ANY, 5);
	expect_row(data, "# items answered (%):  none:", 19, 134, 95);
	/* Shares of the replications: 80, 100, 100, 100 %. */
	expect_row(data, "# items answered (%):  none:", 20, ANY, 95, 80 + .075 * 20, 100);
	data_row(data, "# items answered (%):  none:", 20, row);
	assert_true(row[0] > 334);
	/* A band stays level until the next step. */
	expect_row(data, "# band of steps", 2, 100, 0, 18.5);
	expect_row(data, "# band of steps", 3, 101, 0, 18.5);
	free(data);
	expect_text(caption_of(in_folder(state, "figures/deep"), "latency-cdf.gp"), "†: some runs were overloaded.");
}

TEST_WITH(test_box_numbers, folder_setup, folder_teardown)
{
	/* Four values have no quartiles worth a box. */
	const char *path = in_folder(state, "runs.h5"), *figures = in_folder(state, "figures");
	sweep_write(path, &(struct sweep){0});
	expect_figures(FIGURES(path, figures, .kind = "box", .kpi = "latency_mean_s"), 0);
	char *data = file_text(figures, "box-latency_mean_s.dat");
	expect_row(data, "# mean latency (ms):  none: x, value", 0, ANY, 100);
	expect_row(data, "# mean latency (ms):  none: x, value", 3, ANY, 130);
	free(data);
	path = in_folder(state, "five.h5");
	sweep_write(path, &(struct sweep){.n_replications = 5});
	expect_figures(FIGURES(path, figures, .kind = "box", .kpi = "latency_mean_s"), 0);
	data = file_text(figures, "box-latency_mean_s.dat");
	expect_row(data, "# mean latency (ms):  none: x, low", 0, ANY, 100, 100, 110, 120, 130);
	free(data);
}

TEST_WITH(a_latency_that_the_table_hides_is_not_drawn, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "open.h5"), *figures = in_folder(state, "figures");
	sweep_write(path, &(struct sweep){.counts_open_item = true});
	expect_figures(FIGURES(path, figures, .kind = "box", .kpi = "latency_mean_s"), 0);
	expect_text(file_text(figures, "box-latency_mean_s.dat"), " 200\n", NOT " 100\n");
	expect_text(caption_of(figures, "box-latency_mean_s.gp"), "many items were left unanswered (protocol none).");
}

TEST_WITH(test_series_numbers, folder_setup, folder_teardown)
{
	char *data = drawn(state, "series", "dat");
	double half = 3.1824463053 * sqrt(5.0 / 3 / 4);
	expect_row(data, "# accepted (1/s):  raft", 6, 3, 21.5, 21.5 - half, ANY, 4);
	expect_row(data, "# accepted (1/s):  raft", 7, 4, 21.5); /* the end of the step */
	/* In window 2 the first replication accepted nothing: three are left. */
	expect_row(data, "# mean latency (ms):  raft", 4, 2, 220, ANY, ANY, 3);
	/* The end of the run cuts the last window. */
	assert_null(strstr(data, " 1000 "));
	free(data);
	expect_text(caption_of(in_folder(state, "figures/deep"), "series.gp"), "Each window is 1 s");
}

/* In per cent, of four shares a hundredth apart around the mean: Student's t on the logit. */
static void logit_interval(double mean, double *low, double *high)
{
	double half = 3.1824463053 * sqrt(5.0 / 3 / 4) / 100 / (mean * (1 - mean));
	double logit = log(mean / (1 - mean));
	*low = 100 / (1 + exp(half - logit));
	*high = 100 / (1 + exp(-half - logit));
}

/* Curves of three points, (0, 0), (10, c) and (100, 100) %, c = 50 .. 53: straight lines between them, and
 * the mean over replications at each of 101 places. Protocols and attacks change nothing. */
TEST_WITH(test_roc_numbers, folder_setup, folder_teardown)
{
	char *data = drawn(state, "roc", "dat");
	double low, high;
	expect_row(data, "# attacked predictions rejected (%):  no scorer: unchanged", 1, 0, 0);
	logit_interval(.515, &low, &high);
	expect_row(data, "# attacked predictions rejected (%):  no scorer: unchanged", 1 + 10, 10, 51.5, low, high, 4);
	expect_row(data, "# attacked predictions rejected (%):  no scorer: unchanged", 1 + 5, ANY, 51.5 / 2);
	expect_row(data, "# attacked predictions rejected (%):  mad scorer: unchanged", 1 + 55, ANY, (81.5 + 100) / 2);
	expect_row(data, "# attacked predictions rejected (%):  mad scorer: unchanged", 1 + 100, ANY, 100);
	free(data);
}

/* Of two validators who earns less has a quarter of it all, and half where they earn the same. */
TEST_WITH(test_lorenz_numbers, folder_setup, folder_teardown)
{
	char *data = drawn(state, "lorenz", "dat");
	static const char *const curves[] = {"# share of all rewards (%):  none", "# share of all rewards (%):  raft"};
	for (int i = 0; i < 2; i++) {
		expect_row(data, curves[i], 25, 50, i == 0 ? 25 : 50);
		expect_row(data, curves[i], 50, ANY, 100);
	}
	/* Nothing, in all four replications: no band. */
	expect_row(data, "# share of all rewards (%):  pbft", 25, 50, 0, 0, 0, 4);
	free(data);
	expect_text(caption_of(in_folder(state, "figures/deep"), "lorenz.gp"), "none: Gini 0.25");
}

/* Of those that have one by then. */
TEST_WITH(test_reputation_numbers, folder_setup, folder_teardown)
{
	char *data = drawn(state, "reputation", "dat");
	static const double means[][2] = {{20, 500}, {45, 600}, {60, 650}}; /* raft at 1, 2.25 and 3 s */
	for (int i = 0; i < 3; i++) {
		/* The first 20 of 61 times have none. */
		expect_row(data, "# mean reputation:  raft", 2 * ((size_t)means[i][0] - 20), means[i][0] / 20, means[i][1]);
	}
	free(data);
}

TEST_WITH(test_svg_bytes, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5");
	const char *a = in_folder(state, "a"), *b = in_folder(state, "b");
	sweep_write(path, &(struct sweep){0});
	expect_figures(FIGURES(path, a), 0);
	expect_figures(FIGURES(path, b), 0);
	for (size_t i = 0; figure_kinds[i] != NULL; i++) {
		char name[64];
		if (figure_kinds[i] == &figure_line || figure_kinds[i] == &figure_scaling ||
			figure_kinds[i] == &figure_pareto || figure_kinds[i] == &figure_survival ||
			figure_kinds[i] == &figure_path || figure_kinds[i] == &figure_severity ||
			figure_kinds[i] == &figure_violin || figure_kinds[i] == &figure_availability ||
			figure_kinds[i] == &figure_readings || figure_kinds[i] == &figure_limit ||
			figure_kinds[i] == &figure_sources || figure_kinds[i] == &figure_influence ||
			figure_kinds[i] == &figure_scatter || figure_kinds[i] == &figure_strategies ||
			figure_kinds[i] == &figure_confusion || figure_kinds[i] == &figure_rounds ||
			figure_kinds[i] == &figure_panels || figure_kinds[i] == &figure_seats ||
			figure_kinds[i] == &figure_errors || figure_kinds[i] == &figure_stakes) {
			continue; /* no key of this sweep has three numbers, nothing is waited for or stops, no path or reading is recorded */
		}
		snprintf(name, sizeof(name), "%s.svg", figure_kinds[i]->name);
		char *first = file_text(a, name), *second = file_text(b, name);
		assert_non_null(first);
		assert_non_null(strstr(first, "</svg>"));
		assert_string_equal(first, second);
		free(first);
		free(second);
	}
	/* The script alone draws it again. */
	char *before = file_text(a, "cost.svg"), command[700];
	snprintf(command, sizeof(command), "cd '%s' && rm cost.svg && gnuplot cost.gp", a);
	assert_int_equal(system(command), 0);
	char *after = file_text(a, "cost.svg");
	assert_string_equal(before, after);
	free(before);
	free(after);
}

TEST_WITH(test_formats, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	sweep_write(path, &(struct sweep){.n_replications = 1});
	struct figures_request request = {.path = path,
		.kind = "cost",
		.directory = figures,
		.formats = figure_formats_parse("pdf,png"),
		.gnuplot_data = STYLE_FOLDER};
	expect_figures(&request, 0);
	char *png = file_text(figures, "cost.png"), *pdf = file_text(figures, "cost.pdf");
	assert_non_null(png);
	assert_memory_equal(png, "\x89PNG", 4);
	assert_non_null(pdf);
	assert_memory_equal(pdf, "%PDF", 4);
	assert_null(file_text(figures, "cost.svg"));
	free(png);
	free(pdf);
	expect_text(caption_of(figures, "cost.gp"), "there are no CIs");
	assert_int_equal(figure_formats_parse("svg"), FIGURE_SVG);
	assert_int_equal(figure_formats_parse("svg,jpg"), 0);
	assert_int_equal(figure_formats_parse(""), 0);
	assert_int_equal(figure_formats_parse("svg,"), 0);
}

/* The size that a paper needs. */
TEST_WITH(test_sizes, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	static const struct {
		const char *text;
		double pt;
	} widths[] = {{"8 cm", 226.8}, {"3.3in", 237.6}, {"229.5pt", 228.6}, {"122 mm", 345.8}, {"4.9 cm", 0}, {"8", 0},
		{"nan cm", 0}, {"8 cm wide", 0}};
	for (size_t i = 0; i < sizeof(widths) / sizeof(widths[0]); i++) {
		struct figures_request request = {0};
		assert_int_equal(figure_width_parse(widths[i].text, &request), widths[i].pt > 0);
		assert_float_equal(request.width_pt, widths[i].pt, .05);
	}
	struct figure_range range;
	assert_false(figure_range_parse("5:1", &range) || figure_range_parse("0:", &range) ||
		figure_range_parse("0:inf", &range) || figure_range_parse("1e17:1e17", &range));
	assert_true(figure_range_parse("-1.5:40", &range));
	sweep_write(path, &(struct sweep){0});
	struct figures_request request = *FIGURES(
		path, figures, .kind = "line", .by = "scorer", .x = "attacks.0.fraction", .width_pt = 226.8, .y_range = range);
	expect_figures(&request, 0);
	expect_text(file_text(figures, "line-by-scorer.gp"), "width_pt = 226.8\n", "set yrange [-1.5:40]");
	struct figure_mark mark;
	assert_false(
		figure_mark_parse("z=1", &mark) || figure_mark_parse("x=", &mark) || figure_mark_parse("x=nan", &mark));
	assert_true(figure_mark_parse("x=0.15", &mark));
	request.mark = mark;
	expect_figures(&request, 0);
	expect_text(file_text(figures, "line-by-scorer.gp"), "from first 0.15, graph 0 to first 0.15, graph 1 nohead");
	request.mark.at = 2;
	expect_figures(&request, 2, "--mark: the x axis has no numbers, or does not reach 2");
	request.logarithmic = FIGURE_Y;
	expect_figures(&request, 2, "--yrange needs numbers along y, and a range above 0");
	expect_figures(FIGURES(path, figures, .kind = "cost", .x_range = range), 2, "--xrange needs numbers along x");
	expect_figures(FIGURES(path, figures, .kind = "cost", .y_range = range), 2, "select one with --kpi");
	const struct figure_range beyond = {1e6, 2e6};
	expect_figures(
		FIGURES(path, figures, .kind = "box", .y_range = beyond), 2, "--yrange: the figure has no values there");
}

TEST_WITH(test_by, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	sweep_write(path, &(struct sweep){.n_replications = 5});
	struct figures_request request = *FIGURES(
		path, figures, .kind = "box", .kpi = "corruption_rate", .by = "attacks.0.fraction");
	expect_figures(&request, 0);
	char *data = file_text(figures, "box-corruption_rate-by-attacks.0.fraction.dat");
	expect_row(data, "# corrupted decisions (%):  no scorer: x, low", 1, ANY, ANY, ANY, 82);
	free(data);
}

TEST_WITH(test_line_numbers, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	sweep_write(path, &(struct sweep){0});
	struct figures_request request = *FIGURES(path, figures, .kind = "line", .by = "scorer", .x = "attacks.0.fraction");
	expect_figures(&request, 0);
	char *data = file_text(figures, "line-by-scorer.dat");
	double low, high;
	/* Without attackers none is wrong, with 30 % of them 80 to 83 % in the four replications. */
	expect_row(data, "# corrupted decisions (%):  no scorer", 0, 0, 0);
	logit_interval(.815, &low, &high);
	expect_row(data, "# corrupted decisions (%):  no scorer", 1, .3, 81.5, low, high, 4);
	free(data);
	request.x = "scorer"; /* which is no number */
	expect_figures(&request, 2, "`scorer` must be swept over at least two numbers");
	request.x = NULL;
	expect_figures(&request, 2, "three numbers");
}

/* What most runs met is shaded and said; the partition of a quarter of them is not. A window without a value
 * breaks the line: in the made-up series every replication has latencies but for window 2 of the first. */
TEST_WITH(test_faults, folder_setup, folder_teardown)
{
	expect_text(drawn(state, "series", "gp"), "set object rectangle from first 2, graph 0 to first 4, graph 1 back",
		"set object rectangle from first 2, graph 0 to first 3, graph 1 back",
		"set arrow from first 4.5, graph 0 to first 4.5, graph 1 nohead back", NOT "from first 0.5, graph 0");
	expect_text(caption_of(in_folder(state, "figures/deep"), "series.gp"),
		"Grey marks the crash from 2 to 3 s, the crash from 2 to 4 s and the campaign at 4.5 s.");
}

TEST_WITH(test_logarithmic, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	sweep_write(path, &(struct sweep){0});
	struct figures_request request = *FIGURES(
		path, figures, .kind = "box", .kpi = "latency_mean_s", .by = "protocol", .logarithmic = FIGURE_Y);
	expect_figures(&request, 0);
	/* 100 to 330 ms: from the number of 1, 2, 5 below to that above. */
	expect_text(file_text(figures, "box-latency_mean_s-by-protocol.gp"),
		"set logscale y\nset yrange [100:500]\nset ytics norotate (100, 200, 500)");
	request.kpi = "corruption_rate"; /* which is 0 in some runs */
	expect_figures(&request, 2, "cannot show values of 0");
	request = *FIGURES(path, figures, .kind = "cost", .logarithmic = FIGURE_Y);
	expect_figures(&request, 2, "figures of kind `cost` cannot have a logarithmic y axis");
	assert_int_equal(figure_axes_parse("x,y"), FIGURE_X | FIGURE_Y);
	assert_int_equal(figure_axes_parse("z"), 0);
}

TEST_WITH(test_own_words, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	sweep_write(path, &(struct sweep){0});
	struct figures_request request = *FIGURES(path, figures, .kind = "cost", .title = "What it costs", .note = "none");
	expect_figures(&request, 0);
	expect_text(file_text(figures, "cost.gp"), "set label 'What it costs'");
	assert_prose(note_of(figures, "cost.gp"), "");
	request.title = "none";
	request.note = NULL;
	expect_figures(&request, 0);
	expect_text(file_text(figures, "cost.gp"), NOT "font font_title\n", "are means over");
}

/* A verdict is a KPI: all of 4 runs, with Wilson's interval (prop.test(4, 4, correct = FALSE)). */
TEST_WITH(test_verdicts, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	sweep_write(path, &(struct sweep){.verdict = "stalled"});
	struct figures_request request = *FIGURES(path, figures, .kind = "cost", .kpi = "completed", .by = "protocol",
		.where = ((const char *const[]){"scorer=none"}), .n_where = 1);
	expect_figures(&request, 0);
	char *data = file_text(figures, "cost-completed-by-protocol.dat");
	expect_row(data, "# completed runs (%):  raft", 0, ANY, 100, 51.010916, 100);
	free(data);
}

/* Replication 0 of protocol none (100 ms) is unsafe: the others have 130, 120 and 110 ms. */
TEST_WITH(test_unsafe_costs, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	sweep_write(path, &(struct sweep){.verdict = "unsafe"});
	struct figures_request request = *FIGURES(path, figures, .kind = "cost", .by = "protocol",
		.where = ((const char *const[]){"scorer=none", "attacks.0.fraction=0"}), .n_where = 2);
	expect_figures(&request, 0);
	char *data = file_text(figures, "cost-by-protocol.dat");
	expect_row(data, "# mean latency (ms):  none", 0, ANY, 115, ANY, ANY, 4);
	free(data);
	expect_text(caption_of(figures, "cost-by-protocol.gp"), "‡: some runs were unsafe.");
	expect_text(file_text(figures, "cost-by-protocol.svg"), ">115‡<", ">215<");
}

/* Two protocols, 4 or 64 validators, and batches of 1 or 8, which take 1 or 8 ms longer: a mean over batches is no bar. */
TEST_WITH(test_fixed_numbers, folder_setup, folder_teardown)
{
	const struct column columns[] = {{"run", COLUMN_INT, "", ""}, {"point", COLUMN_INT, "", ""},
		{"replication", COLUMN_INT, "", ""}, {"seed", COLUMN_INT, "", ""}, {"protocol", COLUMN_STRING, "", ""},
		{"validators", COLUMN_INT, "nodes", ""}, {"batch", COLUMN_INT, "", ""}, {"verdict", COLUMN_STRING, "", ""},
		{"latency_mean_s", COLUMN_REAL, "s", "", "mean latency", SORT_TIME},
		{"messages", COLUMN_INT, "", "", "messages", SORT_COUNT},
		{"cost", COLUMN_REAL, "ether", "", "cost", SORT_VALUE}};
	union cell cells[8][11];
	for (int64_t i = 0; i < 8; i++) {
		int64_t validators = i / 2 % 2 == 0 ? 4 : 64, batch = i % 2 == 0 ? 1 : 8;
		const union cell row[] = {{.integer = i}, {.integer = i}, {.integer = 0}, {.integer = 1},
			{.string = i < 4 ? "raft" : "pbft"}, {.integer = validators}, {.integer = batch}, {.string = "completed"},
			{.real = .001 * (double)(validators + batch + i / 4)}, {.integer = 1000 * validators},
			{.real = 1e-5 * (double)validators}};
		memcpy(cells[i], row, sizeof(row));
	}
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	write_table(path, "title: made up\n", columns, 11, cells[0], 8);
	expect_figures(FIGURES(path, figures, .kind = "cost"), 0);
	char *data = file_text(figures, "cost.dat");
	expect_row(data, "# mean latency (ms):  raft", 0, ANY, 4 + 8);
	expect_row(data, "# mean latency (ms):  raft", 1, ANY, 64 + 8);
	free(data);
	expect_text(caption_of(figures, "cost.gp"), "no CIs. The figure shows only runs with batch 8.");
	/* At equal numbers of messages, one curve hides the other. */
	static const char *const kpis[] = {"messages", "latency_mean_s"};
	for (size_t i = 0; i < 2; i++) {
		expect_figures(FIGURES(path, figures, .kind = "line", .by = "protocol", .x = "validators", .kpi = kpis[i]), 0);
	}
	expect_text(caption_of(figures, "line-messages-by-protocol.gp"), "Some curves coincide: raft ≈ pbft.");
	assert_prose(note_of(figures, "line-latency_mean_s-by-protocol.gp"), "Curves are from one replication.");
	/* Long numbers would cover the label of the axis. */
	expect_figures(FIGURES(path, figures, .kind = "cost", .kpi = "messages"), 0);
	expect_text(file_text(figures, "cost-messages.gp"), "('0' 0, ", "'20k' 20000", NOT "autofreq");
	expect_figures(FIGURES(path, figures, .kind = "cost", .kpi = "cost"), 0);
	expect_text(file_text(figures, "cost-cost.gp"), "('0' 0, ", "'2e-4' 0.0002", NOT "autofreq");
}

/* Four panels of two protocols; latencies are 1 to 3 ms, and in the last panel 1 to 3 s. */
TEST_WITH(test_flat_panels, folder_setup, folder_teardown)
{
	const struct column columns[] = {{"run", COLUMN_INT, "", ""}, {"point", COLUMN_INT, "", ""},
		{"replication", COLUMN_INT, "", ""}, {"seed", COLUMN_INT, "", ""}, {"protocol", COLUMN_STRING, "", ""},
		{"topology", COLUMN_STRING, "", ""}, {"validators", COLUMN_INT, "nodes", ""},
		{"verdict", COLUMN_STRING, "", ""}, {"latency_mean_s", COLUMN_REAL, "s", "", "mean latency", SORT_TIME}};
	static const char *const topologies[] = {"full", "ring", "star", "line"};
	union cell cells[24][9];
	for (int64_t i = 0; i < 24; i++) {
		double latency_s = (double)(i % 3 + 1) * (i / 3 % 4 == 3 ? 1 : .001) * (i < 12 ? 1 : .9);
		const union cell row[] = {{.integer = i}, {.integer = i}, {.integer = 0}, {.integer = 1},
			{.string = i < 12 ? "raft" : "pbft"}, {.string = topologies[i / 3 % 4]}, {.integer = 4 + i % 3},
			{.string = "completed"}, {.real = latency_s}};
		memcpy(cells[i], row, sizeof(row));
	}
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	write_table(path, "title: made up\n", columns, 9, cells[0], 24);
	expect_figures(FIGURES(path, figures, .kind = "line"), 0);
	expect_text(file_text(figures, "line.gp"), "set yrange [0:0.00318]", "set yrange [0:3.18]");
	expect_text(caption_of(figures, "line.gp"), "Each panel has its own y axis.");
}

/* Protocol none has no outage; service recovers on two topologies alike, and never on the third. */
TEST_WITH(test_panels_that_say_something, folder_setup, folder_teardown)
{
	const struct column columns[] = {{"run", COLUMN_INT, "", ""}, {"point", COLUMN_INT, "", ""},
		{"replication", COLUMN_INT, "", ""}, {"seed", COLUMN_INT, "", ""}, {"protocol", COLUMN_STRING, "", ""},
		{"topology", COLUMN_STRING, "", ""}, {"verdict", COLUMN_STRING, "", ""},
		{"recovered_s", COLUMN_REAL, "s", "", "time to recovery", SORT_TIME}, {"outage_from_s", COLUMN_REAL, "s", ""},
		{"simulated_s", COLUMN_REAL, "s", ""}};
	static const char *const protocols[] = {"none", "raft", "pbft"}, *const topologies[] = {"full", "ring", "star"};
	union cell cells[9][10];
	for (int64_t i = 0; i < 9; i++) {
		const union cell row[] = {{.integer = i}, {.integer = i}, {.integer = 0}, {.integer = 1},
			{.string = protocols[i / 3]}, {.string = topologies[i % 3]}, {.string = "completed"},
			{.real = i < 3 || i % 3 == 1 ? ANY : (double)(i / 3)}, {.real = i < 3 ? ANY : 1}, {.real = 10}};
		memcpy(cells[i], row, sizeof(row));
	}
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	write_table(path, "title: made up\n", columns, 10, cells[0], 9);
	expect_figures(FIGURES(path, figures, .kind = "survival"), 0);
	expect_text(file_text(figures, "survival.dat"), "ring raft", "full pbft", "star pbft");
	/* Protocols keep the colours that they have beside `none`. */
	expect_text(file_text(figures, "survival.gp"), "ls 2 nohead", "ls 1 nohead", NOT "ls 3 nohead");
}

/* Exactly half of the runs remain from 2 s to 6 s. */
TEST_WITH(test_survival_median, folder_setup, folder_teardown)
{
	const struct column columns[] = {{"run", COLUMN_INT, "", ""}, {"point", COLUMN_INT, "", ""},
		{"replication", COLUMN_INT, "", ""}, {"seed", COLUMN_INT, "", ""}, {"verdict", COLUMN_STRING, "", ""},
		{"detection_s", COLUMN_REAL, "s", "", "detection", SORT_TIME}, {"simulated_s", COLUMN_REAL, "s", ""}};
	const double times_s[] = {1, 2, 6, NAN};
	union cell cells[4][7];
	for (int64_t i = 0; i < 4; i++) {
		const union cell row[] = {{.integer = i}, {.integer = 0}, {.integer = i}, {.integer = i},
			{.string = "completed"}, {.real = times_s[i]}, {.real = 10}};
		memcpy(cells[i], row, sizeof(row));
	}
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	write_table(path, "title: made up\n", columns, 7, cells[0], 4);
	expect_figures(FIGURES(path, figures, .kind = "survival"), 0);
	expect_text(file_text(figures, "survival.gp"), "set label '4");
}

/* Names are text, whatever they mean to gnuplot and LaTeX. */
TEST_WITH(test_given_names, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	const char *names = in_folder(state, "names.txt");
	sweep_write(path, &(struct sweep){0});
	FILE *file = fopen(names, "w");
	fputs("\xEF\xBB\xBF# of the paper\n\npbft = PBFT, „schön“ {/x a_1^2} $\\mu$ 5 %\n"
		  "protocol = Protokoll\nprotocol=none = ohne\nlatency_mean_s = Latenz\npbtf = x\n",
		file);
	fclose(file);
	char *said = NULL;
	size_t n;
	FILE *log = open_memstream(&said, &n);
	expect_figures(FIGURES(path, figures, .kind = "box", .kpi = "latency_mean_s", .names = names, .log = log,
					   .x_label = "Arm {a}"),
		0);
	fclose(log);
	expect_text(said, "do not contain `pbtf`, which", "no new names for `", "`scorer`, `", NOT "`pbft`");
	expect_text(file_text(figures, "box-latency_mean_s.gp"), "'Latenz for each Protokoll'", "„schön“", "{/x", "a_1^2}",
		"$\\mu$", "%%'", "'ohne'", "'Arm {a}'", "'Latenz (ms)'", NOT "'none'");
	expect_figures(FIGURES(path, figures, .kind = "cost", .y_label = "costs"), 2, "select one with --kpi");
	expect_figures(FIGURES(path, figures, .x_label = "x"), 2, "need --kind");
	/* A long name of the key along x has the same room as a long label. */
	static const char key[] = "the protocol that orders the requests of all clients, and its variant";
	file = fopen(names, "w");
	fprintf(file, "protocol = %s\n", key);
	fclose(file);
	expect_figures(
		FIGURES(path, figures, .kind = "box", .kpi = "latency_mean_s", .title = "t", .note = "n", .names = names), 0);
	char *named = file_text(figures, "box-latency_mean_s.gp");
	expect_figures(
		FIGURES(path, figures, .kind = "box", .kpi = "latency_mean_s", .title = "t", .note = "n", .x_label = key), 0);
	char *labelled = file_text(figures, "box-latency_mean_s.gp");
	assert_non_null(strstr(named, "'the protocol that orders"));
	assert_null(strstr(named, key));
	assert_string_equal(named, labelled);
	free(labelled);
	free(named);
	/* Other ways to type a name, with the line ends of Windows. */
	file = fopen(names, "w");
	fputs("pbft=PBFT\r\nraft: \"Floß\"\r\nprotocol=none\t=\tohne\r\n", file);
	fclose(file);
	expect_figures(FIGURES(path, figures, .kind = "box", .kpi = "latency_mean_s", .names = names), 0);
	expect_text(file_text(figures, "box-latency_mean_s.gp"), "'PBFT'", "'Floß'", "'ohne'");
	file = fopen(names, "w");
	fputs("# a comment\nprotocol=none=ohne\n", file);
	fclose(file);
	expect_figures(FIGURES(path, figures, .names = names), 2, "names.txt:2: a line must be");
	file = fopen(names, "w");
	fputs("pbft PBFT\n", file);
	fclose(file);
	expect_figures(FIGURES(path, figures, .names = names), 2, "names.txt:1: a line must be");
	file = fopen(names, "w");
	fputs("raft = no protocol\nnone = no protocol\n", file);
	fclose(file);
	expect_figures(
		FIGURES(path, figures, .names = names), 2, "two values of `protocol` get the same name, `no protocol`");
	file = fopen(names, "w");
	fputs("pbft = raft\n", file);
	fclose(file);
	expect_figures(
		FIGURES(path, figures, .names = names), 2, "`raft`; they are pbft and raft: give each a different name");
}

/* No two of as many lines as a legend holds look alike, and bars differ in grey: two of the first seven colours in lightness
 * (CIE L*) by at least 6. */
TEST(test_styles_differ)
{
	char *style = file_text(STYLE_FOLDER, "style.gp"), looks[LEGEND_MAX][64], *colours = strstr(style, "colours = \"");
	double lightness[7];
	for (size_t i = 0; i < LEGEND_MAX; i++) {
		char start[32], dash[32];
		unsigned colour, point;
		snprintf(start, sizeof(start), "style line %zu ", plot_style(i));
		const char *line = strstr(style, start);
		assert_non_null(line);
		assert_int_equal(
			sscanf(line + strlen(start), "lc rgb colour(%u) lw 1.6 dt %31[^p]pt %u", &colour, dash, &point), 3);
		snprintf(looks[i], sizeof(looks[i]), "%u %s %u", colour, dash, point);
		for (size_t k = 0; k < i; k++) {
			assert_string_not_equal(looks[i], looks[k]);
		}
	}
	for (size_t i = 0; i < 7; i++) {
		static const double weights[] = {.2126, .7152, .0722};
		unsigned rgb[3];
		double luminance = 0;
		colours = strchr(colours + 1, '#');
		assert_int_equal(sscanf(colours, "#%2x%2x%2x", &rgb[0], &rgb[1], &rgb[2]), 3);
		for (int c = 0; c < 3; c++) {
			luminance += weights[c] * pow(rgb[c] / 255., 2.2);
		}
		lightness[i] = 116 * cbrt(luminance) - 16;
		for (size_t k = 0; k < i; k++) {
			assert_true(fabs(lightness[i] - lightness[k]) >= 6);
		}
	}
	free(style);
}

/* Numbers stand at bars only where the widest has room. */
TEST_WITH(test_bar_labels, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	sweep_write(path, &(struct sweep){0});
	struct figures_request request = *FIGURES(path, figures, .kind = "cost", .kpi = "messages_per_item");
	expect_figures(&request, 0);
	expect_text(file_text(figures, "cost-messages_per_item.gp"), "with labels");
	/* Twelve bars lie in named rows, unless an option refers to their axes. In a grey print, tints could be taken for colours. */
	expect_figures(FIGURES(path, figures, .kind = "accuracy", .by = "protocol", .width = FIGURE_COLUMN), 0);
	expect_text(file_text(figures, "accuracy-by-protocol.gp"), "'protocol: raft'", "'mad scorer, no attackers'",
		"row(x) = -5 * floor(x + 0.5) - (x - floor(x + 0.5)) * 5 - 2.5\n", NOT "rotate by 90");
	expect_figures(FIGURES(path, figures, .kind = "accuracy", .by = "protocol", .y_range = {0, 90}), 0);
	expect_text(file_text(figures, "accuracy-by-protocol.gp"), "'no attackers (light)'", "set yrange [0:90]");
	/* Colours within a group have different lines. */
	expect_figures(FIGURES(path, figures, .kind = "box", .kpi = "corruption_rate"), 0);
	expect_text(file_text(figures, "box-corruption_rate.gp"), "point ls 2\n", NOT "set object rectangle");
	sweep_write(path, &(struct sweep){.n_replications = 5});
	expect_figures(FIGURES(path, figures, .kind = "box", .kpi = "corruption_rate"), 0);
	expect_text(file_text(figures, "box-corruption_rate.gp"),
		"with candlesticks fc rgb colour(2) fs transparent pattern 4", "fc rgb '#ffffff' fs transparent pattern 4");
	sweep_write(path, &(struct sweep){0});
	request.kpi = "latency_mean_s";
	request.where = (const char *const[]){"protocol=raft"};
	request.n_where = 1;
	expect_figures(&request, 0);
	request.where = (const char *const[]){"protocl=raft"};
	expect_figures(&request, 2, "swept: protocol, scorer, attacks.0.fraction");
	request.where = (const char *const[]){"protocol=rafts"};
	expect_figures(&request, 2, "no run has protocol=rafts; the values are none, raft, pbft");
	expect_figures(
		FIGURES(path, figures, .kind = "line", .x = "attack.0.fraction"), 2, "did you mean `attacks.0.fraction`");
	sweep_write(path, &(struct sweep){.undefined = true});
	expect_figures(FIGURES(path, figures, .kind = "line"), 2, "no run has a value of `latency_mean_s`", "`warmup`");
}

TEST(test_line_breaks)
{
	char text[] = "windows of 200 ms; interval (Student's t)", name[40];
	assert_int_equal(text_break(text, 8, text_pt("interval (Student's", 8) + 1), 3);
	assert_string_equal(text, "windows of\n200 ms; interval\n(Student's t)");
	char number[] = "windows of 200 ms";
	text_break(number, 8, text_pt("windows of 200", 8) + 1);
	assert_string_equal(number, "windows of\n200 ms");
	/* Wide letters need more room than the same number of narrow ones. */
	assert_int_equal(text_break_name(name, sizeof(name), "lit-tilt", 8, 32), 1);
	assert_int_equal(text_break_name(name, sizeof(name), "min-max", 8, 32), 2);
	assert_string_equal(name, "min-\nmax");
}

/* Three protocols on n topologies; pbft is 0.8 % slower than raft, and qbft 20 %. */
static void write_topologies(const char *path, int64_t n)
{
	const struct column columns[] = {{"run", COLUMN_INT, "", ""}, {"point", COLUMN_INT, "", ""},
		{"replication", COLUMN_INT, "", ""}, {"seed", COLUMN_INT, "", ""}, {"protocol", COLUMN_STRING, "", ""},
		{"topology", COLUMN_STRING, "", ""}, {"validators", COLUMN_INT, "nodes", ""},
		{"verdict", COLUMN_STRING, "", ""}, {"latency_mean_s", COLUMN_REAL, "s", "", "mean latency", SORT_TIME}};
	static const char *const protocols[] = {"raft", "pbft", "qbft"},
							 *const topologies[] = {"a", "b", "c", "d", "e", "f"};
	static const double slower[] = {1, 1.008, 1.2};
	union cell cells[54][9];
	for (int64_t i = 0; i < 9 * n; i++) {
		const int64_t protocol = i / (3 * n), topology = i / 3 % n;
		const union cell row[] = {{.integer = i}, {.integer = i}, {.integer = 0}, {.integer = 1},
			{.string = protocols[protocol]}, {.string = topologies[topology]}, {.integer = 4 + i % 3},
			{.string = "completed"}, {.real = (double)(i % 3 + topology + 1) * slower[protocol]}};
		memcpy(cells[i], row, sizeof(row));
	}
	write_table(path, "title: made up\n", columns, 9, cells[0], (size_t)(9 * n));
}

TEST_WITH(test_curves_that_hide_each_other, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	write_topologies(path, 1);
	expect_figures(FIGURES(path, figures, .kind = "line", .name = "one"), 0);
	expect_text(caption_of(figures, "one.gp"), "Some curves coincide: raft ≈ pbft.");
	expect_figures(FIGURES(path, figures, .kind = "line", .logarithmic = FIGURE_Y), 0);
	expect_text(caption_of(figures, "line.gp"), "Some curves coincide: raft ≈ pbft.");
	expect_figures(FIGURES(path, figures, .kind = "line", .y_range = {2, 2.5}), 0);
	assert_prose(note_of(figures, "line.gp"),
		"Curves are from one replication. Markers or lines are enlarged where others would hide them.");
}

TEST_WITH(test_a_column_fits_a_page, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	write_topologies(path, 6);
	expect_figures(FIGURES(path, figures, .kind = "line", .width = FIGURE_COLUMN), 0);
	char *script = file_text(figures, "line.gp");
	assert_in_range(strtol(strstr(script, "height_pt = ") + strlen("height_pt = "), NULL, 10), 500, 610);
	free(script);
}

/* A list stands for its length. */
TEST_WITH(test_lines_follow_x, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	sweep_write(path, &(struct sweep){.protocols = {"[3, 4]", "[5]", "[1, 2, 6]"}});
	expect_figures(FIGURES(path, figures, .kind = "line", .kpi = "latency_mean_s"), 0);
	char *data = file_text(figures, "line-latency_mean_s.dat");
	static const unsigned protocols[] = {1, 0, 2};
	for (size_t i = 0; i < 3; i++) {
		double sum_s = 0;
		for (unsigned replication = 0; replication < 4; replication++) {
			sum_s += sweep_latency_s(protocols[i], replication);
		}
		expect_row(data, "# mean latency", i, (double)i + 1, 1000 * sum_s / 4);
	}
	free(data);
}
