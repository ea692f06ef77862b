#include "engine/queue.h"

#include "base/memory.h"

#include <stdlib.h>
#include <string.h>

#define BLOCK_CHUNKS 64

/* After queue_expect_delays, one level spans four to eight of the longest delays, so few entries lie beyond it. */
#define SPAN_BITS 2

/* A small bucket is sorted instead of being distributed. The limit is a sixteenth of the pending entries,
 * within these bounds. With a fixed limit and few pending entries, all of them would be in the current array,
 * where every push is an insertion. */
#define SORT_MIN 48
#define SORT_MAX 1024
/* With has_long_arrays, for buckets of up to 65 us. In longer ones, times may form clusters, which interpolation sorts badly. */
#define SORT_MAX_LONG 16384
#define LONG_SHIFT_MAX 16

/* If insertions have moved this many entries for each one in the current array, its later part returns to the
 * buckets, and SPILL_KEEP entries stay. */
#define SPILL_MOVES 16
#define SPILL_KEEP 64

/* With at most FEW pending entries, the current array extends beyond the range of one bucket. The range is
 * chosen so that THROUGH_MIN to THROUGH_MAX entries pass through the array. A longer array would slow down
 * every push, since it also contains timers. */
#define FEW 256
#define ARRAY_MIN 8
#define THROUGH_MIN 40
#define THROUGH_MAX 160

void queue_finish(struct queue *queue)
{
	for (size_t i = 0; i < queue->n_blocks; i++) {
		free(queue->blocks[i]);
	}
	free(queue->blocks);
	free(queue->buckets);
	free(queue->current);
	free(queue->scratch);
	free(queue->scratch_places);
	*queue = (struct queue){0};
}

size_t queue_memory(const struct queue *queue)
{
	return queue->n_blocks * BLOCK_CHUNKS * sizeof(struct queue_chunk) +
		queue->current_capacity * sizeof(*queue->current) +
		queue->scratch_capacity * (sizeof(*queue->scratch) + sizeof(*queue->scratch_places));
}

static struct queue_chunk *take_chunk(struct queue *queue)
{
	struct queue_chunk *chunk = queue->free_chunks;
	if (chunk == NULL) {
		struct queue_chunk *block = must(malloc(BLOCK_CHUNKS * sizeof(*block)));
		queue->blocks = must(realloc(queue->blocks, (queue->n_blocks + 1) * sizeof(*queue->blocks)));
		queue->blocks[queue->n_blocks++] = block;
		for (size_t i = 0; i < BLOCK_CHUNKS; i++) {
			block[i].next = i + 1 < BLOCK_CHUNKS ? &block[i + 1] : NULL;
		}
		chunk = block;
	}
	queue->free_chunks = chunk->next;
	chunk->next = NULL;
	chunk->n = 0;
	return chunk;
}

void queue_expect_delays(struct queue *queue, sim_time longest_ns)
{
	assert(queue->buckets == NULL);
	assert(longest_ns >= 0);
	/* A level ends SPAN_BITS above the highest bit of the delay, because levels end at the bits 8 l - bias. */
	const unsigned n_bits = 64 - (unsigned)__builtin_clzll((uint64_t)longest_ns | 1);
	queue->bias = (8 - (n_bits + SPAN_BITS) % 8) % 8;
}

/* The lowest bit of a level's digit. */
static inline unsigned shift_of(const struct queue *queue, unsigned level)
{
	return level == 0 ? 0 : 8 * level - queue->bias;
}

/* The slot for the highest digit in which a time after `last` differs from it. */
static inline unsigned slot_of(const struct queue *queue, sim_time time)
{
	uint64_t difference = (uint64_t)time ^ (uint64_t)queue->last;
	const unsigned highest_bit = 63 ^ (unsigned)__builtin_clzll(difference);
	const unsigned level = (highest_bit + queue->bias) >> 3;
	return level << 8 | (unsigned)((uint64_t)time >> shift_of(queue, level) & 0xff);
}

/* The number of entries in a slot's bucket. Slots are indices into all levels, one after another. */
static inline size_t *count_of(struct queue *queue, unsigned slot)
{
	return (size_t *)queue->counts + slot;
}

/* Returns the bucket's slot. */
static inline unsigned add_to_bucket(struct queue *queue, struct queue_entry entry)
{
	unsigned slot = slot_of(queue, entry.time);
	struct queue_bucket *bucket = &queue->buckets[slot];
	struct queue_chunk *chunk = bucket->last;
	if (chunk == NULL || chunk->n == QUEUE_CHUNK_ENTRIES) {
		struct queue_chunk *fresh = take_chunk(queue);
		if (chunk == NULL) {
			bucket->first = fresh;
			queue->levels |= 1u << (slot >> 8);
			queue->digits[slot >> 8][(slot & 0xff) >> 6] |= UINT64_C(1) << (slot & 63);
		} else {
			chunk->next = fresh;
		}
		bucket->last = chunk = fresh;
	}
	chunk->entries[chunk->n++] = entry;
	++*count_of(queue, slot);
	return slot;
}

static void reserve_current(struct queue *queue, size_t n)
{
	if (n > queue->current_capacity) {
		size_t capacity = queue->current_capacity == 0 ? 256 : queue->current_capacity;
		while (capacity < n) {
			capacity *= 2;
		}
		queue->current = must(realloc(queue->current, capacity * sizeof(*queue->current)));
		queue->current_capacity = capacity;
	}
}

/* Returns all but the first entries of the current array to the buckets. The array covers a bucket's whole
 * range, which may be seconds. An array made while few entries were pending would otherwise take in a whole
 * burst of pushes by single insertions. */
static void spill(struct queue *queue)
{
	size_t keep = queue->head + SPILL_KEEP;
	sim_time time = queue->current[keep].time;
	/* Entries with equal times stay together, and buckets only hold entries later than `last`. */
	while (keep > queue->head && queue->current[keep - 1].time == time) {
		keep--;
	}
	while (keep < queue->n_current && queue->current[keep].time <= queue->last) {
		keep++;
	}
	size_t n = queue->n_current;
	queue->n_current = keep;
	queue->current_end = time <= queue->last ? queue->last : time - 1;
	for (size_t i = keep; i < n; i++) {
		add_to_bucket(queue, queue->current[i]);
	}
}

/* Ends the current array at a given time. Later entries return to the buckets, which hold nothing before `last`. */
static void end_at(struct queue *queue, sim_time end)
{
	end = end < queue->last ? queue->last : end;
	size_t n = queue->n_current, keep = n;
	while (keep > queue->head && queue->current[keep - 1].time > end) {
		keep--;
	}
	queue->n_current = keep;
	queue->current_end = end;
	for (size_t i = keep; i < n; i++) {
		add_to_bucket(queue, queue->current[i]);
	}
}

/* Called after insertions have moved many entries. Shortens the array if they were too many for its size. */
static __attribute__((noinline)) void look_at_moves(struct queue *queue)
{
	size_t n = queue->n_current - queue->head;
	if (queue->moved <= SPILL_MOVES * (n + 4 * SPILL_KEEP)) {
		return;
	}
	queue->moved = 0;
	if (n > 4 * SPILL_KEEP) {
		spill(queue);
	} else if (queue->n <= FEW) {
		const struct queue_entry *first = &queue->current[queue->head];
		queue->window = first[n / 2].time - first->time + 1;
		end_at(queue, sim_time_add(first->time, queue->window));
	}
}

/* Moves the array only if half of it is free, which is at most one move for each pop. */
static __attribute__((noinline)) void make_room(struct queue *queue)
{
	if (queue->head > queue->n_current / 2) {
		memmove(
			queue->current, queue->current + queue->head, (queue->n_current - queue->head) * sizeof(*queue->current));
		queue->n_current -= queue->head;
		queue->through += queue->head;
		queue->head = 0;
	}
	reserve_current(queue, queue->n_current + 1);
}

/* Inserts an entry into the current array, after all entries that are not later. */
static inline void insert_current(struct queue *queue, struct queue_entry entry)
{
	if (queue->n_current == queue->current_capacity) {
		make_room(queue);
	}
	struct queue_entry *first = queue->current + queue->head, *end = queue->current + queue->n_current++;
	struct queue_entry *at = end;
	for (; at >= first + 4 && at[-4].time > entry.time; at -= 4) {
		at[0] = at[-1];
		at[-1] = at[-2];
		at[-2] = at[-3];
		at[-3] = at[-4];
	}
	while (at > first && at[-1].time > entry.time) {
		at[0] = at[-1];
		at--;
	}
	*at = entry;
	queue->moved += (size_t)(end - at);
	if (queue->moved > SPILL_MOVES * 4 * SPILL_KEEP) {
		look_at_moves(queue);
	}
}

static inline void push(struct queue *queue, struct queue_entry entry)
{
	assert(entry.time >= queue->popped);
	if (entry.time <= queue->current_end) {
		insert_current(queue, entry);
	} else {
		add_to_bucket(queue, entry);
	}
}

static void prepare(struct queue *queue)
{
	if (queue->buckets == NULL) {
		queue->buckets = memory_zeroed(QUEUE_LEVELS * QUEUE_DIGITS, sizeof(*queue->buckets));
	}
}

static __attribute__((noinline)) void push_later(struct queue *queue, struct queue_entry entry)
{
	prepare(queue);
	queue->recent_time = entry.time;
	queue->recent_slot = add_to_bucket(queue, entry);
}

static __attribute__((noinline)) void push_current(struct queue *queue, struct queue_entry entry)
{
	assert(entry.time >= queue->popped);
	prepare(queue);
	insert_current(queue, entry);
}

/* With constant delays, most entries have the time of the previous one, so their bucket is known. */
void queue_push(struct queue *queue, sim_time time, uint64_t handle)
{
	const struct queue_entry entry = {time, handle};
	queue->n++;
	if (time <= queue->current_end) {
		push_current(queue, entry);
	} else if (time != queue->recent_time || queue->buckets[queue->recent_slot].last->n == QUEUE_CHUNK_ENTRIES) {
		push_later(queue, entry);
	} else {
		struct queue_chunk *chunk = queue->buckets[queue->recent_slot].last;
		chunk->entries[chunk->n++] = entry;
		++*count_of(queue, queue->recent_slot);
	}
}

void queue_push_many(struct queue *queue, const struct queue_entry *entries, size_t n)
{
	prepare(queue);
	for (size_t i = 0; i < n; i++) {
		push(queue, entries[i]);
	}
	queue->n += n;
}

/* The lowest bucket. All its entries precede all others. */
static unsigned lowest_slot(const struct queue *queue)
{
	unsigned level = (unsigned)__builtin_ctz(queue->levels);
	for (unsigned word = 0;; word++) {
		assert(word < QUEUE_DIGITS / 64);
		if (queue->digits[level][word] != 0) {
			return level << 8 | word << 6 | (unsigned)__builtin_ctzll(queue->digits[level][word]);
		}
	}
}

static struct queue_chunk *take_bucket(struct queue *queue, unsigned slot)
{
	unsigned level = slot >> 8;
	uint64_t *digits = queue->digits[level];
	struct queue_chunk *first = queue->buckets[slot].first;
	queue->buckets[slot] = (struct queue_bucket){0};
	*count_of(queue, slot) = 0;
	queue->recent_time = 0;
	digits[(slot & 0xff) >> 6] &= ~(UINT64_C(1) << (slot & 63));
	if ((digits[0] | digits[1] | digits[2] | digits[3]) == 0) {
		queue->levels &= ~(1u << level);
	}
	return first;
}

static void give_back(struct queue *queue, struct queue_chunk *chunk)
{
	chunk->next = queue->free_chunks;
	queue->free_chunks = chunk;
}

/* Sorts entries stably by time and appends them to the current array. One pass of linear interpolation
 * distributes them over as many places as there are entries. The final insertion sort finds nearly all of
 * them in place. */
static void sort_into_current(struct queue *queue, const struct queue_entry *entries, size_t n)
{
	struct queue_entry *sorted = queue->current + queue->n_current;
	queue->n_current += n;
	sim_time min = entries[0].time;
	sim_time max = min;
	for (size_t i = 1; i < n; i++) {
		min = entries[i].time < min ? entries[i].time : min;
		max = entries[i].time > max ? entries[i].time : max;
	}
	if (n <= 16 || max == min) {
		memcpy(sorted, entries, n * sizeof(*sorted));
	} else {
		double scale = (double)(n - 1) / (double)(max - min);
		uint32_t *starts = queue->scratch_places;
		uint32_t *places = starts + n + 1;
		memset(starts, 0, (n + 1) * sizeof(*starts));
		for (size_t i = 0; i < n; i++) {
			places[i] = (uint32_t)((double)(entries[i].time - min) * scale);
			starts[places[i] + 1]++;
		}
		for (size_t i = 1; i <= n; i++) {
			starts[i] += starts[i - 1];
		}
		for (size_t i = 0; i < n; i++) {
			sorted[starts[places[i]]++] = entries[i];
		}
	}
	if (max == min) {
		return;
	}
	for (size_t i = 1; i < n; i++) {
		struct queue_entry entry = sorted[i];
		size_t at = i;
		while (at > 0 && sorted[at - 1].time > entry.time) {
			sorted[at] = sorted[at - 1];
			at--;
		}
		sorted[at] = entry;
	}
}

static void reserve_scratch(struct queue *queue, size_t n)
{
	if (n > queue->scratch_capacity) {
		queue->scratch_capacity = n <= SORT_MAX ? SORT_MAX : n + n / 2;
		queue->scratch = must(realloc(queue->scratch, queue->scratch_capacity * sizeof(*queue->scratch)));
		queue->scratch_places = must(
			realloc(queue->scratch_places, (2 * queue->scratch_capacity + 1) * sizeof(*queue->scratch_places)));
	}
}

/* Appends a small bucket to the current array. */
static void sort_bucket(struct queue *queue, struct queue_chunk *chunk, size_t n)
{
	reserve_scratch(queue, n);
	reserve_current(queue, queue->n_current + n);
	size_t at = 0;
	while (chunk != NULL) {
		struct queue_chunk *next = chunk->next;
		memcpy(queue->scratch + at, chunk->entries, chunk->n * sizeof(*queue->scratch));
		at += chunk->n;
		give_back(queue, chunk);
		chunk = next;
	}
	sort_into_current(queue, queue->scratch, n);
}

/* Distributes a large bucket over lower levels, relative to its smallest time. Entries with that time form
 * the current array. */
static void deal_out(struct queue *queue, struct queue_chunk *chunk)
{
	sim_time min = SIM_NEVER;
	for (const struct queue_chunk *c = chunk; c != NULL; c = c->next) {
		for (size_t i = 0; i < c->n; i++) {
			min = c->entries[i].time < min ? c->entries[i].time : min;
		}
	}
	queue->last = min;
	queue->current_end = min;
	while (chunk != NULL) {
		struct queue_chunk *next = chunk->next;
		reserve_current(queue, queue->n_current + chunk->n);
		struct queue_entry *to = queue->current + queue->n_current;
		for (const struct queue_entry *entry = chunk->entries, *end = entry + chunk->n; entry < end; entry++) {
			if (entry->time == min) {
				*to++ = *entry;
			} else {
				add_to_bucket(queue, *entry);
			}
		}
		queue->n_current = (size_t)(to - queue->current);
		give_back(queue, chunk);
		chunk = next;
	}
}

/* The first time of a slot: the digits of `last` above the slot's digit, the digit itself, then zeros. */
static inline uint64_t start_of(const struct queue *queue, unsigned slot)
{
	unsigned shift = shift_of(queue, slot >> 8);
	uint64_t above = shift >= 56 ? 0 : ~((UINT64_C(1) << (shift + 8)) - 1);
	return ((uint64_t)queue->last & above) | (uint64_t)(slot & 0xff) << shift;
}

/* The last time of a slot. */
static inline sim_time end_of(const struct queue *queue, uint64_t start, unsigned slot)
{
	return (sim_time)(start | ((UINT64_C(1) << shift_of(queue, slot >> 8)) - 1));
}

/* The first time after the current array. */
static sim_time next_bucket(const struct queue *queue)
{
	return queue->levels == 0 ? SIM_NEVER : (sim_time)start_of(queue, lowest_slot(queue));
}

/* Sets the range of a new current array if few entries are pending. Buckets within the range are added until
 * the array has ARRAY_MIN entries. Without this, each event of a run with long gaps would need an array of
 * its own. */
static void reach(struct queue *queue, size_t through)
{
	if (queue->window == 0) {
		queue->window = SIM_MS;
	} else if (through > THROUGH_MAX) {
		queue->window = queue->window / 2 + 1;
	} else if (through < THROUGH_MIN && queue->reached && queue->window < SIM_NEVER / 2) {
		queue->window *= 2;
	}
	sim_time end = sim_time_add(queue->current[0].time, queue->window);
	sim_time next = next_bucket(queue);
	while (queue->n_current < ARRAY_MIN && queue->levels != 0 && next <= end) {
		unsigned slot = lowest_slot(queue);
		size_t n = *count_of(queue, slot);
		/* `last` stays the same, since the entries that are cut off may precede this bucket. */
		queue->current_end = end_of(queue, (uint64_t)next, slot);
		sort_bucket(queue, take_bucket(queue, slot), n);
		next = next_bucket(queue);
	}
	if (end < queue->current_end) {
		end_at(queue, end);
	} else {
		queue->current_end = end < next ? end : next - 1;
	}
	queue->reached = queue->current_end == end;
}

void queue_advance(struct queue *queue)
{
	assert(queue->n > 0 && queue->head == queue->n_current);
	size_t through = queue->through + queue->head;
	queue->head = queue->n_current = queue->through = 0;
	queue->moved = 0;
	unsigned slot = lowest_slot(queue);
	unsigned level = slot >> 8;
	size_t n = *count_of(queue, slot);
	size_t limit = queue->n / 16;
	if (limit < SORT_MIN) {
		limit = SORT_MIN;
	} else if (limit > SORT_MAX) {
		size_t most = queue->has_long_arrays && shift_of(queue, level) <= LONG_SHIFT_MAX ? SORT_MAX_LONG : SORT_MAX;
		limit = limit < most ? limit : most;
	}
	struct queue_chunk *chunk = take_bucket(queue, slot);
	if (n > limit && level > 0) {
		deal_out(queue, chunk);
		return;
	}
	uint64_t start = start_of(queue, slot);
	queue->last = (sim_time)start;
	queue->current_end = end_of(queue, start, slot);
	sort_bucket(queue, chunk, n);
	if (queue->n <= FEW) {
		reach(queue, through);
	}
}

void queue_extend(struct queue *queue, size_t n_wanted)
{
	while (queue->n_current - queue->head < n_wanted && queue->levels != 0) {
		unsigned slot = lowest_slot(queue);
		size_t n = *count_of(queue, slot);
		if (n > n_wanted) {
			return;
		}
		queue->current_end = end_of(queue, start_of(queue, slot), slot);
		sort_bucket(queue, take_bucket(queue, slot), n);
	}
}
