/* See workloads/replicated_time.h. */
#include "workloads/replicated_time.h"

#include "workloads/application.h"

#include <assert.h>

#define TICK_BYTES 16 /* validator, epoch */

void epochs_begin(struct epochs *epochs, uint32_t n_validators, struct arena *arena)
{
	*epochs = (struct epochs){
		.n_validators = n_validators,
		.ticked = arena_array(arena, uint64_t, n_validators),
	};
}

static uint64_t part(uint32_t validator, uint64_t epoch)
{
	return epoch == 0 ? 0 : app_digest(UINT64_C(0xe9) << 56 | validator, epoch);
}

/* Changes the validator's latest epoch and the digest, but not the current epoch. */
static void set(struct epochs *epochs, uint32_t validator, uint64_t epoch)
{
	epochs->digest += part(validator, epoch) - part(validator, epochs->ticked[validator]);
	epochs->ticked[validator] = epoch;
}

static uint32_t count_ahead(const struct epochs *epochs, uint64_t of)
{
	uint32_t n = 0;
	for (uint32_t i = 0; i < epochs->n_validators; i++) {
		n += epochs->ticked[i] > of;
	}
	return n;
}

/* The lowest epoch after the present one that a validator has announced. */
static uint64_t next_ticked(const struct epochs *epochs)
{
	uint64_t next = UINT64_MAX;
	for (uint32_t i = 0; i < epochs->n_validators; i++) {
		uint64_t ticked = epochs->ticked[i];
		next = ticked > epochs->now && ticked < next ? ticked : next;
	}
	return next;
}

bool epochs_tick(struct epochs *epochs, const struct command *tick, struct epochs_undo *undo)
{
	uint64_t epoch = (uint64_t)tick->argument.integer[0], before = epochs->ticked[tick->sender];
	assert(tick->sender < epochs->n_validators);
	if (undo != NULL) {
		undo->ticked = before;
	}
	if (epoch <= before || epoch <= epochs->now) {
		return false;
	}
	epochs->n_ahead += before <= epochs->now;
	set(epochs, tick->sender, epoch);
	while (epochs->n_ahead >= application_close_votes(epochs->n_validators)) {
		epochs->now = next_ticked(epochs);
		epochs->n_ahead = count_ahead(epochs, epochs->now);
	}
	return true;
}

void epochs_take_back(struct epochs *epochs, const struct command *tick, const struct epochs_undo *undo)
{
	uint32_t votes = application_close_votes(epochs->n_validators);
	set(epochs, tick->sender, undo->ticked);
	/* The latest epoch that enough validators have announced is one of those in `ticked`, or 0. */
	epochs->now = 0;
	for (uint32_t i = 0; i < epochs->n_validators; i++) {
		uint64_t epoch = epochs->ticked[i];
		if (epoch > epochs->now && count_ahead(epochs, epoch - 1) >= votes) {
			epochs->now = epoch;
		}
	}
	epochs->n_ahead = count_ahead(epochs, epochs->now);
}

static void come_again(struct outside *outside, const struct epoch_gateways *gateways)
{
	if (gateways->timer != NULL) {
		outside_after(outside, gateways->timer, gateways->epoch_ns, 0);
	} else {
		outside_at(outside, sim_time_add(outside_now(outside), gateways->epoch_ns), gateways->what);
	}
}

void epochs_open(struct outside *outside, struct epoch_gateways *gateways)
{
	gateways->asked = arena_array(outside_arena(outside), struct epoch_asked, outside_n_validators(outside));
	come_again(outside, gateways);
}

static bool is_power_of_two(uint32_t n)
{
	return n > 0 && (n & (n - 1)) == 0;
}

/* Is a tick for this epoch due, for the first time or as a repetition? */
static bool is_due(struct epoch_asked *asked, uint64_t epoch)
{
	if (asked->epoch != epoch) {
		*asked = (struct epoch_asked){.epoch = epoch};
		return true;
	}
	if (asked->down) {
		asked->down = false;
		asked->crashes++;
		if (is_power_of_two(asked->crashes)) {
			asked->waited = 0;
			return true;
		}
	}
	asked->waited++;
	return asked->waited > 1 && is_power_of_two(asked->waited);
}

void epochs_happen(struct outside *outside, const struct epoch_gateways *gateways)
{
	for (uint32_t i = 0; i < outside_n_validators(outside); i++) {
		if (!outside_alive(outside, i)) {
			gateways->asked[i].down = true; /* its latest tick may be lost */
			continue;
		}
		const struct epochs *known = gateways->of(outside_replica(outside, outside_informant(outside, i)));
		if (gateways->asked[i].rests || !is_due(&gateways->asked[i], known->now + 1)) {
			continue;
		}
		const struct command tick = {
			COMMAND_BY(i, gateways->kind, 0, TICK_BYTES), .argument = {.integer = {(int64_t)(known->now + 1)}}};
		outside_submit(outside, OUTSIDE_NO_ITEM, &tick);
	}
	come_again(outside, gateways);
}
