#include "slow_start.h"

#include "engine/transport.h"

#include <assert.h>

void congestion_init(struct congestion *congestion)
{
	*congestion = (struct congestion){.window_bytes = TRANSPORT_FIRST_WINDOW_BYTES};
}

static int64_t larger_of(int64_t a, int64_t b)
{
	return a > b ? a : b;
}

void congestion_acknowledge(struct congestion *congestion, int64_t n_bytes)
{
	assert(n_bytes >= 0);
	int64_t grown_bytes = congestion->window_bytes + n_bytes;
	if (!congestion->is_full && grown_bytes > 2 * congestion->most_bytes) {
		grown_bytes = larger_of(congestion->window_bytes, 2 * congestion->most_bytes);
	}
	congestion->window_bytes = grown_bytes;
}

void congestion_send(struct congestion *congestion, const struct departure *departure)
{
	assert(departure->n_under_way <= congestion->window_bytes);
	if (departure->at_ns >= congestion->trip_end_ns || departure->has_waited ||
		(!congestion->is_full && departure->n_under_way > congestion->most_bytes)) {
		congestion->is_full = departure->has_waited;
		congestion->most_bytes = departure->n_under_way;
		congestion->trip_end_ns = departure->acknowledged_ns;
	}
}

void congestion_resume(struct congestion *congestion, sim_time idle_ns, sim_time timeout_ns)
{
	assert(timeout_ns > 0);
	if (idle_ns <= timeout_ns) {
		return;
	}
	int64_t n_halvings = (idle_ns - 1) / timeout_ns;
	int64_t left_bytes = n_halvings < 63 ? congestion->window_bytes >> n_halvings : 0;
	congestion->window_bytes = larger_of(left_bytes, TRANSPORT_FIRST_WINDOW_BYTES);
}
