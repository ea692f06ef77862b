/* See shared_defaults.h.
 *
 * Real nodes always retransmit unanswered messages, and must keep old messages for this purpose. To save that
 * memory, synod's nodes retransmit by default only if the scenario needs it, for example because it has a fault. On
 * a healthy network with constant delays, retransmissions change the messages and the latency by less than 10 %,
 * which `./dev law ordinary` tests. */
#include "shared_defaults.h"

#include "base/quantity.h"
#include "engine/latency.h"
#include "scenarios/scenario.h"

#include <stdio.h>

#define DELAYS_DRAWN 64
/* Our choice for the ratio of the 99.9 % quantile to the mean. Below it, retransmissions changed the latencies of Raft and PBFT by
 * at most 2 %, with exponential, log-normal and Pareto delays. */
#define HEAVY_TAIL 15

/* If some delays are far above the mean, a retransmission can overtake the original. A run with any fault would then be faster
 * than the run without it. With other delays, nodes that expect no loss only save the memory for old messages. */
static bool has_heavy_tail(const struct scenario *scenario)
{
	const struct plugin_value *latency = &scenario->network.latency;
	const struct latency_model *model = (const void *)latency->plugin;
	const uint32_t n = scenario->shape.n_validators;
	if (model->constant || model->draw == NULL || n < 2) {
		return false;
	}
	const struct random_key key = random_key_make(0, RANDOM_TOPOLOGY, UINT64_MAX);
	double mean_ns = 0;
	for (uint32_t i = 0; i < DELAYS_DRAWN; i++) {
		const uint32_t from = i % n, to = (from + 1 + i / n % (n - 1)) % n;
		sim_time delay_ns;
		model->draw(latency->settings, key, i, from, &to, 1, n, &delay_ns);
		mean_ns += (double)delay_ns / DELAYS_DRAWN;
	}
	return (double)model->p999_ns(latency->settings, n) > HEAVY_TAIL * mean_ns;
}

struct needs needs_of_point(struct scenario *scenario, bool has_default_repetitions)
{
	struct needs needs = {0};
	if (scenario->stop.is_default) {
		needs.length = length_need_of(scenario);
	}
	if (has_default_repetitions && scenario_repeating(scenario) != REPEATING_UNUSED) {
		if (scenario_repeating(scenario) != REPEATING_ON && has_heavy_tail(scenario)) {
			scenario->network.repetitions = REPETITIONS_ALWAYS;
		}
		needs.least = needs.most = scenario_repeating_cause(scenario);
	}
	needs_meet(&needs, &needs, scenario);
	return needs;
}

void needs_add(struct needs *all, const struct needs *own)
{
	length_need_add(&all->length, &own->length);
	if (own->most != REPEATING_UNUSED) {
		all->least = all->least == REPEATING_UNUSED || own->least < all->least ? own->least : all->least;
		all->most = own->most > all->most ? own->most : all->most;
	}
}

bool needs_meet(const struct needs *all, const struct needs *own, struct scenario *scenario)
{
	const struct stop_settings before = scenario->stop, *stop = &scenario->stop;
	length_need_meet(&all->length, &own->length, scenario);
	const bool differ_in_repetitions = own->most != REPEATING_UNUSED && all->least < all->most;
	if (differ_in_repetitions) {
		scenario->network.repetitions = REPETITIONS_ALWAYS;
	}
	return differ_in_repetitions || stop->items != before.items || stop->time_ns != before.time_ns ||
		stop->arrivals_ns != before.arrivals_ns;
}

static void add_time(struct shared_settings *shared, const char *path, sim_time time_ns)
{
	char *value = shared->all[shared->n].value;
	shared->all[shared->n++].path = path;
	if (time_ns == SIM_NEVER) {
		snprintf(value, sizeof(shared->all[0].value), "off");
	} else {
		duration_print(time_ns, value, sizeof(shared->all[0].value));
	}
}

struct shared_settings scenario_shared_settings(const struct scenario *point)
{
	struct shared_settings shared = {0};
	const struct stop_settings *stop = &point->stop;
	if (stop->is_default) {
		shared.all[shared.n++] = (struct shared_setting){"stop.items", "unlimited"};
		if (stop->items != INT64_MAX) {
			snprintf(shared.all[0].value, sizeof(shared.all[0].value), "%lld", (long long)stop->items);
		}
		add_time(&shared, "stop.time", stop->time_ns);
		add_time(&shared, "stop.arrivals", stop->arrivals_ns);
	}
	if (point->network.repetitions == REPETITIONS_ALWAYS) {
		shared.all[shared.n++] = (struct shared_setting){"network.repetitions", "always"};
	}
	return shared;
}
