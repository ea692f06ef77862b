/* Times the computation of one predictor or aggregator alone, for side_by_side.py.
 *
 *     time_plugin predictor NAME ROWS COLUMNS CLASSES [KEY=VALUE ...]
 *     time_plugin aggregator NAME ROWS COLUMNS FAULTY [KEY=VALUE ...]
 *
 * Standard input has the rows as binary doubles, followed by a predictor's targets. The program prints the CPU seconds
 * of one training or aggregation, including its memory. */
#include "base/clock.h"
#include "scenarios/plugin_settings.h"
#include "sim/registry.h"
#include "workloads/prediction.h"
#include "workloads/rules.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { WORD_SORT = 1, WORD_NAME, WORD_ROWS, WORD_COLUMNS, WORD_COUNT, WORD_KEYS };

static constexpr int n_batches = 3;     /* the fastest one counts */
static constexpr double batch_s = 0.02; /* short calls are repeated for this time */

struct work {
	bool is_training;
	struct plugin_value plugin;
	uint32_t n_rows, n_columns;
	uint32_t count; /* of classes, or of faulty rows */
	double *numbers, *out;
};

[[noreturn]] static void fail(const char *why)
{
	fprintf(stderr, "time_plugin: %s\n", why);
	exit(2);
}

static void compute(const struct work *work)
{
	struct arena scratch = {};
	if (work->is_training) {
		const struct predictor *predictor = (const void *)work->plugin.plugin;
		const double *targets = work->numbers + (size_t)work->n_rows * work->n_columns;
		const struct dataset sample = {.n = work->n_rows,
			.n_features = work->n_columns,
			.x = work->numbers,
			.target = targets,
			.truth = targets,
			.seed = 1,
			.n_classes = work->count};
		char error[256];
		void *model = arena_alloc(&scratch, predictor->model_size);
		if (!predictor->train(work->plugin.settings, model, &sample, &scratch, error)) {
			fail(error);
		}
	} else {
		const struct rows rows = {.n = work->n_rows, .dims = work->n_columns, .values = work->numbers};
		aggregator_apply(&work->plugin, &rows, work->count, work->out, &scratch);
	}
	arena_finish(&scratch);
}

static double seconds_of_one_call(const struct work *work)
{
	const int64_t started_ns = clock_ns(CLOCK_PROCESS_CPUTIME_ID);
	double spent_s = 0;
	int n_calls = 0;
	while (spent_s < batch_s) {
		for (const int n_wanted = 2 * n_calls + 1; n_calls < n_wanted; n_calls++) { /* reading the clock is slow */
			compute(work);
		}
		spent_s = (double)(clock_ns(CLOCK_PROCESS_CPUTIME_ID) - started_ns) / 1e9;
	}
	return spent_s / n_calls;
}

int main(int n_words, char **words)
{
	if (n_words < WORD_KEYS) {
		fail("the first comment of time_plugin.c lists the arguments");
	}
	struct work work = {.is_training = strcmp(words[WORD_SORT], "predictor") == 0,
		.n_rows = (uint32_t)strtoul(words[WORD_ROWS], nullptr, 10),
		.n_columns = (uint32_t)strtoul(words[WORD_COLUMNS], nullptr, 10),
		.count = (uint32_t)strtoul(words[WORD_COUNT], nullptr, 10)};
	const struct plugin *plugin = registry_find(
		work.is_training ? &predictor_registry : &aggregator_registry, words[WORD_NAME]);
	if (plugin == nullptr) {
		fail("there is no such plugin");
	}
	struct arena arena = {};
	struct diagnostics *diagnostics = diagnostics_create();
	const char *const *keys = (const char *const *)words + WORD_KEYS;
	if (!settings_fill(plugin, keys, (size_t)(n_words - WORD_KEYS), &work.plugin, &arena, diagnostics)) {
		diagnostics_print(diagnostics, stderr);
		fail("the settings are invalid");
	}
	diagnostics_destroy(diagnostics);
	const size_t n_numbers = (size_t)work.n_rows * (work.n_columns + work.is_training);
	work.numbers = arena_array(&arena, double, n_numbers);
	work.out = arena_array(&arena, double, work.n_columns);
	if (fread(work.numbers, sizeof(double), n_numbers, stdin) != n_numbers) {
		fail("standard input has too few numbers");
	}
	double least_s = INFINITY;
	for (int i = 0; i < n_batches; i++) {
		least_s = fmin(least_s, seconds_of_one_call(&work));
	}
	printf("%g\n", least_s);
	arena_finish(&arena);
	return 0;
}
