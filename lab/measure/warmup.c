#include "warmup.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "base/mser.h"
#include "sim/param.h"

#include <stdlib.h>

static void count(struct warmup *warmup, sim_time arrived_ns, sim_time latency_ns)
{
	warmup->n_accepted += arrived_ns + latency_ns <= warmup->until_ns;
	if (arrived_ns >= warmup->until_ns) {
		packed_add(&warmup->latencies, latency_ns);
	}
}

void warmup_add(struct warmup *warmup, sim_time arrived_ns, sim_time latency_ns)
{
	if (warmup->until_ns == PARAM_AUTO_VALUE) {
		packed_add(&warmup->arrivals, arrived_ns);
	} else if (warmup->until_ns > 0) {
		count(warmup, arrived_ns, latency_ns);
	}
}

struct sample {
	sim_time arrived, latency;
};

/* Items with equal arrival times are ordered by acceptance. */
static int compare(const void *a, const void *b)
{
	const struct sample *x = a, *y = b;
	return x->arrived != y->arrived ? ORDER(x->arrived, y->arrived) : ORDER(x->latency, y->latency);
}

/* The arrival time of the first item after the warm-up, judged by the items that were accepted before `end_ns`. */
static sim_time settled_at(const struct packed *arrivals, const struct packed *latencies, sim_time end_ns)
{
	size_t n = 0;
	struct sample *samples = memory_zeroed(arrivals->n + 1, sizeof(*samples));
	double *values = memory_zeroed(arrivals->n + 1, sizeof(*values));
	for (size_t i = 0; i < arrivals->n; i++) {
		samples[n] = (struct sample){packed_at(arrivals, i), packed_at(latencies, i)};
		n += samples[n].arrived + samples[n].latency < end_ns;
	}
	sort_stable(samples, n, sizeof(*samples), compare);
	for (size_t i = 0; i < n; i++) {
		values[i] = (double)samples[i].latency;
	}
	size_t begin = mser_begin(values, n);
	sim_time at = begin == SIZE_MAX ? SIM_NEVER : begin == 0 ? 0 : samples[begin].arrived;
	free(values);
	free(samples);
	return at;
}

/* MSER takes the effect of a fault for a part of the warm-up, or for the lack of a steady state. The items before the fault
 * then decide. */
static sim_time settled_before(const struct packed *arrivals, const struct packed *latencies, sim_time change_ns)
{
	const sim_time whole_ns = settled_at(arrivals, latencies, SIM_NEVER);
	if (whole_ns <= change_ns) {
		return whole_ns;
	}
	const sim_time early_ns = settled_at(arrivals, latencies, change_ns);
	return early_ns == SIM_NEVER && whole_ns != SIM_NEVER ? 0 : early_ns;
}

void warmup_end(struct warmup *warmup, const struct packed *all, sim_time change_ns)
{
	if (warmup->until_ns == PARAM_AUTO_VALUE) {
		warmup->until_ns = settled_before(&warmup->arrivals, all, change_ns);
		for (size_t i = 0; i < all->n && warmup->until_ns > 0; i++) {
			count(warmup, packed_at(&warmup->arrivals, i), packed_at(all, i));
		}
	}
	packed_sort(&warmup->latencies);
}

const struct packed *warmup_counted(const struct warmup *warmup, const struct packed *all)
{
	return warmup->until_ns == 0 ? all : &warmup->latencies;
}

size_t warmup_size(const struct warmup *warmup)
{
	return packed_size(&warmup->arrivals) + packed_size(&warmup->latencies) +
		warmup->arrivals.n * (sizeof(struct sample) + sizeof(double));
}

void warmup_finish(struct warmup *warmup)
{
	packed_finish(&warmup->arrivals);
	packed_finish(&warmup->latencies);
}
