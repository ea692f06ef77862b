/* The simulated attacks from which `learned` learns without `data`. All sizes are in units of the usual honest noise. */
#include "learned.h"

#include "sim/random.h"
#include "sim/real.h"

#include <math.h>

#define ATTACKS 300
#define ITEMS 48 /* in each attack */
#define STRIDE 8 /* successive items are much alike, so only one of so many is an example */
#define SENDERS_MIN 4
#define SENDERS_MAX 16

enum { ADDS_NOISE, CHANGES_SIGN, STRATEGIES = 4 }; /* the other two shift their values steadily */

struct simulated_attack {
	uint64_t n_attackers, strategy; /* the first senders attack */
	double size, kept;              /* a shifted value is `kept` times the honest one, plus `size` */
	double duty, period, phase;     /* the attack acts in the share `duty` of each period of items */
	double bias[SENDERS_MAX], sd[SENDERS_MAX];
};

/* Half of the attacks meet biased senders. Half of them pause, and are then twice as large. */
static struct simulated_attack draw_attack(struct random_stream *stream, uint32_t n)
{
	const uint32_t f = (n - 1) / 3;
	const double bias_sd = fmax(random_uniform(stream, -1.5, 1.5), 0);
	const double inequality = random_uniform(stream, 0, .6);
	const double strength = random_unit(stream);
	const bool pauses = random_below(stream, 2);
	struct simulated_attack attack = {
		.size = (pauses ? 3 : 1.5) * real_pow(20, strength * strength) * sqrt(1 + bias_sd * bias_sd)};
	attack.n_attackers = random_below(stream, 2) ? f : 1 + random_below(stream, f);
	attack.strategy = random_below(stream, STRATEGIES);
	attack.kept = random_unit(stream);
	attack.duty = pauses ? random_uniform(stream, 0, .6) : 1;
	attack.period = random_uniform(stream, 2, 40);
	attack.phase = random_unit(stream);
	for (uint32_t i = 0; i < n; i++) {
		attack.bias[i] = bias_sd * random_normal(stream);
		attack.sd[i] = real_exp(inequality * random_normal(stream));
	}
	return attack;
}

static void draw_item(struct random_stream *stream, const struct simulated_attack *attack, uint32_t item, uint32_t n,
	double *values, bool *lies)
{
	const double phase = item / attack->period + attack->phase;
	const double sign = attack->strategy == CHANGES_SIGN && random_below(stream, 2) ? -1 : 1;
	for (uint32_t i = 0; i < n; i++) {
		values[i] = attack->bias[i] + attack->sd[i] * random_normal(stream);
		lies[i] = i < attack->n_attackers && phase - floor(phase) < attack->duty;
		if (lies[i] && attack->strategy == ADDS_NOISE) {
			values[i] += 2 * attack->size * random_normal(stream);
		} else if (lies[i]) {
			values[i] = attack->kept * values[i] + sign * attack->size;
		}
	}
}

struct examples learned_simulate(uint32_t n_senders, uint64_t seed, struct arena *arena)
{
	const uint32_t n = (uint32_t)fmin(fmax(n_senders, SENDERS_MIN), SENDERS_MAX);
	const size_t n_max = (size_t)(ATTACKS * ITEMS / STRIDE + 1) * n; /* a skipped item also writes its labels */
	struct examples examples = {arena_array(arena, double, WEIGHTS *n_max), arena_array(arena, bool, n_max), 0};
	struct random_stream stream = random_stream_make(seed, RANDOM_SCORER, UINT64_MAX);
	for (uint32_t i = 0; i < ATTACKS; i++) {
		const struct simulated_attack attack = draw_attack(&stream, n);
		double values[SENDERS_MAX], scratch[2 * SENDERS_MAX], state[SENDERS_MAX * SUMS] = {0};
		const struct scoring given = {.n = n, .predictions = values, .state = state};
		for (uint32_t item = 0; item < ITEMS; item++) {
			const bool is_example = item % STRIDE == i % STRIDE;
			draw_item(&stream, &attack, item, n, values, examples.lies + examples.n);
			learned_observe(&given, is_example ? examples.rows + examples.n * WEIGHTS : NULL, state, scratch);
			examples.n += is_example ? n : 0;
		}
	}
	return examples;
}
