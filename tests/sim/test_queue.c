#include "engine/queue.h"
#include "engine/queue_reference.h"
#include "sim/random.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "test.h"

static struct random_stream stream_make(uint64_t entity)
{
	return random_stream_make(7, RANDOM_ANALYSIS, entity);
}

static int compare(const void *a, const void *b)
{
	const struct queue_entry *x = a, *y = b;
	if (x->time != y->time) {
		return x->time < y->time ? -1 : 1;
	}
	return x->handle < y->handle ? -1 : x->handle > y->handle;
}

static void assert_entry(struct queue_entry got, struct queue_entry expected)
{
	if (got.time != expected.time || got.handle != expected.handle) {
		fail_msg("got %lld, %llu; expected %lld, %llu", (long long)got.time, (unsigned long long)got.handle,
			(long long)expected.time, (unsigned long long)expected.handle);
	}
}

/* Handles count up, so that sorting by (time, handle) is sorting by (time, order of pushing). */
static void check_sorted(sim_time range, size_t n, size_t piece)
{
	struct random_stream stream = stream_make((uint64_t)range);
	struct queue_entry *entries = malloc(n * sizeof(*entries));
	assert_non_null(entries);
	for (size_t i = 0; i < n; i++) {
		entries[i] = (struct queue_entry){(sim_time)random_below(&stream, (uint64_t)range), (uint64_t)i};
	}
	struct queue queue = {0};
	struct queue_heap heap = {0};
	for (size_t i = 0; i < n; i += piece) {
		size_t m = n - i < piece ? n - i : piece;
		if (m == 1) {
			queue_push(&queue, entries[i].time, entries[i].handle);
		} else {
			queue_push_many(&queue, entries + i, m);
		}
		for (size_t k = i; k < i + m; k++) {
			queue_heap_push(&heap, entries[k].time, entries[k].handle);
		}
	}
	qsort(entries, n, sizeof(*entries), compare);
	for (size_t i = 0; i < n; i++) {
		assert_int_equal(queue_next_time(&queue), entries[i].time);
		assert_entry(queue_pop(&queue), entries[i]);
		assert_entry(queue_heap_pop(&heap), entries[i]);
	}
	assert_true(queue_is_empty(&queue));
	assert_int_equal(queue_next_time(&queue), SIM_NEVER);
	queue_finish(&queue);
	queue_heap_finish(&heap);
	free(entries);
}

TEST(test_order_of_time_then_of_pushing)
{
	const sim_time ranges[] = {1, 2, 10, 300, 70000, SIM_SECOND, SIM_NEVER};
	for (size_t i = 0; i < sizeof(ranges) / sizeof(ranges[0]); i++) {
		check_sorted(ranges[i], 1, 1);
		check_sorted(ranges[i], 40, 1);
		check_sorted(ranges[i], 20000, 1);
		check_sorted(ranges[i], 20000, 999);
	}
}

/* The next event has been looked at, and then much comes before it, the latest first. */
TEST(test_much_before_what_was_next)
{
	struct queue queue = {0};
	queue_push(&queue, SIM_SECOND, 1000);
	assert_int_equal(queue_next_time(&queue), SIM_SECOND);
	for (sim_time i = 200; i > 0; i--) {
		queue_push(&queue, i * SIM_MS, (uint64_t)i);
	}
	for (sim_time i = 1; i <= 200; i++) {
		assert_entry(queue_pop(&queue), (struct queue_entry){i * SIM_MS, (uint64_t)i});
	}
	assert_entry(queue_pop(&queue), (struct queue_entry){SIM_SECOND, 1000});
	queue_finish(&queue);
}

/* What is pushed while the queue is emptied, against the plain heap: bursts and idle times, steps
 * of time from none to centuries, looks at the next time that make the queue prepare what then
 * comes too late. */
static void check_mixed(uint64_t seed, size_t n_rounds)
{
	struct random_stream stream = stream_make(seed);
	struct queue queue = {.has_long_arrays = seed % 2 == 1};
	if (seed % 5 != 0) {
		queue_expect_delays(&queue, SIM_MS << seed % 8); /* each alignment of the digits */
	}
	struct queue_heap heap = {0};
	static struct queue_entry many[3000];
	sim_time now = 0;
	uint64_t handle = 0;
	size_t n_pending = 0;
	for (size_t round = 0; round < n_rounds; round++) {
		/* A round has its own scale, and grows or shrinks what is pending. */
		unsigned bits = (unsigned)random_below(&stream, 40);
		uint64_t growth = random_below(&stream, 4);
		for (int i = 0; i < 400; i++) {
			if (random_below(&stream, 4) < growth) {
				size_t n = random_below(&stream, 50) == 0 ? random_below(&stream, 3000) : 1;
				bool equal = random_below(&stream, 4) == 0;
				uint64_t scale = UINT64_C(1) << (random_below(&stream, 8) == 0 ? 3 : bits);
				sim_time delay = (sim_time)random_below(&stream, scale);
				for (size_t k = 0; k < n; k++) {
					many[k] = (struct queue_entry){
						sim_time_add(now, equal ? delay : (sim_time)random_below(&stream, scale)), handle++};
					queue_heap_push(&heap, many[k].time, many[k].handle);
				}
				if (n == 1) {
					queue_push(&queue, many[0].time, many[0].handle);
				} else {
					queue_push_many(&queue, many, n);
				}
				n_pending += n;
			}
			size_t n_pops = random_below(&stream, 100) == 0 ? random_below(&stream, 2000) : 1;
			for (size_t k = 0; k < n_pops && n_pending > 0; k++) {
				struct queue_entry got = queue_pop(&queue);
				assert_entry(got, queue_heap_pop(&heap));
				assert_true(got.time >= now);
				now = got.time;
				n_pending--;
			}
			if (random_below(&stream, 2) == 0) {
				assert_int_equal(queue_next_time(&queue), n_pending == 0 ? SIM_NEVER : heap.slots[0].time);
			}
			if (queue.has_long_arrays && n_pending > 0 && queue.head == queue.n_current) {
				queue_advance(&queue);
				queue_extend(&queue, 512);
			}
			assert_int_equal(queue_is_empty(&queue), n_pending == 0);
		}
	}
	while (n_pending-- > 0) {
		assert_entry(queue_pop(&queue), queue_heap_pop(&heap));
	}
	assert_true(queue_is_empty(&queue));
	queue_finish(&queue);
	queue_heap_finish(&heap);
}

TEST(test_millions_of_mixed_operations_match_a_heap)
{
	for (uint64_t seed = 100; seed < 120; seed++) {
		check_mixed(seed, 60);
	}
}

/* A bound that only a quadratic queue exceeds: it took 10 to 30 s where 0.05 s is usual. */
#define CPU_S_MAX 4.0

static double cpu_s(void)
{
	struct timespec t;
	clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &t);
	return (double)t.tv_sec + (double)t.tv_nsec / 1e9;
}

/* Three timers alone are pending, which makes the array of the first entries seconds wide; then
 * half a million messages fall into it. */
TEST(test_burst_after_an_idle_time_costs_no_more)
{
	struct random_stream stream = stream_make(1);
	struct queue queue = {0};
	for (sim_time s = 5; s <= 7; s++) {
		queue_push(&queue, s * SIM_SECOND, 0);
	}
	sim_time now = queue_pop(&queue).time;
	double start = cpu_s();
	for (int i = 0; i < 1 << 19; i++) {
		queue_push(&queue, now + (sim_time)random_below(&stream, 1 << 30), 1);
	}
	while (!queue_is_empty(&queue)) {
		struct queue_entry entry = queue_pop(&queue);
		assert_true(entry.time >= now);
		now = entry.time;
	}
	assert_true(cpu_s() - start < CPU_S_MAX);
	queue_finish(&queue);
}

/* A network without delays: many at one instant, each popped for one pushed. */
TEST(test_many_at_one_instant_cost_no_more)
{
	const uint64_t n = 1 << 18; /* what fills the array to the brim */
	struct queue queue = {0};
	double start = cpu_s();
	for (uint64_t i = 0; i < n; i++) {
		queue_push(&queue, 5, i);
	}
	for (uint64_t i = 0; i < 3 * n; i++) {
		assert_int_equal(queue_pop(&queue).handle, i);
		queue_push(&queue, 5, n + i);
	}
	assert_true(cpu_s() - start < CPU_S_MAX);
	queue_finish(&queue);
}

/* A small cluster: a dozen messages under way, and twenty timers that are seldom due. */
TEST(test_few_messages_before_many_timers)
{
	enum { N_TIMERS = 20, N = 32, N_EVENTS = 200000 };
	struct random_stream stream = stream_make(3);
	struct queue queue = {0};
	struct queue_heap heap = {0};
	uint32_t n_passed = 0;
	struct queue_entry last = {0, 0};
	for (uint64_t i = 0; i < N_EVENTS; i++) {
		bool timer = last.handle < N_TIMERS;
		sim_time time = last.time + (timer ? SIM_SECOND : (sim_time)random_below(&stream, SIM_MS));
		uint64_t handle = i < N ? i : last.handle;
		queue_push(&queue, time, handle);
		queue_heap_push(&heap, time, handle);
		last.handle = i + 1;
		if (i >= N - 1) {
			last = queue_pop(&queue);
			assert_entry(last, queue_heap_pop(&heap));
		}
		n_passed += queue.n_current - queue.head > N - N_TIMERS + 2;
	}
	/* Pushes that had to pass the timers; nearly all where the first entries' array holds whatever is near. */
	assert_true(n_passed < N_EVENTS / 10);
	while (!queue_is_empty(&queue)) {
		assert_entry(queue_pop(&queue), queue_heap_pop(&heap));
	}
	queue_finish(&queue);
	queue_heap_finish(&heap);
}

static void check_ends_of_time(sim_time expected_ns)
{
	struct queue queue = {0};
	queue_expect_delays(&queue, expected_ns);
	queue_push(&queue, SIM_NEVER, 1);
	queue_push(&queue, 0, 2);
	queue_push(&queue, SIM_NEVER - 1, 3);
	queue_push(&queue, SIM_NEVER, 4);
	assert_entry(queue_pop(&queue), (struct queue_entry){0, 2});
	assert_int_equal(queue_next_time(&queue), SIM_NEVER - 1);
	assert_entry(queue_pop(&queue), (struct queue_entry){SIM_NEVER - 1, 3});
	queue_push(&queue, SIM_NEVER, 5);
	assert_entry(queue_pop(&queue), (struct queue_entry){SIM_NEVER, 1});
	assert_entry(queue_pop(&queue), (struct queue_entry){SIM_NEVER, 4});
	assert_entry(queue_pop(&queue), (struct queue_entry){SIM_NEVER, 5});
	queue_finish(&queue);
}

TEST(test_ends_of_time)
{
	for (unsigned bits = 0; bits < 64; bits++) {
		check_ends_of_time(SIM_NEVER >> bits);
	}
}

/* Times of all magnitudes, so that every level is in use, with each alignment of the digits. */
TEST(test_expected_delays_change_no_order)
{
	enum { N = 2000 };
	static struct queue_entry entries[N];
	for (unsigned bits = 0; bits < 8; bits++) {
		struct random_stream stream = stream_make(bits);
		struct queue queue = {0};
		queue_expect_delays(&queue, SIM_MS << bits);
		for (size_t i = 0; i < N; i++) {
			const unsigned shift = 1 + (unsigned)random_below(&stream, 63);
			entries[i] = (struct queue_entry){(sim_time)(random_u64(&stream) >> shift), i};
		}
		queue_push_many(&queue, entries, N);
		qsort(entries, N, sizeof(*entries), compare);
		for (size_t i = 0; i < N; i++) {
			assert_entry(queue_pop(&queue), entries[i]);
		}
		queue_finish(&queue);
	}
}

TEST(test_finish_leaves_a_fresh_queue)
{
	struct queue queue = {0};
	queue_finish(&queue);
	for (int i = 0; i < 3; i++) {
		queue_push_many(&queue, NULL, 0);
		assert_true(queue_is_empty(&queue));
		queue_push(&queue, 1000 - i, 1); /* earlier than what the last one popped */
		assert_int_equal(queue_pop(&queue).time, 1000 - i);
		queue_push(&queue, 2000, 1);
		queue_finish(&queue);
		assert_true(queue_is_empty(&queue));
	}
}
