/* What the reader of scenarios asks about the tables of a training. The results are in the given arena. */
#ifndef WORKLOADS_TRAINING_TABLES_H
#define WORKLOADS_TRAINING_TABLES_H

#include "workloads/items.h"
#include "workloads/training_outline.h"

struct training_request {
	struct training_inputs inputs;
	const char *label;
	const char *owner; /* the heading of the column that becomes the `row_names`, if the file has it; NULL: none */
	bool has_classes;
	const struct csv_table *like; /* an earlier result, whose features this one must have; NULL: none */
};

/* Reads a file as `readings` reads one with a `target`. The result has the features and then the label. NULL: the findings
 * have an error. */
const struct csv_table *training_table_read(const struct csv_table *file, const struct training_request *request,
	struct arena *arena, struct data_findings *findings);

#define UNBALANCED_RATIO \
	3 /* classes are unbalanced if the commonest has at least so many times the rows of the rarest */

/* These take the settings of `fltrain`. The clients are those of `shards_by`, in the order of their numbers. */
bool training_has_classes(const void *settings);
bool training_keeps_labels(const void *settings); /* as a program does, for which a label is the number of an output */
struct name_list training_client_names(const void *settings, struct arena *arena);

#endif
