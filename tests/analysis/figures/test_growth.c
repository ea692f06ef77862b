/* Figures of how things grow and when they come: scaling, pareto, survival; what is in their data and captions. */
#include "prose.h"
#include "sweep_file.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define COLUMNS_MAX 16

static size_t unsafe_from = SIZE_MAX; /* the rows from there on ended so */

/* A result of runs alone: `key` is swept (NULL: nothing is), a KPI a column. Rows are key, KPIs. */
static void write_runs(
	const char *path, const char *key, const struct column *kpis, size_t n_kpis, const double *rows, size_t n_rows)
{
	struct column columns[COLUMNS_MAX] = {{"run", COLUMN_INT, "", ""}, {"point", COLUMN_INT, "", ""},
		{"replication", COLUMN_INT, "", ""}, {"seed", COLUMN_INT, "", ""}};
	size_t n = 4;
	if (key != NULL) {
		columns[n++] = (struct column){key, COLUMN_REAL, "", ""};
	}
	columns[n++] = (struct column){"verdict", COLUMN_STRING, "", ""};
	size_t first = n;
	for (size_t i = 0; i < n_kpis; i++) {
		columns[n++] = kpis[i];
	}
	size_t width = n_kpis + (key != NULL);
	union cell *cells = calloc(n_rows * n, sizeof(*cells));
	for (size_t row = 0; row < n_rows; row++) {
		union cell *own = &cells[row * n];
		own[0].integer = (int64_t)row;
		own[1].integer = key != NULL ? (int64_t)row : 0;
		own[2].integer = key != NULL ? 0 : (int64_t)row;
		own[3].integer = 7;
		if (key != NULL) {
			own[4].real = rows[row * width];
		}
		own[first - 1].string = row < unsafe_from ? "completed" : "unsafe";
		for (size_t i = 0; i < n_kpis; i++) {
			own[first + i].real = rows[row * width + (key != NULL) + i];
		}
	}
	write_table(path, "", columns, n, cells, n_rows);
	free(cells);
}

TEST_WITH(test_the_exponent, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	const struct column kpi = {"messages_per_instance", COLUMN_REAL, "", "", "messages", SORT_VALUE};
	/* 2 n (n - 1): R's lm(log(m) ~ log(n)) gives 2.0931476. Single runs cannot test the power law. */
	const double rows[] = {4, 24, 8, 112, 16, 480, 32, 1984, 64, 8064};
	write_runs(path, "validators", &kpi, 1, rows, 5);
	expect_figures(FIGURES(path, figures, .kind = "scaling"), 0);
	expect_text(caption_of(figures, "scaling.gp"), "The exponents hold only in this range.");
	expect_text(file_text(figures, "scaling.gp"), "2.09");
	/* Between 4 and 7 lies one of 1, 2, 5 times a power of ten: no axis to read anything from. */
	const double near[] = {4, 24, 5, 40, 7, 84};
	write_runs(in_folder(state, "near.h5"), "validators", &kpi, 1, near, 3);
	expect_figures(FIGURES(in_folder(state, "near.h5"), figures, .kind = "scaling"), 0);
	expect_text(file_text(figures, "scaling.gp"), "set xtics (4, 5, 7)");
	const double zero[] = {0, 24, 8, 112, 16, 480};
	write_runs(in_folder(state, "z.h5"), "validators", &kpi, 1, zero, 3);
	expect_figures(FIGURES(in_folder(state, "z.h5"), figures, .kind = "scaling"), 2, "--where");
}

TEST_WITH(test_a_power_law_omits_failed_points, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	const struct column kpi = {"messages_per_instance", COLUMN_REAL, "", "", "messages", SORT_VALUE};
	/* The first three points are the cubes of 2, 4 and 8. */
	const double rows[] = {2, 8, 4, 64, 8, 512, 16, 5, 32, 5};
	unsafe_from = 3;
	write_runs(path, "validators", &kpi, 1, rows, 5);
	unsafe_from = 2;
	write_runs(in_folder(state, "few.h5"), "validators", &kpi, 1, rows, 5);
	unsafe_from = SIZE_MAX;
	expect_figures(FIGURES(path, figures, .kind = "scaling"), 0);
	expect_text(file_text(figures, "scaling.gp"), "3.00");
	expect_figures(FIGURES(in_folder(state, "few.h5"), figures, .kind = "scaling"), 2, "three points");
}

TEST_WITH(test_the_knee, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	const struct column kpis[] = {{"throughput_per_s", COLUMN_REAL, "1/s", "", "throughput", SORT_VALUE},
		{"latency_p99_s", COLUMN_REAL, "s", "", "latency", SORT_TIME}};
	/* 800 is served, but late; 1600 is not served. */
	const double rows[] = {100, 100, .010, 200, 199, .011, 400, 390, .019, 800, 790, .030, 1600, 900, .018};
	write_runs(path, "workload.arrivals.rate", kpis, 2, rows, 5);
	expect_figures(FIGURES(path, figures, .kind = "pareto"), 0);
	expect_text(caption_of(figures, "pareto.gp"), "lowest latency: 400/s.");
	/* None beats 100, 200 and 1600, which serves more than 400 and 800 and is sooner. */
	char *script = file_text(figures, "pareto.gp");
	size_t n = 0;
	for (const char *at = script; (at = strstr(at, "back point ls 25")) != NULL; at++) {
		n++;
	}
	assert_int_equal(n, 3);
	assert_non_null(strstr(script, "at 900, 18 back point ls 25"));
	free(script);
	/* A delay is nothing to trade: it has a line, and this figure where it is asked for. */
	const char *delays = in_folder(state, "delays.h5"), *lines = in_folder(state, "lines");
	const struct column served[] = {kpis[0], {"latency_mean_s", COLUMN_REAL, "s", "", "latency", SORT_TIME}, kpis[1]};
	const double slower[] = {.01, 50, .05, .06, .02, 48, .1, .11, .04, 45, .2, .21};
	write_runs(delays, "network.latency.mean", served, 3, slower, 3);
	expect_figures(FIGURES(delays, lines), 0);
	free(caption_of(lines, "line.gp"));
	assert_null(file_text(lines, "pareto.gp"));
	expect_figures(FIGURES(delays, lines, .kind = "pareto"), 0);
	/* The costs include corrupted decisions only if there are any. */
	const struct column zero[] = {kpis[0], served[1], {"corruption_rate", COLUMN_REAL, "1", "", "errors", SORT_SHARE}};
	const double right[] = {1, 5, .1, 0, 2, 7, .2, 0};
	write_runs(in_folder(state, "zero.h5"), "validators", zero, 3, right, 2);
	expect_figures(FIGURES(in_folder(state, "zero.h5"), lines, .kind = "cost"), 0);
	expect_text(file_text(lines, "cost.gp"), NOT "errors (%)");
	const double wrong[] = {1, 5, .1, .2, 2, 7, .2, 0};
	write_runs(in_folder(state, "wrong.h5"), "validators", zero, 3, wrong, 2);
	expect_figures(FIGURES(in_folder(state, "wrong.h5"), lines, .kind = "cost"), 0);
	expect_text(file_text(lines, "cost.gp"), "errors (%)");
	/* A higher rate without a value could be the highest. */
	const double unknown[] = {100, 100, .010, 200, 199, .011, 400, 390, (double)NAN};
	write_runs(in_folder(state, "unknown.h5"), "workload.arrivals.rate", kpis, 2, unknown, 3);
	expect_figures(FIGURES(in_folder(state, "unknown.h5"), lines, .kind = "pareto"), 0);
	assert_prose(note_of(lines, "pareto.gp"),
		"Curves are from one replication. Each curve varies the arrival rate. For latency: Runs are left out "
		"where no measured item had an answer (arrival rate #).");
	/* Flat curves end before their knee. */
	const double flat[] = {100, 100, .010, 200, 199, .011, 400, 399, .010};
	write_runs(path, "workload.arrivals.rate", kpis, 2, flat, 3);
	expect_figures(FIGURES(path, lines, .kind = "pareto"), 0);
	assert_prose(note_of(lines, "pareto.gp"),
		"Curves are from one replication. Each curve varies the arrival rate. Curves that never saturate have no "
		"ring.");
	/* An overload without a latency is not served. */
	const double overload[] = {1000, 1000, .010, 12000, 11400, .011, 40000, 390, (double)NAN};
	write_runs(path, "workload.arrivals.rate", kpis, 2, overload, 3);
	expect_figures(FIGURES(path, lines, .kind = "pareto"), 0);
	expect_text(caption_of(lines, "pareto.gp"), "Rings mark the highest load", "lowest latency: 12,000/s.");
	expect_figures(FIGURES(path, lines, .kind = "pareto", .without = FIGURE_FRONT | FIGURE_RINGS), 0);
	expect_text(file_text(lines, "pareto.gp"), NOT "ls 24", NOT "ls 25");
	/* In a run of 5 s, a latency of 0.5 s lowers the throughput to 90 %. A ring at 100/s would suggest a saturation. */
	const struct column flight[] = {kpis[0], kpis[1], served[1], {"items", COLUMN_REAL, "", "", "items", SORT_COUNT}};
	const double brief[] = {100, 96, .6, .5, 500, 200, 180, .6, .5, 1000, 400, 361, .6, .5, 2000};
	write_runs(path, "workload.arrivals.rate", flight, 4, brief, 3);
	expect_figures(FIGURES(path, lines, .kind = "pareto"), 0);
	assert_prose(note_of(lines, "pareto.gp"),
		"Curves are from one replication. Each curve varies the arrival rate. Curves have no ring if items in "
		"flight at the end lower their throughput by over # %: set `warmup`.");
}

/* Two protocols that answer alike but for the highest load, and a third one that equals the first. */
TEST_WITH(test_meeting_curves, folder_setup, folder_teardown)
{
	static const char *const protocols[] = {"pbft", "raft", "qbft"};
	static const double rates[] = {100, 200, 400}, latencies[] = {.01, .011, .02};
	const struct column columns[] = {{"run", COLUMN_INT, "", ""}, {"point", COLUMN_INT, "", ""},
		{"replication", COLUMN_INT, "", ""}, {"seed", COLUMN_INT, "", ""}, {"protocol", COLUMN_STRING, "", ""},
		{"workload.arrivals.rate", COLUMN_REAL, "1/s", ""}, {"verdict", COLUMN_STRING, "", ""},
		{"throughput_per_s", COLUMN_REAL, "1/s", "", "throughput", SORT_VALUE},
		{"latency_p99_s", COLUMN_REAL, "s", "", "latency", SORT_TIME}};
	union cell cells[9][9] = {{{.integer = 0}}};
	for (int i = 0; i < 9; i++) {
		bool late = i == 5; /* raft at 400 */
		cells[i][0].integer = cells[i][1].integer = i;
		cells[i][4].string = protocols[i / 3];
		cells[i][5].real = rates[i % 3];
		cells[i][6].string = "completed";
		cells[i][7].real = rates[i % 3] * (i / 3 == 2 ? 1.001 : 1);
		cells[i][8].real = latencies[i % 3] * (late ? 2 : 1);
	}
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	write_table(path, "", columns, 9, &cells[0][0], 9);
	expect_figures(FIGURES(path, figures, .kind = "pareto"), 0);
	expect_text(caption_of(figures, "pareto.gp"), "Some curves coincide: pbft ≈ qbft.");
	/* The markers of pbft grow under two others, and at the last rate under one. */
	expect_text(file_text(figures, "pareto.dat"), " 1 1.14 0 0 0 0\n400 ");
}

/* Without attackers, no decision is corrupted: in one column, this panel is left out. */
TEST_WITH(test_panels_of_zeros, folder_setup, folder_teardown)
{
	static const char *const attacks[] = {"fang", "alie", "mimic"}, *const rules[] = {"krum", "mda", "caf"};
	const struct column columns[] = {{"run", COLUMN_INT, "", ""}, {"point", COLUMN_INT, "", ""},
		{"replication", COLUMN_INT, "", ""}, {"seed", COLUMN_INT, "", ""}, {"aggregator", COLUMN_STRING, "", ""},
		{"attacks.0.kind", COLUMN_STRING, "", ""}, {"attacks.0.count", COLUMN_REAL, "", ""},
		{"verdict", COLUMN_STRING, "", ""},
		{"corruption_rate", COLUMN_REAL, "1", "", "corrupted decisions", SORT_SHARE},
		{"mae", COLUMN_REAL, "kg", "", "error", SORT_VALUE}};
	union cell cells[27][10] = {{{.integer = 0}}};
	for (int i = 0; i < 27; i++) {
		cells[i][0].integer = cells[i][1].integer = i;
		cells[i][4].string = rules[i / 9];
		cells[i][5].string = attacks[i / 3 % 3];
		cells[i][6].real = i % 3;
		cells[i][7].string = "completed";
		cells[i][8].real = i % 3 == 0 ? 0 : .02 * i;
		cells[i][9].real = 1 + i;
	}
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	write_table(path, "", columns, 10, &cells[0][0], 27);
	expect_figures(FIGURES(path, figures, .kind = "accuracy", .width = FIGURE_COLUMN), 0);
	expect_text(caption_of(figures, "accuracy.gp"), "no attackers");
	char *script = file_text(figures, "accuracy.gp");
	double height = strtod(strstr(script, "height_pt = ") + strlen("height_pt = "), NULL);
	free(script);
	assert_true(height > 500 && height < 720); /* of a page with margins */
}

/* There is no half an attacker. */
TEST_WITH(test_whole_numbers, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	const struct column kpi = {"latency_mean_s", COLUMN_REAL, "s", "", "mean latency", SORT_TIME};
	const double rows[] = {0, .1, 1, .2, 2, .4};
	write_runs(path, "attacks.0.count", &kpi, 1, rows, 3);
	expect_figures(FIGURES(path, figures, .kind = "line"), 0);
	expect_text(file_text(figures, "line.gp"), "set xtics autofreq 1 ");
}

TEST_WITH(test_who_waits, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	const struct column kpis[] = {{"detection_s", COLUMN_REAL, "s", "", "time to detection", SORT_TIME},
		{"simulated_s", COLUMN_REAL, "s", "", "simulated time", SORT_TIME}};
	/* Times 1 2 2 3 4 5 6 8, the third, the fifth and the last censored: .875 .75 .6 .4 .2. */
	const double never = (double)NAN;
	const double rows[] = {1, 9, 2, 9, never, 2, 3, 9, never, 4, 5, 9, 6, 9, never, 8};
	write_runs(path, NULL, kpis, 2, rows, 8);
	expect_figures(FIGURES(path, figures, .kind = "survival"), 0);
	char *data = file_text(figures, "survival.dat");
	static const char *const steps[] = {"\n0 100 ", "\n1 87.5 ", "\n2 75 ", "\n3 60 ", "\n5 40 ", "\n6 20 ", "\n8 20 "};
	const char *at = data;
	for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++) {
		at = strstr(at, steps[i]);
		assert_non_null(at);
	}
	free(data);
	expect_text(caption_of(figures, "survival.gp"),
		"3 runs still without the detection of every attacker are censored at their end.");
	/* The last of three runs had no outage. */
	const struct column outages[] = {{"recovered_s", COLUMN_REAL, "s", "", "time until service is back", SORT_TIME},
		{"outage_from_s", COLUMN_REAL, "s", "", "", SORT_TIME}, kpis[1]};
	const double calm[] = {1, 5, 9, never, 5, 9, never, never, 9};
	write_runs(in_folder(state, "calm.h5"), NULL, outages, 3, calm, 3);
	expect_figures(FIGURES(in_folder(state, "calm.h5"), figures, .kind = "survival"), 0);
	expect_text(
		caption_of(figures, "survival.gp"), "1 run without an outage is left out.", "1 run still without a recovery");
	/* The last run waits 30 s in vain, and events of the others come within 0.2 s. */
	const double soon[] = {.1, 9, .2, 9, never, 30};
	write_runs(in_folder(state, "soon.h5"), NULL, kpis, 2, soon, 3);
	expect_figures(FIGURES(in_folder(state, "soon.h5"), figures, .kind = "survival"), 0);
	expect_text(caption_of(figures, "survival.gp"), "time to detection (s)", "The axis ends after the last event.");
}

/* Names along x are not cut where their lines fit side by side; a list is broken only where no line holds it. */
TEST_WITH(test_long_names, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5");
	sweep_write(path,
		&(struct sweep){.protocols = {"{kind: partition, groups: [[0, 1, 2, 3]]}",
							"{kind: partition, groups: [[0, 1, 2]]}", "{kind: partition, groups: [[0, 7]]}"},
			.counts_open_item = true});
	static const char *const shown[] = {"('partition, groups 0–3' 0, ", "('partition, '.\"\\n\".'groups 0–3' 0, "};
	for (int i = 0; i < 2; i++) {
		struct figures_request request = *FIGURES(path, in_folder(state, i == 0 ? "a" : "b"), .kind = "box",
			.kpi = "latency_mean_s", .width = i == 0 ? FIGURE_PAGE : FIGURE_COLUMN);
		expect_figures(&request, 0);
		char *script = file_text(request.directory, "box-latency_mean_s.gp");
		if (strstr(script, shown[i]) == NULL) {
			fail_msg("'%s' is not in: %s", shown[i], strstr(script, "set xtics"));
		}
		free(script);
		expect_text(caption_of(request.directory, "box-latency_mean_s.gp"), "left unanswered (partition, groups 0–3)");
	}
}

TEST_WITH(test_the_step, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	const struct column kpis[] = {{"attackers", COLUMN_REAL, "", "", "attackers", SORT_VALUE},
		{"tolerated", COLUMN_REAL, "", "", "tolerated", SORT_VALUE},
		{"corruption_rate", COLUMN_REAL, "share", "", "corrupted decisions", SORT_SHARE}};
	const double rows[] = {0, 0, 3, 0, .1, 1, 3, 0, .2, 2, 3, .01, .3, 3, 3, .02, .4, 4, 3, .9, .5, 5, 3, 1};
	write_runs(path, "attacks.0.fraction", kpis, 3, rows, 6);
	expect_figures(FIGURES(path, figures, .kind = "severity"), 0);
	expect_text(file_text(figures, "severity.gp"), "from first 3, graph 0 to first 3, graph 1");
	assert_prose(note_of(figures, "severity.gp"),
		"Curves are from one replication. Dotted lines mark f, the number of faulty validators that a protocol is "
		"set to tolerate. Shares of attackers are rounded to whole validators.");
	/* Below the decisions stand the runs that broke a promise. */
	unsafe_from = 2;
	write_runs(in_folder(state, "unsafe.h5"), "attacks.0.fraction", kpis, 3, rows, 6);
	unsafe_from = SIZE_MAX;
	expect_figures(FIGURES(in_folder(state, "unsafe.h5"), figures, .kind = "severity"), 0);
	expect_text(
		caption_of(figures, "severity.gp"), "one replication. Dotted lines mark f, the number", "unsafe runs (%)");
	/* The sweep has another order than the numbers of attackers, and there are errors without any attacker. */
	const double mixed[] = {0, 0, 3, .5, .1, 2, 3, .8, .2, 1, 3, .6};
	write_runs(in_folder(state, "mixed.h5"), "attacks.0.fraction", kpis, 3, mixed, 3);
	expect_figures(FIGURES(in_folder(state, "mixed.h5"), figures, .kind = "severity"), 0);
	expect_text(file_text(figures, "severity.dat"), "0 50 NaN NaN 1 0.5 0 0 0 0\n1 60 NaN NaN 1 0.5 0 0 0 0\n2 80 ");
}

/* Ten replications, most of them in the middle: the outline is widest there, lies as far to the left as to the
 * right, and ends where the density does. */
TEST_WITH(test_the_shape, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	const struct column kpi = {"latency_mean_s", COLUMN_REAL, "s", "", "mean latency", SORT_TIME};
	const double rows[] = {1, 4, 4.5, 5, 5, 5, 5, 5.5, 6, 9};
	write_runs(path, NULL, &kpi, 1, rows, 10);
	expect_figures(FIGURES(path, figures, .kind = "violin"), 0);
	char *data = file_text(figures, "violin.dat");
	const char *at = strstr(data, "outlines");
	double x, y, least = INFINITY, most = -INFINITY, widest = 0, widest_at = 0;
	while ((at = strchr(at, '\n')) != NULL && sscanf(++at, "%lf %lf", &x, &y) == 2) {
		least = fmin(least, y);
		most = fmax(most, y);
		widest_at = x > widest ? y : widest_at;
		widest = fmax(widest, x);
	}
	assert_true(least >= 0 && least < 1);
	assert_true(most > 9 && most < 11);
	assert_near(widest_at, 5, .2);
	free(data);
	write_runs(in_folder(state, "few.h5"), NULL, &kpi, 1, rows, 7);
	expect_figures(FIGURES(in_folder(state, "few.h5"), figures, .kind = "violin"), 2, "at least eight replications");
}

TEST_WITH(test_what_stopped, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	const struct column kpis[] = {{"availability", COLUMN_REAL, "share", "", "availability", SORT_SHARE},
		{"outage_max_s", COLUMN_REAL, "s", "", "longest outage", SORT_TIME}};
	const double rows[] = {4, 1, .1, 7, .75, 5, 10, .5, 9}, served[] = {4, 1, .1, 7, 1, .2};
	write_runs(path, "validators", kpis, 2, rows, 3);
	expect_figures(FIGURES(path, figures, .kind = "availability"), 0);
	expect_text(file_text(figures, "availability.gp"), "longest outage");
	write_runs(in_folder(state, "served.h5"), "validators", kpis, 2, served, 2);
	expect_figures(FIGURES(in_folder(state, "served.h5"), figures, .kind = "availability"), 2, "is 100 % in every run");
	/* The only outages are those of an unsafe run. */
	unsafe_from = 2;
	write_runs(
		in_folder(state, "unsafe.h5"), "validators", kpis, 2, (const double[]){4, 1, .1, 7, 1, .2, 10, .5, 9}, 3);
	unsafe_from = SIZE_MAX;
	expect_figures(FIGURES(in_folder(state, "unsafe.h5"), figures, .kind = "availability"), 0);
	expect_text(file_text(figures, "availability.svg"), ">50‡<");
}

/* Panels side by side stand below each other in one column: the page is half as wide. */
TEST_WITH(test_one_column, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5");
	sweep_write(path, &(struct sweep){0});
	double width[2], height[2];
	for (int i = 0; i < 2; i++) {
		struct figures_request request = *FIGURES(
			path, in_folder(state, i == 0 ? "a" : "b"), .kind = "cost", .width = i == 0 ? FIGURE_PAGE : FIGURE_COLUMN);
		expect_figures(&request, 0);
		char *script = file_text(request.directory, "cost.gp");
		width[i] = strtod(strstr(script, "width_pt = ") + strlen("width_pt = "), NULL);
		height[i] = strtod(strstr(script, "height_pt = ") + strlen("height_pt = "), NULL);
		free(script);
	}
	assert_near(width[0], 496, 1);
	assert_near(width[1], 241, 1);
	assert_true(height[1] > 1.5 * height[0]);
}
