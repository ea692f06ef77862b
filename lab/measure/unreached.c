/* The note on the times and lengths that a scenario states, and that a completed run has not reached. Parameters declare
 * their times with PARAM_BEGINS and PARAM_RAMP. An attack or a fault that never began is idle (lab/idle_parts.h), and gets
 * this note from analysis/advice/idle_notes.c. */
#include "clients/item_arrivals.h"
#include "measure.h"

#include "attacks/choose.h"
#include "base/param_kind.h"
#include "scenarios/parts.h"
#include "scenarios/population.h"
#include "workloads/items.h"
#include "workloads/rewards.h"
#include "workloads/training_outline.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define RAMP_REACHED .95 /* share of its length; the time of the last item is random */
#define RUN_LONGER "Lower this key, or run longer"

static void note(const struct lab *lab, const char *key, const char *stated, const char *ending)
{
	outside_add_note(lab->environment, NOTE("late-part", PHRASE("`%s`", key), stated, "was not reached", ending));
}

/* --- Times --- */

/* The last time at which a part could have acted. A run goes on after it, for answers or for reward sessions. */
struct horizon {
	sim_time at_ns;
	const char *event;
};

static struct horizon horizon_of(const struct lab *lab, const struct registry *registry)
{
	const struct items *items = lab->items;
	const struct horizon end = {lab->world.now - 1, "the run ended"};
	if (registry == &workload_registry) {
		const bool is_done = items_are_self_paced(lab) && items->n > 0 && items->n_accepted == items->n;
		return is_done ? (struct horizon){items->last_acceptance, "the last round ended"} : end;
	}
	if (registry == &reward_registry) {
		return end;
	}
	if (items_ran_out(lab)) {
		return (struct horizon){items->last_arrival, "the last item arrived"};
	}
	const sim_time arrivals_ns = lab->scenario->stop.arrivals_ns;
	return arrivals_ns < lab->world.now ? (struct horizon){arrivals_ns - 1, "the arrivals ended"} : end;
}

/* The parameters of one plugin in the scenario. */
struct owner {
	const struct lab *lab;
	const struct plugin_value *value;
	const char *path;
	struct horizon horizon;
};

/* 0: the plugin has no such parameter. */
static double sibling_ns(const struct owner *owner, const char *name)
{
	const struct param *param = param_find(owner->value->plugin->params, name);
	if (param == NULL || param->kind != PARAM_DURATION) {
		return 0;
	}
	return (double)*(const sim_time *)(const void *)((const char *)owner->value->settings + param->offset);
}

/* Adds the note, and returns true, if the run has not reached this value of the parameter. */
static bool note_value(const struct owner *owner, const struct param *param, double value)
{
	const struct lab *lab = owner->lab;
	if (value <= 0 || value >= (double)SIM_NEVER) {
		return false;
	}
	const struct note_phrase key = note_phrase("%s.%s", owner->path, param->name);
	const bool is_in_epochs = param->unit != NULL && strcmp(param->unit, "epochs") == 0;
	if ((param->kind == PARAM_INT || param->kind == PARAM_NUMBERS) && !is_in_epochs) {
		const struct training_outline training = training_outline(&lab->scenario->workload);
		if (!training.is_training) {
			return false;
		}
		const double n_rounds = floor((double)lab->items->n / (double)training.n_sessions);
		if (value < n_rounds) {
			return false;
		}
		note(lab, key.text, PHRASE("round %g, counted from 0", value),
			PHRASE("the training had %.0f rounds. " RUN_LONGER, n_rounds));
		return true;
	}
	const bool is_ramp = (param->flags & PARAM_RAMP) != 0;
	const double from_ns = is_ramp ? sibling_ns(owner, "from") : 0;
	const double length_ns = is_in_epochs ? value * sibling_ns(owner, "epoch") : value;
	const double reached_ns = from_ns + (is_ramp ? RAMP_REACHED : 1) * length_ns;
	const double until_ns = is_ramp ? sibling_ns(owner, "until") : 0;
	const bool is_cut_off = until_ns > 0 && until_ns < reached_ns;
	if (!is_cut_off && reached_ns <= (double)owner->horizon.at_ns) {
		return false;
	}
	note(lab, key.text, PHRASE("%s%g s", is_ramp ? "a ramp until " : "", (from_ns + length_ns) / SIM_SECOND),
		is_cut_off
			? PHRASE("`%s` ends at %g s. Lower the ramp, or let it end later", owner->path, until_ns / SIM_SECOND)
			: PHRASE("%s at %.4g s. " RUN_LONGER, owner->horizon.event, sim_time_to_s(owner->horizon.at_ns + 1)));
	return true;
}

/* Of a list, it names the first entry that was not reached, and of a range the beginning. */
static void note_param(const struct owner *owner, const struct param *param, const void *at)
{
	double value = 0;
	if (param->kind == PARAM_DURATIONS) {
		const struct time_list *list = at;
		for (size_t i = 0; i < list->n && !note_value(owner, param, (double)list->times[i]); i++) {
		}
	} else if (param->kind == PARAM_NUMBERS) {
		const struct number_list *list = at;
		for (size_t i = 0; i < list->n && !note_value(owner, param, list->numbers[i]); i++) {
		}
	} else if (param_number(param->kind == PARAM_DURATION_RANGE ? PARAM_DURATION : param->kind, at, &value)) {
		note_value(owner, param, value);
	}
}

/* Visits a plugin and those in its settings. Of an attack, `flags` leaves out the beginning. */
static void note_times(const struct lab *lab, const struct registry *registry, const struct plugin_value *value,
	const char *path, unsigned flags)
{
	if (value->plugin == NULL || value->settings == NULL) {
		return;
	}
	const struct owner owner = {lab, value, path, horizon_of(lab, registry)};
	for (const struct param *param = value->plugin->params; param != NULL && param->name != NULL; param++) {
		const void *at = (const char *)value->settings + param->offset;
		if ((param->flags & flags) != 0) {
			note_param(&owner, param, at);
		} else if (param->kind == PARAM_PLUGIN) {
			note_times(lab, param->registry, at, PHRASE("%s.%s", path, param->name), PARAM_BEGINS | PARAM_RAMP);
		}
		const struct plugin_list *list = at;
		for (size_t i = 0; param->kind == PARAM_PLUGINS && i < list->n; i++) {
			note_times(lab, param->registry, &list->values[i], PHRASE("%s.%s.%zu", path, param->name, i),
				PARAM_BEGINS | PARAM_RAMP);
		}
	}
}

/* An attack without attackers is a baseline, and one that has not begun is idle. */
static bool has_begun(const struct lab *lab, const struct scenario_part *attack)
{
	const struct attack_common *common = attack->value.settings;
	const bool has_attackers = common->nodes.leader ||
		attack_number(common, attack_n_candidates(lab->scenario, attack->index)) > 0;
	return has_attackers && !attack_is_honest(attack->value.plugin) && common->from_ns < lab->world.now;
}

/* --- Lengths --- */

static bool has_default_stop(const struct lab *lab)
{
	return lab->scenario->stop.is_default;
}

static void note_stop_time(const struct lab *lab, const char *key, sim_time end_ns, const char *ending)
{
	if (end_ns != SIM_NEVER && lab->world.now < end_ns) {
		note(lab, key, PHRASE("%g s", sim_time_to_s(end_ns)), ending);
	}
}

/* Names the key of `stop` that asked for a longer run. Beside `stop.items`, the times are only limits. */
static void note_stop(const struct lab *lab, const char *ending)
{
	const struct stop_settings *stop = &lab->scenario->stop;
	if (stop->items == INT64_MAX && stop->arrivals_ns < stop->time_ns) {
		note_stop_time(lab, "stop.arrivals", stop->arrivals_ns, ending);
	} else if (stop->items == INT64_MAX) {
		note_stop_time(lab, "stop.time", stop->time_ns, ending);
	} else if (real_count(lab, lab->items->n) < (uint64_t)stop->items) {
		note(lab, "stop.items", PHRASE("%lld", (long long)stop->items), ending);
	}
}

/* `workload.rounds` and `stop.items` both count rounds, and the smaller one ends the training. With stated rounds,
 * `stop.time` is only a limit, and the reader may have kept the default of `stop.items` beside them. */
static void note_rounds(const struct lab *lab, const struct training_outline *training)
{
	const double rounds = (double)training->n_rounds, n = (double)lab->items->n;
	const bool is_default = training->has_default_rounds;
	const int64_t items = lab->scenario->stop.items;
	if (n >= training->work.n_rounds) {
		const bool is_stop_stated = items == INT64_MAX ? is_default : items != STOP_ITEMS_DEFAULT;
		if (is_stop_stated) {
			note_stop(
				lab, PHRASE("`workload.rounds` ended the training after %.0f rounds. Raise `workload.rounds`", rounds));
		}
	} else if (n >= (double)items && (!is_default || has_default_stop(lab)) &&
		training->work.n_rounds - n >= (double)training->n_sessions) {
		note(lab, "workload.rounds", PHRASE("%.0f", rounds),
			PHRASE("`stop.items` ended the training after %.0f of all %.0f rounds. Raise `stop.items`", n,
				training->work.n_rounds));
	}
}

/* A table among the parameters of an arrival process has a row for each arrival. */
static void note_trace(const struct lab *lab, const struct param *param)
{
	const struct csv_table *const *table = (const void *)((const char *)lab->common->arrivals.settings + param->offset);
	const struct note_phrase key = note_phrase("workload.arrivals.%s", param->name);
	if (*table != NULL && lab->items->so_far.over && !has_default_stop(lab)) {
		note_stop(lab, PHRASE("`%s` has only %zu arrivals", key.text, (*table)->n_rows));
	}
}

static void note_length(const struct lab *lab)
{
	const struct training_outline training = training_outline(&lab->scenario->workload);
	if (training.is_training) {
		note_rounds(lab, &training);
		return;
	}
	const struct plugin *arrivals = lab->common->arrivals.plugin;
	for (const struct param *param = arrivals == NULL ? NULL : arrivals->params; param != NULL && param->name != NULL;
		 param++) {
		if (param->kind == PARAM_TABLE) {
			note_trace(lab, param);
		}
	}
	if (!items_ran_out(lab) || lab->items->so_far.over || has_default_stop(lab)) {
		return;
	}
	const struct items_app *app = items_of(lab->app);
	const struct items_data *data = app == NULL ? NULL : app->data;
	const struct note_phrase ending = note_phrase("%s gave only %llu items",
		data == NULL ? "the workload" : "`workload.data`", (unsigned long long)real_count(lab, lab->items->n));
	/* The default of `stop.items` is the number of a table's rows, some of which may not become items. */
	if (data == NULL || data->n_items != lab->scenario->stop.items) {
		note_stop(lab, ending.text);
	} else {
		note_stop_time(lab, "stop.arrivals", lab->scenario->stop.arrivals_ns, ending.text);
	}
}

void unreached_notes(const struct lab *lab)
{
	if (lab->ending.verdict != VERDICT_COMPLETED) {
		return;
	}
	note_length(lab);
	for (struct scenario_part part = {0}; part_next(lab->scenario, &part);) {
		const struct registry *registry = part.kind->registry;
		if (!part.kind->is_list) {
			note_times(lab, registry, &part.value, part.kind->key, PARAM_BEGINS | PARAM_RAMP);
		} else if (registry == &attack_registry && has_begun(lab, &part)) {
			note_times(lab, registry, &part.value, part_key(&part).text, PARAM_RAMP);
		}
	}
}
