/* See class_labels.h. */
#include "class_labels.h"

#include "base/sort_order.h"
#include "sim/real.h"
#include "tables/cells.h"
#include "tables/take_columns.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

/* The labels that occur, in ascending order. */
struct labels {
	uint32_t n;
	double numbers[LABELS_MAX];
};

/* The position of a label; `n`: it does not occur. */
static uint32_t position_of(const struct labels *labels, double number)
{
	const uint32_t at = (uint32_t)sorted_count_below(labels->numbers, labels->n, number);
	return at < labels->n && labels->numbers[at] == number ? at : labels->n;
}

/* Adds a label, unless it is there. False: there is no room for it. */
static bool add_label(struct labels *labels, double number)
{
	assert(!isnan(number));
	const uint32_t at = (uint32_t)sorted_count_below(labels->numbers, labels->n, number);
	if (at < labels->n && labels->numbers[at] == number) {
		return true;
	}
	if (labels->n == LABELS_MAX) {
		return false;
	}
	memmove(labels->numbers + at + 1, labels->numbers + at, (labels->n - at) * sizeof(number));
	labels->numbers[at] = number + 0.0; /* -0 becomes 0 */
	labels->n++;
	return true;
}

static double label_at(const struct csv_table *table, size_t row)
{
	return cell_number(table, row, table->n_columns - 1);
}

static const char *const *label_words(const struct csv_table *table)
{
	return table->texts == NULL ? NULL : table->texts[table->n_columns - 1];
}

/* Lists the labels of a file. A number that only the test file has is a class too, if it lies between 0 and the largest label. */
static bool list_labels(const struct data_settings *settings, struct labels *labels, char error[256])
{
	const struct csv_table *table = settings->table, *test = settings->test_table;
	labels->n = 0;
	for (size_t i = 0; i < table->n_rows; i++) {
		const double label = label_at(table, i);
		if (settings->keeps_labels && !is_whole_below(label, LABELS_MAX)) {
			snprintf(error, 256,
				"%s has the label %g, but a program's classes must be whole numbers from 0 to %d; give the model "
				"`labels: numbers` for other numbers",
				row_place(table, i).text, label, LABELS_MAX - 1);
			return false;
		}
		if (!is_whole_below(fabs(label), WHOLE_EXACT_MAX)) {
			snprintf(error, 256,
				"%s has the label %g, but classes must be words or whole numbers; use `model: linear` for other numbers",
				row_place(table, i).text, label);
			return false;
		}
		if (!add_label(labels, label)) {
			snprintf(error, 256, "has more than %d different labels; use `model: linear` if they are no classes",
				LABELS_MAX);
			return false;
		}
	}
	const double lowest = labels->numbers[0], highest = labels->numbers[labels->n - 1];
	if ((lowest < 0 || highest >= LABELS_MAX) && 2 * (size_t)labels->n > table->n_rows) {
		snprintf(error, 256,
			"has %u different labels from %g to %g in %zu rows, which are too few rows for classes; use `model: linear` for numbers",
			labels->n, lowest, highest, table->n_rows);
		return false;
	}
	for (size_t i = 0; test != NULL && label_words(test) == NULL && i < test->n_rows; i++) {
		if (is_whole_below(label_at(test, i), fmin(highest, LABELS_MAX))) {
			add_label(labels, label_at(test, i)); /* a label without room is no class */
		}
	}
	return true;
}

/* The labels of a file that data_look has accepted. */
static struct labels labels_of(const struct data_settings *settings)
{
	struct labels labels;
	char error[256];
	const bool fine = list_labels(settings, &labels, error);
	assert(fine);
	return labels;
}

/* NaN: the label is no class. */
static double class_of(const struct data_settings *settings, const struct labels *labels, double label)
{
	if (settings->keeps_labels) {
		return is_whole_below(label, labels->numbers[labels->n - 1] + 1) ? label : real_nan();
	}
	const uint32_t class = position_of(labels, label);
	return class < labels->n ? class : real_nan();
}

bool class_labels_count(const struct data_settings *settings, uint32_t *n_classes, char error[256])
{
	struct labels labels;
	if (!list_labels(settings, &labels, error)) {
		return false;
	}
	*n_classes = (uint32_t)class_of(settings, &labels, labels.numbers[labels.n - 1]) + 1;
	return true;
}

/* Writes the word of each class, if the labels are words. */
static void list_words(const struct data_settings *settings, const struct labels *labels, const char **words)
{
	const struct csv_table *table = settings->table;
	for (size_t i = 0; label_words(table) != NULL && i < table->n_rows; i++) {
		words[(size_t)class_of(settings, labels, label_at(table, i))] = label_words(table)[i];
	}
}

/* NaN: no class has this word. */
static double class_of_word(const char *const words[LABELS_MAX], const char *word)
{
	for (size_t k = 0; k < LABELS_MAX; k++) {
		if (words[k] != NULL && strcmp(words[k], word) == 0) {
			return (double)k;
		}
	}
	return real_nan();
}

void class_labels_number(const struct data_settings *settings, const struct csv_table *table, double *classes)
{
	const struct labels labels = labels_of(settings);
	if (table == settings->table || label_words(table) == NULL) {
		for (size_t i = 0; i < table->n_rows; i++) {
			classes[i] = class_of(settings, &labels, label_at(table, i));
		}
		return;
	}
	const char *words[LABELS_MAX] = {0}; /* a test file has its own numbers for them */
	list_words(settings, &labels, words);
	for (size_t i = 0; i < table->n_rows; i++) {
		classes[i] = class_of_word(words, label_words(table)[i]);
	}
}

void class_labels_name(const struct data_settings *settings, const char **names, struct arena *arena)
{
	if (settings->table->cells == NULL) {
		return;
	}
	const struct labels labels = labels_of(settings);
	for (uint32_t k = 0; k < labels.n; k++) {
		char room[32];
		const size_t class = (size_t)class_of(settings, &labels, labels.numbers[k]);
		names[class] = arena_strdup(arena, number_name(labels.numbers[k], room));
	}
	list_words(settings, &labels, names);
}

bool class_labels_find(
	const struct data_settings *settings, const char *name, double number, double *class, char error[256])
{
	const char *const *by_row = label_words(settings->table);
	const char *words[LABELS_MAX] = {0};
	struct labels labels;
	if (!list_labels(settings, &labels, error)) {
		return false;
	}
	list_words(settings, &labels, words);
	*class = by_row != NULL ? class_of_word(words, name) : class_of(settings, &labels, number);
	char room[32];
	snprintf(error, 256, "the data have no label `%.60s`: write one such as `%.60s`", name,
		by_row != NULL ? by_row[0] : number_name(labels.numbers[0], room));
	return !isnan(*class);
}

const double *class_labels_sorted(const double *labels, uint32_t n, uint32_t *n_different, struct arena *arena)
{
	double *sorted = memcpy(arena_array(arena, double, n), labels, n * sizeof(*labels));
	sort_stable(sorted, n, sizeof(*sorted), order_reals);
	*n_different = 0;
	for (uint32_t i = 0; i < n; i++) {
		if (i == 0 || sorted[i] != sorted[*n_different - 1]) {
			sorted[(*n_different)++] = sorted[i];
		}
	}
	return sorted;
}
