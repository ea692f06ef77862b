/* Notes on defaults that set the conditions of an experiment: its attacks, its faults and its sources. Such a default acts in
 * every run, so the notes repeat no run, and look only for signs that it misleads. */
#include "summary_runs.h"

#include "attacks/attack.h"
#include "base/text_wrap.h"
#include "results/acted_keys.h"
#include "scenarios/as_data.h"
#include "scenarios/default_keys.h"
#include "scenarios/number_keys.h"

#include <assert.h>

#define HARMLESS 0.05 /* an attack that corrupts a smaller share of the decisions at all points looks harmless */
#define KEY_NOISE "workload.data.noise"

static bool is_any(const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	return true;
}

/* The numbers that only this kind of attack has, with their values. Empty: it has none, or the point states one. */
static struct note_phrase default_strengths(const struct summary *summary, size_t point, size_t i)
{
	const struct scenario *scenario = scenario_point(summary->file, point);
	const struct plugin *attack = scenario->attacks.values[i].plugin;
	struct note_phrase list = {""};
	for (const struct param *param = attack->params; param != NULL && param->name != NULL; param++) {
		const struct note_phrase key = note_phrase("attacks.%zu.%s", i, param->name);
		if (!scenario_is_strength(scenario, i, param)) {
			continue;
		}
		if (!scenario_leaves_auto(summary->file, point, key.text)) {
			return (struct note_phrase){""};
		}
		struct default_key values;
		const enum default_kind kind = scenario_default_key(summary->file, point, key.text, &values);
		if (kind != DEFAULT_NONE || (param->flags & PARAM_AUTO) != 0) {
			text_append(list.text, sizeof(list.text), "%s`%s` (%s)", list.text[0] == '\0' ? "" : " and ", key.text,
				kind == DEFAULT_NUMBER ? values.value : "auto");
		}
	}
	return list;
}

/* The mean share of corrupted decisions at a point; NaN: it has no attackers, or no such KPI. */
static double corrupted_share(const struct summary *summary, size_t point)
{
	const int corrupted = kpi_find(summary->kpis, "corruption_rate"), attackers = kpi_find(summary->kpis, "attackers");
	assert(corrupted >= 0 && attackers >= 0);
	double sum = 0, n = 0;
	for (size_t i = 0; i < summary->n_replications; i++) {
		const struct run_values *run = &summary->runs[point * summary->n_replications + i];
		if (run->present && run->values[attackers] > 0 && !isnan(run->values[corrupted])) {
			sum += run->values[corrupted];
			n++;
		}
	}
	return n > 0 ? sum / n : (double)NAN;
}

static void note_harmless_attacks(const struct summary *summary, struct note_list *notes)
{
	struct note_phrase strengths = {""};
	for (size_t point = 0; point < summary->n_points; point++) {
		const struct plugin_list *attacks = &scenario_point(summary->file, point)->attacks;
		const double share = attacks->n > 0 ? corrupted_share(summary, point) : (double)NAN;
		if (share >= HARMLESS) {
			return;
		}
		for (size_t i = 0; i < attacks->n && strengths.text[0] == '\0' && !isnan(share); i++) {
			if (attack_on_predictions((const void *)attacks->values[i].plugin)) {
				strengths = default_strengths(summary, point, i);
			}
		}
	}
	if (strengths.text[0] != '\0') {
		summary_say_if(summary, is_any, NULL, NOTE("default-strength", strengths.text), notes);
	}
}

static bool has_exact_sources(
	const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	const struct scenario *scenario = scenario_point(summary->file, point);
	struct number_key noise;
	return scenario->attacks.n > 0 && scenario_number_key(scenario, KEY_NOISE, &noise) && noise.value == 0 &&
		scenario_leaves_auto(summary->file, point, KEY_NOISE);
}

/* The default of a fault's count at a point, if the scenario leaves it to synod; otherwise NaN. */
static double default_count(const struct summary *summary, size_t point, const char *key)
{
	struct number_key count;
	return scenario_number_key(scenario_point(summary->file, point), key, &count) && count.param->kind == PARAM_INT &&
			scenario_leaves_auto(summary->file, point, key)
		? count.value
		: (double)NAN;
}

/* A count that follows from the protocol gives the protocols of a sweep different faults. Sizes may differ by right. */
static void note_unequal_fault(const struct summary *summary, const char *key, struct note_list *notes)
{
	for (size_t point = 0; point < summary->n_points; point++) {
		const struct scenario *own = scenario_point(summary->file, point), *first = scenario_point(summary->file, 0);
		if (own->n_validators == first->n_validators && own->protocol.plugin != first->protocol.plugin &&
			islessgreater(default_count(summary, 0, key), default_count(summary, point, key))) {
			summary_say_if(summary, is_any, NULL,
				NOTE("unequal-faults", key, PHRASE("%.0f", default_count(summary, 0, key)),
					first->protocol.plugin->name, PHRASE("%.0f", default_count(summary, point, key)),
					own->protocol.plugin->name),
				notes);
			return;
		}
	}
}

void default_condition_notes(const struct summary *summary, struct note_list *notes)
{
	assert(summary->file != NULL);
	note_harmless_attacks(summary, notes);
	summary_say_if(summary, has_exact_sources, NULL, NOTE("exact-sources", KEY_NOISE), notes);
	struct acted_key acted;
	for (const char *list = summary->n_points > 0 && summary->runs[0].present ? summary->runs[0].acted_keys : "";
		 acted_key_next(&list, &acted);) {
		if (strncmp(acted.key, "faults.", strlen("faults.")) == 0) {
			note_unequal_fault(summary, acted.key, notes);
		}
	}
}
