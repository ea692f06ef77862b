/* Effort, and the learning of strategies: see workloads/economy.h. */
#include "workloads/economy.h"

#include "workloads/adversary.h"
#include "workloads/outside.h"

#include <math.h>
#include <string.h>

#define CHOICE_STREAMS (UINT64_C(1) << 40) /* of RANDOM_ADVERSARY, by party */

static struct experience *experiences_of(const struct choices *choices, uint32_t party)
{
	return choices->experiences + (size_t)party * choices->among->n;
}

void choices_start(struct choices *choices, uint32_t n_parties, uint64_t seed)
{
	assert(choices->among->n >= 2);
	choices->current = arena_array(choices->arena, uint32_t, n_parties);
	choices->n_done = arena_array(choices->arena, uint32_t, n_parties);
	choices->streams = arena_array(choices->arena, struct random_stream, n_parties);
	choices->experiences = arena_array(choices->arena, struct experience, (size_t)n_parties * choices->among->n);
	for (uint32_t i = 0; i < n_parties; i++) {
		choices->streams[i] = random_stream_make(seed, RANDOM_ADVERSARY, CHOICE_STREAMS + i);
	}
}

/* The observations of all strategies fade, so that a party returns to one that it has not used for long. */
void choices_learn(struct choices *choices, uint32_t party, uint32_t strategy, double profit)
{
	struct experience *all = experiences_of(choices, party), *own = &all[strategy];
	assert(strategy < choices->among->n);
	assert(isfinite(profit));
	for (size_t i = 0; i < choices->among->n; i++) {
		all[i].weight *= choices->kept;
		all[i].squares *= choices->kept;
	}
	double off = profit - own->mean;
	own->weight += 1;
	own->mean += off / own->weight;
	own->squares += off * (profit - own->mean);
}

/* The variance that a party assumes for one observation, of any strategy: the largest one that it has seen, plus the
 * squared range of the means. A variance of each strategy's own would make it shun risky ones after early bad luck. */
static double assumed_variance(const struct experience *all, size_t n)
{
	double variance = 0, low = INFINITY, high = -INFINITY;
	for (size_t i = 0; i < n; i++) {
		variance = fmax(variance, all[i].squares / all[i].weight);
		low = fmin(low, all[i].mean);
		high = fmax(high, all[i].mean);
	}
	return variance + (high - low) * (high - low);
}

/* Of the strategies without an observation, the one that was picked least often; n: there is none. */
static size_t untried(const struct experience *all, size_t n, size_t first)
{
	size_t best = n;
	for (size_t k = 0; k < n; k++) {
		size_t i = (first + k) % n;
		if (all[i].weight == 0 && (best == n || all[i].n_picked < all[best].n_picked)) {
			best = i;
		}
	}
	return best;
}

/* The strategy with the largest draw from the normal distribution of its mean. */
static size_t best_draw(const struct experience *all, size_t n, size_t first, struct random_stream *stream)
{
	double variance = assumed_variance(all, n), most = -INFINITY;
	size_t best = first;
	for (size_t k = 0; k < n; k++) {
		size_t i = (first + k) % n;
		double draw = all[i].mean + sqrt(variance / all[i].weight) * random_normal(stream);
		if (draw > most) {
			most = draw;
			best = i;
		}
	}
	return best;
}

void choices_pick(struct choices *choices, uint32_t party)
{
	struct experience *all = experiences_of(choices, party);
	size_t n = choices->among->n, first = (size_t)random_below(&choices->streams[party], n); /* breaks ties */
	size_t best = untried(all, n, first);
	if (best == n) {
		best = best_draw(all, n, first, &choices->streams[party]);
	}
	all[best].n_picked++;
	choices->current[party] = (uint32_t)best;
	choices->n_done[party] = 0;
}

void choices_use(struct choices *choices, uint32_t party, uint64_t item)
{
	size_t n = choices->among->n, period = (size_t)(item / choices->every), n_old = choices->n_periods;
	if (period >= n_old) {
		choices->uses = arena_grow(
			choices->arena, choices->uses, n * sizeof(*choices->uses), n_old, period + 1, &choices->capacity);
		memset(choices->uses + n_old * n, 0, (period + 1 - n_old) * n * sizeof(*choices->uses));
		choices->n_periods = period + 1;
	}
	struct strategy_use *uses = choices->uses + period * n;
	const struct experience *all = experiences_of(choices, party);
	for (size_t i = 0; i < n; i++) {
		uses[i].n_known += all[i].weight > 0;
		uses[i].expected += all[i].weight > 0 ? all[i].mean : 0;
	}
	uses[choices->current[party]].n++;
	choices->n_done[party]++;
}

void economy_reported(struct outside *outside, uint32_t validator, uint64_t item, double effort)
{
	struct economy *economy = outside->economy;
	const struct adversary *adversary = outside->adversary;
	assert(economy != NULL);
	assert(adversary != NULL);
	if (!adversary->idle[validator]) {
		economy->purses[validator].effort += effort;
	}
	if (adversary->chosen != NULL && outside_misbehaves(outside, validator, economy->choices->attack)) {
		choices_use(economy->choices, validator, item);
	}
}
