/* The defaults that decide how strong an attack is. */
#include "unstated_parts.h"

#include "attackers/attackers.h"
#include "attacks/attack.h"
#include "base/facts.h"
#include "base/quantity.h"
#include "base/text_wrap.h"
#include "lab/trace.h"
#include "scenarios/as_data.h"
#include "scenarios/population.h"
#include "workloads/rules.h"

#include <stdlib.h>

/* An attack's other numbers choose its aim, its schedule or the effort of its search. */
#define STRENGTH_NAMES \
	"b delay epsilon factor identities probability scale sd share shift threshold trigger trigger_rate z"

static bool states_offset(const struct scenario_file *file, size_t point, size_t attack_i)
{
	const struct plugin_value *attack = &scenario_point(file, point)->attacks.values[attack_i];
	for (const struct param *param = attack->plugin->params; param != NULL && param->name != NULL; param++) {
		if (param->facts != NULL &&
			plugin_setting(attack, "takes an offset as its strength") ==
				(const char *)attack->settings + param->offset) {
			return !scenario_leaves_auto(file, point, PHRASE("attacks.%zu.%s", attack_i, param->name));
		}
	}
	return false;
}

/* A weak attack makes any defence look good. A third of the nodes can outweigh the rest of a quorum even with plainly reversed
 * gradients. "": the default strength is not known to be weak. */
static const char *weakness_in_training(const struct scenario *scenario, size_t attack_i)
{
	const struct plugin_value *attack = &scenario->attacks.values[attack_i];
	const struct attack_common *common = attack->settings;
	const uint32_t n = attack_n_candidates(scenario, attack_i), n_attackers = attack_number(common, n);
	if (!point_trains(scenario) || n_attackers == 0) {
		return "";
	}
	if (plugin_declares(attack, "barely moves rows by default")) {
		return "this barely changes the samples, whereas 1 is harmful";
	}
	const bool is_minority = common->about == LIE_ABOUT_STEP && 3 * n_attackers < n;
	if (is_minority && plugin_declares(attack, "only reverses gradients by default")) {
		return "on similar data, a minority then only slows the training, whereas 4 is harmful";
	}
	return "";
}

static void add_strengths(
	const struct scenario_file *file, size_t point, size_t attack_i, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	const struct plugin_value *attack = &scenario->attacks.values[attack_i];
	const char *name = attack->plugin->name;
	const uint32_t n_attackers = attack_number(attack->settings, attack_n_candidates(scenario, attack_i));
	if (n_attackers == 0 && ((const struct attack_common *)attack->settings)->nodes.word == NODES_LISTED) {
		return;
	}
	struct default_key claim;
	const struct scorer *scorer = (const void *)scenario->scorer.plugin;
	const bool judges_latency = scorer != NULL && scorer->judges_claims;
	if ((judges_latency || plugin_declares(&scenario->aggregator, "weighs by confidence")) &&
		scenario_default_key(file, point, PHRASE("attacks.%zu.confidence", attack_i), &claim) == DEFAULT_NUMBER) {
		stored_default_put(settings, point,
			(struct stored_default){PHRASE("attacks.%zu.confidence", attack_i),
				PHRASE("%s, so attackers report their %s", claim.value,
					judges_latency ? "true latency" : "models' true error"),
				name});
	}
	if (states_offset(file, point, attack_i)) {
		return;
	}
	for (const struct param *param = attack->plugin->params; param != NULL && param->name != NULL; param++) {
		if (!words_have(STRENGTH_NAMES, param->name) || !scenario_is_strength(scenario, attack_i, param)) {
			continue;
		}
		if ((param->flags & PARAM_AIM) != 0 && point_trains(scenario)) {
			continue; /* it does not follow the data there */
		}
		const struct note_phrase path = note_phrase("attacks.%zu.%s", attack_i, param->name);
		struct default_key key;
		if (scenario_default_key(file, point, path.text, &key) == DEFAULT_NUMBER) {
			stored_default_put(
				settings, point, (struct stored_default){path.text, default_words(param, key.value).text, name});
			stored_remark_put(settings, point, path.text, weakness_in_training(scenario, attack_i));
		} else if (param->kind == PARAM_DURATION && attack_has_automatic_delay(attack)) {
			const double rounded_ns = strtod(PHRASE("%.3g", (double)attackers_auto_delay_ns(scenario)), NULL);
			duration_print((sim_time)rounded_ns, key.value, sizeof(key.value));
			stored_default_put(settings, point, (struct stored_default){path.text, key.value, name});
		}
	}
}

/* An attacker and the larger half may still form a quorum, so that another split does more harm. */
static void add_groups(const struct scenario_file *file, size_t point, size_t attack_i, struct point_settings *settings)
{
	const struct attack *attack = (const void *)scenario_point(file, point)->attacks.values[attack_i].plugin;
	const struct note_phrase path = note_phrase("attacks.%zu.groups", attack_i);
	if (attack->groups_default == GROUPS_HALVES && attack->groups != NULL &&
		scenario_leaves_auto(file, point, path.text)) {
		stored_default_put(settings, point,
			(struct stored_default){path.text,
				"two halves, of which one may still form a quorum with the attackers, so another split may do more harm",
				attack->plugin.name});
	}
}

/* Protocols differ in f, so they are not equally attacked. */
static void add_count_of_f(
	const struct scenario_file *file, size_t point, size_t attack_i, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	const struct attack_common *common = scenario->attacks.values[attack_i].settings;
	if (common->count == scenario->n_faulty &&
		scenario_says(file, point, PHRASE("attacks.%zu.count", attack_i), "f", false)) {
		const struct note_phrase count = note_phrase(
			"%lld of %u", (long long)common->count, attack_n_candidates(scenario, attack_i));
		stored_default_put(
			settings, point, (struct stored_default){DEFAULT_COUNT_OF_F, count.text, trace_protocol_name(scenario)});
	}
}

void unstated_attacks_store(const struct scenario_file *file, size_t point, struct point_settings *settings)
{
	const struct scenario *scenario = scenario_point(file, point);
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		add_count_of_f(file, point, i, settings);
		add_strengths(file, point, i, settings);
		add_groups(file, point, i, settings);
		const struct plugin_value *attack = &scenario->attacks.values[i];
		unstated_add_explained(file, point, PHRASE("attacks.%zu", i), attack, attack->plugin->name, settings);
	}
}
