/* Notes on defaults that set the conditions of an experiment: its attacks, its faults and its sources. Such a default acts in
 * every run, so the notes repeat no run, and look only for signs that it misleads. */
#include "summary_runs.h"

#include "attacks/attack.h"
#include "base/facts.h"
#include "base/text_wrap.h"
#include "lab/trace.h"
#include "results/acted_keys.h"
#include "scenarios/as_data.h"
#include "scenarios/default_keys.h"
#include "scenarios/number_keys.h"
#include "scenarios/population.h"

#include <assert.h>

#define HARMLESS 0.05   /* an attack that corrupts a smaller share of the decisions at all points looks harmless */
#define COMPARED_MAX 32 /* pairs of a size and an f at which the faults are compared */
#define KEY_NOISE "workload.data.noise"

static bool is_any(const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	return true;
}

/* Has this attack of the point changed predictions in the run? */
static bool has_lied(const struct scenario *scenario, size_t i, const struct run_values *run)
{
	const struct plugin_value *attack = &scenario->attacks.values[i];
	return run->present && attack_on_predictions((const void *)attack->plugin) &&
		attack_number(attack->settings, attack_n_candidates(scenario, i)) > 0 &&
		!lists_part(run->idle_parts, PHRASE("attacks.%zu", i));
}

static void add_default(struct note_phrase *list, const char *key, const char *value)
{
	if (strstr(list->text, PHRASE("`%s`", key)) == NULL) {
		text_append(list->text, sizeof(list->text), "%s`%s` (%s)", list->text[0] == '\0' ? "" : ", ", key, value);
	}
}

/* Adds the attack's strengths that could be larger. False: the point states more than who attacks, so the user has chosen. */
static bool add_strengths(const struct summary *summary, size_t point, size_t i, struct note_phrase *list)
{
	const struct scenario *scenario = scenario_point(summary->file, point);
	for (const struct param *param = scenario->attacks.values[i].plugin->params; param != NULL && param->name != NULL;
		 param++) {
		const struct note_phrase key = note_phrase("attacks.%zu.%s", i, param->name);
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

/* The mean share of corrupted decisions at a point; NaN: it has none. */
static double corrupted_share(const struct summary *summary, size_t point)
{
	const int corrupted = kpi_find(summary->kpis, "corruption_rate");
	assert(corrupted >= 0);
	double sum = 0, n = 0;
	for (size_t i = 0; i < summary->n_replications; i++) {
		const struct run_values *run = &summary->runs[point * summary->n_replications + i];
		if (run->present && !isnan(run->values[corrupted])) {
			sum += run->values[corrupted];
			n++;
		}
	}
	return n > 0 ? sum / n : (double)NAN;
}

/* A training has no such share to show that an attack is weak, but its strength often decides the order of the defences. */
static void note_weak_attacks(const struct summary *summary, struct note_list *notes)
{
	struct note_phrase defaults = {""};
	bool is_training = false, compares = false;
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
			const bool may_mislead = is_training ? compares : corrupted_share(summary, point) < HARMLESS;
			if (!may_mislead || !add_strengths(summary, point, i, &defaults)) {
				return;
			}
			if (!is_training && scenario->aggregator.plugin != NULL &&
				scenario_leaves_auto(summary->file, point, "aggregator")) {
				add_default(&defaults, "aggregator", scenario->aggregator.plugin->name);
			}
		}
	}
	if (defaults.text[0] != '\0') {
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
		is_attacked |= has_lied(scenario, i, run);
	}
	return is_attacked;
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
	if (!summary->is_shard) { /* another shard may have the point at which the attack does harm */
		note_weak_attacks(summary, notes);
	}
	summary_say_if(summary, has_exact_sources, NULL, NOTE("exact-sources", KEY_NOISE), notes);
	note_unequal_faults(summary, notes);
}
