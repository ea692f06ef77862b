/* Chooses which plans of earlier runs a planned schedule keeps. */
#include "plans.h"

#include "fitted.h"

#include <assert.h>

#define CHOICE_STREAMS (UINT64_C(1) << 40) /* beyond those of vary.c */

static_assert(STAGES <= STATE_FAMILIES, "each stage needs a family of states");

unsigned stage_index(struct stage stage)
{
	assert(stage.step < BID_STEPS);
	assert(stage.contest < CONTESTS);
	const unsigned sort = 2U * stage.is_large + stage.has_history;
	return ((sort * BID_STEPS + stage.step) * DECISIONS + stage.decision) * CONTESTS + stage.contest;
}

struct stage stage_at(unsigned index)
{
	assert(index < STAGES);
	const unsigned sort = index / CONTESTS / DECISIONS / BID_STEPS;
	return (struct stage){.is_large = sort / 2 != 0,
		.has_history = sort % 2 != 0,
		.step = index / CONTESTS / DECISIONS % BID_STEPS,
		.decision = (enum decision)(index / CONTESTS % DECISIONS),
		.contest = (enum contest)(index % CONTESTS)};
}

/* A violation is nearest if rival values have reached a late step, and one of them is committed. The numbers are fitted. */
static double weight_of(struct stage stage)
{
	static const double weights[DECISIONS][CONTESTS] = {
		[DECISION_OPEN] = {1, 3, 1, 3}, [DECISION_TAKEN] = {1, 6, 1, 6}, [DECISION_ENDANGERED] = {16, 16, 16, 16}};
	const double depth = 1 + stage.step;
	return depth * depth * depth * weights[stage.decision][stage.contest];
}

/* NULL: no schedule of this sort has reached a state. */
static const struct known_state *some_state(
	struct drawing *drawing, const struct known_states *known, bool is_large, bool has_history)
{
	const struct known_family *chosen = NULL;
	double sum = 0;
	for (unsigned i = 0; i < STAGES; i++) {
		const struct stage stage = stage_at(i);
		if (known->families[i].n > 0 && stage.is_large == is_large && stage.has_history == has_history) {
			sum += weight_of(stage);
			chosen = draw_chance(drawing, weight_of(stage) / sum) ? &known->families[i] : chosen;
		}
	}
	return chosen == NULL ? NULL : known_rarest(drawing, known, chosen, FITTED_COMPARED_HOLDINGS);
}

/* Keeps the old plans up to the turn of the state. They usually reach the same state after another history or at another
 * point of the sweep, where a bug may be waiting for it. */
static void keep_plans(struct drawing *drawing, const struct plans *old, uint32_t turn, struct plans *plans)
{
	assert(turn < PLANNED_TURNS);
	plans->roles = old->roles;
	if (old->has_history == plans->has_history && !draw_fitted(drawing, FITTED_OTHER_SETTING)) {
		plans->setting = old->setting;
	}
	if (old->has_history && !draw_fitted(drawing, FITTED_OTHER_HISTORY)) {
		plans->history = old->history;
	}
	for (const uint32_t n = turn + !draw_fitted(drawing, FITTED_PLANS_AGAIN); plans->n < n; plans->n++) {
		plans->turns[plans->n] = old->turns[plans->n];
	}
}

uint32_t plans_schedule(const struct frame *frames, const struct known_states *known, uint64_t seed, uint64_t run,
	struct schedule *schedule)
{
	struct drawing drawing = {.stream = random_stream_make(seed, RANDOM_SPLITTING, CHOICE_STREAMS + run),
		.timeout_ns = frames->drawing.timeout_ns};
	struct plans plans = {.roles = run, .setting = run, .history = run};
	/* Large clusters and histories have many more states, so chance decides on them, and not the rarity of states. */
	const enum fitted_percent large = frames->protocol->byzantine ? FITTED_PLANS_LARGE : FITTED_PLANS_LARGE_CFT;
	plans.is_large = frames->n_sizes > 1 && draw_fitted(&drawing, large);
	plans.has_history = draw_fitted(&drawing, FITTED_HAS_HISTORY);
	const struct known_state *state = NULL;
	if (draw_fitted(&drawing, FITTED_KEEPS_PLANS)) {
		const bool had_history = plans.has_history != draw_fitted(&drawing, FITTED_BORROWS_PLANS);
		state = some_state(&drawing, known, plans.is_large, had_history);
	}
	uint32_t n_new = 1 + draw_below(&drawing, 2);
	if (state != NULL) {
		keep_plans(&drawing, &known->schedules[state->schedule].plans, state->reached.view, &plans);
	} else {
		n_new += FITTED_FIRST_TURNS;
	}
	for (; n_new > 0 && plans.n < PLANNED_TURNS; n_new--) {
		plans.turns[plans.n++] = run;
	}
	draw_plans(frames, seed, plans, schedule);
	return state != NULL ? state->reached.state : STATES;
}
