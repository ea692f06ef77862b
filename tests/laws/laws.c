/* The comment above each law states it with its conditions. No law names a plugin as an exception: a plugin that rightly
 * breaks a law declares a fact (base/facts.h), such as "depends on units". */
#include "steps.h"

#include "attacks/attack.h"
#include "base/facts.h"
#include "scenarios/population.h"
#include "sim/exchange.h"
#include "workloads/rules.h"

#include <math.h>

/* Other names of classes and sources change no result, unless a plugin depends on the order of classes. This order
 * also breaks ties between probabilities, and between vectors of them. */
static enum ruling names(struct attempt *attempt)
{
	struct example *example = &attempt->example;
	example_draw(example, &attempt->dice, FORM_CLASSES | FORM_LEARNED_CLASSES | FORM_VECTORS, WITH_ALL);
	if (!checks_before(attempt) ||
		(example_has_classes(example) && declares(attempt, "depends on the order of classes"))) {
		return LAW_IRRELEVANT;
	}
	if (example->has_probabilities &&
		(declares(attempt, "breaks ties by value") || !runs_before(attempt) ||
			notes_say(&attempt->before, "had the largest probability"))) {
		return discard(attempt, "probabilities may be tied");
	}
	size_t classes[CLASSES], sources[SOURCES_MAX];
	dice_shuffle(&attempt->dice, classes, CLASSES);
	dice_shuffle(&attempt->dice, sources, example->n_sources);
	for (size_t i = 0; i < CLASSES; i++) {
		snprintf(example->class_names[i], NAME_MAX_BYTES, "%cox", (char)('p' + classes[i]));
	}
	for (size_t i = 0; i < example->n_sources; i++) {
		snprintf(example->sources[i].name, NAME_MAX_BYTES, "%cin", (char)('p' + sources[i]));
	}
	return all_is_same(attempt, false, (struct likeness){.classes = example_has_classes(example) ? classes : NULL});
}

/* The decisions stay the same if sources change places with their stakes and their lies. All reports count, no vote ends
 * in a tie, and no plugin depends on chance or on the order of reports or classes. */
static enum ruling places(struct attempt *attempt)
{
	struct example *example = &attempt->example;
	example_draw(example, &attempt->dice, FORM_SOURCES, WITH_GAPS | WITH_AUDITS);
	wait_for_all(example);
	if (dice_chance(&attempt->dice, 0.5)) {
		put_attack_on_reports(attempt);
	}
	if (!checks_before(attempt) || declares(attempt, "depends on chance") || depends_on_order(attempt) ||
		declares(attempt, "forms groups") ||
		(example_has_classes(example) && declares(attempt, "depends on the order of classes"))) {
		return LAW_IRRELEVANT;
	}
	size_t order[SOURCES_MAX];
	struct source old[SOURCES_MAX];
	memcpy(old, example->sources, sizeof(old));
	dice_shuffle(&attempt->dice, order, example->n_sources);
	for (size_t i = 0; i < example->n_sources; i++) {
		example->sources[i] = old[order[i]];
	}
	const enum ruling ran = run_both(attempt, false);
	if (ran != LAW_HOLDS) {
		return ran;
	}
	if (has_ties(attempt) || !counts_all_in_order(&attempt->before) || !counts_all_in_order(&attempt->after)) {
		return LAW_IRRELEVANT;
	}
	const struct likeness like = {.rounding = 1e-6};
	return unless_by_rounding(attempt, holds_if(same_decisions(&attempt->before, &attempt->after, like, attempt->why)));
}

/* No result changes if all stakes are doubled, or multiplied by another power of 2. Without the key, each stake is 1.
 * `check` may refuse stakes beside a population, whose clients have none. */
static enum ruling stakes(struct attempt *attempt)
{
	struct example *example = &attempt->example;
	example_draw(example, &attempt->dice, FORM_ANY, WITH_ALL);
	if (dice_chance(&attempt->dice, 0.6)) {
		put_aggregator(attempt, "weighs by stake");
	}
	if (!checks_before(attempt)) {
		return LAW_IRRELEVANT;
	}
	const int exponent = dice_chance(&attempt->dice, 0.5) ? 1 : (int)dice_below(&attempt->dice, 81) - 20;
	for (size_t i = 0; i < example->n_sources; i++) {
		example->sources[i].stake = ldexp(example->has_stakes ? example->sources[i].stake : 1, exponent);
	}
	example->has_stakes = true;
	return all_is_same(attempt, workload_population(&attempt->before.scenario->workload) > 0, EXACTLY);
}

/* If the table and the settings in its unit are given in another unit, all results are the same in that unit, unless a
 * plugin depends on units. The factor is a power of 2 from about 1e-6 to 1e6, so that rounding turns no comparison.
 * `max_error` is set, since its default is rounded to decimal digits. */
static enum ruling units(struct attempt *attempt)
{
	struct example *example = &attempt->example;
	example_draw(example, &attempt->dice, FORM_NUMBERS | FORM_VECTORS | FORM_LEARNED_NUMBERS, WITH_ALL);
	example_put_scaled(example, "workload.max_error", 0.7);
	if (!checks_before(attempt) || declares(attempt, "depends on units")) {
		return LAW_IRRELEVANT;
	}
	example->unit = ldexp(dice_chance(&attempt->dice, 0.5) ? 0x1p-20 : 2, (int)dice_below(&attempt->dice, 20));
	const struct likeness like = {.unit = example->unit, .rounding = 1e-6};
	return unless_by_rounding(attempt, all_is_same(attempt, false, like));
}

/* `speed` changes neither decisions nor errors if no item takes time. No fault or attack has a time of its own. All
 * reports count, and no plugin depends on their order, since the order of reports within an instant varies with the instant. */
static enum ruling speed(struct attempt *attempt)
{
	static const char *const speeds[] = {"0.5", "2", "10", "100"};
	struct example *example = &attempt->example;
	example_draw(example, &attempt->dice, FORM_NUMBERS | FORM_CLASSES, WITH_GAPS | WITH_AUDITS);
	example->has_times = true;
	draft_put_all(&example->draft, "network.latency=0 s; workload.quorum=n");
	if (dice_chance(&attempt->dice, 0.5)) {
		put_attack_on_reports(attempt);
	}
	if (dice_chance(&attempt->dice, 0.3)) {
		put_aggregator(attempt, "depends on time");
	}
	if (!checks_before(attempt) || depends_on_order(attempt)) {
		return LAW_IRRELEVANT;
	}
	draft_put(&example->draft, "workload.speed", "%s", speeds[dice_below(&attempt->dice, 4)]);
	const enum ruling ran = run_both(attempt, false);
	if (ran != LAW_HOLDS) {
		return ran;
	}
	if (!(kpi(&attempt->before, "latency_max_s") < 1e-7) || !counts_all_in_order(&attempt->before)) {
		return LAW_IRRELEVANT;
	}
	const struct likeness like = {.rounding = 1e-3}; /* times are rounded to 1 ns, which changes `live_error` */
	return holds_if(same_decisions(&attempt->before, &attempt->after, EXACTLY, attempt->why) &&
		same_errors(&attempt->before, &attempt->after, like, attempt->why));
}

/* Another protocol gives the same decisions if all reports count, and items close in their order. There are no faults,
 * attacks, audits or ties, and no plugin depends on time or on the order of reports. */
static enum ruling protocols(struct attempt *attempt)
{
	struct example *example = &attempt->example;
	char path[DRAFT_PATH];
	example_draw(example, &attempt->dice, FORM_TABLES, WITH_GAPS);
	wait_for_all(example);
	draft_put_all(&example->draft, "protocol.kind=central; workload.deadline=off; workload.reports=open; stop.items=3");
	if (!checks_before(attempt) || declares(attempt, "depends on time") || depends_on_order(attempt)) {
		return LAW_IRRELEVANT;
	}
	example_put(example, &attempt->dice, example_draw_part(&attempt->example, &attempt->dice, "protocols", NULL), path);
	if (dice_chance(&attempt->dice, 0.5)) { /* reports then arrive in another order */
		draft_put(&example->draft, "network.latency", "{kind: uniform, min: 5 ms, max: 20 ms}");
	}
	const enum ruling ran = run_both(attempt, true);
	if (ran != LAW_HOLDS) {
		return ran;
	}
	if (has_ties(attempt) || !counts_all_in_order(&attempt->before) || !counts_all_in_order(&attempt->after)) {
		return LAW_IRRELEVANT;
	}
	return holds_if(
		same_decisions(&attempt->before, &attempt->after, (struct likeness){.rounding = 1e-6}, attempt->why));
}

/* A further attack without attackers changes no result, unless it marks items. */
static enum ruling no_attackers(struct attempt *attempt)
{
	struct example *example = &attempt->example;
	char path[DRAFT_PATH], key[DRAFT_PATH];
	example_draw(example, &attempt->dice, FORM_ANY, WITH_ALL);
	if (!checks_before(attempt)) {
		return LAW_IRRELEVANT;
	}
	const struct part *attack = example_draw_part(&attempt->example, &attempt->dice, "attacks", NULL);
	const struct draft_entry *present = draft_find(&example->draft, "attacks.0", "kind");
	if (present != NULL && strcmp(present->value, attack->plugin->name) == 0) {
		return LAW_IRRELEVANT; /* the new attack would replace it */
	}
	example_put(example, &attempt->dice, attack, path);
	path_join(key, path, "count");
	draft_put(&example->draft, key, "0");
	const enum ruling ruling = all_is_same(attempt, true, EXACTLY);
	const bool is_excused = ruling == LAW_BROKEN && attempt->after.file != NULL &&
		outcome_declares(&attempt->after, "marks items");
	return is_excused ? LAW_IRRELEVANT : ruling;
}

/* Does the second scenario keep its attackers from more validators than the first? Both have the same attacks. */
static bool draws_differ(const struct scenario *one, const struct scenario *other)
{
	bool differ = false;
	for (size_t i = 0; i < one->attacks.n; i++) {
		const struct attack_common *before = one->attacks.values[i].settings,
								   *after = other->attacks.values[i].settings;
		differ |= before->drawn_last.n != after->drawn_last.n;
	}
	return differ;
}

/* A further fault whose `from` lies after `stop.time` changes no result, unless it changes the draw of the attackers. */
static enum ruling late_faults(struct attempt *attempt)
{
	struct example *example = &attempt->example;
	char path[DRAFT_PATH], key[DRAFT_PATH];
	example_draw(example, &attempt->dice, FORM_ANY, WITH_ALL);
	draft_put(&example->draft, "stop.time", "%d s", dice_chance(&attempt->dice, 0.5) ? 1 : 30);
	const struct part *fault = example_draw_part(&attempt->example, &attempt->dice, "faults", NULL);
	const struct draft_entry *present = draft_find(&example->draft, "faults.0", "kind");
	if ((present != NULL && strcmp(present->value, fault->plugin->name) == 0) || !checks_before(attempt)) {
		return LAW_IRRELEVANT;
	}
	example_put(example, &attempt->dice, fault, path);
	path_join(key, path, "from");
	draft_put(&example->draft, key, "1000 s");
	path_join(key, path, "until");
	draft_put(&example->draft, key, "1001 s");
	const enum ruling ruling = all_is_same(attempt, true, EXACTLY);
	const bool has_run = ruling == LAW_BROKEN && attempt->after.file != NULL;
	return has_run && draws_differ(attempt->before.scenario, attempt->after.scenario) ? LAW_IRRELEVANT : ruling;
}

/* The reports of one item that count. */
struct tally {
	size_t n, n_liars;
	double weight, weight_of_liars;
	double honest_low, honest_high;
};

static struct tally tally_item(const struct attempt *attempt, double item)
{
	const struct outcome *run = &attempt->before;
	struct tally tally = {.honest_low = INFINITY, .honest_high = -INFINITY};
	for (size_t row = 0; row < outcome_n_rows(run, "predictions"); row++) {
		if (outcome_cell(run, "predictions", row, "item") != item ||
			outcome_cell(run, "predictions", row, "late") != 0 ||
			outcome_cell(run, "predictions", row, "accepted") != 1) {
			continue;
		}
		const size_t node = (size_t)outcome_cell(run, "predictions", row, "node");
		assert(node < attempt->example.n_sources);
		const struct source *source = &attempt->example.sources[node];
		const double weight = (attempt->example.has_stakes ? source->stake : 1) *
			outcome_cell(run, "predictions", row, "score");
		tally.n++;
		tally.weight += weight;
		if (source->lies) {
			tally.n_liars++;
			tally.weight_of_liars += weight;
		} else {
			const double sent = outcome_cell(run, "predictions", row, "sent");
			tally.honest_low = fmin(tally.honest_low, sent);
			tally.honest_high = fmax(tally.honest_high, sent);
		}
	}
	/* In an exchange, a liar without a report of its own still sends values in the later rounds. */
	size_t n_liars = 0;
	for (size_t i = 0; i < attempt->example.n_sources; i++) {
		n_liars += attempt->example.sources[i].lies;
	}
	if (n_liars > tally.n_liars && declares(attempt, "offers an exchange")) {
		tally.n += n_liars - tally.n_liars;
		tally.n_liars = n_liars;
	}
	return tally;
}

/* Approximate agreement has a rule of its own instead of the aggregator. */
static bool is_approximate(const struct attempt *attempt)
{
	const struct exchange_settings *settings = attempt->before.scenario->protocol.settings;
	return declares(attempt, "offers an exchange") && settings->is_dolev;
}

/* The table `predictions` shows only the reports that an item's client has counted. In an exchange, all get the same. */
static bool has_several_logs(const struct attempt *attempt)
{
	return kpi(&attempt->before, "divergence") > 0 && !declares(attempt, "offers an exchange");
}

static bool is_below_bound(const struct attempt *attempt, const struct tally *tally, double n_rejected)
{
	const struct plugin_value *rule = &attempt->before.scenario->aggregator;
	const int64_t n_cut = ((const struct aggregator_common *)rule->settings)->n_faulty - (int64_t)n_rejected;
	if (is_approximate(attempt)) {
		return (int64_t)tally->n_liars <= attempt->before.scenario->n_faulty;
	}
	if (plugin_declares(rule, "weighs by stake")) {
		return tally->weight_of_liars < 0.499999 * tally->weight;
	}
	if (((const struct aggregator *)(const void *)rule->plugin)->uses_faulty) {
		return (int64_t)tally->n_liars <= n_cut && (int64_t)tally->n > 2 * n_cut;
	}
	return 2 * tally->n_liars < tally->n;
}

/* Checks the decided items that a liar has reported: all, or those below the bound. */
static enum ruling stays_in_range(struct attempt *attempt, bool only_below_bound)
{
	const struct outcome *run = &attempt->before;
	enum ruling ruling = LAW_IRRELEVANT;
	only_below_bound |= is_approximate(attempt); /* it knows no stakes */
	for (size_t row = 0; row < outcome_n_rows(run, "decisions"); row++) {
		const double value = outcome_cell(run, "decisions", row, "value");
		const struct tally tally = tally_item(attempt, outcome_cell(run, "decisions", row, "item"));
		const double n_rejected = outcome_cell(run, "decisions", row, "rejected");
		if (isnan(value) || tally.n_liars == 0 || (only_below_bound && !is_below_bound(attempt, &tally, n_rejected))) {
			continue;
		}
		if (!(value >= tally.honest_low - 1e-9 && value <= tally.honest_high + 1e-9)) {
			if (notes_say(run, "Honest values were lost or late")) {
				return discard(attempt, "a note says that honest values missed the deadline of an exchange");
			}
			snprintf(attempt->why, DIFFERENCE_BYTES, "decision %zu is %.12g, but honest reports are %.12g to %.12g",
				row, value, tally.honest_low, tally.honest_high);
			return LAW_BROKEN;
		}
		ruling = LAW_HOLDS;
	}
	return ruling;
}

/* A rule that declares it stays within the range of the honest reports that count. The liars among these reports must be
 * below its bound: half of the weight, half of the reports, or `faulty` less the reports that a scorer rejects. The
 * protocol has no faults, and one log or an exchange. The bound of approximate agreement is its f. On a sparse graph,
 * the same holds unless a note names a neighbourhood beyond the bound. */
static enum ruling honest_range(struct attempt *attempt)
{
	static const char fact[] = "stays within the honest range";
	struct example *example = &attempt->example;
	example_draw(example, &attempt->dice, FORM_NUMBERS | FORM_LEARNED_NUMBERS, WITH_GAPS | WITH_NETWORKS | WITH_AUDITS);
	const bool has_graph = dice_chance(&attempt->dice, 0.4) && put_exchange(attempt) &&
		dice_chance(&attempt->dice, 0.6);
	if (has_graph) {
		put_graph(attempt);
	}
	put_aggregator(attempt, fact);
	draft_put(
		&example->draft, "aggregator.faulty", "%zu", 1 + dice_below(&attempt->dice, (example->n_sources - 1) / 2));
	put_attack_on_reports(attempt);
	if (!checks_before(attempt) || !declares(attempt, fact) || !outcome_run(&attempt->before) ||
		has_several_logs(attempt)) {
		return LAW_IRRELEVANT;
	}
	if (graph_lets_liars_in(attempt) || (has_graph && notes_say(&attempt->before, "received too few honest values"))) {
		return discard(attempt, "a note names a neighbourhood beyond the bound");
	}
	return stays_in_range(attempt, true);
}

/* Liars with less than a third of the stake never move such a rule that weighs by stake, wherever they sit. The quorum is
 * the default, and there is no scorer, gap or deadline. */
static enum ruling third_of_stake(struct attempt *attempt)
{
	static const char fact[] = "weighs by stake";
	struct example *example = &attempt->example;
	example_draw(example, &attempt->dice, FORM_NUMBERS, WITH_NETWORKS);
	if (dice_chance(&attempt->dice, 0.25)) {
		put_exchange(attempt);
	}
	put_aggregator(attempt, fact);
	example_remove(example, "scorer");
	draft_put_all(&example->draft, "workload.quorum=auto; workload.deadline=off; workload.reports=open");
	put_attack_on_reports(attempt);
	double honest = 0, lying = 0;
	for (size_t i = 0; i < example->n_sources; i++) {
		*(example->sources[i].lies ? &lying : &honest) += example->sources[i].stake;
	}
	const double share = dice_between(&attempt->dice, 0.25, 0.333);
	for (size_t i = 0; i < example->n_sources; i++) {
		example->sources[i].stake *= example->sources[i].lies ? share / lying : (1 - share) / honest;
	}
	example->has_stakes = true;
	if (honest == 0 || !checks_before(attempt) || !declares(attempt, "stays within the honest range") ||
		!outcome_run(&attempt->before) || has_several_logs(attempt)) {
		return LAW_IRRELEVANT;
	}
	return stays_in_range(attempt, false);
}

/* Validators do not know the truth: without audits and attacks, another column of truths changes no decision, unless a plugin
 * declares that it knows the truth. `max_error` is set, since its default is derived from the truths. */
static enum ruling hidden_truth(struct attempt *attempt)
{
	struct example *example = &attempt->example;
	example_draw(example, &attempt->dice, FORM_TABLES, WITH_GAPS | WITH_FAULTS | WITH_NETWORKS);
	draft_put(&example->draft, "workload.max_error", "0.5");
	if (!checks_before(attempt) || declares(attempt, "knows the truth")) {
		return LAW_IRRELEVANT;
	}
	/* Models learn from the truths of all rows but the last few, and each class is the truth of a first row. */
	for (size_t row = example->n_rows - 3; row < example->n_rows; row++) {
		if (!example_has_classes(example)) {
			example->truths[row] += dice_between(&attempt->dice, -30, 30);
		} else if (row >= CLASSES) {
			example->truths[row] = (double)dice_below(&attempt->dice, CLASSES);
		}
	}
	const enum ruling ran = run_both(attempt, false);
	return ran != LAW_HOLDS ? ran : holds_if(same_decisions(&attempt->before, &attempt->after, EXACTLY, attempt->why));
}

/* A table with a row for each report gives the same results as one with a column for each source. */
static enum ruling long_tables(struct attempt *attempt)
{
	example_draw(&attempt->example, &attempt->dice, FORM_SOURCES, WITH_ALL);
	if (!checks_before(attempt)) {
		return LAW_IRRELEVANT;
	}
	attempt->example.is_long = true;
	return all_is_same(attempt, false, EXACTLY);
}

/* Watching changes nothing: the KPIs are the same without recorded tables. */
static enum ruling records(struct attempt *attempt)
{
	example_draw(&attempt->example, &attempt->dice, FORM_ANY, WITH_ALL);
	draft_record_all(&attempt->example.draft);
	if (dice_chance(&attempt->dice, 0.2)) {
		draft_put(&attempt->example.draft, "record", RECORD_CLASSES);
	}
	if (!checks_before(attempt)) {
		return LAW_IRRELEVANT;
	}
	draft_remove(&attempt->example.draft, "record");
	return all_is_same(attempt, false, EXACTLY);
}

/* A point of a sweep has the results that it has alone, if the other point needs no longer run or further retransmissions. */
static enum ruling sweeps(struct attempt *attempt)
{
	static const char *const keys[][3] = {{"network.loss", "0.01", "0.02"}, {"faulty", "0", "auto"},
		{"warmup", "1 s", "0 s"}, {"predictor.label_noise", "0.5", "0"}, {"aggregator.s", "3", "2"},
		{"workload.tolerance", "0.3", "0.2"}};
	const char *const *key = keys[dice_below(&attempt->dice, sizeof(keys) / sizeof(keys[0]))];
	struct example *example = &attempt->example;
	example_draw(example, &attempt->dice, FORM_ANY, WITH_ALL);
	draft_put(&example->draft, key[0], "%s", key[2]);
	if (!checks_before(attempt)) {
		return LAW_IRRELEVANT;
	}
	draft_put(&example->draft, "sweep", "{%s: [%s, %s]}", key[0], key[1], key[2]);
	return all_is_same(attempt, true, EXACTLY);
}

/* Other examples have a full topology, in which a default that follows the peers equals one that follows all validators. */
static void draw_exchange_on_ring(struct example *example, struct dice *dice)
{
	example_draw(example, dice, FORM_NUMBERS | FORM_VECTORS, 0);
	example_remove(example, "scorer");
	example_remove(example, "monitor");
	draft_put_all(&example->draft, "protocol.kind=exchange; network.topology.kind=ring");
	if (dice_chance(dice, 0.5)) { /* every rule then depends on `faulty` */
		draft_put(&example->draft, "aggregator.before", "nnm");
	}
}

/* The scenario that `check` prints, with all defaults filled in, gives the same results. */
static enum ruling printed(struct attempt *attempt)
{
	if (dice_chance(&attempt->dice, 0.3)) {
		draw_exchange_on_ring(&attempt->example, &attempt->dice);
	} else {
		example_draw(&attempt->example, &attempt->dice, FORM_ANY, WITH_ALL);
	}
	example_remove(&attempt->example, "aggregator.faulty"); /* examples state it, but this law is about defaults */
	if (!checks_before(attempt) || !outcome_run(&attempt->before)) {
		return LAW_IRRELEVANT;
	}
	FILE *out = fmemopen(attempt->after.side->text, sizeof(attempt->after.side->text), "w");
	assert(out != NULL);
	scenario_print(attempt->before.file, 0, out);
	fclose(out);
	snprintf(attempt->why, DIFFERENCE_BYTES, "the printed scenario is refused, or has no result");
	return holds_if(outcome_check_text(&attempt->after) && outcome_run(&attempt->after) &&
		same_results(&attempt->before, &attempt->after, EXACTLY, attempt->why));
}

const struct law laws[] = {
	{"names", names},
	{"places", places},
	{"stakes", stakes},
	{"units", units},
	{"speed", speed},
	{"protocols", protocols},
	{"no-attackers", no_attackers},
	{"late-faults", late_faults},
	{"honest-range", honest_range},
	{"third-of-stake", third_of_stake},
	{"hidden-truth", hidden_truth},
	{"long-tables", long_tables},
	{"records", records},
	{"sweeps", sweeps},
	{"printed", printed},
	{"defaults", law_of_defaults},
	{"vectors", law_of_vectors},
	{"scripts", law_of_scripts},
	{"item-order", law_of_item_order},
	{"money", law_of_money},
	{"no-false-note", law_of_no_false_note},
	{"causes", law_of_causes},
	{"numbers", law_of_numbers},
	{"servers", law_of_servers},
	{"isolation", law_of_isolation},
	{"successors", law_of_successors},
	{"idle-liars", law_of_idle_liars},
	{"shares", law_of_shares},
	{NULL, NULL},
};
