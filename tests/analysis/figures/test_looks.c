/* What a reader of a figure relies on: colours, units of axes, single runs, legends and fonts. */
#include "sweep_file.h"

#include <stdlib.h>
#include <string.h>

#define WHERE(...) \
	.where = ((const char *const[]){__VA_ARGS__}), .n_where = sizeof((const char *[]){__VA_ARGS__}) / sizeof(char *)

static char *script_of(void **state, const struct figures_request *request)
{
	struct figures_request named = *request;
	named.path = in_folder(state, "r.h5");
	named.directory = in_folder(state, "figures");
	named.name = "f";
	expect_figures(&named, 0);
	return file_text(named.directory, "f.gp");
}

#define SCRIPT(...) script_of(state, FIGURES(NULL, NULL, __VA_ARGS__))

/* The protocols are none, raft and pbft. */
TEST_WITH(test_colours_stay, folder_setup, folder_teardown)
{
	sweep_write(in_folder(state, "r.h5"), &(struct sweep){0});
	expect_text(SCRIPT(.kind = "latency-cdf", WHERE("protocol=raft")), "with steps ls 2", NOT "steps ls 1");
	expect_text(
		SCRIPT(.kind = "cost", WHERE("protocol=pbft", "protocol=raft")), "colour(2)", "colour(1)", NOT "colour(3)");
	expect_text(
		SCRIPT(.kind = "box", .kpi = "latency_mean_s", .colours = "qbft, tusk,mad,pbft", WHERE("protocol=pbft")),
		"colour(4)", NOT "colour(3)");
}

/* "mad scorer" and "30 % attackers" name their keys, and "raft" does not. */
TEST_WITH(test_titles_name_only_open_keys, folder_setup, folder_teardown)
{
	sweep_write(in_folder(state, "r.h5"), &(struct sweep){0});
	expect_text(SCRIPT(.kind = "box", .kpi = "latency_mean_s"), "'mean latency for each protocol'");
	expect_text(SCRIPT(.kind = "accuracy"), "'accuracy of decisions'");
}

TEST_WITH(test_axes_take_units, folder_setup, folder_teardown)
{
	const char *path = in_folder(state, "r.h5"), *figures = in_folder(state, "figures");
	sweep_write(path, &(struct sweep){0});
	struct figure_range range;
	struct figure_mark mark;
	assert_false(figure_range_parse("1 kB:2 s", &range) || figure_range_parse("2 s:500 ms", &range));
	assert_true(figure_range_parse("50000 us:0.4 s", &range));
	assert_true(figure_mark_parse("y=0.25 s", &mark));
	expect_text(SCRIPT(.kind = "box", .kpi = "latency_mean_s", .y_range = range, .mark = mark), "set yrange [50:400]",
		"graph 1, first 250 nohead");
	assert_true(figure_mark_parse("x=15 %", &mark));
	expect_text(SCRIPT(.kind = "line", .x = "attacks.0.fraction", .mark = mark), "from first 0.15, graph 0");
	expect_figures(FIGURES(path, figures, .kind = "box", .kpi = "latency_mean_s", .y_range = {0, 5, "kB"}), 2,
		"`kB` does not fit the y axis, which is in ms");
	char *said = NULL;
	size_t n;
	FILE *log = open_memstream(&said, &n);
	free(SCRIPT(.kind = "box", .kpi = "latency_mean_s", .y_range = {0, 50000}, .log = log, .note = "none"));
	fclose(log);
	expect_text(
		said, "--yrange ends at 50000 ms, but the values end at 330 ms", "The caption would be: Points show the 4");
}

/* Without a scorer, 80 and 81 % of the decisions are wrong. */
TEST_WITH(test_two_runs_are_shown, folder_setup, folder_teardown)
{
	const char *figures = in_folder(state, "figures");
	sweep_write(in_folder(state, "r.h5"), &(struct sweep){.n_replications = 2});
	expect_text(SCRIPT(.kind = "line", .x = "attacks.0.fraction"), "dots show", NOT "filledcurves");
	expect_text(file_text(figures, "f.dat"), "\n0.3 80\n", "\n0.3 81\n");
	expect_text(SCRIPT(.kind = "accuracy"), "dots show", "with labels");
	expect_text(file_text(figures, "f.dat"), " 80.5 73.", " 2 80 81 ");
}

TEST_WITH(test_fonts_and_heat, folder_setup, folder_teardown)
{
	const char *figures = in_folder(state, "figures");
	sweep_write(in_folder(state, "r.h5"), &(struct sweep){.counts_open_item = true});
	assert_false(figure_font_is_plain("a'b") || figure_font_is_plain("a,9") || figure_font_is_plain(""));
	expect_text(SCRIPT(.kind = "heat", .font = "Some Serif"), "set colorbox", "set palette negative");
	expect_text(file_text(figures, "f.svg"), "font-family=\"Some Serif,", ">81.5†<", ">0†<");
}
