/* Laws which say that no result depends on the validator that is asked. The comment above each law states it, as in laws.c. */
#include "steps.h"

#include "attacks/attack.h"
#include "base/facts.h"

#include <math.h>
#include <stdlib.h>

/* --- Other numbers for the validators --- */

static size_t count_honest(const struct example *example)
{
	size_t n = 0;
	for (size_t i = 0; i < example->n_sources; i++) {
		n += !example->sources[i].lies;
	}
	return n;
}

/* Keeps two items, and repeats each once for every validator that answers items. */
static void repeat_items(struct example *example, size_t n_turns)
{
	const size_t width = example->form == FORM_VECTORS ? 2 : 1;
	example->n_rows = 2 * n_turns * width;
	assert(example->n_rows <= ROWS_MAX);
	for (size_t row = example->n_rows; row-- > 0;) {
		const size_t from = row / (n_turns * width) * width + row % width;
		example->truths[row] = example->truths[from];
		for (size_t i = 0; i < example->n_sources; i++) {
			example->sources[i].reports[row] = example->sources[i].reports[from];
		}
	}
}

/* What is stated by the validators' numbers, apart from their sources. */
struct layout {
	bool has_links, has_audience, has_one_round;
	bool is_linked[SOURCES_MAX][SOURCES_MAX], hears[SOURCES_MAX];
};

/* The links are a random tree and some more. */
static void draw_layout(struct layout *layout, struct dice *dice, size_t n)
{
	for (size_t i = 1; i < n; i++) {
		layout->is_linked[i][dice_below(dice, i)] = true;
		layout->is_linked[i][dice_below(dice, i)] = true;
		layout->hears[i] = dice_chance(dice, 0.4);
	}
	layout->hears[dice_below(dice, n)] = true;
}

/* In a training, each source owns a row for each of its reports, from which a model learns the truth. */
static void put_shards(struct example *example, const char *path)
{
	FILE *out = fopen(path, "w");
	assert(out != NULL);
	fputs("site,u,v,y\n", out);
	for (size_t i = 0; i < example->n_sources; i++) {
		for (size_t row = 0; row < example->n_rows; row++) {
			fprintf(out, "s%zu,%.6f,%.6f,%.6f\n", i, example->sources[i].reports[row],
				example->features[row][1] * example->sources[i].sd,
				example->sources[i].reports[row] - example->truths[0]);
		}
	}
	fclose(out);
	draft_put_all(&example->draft, "workload.data=%s; workload.test_data=%s", path, path);
}

/* Validator i gets the number `numbers[i]`. */
static void put_layout(
	struct example *example, const struct layout *layout, const size_t *numbers, const struct side *side)
{
	if (example->form == FORM_BUILT_IN) {
		put_shards(example, side->table_path);
	}
	const char *path = side->links_path;
	char audience[DRAFT_VALUE] = "";
	const bool is_directed = example->n_sources % 2 == 1 && draft_find(&example->draft, "attacks.0", "kind") != NULL;
	FILE *links = fopen(path, "w");
	assert(links != NULL);
	fputs("from,to\n", links);
	for (size_t i = 0; i < example->n_sources; i++) {
		for (size_t k = 0; k < i; k++) {
			if (layout->is_linked[i][k]) {
				fprintf(links, "%zu,%zu\n", numbers[i], numbers[k]);
			}
		}
		if (is_directed && i > 0) { /* without a sender, a validator would answer its items sooner than the others */
			fprintf(links, "%zu,%zu\n", numbers[i - 1], numbers[i]);
		}
		if (layout->hears[i]) {
			snprintf(audience + strlen(audience), sizeof(audience) - strlen(audience), ", %zu", numbers[i]);
		}
	}
	fclose(links);
	if (layout->has_links) {
		draft_put_all(&example->draft, "network.topology.kind=edges; network.topology.file=%s", path);
		if (is_directed) {
			draft_put_all(&example->draft, "network.topology.directed=on; attacks.0.about=model");
		}
	}
	if (layout->has_audience) {
		draft_put(&example->draft, "attacks.0.heard_by", "[%s]", audience + strlen(", "));
	}
}

static bool names_replica(const struct attempt *attempt, const struct outcome *run, const char *name)
{
	/* In an exchange, all models differ, and this KPI measures from the first honest one by its definition. */
	const char *protocol = scenario_point(run->file, 0)->protocol.plugin->name;
	if (strcmp(name, "weights_apart") == 0 && strcmp(protocol, "exchange") == 0) {
		return true;
	}
	const unsigned views = kpi_views(name), one = 1U << VIEW_REPLICA;
	const bool trains = attempt->example.form == FORM_BUILT_IN;
	return notes_say(run, "are measured only at validator") && (trains ? (views & one) != 0 : views == one);
}

/* These KPIs depend on the order of events, such as on the validator whose turn is the first or the last. */
static bool follows_the_course(const char *name)
{
	static const char *const names[] = {
		"detection_s", "detection_items", "block_time_mean_s", "attackers_flagged", "honest_flagged", "flagged_f1"};
	bool follows = false;
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		follows |= strcmp(name, names[i]) == 0;
	}
	return follows;
}

/* Items that wait for their deadline overlap, so that times and messages depend on the order of the turns. Then only the
 * errors are compared, since the disagreement leaves out the last items if some validators still wait for them. */
static bool is_excused_by_deadlines(const struct attempt *attempt, const struct kpi *declared)
{
	if (kpi(&attempt->before, "unanswered") == 0 && kpi(&attempt->before, "latency_max_s") <= 0.25) {
		return false;
	}
	if (strcmp(declared->name, "disagreement") == 0) {
		return true;
	}
	const bool has_unit = declared->unit != NULL && strcmp(declared->unit, UNIT_OF_VALUES) == 0;
	return !has_unit && strcmp(declared->name, "accuracy") != 0 && strcmp(declared->name, "corruption_rate") != 0;
}

/* Validator 0 opens a training, and without a log begins one delay before the others. */
static bool is_excused_in_training(const struct attempt *attempt, const char *name)
{
	return attempt->example.form == FORM_BUILT_IN && strcmp(name, "lies_from_s") == 0;
}

static enum ruling kpis_agree(struct attempt *attempt)
{
	const struct kpi_list *list = &attempt->before.schemas.kpis;
	for (size_t i = 0; i < list->n; i++) {
		const char *name = list->kpis[i]->name;
		const double first = attempt->before.summary.kpis[i], second = attempt->after.summary.kpis[i];
		if (first == second || (isnan(first) && isnan(second)) || fabs(first - second) <= 1e-6 * fmax(1, fabs(first))) {
			continue;
		}
		/* These two compare the last bits of sums, whose order differs. */
		const bool is_rounding = (strcmp(name, "divergence") == 0 || strcmp(name, "auc") == 0) &&
			!example_has_votes(&attempt->example);
		if (!is_rounding && !is_excused_in_training(attempt, name) && !follows_the_course(name) &&
			!is_excused_by_deadlines(attempt, list->kpis[i]) &&
			!(names_replica(attempt, &attempt->before, name) && names_replica(attempt, &attempt->after, name))) {
			snprintf(attempt->why, DIFFERENCE_BYTES, "`%s` is %.12g, then %.12g", name, first, second);
			return LAW_BROKEN;
		}
	}
	return LAW_HOLDS;
}

/* Draws a part that the law may cover, since checking a hopeless example takes as long as running one. */
static const struct part *draw_steady_part(struct attempt *attempt, const char *kind, const char *wanted)
{
	static const char unsteady[] =
		"depends on chance, depends on the order of reports, remembers items, needs sealed reports";
	for (;;) {
		const struct part *part = example_draw_part(&attempt->example, &attempt->dice, kind, wanted);
		const struct attack *attack = strcmp(kind, "attacks") == 0 ? (const void *)part->plugin : NULL;
		bool is_steady = attack == NULL ||
			(attack_on_predictions(attack) && !attack_on_nodes(attack) && !attack->chooses);
		struct fact fact;
		for (const char *text = part->plugin->facts; fact_next(&text, NULL, &fact);) {
			is_steady &= *fact.condition != '\0' || strstr(unsteady, fact.phrase) == NULL;
		}
		if (is_steady) {
			return part;
		}
	}
}

/* Returns whether the protocol has a leader. */
static bool draw_numbered(struct attempt *attempt, struct layout *layout)
{
	static const char *const protocols[] = {"none", "none", "none", "none", "central", "pbft"};
	struct example *example = &attempt->example;
	struct dice *dice = &attempt->dice;
	const bool trains = dice_chance(dice, 0.25);
	const unsigned forms = dice_chance(dice, 0.7) ? FORM_NUMBERS | FORM_VECTORS : FORM_SOURCES;
	example_draw(example, dice, trains ? FORM_VECTORS : forms, WITH_REWARDS);
	wait_for_all(example);
	char path[DRAFT_PATH];
	example_put(example, dice,
		draw_steady_part(attempt, "aggregators", example_has_votes(example) ? "takes classes" : NULL), path);
	if (example_has_classes(example) || dice_chance(dice, 0.7)) {
		example_remove(example, "aggregator.before");
	}
	example_remove(example, "monitor"); /* it remembers items */
	const char *protocol = protocols[dice_below(dice, 6)];
	draft_put_all(&example->draft, "protocol.kind=%s; workload.reports=open; record=[decisions]", protocol);
	bool has_leader = strcmp(protocol, "none") != 0;
	if (!example_has_classes(example) && dice_chance(dice, 0.4)) {
		layout->has_links = put_exchange(attempt) && dice_chance(dice, 0.7);
		has_leader = false;
	}
	example_put_attack(example, dice, draw_steady_part(attempt, "attacks", NULL));
	layout->has_audience = !has_leader && dice_chance(dice, 0.8); /* in a log, chance decides which lie comes first */
	draw_layout(layout, dice, example->n_sources);
	const size_t n_turns = has_leader || count_honest(example) == 0 ? example->n_sources : count_honest(example);
	if (trains) { /* once models differ under `none`, chance decides which of them the liars use */
		example->form = FORM_BUILT_IN;
		example_remove(example, "workload");
		example_remove(example, "protocol.rounds");
		if (layout->has_audience) {
			example_remove(example, "rewards"); /* those of one replica decide how many claims are sent */
		}
		layout->has_one_round = layout->has_audience && draft_find(&example->draft, "protocol", "deadline") == NULL;
		draft_put_all(&example->draft,
			"workload.kind=fltrain; workload.model=linear; workload.label=y; workload.shards_by=site; workload.minibatch=0; "
			"workload.optimiser=sgd; workload.quorum=n; workload.rounds=%zu",
			layout->has_one_round ? 1 : n_turns);
	} else {
		repeat_items(example, n_turns);
	}
	return has_leader;
}

/* Does each turn of the honest validators go to the same audience under these numbers? */
static bool keeps_turns(const struct example *example, const struct layout *layout, const size_t *numbers)
{
	size_t honest[SOURCES_MAX], n = 0;
	for (size_t i = 0; i < example->n_sources; i++) {
		if (!example->sources[i].lies) {
			honest[n++] = i;
		}
	}
	bool keeps = true;
	for (size_t i = 0; i < n; i++) {
		size_t turn = 0;
		for (size_t k = 0; k < n; k++) {
			turn += numbers[honest[k]] < numbers[honest[i]];
		}
		keeps &= layout->hears[honest[i]] == layout->hears[honest[turn]];
	}
	return keeps;
}

/* The KPIs stay the same if validators get other numbers, together with their data, stakes, links, audiences and lies. A
 * leader keeps its number. All reports count, and each honest validator gets every item once, or trains on all its rows.
 * A single round has only one client, which stays in its audience. No part draws, remembers items or meets a tie.
 * A note that names a replica excuses only the KPIs that declare to describe one. */
enum ruling law_of_numbers(struct attempt *attempt)
{
	struct example *example = &attempt->example;
	struct layout layout = {0};
	const bool has_leader = draw_numbered(attempt, &layout);
	size_t numbers[SOURCES_MAX] = {0, 1, 2, 3, 4, 5, 6, 7, 8};
	put_layout(example, &layout, numbers, attempt->before.side);
	if (count_honest(example) == 0) {
		return discard(attempt, "all validators lie");
	}
	if (!checks_before(attempt)) {
		return LAW_IRRELEVANT;
	}
	if (declares(attempt, "depends on chance") || depends_on_order(attempt) ||
		(!example_has_votes(example) && declares(attempt, "breaks ties by value"))) {
		return discard(attempt, "a part depends on chance, or may meet ties");
	}
	if (declares(attempt, "remembers items") || scorer_remembers(attempt)) {
		return discard(attempt, "a part remembers items, so that repeated items differ");
	}
	if (declares(attempt, "forms groups")) {
		return discard(attempt, "the numbers of the validators decide their groups");
	}
	struct source old[SOURCES_MAX];
	memcpy(old, example->sources, sizeof(old));
	do {
		dice_shuffle(&attempt->dice, numbers, example->n_sources);
	} while ((has_leader && numbers[0] != 0) || (layout.has_one_round && !keeps_turns(example, &layout, numbers)));
	for (size_t i = 0; i < example->n_sources; i++) {
		example->sources[numbers[i]] = old[i];
	}
	put_layout(example, &layout, numbers, attempt->after.side);
	const enum ruling ran = run_both(attempt, false);
	if (ran != LAW_HOLDS) {
		return ran;
	}
	if (has_ties(attempt)) {
		return discard(attempt, "a vote ends in a tie");
	}
	return kpis_agree(attempt);
}

/* --- An exchange against a server --- */

static bool warns_of_rule(const struct outcome *outcome)
{
	char *said = NULL;
	scenario_close(check_text(outcome->side->text, &said));
	const bool warns = strstr(said, "`: under `exchange`") != NULL;
	free(said);
	return warns;
}

/* Without liars, faults and gaps, `exchange` on the full graph makes the decisions of a server that waits for all, and with
 * plain gradient descent reaches its loss. Otherwise `check` has a note about the rule, which follows from its facts. */
enum ruling law_of_servers(struct attempt *attempt)
{
	struct example *example = &attempt->example;
	struct draft *draft = &example->draft;
	const bool trains = dice_chance(&attempt->dice, 0.4);
	example_draw(example, &attempt->dice, trains ? FORM_VECTORS : FORM_NUMBERS | FORM_VECTORS, 0);
	wait_for_all(example);
	put_exchange(attempt);
	if (trains) {
		example->form = FORM_BUILT_IN;
		example_remove(example, "workload");
		draft_put_all(draft,
			"workload.kind=fltrain; workload.data=features.csv; workload.label=label; workload.rounds=3; "
			"workload.optimiser=sgd; workload.quorum=n");
	}
	draft_put(draft, "protocol", "exchange");
	if (!checks_before(attempt)) {
		return LAW_IRRELEVANT;
	}
	if (warns_of_rule(&attempt->before)) {
		return discard(attempt, "`check` says that the rule differs under `exchange`");
	}
	if (trains && depends_on_order(attempt)) {
		return discard(attempt, "the rounding of gradients may decide a tie");
	}
	draft_put(draft, "protocol", "central");
	const enum ruling ran = run_both(attempt, true);
	if (ran != LAW_HOLDS) {
		return ran;
	}
	if (kpi(&attempt->before, "rounds_unmixed") > 0 && kpi(&attempt->after, "undecided") > 0) {
		return discard(attempt, "the rule declines to decide under both");
	}
	if (!trains) {
		return holds_if(
			same_decisions(&attempt->before, &attempt->after, (struct likeness){.rounding = 1e-6}, attempt->why));
	}
	const double mixed = kpi(&attempt->before, "loss"), served = kpi(&attempt->after, "loss");
	snprintf(attempt->why, DIFFERENCE_BYTES, "`loss` is %.12g, then %.12g", mixed, served);
	return holds_if(fabs(mixed - served) <= 1e-5 * served); /* a server gets gradients in single precision */
}

/* --- A validator that is cut off --- */

static enum ruling others_agree(struct attempt *attempt, size_t cut_off)
{
	const struct outcome *before = &attempt->before, *after = &attempt->after;
	const bool has_all = outcome_n_rows(before, "outputs") > 0;
	const char *table = has_all ? "outputs" : "decisions", *decider = has_all ? "node" : "client";
	const size_t n = outcome_n_rows(before, table);
	size_t n_decided = 0;
	if (outcome_n_rows(after, table) != n) {
		snprintf(attempt->why, DIFFERENCE_BYTES, "the number of items differs");
		return LAW_BROKEN;
	}
	for (size_t row = 0; row < n; row++) {
		const double first = outcome_cell(before, table, row, "value");
		const double second = outcome_cell(after, table, row, "value");
		if (outcome_cell(before, table, row, decider) == (double)cut_off || (isnan(first) && isnan(second))) {
			continue;
		}
		if (first != second) {
			snprintf(attempt->why, DIFFERENCE_BYTES, "decision %zu is %.12g, then %.12g", row, first, second);
			return LAW_BROKEN;
		}
		n_decided++;
	}
	return n_decided > 0 ? LAW_HOLDS : discard(attempt, "no other validator decides an item");
}

/* Without liars, the values of a validator that is cut off for the whole run change no decision of another one, under any
 * protocol and with any further fault. `max_error` is set, since its default is derived from the whole table. Vectors
 * have no gaps, since the table's reader fills these from all other sources. */
enum ruling law_of_isolation(struct attempt *attempt)
{
	struct example *example = &attempt->example;
	struct dice *dice = &attempt->dice;
	struct draft *draft = &example->draft;
	char path[DRAFT_PATH];
	const bool has_vectors = dice_chance(dice, 0.25);
	example_draw(
		example, dice, has_vectors ? FORM_VECTORS : FORM_NUMBERS, WITH_NETWORKS | (has_vectors ? 0 : WITH_GAPS));
	example->has_times = false;
	draft_remove(draft, "workload.publish");
	draft_remove(draft, "workload.quorum");
	if (dice_chance(dice, 0.4) && put_exchange(attempt)) {
		put_graph(attempt);
	}
	const size_t cut_off = dice_below(dice, example->n_sources);
	const bool has_fault = dice_chance(dice, 0.8);
	if (has_fault) {
		example_put(example, dice, example_draw_part(example, dice, "faults", NULL), path);
	}
	draft_put(draft, has_fault ? "faults.1" : "faults.0", "{kind: isolate, nodes: [%zu]}", cut_off);
	draft_put_all(draft, "workload.max_error=0.5; stop.time=3 s; record=[decisions, outputs]");
	if (!checks_before(attempt)) {
		return LAW_IRRELEVANT;
	}
	for (size_t row = 0; row < example->n_rows; row++) {
		example->sources[cut_off].reports[row] += dice_between(dice, -5, 50);
	}
	const enum ruling ran = run_both(attempt, false);
	return ran != LAW_HOLDS ? ran : others_agree(attempt, cut_off);
}
