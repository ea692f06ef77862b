/* The event queue, in order of (time, order of pushing).
 *
 * An entry is a time and a 64-bit handle that only the world interprets. Entries with equal times leave in
 * the order in which they entered; there is no other tie-breaker. queue_push_many adds all arrivals of a
 * multicast. No time may lie before the last popped one (asserted).
 *
 * The data structure is a monotone radix ladder. Let `last` be a time that no entry precedes. An entry waits
 * in the bucket for the highest digit in which its time differs from `last`. A digit has 8 bits, except that the
 * lowest one may be shorter (queue_expect_delays).
 *
 * 1. When all earlier entries are gone, the lowest bucket is taken.
 * 2. A small bucket is sorted into the current array.
 * 3. A large bucket is distributed over lower levels, relative to its smallest time.
 *
 * Each entry moves at most nine times, usually one to three. Buckets keep the order of pushing, and two
 * entries with equal times always share a bucket, so entries need no sequence number. After: Ahuja, Mehlhorn,
 * Orlin, Tarjan: Faster algorithms for the shortest path problem, JACM 37 (1990), and the ladder queue of
 * Tang, Goh, Thng (TOMACS 2005).
 *
 * A push and a pop cost 30 to 80 ns together with up to a million pending entries; the cache misses of a
 * binary heap grow with the logarithm. The queue is not thread-safe and owns its memory. */
#ifndef ENGINE_QUEUE_H
#define ENGINE_QUEUE_H

#include "sim/types.h"

struct queue_entry {
	sim_time time;
	uint64_t handle;
};

/* A bucket is a list of chunks, filled in order; 1 KiB each. */
#define QUEUE_CHUNK_ENTRIES 63

struct queue_chunk {
	struct queue_chunk *next;
	uint64_t n;
	struct queue_entry entries[QUEUE_CHUNK_ENTRIES];
};

struct queue_bucket {
	struct queue_chunk *first, *last;
};

#define QUEUE_LEVELS 9
#define QUEUE_DIGITS 256

struct queue {
	/* The current array: sorted entries with times up to current_end. Entries before `head` have been popped. */
	struct queue_entry *current;
	size_t head, n_current, current_capacity;
	size_t moved;    /* entries moved by insertions since the array was made */
	size_t through;  /* entries popped from the array, besides those before `head` */
	sim_time window; /* target length of the array in time when few entries are pending; 0: not known yet */
	bool reached;    /* the array covers `window`: no bucket begins earlier */
	/* Set by the owner if pushes are seldom for the near future. Longer arrays then save a step of distribution. */
	bool has_long_arrays;
	sim_time current_end;
	sim_time last; /* the reference time of the buckets */
	sim_time popped;
	size_t n;        /* all entries */
	unsigned bias;   /* the lowest digit has 8 - bias bits */
	unsigned levels; /* bit l: a bucket of level l holds entries */
	/* The bucket of the latest entry of queue_push. The time is 0 if any bucket has been taken since. */
	sim_time recent_time;
	unsigned recent_slot;
	uint64_t digits[QUEUE_LEVELS][QUEUE_DIGITS / 64];
	size_t counts[QUEUE_LEVELS][QUEUE_DIGITS];
	struct queue_bucket *buckets; /* QUEUE_LEVELS * QUEUE_DIGITS */
	struct queue_chunk *free_chunks;
	void **blocks; /* allocations that hold the chunks */
	size_t n_blocks;
	struct queue_entry *scratch;
	uint32_t *scratch_places;
	size_t scratch_capacity;
};

/* A zeroed queue is ready for use. queue_finish leaves a zeroed one. */
void queue_finish(struct queue *queue);

/* Aligns the digits with the delays of most entries, which are at most `longest_ns`. Such entries then go straight into
 * buckets that are small enough to be sorted. The order of entries does not depend on this hint. Nothing may have been
 * pushed yet. */
void queue_expect_delays(struct queue *queue, sim_time longest_ns);

/* Allocated bytes. O(1). */
size_t queue_memory(const struct queue *queue);

/* O(1) amortised. Ends the program if memory runs out. */
void queue_push(struct queue *queue, sim_time time, uint64_t handle);
void queue_push_many(struct queue *queue, const struct queue_entry *entries, size_t n);

/* Moves the first entries into the current array. The queue must not be empty. */
void queue_advance(struct queue *queue);

/* Moves further small buckets into the current array until it has n_wanted entries, for a caller that prefetches memory for
 * later entries. Pushes within the array's range become slower. */
void queue_extend(struct queue *queue, size_t n_wanted);

/* Removes and returns the first entry, after queue_next_time has found its time. */
static inline struct queue_entry queue_take(struct queue *queue)
{
	struct queue_entry entry = queue->current[queue->head++];
	assert(entry.time >= queue->popped);
	queue->popped = entry.time;
	queue->n--;
	return entry;
}

/* Removes and returns the first entry. The queue must not be empty. */
static inline struct queue_entry queue_pop(struct queue *queue)
{
	assert(queue->n > 0);
	if (queue->head == queue->n_current) {
		queue_advance(queue);
	}
	return queue_take(queue);
}

static inline bool queue_is_empty(const struct queue *queue)
{
	return queue->n == 0;
}

/* The time of the first entry; SIM_NEVER if the queue is empty. */
static inline sim_time queue_next_time(struct queue *queue)
{
	if (queue->n == 0) {
		return SIM_NEVER;
	}
	if (queue->head == queue->n_current) {
		queue_advance(queue);
	}
	return queue->current[queue->head].time;
}

#endif
