#include "known.h"

#include "fitted.h"

#include "base/memory.h"

#include <math.h>
#include <stdlib.h>

/* A state does not tell all that matters, so that its schedule may lead nowhere. It therefore gets another one now and then. */
static bool suits_better(
	const struct known_states *known, const struct known_state *state, const struct reached_state *now)
{
	const struct reached_state *old = &state->reached;
	uint64_t age = (known->n_runs - state->kept_at) / FITTED_STALE_RUNS;
	bool renews = state->n_runs < FITTED_RARE_RUNS && state->n_runs % 8 == 7 && now->at_ns <= old->at_ns * 3 / 2;
	return now->witnesses < old->witnesses + (now->at_ns != old->at_ns ? age * age : 0) ||
		(now->witnesses == old->witnesses && (renews || now->at_ns < old->at_ns / 2));
}

static void count(uint32_t *counter, uint32_t n)
{
	*counter += *counter <= UINT32_MAX - n ? n : 0;
}

void known_add(struct known_states *known, const struct reached *reached, const struct schedule *schedule)
{
	bool keeps = false;
	count(&known->n_runs, 1);
	if (reached->origin < STATES) {
		struct known_state *origin = &known->by_state[reached->origin];
		count(&origin->n_runs, 1);
		count(&known->families[origin->reached.family].n_visits, 2);
	}
	for (const struct reached_state *now = reached->all; now < reached->all + reached->n; now++) {
		struct known_state *state = &known->by_state[now->state];
		struct known_family *family = &known->families[now->family];
		count(&family->n_visits, 1);
		if (state->n_runs == 0) {
			family->states[family->n++ % FAMILY_MAX] = now->state;
			known->n += !state->is_counted;
			state->is_counted = true;
		}
		if (state->n_runs > 0 && state->reached.family != now->family) {
			continue; /* two states have the same hash */
		}
		if (state->n_runs == 0 || suits_better(known, state, now)) {
			state->kept_at = known->n_runs;
			state->schedule = (uint32_t)known->n_schedules;
			state->reached = *now;
			keeps = true;
		}
		count(&state->n_runs, 1);
	}
	if (keeps && schedule != NULL) {
		known->schedules = memory_grow(
			known->schedules, sizeof(*known->schedules), known->n_schedules + 1, &known->capacity);
		known->schedules[known->n_schedules++] = schedule_copy(schedule);
	}
}

/* After a while, a few schedules have all states through their descendants, and findings become rarer. */
void known_age(struct known_states *known, uint64_t n_runs)
{
	if (known->n_runs < FITTED_EPOCH_RUNS || known->n_runs < n_runs / 4) {
		return;
	}
	known->n_runs = 0;
	for (size_t state = 0; state < STATES; state++) {
		known->by_state[state].n_runs = known->by_state[state].schedule = 0;
	}
	for (size_t family = 0; family < STATE_FAMILIES; family++) {
		known->families[family].n = known->families[family].n_visits = 0;
	}
}

void known_forget(struct known_states *known)
{
	bool *is_used = memory_zeroed(known->n_schedules + 1, sizeof(*is_used));
	for (size_t state = 0; state < STATES && known->n_schedules > 0; state++) {
		is_used[known->by_state[state].schedule] = true;
	}
	for (size_t i = 0; i < known->n_schedules; i++) {
		if (!is_used[i]) {
			schedule_free(&known->schedules[i]);
		}
	}
	free(is_used);
}

void known_free(struct known_states *known)
{
	while (known->n_schedules > 0) {
		schedule_free(&known->schedules[--known->n_schedules]);
	}
	free(known->schedules);
}

/* Prefers great dangers that few runs have visited. NULL: runs have reached none. */
static const struct known_family *some_danger(struct drawing *drawing, const struct known_states *known)
{
	const struct known_family *chosen = NULL;
	double sum = 0;
	for (unsigned i = 0; i < DANGERS; i++) {
		const struct known_family *family = &known->families[OF_RIVALS + i];
		if (family->n > 0) {
			double rank = danger_rank(danger_at(i)), weight = rank * rank / sqrt(family->n_visits + 100.);
			sum += weight;
			chosen = draw_chance(drawing, weight / sum) ? family : chosen;
		}
	}
	return chosen;
}

/* A state with one witness more must be about twice as rare to be preferred. */
static double commonness(const struct drawing *drawing, const struct known_state *state)
{
	double lateness = (double)state->reached.at_ns / (double)drawing->timeout_ns / FITTED_LATE_TIMEOUTS;
	return ldexp((state->n_runs + 4.) * (1 + lateness * lateness), state->reached.witnesses);
}

const struct known_state *known_rare_state(struct drawing *drawing, const struct known_states *known)
{
	const struct known_family *family = draw_fitted(drawing, FITTED_CHOOSES_DANGER) ? some_danger(drawing, known)
																					: NULL;
	while (family == NULL || family->n == 0) { /* states that span several views and values are nearest to violations */
		family = &known->families[DRAW_ONE_OF(
			drawing, int, OF_SPREAD, OF_MESSAGES, OF_REASONS, OF_VALUES, OF_VALUES, OF_VIEWS, OF_VIEWS, OF_VIEWS)];
	}
	return known_rarest(drawing, known, family,
		family < &known->families[OF_RIVALS] ? FITTED_COMPARED_STATES : 4 * FITTED_COMPARED_STATES);
}

const struct known_state *known_rarest(
	struct drawing *drawing, const struct known_states *known, const struct known_family *family, int n_compared)
{
	const struct known_state *rarest = NULL;
	for (int i = n_compared; i > 0; i--) {
		uint32_t drawn = draw_below(drawing, family->n) % FAMILY_MAX;
		const struct known_state *state = &known->by_state[family->states[drawn]];
		rarest = rarest == NULL || commonness(drawing, state) < commonness(drawing, rarest) ? state : rarest;
	}
	return rarest;
}
