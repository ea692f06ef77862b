#include "fault_windows.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "figures/gnuplot/gnuplot_script.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define NAME_CHARACTERS 30
#define SHOWN_MAX 6 /* windows in a caption */

static enum fault_phase phase_named(const char *name)
{
	for (enum fault_phase phase = 0; phase < FAULT_PHASES; phase++) {
		if (strcmp(name, fault_phase_name(phase)) == 0) {
			return phase;
		}
	}
	return FAULT_REMARK;
}

void fault_windows_add(
	struct fault_windows *windows, size_t row, double time_s, int64_t node, const char *name, enum fault_phase phase)
{
	if (phase == FAULT_BEGINS || phase == FAULT_STEP) {
		struct fault_window *window = &windows->windows[windows->n++];
		*window = (struct fault_window){
			.row = row, .node = node, .from_s = time_s, .until_s = phase == FAULT_STEP ? time_s : INFINITY};
		snprintf(window->what, sizeof(window->what), "%s", name);
	} else if (phase == FAULT_ENDS) {
		for (size_t i = windows->n; i-- > 0 && windows->windows[i].row == row;) {
			struct fault_window *window = &windows->windows[i];
			if (isinf(window->until_s) && window->node == node && strcmp(window->what, name) == 0) {
				window->until_s = time_s;
				break;
			}
		}
	}
}

bool fault_windows_read(struct fault_windows *windows, const struct frame *frame, struct results_error *error)
{
	*windows = (struct fault_windows){0};
	const struct table_schema *schema;
	const struct block *block = results_table(frame->file, TABLE_FAULTS, &schema, error);
	if (block == NULL) {
		return error->text[0] == '\0';
	}
	int run = schema_find(schema, "run"), time = schema_find(schema, "time_s");
	int node = schema_find(schema, "node"), fault = schema_find_text(schema, "fault");
	int phase = schema_find_text(schema, "phase"), source = schema_find(schema, "source");
	if (run < 0 || time < 0 || node < 0 || fault < 0 || phase < 0) {
		return true;
	}
	windows->windows = memory_zeroed(block->n_rows, sizeof(*windows->windows));
	for (size_t i = 0; i < block->n_rows; i++) {
		size_t row = frame_row(frame, block_get(block, schema, i, (size_t)run).integer);
		const size_t n_before = windows->n;
		if (row != SIZE_MAX) {
			fault_windows_add(windows, row, block_get(block, schema, i, (size_t)time).real,
				block_get(block, schema, i, (size_t)node).integer, block_get(block, schema, i, (size_t)fault).string,
				phase_named(block_get(block, schema, i, (size_t)phase).string));
		}
		if (source >= 0 && windows->n > n_before) {
			struct fault_window *window = &windows->windows[n_before];
			text_clean(
				window->who, sizeof(window->who), block_get(block, schema, i, (size_t)source).string, NAME_CHARACTERS);
		}
	}
	return true;
}

void fault_windows_finish(struct fault_windows *windows)
{
	free(windows->windows);
	*windows = (struct fault_windows){0};
}

static int compare_windows(const void *a, const void *b)
{
	const struct fault_window *x = a, *y = b;
	if (x->from_s != y->from_s) {
		return x->from_s < y->from_s ? -1 : 1;
	}
	if (x->until_s != y->until_s) {
		return x->until_s < y->until_s ? -1 : 1;
	}
	int what = strcmp(x->what, y->what);
	if (what == 0 && x->row == y->row) {
		return strcmp(x->who, y->who);
	}
	return what != 0 ? what : (x->row > y->row) - (x->row < y->row);
}

static bool same_window(const struct fault_window *x, const struct fault_window *y)
{
	return x->from_s == y->from_s && x->until_s == y->until_s && strcmp(x->what, y->what) == 0;
}

/* One window for n that differ only in their runs and sources. It names the sources if all runs have the same few. */
static struct fault_window merged(const struct fault_window *same, size_t n)
{
	struct fault_window window = same[0];
	size_t n_own = 1;
	while (n_own < n && same[n_own].row == window.row) {
		n_own++;
	}
	bool named = n % n_own == 0;
	for (size_t i = 1; i < n && named; i++) {
		if (i < n_own) {
			named = *same[i].who != '\0' &&
				strlen(window.who) + strlen(" and ") + strlen(same[i].who) < sizeof(window.who);
			text_append(window.who, sizeof(window.who), " and %s", same[i].who);
		} else {
			named = strcmp(same[i].who, same[i % n_own].who) == 0 && same[i].row == same[i - i % n_own].row;
		}
	}
	if (!named || *same[0].who == '\0') {
		window.who[0] = '\0';
	}
	return window;
}

struct fault_windows fault_windows_common(
	const struct fault_windows *windows, const struct layout *layout, size_t panel)
{
	const size_t *panels = layout->axes[AXIS_PANEL].of_row;
	size_t n_runs = 0, n = 0;
	for (size_t row = 0; row < layout->frame->n_rows; row++) {
		n_runs += layout->selected[row] && panels[row] == panel;
	}
	struct fault_windows shared = {.windows = memory_zeroed(windows->n, sizeof(*shared.windows))};
	for (size_t i = 0; i < windows->n; i++) {
		size_t row = windows->windows[i].row;
		if (layout->selected[row] && panels[row] == panel) {
			shared.windows[n++] = windows->windows[i];
		}
	}
	sort_stable(shared.windows, n, sizeof(*shared.windows), compare_windows);
	for (size_t i = 0, first, n_own; i < n;) {
		for (first = i, n_own = 0; i < n && same_window(&shared.windows[i], &shared.windows[first]); i++) {
			n_own += i == first || shared.windows[i].row != shared.windows[i - 1].row;
		}
		if (2 * n_own >= n_runs) {
			shared.windows[shared.n++] = merged(&shared.windows[first], i - first);
		}
	}
	return shared;
}

void fault_windows_draw(const struct fault_windows *shared, FILE *script, double begin_s, double end_s)
{
	for (size_t i = 0; i < shared->n; i++) {
		const struct fault_window *window = &shared->windows[i];
		double from_s = fmax(window->from_s, begin_s), until_s = fmin(window->until_s, end_s);
		if (window->from_s > end_s || window->until_s < begin_s) {
			continue;
		}
		if (until_s > from_s) {
			fprintf(script,
				"set object rectangle from first %.10g, graph 0 to first %.10g, graph 1 back "
				"fc rgb grey_dark fs transparent solid %g noborder\n",
				from_s, until_s, PLOT_SHADE);
		} else {
			fprintf(script,
				"set arrow from first %.10g, graph 0 to first %.10g, graph 1 nohead back lw 0.8 dt 3 "
				"lc rgb grey_note\n",
				window->from_s, window->from_s);
		}
	}
}

void fault_windows_describe(const struct fault_windows *shared, char *out, size_t size)
{
	for (size_t i = 0; i < shared->n && i < SHOWN_MAX; i++) {
		const struct fault_window *window = &shared->windows[i];
		text_append(out, size, "%s the %s", i == 0 ? " Grey marks" : i + 1 == shared->n ? " and" : ",", window->what);
		if (*window->who != '\0') {
			text_append(out, size, " of %s", window->who);
		}
		if (window->until_s == window->from_s) {
			text_append(out, size, " at %.6g s", window->from_s);
		} else if (isinf(window->until_s)) {
			text_append(out, size, " from %.6g s on", window->from_s);
		} else {
			text_append(out, size, " from %.6g to %.6g s", window->from_s, window->until_s);
		}
	}
	if (shared->n > SHOWN_MAX) {
		text_append(out, size, " and %zu more", shared->n - SHOWN_MAX);
	}
	text_append(out, size, shared->n > 0 ? "." : "");
}

void fault_windows_caption(const struct fault_windows *windows, const struct layout *layout, char *out, size_t size)
{
	char first[1000] = "", words[1000];
	for (size_t p = 0; p < layout->axes[AXIS_PANEL].n; p++) {
		struct fault_windows shared = fault_windows_common(windows, layout, p);
		words[0] = '\0';
		fault_windows_describe(&shared, words, sizeof(words));
		fault_windows_finish(&shared);
		if (p == 0) {
			snprintf(first, sizeof(first), "%s", words);
		} else if (strcmp(first, words) != 0) {
			snprintf(first, sizeof(first), " Grey marks the faults.");
			break;
		}
	}
	text_append(out, size, "%s", first);
}

const char *fault_windows_name(const struct fault_windows *windows, const struct layout *layout, char out[LABEL_MAX])
{
	out[0] = '\0';
	for (size_t p = 0; p < layout->axes[AXIS_PANEL].n; p++) {
		struct fault_windows shared = fault_windows_common(windows, layout, p);
		for (const struct fault_window *window = shared.windows; window < shared.windows + shared.n; window++) {
			if (window->until_s > window->from_s && strcmp(out, window->what) != 0) {
				snprintf(out, LABEL_MAX, "%s", out[0] == '\0' ? window->what : "faults");
			}
		}
		fault_windows_finish(&shared);
	}
	return out[0] == '\0' ? NULL : out;
}
