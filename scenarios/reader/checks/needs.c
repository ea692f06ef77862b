#include "needs.h"
#include "point.h"

#include "base/param_kind.h"
#include "engine/fault.h"
#include "protocols/protocol.h"
#include "workloads/app.h"
#include "workloads/rules.h"
#include "workloads/workload.h"
#include "attacks/attack.h"

#include <string.h>

/* The part that would offer the thing. It has no kind if the thing belongs to the scenario as a whole. */
static struct scenario_part holder_of(const struct scenario *scenario, const struct fact_thing *thing)
{
	for (struct scenario_part part = {0}; part_next(scenario, &part);) {
		if (strcmp(part.kind->key, thing->holder) == 0) {
			return part;
		}
	}
	return (struct scenario_part){0};
}

struct need_sentence need_sentence(const struct scenario *scenario, const struct unmet_need *unmet)
{
	const struct fact *fact = &unmet->fact;
	const struct scenario_part holder = holder_of(scenario, fact->thing);
	char condition[FACT_PHRASE_MAX + 10] = "", subject[60] = "the scenario";
	if (fact->condition[0] != '\0') {
		snprintf(condition, sizeof(condition), " with %s", fact->condition);
	}
	if (holder.kind != NULL) {
		snprintf(subject, sizeof(subject), "`%s`", holder.value.plugin->name);
	}
	struct need_sentence sentence;
	snprintf(sentence.text, sizeof(sentence.text), "`%.40s`%s %s, but %s %.120s", unmet->owner->name, condition,
		fact->phrase, subject, fact->thing->lack);
	return sentence;
}

/* Adds "INTRO a, b or c." to the advice, unless there are no names. */
static void add_names(struct text *advice, const char *intro, const char *const *names, size_t n)
{
	char joined[600];
	if (n > 0) {
		names_join(joined, sizeof(joined), names, n, " or ");
		text_add(advice, advice->n > 0 ? "; or " : "");
		text_add(advice, intro);
		text_add(advice, joined);
	}
}

/* Names the plugins that could replace the part. */
static void add_substitutes(struct text *advice, const struct scenario_part *part, const struct scenario *scenario)
{
	const thing_set offers = scenario_offers(scenario);
	const struct registry *registry = part->kind->registry;
	const char *names[PLUGINS_MAX];
	size_t n = 0;
	struct arena arena = {0};
	for (const struct plugin *const *plugin = registry->plugins; *plugin != NULL; plugin++) {
		const struct plugin_value usual = part_by_default(*plugin, &arena);
		struct unmet_need unmet;
		if (strcmp((*plugin)->name, part->value.plugin->name) != 0 && !part_lacks(registry, &usual, offers, &unmet) &&
			!(mixes_models(scenario) && plugin_declares(&usual, "depends on the origin"))) {
			names[n++] = (*plugin)->name;
		}
	}
	arena_finish(&arena);
	char intro[60];
	snprintf(intro, sizeof(intro), "use the %s ", registry->sort);
	add_names(advice, intro, names, n);
}

/* Names the protocols or workloads that can meet all needs which the part has of them. */
static void add_holders(struct text *advice, const struct scenario_part *part, const struct scenario_part *holder)
{
	const struct registry *registry = holder->kind->registry;
	const thing_set others = ~things_of_holder(holder->kind->key);
	const char *names[PLUGINS_MAX];
	size_t n = 0;
	for (const struct plugin *const *plugin = registry->plugins; *plugin != NULL; plugin++) {
		thing_set offers = others | part_offers(registry, &(struct plugin_value){*plugin, NULL});
		struct unmet_need unmet;
		if (strcmp((*plugin)->name, holder->value.plugin->name) != 0 &&
			!part_lacks(part->kind->registry, &part->value, offers, &unmet)) {
			names[n++] = (*plugin)->name;
		}
	}
	char intro[60];
	snprintf(intro, sizeof(intro), "use the %s ", registry->sort);
	add_names(advice, intro, names, n);
}

/* Would other settings of the holder do? */
static bool could_offer(const struct scenario_part *holder, const struct scenario_part *part)
{
	const struct plugin_value any = {holder->value.plugin, NULL};
	thing_set offers = part_offers(holder->kind->registry, &any) | ~things_of_holder(holder->kind->key);
	struct unmet_need unmet;
	return !part_lacks(part->kind->registry, &part->value, offers, &unmet);
}

static void refuse_need(struct reader *reader, const struct tree *root, const struct scenario *scenario,
	const struct scenario_part *part, const struct unmet_need *unmet)
{
	const struct need_sentence sentence = need_sentence(scenario, unmet);
	const char *key = part->kind->key, *sort = part->kind->registry->sort;
	if (part->kind->is_list) {
		refuse_entry(reader, root, key, part->index, NULL, "%s %s", sort, sentence.text);
	} else {
		refuse_at(reader, root, key, "%s: %s", key, sentence.text);
	}
	const struct scenario_part holder = holder_of(scenario, unmet->fact.thing);
	struct text advice = {0};
	char name[FACT_PHRASE_MAX];
	snprintf(name, sizeof(name), "%.*s", (int)strcspn(unmet->fact.condition, " "), unmet->fact.condition);
	if (part->kind->registry == &protocol_registry && holder.kind != NULL && holder.kind != part->kind &&
		param_find(holder.value.plugin->params, name) != NULL) {
		diagnostics_note(reader->diagnostics, "`%s` has its own `%s`: set `%s.%s` instead", holder.value.plugin->name,
			name, holder.kind->key, name);
		return;
	}
	if (unmet->fact.condition[0] != '\0') {
		char setting[80];
		snprintf(
			setting, sizeof(setting), "change `%.*s`", (int)strcspn(unmet->fact.condition, " "), unmet->fact.condition);
		text_add(&advice, setting);
	} else if (unmet->fact.thing->advice != NULL) {
		text_add(&advice, unmet->fact.thing->advice);
	}
	if (part->kind->registry == &scorer_registry &&
		((const struct scorer *)(const void *)part->value.plugin)->accepts_all) {
		text_add(&advice, "remove `scorer`");
	}
	/* Another attack or protocol would answer another question. */
	if (!part->kind->is_list && part->kind->registry != &protocol_registry) {
		add_substitutes(&advice, part, scenario);
	}
	if (holder.kind != NULL && (unmet->fact.thing->advice == NULL || !could_offer(&holder, part))) {
		add_holders(&advice, part, &holder);
	}
	if (advice.n > 0) {
		diagnostics_note(reader->diagnostics, "%s", advice.bytes);
	}
	text_free(&advice);
}

static thing_set offers_in(const char *facts)
{
	const struct plugin plugin = {.facts = facts};
	return part_offers(NULL, &(struct plugin_value){&plugin, NULL});
}

/* The needs that get a note instead (lint.c), because the run is still valid if they are unmet, and may be one point of a
 * comparison: a leader for faults and for attacks on scripts, and gradients for attacks on the commands of clients. */
static thing_set tolerated(const struct scenario *scenario, const struct scenario_part *part)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const struct app *app = (const void *)scenario->workload.plugin;
	const struct attack *attack = part->kind->registry == &attack_registry ? (const void *)part->value.plugin : NULL;
	thing_set things = 0;
	if (part->kind->registry == &fault_registry || (protocol != NULL && protocol->leader_based)) {
		things |= offers_in("offers a leader");
	}
	if (attack != NULL && attack->alter != NULL && app != NULL && app->has_clients) {
		things |= offers_in("offers gradients");
	}
	return things;
}

bool check_needs(
	struct reader *reader, const struct tree *root, const struct scenario *scenario, bool protocol, bool attacks)
{
	thing_set offers = scenario_offers(scenario);
	offers |= protocol ? 0 : things_of_holder("protocol");
	offers |= scenario->workload.plugin != NULL ? 0 : things_of_holder("workload");
	bool good = true;
	for (struct scenario_part part = {0}; part_next(scenario, &part);) {
		const struct registry *registry = part.kind->registry;
		struct unmet_need unmet;
		if ((registry != &attack_registry || attacks) && part_lacks(registry, &part.value, offers, &unmet) &&
			part_lacks(registry, &part.value, offers | tolerated(scenario, &part), &unmet)) {
			refuse_need(reader, root, scenario, &part, &unmet);
			good = false;
		}
	}
	return good;
}
