/* Counts decisions by their true and their decided class, for the metrics by class and their tables. The memory is an arena's.
 * The square matrix exists only if the run records it. */
#ifndef WORKLOADS_CONFUSION_H
#define WORKLOADS_CONFUSION_H

#include "workloads/app.h"

#define CONFUSION_NO_CLASS UINT32_MAX /* a decision that is wrong, and has no cell in the matrix */

struct confusion {
	uint32_t n_classes;
	struct class_counts {
		int64_t n_true, n_decided, n_right;
	} * classes;
	int64_t *matrix; /* a row for each true class; may be NULL */
};

struct confusion confusion_make(uint32_t n_classes, bool has_matrix, struct arena *arena);
void confusion_count(struct confusion *confusion, uint32_t truth, uint32_t decided);
/* The mean F1 of the classes that occur as a truth or as a decision, as in scikit-learn. NaN: nothing is counted. */
double confusion_macro_f1(const struct confusion *confusion);
double confusion_worst_recall(const struct confusion *confusion);
/* Writes the two tables below, which are the workload's from `first` on. Without `names`, classes have their numbers. */
void confusion_record(
	const struct confusion *confusion, const char *const *names, struct outside *outside, unsigned first);

extern const struct column classes_columns[], confusion_columns[];
#define CLASSES_TABLE \
	{ \
		"classes", "one row per class: its recall, precision and F1", classes_columns, .too = "confusion" \
	}
#define CONFUSION_TABLE \
	{ \
		"confusion", "one row per non-zero cell of the confusion matrix", confusion_columns, .too = "classes" \
	}

/* The members of the KPI's entry. */
#define MACRO_F1_KPI(function) \
	KPI(SHARE, "macro_f1", "macro-F1", function), \
		.covers = COVERS_FINISHED, .traits = KPI_OF_MODEL, .more_is_better = true, \
		.help = "macro-averaged F1 score, over all classes that occur as a true or a predicted label. It is " \
				"measured on the same decisions or final models as `accuracy`, unless a model has more than 1,000 " \
				"classes"

#endif
