/* Which runs stand behind the points of a figure and the cells of a table, in random grids that lack some points. */
#include "sweep_file.h"

#include "figures/point_estimate.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define KEYS 3
#define POINTS 27 /* three levels of each key */
#define GRIDS 150

static const char *const levels[KEYS][3] = {{"ant", "bee", "cat"}, {"dog", "eel", "fox"}, {"gnu", "hen", "jay"}};

static unsigned draw(uint64_t *seed, unsigned n)
{
	*seed = *seed * 6364136223846793005u + 1442695040888963407u;
	return (unsigned)(*seed >> 33) % n;
}

/* Each run has another value for each setting of the keys that matter, which are random. */
static void open_grid(const char *path, uint64_t *seed, struct frame *frame, double values[POINTS])
{
	static const struct column columns[] = {{"run", COLUMN_INT, "", ""}, {"point", COLUMN_INT, "", ""},
		{"replication", COLUMN_INT, "", ""}, {"seed", COLUMN_INT, "", ""}, {"a", COLUMN_STRING, "", ""},
		{"b", COLUMN_STRING, "", ""}, {"c", COLUMN_STRING, "", ""}, {"verdict", COLUMN_STRING, "", ""}};
	union cell cells[POINTS][8];
	const unsigned matters = draw(seed, 8), fifths = 1 + draw(seed, 4);
	int64_t n = 0;
	for (unsigned point = 0; point < POINTS; point++) {
		if (draw(seed, 5) >= fifths && point != POINTS - 1) {
			continue;
		}
		const unsigned a = point / 9, b = point / 3 % 3, c = point % 3;
		const union cell row[] = {{.integer = n}, {.integer = n}, {.integer = 0}, {.integer = 1},
			{.string = levels[0][a]}, {.string = levels[1][b]}, {.string = levels[2][c]}, {.string = "completed"}};
		memcpy(cells[n], row, sizeof(row));
		values[n++] = (matters & 1 ? 100 * a : 0) + (matters & 2 ? 10 * b : 0) + (matters & 4 ? c : 0);
	}
	remove(path);
	write_table(path, "title: made up\n", columns, 8, cells[0], (size_t)n);
	struct results_error error;
	assert_true(frame_open(frame, path, NULL, 0, &error));
}

static bool agree(const struct frame *frame, unsigned keys, size_t a, size_t b)
{
	bool equal = true;
	for (size_t f = 0; f < KEYS; f++) {
		equal &= !(keys >> f & 1) || frame->factors[f].of_row[a] == frame->factors[f].of_row[b];
	}
	return equal;
}

static unsigned unassigned_keys(const struct layout *layout)
{
	return layout->unassigned[0] + 2u * layout->unassigned[1] + 4u * layout->unassigned[2];
}

/* Is a run in the figure that has the same levels of `keys` as row a, and of `more` as row b? */
static bool is_drawn(const struct layout *layout, unsigned keys, size_t a, unsigned more, size_t b)
{
	bool drawn = false;
	for (size_t row = 0; row < layout->frame->n_rows; row++) {
		drawn |= layout->shown[0]->pivot.counted[row] && agree(layout->frame, keys, row, a) &&
			agree(layout->frame, more, row, b);
	}
	return drawn;
}

TEST(each_run_is_represented_or_a_caveat_names_it)
{
	const char *path = in_folder(state, "r.h5");
	uint64_t seed = 1;
	size_t n_inert = 0, n_left_out = 0, n_unlike = 0;
	for (size_t grid = 0; grid < GRIDS; grid++) {
		struct frame frame;
		struct layout layout;
		double values[POINTS];
		open_grid(path, &seed, &frame, values);
		layout_init(&layout, &frame, (const double *const[]){values}, 1, draw(&seed, 2) << draw(&seed, KEYS));
		/* A table of the report has a column for each of these keys, and one run stands for all runs of a row. */
		const unsigned keys = unassigned_keys(&layout);
		for (size_t a = 0; a < frame.n_rows; a++) {
			for (size_t b = 0; b < frame.n_rows; b++) {
				assert_true(!agree(&frame, keys, a, b) || values[a] == values[b]);
			}
		}
		for (enum axis_id axis = AXIS_X; axis <= AXIS_COLOUR && layout_next(&layout, 3) >= 0; axis++) {
			layout_assign(&layout, axis, (size_t)layout_next(&layout, 3));
		}
		layout_finish(&layout);
		char caption[CAPTION_MAX] = "", further[CAVEATS_BYTES] = "";
		frame.further = further;
		struct shown_kpi kpi = {.column = &(struct column){.name = "value", .unit = ""}, .values = values};
		layout_show(&layout, &kpi);
		layout_describe_runs(&layout, false, caption, sizeof(caption));
		const unsigned averaged = unassigned_keys(&layout);
		const char *left_out = strstr(
			strstr(further, "The means omit ") != NULL ? further : caption, "The means omit ");
		assert_true((left_out != NULL) == (strstr(caption, "The means omit ") != NULL));
		bool comparable = true;
		for (size_t a = 0; a < frame.n_rows; a++) {
			if (!is_drawn(&layout, keys, a, 0, a)) {
				assert_non_null(left_out);
				assert_non_null(strstr(left_out, frame.factors[2].levels[frame.factors[2].of_row[a]]));
			}
			for (size_t b = 0; b < frame.n_rows; b++) {
				comparable &= !kpi.pivot.counted[b] || is_drawn(&layout, keys & ~averaged, a, averaged, b);
			}
		}
		assert_true(comparable);
		n_inert += layout.inert[0] != '\0';
		n_left_out += left_out != NULL;
		n_unlike += strstr(caption, "there is no mean") != NULL;
		pivot_close(&kpi.pivot);
		layout_free(&layout);
		frame_close(&frame);
	}
	assert_true(n_inert > 0 && n_left_out > 0 && n_unlike > 0);
}

ALL_TESTS_WITH(folder_setup, folder_teardown);
