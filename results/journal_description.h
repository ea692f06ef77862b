/* The header and the schemas of a journal as bytes, with which any later version of synod can save its runs. */
#ifndef RESULTS_JOURNAL_DESCRIPTION_H
#define RESULTS_JOURNAL_DESCRIPTION_H

#include "sim/arena.h"
#include "results/results.h"

/* Leaves out the header's `inputs`, which a journal stores separately. The caller frees the bytes. */
char *description_write(
	const struct results_header *header, const struct table_schema schemas[TABLES_MAX], size_t *n_bytes);

/* The texts point into `bytes`, and the columns are in `arena`. Returns false if the bytes are no description. */
[[nodiscard]] bool description_read(const char *bytes, size_t n_bytes, struct arena *arena,
	struct results_header *header, struct table_schema schemas[TABLES_MAX]);

#endif
