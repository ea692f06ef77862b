#include "pool.h"

#include "base/clock.h"
#include "base/memory.h"
#include "studies/crash.h"
#include "sim/arena.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>

#define PAUSE_NS (SIM_SECOND / 5)
#define STACK_BYTES_MIN ((size_t)8 << 20) /* glibc gives only 2 MiB after `ulimit -s unlimited` */

struct pool {
	struct pool_work work;
	atomic_uint n_begun;
	pthread_mutex_t lock; /* of n_ended */
	pthread_cond_t ended;
	unsigned n_ended;
	pthread_t threads[];
};

static void *serve(void *context)
{
	struct pool *pool = context;
	const struct pool_work *work = &pool->work;
	unsigned thread = atomic_fetch_add(&pool->n_begun, 1);
	struct crash_stack stack;
	crash_stack_init(&stack);
	for (uint64_t run; (run = work->take(work->context, thread)) != RUN_NONE;) {
		crash_enter(run);
		work->execute(work->context, thread, run);
		crash_leave();
	}
	crash_stack_finish(&stack);
	arena_thread_finish();
	pthread_mutex_lock(&pool->lock);
	pool->n_ended++;
	pthread_cond_signal(&pool->ended);
	pthread_mutex_unlock(&pool->lock);
	return NULL;
}

static bool all_end_within(struct pool *pool, unsigned n_threads, sim_time pause_ns)
{
	sim_time until_ns = clock_ns(CLOCK_REALTIME) + pause_ns;
	const struct timespec until = {until_ns / SIM_SECOND, until_ns % SIM_SECOND};
	pthread_mutex_lock(&pool->lock);
	while (pool->n_ended < n_threads && pthread_cond_timedwait(&pool->ended, &pool->lock, &until) == 0) {
	}
	bool ended = pool->n_ended == n_threads;
	pthread_mutex_unlock(&pool->lock);
	return ended;
}

/* Returns the number of threads that could be started. */
static unsigned start_threads(struct pool *pool, unsigned n_threads)
{
	pthread_attr_t attributes;
	size_t stack_bytes = 0;
	pthread_attr_init(&attributes);
	pthread_attr_getstacksize(&attributes, &stack_bytes);
	if (stack_bytes < STACK_BYTES_MIN) {
		pthread_attr_setstacksize(&attributes, STACK_BYTES_MIN);
	}
	unsigned n = 0;
	while (n < n_threads && pthread_create(&pool->threads[n], &attributes, serve, pool) == 0) {
		n++;
	}
	pthread_attr_destroy(&attributes);
	return n;
}

bool pool_run(const struct pool_work *work, unsigned n_threads)
{
	/* Not on the stack, since threads may outlive this call. */
	struct pool *pool = memory_zeroed(1, sizeof(*pool) + n_threads * sizeof(pthread_t));
	pool->work = *work;
	pthread_mutex_init(&pool->lock, NULL);
	pthread_cond_init(&pool->ended, NULL);
	unsigned n = start_threads(pool, n_threads);
	if (n == 0) {
		serve(pool);
	}
	for (bool ended = n == 0; !ended;) {
		ended = all_end_within(pool, n, work->waits_itself ? 0 : PAUSE_NS);
		if (work->waiting != NULL && !work->waiting(work->context)) {
			return false;
		}
	}
	for (unsigned i = 0; i < n; i++) {
		pthread_join(pool->threads[i], NULL);
	}
	pthread_cond_destroy(&pool->ended);
	pthread_mutex_destroy(&pool->lock);
	free(pool);
	return true;
}
