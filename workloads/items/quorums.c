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
	const bool counts = aggregator != NULL && plugin_declares(aggregator, "waits for 2f + 1 reports");
	const unsigned awaits = counts ? AWAITS_2F_PLUS_1 : 0;
	return common->auto_quorum ? awaits | awaits_of(scorer) | awaits_of(aggregator) | awaits_of(rewards) : awaits;
}

static uint32_t n_needed(const struct application_settings *settings)
{
	const struct aggregator_common *rule = settings->aggregator.settings;
	return (settings->awaits & AWAITS_2F_PLUS_1) != 0 ? 2 * (uint32_t)rule->n_faulty + 1 : 1;
}

bool application_lacks_reports(const struct application *application, uint64_t item)
{
	return n_reports_of(application, item) < n_needed(&application->settings);
}

static struct quorum quorum_among(const struct application_settings *settings, uint32_t n_reports, double stake)
{
	uint32_t n = settings->auto_quorum ? n_reports - (n_reports - 1) / 3 : settings->quorum;
	if (settings->auto_quorum && n < n_needed(settings)) {
		n = n_needed(settings);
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
