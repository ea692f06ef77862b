#include "candidate_predictions.h"
#include "craft.h"

#include "workloads/steady_rows.h"

#include <stdlib.h>
#include <string.h>

static int n_choices(const struct param *param)
{
	int n = 1;
	for (const char *at = param->choices; *at != '\0'; at++) {
		n += *at == '|';
	}
	return n;
}

static int choice_of(const struct param *param)
{
	size_t length = strlen(param->fallback);
	int choice = 0;
	for (const char *at = param->choices;
		 strncmp(at, param->fallback, length) != 0 || (at[length] != '|' && at[length] != '\0'); choice++) {
		at += strcspn(at, "|") + 1;
	}
	return choice;
}

/* Sets numbers and choices to their defaults. Crafted rows depend on no other settings. */
static void defaults(const struct plugin *plugin, char *settings)
{
	for (const struct param *param = plugin->params; param->name != NULL; param++) {
		void *at = settings + param->offset;
		if (param->kind == PARAM_REAL) {
			*(double *)at = strtod(param->fallback, NULL);
		} else if (param->kind == PARAM_INT) {
			*(int64_t *)at = strtoll(param->fallback, NULL, 10);
		} else if (param->kind == PARAM_CHOICE) {
			*(int *)at = choice_of(param);
		}
	}
}

/* Advances to the next combination of choices. False after the last. */
static bool next(const struct plugin *plugin, char *settings)
{
	for (const struct param *param = plugin->params; param->name != NULL; param++) {
		if (param->kind == PARAM_CHOICE) {
			int *choice = (int *)(void *)(settings + param->offset);
			*choice = (*choice + 1) % n_choices(param);
			if (*choice != choice_of(param)) {
				return true;
			}
		}
	}
	return false;
}

void candidates_of_attacks(const struct craft_view *view, double *rows, void (*try_rows)(void *context), void *context)
{
	struct arena scratch = {0};
	for (size_t i = 0; attack_registry.plugins[i] != NULL; i++) {
		/* the plugin is the first member of its attack */
		const struct attack *attack = (const void *)attack_registry.plugins[i];
		if (!attack->is_candidate) {
			continue;
		}
		assert(!attack->uses_model && !attack->uses_defence);
		struct plugin_value value = {&attack->plugin, arena_alloc(&scratch, attack->plugin.settings_size)};
		defaults(&attack->plugin, value.settings);
		do {
			struct random_stream stream = *view->stream;
			struct craft_view mine = *view;
			char error[256];
			mine.stream = &stream;
			if (attack_rows(&value, &mine, rows, error)) {
				try_rows(context);
			}
		} while (next(&attack->plugin, value.settings));
	}
	arena_finish(&scratch);
}

/* The index of the i-th of `few` evenly spaced rows among n. */
static uint32_t sample_index(uint32_t i, uint32_t n_sampled, uint32_t n)
{
	return n_sampled == n ? i : (uint32_t)((uint64_t)i * (n - 1) / (n_sampled - 1));
}

static uint32_t n_sampled_of(uint32_t n)
{
	return n < CANDIDATE_ROWS_MAX ? n : CANDIDATE_ROWS_MAX;
}

/* The order statistics by coordinate: row r holds the r-th smallest value of each. */
static const double *order_statistics(const struct craft_view *view, struct arena *scratch)
{
	return rows_order_statistics(
		&(struct rows){.n = view->n_honest, .dims = view->dims, .values = view->honest}, scratch);
}

void candidates_of_rows(const struct craft_view *view, double *rows, void (*try_rows)(void *context), void *context)
{
	struct arena scratch = {0};
	uint32_t n = view->n_honest, dims = view->dims, n_sampled = n_sampled_of(n);
	const double *sorted = order_statistics(view, &scratch);
	for (uint32_t i = n_sampled; i-- > 0;) { /* upward before downward */
		const double *rank = craft_row(sorted, sample_index(i, n_sampled, n), dims);
		memcpy(rows, rank, dims * sizeof(*rows));
		try_rows(context);
		if (dims > 1) {
			memcpy(rows, craft_row(view->honest, sample_index(i, n_sampled, n), dims), dims * sizeof(*rows));
			try_rows(context);
		}
		if (i + 1 < n_sampled) {
			for (uint32_t k = 0; k < dims; k++) {
				rows[k] = .5 * rank[k] + .5 * rank[dims + k];
			}
			try_rows(context);
		}
	}
	arena_finish(&scratch);
}

uint32_t candidates_of_numbers(const struct craft_view *view, double out[2 * CANDIDATE_ROWS_MAX])
{
	struct arena scratch = {0};
	uint32_t n = view->n_honest, n_sampled = n_sampled_of(n), n_out = 0;
	const double *sorted = order_statistics(view, &scratch);
	assert(view->dims == 1);
	for (uint32_t i = 0; i < n_sampled; i++) {
		uint32_t at = sample_index(i, n_sampled, n);
		out[n_out++] = sorted[at];
		if (i + 1 < n_sampled) {
			out[n_out++] = .5 * sorted[at] + .5 * sorted[at + 1];
		}
	}
	arena_finish(&scratch);
	return n_out;
}
