/* `synod bench kernels`: aggregators on standard normal numbers, and rounds of federated training. */
#include "measure.h"

#include "base/kernels.h"
#include "sim/random.h"
#include "workloads/rules.h"

#include <stdio.h>
#include <string.h>

/* Short calls are repeated for this time, and their mean counts. */
#define MEASURED_NS 20000000

const char *const bench_kernel_names[N_BENCH_KERNELS] = {
	"median", "trimmed-mean", "krum", "bulyan", "geometric-median", "nnm", "training"};

/* `nnm` is the mean after nearest-neighbour mixing. Zeroed settings give the exact geometric median. */
static struct plugin_value rule_named(const char *name, struct arena *arena)
{
	bool mixes = strcmp(name, "nnm") == 0;
	const struct plugin *const *plugin = aggregator_registry.plugins;
	while (strcmp((*plugin)->name, mixes ? "mean" : name) != 0) {
		plugin++;
		assert(*plugin != NULL);
	}
	struct aggregator_common *common = arena_alloc(arena, (*plugin)->settings_size);
	common->before = mixes ? MIXING_NNM : MIXING_NONE;
	return (struct plugin_value){*plugin, common};
}

/* The processor time of one call in ms, including its memory. */
static double time_rule(const struct plugin_value *rule, const struct rows *rows, double *out)
{
	int64_t started_ns = clock_ns(CLOCK_THREAD_CPUTIME_ID), spent_ns = 0, n_calls = 0;
	for (int64_t n_more = 1; spent_ns < MEASURED_NS; n_more = n_calls) {
		for (int64_t i = 0; i < n_more; i++, n_calls++) {
			struct arena scratch = {0};
			aggregator_apply(rule, rows, (rows->n - 3) / 4, out, &scratch);
			arena_finish(&scratch);
		}
		spent_ns = clock_ns(CLOCK_THREAD_CPUTIME_ID) - started_ns;
	}
	return (double)spent_ns / 1e6 / (double)n_calls;
}

static void bench_rule(struct printer *printer, const char *name, uint32_t n_rows, uint32_t n_columns, int repeat)
{
	assert(n_rows >= 3);
	struct arena arena = {0};
	const struct plugin_value rule = rule_named(name, &arena);
	struct random_stream stream = random_stream_make(1, RANDOM_ITEM, 0);
	double *values = arena_array(&arena, double, (size_t)n_rows *n_columns);
	double *out = arena_array(&arena, double, n_columns);
	for (size_t i = 0; i < (size_t)n_rows * n_columns; i++) {
		values[i] = random_normal(&stream);
	}
	struct figure figure = {"ms", repeat, {0}};
	for (int i = 0; i < repeat; i++) {
		figure.values[i] = time_rule(&rule, &(struct rows){.n = n_rows, .dims = n_columns, .values = values}, out);
	}
	char row[64];
	snprintf(row, sizeof(row), "%s, %u x %u", name, n_rows, n_columns);
	bench_print(printer, row,
		BENCH_KEYS({"bench", "kernels"}, {"kernel", name}, {"rows", NULL, n_rows}, {"columns", NULL, n_columns},
			{"path", kernels()->name}),
		&figure, 1);
	arena_finish(&arena);
}

/* A whole run with Raft, divided by its rounds. Ten nodes learn from 16 rows each, and 100 rows test the model. */
static bool bench_training(
	struct printer *printer, uint32_t n_features, uint32_t n_hidden, uint32_t n_rounds, int repeat)
{
	uint32_t n_weights = (n_features + 1) * n_hidden + (n_hidden + 1) * 10;
	char text[400], row[64];
	snprintf(text, sizeof(text),
		"validators: 10\nprotocol: raft\nnetwork: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}\n"
		"workload: {kind: fltrain, quorum: n, data: synthetic, rows: 500, features: %u, model: mlp, hidden: %u}\n"
		"aggregator: median\nstop: {items: %u}\n",
		n_features, n_hidden, n_rounds);
	struct figure figure = {"ms", repeat, {0}};
	for (int i = 0; i < repeat; i++) {
		struct bench_protocol measured;
		if (!bench_scenario(text, &measured)) {
			return false;
		}
		figure.values[i] = measured.processor_ms / n_rounds;
	}
	snprintf(row, sizeof(row), "training, %u weights", n_weights);
	bench_print(printer, row,
		BENCH_KEYS({"bench", "kernels"}, {"kernel", "training"}, {"rows", NULL, 10}, {"columns", NULL, n_weights},
			{"path", kernels()->name}),
		&figure, 1);
	return true;
}

bool bench_kernel(struct printer *printer, size_t kernel_i, uint32_t n_rows, uint32_t n_columns, int repeat)
{
	static const uint32_t sizes[][2] = {{10, 1000}, {100, 1000}, {100, 30000}, {30, 100000}, {10, 1000000}};
	assert(kernel_i < N_BENCH_KERNELS);
	if (kernel_i == N_BENCH_KERNELS - 1) {
		return bench_training(printer, 64, 14, 200, repeat) && bench_training(printer, 784, 128, 20, repeat) &&
			bench_training(printer, 784, 1280, 10, repeat);
	}
	if (n_rows > 0) {
		bench_rule(printer, bench_kernel_names[kernel_i], n_rows, n_columns, repeat);
	}
	for (size_t i = 0; n_rows == 0 && i < sizeof(sizes) / sizeof(sizes[0]); i++) {
		bench_rule(printer, bench_kernel_names[kernel_i], sizes[i][0], sizes[i][1], repeat);
	}
	return true;
}
