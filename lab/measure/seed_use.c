/* See seed_use.h. The measurement is the number of draws in the run's thread (engine/draws.h).
 *
 * Raft's random election timeouts are ignored if none of them expired, and if every outage was shorter than the
 * shortest of them. Runs with predictions, training or external programs are always treated as random. */
#include "seed_use.h"

#include "base/facts.h"
#include "engine/draws.h"
#include "measure.h"
#include "outages.h"
#include "protocols/questions.h"
#include "scenarios/number_keys.h"

#include <string.h>

/* The thread does not see the draws of external programs, or those for models and messages that the runs of a sweep share. */
static bool may_draw_elsewhere(const struct lab *lab)
{
	const bool has_models = lab->app->predicted || plugin_declares(&lab->scenario->workload, "offers gradients");
	return has_models || !lab->app->has_clients || lab->protocol->external || lab->world.has_drawn_links;
}

/* Raft draws a timeout whenever it restarts its election timer. These draws decide nothing if the timer never expired, and
 * if no outage was long enough for the shortest possible timeout. A fault may cut off a follower without any outage. */
static bool has_idle_election_timer(const struct lab *lab)
{
	const struct timer_kind *timer = scenario_leader_timer(lab->scenario);
	if (timer == NULL || strcmp(timer->key, PROTOCOL_KEY_ELECTION) != 0 || lab->protocol->plugin.from_file != NULL) {
		return false;
	}
	if (has_been_disturbed(lab)) {
		return false;
	}
	for (const struct key_account *account = lab->world.accounts.first; account != NULL; account = account->next) {
		if (account->expired_at > 0 && strcmp(account->timer->key, PROTOCOL_KEY_ELECTION) == 0) {
			return false;
		}
	}
	return outages_longest(lab->outages) <
		protocol_patience_of(lab->protocol, lab->scenario->protocol.settings).least_ns;
}

bool seed_is_unused(const struct lab *lab)
{
	if (may_draw_elsewhere(lab) || lab->scenario->rare.measure != RARE_NONE) {
		return false;
	}
	uint64_t n_idle = 0;
	const uint32_t n_timers = has_idle_election_timer(lab) ? lab->world.n_validators : 0;
	for (uint32_t i = 0; i < n_timers; i++) {
		n_idle += lab->world.nodes[i].stream.counter;
	}
	return random_n_draws() - lab->measure->seed.n_draws_before == n_idle;
}
