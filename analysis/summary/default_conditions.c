/* Notes on defaults that set the conditions of an experiment: its attacks, defences, faults and sources. Such a default acts in
 * every run, so the notes repeat no run, and look only for signs that it misleads. */
#include "summary_runs.h"

#include "attacks/attack.h"
#include "base/facts.h"
#include "base/memory.h"
#include "base/text_wrap.h"
#include "lab/idle_causes.h"
#include "lab/trace.h"
#include "protocols/questions.h"
#include "results/acted_keys.h"
#include "scenarios/as_data.h"
#include "scenarios/default_keys.h"
#include "scenarios/number_keys.h"
#include "scenarios/population.h"
#include "workloads/app.h"
#include "workloads/rules.h"

#include <assert.h>

#define HARMLESS 0.05   /* an attack that corrupts a smaller share of the decisions at all points looks harmless */
#define LENIENT 0.5     /* a scorer that accepts more of the false values looks useless, */
#define STRICT 0.1      /* and has room for a higher threshold if it rejects less of the honest ones */
#define RULE_SHARE 0.1  /* of the latency for a rule, and of the participants or reports for a choice */
#define COMPARED_MAX 32 /* kinds of scorers and of attacks, and pairs of a size and an f at which faults are compared */
#define KEY_NOISE "workload.data.noise"

static bool is_any(const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	return true;
}

static bool has_attackers(const struct scenario *scenario, size_t i)
{
	return attack_number(scenario->attacks.values[i].settings, attack_n_candidates(scenario, i)) > 0;
}

static bool has_liars(const struct scenario *scenario, size_t i)
{
	return attack_on_predictions((const void *)scenario->attacks.values[i].plugin) && has_attackers(scenario, i);
}

/* Has this attack of the point changed predictions in the run? */
static bool has_lied(const struct scenario *scenario, size_t i, const struct run_values *run)
{
	return run->present && has_liars(scenario, i) && !lists_part(run->idle_parts, PHRASE("attacks.%zu", i));
}

static void add_default(struct note_phrase *list, const char *key, const char *value)
{
	if (strstr(list->text, PHRASE("`%s`", key)) == NULL) {
		text_append(list->text, sizeof(list->text), "%s`%s` (%s)", list->text[0] == '\0' ? "" : ", ", key, value);
	}
}

/* Adds the attack's strengths that could be larger. False: the point states more than who attacks what, so the user has chosen. */
static bool add_strengths(const struct summary *summary, size_t point, size_t i, struct note_phrase *list)
{
	const struct scenario *scenario = scenario_point(summary->file, point);
	for (const struct param *param = scenario->attacks.values[i].plugin->params; param != NULL && param->name != NULL;
		 param++) {
		const struct note_phrase key = note_phrase("attacks.%zu.%s", i, param->name);
		if ((param->flags & PARAM_AIM) != 0) {
			continue;
		}
		if (param->offset > offsetof(struct attack_common, nodes) &&
			!scenario_leaves_auto(summary->file, point, key.text)) {
			return false;
		}
		struct default_key values;
		if (param->kind == PARAM_REAL && scenario_is_strength(scenario, i, param)) {
			const enum default_kind kind = scenario_default_key(summary->file, point, key.text, &values);
			if (kind == DEFAULT_NUMBER && strcmp(values.value, values.others[DEFAULT_HIGHER]) != 0) {
				add_default(list, key.text, values.value);
			} else if (kind == DEFAULT_RULE) {
				add_default(list, key.text, "auto");
			}
		}
	}
	return true;
}

/* The mean of a KPI at a point; NaN: it has none. */
static double mean_at(const struct summary *summary, size_t point, const char *name)
{
	const int kpi = kpi_find(summary->kpis, name);
	assert(kpi >= 0);
	double sum = 0, n = 0;
	for (size_t i = 0; i < summary->n_replications; i++) {
		const struct run_values *run = &summary->runs[point * summary->n_replications + i];
		if (run->present && !isnan(run->values[kpi])) {
			sum += run->values[kpi];
			n++;
		}
	}
	return n > 0 ? sum / n : (double)NAN;
}

static bool has_chosen_scorer(const struct summary *summary, size_t point)
{
	const struct scorer *scorer = (const void *)scenario_point(summary->file, point)->scorer.plugin;
	return scorer != NULL && !scorer->accepts_all && !scenario_leaves_auto(summary->file, point, "scorer");
}

/* Has the user chosen a defence that is meant to make the attack harmless? */
static bool has_chosen_defence(const struct summary *summary, size_t point)
{
	const struct plugin_value *aggregator = &scenario_point(summary->file, point)->aggregator;
	return has_chosen_scorer(summary, point) ||
		(aggregator->plugin != NULL && !plugin_declares(aggregator, "is a mean") &&
			!scenario_leaves_auto(summary->file, point, "aggregator"));
}

/* A training has no such share to show that an attack is weak, but its strength often decides the order of the defences. */
static void note_weak_attacks(const struct summary *summary, struct note_list *notes)
{
	struct note_phrase defaults = {""};
	const struct plugin *first = NULL; /* a comparison of attacks compares their strengths */
	bool is_training = false, compares = false, is_surprising = false;
	for (size_t point = 1; point < summary->n_points; point++) {
		compares |= scenario_point(summary->file, point)->aggregator.plugin !=
			scenario_point(summary->file, 0)->aggregator.plugin;
	}
	for (size_t point = 0; point < summary->n_points; point++) {
		const struct scenario *scenario = scenario_point(summary->file, point);
		for (size_t i = 0; i < scenario->attacks.n; i++) {
			if (!has_lied(scenario, i, &summary->runs[point * summary->n_replications])) {
				continue;
			}
			is_training = plugin_setting(&scenario->workload, "has the work of a training") != NULL;
			const bool may_mislead = is_training ? compares : mean_at(summary, point, "corruption_rate") < HARMLESS;
			if (!may_mislead || !add_strengths(summary, point, i, &defaults)) {
				return;
			}
			first = first == NULL ? scenario->attacks.values[i].plugin : first;
			is_surprising |= compares || !has_chosen_defence(summary, point) ||
				(point > 0 && i == 0 && scenario->attacks.values[i].plugin != first);
			if (!is_training && scenario->aggregator.plugin != NULL &&
				scenario_leaves_auto(summary->file, point, "aggregator")) {
				add_default(&defaults, "aggregator", scenario->aggregator.plugin->name);
			}
		}
	}
	is_surprising |= strstr(defaults.text, "(auto)") != NULL; /* the z of `alie` is 0 for 2 attackers among 10 */
	if (is_surprising && defaults.text[0] != '\0') {
		summary_say_if(summary, is_any, NULL,
			is_training ? NOTE("strength-in-training", defaults.text) : NOTE("default-strength", defaults.text), notes);
	}
}

static bool has_exact_sources(
	const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	static const char *const keys[] = {KEY_NOISE, "workload.data.shared_noise", "workload.noise"};
	const struct scenario *scenario = scenario_point(summary->file, point);
	bool is_exact = scenario->attacks.n > 0, is_attacked = false;
	for (size_t i = 0; i < sizeof(keys) / sizeof(*keys) && is_exact; i++) {
		struct number_key noise;
		is_exact = scenario_number_key(scenario, keys[i], &noise) && noise.value == 0 &&
			scenario_leaves_auto(summary->file, point, keys[i]);
	}
	for (size_t i = 0; i < scenario->attacks.n && is_exact; i++) {
		is_attacked |= has_liars(scenario, i); /* even an idle one, since it may need the noise to hide in */
	}
	return is_attacked;
}

/* A scorer with too few reports has a note of its own. */
static bool has_lenient_scorer(
	const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	return ((const bool *)context)[point] && idle_cause_read(run->idle_causes, "scorer").kind != IDLE_FEW_REPORTS;
}

/* A point at which the scorer works shows that the attack decides, and not the threshold. An attack that tries its values
 * against the defence, or derives them from the honest ones, is made to pass. */
static void note_lenient_scorers(const struct summary *summary, struct note_list *notes)
{
	bool *is_lenient = memory_zeroed(summary->n_points, sizeof(*is_lenient));
	const struct plugin *working[COMPARED_MAX];
	size_t n_working = 0;
	for (size_t i = 0; i < 2 * summary->n_points; i++) { /* the first pass finds the scorers that work */
		const size_t point = i % summary->n_points;
		const struct scenario *scenario = scenario_point(summary->file, point);
		bool is_open = has_chosen_scorer(summary, point) && n_working < COMPARED_MAX;
		for (size_t j = 0; j < n_working; j++) {
			is_open &= working[j] != scenario->scorer.plugin;
		}
		const double accepted = is_open ? mean_at(summary, point, "false_accept_rate") : (double)NAN;
		if (accepted <= LENIENT) {
			working[n_working++] = scenario->scorer.plugin;
		}
		is_lenient[point] = accepted > LENIENT && scenario_leaves_auto(summary->file, point, "scorer.threshold") &&
			mean_at(summary, point, "false_reject_rate") < STRICT;
		for (size_t j = 0; j < scenario->attacks.n; j++) {
			const struct attack *attack = (const void *)scenario->attacks.values[j].plugin;
			is_lenient[point] &= !attack->chooses &&
				!(has_liars(scenario, j) && (attack->uses_defence || attack->effortless));
		}
	}
	summary_say_if(summary, has_lenient_scorer, is_lenient, NOTE("lenient-scorer"), notes);
	free(is_lenient);
}

/* The context is the attack. */
static bool has_default_defence(
	const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	const struct attack *attack = context;
	const struct scenario *scenario = scenario_point(summary->file, point);
	bool has = false;
	for (size_t i = 0; i < scenario->attacks.n && !has; i++) {
		has = scenario->attacks.values[i].plugin == &attack->plugin && has_attackers(scenario, i) &&
			!lists_part(run->idle_parts, PHRASE("attacks.%zu", i)) &&
			scenario_leaves_auto(summary->file, point, attack->prevented_by);
	}
	return has;
}

static void note_default_defences(const struct summary *summary, struct note_list *notes)
{
	const struct attack *seen[COMPARED_MAX];
	size_t n_seen = 0;
	for (size_t point = 0; point < summary->n_points; point++) {
		const struct plugin_list *attacks = &scenario_point(summary->file, point)->attacks;
		for (size_t i = 0; i < attacks->n && n_seen < COMPARED_MAX; i++) {
			const struct attack *attack = (const void *)attacks->values[i].plugin;
			bool is_new = attack->prevented_by != NULL;
			for (size_t j = 0; j < n_seen; j++) {
				is_new &= seen[j] != attack;
			}
			if (is_new) {
				seen[n_seen++] = attack;
				summary_say_if(summary, has_default_defence, attack,
					NOTE("default-defence", attack->plugin.name, attack->prevented_by), notes);
			}
		}
	}
}

/* The context is the key and its deed. */
static bool has_default_choice(
	const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	const struct acted_key *acted = context;
	return acted_key_share(run->acted_keys, acted) >= RULE_SHARE &&
		scenario_leaves_auto(summary->file, point, acted->key);
}

/* A choice has no quarter that a repeated run could try, so its plugin says when it decides. */
static void note_default_choice(const struct summary *summary, struct note_list *notes)
{
	for (size_t point = 0; point < summary->n_points && summary->n_points > 1; point++) {
		const struct run_values *run = &summary->runs[point * summary->n_replications];
		struct acted_key acted;
		for (const char *list = run->present ? run->acted_keys : ""; acted_key_next(&list, &acted);) {
			if (strcmp(acted.deed, DEED_CHOSEN) == 0 && has_default_choice(summary, point, run, &acted)) {
				summary_say_if(summary, has_default_choice, &acted, NOTE("default-choice", acted.key), notes);
				return;
			}
		}
	}
}

/* The key `among` of a fault that has lost messages at the point, if the point states no such key, and has no other loss. */
static struct note_phrase sparing_key(const struct summary *summary, size_t point)
{
	const struct scenario *scenario = scenario_point(summary->file, point);
	const struct run_values *run = &summary->runs[point * summary->n_replications];
	struct note_phrase found = {""};
	struct number_key loss;
	bool spares = run->present && ((const struct app *)(const void *)scenario->workload.plugin)->has_clients &&
		!(scenario_number_key(scenario, "network.loss", &loss) && loss.value > 0);
	for (size_t i = 0; i < scenario->faults.n && spares; i++) {
		const struct plugin_value *fault = &scenario->faults.values[i];
		const struct note_phrase key = note_phrase("faults.%zu.among", i);
		if (plugin_declares(fault, "may spare clients")) {
			spares = scenario_leaves_auto(summary->file, point, key.text);
			found = lists_part(run->idle_parts, PHRASE("faults.%zu", i)) ? found : key;
		}
	}
	return spares ? found : (struct note_phrase){""};
}

/* Names a default for which the point's first run has waited much, but which is a rule, so that no repeated run scales it. */
static struct note_phrase waited_rule(const struct summary *summary, size_t point)
{
	const struct run_values *run = &summary->runs[point * summary->n_replications];
	struct acted_key acted;
	struct default_key values;
	for (const char *list = run->present ? run->acted_keys : ""; acted_key_next(&list, &acted);) {
		if (strcmp(acted.deed, DEED_WAITED) == 0 && acted.share >= RULE_SHARE &&
			scenario_default_key(summary->file, point, acted.key, &values) == DEFAULT_RULE) {
			return note_phrase("%s", acted.key);
		}
	}
	return (struct note_phrase){""};
}

/* The defaults that can decide which protocol suffers more from lost messages. */
static void note_compared_losses(const struct summary *summary, struct note_list *notes)
{
	struct note_phrase among = {""}, rule = {""};
	bool compares = false;
	for (size_t point = 1; point < summary->n_points; point++) {
		compares |= scenario_point(summary->file, point)->protocol.plugin !=
			scenario_point(summary->file, 0)->protocol.plugin;
	}
	for (size_t point = 0; point < summary->n_points && compares; point++) {
		if (loses_at_random(scenario_point(summary->file, point))) {
			among = among.text[0] == '\0' ? sparing_key(summary, point) : among;
			rule = rule.text[0] == '\0' ? waited_rule(summary, point) : rule;
		}
	}
	if (among.text[0] != '\0') {
		summary_say_if(summary, is_any, NULL, NOTE("spared-clients", among.text), notes);
	}
	if (rule.text[0] != '\0') {
		summary_say_if(summary, is_any, NULL, NOTE("default-rule", rule.text), notes);
	}
}

bool has_automatic_window(const struct summary *summary, size_t point)
{
	struct default_key values;
	return scenario_default_key(summary->file, point, PROTOCOL_KEY_WINDOW, &values) == DEFAULT_RULE;
}

/* Some defaults shape the effect of the very key that a sweep varies. */
static void note_shaped_sweeps(const struct summary *summary, struct note_list *notes)
{
	const struct scenario *first = scenario_point(summary->file, 0);
	struct note_phrase groups = {""};
	bool has_batches = false;
	for (size_t i = 0; i < summary->n_keys; i++) {
		has_batches |= strcmp(summary->keys[i].name, PROTOCOL_KEY_BATCH) == 0;
	}
	for (size_t point = 1; point < summary->n_points; point++) {
		const struct scenario *scenario = scenario_point(summary->file, point);
		for (size_t i = 0; i < scenario->attacks.n && scenario->n_validators != first->n_validators; i++) {
			const struct attack *attack = (const void *)scenario->attacks.values[i].plugin;
			const struct note_phrase key = note_phrase("attacks.%zu.groups", i);
			if (attack->groups != NULL && attack->groups_default == GROUPS_HALVES && has_attackers(scenario, i) &&
				scenario_leaves_auto(summary->file, point, key.text)) {
				groups = key;
			}
		}
	}
	if (has_batches && summary->n_points > 1 && has_automatic_window(summary, 0)) {
		summary_say_if(summary, is_any, NULL, NOTE("default-window"), notes);
	}
	if (groups.text[0] != '\0') {
		summary_say_if(summary, is_any, NULL, NOTE("default-groups", groups.text), notes);
	}
}

/* The value of a count at a point, if the scenario leaves it to synod; otherwise NaN. */
static double default_count(const struct summary *summary, size_t point, const char *key)
{
	struct number_key count;
	const bool is_default = scenario_number_key(scenario_point(summary->file, point), key, &count) &&
		scenario_leaves_auto(summary->file, point, key);
	return is_default ? count.value : (double)NAN;
}

/* Notes a point of the same size at which another protocol allows more of the fault. */
static bool note_larger_fault(const struct summary *summary, size_t point, const char *key, struct note_list *notes)
{
	const struct scenario *own = scenario_point(summary->file, point);
	const double count = default_count(summary, point, key);
	for (size_t i = 0; i < summary->n_points && !isnan(count); i++) {
		const struct scenario *other = scenario_point(summary->file, i);
		if (other->n_validators == own->n_validators && other->protocol.plugin != own->protocol.plugin &&
			default_count(summary, i, key) > count &&
			strcmp(trace_protocol_name(own), trace_protocol_name(other)) != 0) {
			summary_say_if(summary, is_any, NULL,
				NOTE("unequal-faults", PHRASE("%lld", (long long)own->n_validators), key, PHRASE("%.0f", count),
					trace_protocol_name(own), PHRASE("%.0f", default_count(summary, i, key)),
					trace_protocol_name(other)),
				notes);
			return true;
		}
	}
	return false;
}

/* The limit of a fault follows from each protocol's own f. A point is compared unless an earlier one of its size had the
 * same f, so that a large sweep takes only a few passes. */
static void note_unequal_faults(const struct summary *summary, struct note_list *notes)
{
	const struct scenario *compared[COMPARED_MAX];
	size_t n_compared = 0;
	for (size_t point = 0; point < summary->n_points && n_compared < COMPARED_MAX; point++) {
		const struct scenario *scenario = scenario_point(summary->file, point);
		const struct run_values *run = &summary->runs[point * summary->n_replications];
		bool is_new = run->present && scenario->faults.n > 0;
		for (size_t i = 0; i < n_compared && is_new; i++) {
			is_new = compared[i]->n_validators != scenario->n_validators || compared[i]->n_faulty != scenario->n_faulty;
		}
		bool is_limited = false;
		struct acted_key acted;
		for (const char *list = is_new ? run->acted_keys : ""; acted_key_next(&list, &acted);) {
			if (strncmp(acted.key, "faults.", strlen("faults.")) == 0 && strcmp(acted.deed, DEED_LIMITED) == 0) {
				if (note_larger_fault(summary, point, acted.key, notes)) {
					return;
				}
				is_limited = true;
			}
		}
		compared[n_compared] = scenario;
		n_compared += is_limited;
	}
}

void default_condition_notes(const struct summary *summary, struct note_list *notes)
{
	assert(summary->file != NULL);
	if (!summary->is_shard) { /* another shard may have the point at which the attack does harm, or the scorer works */
		note_weak_attacks(summary, notes);
		note_lenient_scorers(summary, notes);
	}
	summary_say_if(summary, has_exact_sources, NULL, NOTE("exact-sources", KEY_NOISE), notes);
	note_default_defences(summary, notes);
	note_default_choice(summary, notes);
	note_compared_losses(summary, notes);
	note_shaped_sweeps(summary, notes);
	note_unequal_faults(summary, notes);
}
