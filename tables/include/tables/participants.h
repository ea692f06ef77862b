/* Reads a table with a row for each participant, to which `synod eval` applies a rule. */
#ifndef TABLES_PARTICIPANTS_H
#define TABLES_PARTICIPANTS_H

#include "tables/input.h"

struct participants_request {
	const char *const *columns; /* with the values; none: all columns of numbers but identifiers */
	size_t n_columns;
	bool needs_scores, needs_confidence; /* such a column may have any usual name, such as `weight` or `sd` */
	bool latencies;                      /* the values are converted to ms */
	bool by_sender; /* for rules that know senders: the further columns of struct participants have roles */
	bool by_item;   /* for other rules: if an item has several rows, `items` is set, and the rows are in its order */
};

struct participants {
	uint32_t n, dims;
	const double *values;     /* row by row */
	const double *scores;     /* the column `score`; NULL: there is none */
	const double *confidence; /* the column `confidence`, the standard deviation that each one claims; or NULL */
	/* With `by_sender`, by row. Missing cells are NaN, also in `values` and `confidence`. NULL: there is no such column. */
	const double *stakes, *ages_s, *times_s, *truths;
	const uint32_t *items, *senders; /* numbered in the order of their first rows */
	const char *const *item_names;
	const uint32_t *lines;
};

/* All memory comes from the arena. False: see input->error. */
[[nodiscard]] bool participants_read(struct table_input *input, const struct participants_request *request,
	struct participants *out, struct arena *arena);

#endif
