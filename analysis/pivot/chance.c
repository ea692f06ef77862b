/* The sentences about what differs between the replications of a pivot. The caller owns the text. */
#include "cell.h"

#include "results/acted_keys.h"
#include "runs/frame.h"
#include "runs/labels.h"
#include "runs/study_keys.h"

/* Begins a sentence. */
#define SAY(out, size, ...) \
	(text_append(out, size, "%s", (out)[0] != '\0' ? " " : ""), text_append(out, size, __VA_ARGS__))

enum chance { CHANCE_TIMING, CHANCE_LIARS, CHANCE_LIES, CHANCE_ROWS, CHANCE_DEALING, CHANCE_NOISE, CHANCES };

static bool is_set(const char *setting)
{
	return setting[0] != '\0' && strcmp(setting, "none") != 0 && strcmp(setting, "0") != 0;
}

static bool has_attack_setting(const struct frame *frame, size_t row, size_t attack, const char *name)
{
	char key[SETTING_KEY_BYTES];
	snprintf(key, sizeof(key), "attacks.%zu.%s", attack, name);
	return is_set(frame_setting(frame, row, key));
}

/* Adds what the replications of a row's point draw anew, by its settings. Returns whether all read the same rows. */
static bool find_chances(const struct frame *frame, size_t row, bool drawn[CHANCES])
{
	for (size_t i = 0; has_attack_setting(frame, row, i, "kind"); i++) {
		char part[32];
		snprintf(part, sizeof(part), "attacks.%zu", i);
		drawn[CHANCE_LIES] |= frame_has_fact(frame, row, part, "depends on chance");
		drawn[CHANCE_LIARS] |= !has_attack_setting(frame, row, i, "nodes") &&
			!has_attack_setting(frame, row, i, "nodes.0") &&
			(has_attack_setting(frame, row, i, "count") || has_attack_setting(frame, row, i, "fraction"));
	}
	const bool has_table = !frame_has_fact(frame, row, "workload", "generates its data") &&
		(is_set(frame_setting(frame, row, "workload.data")) || is_set(frame_setting(frame, row, "workload.data.kind")));
	const bool draws_rows = frame_has_fact(frame, row, "workload", "draws rows") ||
		frame_has_fact(frame, row, "workload", "offers gradients");
	drawn[CHANCE_ROWS] |= has_table && draws_rows;
	drawn[CHANCE_DEALING] |= !draws_rows && is_set(frame_setting(frame, row, "summary.deals_rows"));
	drawn[CHANCE_NOISE] |= frame_has_fact(frame, row, "workload", has_table ? "adds noise" : "offers predictions");
	return has_table && !draws_rows;
}

bool cell_ignores_seed(const struct pivot *pivot, const struct pivot_cell *cell)
{
	const char *list = frame_acted_keys(pivot->request.frame, cell->row);
	for (struct acted_key acted; acted_key_next(&list, &acted);) {
		if (strcmp(acted.deed, DEED_UNUSED) == 0) {
			return true;
		}
	}
	return false;
}

/* Intervals and tests cover only what differs between replications. The latencies show whether the timing does. */
void pivot_say_chance(const struct pivot *pivot, char *out, size_t size)
{
	static const char *const words[CHANCES] = {"timing (delays or arrivals)", "choice of attackers", "falsified values",
		"choice or order of samples", "split of the training samples among the validators", "noise"};
	const struct frame *frame = pivot->request.frame;
	if (frame->table != NULL || frame->file == NULL || study_setting(frame, "facts.workload")[0] == '\0') {
		return; /* only the stored facts of the plugins tell what is random */
	}
	bool drawn[CHANCES] = {false}, is_random = false;
	size_t n_same_rows = 0, n_drawn = 0;
	struct pivot points;
	pivot_open(&points, &(struct pivot_request){frame, pivot->request.selected, ALL_KEYS, .kpi = "latency_mean_s"});
	for (const struct pivot_cell *cell = points.cells; cell < points.cells + points.n; cell++) {
		is_random |= cell->n_replications > 1 && !cell->identical;
		drawn[CHANCE_TIMING] |= cell->estimate.n > 1 && !cell->constant;
		n_same_rows += find_chances(frame, cell->row, drawn);
	}
	for (size_t i = 0; i < CHANCES; i++) {
		n_drawn += drawn[i];
	}
	if (is_random && n_drawn > 0) {
		SAY(out, size, "The replications differ in their ");
		for (size_t i = 0, n_said = 0; i < CHANCES; i++) {
			if (drawn[i]) {
				list_append(out, size, words[i], n_said++, n_drawn);
			}
		}
		text_append(out, size, ".");
	}
	if (n_same_rows > 0) {
		SAY(out, size,
			"%s replications use the same rows of the table, so the result may not generalise beyond these rows.",
			n_same_rows < points.n ? "At some points, all" : "All");
	} else if (drawn[CHANCE_ROWS]) {
		SAY(out, size, "All samples come from one table, so the result may not generalise to other data.");
	}
	pivot_close(&points);
}
