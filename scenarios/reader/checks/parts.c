/* The parts of a scenario, and the comparison of their needs and offers. */
#include "scenarios/parts.h"
#include "workloads/membership.h"

#include "attacks/attack.h"
#include "engine/fault.h"
#include "protocols/protocol.h"
#include "scenarios/plugin_settings.h"
#include "scenarios/scenario.h"
#include "workloads/app.h"
#include "workloads/monitor.h"
#include "workloads/rewards.h"
#include "workloads/rules.h"
#include "workloads/workload.h"

#include <string.h>

const struct part_kind part_kinds[] = {
	{"protocol", &protocol_registry, offsetof(struct scenario, protocol)},
	{"workload", &workload_registry, offsetof(struct scenario, workload)},
	{"predictor", &predictor_registry, offsetof(struct scenario, predictor)},
	{"scorer", &scorer_registry, offsetof(struct scenario, scorer)},
	{"aggregator", &aggregator_registry, offsetof(struct scenario, aggregator)},
	{"monitor", &monitor_registry, offsetof(struct scenario, monitoring.monitor)},
	{"rewards", &reward_registry, offsetof(struct scenario, rewards)},
	{"membership", &membership_registry, offsetof(struct scenario, membership)},
	{"attacks", &attack_registry, offsetof(struct scenario, attacks), true},
	{"faults", &fault_registry, offsetof(struct scenario, faults), true},
	{NULL},
};

const struct part_kind *part_kind_of(const struct registry *registry)
{
	const struct part_kind *kind = part_kinds;
	while (kind->key != NULL && kind->registry != registry) {
		kind++;
	}
	return kind->key == NULL ? NULL : kind;
}

bool part_next(const struct scenario *scenario, struct scenario_part *part)
{
	if (part->kind == NULL) {
		part->kind = part_kinds;
	} else {
		part->index++;
	}
	for (; part->kind->key != NULL; part->kind++, part->index = 0) {
		const void *at = (const char *)scenario + part->kind->offset;
		const struct plugin_list *list = at;
		const struct plugin_value *values = part->kind->is_list ? list->values : at;
		size_t n = part->kind->is_list ? list->n : 1;
		for (; part->index < n; part->index++) {
			part->value = values[part->index];
			if (part->value.plugin != NULL) {
				return true;
			}
		}
	}
	return false;
}

struct part_key part_key(const struct scenario_part *part)
{
	struct part_key key;
	snprintf(key.text, sizeof(key.text), part->kind->is_list ? "%s.%zu" : "%s", part->kind->key, part->index);
	return key;
}

struct plugin_value part_by_default(const struct plugin *plugin, struct arena *arena)
{
	struct plugin_value value;
	struct diagnostics *diagnostics = diagnostics_create();
	const bool is_complete = settings_fill(plugin, NULL, 0, &value, arena, diagnostics);
	diagnostics_destroy(diagnostics);
	return is_complete ? value : (struct plugin_value){plugin, NULL};
}

struct phrase_search {
	const char *phrase;
	bool found;
};

static void find_phrase(void *context, const struct plugin *owner, const struct fact *fact)
{
	struct phrase_search *search = context;
	search->found |= strcmp(fact->phrase, search->phrase) == 0;
}

bool part_has(const struct registry *registry, const struct plugin_value *value, const char *phrase)
{
	struct phrase_search search = {phrase, plugin_declares(value, phrase)}; /* which also checks the phrase */
	part_visit(registry, value, &(struct fact_visitor){find_phrase, &search, phrase});
	return search.found;
}

static thing_set set_of(const struct fact_thing *thing)
{
	assert(thing - fact_things < 64);
	return (thing_set)1 << (thing - fact_things);
}

static void add_offer(void *offers, const struct plugin *owner, const struct fact *fact)
{
	if (fact->verb == FACT_OFFER) {
		*(thing_set *)offers |= set_of(fact->thing);
	}
}

thing_set part_offers(const struct registry *registry, const struct plugin_value *value)
{
	thing_set offers = 0;
	part_visit(registry, value, &(struct fact_visitor){add_offer, &offers, "offers "});
	return offers;
}

thing_set things_of_holder(const char *key)
{
	thing_set things = 0;
	for (const struct fact_thing *thing = fact_things; thing->name != NULL; thing++) {
		things |= strcmp(thing->holder, key) == 0 ? set_of(thing) : 0;
	}
	return things;
}

thing_set scenario_offers(const struct scenario *scenario)
{
	thing_set offers = 0;
	for (struct scenario_part part = {0}; part_next(scenario, &part);) {
		offers |= part_offers(part.kind->registry, &part.value);
	}
	offers |= scenario->mempool.plugin != NULL ? things_of_holder("mempool") : 0;
	offers |= scenario->network.gossip.plugin == NULL ? things_of_holder("network.gossip") : 0;
	return offers;
}

struct need_search {
	thing_set offers;
	bool has_settings, found;
	struct unmet_need *unmet;
};

static void find_unmet(void *context, const struct plugin *owner, const struct fact *fact)
{
	struct need_search *search = context;
	bool holds = search->has_settings || fact->condition[0] == '\0';
	if (!search->found && holds && fact->verb == FACT_NEED && (search->offers & set_of(fact->thing)) == 0) {
		search->found = true;
		*search->unmet = (struct unmet_need){owner, *fact};
	}
}

bool part_lacks(
	const struct registry *registry, const struct plugin_value *value, thing_set offers, struct unmet_need *unmet)
{
	struct need_search search = {offers, value->settings != NULL, false, unmet};
	part_visit(registry, value, &(struct fact_visitor){find_unmet, &search, "needs "});
	return search.found;
}

bool part_fits_workload(
	const struct registry *registry, const struct plugin_value *value, const struct plugin_value *workload)
{
	const struct app *app = (const void *)workload->plugin;
	const struct attack *attack = registry == &attack_registry ? (const void *)value->plugin : NULL;
	thing_set offers = part_offers(&workload_registry, workload) | ~things_of_holder("workload");
	struct unmet_need unmet;
	if (part_lacks(registry, value, offers, &unmet)) {
		return false;
	}
	if (attack == NULL || !attack->misconduct) {
		const char *param;
		char error[256];
		bool is_asked = attack != NULL && attack->suits != NULL && value->settings != NULL &&
			(!app->has_clients || attack->defers != NULL);
		return !is_asked || attack->suits(value->settings, app, &param, error);
	}
	const char *const *known = app->misconducts;
	while (known != NULL && *known != NULL && strcmp(*known, attack->plugin.name) != 0) {
		known++;
	}
	return known != NULL && *known != NULL;
}

const char *part_shown_name(const struct plugin_value *value)
{
	const char *path = NULL;
	for (const struct param *param = value->plugin->params; param != NULL && param->name != NULL && path == NULL;
		 param++) {
		if (param->kind == PARAM_PATH && value->plugin->from_file != NULL) {
			path = *(const char *const *)(const void *)((const char *)value->settings + param->offset);
		}
	}
	if (path == NULL) {
		return value->plugin->name;
	}
	return strrchr(path, '/') == NULL ? path : strrchr(path, '/') + 1;
}
