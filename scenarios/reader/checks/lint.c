#include "lint.h"
#include "cautions.h"
#include "needs.h"
#include "sweep_time.h"
#include "when.h"

#include "base/format_into.h"
#include "base/memory.h"

#include "attacks/attack.h"
#include "protocols/questions.h"
#include "base/param_kind.h"
#include "base/sort_order.h"
#include "base/text_wrap.h"
#include "scenarios/population.h"
#include "tables/cells.h"
#include "workloads/items.h"
#include "workloads/rewards.h"
#include "workloads/rule_program.h"
#include "workloads/rules.h"
#include "workloads/workload.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define NAME_BYTES 120

struct finding {
	struct place place;
	char *path, *text;
	const char *when;          /* the unsatisfied condition, as in the table; NULL: none */
	const char *fallback;      /* the default of a key without effect; NULL: unset */
	bool is_unused, applies;   /* a key without effect; `applies`: it has an effect at another point */
	bool of_all_points;        /* the text covers all points, and so names none */
	bool is_full;              /* the list in the text takes no further entries */
	struct name_index entries; /* of that list */
	size_t point;              /* the first point with this finding */
};

/* Two protocols of a sweep whose messages are not comparable. A name is empty if no point has such a protocol. */
struct unequal_signing {
	char with_signatures[NAME_BYTES], without_signatures[NAME_BYTES];
	const char *remedy; /* what the user adds to the protocol without signatures */
	struct place place;
};

struct lint {
	struct finding *all;
	size_t n, capacity;
	struct sweep_time time;
	struct unequal_signing signing;
	struct arena arena; /* of the findings' entries */
};

/* The check of one point. */
struct lint_run {
	struct lint *lint;
	const struct scenario *scenario;
	size_t point;
};

struct lint *lint_create(void)
{
	return memory_zeroed(1, sizeof(struct lint));
}

void lint_destroy(struct lint *lint)
{
	for (size_t i = 0; i < lint->n; i++) {
		free(lint->all[i].path);
		free(lint->all[i].text);
	}
	free(lint->all);
	arena_finish(&lint->arena);
	free(lint);
}

/* The finding about that path, made if there is none; NULL: there are too many. */
static struct finding *find(
	const struct lint_run *run, const char *path, const char *when, bool is_unused, struct place place)
{
	struct lint *lint = run->lint;
	for (size_t i = 0; i < lint->n; i++) {
		const struct finding *finding = &lint->all[i];
		if (finding->is_unused == is_unused && finding->when == when && !strcmp(finding->path, path)) {
			return &lint->all[i];
		}
	}
	if (lint->n == DIAGNOSTICS_MAX) {
		return NULL;
	}
	lint->all = memory_grow(lint->all, sizeof(*lint->all), lint->n + 1, &lint->capacity);
	struct finding *finding = &lint->all[lint->n++];
	*finding = (struct finding){
		.place = place, .path = memory_copy_text(path), .when = when, .is_unused = is_unused, .point = run->point};
	return finding;
}

/* Adds a note about the path, unless it has one. */
__attribute__((format(printf, 4, 5))) static void note(
	const struct lint_run *run, const char *path, struct place place, const char *format, ...)
{
	struct finding *finding = find(run, path, NULL, false, place);
	if (!finding || finding->text) {
		return;
	}
	char text[400];
	FORMAT_INTO(text, sizeof(text), format);
	finding->text = memory_copy_text(text);
}

/* Adds a note about a key without effect; `applies`: it has one at this point. */
__attribute__((format(printf, 7, 8))) static void note_unused(const struct lint_run *run, const struct key_path *path,
	struct place place, const char *fallback, const char *when, bool applies, const char *format, ...)
{
	struct finding *finding = find(run, path_text(path).text, when, true, place);
	if (!finding) {
		return;
	}
	finding->applies |= applies;
	finding->fallback = fallback;
	if (!applies && !finding->text) {
		char why[500], text[800];
		FORMAT_INTO(why, sizeof(why), format);
		snprintf(text, sizeof(text), "`%s` has no effect here: %s", finding->path, why);
		struct text whole = {0};
		text_add(&whole, text);
		when_add_plugins(&whole, when);
		finding->text = memory_copy_text(whole.bytes);
		text_free(&whole);
	}
}

static bool is_duration(const struct param *param)
{
	return param->kind == PARAM_DURATION || param->kind == PARAM_DURATION_RANGE;
}

static bool is_set(sim_time value)
{
	return value >= 0 && value != SIM_NEVER;
}

/* Rounds a duration up to three significant digits, so that a note does not print it to the nanosecond. */
static sim_time rounded_up(sim_time value)
{
	sim_time step = 1;
	while (value / step >= 1000) {
		step *= 10;
	}
	return sim_time_add(value, (step - value % step) % step);
}

/* Timeouts shorter than a round trip, or longer than another one that expires first. */
static void lint_timer(const struct lint_run *run, const struct param *table, const void *settings,
	const struct param *param, const struct key_path *up, struct place place)
{
	const struct key_path path = {up, param->name, 0};
	const struct path_text name = path_text(&path);
	sim_time value = *(const sim_time *)(const void *)((const char *)settings + param->offset);
	sim_time delay = run->scenario->shape.delay_p999_ns;
	sim_time costs = run->scenario->shape.round_ns;
	sim_time round_trip = sim_time_add(sim_time_add(delay, delay), costs);
	char own[48], other[48];
	duration_print(value, own, sizeof(own));
	if (!is_set(value)) {
		return;
	}
	if (param->auto_delays[0] >= 2 && value < round_trip) { /* a shorter timer does not wait for an answer */
		duration_print(rounded_up(round_trip), other, sizeof(other));
		note(run, name.text, place,
			"%s: %s is below the network's round trip of up to %s (99.9th percentile%s), so the timer can "
			"expire before a reply arrives. Raise it, or use `auto`, which is %g one-way delays",
			name.text, own, other, costs > 0 ? ", processing and transmission included" : "", param->auto_delays[0]);
	}
	if (param->below) {
		char key[100], unit[100];
		int n_keys = sscanf(param->below, "%99s * %99s", key, unit);
		struct found_param found = when_find(run->scenario, table, settings, up, key);
		struct found_param length = n_keys == 2 ? when_find(run->scenario, table, settings, up, unit) : found;
		sim_time limit = length.param && is_duration(length.param) ? *(const sim_time *)length.at : SIM_NEVER;
		if (n_keys == 2) { /* "patience * epoch": a whole number of durations */
			assert(found.param && found.param->kind == PARAM_INT);
			limit = scale_time((double)*(const int64_t *)found.at, limit);
		}
		if (is_set(limit) && value >= limit) {
			duration_print(limit, other, sizeof(other));
			note(run, name.text, place,
				"`%s` (%s) is not shorter than `%s` (%s), so the latter expires too early. Lower the former, or "
				"raise the latter",
				name.text, own, found.path, other);
		}
	}
}

static void lint_params(const struct lint_run *run, const struct param *table, const void *settings,
	const struct tree *map, const struct key_path *path, const char *ignored, const char *owner);

static bool invents_identities(const struct scenario *scenario, const struct plugin *plugin)
{
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		if (scenario->attacks.values[i].plugin == plugin) {
			return ((const struct attack *)(const void *)plugin)->identities != NULL;
		}
	}
	return false;
}

static void lint_plugin(const struct lint_run *run, const struct plugin_value *value, const struct tree *tree,
	const struct key_path *path, const char *ignored, const char *owner)
{
	if (!value->plugin || !value->settings) {
		return;
	}
	if (value->plugin->when) {
		char words[400];
		bool applies = when_holds(run->scenario, NULL, NULL, NULL, value->plugin->when, words, sizeof(words));
		const char *load = invents_identities(run->scenario, value->plugin)
			? ". Its reports are refused, but they still add messages, which can change the order in which other "
			  "reports arrive"
			: "";
		note_unused(run, path, tree->place, NULL, value->plugin->when, applies, "`%s` has an effect only if %s%s",
			value->plugin->name, words, load);
	}
	for (size_t i = 0; tree->kind == TREE_LIST && i < tree->n; i++) { /* the list is the plugin's only parameter */
		assert(value->plugin->params->kind == PARAM_PLUGINS);
		const struct plugin_list *list = (const void *)((const char *)value->settings + value->plugin->params->offset);
		lint_plugin(run, &list->values[i], tree->values[i], &(struct key_path){path, NULL, i}, ignored, owner);
	}
	/* An attack may use training data that the predictor ignores. */
	bool ignores = !ignored && (run->scenario->attacks.n == 0 || value->plugin != run->scenario->predictor.plugin);
	lint_params(run, value->plugin->params, value->settings, tree, path, ignores ? value->plugin->idle : ignored,
		ignores ? value->plugin->name : owner);
}

/* Is the condition "KEY = auto" true of the scenario's text? The settings have the number that `auto` stands for. */
static bool is_left_to_auto(const struct param *table, const struct tree *map, const char *when)
{
	char key[100];
	int end = 0;
	if (sscanf(when, "%99s = auto%n", key, &end) != 1 || end == 0 || when[end] != '\0') {
		return false;
	}
	const struct param *param = param_find(table, key);
	const struct tree *tree = param ? param_tree(map, param) : NULL;
	const char *text = tree ? tree->text : param ? param->fallback : NULL;
	return text && !strcmp(text, "auto");
}

/* Checks the keys of a table that the scenario sets. `owner` ignores the parameters `ignored`, "A|B". */
static void lint_params(const struct lint_run *run, const struct param *table, const void *settings,
	const struct tree *map, const struct key_path *path, const char *ignored, const char *owner)
{
	for (const struct param *param = table; param && param->name; param++) {
		const struct tree *tree = param_tree(map, param);
		const void *at = (const char *)settings + param->offset;
		const struct key_path below = {path, param->name, 0};
		if (!tree) {
			continue;
		}
		if (param->when) {
			char words[400];
			/* Without `every`, `lasts` is the length of a single fault. */
			bool is_length = !strcmp(param->name, "lasts") && !tree_get(map, "every");
			bool applies = when_holds(run->scenario, table, settings, path, param->when, words, sizeof(words)) ||
				is_length || is_left_to_auto(table, map, param->when);
			note_unused(
				run, &below, tree->place, param->fallback, param->when, applies, "it is used only if %s", words);
		}
		if (ignored && is_one_of(param->name, ignored)) {
			note_unused(run, &below, tree->place, param->fallback, ignored, false, "`%s` ignores it", owner);
		}
		if (is_duration(param)) {
			lint_timer(run, table, settings, param, path, tree->place);
		}
		if (param->kind == PARAM_PLUGIN) {
			lint_plugin(run, at, tree, &below, param->idle, path_text(path).text);
		}
		const struct plugin_list *list = at;
		for (size_t i = 0; param->kind == PARAM_PLUGINS && tree->kind == TREE_LIST && i < list->n; i++) {
			const struct key_path entry = {&below, NULL, i};
			lint_plugin(run, &list->values[i], tree->values[i], &entry, param->idle, path_text(path).text);
		}
	}
}

/* The fewest validators with f of at least 1; 0: more than 99, or their stakes decide. */
static uint32_t fewest_with_faulty(const struct protocol *protocol, const void *settings)
{
	if (protocol->weighs != NULL && protocol->weighs(settings)) {
		return 0;
	}
	uint32_t n = 1;
	while (n < 100 && protocol->faulty_most(settings, n) == 0) {
		n++;
	}
	return n < 100 ? n : 0;
}

/* Attackers that are drawn at random among validators with unequal stakes. */
static void lint_drawn_stake(const struct lint_run *run, const char *path, struct place place, uint32_t n_attackers)
{
	const struct number_list *stakes = &run->scenario->stakes;
	if (n_attackers >= stakes->n) {
		return;
	}
	double *sorted = memory_zeroed(stakes->n, sizeof(*sorted)), least = 0, most = 0, total = 0;
	memcpy(sorted, stakes->numbers, stakes->n * sizeof(*sorted));
	sort_stable(sorted, stakes->n, sizeof(*sorted), order_reals);
	for (size_t i = 0; i < stakes->n; i++) {
		least += i < n_attackers ? sorted[i] : 0;
		most += i < n_attackers ? sorted[stakes->n - 1 - i] : 0;
		total += sorted[i];
	}
	free(sorted);
	if (least < most) {
		note(run, path, place,
			"%s: `fraction` counts validators, and each run draws them anew, so they hold %.3g %% to %.3g %% of "
			"the stake. To fix their stake, list them in `nodes`",
			path, 100 * least / total, 100 * most / total);
	}
}

#define SHARE_EXACT 5e-4 /* 0.333 stands for a third */
#define ROUNDINGS_BYTES 200

/* One note lists the real numbers of an attack's attackers at all points whose share is rounded. */
static void lint_rounding(
	const struct lint_run *run, const char *attack, struct place place, const struct attack_common *common)
{
	const double fraction = common->fraction;
	const uint32_t n = (uint32_t)run->scenario->n_validators, count = fraction > 0 ? attack_number(common, n) : 0;
	char path[100], entry[60], text[2 * ROUNDINGS_BYTES];
	snprintf(path, sizeof(path), "%.80s.fraction", attack);
	const bool rounded = count > 0 && fabs((double)count / n - fraction) > SHARE_EXACT;
	struct finding *finding = rounded ? find(run, path, NULL, false, place) : NULL;
	if (finding == NULL) {
		return;
	}
	snprintf(entry, sizeof(entry), " %g is %u of %u,", fraction, count, n);
	if (finding->is_full || name_index_find(&finding->entries, entry) != NO_NAME) {
		return;
	}
	name_index_add(&finding->entries, entry, &run->lint->arena);
	if (finding->text == NULL) {
		snprintf(text, sizeof(text), "%s is rounded to whole validators:%s", path, entry);
	} else {
		snprintf(text, sizeof(text), "%s,", finding->text);
		finding->is_full = strlen(text) >= ROUNDINGS_BYTES;
		strcat(text, finding->is_full ? " and so on," : entry);
	}
	text[strlen(text) - 1] = '\0';
	free(finding->text);
	finding->text = memory_copy_text(text);
	finding->of_all_points = true;
}

/* Attacks without attackers, and attacks on protocols that tolerate none. */
static void lint_attacks(const struct lint_run *run, const struct tree *root)
{
	const struct scenario *scenario = run->scenario;
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	const struct key_path up = {NULL, "attacks", 0};
	uint32_t n = (uint32_t)scenario->n_validators;
	uint32_t m = scenario->member_sizes != NULL ? 1 : n; /* the fewest members that may occur */
	while (m < n && scenario->member_sizes[m].settings == NULL) {
		m++;
	}
	const int64_t n_faulty = m < n ? scenario->member_sizes[m].n_faulty : scenario->n_faulty;
	const char *noun = m == n ? "validators" : scenario_has_fixed_voters(scenario) ? "voters" : "members";
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct path_text name = path_text(&(struct key_path){&up, NULL, i});
		const struct attack *attack = (const void *)scenario->attacks.values[i].plugin;
		const struct attack_common *common = scenario->attacks.values[i].settings;
		struct place place = tree_get(root, "attacks")->values[i]->place;
		if (attack_is_by_clients(scenario, i)) {
			continue; /* cautions.c */
		}
		lint_rounding(run, name.text, place, common);
		if (common->fraction > 0 && attack_number(common, n) == 0) {
			note(run, name.text, place,
				"%s: no validator attacks: %g of %u rounds to 0. Raise the fraction, or use `count`", name.text,
				common->fraction, n);
		} else if (attack_on_nodes(attack) && protocol->byzantine && n_faulty == 0 && scenario->layers == NULL &&
			common->fraction != 0 && common->count != 0) {
			uint32_t fewest = fewest_with_faulty(protocol, scenario->protocol.settings);
			char more[60] = "a single faulty validator has too much voting power";
			if (fewest > 0) {
				snprintf(more, sizeof(more), "for f = 1, use at least %u %s", fewest, noun);
			}
			note(run, name.text, place,
				"%s: `faulty` is 0, so `%s` with %u %s guarantees nothing if one of them is Byzantine; %s", name.text,
				protocol->plugin.name, m, noun, more);
		} else if (common->fraction > 0) {
			lint_drawn_stake(run, name.text, place, attack_number(common, n));
		}
	}
}

/* The words of `record` for tables that are empty without predictions; returns their number. */
static size_t tables_of_predictions(const char *words[TABLE_N])
{
	size_t n = 0;
	for (const struct table *table = result_tables; table < result_tables + TABLE_N; table++) {
		if (table->predicted && table->with == NULL) {
			words[n++] = table->name;
		}
	}
	return n;
}

/* Does the application have the table? All have those of the laboratory. */
static bool has_table(const struct app *app, const struct table *table)
{
	const struct plugin *one;
	bool has = scenario_table_bringers(table, &one, 1) == 0;
	for (const struct table *its = app->tables; its != NULL && its->name != NULL; its++) {
		has |= strcmp(its->name, table->name) == 0;
	}
	return has;
}

/* Recorded tables that stay empty. */
static void lint_record(const struct lint_run *run, const struct tree *root)
{
	const struct tree *tree = tree_get(root, "record");
	const struct app *app = (const void *)run->scenario->workload.plugin;
	const struct reward_strategy *rewards = (const void *)run->scenario->rewards.plugin;
	const struct key_path path = {NULL, "record", 0};
	const struct table *tables[SCENARIO_TABLES_MAX];
	size_t n_tables = tree == NULL ? 0 : scenario_tables(tables, SCENARIO_TABLES_MAX);
	bool of_predictions = false;
	for (size_t i = 0; i < n_tables; i++) {
		bool asked = scenario_records(run->scenario, tables[i]);
		of_predictions |= asked && tables[i]->predicted;
		struct table_need need;
		if (asked && table_find_need(run->scenario, tables[i]->name, &need)) {
			note_unused(run, &path, tree->place, NULL, tables[i]->name, need.is_met, "the table `%s` stays empty%s",
				tables[i]->name, need.why.text);
		} else if (asked && i >= TABLE_N) {
			bool brought = has_table(app, tables[i]) || (rewards != NULL && has_table(rewards->treasury, tables[i]));
			note_unused(run, &path, tree->place, NULL, tables[i]->name, brought,
				"the table `%s` stays empty, because `%s` has no such table%s", tables[i]->name, app->plugin.name,
				app->predicted && !strcmp(tables[i]->name, "scores")
					? ". Each report's score is in the table `predictions`"
					: "");
		}
	}
	if (of_predictions) {
		const char *words[TABLE_N];
		size_t n = tables_of_predictions(words);
		char all[400] = "";
		for (size_t i = 0; i < n; i++) {
			text_append(all, sizeof(all), "%s`%s`", i == 0 ? "" : i + 1 == n ? " and " : ", ", words[i]);
		}
		note_unused(run, &path, tree->place, NULL, NULL, !app->has_clients,
			"the tables %s stay empty, because `%s` has no predictions", all, app->plugin.name);
	}
}

/* The unmet needs that the reader tolerates (needs.c). */
static void lint_needs(const struct lint_run *run, const struct tree *root)
{
	const struct scenario *scenario = run->scenario;
	const struct app *app = (const void *)scenario->workload.plugin;
	if (protocol_has_leader((const void *)scenario->protocol.plugin) &&
		(!app->has_clients || scenario->attacks.n == 0)) {
		return;
	}
	const thing_set offers = scenario_offers(scenario);
	for (struct scenario_part part = {0}; part_next(scenario, &part);) {
		struct unmet_need unmet;
		if (part_lacks(part.kind->registry, &part.value, offers, &unmet)) {
			const struct tree *tree = tree_get(root, part.kind->key);
			const struct part_key key = part_key(&part);
			tree = part.kind->is_list ? tree->values[part.index] : tree;
			note(run, key.text, tree->place, "%s: %s", key.text, need_sentence(scenario, &unmet).text);
		}
	}
}

static bool takes_gaps(const struct plugin_value *rule)
{
	return plugin_declares(rule, "takes gaps in vectors") || plugin_declares(rule, "treats each number alone");
}

/* The rules that get stand-ins for the gaps in vectors (workloads/items/vector_gaps.h). */
static void lint_gaps(const struct lint_run *run, const struct tree *root)
{
	const struct scenario *scenario = run->scenario;
	const struct items_app *items = items_of((const void *)scenario->workload.plugin);
	if (items == NULL || items->data == NULL || items->data->n_partial_vectors == 0) {
		return;
	}
	const struct workload_common *common = scenario->workload.settings;
	const bool has_classes = items->data->n_classes > 0;
	const bool votes = has_classes && plugin_declares(&scenario->aggregator, "votes on each row of classes");
	const bool mixes = ((const struct aggregator_common *)scenario->aggregator.settings)->before != MIXING_NONE;
	const struct scorer *scorer = (const void *)scenario->scorer.plugin;
	const struct reward_strategy *rewards = (const void *)scenario->rewards.plugin;
	const struct {
		const char *key, *name;
		bool is_blind;
	} parts[] = {{"aggregator", mixes ? "before" : scenario->aggregator.plugin->name,
					 !votes && (mixes || !takes_gaps(&scenario->aggregator))},
		{"workload", "validation", common->validation != VALIDATION_OFF},
		{"scorer", scorer->plugin.name, !scorer->accepts_all},
		{"rewards", rewards == NULL ? "" : rewards->plugin.name,
			rewards != NULL && rewards->credit != NULL && !takes_gaps(&scenario->rewards)}};
	const bool is_program = !mixes && rule_program_of(&scenario->aggregator) != NULL;
	const char *own_advice =
		". Your own function gets NaN there with `gaps: on`, or in Python with synod.rule(function, gaps=True); "
		"write `synod_gaps` if it has its own parameter of that name";
	for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++) {
		if (parts[i].is_blind) {
			note(run, parts[i].name, tree_place(root, parts[i].key),
				"%s: `%s` cannot handle missing values, which %llu of the vectors have. Each gap is therefore "
				"filled with the %s of the other sources. %s, for example, use only the values that exist%s",
				parts[i].key, parts[i].name, (unsigned long long)items->data->n_partial_vectors,
				has_classes ? "commonest class" : "median",
				has_classes ? "`majority`, `crh` and `dawid-skene`" : "The mean, the median and `crh`",
				i == 0 && is_program ? own_advice : "");
		}
	}
}

/* Rules for price feeds on items that are no series. */
static void lint_series(const struct lint_run *run, const struct tree *root)
{
	const struct scenario *scenario = run->scenario;
	const struct items_app *items = items_of((const void *)scenario->workload.plugin);
	if (items != NULL && plugin_declares(&scenario->aggregator, "carries values over") &&
		!plugin_declares(&scenario->workload, "offers a series")) {
		const char *name = scenario->aggregator.plugin->name;
		note(run, "series", tree_place(root, "aggregator"),
			"aggregator: `%s` is made for a time series of one quantity, but these items are independent%s", name,
			items->data == NULL ? "" : ": if the rows are a series, give each its own time in `workload.time`");
	}
}

static bool has_unequal_stakes(const struct scenario *scenario)
{
	bool unequal = false;
	for (size_t i = 1; i < scenario->stakes.n; i++) {
		unequal |= scenario->stakes.numbers[i] != scenario->stakes.numbers[0];
	}
	return unequal;
}

/* A scorer that counts validators, before an aggregator that weighs by stake. */
static void lint_scored_stakes(const struct lint_run *run, const struct tree *root)
{
	const struct scenario *scenario = run->scenario;
	const struct scorer *scorer = (const void *)scenario->scorer.plugin;
	if (scorer != NULL && !scorer->accepts_all && has_unequal_stakes(scenario) &&
		plugin_declares(&scenario->aggregator, "weighs by stake") &&
		!part_has(&scorer_registry, &scenario->scorer, "reads stakes")) {
		note(run, "scored stakes", (tree_get(root, "scorer") ? tree_get(root, "scorer") : root)->place,
			"scorer: `%s` ignores stakes, and can reject the validators that hold most of the stake. Attackers "
			"with little stake may then decide the result of `%s`. Compare with `scorer: none`",
			scorer->plugin.name, scenario->aggregator.plugin->name);
	}
}

/* Returns true if the point's protocol is a script or module that would get signatures if it asked for them. */
static bool omits_signatures(const struct scenario *scenario, const struct tree *root)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	if (protocol->external || protocol->signing == SIGNING_ADDED || protocol->signing == SIGNING_INCLUDED) {
		return false;
	}
	const struct tree *size = tree_at(root, "node.signature_size");
	if (size != NULL && size->kind == TREE_SCALAR && strcmp(size->text, "auto") != 0) {
		return false; /* a script uses this size, and a module gets a warning from finish_signature_size */
	}
	return protocol->byzantine || scenario->node.sign_ns > 0 || scenario->node.verify_ns > 0;
}

/* Scripts share the names of their plugins, so they are called by their files. */
static void name_protocol(char name[NAME_BYTES], const struct protocol *protocol, const struct tree *root)
{
	const struct tree *given = tree_at(root, "protocol");
	if (tree_get(given, "file") != NULL) {
		given = tree_get(given, "file");
	}
	const bool is_named = given != NULL && given->kind == TREE_SCALAR;
	snprintf(name, NAME_BYTES, "%s", is_named ? given->text : protocol->plugin.name);
}

static void lint_signing(struct unequal_signing *signing, const struct scenario *scenario, const struct tree *root)
{
	const struct protocol *protocol = (const void *)scenario->protocol.plugin;
	if (*signing->without_signatures == '\0' && omits_signatures(scenario, root)) {
		name_protocol(signing->without_signatures, protocol, root);
		signing->place = tree_place(root, "protocol");
		signing->remedy = "add `.signing = SIGNING_ADDED` to its `struct protocol`";
		if (protocol->signing == SIGNING_IF_SET) {
			signing->remedy = "add `traits{signed = true}` to its script";
		}
	}
	if (*signing->with_signatures == '\0' && protocol->signing == SIGNING_ADDED && scenario->signature_bytes > 0) {
		name_protocol(signing->with_signatures, protocol, root);
	}
}

static void report_signing(const struct unequal_signing *signing, struct diagnostics *diagnostics)
{
	if (*signing->with_signatures == '\0' || *signing->without_signatures == '\0') {
		return;
	}
	diagnostics_warning(diagnostics, signing->place,
		"synod adds the size of signatures to the messages of `%s`, but not to those of `%s`. This favours `%s` in "
		"traffic, and in speed on narrow links. Unless its message sizes already include signatures, %s",
		signing->with_signatures, signing->without_signatures, signing->without_signatures, signing->remedy);
	diagnostics_code(diagnostics, "unequal_signatures", nullptr);
}

static void note_caution(const void *run, const char *subject, struct place place, const char *predicate)
{
	const char *quote = strpbrk(subject, " :`") == NULL ? "`" : ""; /* a bare key would read as an ordinary word */
	note(run, subject, place, "%s%s%s %s", quote, subject, quote, predicate);
}

static void note_ignored(const void *run, const struct key_path *path, struct place place, const char *why)
{
	note_unused(run, path, place, NULL, "no exchange", why == NULL, "%s", why == NULL ? "" : why);
}

void lint_point(struct lint *lint, const struct tree *root, const struct scenario *scenario, size_t point)
{
	const struct lint_run run = {lint, scenario, point};
	lint_params(&run, scenario_params, scenario, root, NULL, NULL, NULL);
	lint_attacks(&run, root);
	sweep_time_add(&lint->time, scenario, root, point);
	exchange_find_ignored(scenario, root, note_ignored, &run);
	lint_record(&run, root);
	lint_needs(&run, root);
	lint_gaps(&run, root);
	lint_series(&run, root);
	lint_scored_stakes(&run, root);
	lint_signing(&lint->signing, scenario, root);
	cautions_find(scenario, root, note_caution, &run);
}

void lint_report(const struct lint *lint, const struct lint_context *context, struct diagnostics *diagnostics)
{
	for (size_t i = 0; i < lint->n; i++) {
		const struct finding *finding = &lint->all[i];
		if (!finding->text || finding->applies ||
			(finding->is_unused && finding->fallback &&
				!context->differs(context->context, finding->point, finding->path, finding->fallback))) {
			continue;
		}
		struct text where = {0};
		if (!finding->is_unused && !finding->of_all_points) {
			context->name_point(context->context, finding->point, &where);
		}
		diagnostics_warning(diagnostics, finding->place, "%s%s", finding->text, where.n ? where.bytes : "");
		text_free(&where);
	}
	report_signing(&lint->signing, diagnostics);
	sweep_time_report(&lint->time, context, diagnostics);
}
