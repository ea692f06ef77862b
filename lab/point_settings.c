#include "lab/point_settings.h"

#include "attacks/attack.h"
#include "lab/trace.h"
#include "protocols/questions.h"
#include "scenarios/as_data.h"
#include "scenarios/parts.h"
#include "scenarios/population.h"
#include "workloads/app.h"
#include "workloads/workload.h"

#include <string.h>

#define FACTS_BYTES 8192 /* more than all known phrases have */

struct target {
	struct point_settings *settings;
	size_t point;
};

static void put(void *context, const char *key, const char *value)
{
	const struct target *target = context;
	settings_put(target->settings, target->point, key, value);
}

static void put_number(struct target *target, const char *key, double value)
{
	char text[32];
	snprintf(text, sizeof(text), "%.15g", value);
	put(target, key, text);
}

/* Do the clients ask a leader? It then is validator 0 until it fails. */
static bool has_lasting_leader(const struct scenario *scenario)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	return protocol->client == CLIENT_TO_ALL || protocol->client == CLIENT_HINTED ||
		protocol->client == CLIENT_COORDINATOR;
}

/* False predictions stop a leader only if validators vote on values. */
static bool leader_may_fail(const struct scenario *scenario)
{
	const struct workload_common *workload = scenario->workload.settings;
	bool attacked = false;
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct plugin_value *attack = &scenario->attacks.values[i];
		bool matters = workload->validation != VALIDATION_OFF || !attack_on_predictions((const void *)attack->plugin);
		attacked |= matters && attack_number(attack->settings, attack_n_candidates(scenario, i)) > 0;
	}
	return attacked || scenario->faults.n > 0;
}

/* "1": validator 0 lies and leads; "0": only other validators lie; "": nobody lies, or leading is no advantage. */
static const char *liar_leads(const struct scenario *scenario)
{
	const struct workload_common *workload = scenario->workload.settings;
	if (!has_lasting_leader(scenario) || ((const struct app *)scenario->workload.plugin)->has_clients ||
		workload->quorum >= scenario->n_validators) {
		return "";
	}
	bool some_lie = false, first_lies = false;
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct node_list *nodes = &((const struct attack_common *)scenario->attacks.values[i].settings)->nodes;
		if (nodes->n > 0 && attack_on_predictions((const void *)scenario->attacks.values[i].plugin) &&
			!attack_is_by_clients(scenario, i)) {
			some_lie = true;
			first_lies |= nodes->nodes[0] == 0;
		}
	}
	if (!some_lie) {
		return "";
	}
	return first_lies ? "1" : "0";
}

/* The settings that decide a comparison of protocols, under the same keys for all protocols. */
static void put_traits(struct target *target, const struct scenario *scenario)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const struct workload_common *workload = scenario->workload.settings;
	const int64_t batch = protocol_traits_of(&scenario->protocol).batch;
	put(target, "traits.name", trace_protocol_name(scenario));
	put(target, "protocol.caveat", protocol->caveat == NULL ? "" : protocol->caveat);
	put(target, "traits.liar_leads", liar_leads(scenario));
	put_number(target, "traits.leader_may_fail", leader_may_fail(scenario));
	put_number(target, "traits.window_s", sim_time_to_s(scenario->window_ns));
	if (batch != 0) {
		put_number(target, "traits.batch", (double)batch);
	}
	if (!protocol->solo && workload->client_timeout_ns != SIM_NEVER) {
		put_number(target, "traits.client_timeout_s", sim_time_to_s(workload->client_timeout_ns));
	}
	if (protocol->leader_based && protocol->patience != NULL) {
		put_number(
			target, "traits.leader_timeout_s", sim_time_to_s(protocol->patience(scenario->protocol.settings).least_ns));
		if (!has_lasting_leader(scenario)) {
			put_number(target, "traits.waits_once", protocol_waits_once(&scenario->protocol));
		}
	}
}

/* Each phrase of `facts` stands between a blank and a comma. */
static void add_phrase(char facts[FACTS_BYTES], const char *phrase)
{
	char entry[FACT_PHRASE_MAX + 2];
	const size_t n = (size_t)snprintf(entry, sizeof(entry), " %s,", phrase), length = strlen(facts);
	assert(length + n < FACTS_BYTES);
	if (strstr(facts, entry) == NULL) {
		memcpy(facts + length, entry, n + 1);
	}
}

static void add_fact(void *facts, const struct plugin *owner, const struct fact *fact)
{
	add_phrase(facts, fact->phrase);
}

static void put_facts(struct target *target, const struct scenario *scenario, const struct scenario_part *part)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const struct registry *registry = part->kind->registry;
	char facts[FACTS_BYTES] = "", key[SETTING_KEY_BYTES];
	part_visit(registry, &part->value, &(struct fact_visitor){add_fact, facts, NULL});
	if (registry == &protocol_registry && !protocol->byzantine && !protocol->solo) {
		add_phrase(facts, FACT_ONLY_CRASHES);
	}
	if (registry == &protocol_registry && !protocol->ordered && !protocol->external) {
		add_phrase(facts, FACT_NO_AGREEMENT);
	}
	if (registry == &attack_registry && attack_is_by_clients(scenario, part->index)) {
		add_phrase(facts, FACT_BY_CLIENTS);
	}
	if (facts[0] != '\0') {
		facts[strlen(facts) - 1] = '\0';
		snprintf(key, sizeof(key), "facts.%s", part_key(part).text);
		put(target, key, facts + 1);
	}
}

struct point_settings *settings_of_scenario(const struct scenario_file *file, enum settings_extent extent)
{
	struct target target = {settings_create(), ALL_POINTS};
	const struct setting_visitor visitor = {put, &target};
	scenario_visit_study(file, &visitor);
	settings_put_comment(target.settings, scenario_text(file));
	for (target.point = 0; target.point < scenario_n_points(file); target.point++) {
		const struct scenario *scenario = scenario_point(file, target.point);
		put_traits(&target, scenario);
		if (extent == SETTINGS_FOR_FILE) {
			scenario_visit_point(file, target.point, &visitor);
			for (struct scenario_part part = {0}; part_next(scenario, &part);) {
				put_facts(&target, scenario, &part);
			}
		}
	}
	return target.settings;
}
