#include "pool.h"

#include "base/clock.h"
#include "base/memory.h"
#include "studies/crash.h"
#include "sim/arena.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>

#define PAUSE_NS (SIM_SECOND / 5)

struct pool {
	struct pool_work work;
	atomic_uint n_begun;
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
	return NULL;
}

static bool ends_within(pthread_t thread, sim_time pause_ns)
{
	sim_time until_ns = clock_ns(CLOCK_REALTIME) + pause_ns;
	return pthread_timedjoin_np(thread, NULL, &(struct timespec){until_ns / SIM_SECOND, until_ns % SIM_SECOND}) == 0;
}

bool pool_run(const struct pool_work *work, unsigned n_threads)
{
	/* Not on the stack, since threads may outlive this call. */
	struct pool *pool = memory_zeroed(1, sizeof(*pool) + n_threads * sizeof(pthread_t));
	pool->work = *work;
	unsigned n = 0;
	while (n < n_threads && pthread_create(&pool->threads[n], NULL, serve, pool) == 0) {
		n++;
	}
	if (n == 0) {
		serve(pool);
	}
	while (n > 0) {
		n -= ends_within(pool->threads[n - 1], work->waits_itself ? 0 : PAUSE_NS);
		if (work->waiting != NULL && !work->waiting(work->context)) {
			return false;
		}
	}
	free(pool);
	return true;
}
