/* See confusion.h. */
#include "confusion.h"

#include "kpi_value.h"
#include "sim/real.h"
#include "tables/cells.h"

#include <math.h>

struct confusion confusion_make(uint32_t n_classes, bool has_matrix, struct arena *arena)
{
	return (struct confusion){n_classes, arena_array(arena, struct class_counts, n_classes),
		has_matrix ? arena_array(arena, int64_t, (size_t)n_classes * n_classes) : NULL};
}

void confusion_count(struct confusion *confusion, uint32_t truth, uint32_t decided)
{
	assert(truth < confusion->n_classes);
	confusion->classes[truth].n_true++;
	if (decided == CONFUSION_NO_CLASS) {
		return;
	}
	assert(decided < confusion->n_classes);
	confusion->classes[truth].n_right += truth == decided;
	confusion->classes[decided].n_decided++;
	if (confusion->matrix != NULL) {
		confusion->matrix[(size_t)truth * confusion->n_classes + decided]++;
	}
}

static double share(int64_t part, int64_t whole)
{
	return whole > 0 ? (double)part / (double)whole : real_nan();
}

static double f1_of(const struct class_counts *class)
{
	return share(2 * class->n_right, class->n_true + class->n_decided);
}

double confusion_macro_f1(const struct confusion *confusion)
{
	double sum = 0, n = 0;
	for (uint32_t c = 0; c < confusion->n_classes; c++) {
		const double f1 = f1_of(&confusion->classes[c]);
		if (!isnan(f1)) {
			sum += f1;
			n++;
		}
	}
	return n > 0 ? sum / n : real_nan();
}

double confusion_worst_recall(const struct confusion *confusion)
{
	double worst = real_nan();
	for (uint32_t c = 0; c < confusion->n_classes; c++) {
		worst = fmin(worst, share(confusion->classes[c].n_right, confusion->classes[c].n_true));
	}
	return worst;
}

const struct column classes_columns[] = {
	COLUMN(INT, "run", "", "index of the run"),
	COLUMN(STRING, "class", "", "name of the class"),
	COLUMN(INT, "support", "",
		"number of decided items or test samples whose true label is this class. If `accuracy` averages "
		"several models, a test sample is counted once for each"),
	COLUMN(REAL, "recall", "share", "fraction of this class's items or test samples that were classified correctly"),
	COLUMN(REAL, "precision", "share", "fraction of the decisions for this class that are correct"),
	COLUMN(REAL, "f1", "share", "harmonic mean of recall and precision; 0 if either is 0"),
	{.name = NULL},
};

const struct column confusion_columns[] = {
	COLUMN(INT, "run", "", "index of the run"),
	COLUMN(STRING, "true_class", "", "name of the true class"),
	COLUMN(STRING, "decided_class", "", "name of the decided or predicted class"),
	COLUMN(INT, "count", "", "number of items or test samples with this true class and this decided class"),
	COLUMN(REAL, "share", "share",
		"the count as a fraction of all items or samples of the true class (its `support` in the table "
		"`classes`)"),
	{.name = NULL},
};

static union cell name_of(const char *const *names, uint32_t class, char room[32])
{
	return (union cell){.string = names != NULL && names[class] != NULL ? names[class] : number_name(class, room)};
}

void confusion_record(
	const struct confusion *confusion, const char *const *names, struct outside *outside, unsigned first)
{
	for (uint32_t c = 0; c < confusion->n_classes && confusion->matrix != NULL; c++) {
		const struct class_counts *class = &confusion->classes[c];
		const int64_t *row = confusion->matrix + (size_t)c * confusion->n_classes;
		char room[32], other[32];
		const union cell name = name_of(names, c, room);
		outside_row(outside, first,
			(union cell[]){name, {.integer = class->n_true}, {.real = share(class->n_right, class->n_true)},
				{.real = share(class->n_right, class->n_decided)}, {.real = f1_of(class)}});
		for (uint32_t k = 0; k < confusion->n_classes; k++) {
			if (row[k] > 0) {
				outside_row(outside, first + 1,
					(union cell[]){
						name, name_of(names, k, other), {.integer = row[k]}, {.real = share(row[k], class->n_true)}});
			}
		}
	}
}
