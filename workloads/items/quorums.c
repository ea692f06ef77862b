/* The reports that close an item: a number of them, and for some rules a stake. */
#include "held.h"

#include "base/facts.h"

static unsigned awaits_of(const struct plugin_value *rule)
{
	unsigned awaits = 0;
	if (rule != NULL) {
		awaits |= plugin_declares(rule, "weighs by stake") ? AWAITS_STAKE : 0;
		awaits |= plugin_declares(rule, "waits for all reports") ? AWAITS_ALL : 0;
	}
	return awaits;
}

unsigned quorum_awaits(const struct workload_common *common, const struct plugin_value *scorer,
	const struct plugin_value *aggregator, const struct plugin_value *rewards)
{
	if (!common->auto_quorum) {
		return 0;
	}
	const bool counts = aggregator != NULL && plugin_declares(aggregator, "waits for 2f + 1 reports");
	return awaits_of(scorer) | awaits_of(aggregator) | awaits_of(rewards) | (counts ? AWAITS_2F_PLUS_1 : 0);
}

static struct quorum quorum_among(const struct application_settings *settings, uint32_t n_reports, double stake)
{
	uint32_t n = settings->auto_quorum ? n_reports - (n_reports - 1) / 3 : settings->quorum;
	if ((settings->awaits & AWAITS_2F_PLUS_1) != 0) {
		const struct aggregator_common *rule = settings->aggregator.settings;
		const uint32_t needed = 2 * (uint32_t)rule->n_faulty + 1;
		n = n < needed ? needed : n;
	}
	if ((settings->awaits & AWAITS_ALL) != 0 || n > n_reports) {
		n = n_reports;
	}
	return (struct quorum){n, quorum_stake(settings->awaits, stake)};
}

void quorums_start(struct application *application)
{
	const struct application_settings *settings = &application->settings;
	double stake = 0;
	for (uint32_t i = 0; i < settings->n_validators; i++) {
		stake += stake_of(&settings->stakes, i);
	}
	application->full_quorum = quorum_among(settings, settings->n_validators, stake);
	application->n_most = application->full_quorum.stake > 0 ? settings->n_participants : application->full_quorum.n;
}

void application_expect(struct application *application, uint64_t item, uint32_t n_reports, double stake)
{
	assert(n_reports >= 1);
	assert(n_reports <= application->settings.n_validators);
	application->expected = arena_grow(application->arena, application->expected, sizeof(*application->expected), item,
		item + 1, &application->expected_capacity);
	application->expected[item] = (struct expected){n_reports, quorum_among(&application->settings, n_reports, stake)};
}
