/* A search on several ranks, which can also continue after an interruption.
 *
 * A search is a sequence of batches, whose runs depend only on earlier batches. All ranks follow this sequence, and take runs of
 * each batch from rank 0. Rank 0 condenses their outcomes into a *record*, sends it to all ranks, and appends it to a journal.
 * A search changes its state only by records. It is therefore the same on any ranks, and when records come from the journal. */
#ifndef LAB_SHARED_BATCHES_H
#define LAB_SHARED_BATCHES_H

#include "studies/dispatch.h"

#include <stdatomic.h>
#include <stdio.h>

struct sharing {
	struct transport ranks; /* its workers are the ranks; n_workers 0: a single process */
	unsigned rank;
	FILE *journal; /* open for reading and appending; NULL: none */
	bool appends;  /* all records of the journal are used */
	bool ended;    /* rank 0 has ended the search */
};

struct shared_batch {
	void *context;
	uint64_t first_run;
	size_t n_runs;
	unsigned n_threads;
	void *outcomes; /* plain data, for each run */
	size_t outcome_size;
	const atomic_bool *interrupted; /* once it is set, no further run counts; may be NULL */
	/* Threads call this at once. It writes the i-th outcome, and returns how many of its first bytes matter. It sets *is_last if
	 * the later runs are not needed. */
	size_t (*execute)(void *context, size_t i, bool *is_last);
	/* Called on rank 0, which then has the first n outcomes. */
	void (*condense)(void *context, size_t n, FILE *record);
	void (*progress)(void *context, size_t n_begun); /* may be NULL */
};

/* Returns the record of the batch, which the caller frees. NULL: rank 0 has ended the search. `sharing` may be NULL. */
void *shared_batch_run(struct sharing *sharing, const struct shared_batch *batch, size_t *n_bytes);

/* The number of runs in the whole records of a journal, which is then at its beginning. */
uint64_t sharing_saved_runs(FILE *journal);

/* A digest of everything that a search depends on, given as text. */
uint64_t sharing_identity(const char *text);

#endif
