/* Turns the labels of a file into the classes of a training. The table has a number for each label, also for a word.
 *
 * A built-in model has one output for each label that occurs, so its class k is the k-th label in ascending order. A program keeps
 * its labels, and its classes are all numbers from 0 to the largest label. Each function reads the file's labels anew, in
 * O(rows log classes). */
#ifndef FLTRAIN_CLASS_LABELS_H
#define FLTRAIN_CLASS_LABELS_H

#include "data.h"

#include <math.h>

/* False, with a sentence: the labels are no classes. */
bool class_labels_count(const struct data_settings *settings, uint32_t *n_classes, char error[256]);
/* Writes the class of each row of `data` or of `test_data`. NaN: `data` has no such class. */
void class_labels_number(const struct data_settings *settings, const struct csv_table *table, double *classes);
/* Writes the label of each class as the file spells it. Other data leave the names as they are. */
void class_labels_name(const struct data_settings *settings, const char **names, struct arena *arena);
/* Finds the class of a label, whose name spells `number` or NaN. False, with a sentence: there is none. */
bool class_labels_find(
	const struct data_settings *settings, const char *name, double number, double *class, char error[256]);
/* The different values among any n labels, in ascending order. O(n log n). */
const double *class_labels_sorted(const double *labels, uint32_t n, uint32_t *n_different, struct arena *arena);

static inline bool is_whole_below(double number, double limit)
{
	return number >= 0 && number < limit && number == floor(number);
}

#endif
