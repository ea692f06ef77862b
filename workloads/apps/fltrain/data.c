#include "base/sort_order.h"
#include "base/sums.h"
#include "tables/cells.h"
#include "class_labels.h"
#include "data.h"
#include "digits.h"
#include "named_shards.h"
#include "row_kernels.h"

#include "sim/real.h"
#include "tables/take_columns.h"
#include "workloads/plugin_key.h"
#include "workloads/shared_block.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The random streams (seed, RANDOM_SHARDS, ...). */
enum { DRAW_TEST = 1 << 20, DRAW_DEAL, DRAW_SHARES, DRAW_ROWS, DRAW_SAMPLE };

static const struct csv_table digits_table = {
	.n_rows = DIGITS_ROWS, .n_columns = DIGITS_PIXELS + 1, .corner = "digits"};
static const struct csv_table synthetic_table = {.corner = "synthetic"};
static const struct csv_table own_table = {.corner = "program"};

const struct csv_table *data_builtin(const char *name)
{
	const struct csv_table *const tables[] = {&digits_table, &synthetic_table, &own_table};
	for (size_t i = 0; i < sizeof(tables) / sizeof(tables[0]); i++) {
		if (strcmp(name, tables[i]->corner) == 0) {
			return tables[i];
		}
	}
	return NULL;
}

bool data_is_own(const struct data_settings *settings)
{
	return settings->table == &own_table;
}

static bool has_words(const struct csv_table *table)
{
	return table->texts != NULL && table->texts[table->n_columns - 1] != NULL;
}

static bool look_at_file(const struct data_settings *settings, bool numbers, uint32_t *n_classes, char error[256])
{
	const struct csv_table *table = settings->table;
	*n_classes = 0;
	if (table->n_columns < 2 || table->n_rows < ROWS_MIN) {
		snprintf(error, 256, "needs at least %d rows with two or more columns: the features, then the label", ROWS_MIN);
		return false;
	}
	if (numbers) {
		snprintf(error, 256, "has words as labels, but `model: linear` predicts numbers: use logistic or mlp");
		return !has_words(table);
	}
	return class_labels_count(settings, n_classes, error);
}

bool data_look(
	const struct data_settings *settings, bool numbers, uint32_t *n_features, uint32_t *n_classes, char error[256])
{
	if (settings->table == &digits_table) {
		*n_features = DIGITS_PIXELS;
		*n_classes = numbers ? 0 : DIGITS_CLASSES;
		return true;
	}
	if (settings->table == &synthetic_table) {
		*n_features = (uint32_t)settings->features;
		*n_classes = numbers ? 0 : (uint32_t)settings->classes;
		return true;
	}
	if (data_is_own(settings)) {
		*n_features = 0;
		*n_classes = 0;
		for (uint32_t i = 0; i < settings->n_own_labels && !numbers; i++) {
			double label = settings->own_labels[i];
			*n_classes = label >= *n_classes ? (uint32_t)label + 1 : *n_classes;
		}
		return true;
	}
	*n_features = (uint32_t)settings->table->n_columns - 1;
	return look_at_file(settings, numbers, n_classes, error);
}

uint32_t data_n_rows(const struct data_settings *settings)
{
	if (settings->table == &synthetic_table) {
		return (uint32_t)settings->rows;
	}
	return data_is_own(settings) ? settings->n_own_labels : (uint32_t)settings->table->n_rows;
}

static bool check_test_file(const struct data_settings *settings, bool numbers, char error[256])
{
	const struct csv_table *table = settings->table, *test = settings->test_table;
	if (table->cells == NULL) {
		snprintf(error, 256, "needs a file as `data`, not `%s`: use `test: last` and `test_rows`", table->corner);
		return false;
	}
	if (test->n_columns != table->n_columns || has_words(test) != has_words(table)) {
		snprintf(error, 256, "must have the same %zu columns as `data`, and the same kind of labels", table->n_columns);
		return false;
	}
	for (size_t k = 0; k < table->n_columns; k++) {
		if (strcmp(test->column_names[k], table->column_names[k]) != 0) {
			snprintf(error, 256,
				"must have the columns of `data`, but has `%.40s` instead of `%.40s`; `test_label` names the label's column",
				test->column_names[k], table->column_names[k]);
			return false;
		}
	}
	if (numbers) {
		return true;
	}
	struct arena scratch = {0};
	double *classes = arena_array(&scratch, double, test->n_rows);
	size_t i = 0;
	class_labels_number(settings, test, classes);
	while (i < test->n_rows && !isnan(classes[i])) {
		i++;
	}
	arena_finish(&scratch);
	if (i < test->n_rows) {
		snprintf(error, 256, "has a label in %s that is no class of `data`", row_place(test, i).text);
	}
	return i == test->n_rows;
}

bool data_check_test(const struct data_settings *settings, bool numbers, const char **param, char error[256])
{
	uint32_t n = data_n_rows(settings); /* 0: the program has not told it yet */
	*param = "test_rows";
	if (settings->test_rows > 0 && settings->test_table != NULL) {
		snprintf(error, 256, "cannot be used with `test_data`, whose rows all test the model");
		return false;
	}
	if (n > 0 && settings->test_rows >= n) {
		snprintf(error, 256, "must be below the %u rows of the data, got %lld", n, (long long)settings->test_rows);
		return false;
	}
	*param = "test_data";
	return settings->test_table == NULL || check_test_file(settings, numbers, error);
}

static void make_room(struct data *data, struct arena *arena)
{
	const size_t n = (size_t)data->n * data->n_features;
	if (data->settings.is_single) {
		data->singles = large_room(n * sizeof(float), arena);
	} else {
		data->x = large_room(n * sizeof(double), arena);
	}
}

static void set_feature(struct data *data, size_t row, size_t feature, double value)
{
	if (data->settings.is_single) {
		data->singles[row * data->n_features + feature] = (float)value;
	} else {
		data->x[row * data->n_features + feature] = value;
	}
}

static void read_digits(struct data *data, struct arena *arena)
{
	data->x = arena_array(arena, double, (size_t)DIGITS_ROWS *DIGITS_PIXELS);
	digits_read(data->x, data->y);
	if (data->settings.is_single) {
		make_room(data, arena);
		kernels()->to_floats(data->singles, data->x, (size_t)DIGITS_ROWS * DIGITS_PIXELS);
	}
}

/* Draws synthetic rows. Each class is normally distributed around its own centre. Labels that are numbers are a linear
 * function of the features with noise of sd 0.1. */
static void draw_rows(struct data *data, uint64_t seed, struct arena *arena)
{
	struct random_stream stream = random_stream_make(seed, RANDOM_SHARDS, DRAW_ROWS);
	uint32_t n_centres = data->n_classes > 0 ? data->n_classes : 1;
	double *centres = arena_array(arena, double, (size_t)n_centres * data->n_features);
	for (size_t i = 0; i < (size_t)n_centres * data->n_features; i++) {
		centres[i] = random_normal(&stream);
	}
	for (uint32_t i = 0; i < data->n; i++) {
		uint32_t class = (uint32_t)random_below(&stream, n_centres);
		double sum = 0;
		for (uint32_t k = 0; k < data->n_features; k++) {
			const double centre = centres[class * data->n_features + k];
			const double x = random_normal(&stream) + (data->n_classes > 0 ? centre : 0);
			set_feature(data, i, k, x);
			sum += x * centre;
		}
		data->y[i] = data->n_classes > 0 ? class : sum + random_normal(&stream) / 10;
	}
}

/* Finds the mean and the standard deviation of each feature, reading the table row by row. */
static void measure_features(struct data *data, const struct csv_table *table, struct arena *arena)
{
	const uint32_t n = (uint32_t)table->n_rows;
	data->means = arena_array(arena, double, data->n_features);
	data->sds = arena_array(arena, double, data->n_features);
	for (uint32_t i = 0; i < n; i++) {
		for (uint32_t k = 0; k < data->n_features; k++) {
			data->means[k] += cell_number(table, i, k) / n;
		}
	}
	for (uint32_t i = 0; i < n; i++) {
		for (uint32_t k = 0; k < data->n_features; k++) {
			const double deviation = cell_number(table, i, k) - data->means[k];
			data->sds[k] += deviation * deviation / n;
		}
	}
	for (uint32_t k = 0; k < data->n_features; k++) {
		data->sds[k] = sqrt(data->sds[k]);
	}
}

static double scaled_cell(const struct data *data, size_t row, uint32_t k)
{
	const struct csv_table *table = data->settings.table;
	const double x = row < table->n_rows ? cell_number(table, row, k)
										 : cell_number(data->settings.test_table, row - table->n_rows, k);
	if (!data->settings.standardise) {
		return x;
	}
	return data->sds[k] > 0 ? (x - data->means[k]) / data->sds[k] : 0;
}

static double mean_product(const double *a, const double *b, size_t n)
{
	return sum_of_products(a, b, n) / (double)n;
}

/* The modified Gram-Schmidt process over the file's rows. A feature that only repeats earlier ones becomes 0.
 * O(rows * features^2). */
static void whiten(struct data *data)
{
	const double own_sd_min = 1e-5;
	const size_t n = data->n, n_rows = data->settings.table->n_rows;
	struct arena scratch = {0};
	double *columns = arena_array(&scratch, double, data->n_features *n);
	assert(n_rows <= n);
	for (uint32_t k = 0; k < data->n_features; k++) {
		double *own = columns + k * n;
		for (size_t i = 0; i < n; i++) {
			own[i] = scaled_cell(data, i, k);
		}
		for (const double *earlier = columns; earlier < own; earlier += n) {
			const double common = mean_product(own, earlier, n_rows);
			for (size_t i = 0; i < n; i++) {
				own[i] -= common * earlier[i];
			}
		}
		const double sd = sqrt(mean_product(own, own, n_rows));
		for (size_t i = 0; i < n; i++) {
			own[i] = sd > own_sd_min ? own[i] / sd : 0;
			set_feature(data, i, k, own[i]);
		}
	}
	arena_finish(&scratch);
}

/* Returns a copy of the struct data with the features of the file, and then those of the test file. */
static const void *prepare_features(const void *context, struct arena *arena)
{
	struct data *data = memcpy(arena_new(arena, struct data), context, sizeof(*data));
	const struct csv_table *table = data->settings.table;
	make_room(data, arena);
	if (data->settings.standardise) {
		measure_features(data, table, arena);
	}
	if (data->settings.standardise && data->settings.whiten) {
		whiten(data);
		return data;
	}
	for (size_t i = 0; i < data->n; i++) {
		for (uint32_t k = 0; k < data->n_features; k++) {
			set_feature(data, i, k, scaled_cell(data, i, k));
		}
	}
	return data;
}

static void take_labels(const struct data *data, const struct csv_table *table, double *y)
{
	if (data->n_classes > 0) {
		class_labels_number(&data->settings, table, y);
		return;
	}
	for (size_t i = 0; i < table->n_rows; i++) {
		y[i] = cell_number(table, i, data->n_features);
	}
}

/* The key has the tables' numbers and not their addresses, since a cache may outlive a scenario. */
static void take_files(struct data *data, const struct data_settings *settings, struct arena *arena)
{
	const struct csv_table *table = settings->table, *test = settings->test_table;
	const size_t n = table->n_rows, row_bytes = table->n_columns * sizeof(double);
	const uint64_t parts[] = {n, row_bytes, settings->standardise, settings->whiten, settings->is_single,
		kernels()->digest(table->cells, n * row_bytes),
		test == NULL ? 0 : kernels()->digest(test->cells, test->n_rows * row_bytes)};
	uint64_t key[2] = {0, 0};
	key_add(key, parts, sizeof(parts));
	const struct data *prepared = shared_block_take(settings->cache, key, prepare_features, data, arena);
	data->x = prepared->x;
	data->singles = prepared->singles;
	data->means = prepared->means;
	data->sds = prepared->sds;
	take_labels(data, table, data->y);
	if (test != NULL) {
		take_labels(data, test, data->y + n);
	}
}

struct labelled {
	double label;
	uint32_t place, row;
};

static int by_label(const void *left, const void *right)
{
	const struct labelled *a = left, *b = right;
	if (a->label != b->label) {
		return a->label < b->label ? -1 : 1;
	}
	return a->place < b->place ? -1 : a->place > b->place;
}

/* Gives each node the same number of rows, in the given order. */
static void cut(const uint32_t *rows, uint32_t n, uint32_t n_nodes, uint32_t *owners)
{
	for (uint32_t i = 0; i < n; i++) {
		owners[rows[i]] = (uint32_t)((uint64_t)i * n_nodes / n);
	}
}

static void sort_by_label(const struct data *data, uint32_t *rows, uint32_t n, struct arena *arena)
{
	struct labelled *order = arena_array(arena, struct labelled, n);
	for (uint32_t i = 0; i < n; i++) {
		order[i] = (struct labelled){data->y[rows[i]], i, rows[i]};
	}
	sort_stable(order, n, sizeof(*order), by_label);
	for (uint32_t i = 0; i < n; i++) {
		rows[i] = order[i].row;
	}
}

static void draw_shares(struct random_stream *stream, double alpha, double *share, uint32_t n)
{
	double most = -INFINITY, sum = 0;
	for (uint32_t i = 0; i < n; i++) {
		share[i] = random_ln_gamma(stream, alpha);
		most = share[i] > most ? share[i] : most;
	}
	for (uint32_t i = 0; i < n; i++) {
		share[i] = real_exp(share[i] - most);
		sum += share[i];
	}
	for (uint32_t i = 0; i < n; i++) {
		share[i] /= sum;
	}
}

/* Divides the rows of each label among the nodes, in proportions drawn from Dirichlet(alpha). Labels that are numbers
 * are divided into ten ranges with equally many rows. */
static void deal_by_shares(const struct data *data, const struct data_settings *settings, double alpha, uint32_t *rows,
	uint32_t n, uint32_t *owners, struct arena *arena)
{
	struct random_stream stream = random_stream_make(settings->seed, RANDOM_SHARDS, DRAW_SHARES);
	double *share = arena_array(arena, double, settings->n_nodes);
	uint32_t n_groups = data->n_classes > 0 ? data->n_classes : 10, first = 0;
	sort_by_label(data, rows, n, arena);
	for (uint32_t group = 0; group < n_groups; group++) {
		uint32_t end = data->n_classes > 0 ? first : (uint32_t)((uint64_t)n * (group + 1) / n_groups);
		while (data->n_classes > 0 && end < n && data->y[rows[end]] == group) {
			end++;
		}
		draw_shares(&stream, alpha, share, settings->n_nodes);
		double sum = 0;
		for (uint32_t i = first, node = 0; i < end; i++) {
			while (node + 1 < settings->n_nodes && i - first >= (sum + share[node]) * (end - first)) {
				sum += share[node++];
			}
			owners[rows[i]] = node;
		}
		first = end;
	}
}

/* Each node without rows takes the first row of the richest node, and of equally rich ones from the first. */
static void give_to_empty(struct samples *shards, uint32_t n_nodes)
{
	struct arena scratch = {0};
	uint32_t *rich = arena_array(&scratch, uint32_t, n_nodes), n_rich = 0, most = 0, empty = 0;
	for (uint32_t node = 0; node < n_nodes; node++) {
		if (shards[node].n >= 2) {
			rich[n_rich++] = node;
			most = shards[node].n > most ? shards[node].n : most;
		}
	}
	for (; most >= 2 && empty < n_nodes; most--) {
		for (uint32_t i = 0; i < n_rich; i++) {
			while (empty < n_nodes && shards[empty].n > 0) {
				empty++;
			}
			if (empty < n_nodes && shards[rich[i]].n == most) {
				shards[empty].rows = shards[rich[i]].rows++;
				shards[empty].n = 1;
				shards[rich[i]].n--;
			}
		}
	}
	arena_finish(&scratch);
}

/* Makes the shards from the rows' owners. If there are more nodes than rows, several nodes have the same row. */
static void gather(
	struct data *data, const uint32_t *rows, uint32_t n, const uint32_t *owners, uint32_t n_nodes, struct arena *arena)
{
	struct samples *shards = data->shards = arena_array(arena, struct samples, n_nodes);
	uint32_t *grouped = arena_array(arena, uint32_t, n), *next = arena_array(arena, uint32_t, n_nodes);
	for (uint32_t i = 0; i < n; i++) {
		shards[owners[rows[i]]].n++;
	}
	for (uint32_t node = 0, first = 0; node < n_nodes; first += shards[node++].n) {
		shards[node] = data_rows(data, grouped + first, shards[node].n);
		next[node] = first;
	}
	for (uint32_t i = 0; i < n; i++) {
		grouped[next[owners[rows[i]]]++] = rows[i];
	}
	give_to_empty(shards, n_nodes);
	for (uint32_t node = 0; node < n_nodes; node++) {
		if (shards[node].n == 0) {
			shards[node] = data_rows(data, rows + (uint64_t)node * n / n_nodes, 1);
		}
	}
}

/* The training rows in random order. */
static uint32_t *shuffled_rows(const struct data *data, struct arena *arena)
{
	uint32_t n = data->training.n, *rows = arena_array(arena, uint32_t, n);
	struct random_stream stream = random_stream_make(data->settings.seed, RANDOM_SHARDS, DRAW_DEAL);
	random_permutation(&stream, rows, n);
	for (uint32_t i = 0; i < n; i++) {
		rows[i] = data->training.rows[rows[i]];
	}
	return rows;
}

static void spread(struct data *data, const struct data_settings *settings, struct arena *arena)
{
	const struct spread_settings *own = settings->shards.settings;
	uint32_t *owners = arena_array(arena, uint32_t, data->n), *dealt = shuffled_rows(data, arena);
	uint32_t n = data->training.n, n_dealt = n;
	switch (((const struct spread_kind *)(const void *)settings->shards.plugin)->how) {
	case SPREAD_EQUAL:
		break;
	case SPREAD_DIRICHLET:
		deal_by_shares(data, settings, own->alpha, dealt, n, owners, arena);
		gather(data, dealt, n, owners, settings->n_nodes, arena);
		return;
	case SPREAD_SIMILARITY:
		n_dealt = (uint32_t)(own->common * n);
		break;
	case SPREAD_SORTED:
		n_dealt = 0;
		break;
	}
	sort_by_label(data, dealt + n_dealt, n - n_dealt, arena);
	cut(dealt, n_dealt, settings->n_nodes, owners);
	cut(dealt + n_dealt, n - n_dealt, settings->n_nodes, owners);
	gather(data, dealt, n, owners, settings->n_nodes, arena);
}

void data_spread(struct data *data, struct arena *arena)
{
	spread(data, &data->settings, arena);
}

void data_spread_among_honest(struct data *data, const bool *attacks, struct arena *arena)
{
	struct data_settings honest = data->settings;
	uint32_t n_nodes = honest.n_nodes, n = data->training.n;
	for (uint32_t i = 0; i < n_nodes; i++) {
		honest.n_nodes -= attacks[i];
	}
	if (honest.n_nodes == 0) {
		return;
	}
	struct samples *shards = data->shards;
	const uint32_t *shuffled = shuffled_rows(data, arena);
	uint32_t size = (n - 1) / honest.n_nodes + 1, n_honest = 0;
	spread(data, &honest, arena);
	for (uint32_t i = 0; i < n_nodes; i++) {
		if (attacks[i]) {
			uint32_t part = (i - n_honest) % (n / size);
			shards[i] = data_rows(data, shuffled + (size_t)part * size, size);
		} else {
			shards[i] = data->shards[n_honest++];
		}
	}
	data->shards = shards;
}

/* By default, a fifth of the rows, rounded up: 360 of the digits. */
uint32_t data_n_test_rows(const struct data_settings *settings, uint32_t n)
{
	if (settings->test_table != NULL) {
		return (uint32_t)settings->test_table->n_rows;
	}
	return settings->test_rows > 0 ? (uint32_t)settings->test_rows : (n + 4) / 5;
}

static void split(struct data *data, const struct data_settings *settings, struct arena *arena)
{
	uint32_t n_test = data_n_test_rows(settings, data->n), n = data->n - n_test;
	assert(n_test < data->n);
	uint32_t *rows = arena_array(arena, uint32_t, data->n);
	struct random_stream stream = random_stream_make(settings->seed, RANDOM_SHARDS, DRAW_TEST);
	random_permutation(&stream, rows, data->n);
	for (uint32_t i = 0; i < data->n && (settings->test_last || settings->test_table != NULL); i++) {
		rows[i] = i;
	}
	data->test = data_rows(data, rows + n, n_test);
	data->training = data_rows(data, rows, n);
	if (settings->shards_by != NULL) {
		gather(data, rows, n, named_shards_owners(settings, rows, arena), settings->n_nodes, arena);
	} else {
		spread(data, settings, arena);
	}
}

void data_make(struct data *data, const struct data_settings *settings, bool numbers, struct arena *arena)
{
	char error[256];
	bool fine = data_look(settings, numbers, &data->n_features, &data->n_classes, error);
	assert(fine); /* the scenario's check has made sure of this */
	data->settings = *settings;
	data->x = data->means = NULL;
	data->singles = NULL;
	data->n = data_n_rows(settings) + (settings->test_table == NULL ? 0 : (uint32_t)settings->test_table->n_rows);
	data->y = arena_array(arena, double, data->n);
	if (settings->table == &digits_table) {
		read_digits(data, arena);
	} else if (settings->table == &synthetic_table) {
		make_room(data, arena);
		draw_rows(data, settings->seed, arena);
	} else if (data_is_own(settings)) {
		memcpy(data->y, settings->own_labels, data->n * sizeof(*data->y));
	} else {
		take_files(data, settings, arena);
	}
	data->occurring = NULL;
	if (settings->keeps_labels && !numbers && settings->table != &synthetic_table) {
		data->occurring = class_labels_sorted(data->y, data->n, &data->n_occurring, arena);
	}
	split(data, settings, arena);
}

struct samples data_sample(const struct data *data, uint32_t n, struct arena *arena)
{
	uint32_t *rows = arena_array(arena, uint32_t, data->training.n);
	struct random_stream stream = random_stream_make(data->settings.seed, RANDOM_SHARDS, DRAW_SAMPLE);
	random_permutation(&stream, rows, data->training.n);
	n = n < data->training.n ? n : data->training.n;
	for (uint32_t i = 0; i < n; i++) {
		rows[i] = data->training.rows[rows[i]];
	}
	return data_rows(data, rows, n);
}

/* The number that a text spells; NaN: none. */
static double number_in(const char *text)
{
	char *end = NULL;
	double number = strtod(text, &end);
	return end != text && *end == '\0' && isfinite(number) ? number : real_nan();
}

uint32_t data_n_features(const struct data_settings *settings)
{
	if (data_is_own(settings)) {
		return 0;
	}
	return settings->table == &synthetic_table ? (uint32_t)settings->features
											   : (uint32_t)settings->table->n_columns - 1;
}

bool data_find_feature(const struct data_settings *settings, const char *name, uint32_t *feature, char error[256])
{
	const struct csv_table *table = settings->table;
	const uint32_t n = data_is_own(settings) ? UINT32_MAX : data_n_features(settings);
	for (*feature = 0; table->column_names != NULL && *feature < n; ++*feature) {
		if (strcmp(table->column_names[*feature], name) == 0) {
			return true;
		}
	}
	if (is_whole_below(number_in(name), n)) {
		*feature = (uint32_t)number_in(name);
		return true;
	}
	if (data_is_own(settings)) {
		snprintf(error, 256, "the features of `data: program` are numbered from 0, got `%.60s`", name);
	} else if (table->column_names == NULL) {
		snprintf(error, 256, "the data have no feature `%.60s`: write a number from 0 to %u", name, n - 1);
	} else {
		snprintf(error, 256,
			"the data have no feature `%.60s`: write a heading such as `%.60s`, or a number from 0 to %u", name,
			table->column_names[0], n - 1);
	}
	return false;
}

bool data_find_label(
	const struct data_settings *settings, bool numbers, const char *name, double *label, char error[256])
{
	*label = number_in(name);
	if (numbers) {
		snprintf(error, 256, "the labels of the data are numbers, but the target is `%.60s`", name);
		return !isnan(*label);
	}
	if (settings->table->cells != NULL) {
		return class_labels_find(settings, name, *label, label, error);
	}
	uint32_t n_features = 0, n_classes = 0;
	data_look(settings, numbers, &n_features, &n_classes, error);
	n_classes = n_classes == 0 ? LABELS_MAX : n_classes; /* the program has not told its labels yet */
	snprintf(error, 256, "the label must be a class from 0 to %u, got `%.60s`", n_classes - 1, name);
	return is_whole_below(*label, n_classes);
}

double data_scaled(const struct data *data, uint32_t feature, double value)
{
	if (data->means == NULL) {
		return value;
	}
	assert(feature < data->n_features);
	/* The mean of a constant feature may have a rounding error. */
	const bool varies = data->sds[feature] > 1e-9 * fabs(data->means[feature]);
	return (value - data->means[feature]) / (varies ? data->sds[feature] : 1);
}

static const struct param dirichlet_params[] = {
	{PARAM(REAL, "alpha", struct spread_settings, alpha), .flags = PARAM_EXCLUDE_MIN | PARAM_IN_LEGEND, .max = 1e9,
		.fallback = "0.1",
		.help = "concentration of the Dirichlet distribution. With 0.1, most nodes have only one or two classes, and "
				"with 100, all nodes have similar data"},
	PARAM_END,
};

static const struct param similarity_params[] = {
	{PARAM(REAL, "common", struct spread_settings, common), .max = 1, .fallback = "0.5",
		.help = "fraction of the samples that is assigned at random (gamma in the paper); the rest is sorted by label"},
	PARAM_END,
};

#define SPREAD(name_, how_, params_, summary_) \
	static const struct spread_kind spread_##name_ = { \
		.plugin = {PLUGIN(#name_, params_, struct spread_settings), .summary = summary_}, .how = how_}

SPREAD(equal, SPREAD_EQUAL, NULL, "IID partition: samples are assigned at random, and each node gets the same number");
SPREAD(dirichlet, SPREAD_DIRICHLET, dirichlet_params,
	"non-IID partition: the samples of each class are divided among the nodes in proportions drawn from "
	"a Dirichlet distribution (Hsu and others 2019)");
SPREAD(similarity, SPREAD_SIMILARITY, similarity_params,
	"partly IID partition: a fraction of the samples is assigned at random, and the rest is sorted by "
	"label and split into equal parts (Karimireddy and others 2020)");
SPREAD(sorted, SPREAD_SORTED, NULL,
	"non-IID partition: samples are sorted by label and split into equal parts, one per node");

static const struct plugin *const spreads[] = {
	&spread_equal.plugin, &spread_dirichlet.plugin, &spread_similarity.plugin, &spread_sorted.plugin, NULL};

const struct registry spread_registry = {.sort = "spread", .plural = "spreads", .plugins = spreads};
