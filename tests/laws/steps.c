#include "steps.h"

#include "attacks/attack.h"
#include "workloads/rule_context.h"

#include <math.h>

enum ruling holds_if(bool holds)
{
	return holds ? LAW_HOLDS : LAW_BROKEN;
}

enum ruling discard(struct attempt *attempt, const char *reason)
{
	attempt->discarded = reason;
	return LAW_IRRELEVANT;
}

bool checks_before(struct attempt *attempt)
{
	if (!outcome_check(&attempt->before, &attempt->example)) {
		discard(attempt, "`check` refuses the example");
		return false;
	}
	return true;
}

bool runs_before(struct attempt *attempt)
{
	if (outcome_n_rows(&attempt->before, "runs") == 0 && !outcome_run(&attempt->before)) {
		discard(attempt, "the run reaches a limit, or has no result");
		return false;
	}
	return true;
}

bool declares(const struct attempt *attempt, const char *phrase)
{
	return outcome_declares(&attempt->before, phrase);
}

enum ruling run_both(struct attempt *attempt, bool adds_part)
{
	if (!outcome_check(&attempt->after, &attempt->example)) {
		snprintf(attempt->why, DIFFERENCE_BYTES, "`check` refuses only the second scenario");
		return adds_part ? discard(attempt, "`check` refuses the changed example") : LAW_BROKEN;
	}
	if (!runs_before(attempt)) {
		return LAW_IRRELEVANT;
	}
	if (!outcome_run(&attempt->after)) {
		snprintf(attempt->why, DIFFERENCE_BYTES, "only the first run has a result");
		return adds_part && attempt->after.summary.verdict == VERDICT_LIMIT ? LAW_IRRELEVANT : LAW_BROKEN;
	}
	return LAW_HOLDS;
}

enum ruling all_is_same(struct attempt *attempt, bool adds_part, struct likeness like)
{
	const enum ruling ran = run_both(attempt, adds_part);
	return ran != LAW_HOLDS ? ran : holds_if(same_results(&attempt->before, &attempt->after, like, attempt->why));
}

enum ruling unless_by_rounding(struct attempt *attempt, enum ruling ruling)
{
	static struct side side;
	if (ruling != LAW_BROKEN || attempt->after.file == NULL) {
		return ruling;
	}
	side = *attempt->after.side;
	const double unit = attempt->example.unit;
	for (int i = 1; i <= 64 && ruling == LAW_BROKEN; i++) {
		struct outcome nudged = {.side = &side};
		char why[DIFFERENCE_BYTES];
		attempt->example.unit = unit * (1 + i * 1e-14);
		if (outcome_check(&nudged, &attempt->example) && outcome_run(&nudged) &&
			!same_decisions(&attempt->after, &nudged, (struct likeness){.rounding = 1e-6 * fmin(unit, 1)}, why)) {
			ruling = discard(attempt, "the last digits of the table change a decision");
		}
		outcome_close(&nudged);
	}
	return ruling;
}

bool depends_on_order(const struct attempt *attempt)
{
	return declares(attempt, "depends on the order of reports") ||
		(example_has_classes(&attempt->example) && declares(attempt, "breaks ties by sender"));
}

bool scorer_remembers(const struct attempt *attempt)
{
	return scorer_state_size(&attempt->before.scenario->scorer, SOURCES_MAX) > 0;
}

double kpi(const struct outcome *outcome, const char *name)
{
	return outcome_cell(outcome, "runs", 0, name);
}

bool has_ties(const struct attempt *attempt)
{
	return kpi(&attempt->before, "ties") > 0 || kpi(&attempt->after, "ties") > 0 ||
		notes_say(&attempt->before, "had the largest probability") ||
		notes_say(&attempt->after, "had the largest probability");
}

bool counts_all_in_order(const struct outcome *outcome)
{
	double previous = -INFINITY, previous_s = 0;
	for (size_t row = 0; row < outcome_n_rows(outcome, "decisions"); row++) {
		const double instance = outcome_cell(outcome, "decisions", row, "instance");
		const double decided_s = outcome_cell(outcome, "decisions", row, "decided_s");
		if (outcome_cell(outcome, "decisions", row, "late") > 0 || (instance <= previous && instance >= 0) ||
			decided_s < previous_s) {
			return false;
		}
		previous = instance;
		previous_s = decided_s;
	}
	return outcome->summary.verdict == VERDICT_COMPLETED;
}

void wait_for_all(struct example *example)
{
	example->has_times = false;
	draft_remove(&example->draft, "workload.publish");
	draft_put_all(&example->draft, "workload.quorum=n; workload.arrivals={kind: regular, rate: 4 /s}");
}

void put_attack_on_reports(struct attempt *attempt)
{
	const struct part *part = NULL;
	do {
		part = example_draw_part(&attempt->example, &attempt->dice, "attacks", NULL);
	} while (attack_on_nodes((const void *)part->plugin));
	example_put_attack(&attempt->example, &attempt->dice, part);
}

void put_aggregator(struct attempt *attempt, const char *fact)
{
	char path[DRAFT_PATH];
	example_put(&attempt->example, &attempt->dice,
		example_draw_part(&attempt->example, &attempt->dice, "aggregators", fact), path);
}

bool put_exchange(struct attempt *attempt)
{
	static const char *const removed[] = {
		"protocol", "scorer", "monitor", "rewards", "audit", "workload.reports", "workload.publish"};
	struct example *example = &attempt->example;
	for (size_t i = 0; i < sizeof(removed) / sizeof(removed[0]); i++) {
		example_remove(example, removed[i]);
	}
	const bool mixes = dice_chance(&attempt->dice, 0.7);
	draft_put_all(&example->draft, "protocol.kind=%s; protocol.rounds=%zu; protocol.deadline=200 ms",
		mixes ? "exchange" : "approximate", 1 + dice_below(&attempt->dice, 3));
	return mixes;
}

/* Each validator hears the next one and some others. Its weights add up to 1. */
static void write_matrix(struct dice *dice, size_t n, const char *path)
{
	FILE *out = fopen(path, "w");
	assert(out != NULL);
	for (size_t i = 0; i < n; i++) {
		double weights[SOURCES_MAX], sum = 0;
		for (size_t k = 0; k < n; k++) {
			const bool hears = k == i || k == (i + 1) % n || dice_chance(dice, 0.6);
			weights[k] = hears ? dice_between(dice, 1, 3) : 0;
			sum += weights[k];
		}
		for (size_t k = 0; k < n; k++) {
			fprintf(out, "%.17g%c", weights[k] / sum, k + 1 < n ? ',' : '\n');
		}
	}
	fclose(out);
}

void put_graph(struct attempt *attempt)
{
	struct draft *draft = &attempt->example.draft;
	const size_t n = attempt->example.n_sources, reach = n > 5 ? 2 : 1, lot = dice_below(&attempt->dice, 5);
	if (lot < 2) {
		draft_put(draft, "network.topology", "{kind: ring, reach: %zu}", reach);
	} else if (lot < 4) {
		draft_put(draft, "network.topology", "{kind: time-varying, degree: %zu, directed: %s}", 2 * reach,
			lot == 2 ? "on" : "off");
	} else {
		write_matrix(&attempt->dice, n, attempt->before.side->links_path);
		draft_put(draft, "network.topology", "{kind: matrix, file: %s}", attempt->before.side->links_path);
	}
}

bool notes_say(const struct outcome *outcome, const char *text)
{
	return strstr(outcome->summary.notes, text) != NULL;
}

bool graph_lets_liars_in(struct attempt *attempt)
{
	return draft_find(&attempt->example.draft, "network", "topology") != NULL &&
		(notes_say(&attempt->before, "more Byzantine peers") ||
			notes_say(&attempt->before, "The weights of the links"));
}
