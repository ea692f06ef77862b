/* Names that try to be gnuplot's commands, files that lack what a figure needs, and a machine that
 * lacks gnuplot. */
#include "sweep_file.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

TEST_WITH(test_names_are_text, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	char mark[300], inside[700];
	snprintf(mark, sizeof(mark), "%s", in_folder(state, "mark"));
	snprintf(inside, sizeof(inside), "'; !touch %s; '`touch %s`", mark, mark);
	sweep_write(path,
		&(struct sweep){.protocols = {inside, "{/*9 b} $1 @x\\n\n%s <b>&", "it's %s_a^b\xff\x01"},
			.scorer_key = "x'\n!touch mark"});
	expect_figures(FIGURES(path, figures), 0);
	FILE *touched = fopen(mark, "r");
	assert_null(touched);
	expect_text(file_text(figures, "latency-cdf.svg"), "it’s %s_a^b?", "&lt;b", "{/*9 b} $1 @x\\n %s", "!touch");
	/* Along x gnuplot would take it for a number's format. */
	expect_figures(FIGURES(path, figures, .kind = "box", .kpi = "latency_mean_s"), 0);
	expect_text(file_text(figures, "box-latency_mean_s.svg"), "it’s %s_a^b?");
}

TEST_WITH(test_missing_tables, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	sweep_write(path, &(struct sweep){.no_tables = true});
	char *said = NULL;
	size_t length;
	FILE *log = open_memstream(&said, &length);
	struct figures_request request = *FIGURES(path, figures, .log = log);
	expect_figures(&request, 0);
	fflush(log);
	assert_null(strchr(said, ' ')); /* only the paths of the figures */
	request.say_skipped = true;
	expect_figures(&request, 0);
	fclose(log);
	assert_non_null(strstr(said, "skipped latency-cdf: the file has no decisions"));
	assert_non_null(strstr(said, "skipped series: the file has no series"));
	assert_non_null(strstr(said, "cost.svg"));
	free(said);
	request.log = NULL;
	request.kind = "series";
	expect_figures(&request, 2, "no series");
}

TEST_WITH(test_undefined, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	sweep_write(path, &(struct sweep){.no_tables = true, .undefined = true});
	expect_figures(FIGURES(path, figures), 2, "nothing to show");
}

TEST_WITH(test_verdicts_are_said, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	sweep_write(path, &(struct sweep){.verdict = "stalled"});
	expect_figures(FIGURES(path, figures, .kind = "accuracy"), 0);
	expect_text(caption_of(figures, "accuracy.gp"), "†: some runs halted.");
}

TEST_WITH(test_unknown_names, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	sweep_write(path, &(struct sweep){0});
	expect_figures(FIGURES(path, figures, .kind = "bocks"), 2, "`bocks`; did you mean `box`?");
	struct figures_request request = *FIGURES(path, figures, .kpi = "latency_mean");
	expect_figures(&request, 2, "did you mean `latency_mean_s`?");
	request.kpi = NULL;
	request.by = "protocl";
	expect_figures(&request, 2, "did you mean `protocol`?");
	request.by = NULL;
	request.kind = "latency-cdf";
	request.kpi = "mae";
	expect_figures(&request, 2, "always show the same KPIs");
}

TEST_WITH(test_environment, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	expect_figures(FIGURES(path, figures), 3); /* no file */
	sweep_write(path, &(struct sweep){0});
	struct figures_request request = {
		.path = path, .directory = figures, .formats = FIGURE_SVG, .gnuplot_data = in_folder(state, "nowhere")};
	expect_figures(&request, 3, "nowhere/style.gp");
	char *known = strdup(getenv("PATH"));
	setenv("PATH", figures, 1);
	expect_figures(FIGURES(path, figures, .kind = "box"), 3, "gnuplot is missing");
	setenv("PATH", known, 1);
	free(known);
	/* A file stands where the folder should be. */
	expect_figures(FIGURES(path, path, .kind = "box"), 3, "sweep.h5");
}

/* Puts a gnuplot of our own before the system's. */
static void plant_gnuplot(const char *folder, const char *script)
{
	char path[512];
	mkdir(folder, 0700);
	snprintf(path, sizeof(path), "%s/gnuplot", folder);
	FILE *file = fopen(path, "w");
	assert_non_null(file);
	fputs(script, file);
	fclose(file);
	assert_int_equal(chmod(path, 0700), 0);
	snprintf(path, sizeof(path), "%s:/usr/bin:/bin", folder);
	setenv("PATH", path, 1);
}

TEST_WITH(test_a_gnuplot_that_does_not_do_its_work, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	const char *programs = in_folder(state, "programs");
	char *known = strdup(getenv("PATH"));
	sweep_write(path, &(struct sweep){0});
	/* What an earlier one has drawn must not pass for this one's. */
	expect_figures(FIGURES(path, figures, .kind = "box"), 0);
	plant_gnuplot(programs, "#!/bin/sh\nexit 0\n");
	expect_figures(FIGURES(path, figures, .kind = "box"), 3, "wrote no ", "figures/box.svg");
	plant_gnuplot(programs, "#!/bin/sh\n: > box.svg.partial\n");
	expect_figures(FIGURES(path, figures, .kind = "box"), 3, "wrote no ");
	/* A full disk cuts the file. The earlier figure stays. */
	plant_gnuplot(programs, "#!/bin/sh\nhead -c 4096 box.svg > box.svg.partial\n");
	expect_figures(FIGURES(path, figures, .kind = "box"), 3, "wrote no complete ");
	/* One that hangs, with a child that holds on to what it was given, or having let go of it. */
	static const char *const hanging[] = {
		"#!/bin/sh\necho wait >&2\nsleep 1000\n", "#!/bin/sh\nexec 2> /dev/null\nsleep 1000\n"};
	for (int i = 0; i < 2; i++) {
		plant_gnuplot(programs, hanging[i]);
		struct figures_request request = *FIGURES(path, figures, .kind = "box", .gnuplot_seconds_max = 1);
		expect_figures(
			&request, 3, "did not finish box.gp within 1 s and was stopped", i == 0 ? "it had said: wait" : "");
	}
	plant_gnuplot(programs, "#!/bin/sh\nkill -SEGV $$\n");
	expect_figures(FIGURES(path, figures, .kind = "box"), 3, "gnuplot failed on box.gp: Segmentation fault");
	setenv("PATH", known, 1);
	free(known);
}

/* A user's own settings don't reach the figures. */
TEST_WITH(test_settings_of_the_environment, folder_setup, folder_teardown)
{
	static const char *const settings[][2] = {{"GNUTERM", "svg size 100,100 mouse"}, {"GNUTERM", "nonsense"},
		{"GNUPLOT_LIB", "/nowhere"}, {"GDFONTPATH", "/nowhere"}, {"GNUPLOT_DEFAULT_GDFONT", "nothing"}};
	const char *path = in_folder(state, "sweep.h5"), *figures = in_folder(state, "figures");
	const char *programs = in_folder(state, "programs");
	sweep_write(path, &(struct sweep){0});
	expect_figures(FIGURES(path, figures, .kind = "box"), 0);
	char *expected = file_text(figures, "box.svg");
	for (size_t i = 0; i < sizeof(settings) / sizeof(settings[0]); i++) {
		setenv(settings[i][0], settings[i][1], 1);
		expect_figures(FIGURES(path, figures, .kind = "box"), 0);
		char *svg = file_text(figures, "box.svg");
		assert_string_equal(svg, expected);
		free(svg);
	}
	/* Not one of them is passed on; others are. */
	char *known = strdup(getenv("PATH"));
	setenv("SYNOD_TEST", "passed on", 1);
	plant_gnuplot(programs, "#!/bin/sh\n(env; echo '</svg>') > box.svg.partial\n");
	expect_figures(FIGURES(path, figures, .kind = "box"), 0);
	char *passed = file_text(figures, "box.svg");
	assert_non_null(strstr(passed, "SYNOD_TEST=passed on"));
	for (size_t i = 0; i < sizeof(settings) / sizeof(settings[0]); i++) {
		assert_null(strstr(passed, settings[i][0]));
		unsetenv(settings[i][0]);
	}
	setenv("PATH", known, 1);
	free(known);
	free(passed);
	free(expected);
}
