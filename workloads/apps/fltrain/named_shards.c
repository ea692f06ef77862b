/* See named_shards.h. */
#include "named_shards.h"

#include "base/sort_order.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct named_row {
	const char *name;
	double number; /* that the name spells; infinite: none */
	uint32_t row;
};

static int by_name(const void *left, const void *right)
{
	const struct named_row *a = left, *b = right;
	return a->number != b->number ? ORDER(a->number, b->number) : strcmp(a->name, b->name);
}

static uint32_t count_training_rows(const struct data_settings *settings)
{
	const uint32_t n = (uint32_t)settings->table->n_rows;
	return settings->test_table != NULL ? n : n - data_n_test_rows(settings, n);
}

/* Numbers the names of the rows that may train, and returns how many there are. */
static uint32_t number_names(const struct data_settings *settings, uint32_t *owners)
{
	const uint32_t n = settings->test_last ? count_training_rows(settings) : (uint32_t)settings->table->n_rows;
	struct arena scratch = {0};
	struct named_row *rows = arena_array(&scratch, struct named_row, n);
	for (uint32_t i = 0; i < n; i++) {
		const char *name = settings->table->row_names[i];
		char *end = NULL;
		const double number = strtod(name, &end);
		rows[i] = (struct named_row){name, *end == '\0' && isfinite(number) ? number : INFINITY, i};
	}
	sort_stable(rows, n, sizeof(*rows), by_name);
	uint32_t n_names = 0;
	for (uint32_t i = 0; i < n; i++) {
		if (i == 0 || by_name(&rows[i - 1], &rows[i]) != 0) {
			n_names++;
		}
		owners[rows[i].row] = n_names - 1;
	}
	arena_finish(&scratch);
	return n_names;
}

struct name_list training_client_names(const void *settings, struct arena *arena)
{
	const struct fltrain *fltrain = settings;
	struct data_settings data = fltrain->data;
	data.test_last = fltrain->test != 0;
	if (data.table->row_names == NULL || data.test_rows >= (int64_t)data.table->n_rows) {
		return (struct name_list){0};
	}
	struct arena scratch = {0};
	uint32_t *owners = arena_array(&scratch, uint32_t, data.table->n_rows);
	const uint32_t n = number_names(&data, owners);
	const char **names = arena_array(arena, const char *, n);
	for (size_t i = 0; i < (data.test_last ? count_training_rows(&data) : data.table->n_rows); i++) {
		names[owners[i]] = data.table->row_names[i];
	}
	arena_finish(&scratch);
	return (struct name_list){n, names};
}

bool named_shards_check(const struct fltrain *settings, uint32_t n_validators, const char **param, char error[256])
{
	struct data_settings data = settings->data;
	if (data.shards_by == NULL) {
		return true;
	}
	*param = "shards_by";
	if (data.table->row_names == NULL) {
		snprintf(error, 256, "must be the heading of a column in the file `data`, got `%.60s`", data.shards_by);
		return false;
	}
	if (settings->data_for == DATA_FOR_HONEST) {
		snprintf(error, 256,
			"cannot be used with `data_for: honest`, which divides the rows anew: remove one of the two keys");
		return false;
	}
	struct arena scratch = {0};
	data.test_last = settings->test != 0;
	const uint32_t n_names = number_names(&data, arena_array(&scratch, uint32_t, data.table->n_rows));
	arena_finish(&scratch);
	if (n_names > count_training_rows(&data)) {
		snprintf(error, 256,
			"names %u clients, but the test leaves only %u rows for them: lower `test_rows`, or set `test_data`",
			n_names, count_training_rows(&data));
		return false;
	}
	const bool samples = settings->population > 0;
	const uint32_t n_trainers = samples ? (uint32_t)settings->population : n_validators;
	if (n_names != n_trainers) {
		snprintf(error, 256, "finds %u names under `%.60s`, but %u %s train: set `%s: %u`", n_names, data.shards_by,
			n_trainers, samples ? "clients" : "validators", samples ? "workload.population" : "validators", n_names);
	}
	return n_names == n_trainers;
}

const uint32_t *named_shards_owners(const struct data_settings *settings, uint32_t *rows, struct arena *arena)
{
	uint32_t *owners = arena_array(arena, uint32_t, settings->table->n_rows);
	const uint32_t n_names = number_names(settings, owners);
	assert(n_names == settings->n_nodes);
	if (settings->test_last || settings->test_table != NULL) {
		return owners;
	}
	bool *has_row = arena_array(arena, bool, n_names);
	for (uint32_t i = 0, n_moved = 0; n_moved < n_names; i++) {
		const uint32_t row = rows[i];
		if (!has_row[owners[row]]) {
			has_row[owners[row]] = true;
			rows[i] = rows[n_moved];
			rows[n_moved++] = row;
		}
	}
	return owners;
}
