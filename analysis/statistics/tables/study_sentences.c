/* The result of a search or a sample in sentences, for a paper or a report. */
#include "study_sentences.h"

#include "statistics/influence.h"
#include "statistics/search_limits.h"

#include <stdlib.h>

#define KEY_WORDS_MAX 300

static void begin_part(const struct grouping *grouping, size_t part, FILE *out)
{
	const struct part_name name = grouping_part_name(grouping, part);
	fprintf(out, name.text[0] == '\0' ? "%sThe " : "With %s, the ", name.text);
}

static const char *value_words(const struct limits *limits, double value, char out[LABEL_MAX])
{
	char digits[32];
	snprintf(digits, sizeof(digits), "%.3g", value);
	number_words(out, strtod(digits, NULL), limits->factor->unit);
	return out;
}

/* Ends the line with the reasons why the next value failed. */
static void print_causes(const struct limit *limit, FILE *out)
{
	static const char *const causes[SEARCH_OUTCOMES] = {
		"", "the condition failed", "the queue grew", "the run did not complete", "the run left work unfinished"};
	size_t n_said = 0;
	for (size_t i = SEARCH_MISSES; i < SEARCH_OUTCOMES && limit->n_contradicting == 0; i++) {
		if (limit->ended_by[i] > 0) {
			fprintf(out, "%s %s", n_said++ == 0 ? " The search ended because" : ", and because", causes[i]);
		}
		if (limit->ended_by[i] > 0 && limit->ended_by[i] < limit->n) {
			fprintf(out, " in %zu of %zu replications", limit->ended_by[i], limit->n);
		}
	}
	fputs(n_said > 0 ? ".\n" : "\n", out);
}

void limit_sentences(const struct limits *limits, FILE *out)
{
	for (size_t part = 0; part < limits->grouping.n_parts; part++) {
		const struct limit *limit = &limits->of_part[part];
		char mean[LABEL_MAX], low[LABEL_MAX], high[LABEL_MAX], nodes[LABEL_MAX];
		begin_part(&limits->grouping, part, out);
		fprintf(out, "%s limit of `%s` for `%s`%s ", limits->search.largest ? "upper" : "lower", limits->search.key,
			limits->search.written, limits->watches_queue ? " and a stable queue" : "");
		if (limit->n_contradicting > 0) {
			fputs("is unclear, since the runs contradict each other.", out);
		} else if (limit->value.n == 0) {
			fprintf(out, "was outside the range from %s to %s in %zu of %zu replications.",
				value_words(limits, limit->least, low), value_words(limits, limit->most, high),
				limit->n_never + limit->n_always, limit->n);
		} else if (limit->lowest == limit->highest) {
			fprintf(out, "was %s%s in %zu replication%s.", value_words(limits, limit->value.mean, mean),
				limit_nodes_words(limit, limit->value.mean, nodes), limit->n, limit->n == 1 ? "" : "s");
		} else {
			fprintf(out, "was %s (mean of %zu replications, 95 %% CI %s to %s).",
				value_words(limits, limit->value.mean, mean), limit->n, value_words(limits, limit->value.low, low),
				value_words(limits, limit->value.high, high));
		}
		if (limit->n_contradicting == 0 && limit->value.n > 0 && limit->n_nodes > 0 && limit->lowest < limit->highest) {
			fprintf(out, " Single replications gave %.0f to %.0f of %.0f nodes.", limit->lowest * limit->n_nodes,
				limit->highest * limit->n_nodes, limit->n_nodes);
		}
		print_causes(limit, out);
	}
	const char *caveat = limits_quorum_caveat(limits);
	if (caveat[0] != '\0') {
		fprintf(out, "%s\n", caveat + 1);
	}
	if (limits->hidden_overload > 0) {
		fprintf(out, "The runs were short, so the load at a limit may be %s.\n", limits_excess_words(limits).text);
	}
	pivot_print_caveats(&limits->grouping.pivot, CAVEATS_OF_RUNS | CAVEATS_BRIEF | CAVEATS_OF_CHANCE, out);
}

/* Names the keys whose share survives the correction for all keys and parts, and then the others. */
static void ranking_sentences(
	const struct influence *influence, const struct ranking *ranking, const char *kpi, FILE *out)
{
	const double alpha = .05 / (double)(influence->n_keys * influence->grouping.n_parts);
	char found[FACTORS_MAX * KEY_WORDS_MAX] = "", others[FACTORS_MAX * KEY_WORDS_MAX] = "", key[KEY_WORDS_MAX];
	size_t n_found = 0;
	for (size_t i = 0; i < influence->n_keys; i++) {
		n_found += ranking->indices.of_input[i].p < alpha;
	}
	for (size_t i = 0, found_i = 0; i < influence->n_keys; i++) {
		const struct sobol_index *index = &ranking->indices.of_input[ranking->order[i]];
		snprintf(
			key, sizeof(key), "`%.200s`", influence->grouping.frame->factors[influence->keys[ranking->order[i]]].name);
		if (index->p < alpha) {
			text_append(key, sizeof(key), " (%.1f %%, 95 %% CI %.1f to %.1f)", 100 * index->total.mean,
				100 * index->total.low, 100 * index->total.high);
			list_append(found, sizeof(found), key, found_i++, n_found);
		} else {
			list_append(others, sizeof(others), key, i - found_i, influence->n_keys - n_found);
		}
	}
	fprintf(out, "variance of `%s` %s%s, by total Sobol indices from %zu points.", kpi,
		n_found > 0 ? "came from " : "could not be traced to any key", found, ranking->n_points);
	if (n_found > 0 && n_found < influence->n_keys) {
		fprintf(out, " After Bonferroni's correction, %s had no detectable effect.", others);
	}
	fputc('\n', out);
}

void influence_sentences(const struct influence *influence, const char *kpi, FILE *out)
{
	for (size_t part = 0; part < influence->grouping.n_parts; part++) {
		const struct ranking *ranking = &influence->of_part[part];
		begin_part(&influence->grouping, part, out);
		if (ranking->refused != NULL) {
			fprintf(out, "keys cannot be ranked: %s.\n", ranking->refused);
		} else {
			ranking_sentences(influence, ranking, kpi, out);
		}
	}
	char doubts[1000] = "";
	influence_doubts(influence, doubts, sizeof(doubts));
	if (doubts[0] != '\0') {
		fprintf(out, "%s\n", doubts + 1);
	}
	pivot_print_caveats(&influence->grouping.pivot, CAVEATS_OF_RUNS | CAVEATS_OF_VALUES | CAVEATS_OF_CHANCE, out);
}
