/* The messages of one batch: a rank asks for runs (DISPATCH_REQUEST_RUNS) while its threads still have some, until it gets an
 * empty range (DISPATCH_RUNS). It then sends all its outcomes, and gets the record (both DISPATCH_RESULT). */
#include "studies/shared_batches.h"

#include "base/memory.h"
#include "pool.h"

#include <assert.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <xxhash.h>

struct range {
	uint64_t first, n;
};

struct journal_entry {
	uint64_t first_run, n_runs, n_bytes, digest;
};

struct work {
	struct sharing *sharing;
	const struct shared_batch *batch;
	size_t *sizes; /* of the outcomes; 0: this rank lacks it */
	pthread_mutex_t lock;
	pthread_cond_t more;
	size_t *queue; /* the runs of this rank; on rank 0 all */
	size_t next, n_queued;
	size_t n_latest;     /* runs in the latest answer of rank 0 */
	bool complete;       /* no further runs join the queue */
	bool asked;          /* the answer of rank 0 is outstanding */
	unsigned n_reported; /* ranks that have sent their outcomes */
};

uint64_t sharing_identity(const char *text)
{
	return XXH3_64bits(text, strlen(text));
}

/* --- The journal --- */

/* The caller frees the record. NULL: the journal ends here, or is torn. */
static void *read_record(FILE *journal, struct journal_entry *entry)
{
	if (fread(entry, sizeof(*entry), 1, journal) != 1 || entry->n_bytes >= UINT32_MAX / 4) {
		return NULL;
	}
	void *record = memory_resize(NULL, entry->n_bytes);
	size_t n_bytes = fread(record, 1, entry->n_bytes, journal);
	if (n_bytes == entry->n_bytes && XXH3_64bits(record, n_bytes) == entry->digest) {
		return record;
	}
	free(record);
	return NULL;
}

uint64_t sharing_saved_runs(FILE *journal)
{
	uint64_t n_runs = 0;
	struct journal_entry entry;
	rewind(journal);
	for (void *record; (record = read_record(journal, &entry)) != NULL; free(record)) {
		n_runs += entry.n_runs;
	}
	rewind(journal);
	return n_runs;
}

/* The journal's next record, if it is whole and belongs to this batch. Otherwise the rest of the journal is removed. */
static void *recall(struct sharing *sharing, const struct shared_batch *batch, size_t *n_bytes)
{
	if (sharing->journal == NULL || sharing->appends) {
		return NULL;
	}
	off_t at = ftello(sharing->journal);
	struct journal_entry entry;
	void *record = read_record(sharing->journal, &entry);
	if (record != NULL && entry.first_run == batch->first_run && entry.n_runs == batch->n_runs) {
		*n_bytes = entry.n_bytes;
		return record;
	}
	free(record);
	sharing->appends = true;
	if (fseeko(sharing->journal, at, SEEK_SET) != 0 || ftruncate(fileno(sharing->journal), at) != 0) {
		sharing->journal = NULL;
	}
	return NULL;
}

/* After a failed write, the search goes on, and the journal is valid up to this record. */
static void append(struct sharing *sharing, const struct shared_batch *batch, const void *record, size_t n_bytes)
{
	const struct journal_entry entry = {batch->first_run, batch->n_runs, n_bytes, XXH3_64bits(record, n_bytes)};
	fwrite(&entry, sizeof(entry), 1, sharing->journal);
	fwrite(record, 1, n_bytes, sharing->journal);
	fflush(sharing->journal);
}

/* --- Threads --- */

static bool is_interrupted(const struct shared_batch *batch)
{
	return batch->interrupted != NULL && atomic_load(batch->interrupted);
}

static void *outcome_at(const struct shared_batch *batch, size_t i)
{
	assert(i < batch->n_runs);
	return (char *)batch->outcomes + i * batch->outcome_size;
}

static uint64_t take(void *context, unsigned thread)
{
	struct work *work = context;
	pthread_mutex_lock(&work->lock);
	while (work->next == work->n_queued && !work->complete) {
		pthread_cond_wait(&work->more, &work->lock);
	}
	bool any = work->next < work->n_queued && !is_interrupted(work->batch);
	uint64_t run = any ? work->batch->first_run + work->queue[work->next++] : RUN_NONE;
	pthread_mutex_unlock(&work->lock);
	return run;
}

static void execute(void *context, unsigned thread, uint64_t run)
{
	struct work *work = context;
	size_t i = run - work->batch->first_run;
	bool is_last = false;
	size_t size = work->batch->execute(work->batch->context, i, &is_last);
	work->sizes[i] = is_interrupted(work->batch) ? 0 : size; /* the run may have been cut short */
	if (is_last && work->sharing->rank == 0) {
		pthread_mutex_lock(&work->lock);
		work->n_queued = work->next;
		pthread_mutex_unlock(&work->lock);
	}
}

/* --- Rank 0 --- */

/* Ranges shrink towards the end of a batch, so that all ranks finish together. */
static void give_runs(struct work *work, unsigned rank, uint64_t n_threads)
{
	const struct transport *ranks = &work->sharing->ranks;
	pthread_mutex_lock(&work->lock);
	uint64_t n_left = is_interrupted(work->batch) ? 0 : work->n_queued - work->next;
	struct range range = {work->next, n_left / 4 / ranks->n_workers};
	range.n = range.n < n_threads ? n_threads : range.n;
	range.n = range.n > n_left ? n_left : range.n;
	work->next += range.n;
	pthread_mutex_unlock(&work->lock);
	ranks->send(ranks->context, rank, DISPATCH_RUNS, &range, sizeof(range));
}

static void unpack_outcomes(struct work *work, const unsigned char *bytes, size_t n_bytes)
{
	for (const unsigned char *at = bytes; at < bytes + n_bytes;) {
		struct range place; /* the run, and the size of its outcome */
		memcpy(&place, at, sizeof(place));
		assert(place.n <= work->batch->outcome_size);
		memcpy(outcome_at(work->batch, place.first), at + sizeof(place), place.n);
		work->sizes[place.first] = place.n;
		at += sizeof(place) + place.n;
	}
	work->n_reported++;
}

static bool serve_ranks(void *context)
{
	struct work *work = context;
	const struct transport *ranks = &work->sharing->ranks;
	unsigned rank;
	struct dispatch_header head;
	unsigned char *bytes;
	if (ranks->n_workers > 0 && ranks->receive(ranks->context, 0, &rank, &head, &bytes)) {
		uint64_t n_threads;
		if (head.kind == DISPATCH_REQUEST_RUNS) {
			memcpy(&n_threads, bytes, sizeof(n_threads));
			give_runs(work, rank, n_threads);
		} else {
			assert(head.kind == DISPATCH_RESULT);
			unpack_outcomes(work, bytes, head.n_bytes);
		}
		free(bytes);
	}
	pthread_mutex_lock(&work->lock);
	size_t n_begun = work->next;
	pthread_mutex_unlock(&work->lock);
	if (work->batch->progress != NULL) {
		work->batch->progress(work->batch->context, n_begun);
	}
	return true;
}

static void *condense(struct work *work, size_t *n_bytes)
{
	const struct shared_batch *batch = work->batch;
	size_t n = 0;
	while (n < batch->n_runs && work->sizes[n] > 0) {
		n++;
	}
	char *record = NULL;
	FILE *out = must(open_memstream(&record, n_bytes));
	batch->condense(batch->context, n, out);
	fclose(out);
	if (n == batch->n_runs && work->sharing->journal != NULL) {
		append(work->sharing, batch, must(record), *n_bytes);
	}
	return must(record);
}

static void *lead(struct work *work, size_t *n_bytes)
{
	const struct transport *ranks = &work->sharing->ranks;
	void *record = recall(work->sharing, work->batch, n_bytes);
	work->complete = true;
	for (size_t i = 0; record == NULL && i < work->batch->n_runs; i++) {
		work->queue[work->n_queued++] = i;
	}
	if (record == NULL) {
		pool_run(&(struct pool_work){work, take, execute, serve_ranks, ranks->n_workers > 0}, work->batch->n_threads);
	}
	while (work->n_reported + 1 < ranks->n_workers) {
		serve_ranks(work);
	}
	record = record != NULL ? record : condense(work, n_bytes);
	for (unsigned rank = 1; rank < ranks->n_workers; rank++) {
		ranks->send(ranks->context, rank, DISPATCH_RESULT, record, *n_bytes);
	}
	return record;
}

/* --- The other ranks --- */

/* An answer takes some milliseconds, as long as several short runs. A rank therefore asks when half of its latest range is left. */
static bool fetch_runs(void *context)
{
	struct work *work = context;
	const struct transport *ranks = &work->sharing->ranks;
	uint64_t n_threads = work->batch->n_threads;
	pthread_mutex_lock(&work->lock);
	bool wants = !work->complete && !work->asked && work->n_queued - work->next < n_threads + work->n_latest / 2;
	pthread_mutex_unlock(&work->lock);
	if (wants) {
		ranks->send(ranks->context, 0, DISPATCH_REQUEST_RUNS, &n_threads, sizeof(n_threads));
		work->asked = true;
	}
	unsigned rank;
	struct dispatch_header head;
	unsigned char *bytes;
	if (!ranks->receive(ranks->context, 0, &rank, &head, &bytes)) {
		return true;
	}
	struct range range = {0, 0};
	work->sharing->ended = head.kind == DISPATCH_END;
	if (head.kind == DISPATCH_RUNS) {
		memcpy(&range, bytes, sizeof(range));
	}
	free(bytes);
	assert(range.first + range.n <= work->batch->n_runs);
	pthread_mutex_lock(&work->lock);
	for (uint64_t i = 0; i < range.n; i++) {
		work->queue[work->n_queued++] = range.first + i;
	}
	work->asked = false;
	work->n_latest = range.n;
	work->complete = range.n == 0;
	pthread_cond_broadcast(&work->more);
	pthread_mutex_unlock(&work->lock);
	return true;
}

static void send_outcomes(const struct work *work)
{
	const struct transport *ranks = &work->sharing->ranks;
	char *bytes = NULL;
	size_t n_bytes;
	FILE *out = must(open_memstream(&bytes, &n_bytes));
	for (size_t k = 0; k < work->n_queued; k++) {
		const struct range place = {work->queue[k], work->sizes[work->queue[k]]};
		fwrite(&place, sizeof(place), 1, out);
		fwrite(outcome_at(work->batch, place.first), 1, place.n, out);
	}
	fclose(out);
	ranks->send(ranks->context, 0, DISPATCH_RESULT, must(bytes), n_bytes);
	free(bytes);
}

static void *follow(struct work *work, size_t *n_bytes)
{
	const struct transport *ranks = &work->sharing->ranks;
	if (!work->sharing->ended) {
		pool_run(&(struct pool_work){work, take, execute, fetch_runs, true}, work->batch->n_threads);
	}
	if (work->sharing->ended) {
		return NULL;
	}
	send_outcomes(work);
	unsigned rank;
	struct dispatch_header head;
	unsigned char *record;
	while (!ranks->receive(ranks->context, 100, &rank, &head, &record)) {
	}
	assert(head.kind == DISPATCH_RESULT);
	*n_bytes = head.n_bytes;
	return record;
}

void *shared_batch_run(struct sharing *sharing, const struct shared_batch *batch, size_t *n_bytes)
{
	struct sharing alone = {.rank = 0};
	struct work work = {.sharing = sharing != NULL ? sharing : &alone,
		.batch = batch,
		.sizes = memory_zeroed(batch->n_runs, sizeof(size_t)),
		.queue = memory_zeroed(batch->n_runs, sizeof(size_t)),
		.lock = PTHREAD_MUTEX_INITIALIZER,
		.more = PTHREAD_COND_INITIALIZER};
	void *record = work.sharing->rank == 0 ? lead(&work, n_bytes) : follow(&work, n_bytes);
	free(work.sizes);
	free(work.queue);
	return record;
}
