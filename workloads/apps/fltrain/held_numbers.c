/* See held_numbers.h. */
#include "held_numbers.h"
#include "stranded_validators.h"

#include "workloads/outside.h"

void held_numbers_open(struct fl_nodes *training)
{
	struct arena *arena = training->shared->arena;
	const size_t bytes = training->shared->n_numbers * sizeof(float);
	const size_t n_audiences = training->adversary == NULL ? 1 : training->adversary->n_audiences;
	training->gradients = recycling_create(arena, sizeof(struct held_gradient));
	training->numbers = recycling_create(arena, bytes);
	training->told_numbers = recycling_create(arena, n_audiences * bytes);
	training->numbers->is_overwritten = training->told_numbers->is_overwritten = true;
}

struct held_gradient *held_gradient_create(
	const struct outside *outside, struct fl_nodes *training, uint32_t seat, uint32_t version)
{
	struct held_gradient *held = recycling_take(training->gradients);
	*held = (struct held_gradient){.next = training->held, .seat = seat, .version = version, .last_round = version};
	if (training->shared->running_mean == NULL) {
		held->values = recycling_take(training->numbers);
	}
	for (uint32_t i = 0; i < training->shared->n_validators && training->clients == NULL; i++) {
		held->n_executed += outside->retention->stays_down(outside, i);
	}
	return training->held = held;
}

static void keep_until(const struct gradient *gradient, uint32_t round)
{
	if (gradient != NULL && gradient->held->last_round < round) {
		gradient->held->last_round = round;
	}
}

void held_numbers_extend(const struct fl_nodes *training, uint32_t node, const struct session *session)
{
	const uint32_t n_closed = training->nodes[node].n_closed, round = session->version->number;
	if (training->clients != NULL || round <= n_closed) {
		return;
	}
	for (uint32_t seat = 0; seat < training->shared->n_seats; seat++) {
		for (const struct version *made = session->version; made->number > n_closed; made = made->before) {
			keep_until(made->rows[seat], made->number - 1);
		}
		keep_until(session->rows[seat], round);
	}
	for (uint32_t i = 0; i < session->queue.n; i++) {
		keep_until(session->queue.entries[i].gradient, round);
	}
}

void held_gradient_executed(
	const struct fl_nodes *training, const struct gradient *gradient, const struct session *session)
{
	struct held_gradient *held = gradient->held;
	uint32_t round = session->version->number;
	if (session->deferred != NULL && held->version >= round) {
		/* Other deferred commands may close rounds before this one is applied. */
		round = held->version + (uint32_t)training->shared->settings->lookahead + 1;
	}
	held->n_executed++;
	keep_until(gradient, round);
}

static uint32_t oldest_round(const struct outside *outside, const struct fl_nodes *training)
{
	uint32_t oldest = training->n_settled;
	for (uint32_t i = 0; i < training->shared->n_validators && oldest > training->released_below; i++) {
		/* The replica's own round is later after a tentative execution, and earlier after a revocation. */
		const uint32_t closed = training->nodes[i].n_closed, own = session_of(outside, i)->version->number;
		const uint32_t round = closed < own ? closed : own;
		if (round < oldest && !training->nodes[i].lag.is_stranded && !outside->retention->stays_down(outside, i)) {
			oldest = round;
		}
	}
	return oldest;
}

static void give(const struct outside *outside, bool at_once, struct recycling *recycling, const void *block)
{
	if (at_once) {
		recycling_give_at_once(recycling, block);
	} else {
		recycling_give(recycling, outside, block);
	}
}

static bool is_needed(const struct fl_nodes *training, const struct held_gradient *held, uint32_t oldest, bool at_once)
{
	if (training->nodes[held->seat].gradient == &held->sent.gradient) {
		return true; /* it is not submitted yet */
	}
	const int64_t last = held->version + (training->clients != NULL ? 0 : training->shared->settings->age_max);
	if (stranded_may_reach(training, held->version, (uint64_t)last)) {
		return true;
	}
	const bool is_executed_once = at_once && held->told == NULL; /* each audience has its own command */
	if (is_executed_once && held->n_executed == training->shared->n_validators && held->last_round < oldest) {
		return false;
	}
	return last >= oldest;
}

static void release_gradients(const struct outside *outside, struct fl_nodes *training, uint32_t oldest, bool at_once)
{
	/* The rounds of a lone server may take no time, in which no command is discarded. It refuses late clients unread. */
	const bool is_lone = at_once && training->shared->n_validators == 1 && training->clients != NULL;
	for (struct held_gradient **at = &training->held; *at != NULL;) {
		struct held_gradient *held = *at;
		if (is_needed(training, held, oldest, at_once)) {
			at = &held->next;
			continue;
		}
		*at = held->next;
		if (at_once) {
			held->sent.gradient.values = NULL; /* a late reader fails, instead of reading other numbers */
		}
		give(outside, at_once, training->numbers, held->values);
		give(outside, at_once, training->told_numbers, held->told);
		give(outside, is_lone, training->gradients, held);
	}
}

static void release_models(const struct outside *outside, struct fl_nodes *training, uint32_t oldest, bool at_once)
{
	struct fltrain_shared *shared = training->shared;
	for (uint32_t i = 0; i < shared->n_validators; i++) {
		struct held_model *last = session_of(outside, i)->version->held;
		if (last != NULL && outside->retention->stays_down(outside, i)) {
			last->last_round = UINT32_MAX;
		}
	}
	for (struct held_model **at = &shared->held; *at != NULL;) {
		struct held_model *held = *at;
		if (held->last_round >= oldest || stranded_may_reach(training, held->first_round, held->last_round)) {
			at = &held->next;
		} else {
			*at = held->next;
			give(outside, at_once, held->source, held->numbers);
		}
	}
}

void held_numbers_release(struct outside *outside, struct fl_nodes *training)
{
	const uint32_t oldest = oldest_round(outside, training);
	if (training->recycles && oldest > training->released_below) {
		const bool at_once = !outside->retention->may_go_back(outside);
		training->released_below = oldest;
		release_gradients(outside, training, oldest, at_once);
		release_models(outside, training, oldest, at_once);
	}
}
