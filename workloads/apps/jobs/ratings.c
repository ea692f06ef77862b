/* Validators' ratings of results, and the table of reputation changes. */
#include "market.h"

#include "sim/real.h"

#include <math.h>
#include <string.h>

#define RATINGS_AGAIN 5

/* Records a change of a reputation when the first validator executes it. */
void ratings_record(
	struct outside *outside, struct market *market, const struct command *command, const struct effect *effect)
{
	size_t word = command->number >> 6, n = market->recorded_capacity;
	if (effect->n_events < 2 || effect->events[effect->n_events - 1].kind != EVENT_REPUTATION) {
		return;
	}
	if (word >= n) {
		market->recorded = arena_grow(outside_arena(outside), market->recorded, sizeof(*market->recorded), n, word + 1,
			&market->recorded_capacity);
		memset(market->recorded + n, 0, (market->recorded_capacity - n) * sizeof(*market->recorded));
	}
	uint64_t bit = UINT64_C(1) << (command->number & 63);
	const struct app_event *event = &effect->events[effect->n_events - 1];
	if ((market->recorded[word] & bit) == 0 && outside_records(outside, JOBS_REPUTATION)) {
		outside_row(outside, JOBS_REPUTATION,
			(union cell[]){
				{.real = sim_time_to_s(outside_now(outside))},
				{.integer = (int64_t)event->subject},
				{.integer = event->values[0]},
				{.integer = event->values[1] - event->values[0]},
				{.integer = event->values[1]},
				{.string = jobs_events[effect->events[effect->n_events - 2].kind]},
			});
	}
	market->recorded[word] |= bit;
}

/* The attack `re-rate`: a validator rates its own worker's job again, several times. */
void ratings_repeat(struct outside *outside, struct market *market, uint32_t node, const struct effect *effect)
{
	const struct app_event *event = effect->events;
	if (effect->n_events == 0 || (event->kind != EVENT_COMPLETED && event->kind != EVENT_FAILED)) {
		return;
	}
	uint32_t worker = market->jobs[event->subject].worker;
	if (worker == NODE_NONE || market_home(outside, worker) != node || !outside_misbehaves(outside, node, "re-rate")) {
		return;
	}
	if (market_replays(outside) && market->jobs[event->subject].is_rated_again) {
		return;
	}
	market->jobs[event->subject].is_rated_again = true;
	for (int i = 0; i < RATINGS_AGAIN; i++) {
		const struct command again = {
			COMMAND_BY(node, JOBS_RATE, event->subject, COMMAND_BYTES), .argument = {.real = {100, 1}}};
		outside_submit(outside, OUTSIDE_NO_ITEM, &again);
	}
}

/* A result, as passed to the validators that rate it. */
struct result {
	const struct outside *outside;
	uint32_t home; /* its worker's validator */
};

void market_happen(struct outside *outside, void *state, uint64_t index, struct item *item)
{
	struct market *market = state;
	const struct progress *progress = &market->jobs[index];
	struct result *result = arena_new(outside_arena(outside), struct result);
	*result = (struct result){outside, market_home(outside, progress->worker)};
	item->truth = progress->result;
	item->more = result;
}

/* A rating from 0 to 100. A validator does not rate its own worker's result where that is refused. */
double market_say(
	const void *settings, struct random_stream *stream, uint32_t validator, const struct item *item, double *row)
{
	const struct jobs *jobs = settings;
	const struct result *result = item->more;
	bool own = result->home == validator;
	*row = floor(item->truth + jobs->rating_sd * random_normal(stream) + .5);
	*row = *row < 0 ? 0 : *row > 100 ? 100 : *row;
	if (own && outside_misbehaves(result->outside, validator, "self-rate")) {
		*row = 100;
	} else if (own && jobs->rate_others) {
		*row = real_nan();
	}
	return jobs->rating_sd;
}
