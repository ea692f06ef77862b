/* How much later a message may arrive than one that another validator sends when it has received the first. */
#include "engine/latency.h"

#define SAMPLES 2000
#define RARE 2 /* one in a thousand samples */

sim_time latency_detour_ns(const struct plugin_value *latency, uint32_t n_validators)
{
	const struct latency_model *model = (const struct latency_model *)(const void *)latency->plugin;
	if (model->constant || n_validators < 3) {
		return 0;
	}
	struct random_key key = random_key_make(0, RANDOM_TOPOLOGY, UINT64_MAX);
	sim_time most_ns[RARE] = {0}; /* in descending order */
	for (uint64_t i = 0; i < SAMPLES; i++) {
		/* Three different validators: `from` sends a message to the two others, of which to[0] then sends one to to[1]. */
		uint32_t from = (uint32_t)(i % n_validators), gap = 1 + (uint32_t)(i / n_validators % (n_validators - 1));
		uint32_t other = (from + gap) % n_validators, third = (other + 1) % n_validators;
		const uint32_t to[2] = {other, third != from ? third : (third + 1) % n_validators};
		sim_time first_ns[2], second_ns;
		model->draw(latency->settings, key, 2 * i, from, to, 2, n_validators, first_ns);
		model->draw(latency->settings, key, 2 * i + 1, to[0], &to[1], 1, n_validators, &second_ns);
		sim_time late_ns = first_ns[1] - sim_time_add(first_ns[0], second_ns);
		for (int k = 0; k < RARE; k++) {
			if (late_ns > most_ns[k]) {
				sim_time less_ns = most_ns[k];
				most_ns[k] = late_ns;
				late_ns = less_ns;
			}
		}
	}
	return most_ns[RARE - 1];
}
