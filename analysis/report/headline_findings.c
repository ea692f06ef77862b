/* The answers of a report: for the KPIs that a reader looks at first, the two groups that differ most. */
#include "report_parts.h"

#include "base/memory.h"
#include "base/text.h"
#include "figures/factor_layout.h"
#include "statistics/table_parts.h"
#include "statistics/comparisons.h"
#include "statistics/study_sentences.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define OUTAGE_LATENCIES 5 /* an outage lasts for more mean latencies */
#define LEVELS_MAX 30      /* each is compared with each other */

/* In order of importance. Of a row, the first KPI counts that depends on a swept key. */
static const char *const kpis[][4] = {
	{"revenue_share", "honest_stale_rate", "stale_rate"},
	{"anomalies", "undelivered", "wrong_accepted"},
	{"corruption_rate", "accuracy", "mae", "loss"},
	{"divergence"},
	{"profit_of_attackers", "reward_of_attackers"},
	{"outage_max_s"},
	{"latency_mean_s"},
	{"latency_p99_s"},
	{"messages_per_instance"},
	{"detection_items", "detection_s"},
};

/* The key to compare by: the first with an effect that is not a number, such as the protocol, or else the first. */
static int choose_key(const struct layout *layout)
{
	int first = -1;
	for (size_t f = 0; f < layout->frame->n_factors; f++) {
		const struct factor *factor = &layout->frame->factors[f];
		if (layout->unassigned[f] && factor->n_levels <= LEVELS_MAX) {
			if (!factor_is_number(factor)) {
				return (int)f;
			}
			first = first < 0 ? (int)f : first;
		}
	}
	return first;
}

/* "With no scorer and 30 % attackers, ": the settings that matter beside the compared key. False: there are none. */
static bool print_setting(FILE *out, const struct layout *layout, const struct grouping *grouping, size_t part)
{
	size_t n = 0, i = 0;
	char list[512] = "", word[LABEL_MAX], setting[2 * LABEL_MAX];
	double number;
	for (size_t f = 0; f < layout->frame->n_factors; f++) {
		n += layout->unassigned[f] && (grouping->key_bits >> f & 1) == 0;
	}
	for (size_t f = 0; f < layout->frame->n_factors; f++) {
		if (layout->unassigned[f] && (grouping->key_bits >> f & 1) == 0) {
			const struct factor *factor = &layout->frame->factors[f];
			size_t level = factor->of_row[grouping->part_row[part]];
			factor_level_label(word, factor, level);
			bool named = level_number(factor->levels[level], &number) || strstr(word, factor->bare) != NULL;
			snprintf(setting, sizeof(setting), "%s%s%s", named ? "" : factor->bare, named ? "" : " ", word);
			list_append(list, sizeof(list), setting, i++, n); /* "aggregator mean" */
		}
	}
	if (n > 0) {
		fputs("With ", out);
		html_words(out, list, strlen(list));
		fputs(", ", out);
	}
	return n > 0;
}

static void print_value(FILE *out, double value, const struct quantity *quantity)
{
	char digits[32];
	fputs("<strong>", out);
	if (quantity->share) {
		fprintf(out, "%s %%", digits_words(value * quantity->scale, digits));
	} else {
		print_difference(out, value, quantity);
	}
	fputs("</strong>", out);
}

/* ", 95 % interval 3 to 5" for a difference or a mean. */
static void print_interval_words(FILE *out, const struct interval *interval, double scale)
{
	char low[32], high[32];
	bool turned = interval->mean < 0; /* its size is printed */
	double from = turned ? -interval->high : interval->low, to = turned ? -interval->low : interval->high;
	digits_words(from * scale, low);
	digits_words(to * scale, high);
	for (int n = 4; n < 10 && strcmp(low, high) == 0; n++) {
		snprintf(low, sizeof(low), "%.*g", n, from * scale);
		snprintf(high, sizeof(high), "%.*g", n, to * scale);
	}
	fprintf(out, "95&nbsp;%% interval %s to %s", low, high);
}

/* "Mean latency was ", or "mean latency was " if settings stand before it. */
static void print_kpi_label(FILE *out, const char *label, bool begins)
{
	char name[LABEL_MAX];
	snprintf(name, sizeof(name), "%s", label);
	name[0] = begins ? (char)toupper((unsigned char)name[0]) : name[0];
	html_string(out, name);
	fputs(is_plural(label) ? " were " : " was ", out);
}

/* " with pbft", " with 7 validators", " with protocol none", " with 1 attacker, drift from 25 s". */
static void print_arm(FILE *out, const struct grouping *grouping, const struct group *group)
{
	const char *joint = " with ";
	char word[LABEL_MAX];
	for (size_t f = 0; f < grouping->frame->n_factors; f++) {
		const struct factor *factor = &grouping->frame->factors[f];
		if (grouping->key_bits >> f & 1) {
			factor_level_label(word, factor, factor->of_row[grouping->rows[group->first]]);
			fputs(joint, out);
			html_string(out, strcmp(word, "none") == 0 ? factor->bare : "");
			fputs(strcmp(word, "none") == 0 ? " " : "", out);
			html_words(out, word, strlen(word));
			joint = ", ";
		}
	}
}

/* A difference that contains 0 in its interval is none. Without an interval, only one value is known. */
static bool is_significant(const struct interval *difference)
{
	return difference->mean != 0 && !(difference->low <= 0 && difference->high >= 0);
}

/* "Mean latency was 127 ms with protocol none and 333 ms with pbft. Difference 206 ms, 95 % interval 205 to 207." */
static void print_finding(
	FILE *out, const struct layout *layout, const struct comparisons *all, const struct comparison *comparison)
{
	const struct kpi_data *data = all->data;
	const struct interval *difference = &comparison->difference;
	struct interval a = kpi_interval(data, comparison->a, .95, data->scratch[0]);
	struct interval b = kpi_interval(data, comparison->b, .95, data->scratch[0]);
	struct quantity quantity = frame_quantity(
		&data->frame, frame_column(&data->frame, data->kpi), fmax(fabs(a.mean), fabs(b.mean)));
	fputs("<li>", out);
	bool begins = !print_setting(out, layout, &data->grouping, comparison->a->part);
	print_kpi_label(out, quantity.name, begins);
	print_value(out, a.mean, &quantity);
	print_arm(out, &data->grouping, comparison->a);
	fputs(" and ", out);
	print_value(out, b.mean, &quantity);
	print_arm(out, &data->grouping, comparison->b);
	fputs(". <small>Difference <span>", out);
	print_difference(out, fabs(difference->mean), &quantity);
	fputs("</span>", out);
	if (comparison->a->repeated && comparison->b->repeated) {
		fputs("; all replications are identical", out);
	} else if (isnan(difference->low)) {
		fputs("; one replication, so the uncertainty is unknown", out);
	} else if (difference->high - difference->low <= 1e-6 * fabs(difference->mean)) {
		fputs(" in all replications", out);
	} else {
		fputs(", ", out);
		print_interval_words(out, difference, quantity.scale);
		fputs(is_significant(difference) ? "" : ": not significant", out);
	}
	fputs(".</small></li>", out);
}

/* Is the difference at least 1 % of the larger mean? */
static bool is_visible(const struct kpi_data *data, const struct comparison *comparison)
{
	double a = kpi_interval(data, comparison->a, .95, data->scratch[0]).mean;
	double b = kpi_interval(data, comparison->b, .95, data->scratch[0]).mean;
	return fabs(comparison->difference.mean) >= .01 * fmax(fabs(a), fabs(b));
}

/* Compares all groups of one KPI and prints the largest difference, if `significant` only one whose interval excludes 0.
 * Returns the compared key; NULL: there is no difference. */
static const char *print_kpi_finding(FILE *out, const struct frame *frame, const char *kpi, bool significant)
{
	double *values = memory_zeroed(3 * frame->n_rows, sizeof(*values));
	const double *set = values;
	const char *found = NULL;
	if (frame_values(frame, kpi, values)) {
		frame_leave_out_unsafe(frame, kpi, values);
		const struct column *column = frame_column(frame, kpi);
		const struct compare_request request = {.kpi = kpi, .n_paths = 1, .format = COMPARE_WORDS};
		struct kpi_data data = {.request = &request,
			.kpi = kpi,
			.frame = *frame,
			.values = values,
			.share = column->sort == SORT_SHARE,
			.scratch = {values + frame->n_rows, values + 2 * frame->n_rows}};
		struct layout layout;
		layout_init(&layout, frame, &set, 1, 0);
		int by = choose_key(&layout);
		if (by >= 0) {
			struct comparisons all;
			grouping_init(&data.grouping, &data.frame, (size_t)by, values, true);
			comparisons_init(&all, &data, SIZE_MAX, true);
			const struct comparison *largest = NULL;
			for (size_t i = 0; i < all.n; i++) {
				double size = fabs(all.list[i].difference.mean);
				if (size > 0 && (!significant || is_significant(&all.list[i].difference)) &&
					(largest == NULL || size > fabs(largest->difference.mean))) {
					largest = &all.list[i];
				}
			}
			if (largest != NULL && (!significant || is_visible(&data, largest))) {
				print_finding(out, &layout, &all, largest);
				found = frame->factors[by].key;
			}
			comparisons_finish(&all);
			grouping_finish(&data.grouping);
		}
		layout_free(&layout);
	}
	free(values);
	return found;
}

/* Prints the mean over all runs. False: there is none worth a sentence. */
static bool print_kpi_mean(FILE *out, const struct frame *frame, const char *kpi)
{
	double *values = memory_zeroed(frame->n_rows, sizeof(*values));
	size_t n = 0;
	bool known = frame_values(frame, kpi, values), told = false;
	frame_leave_out_unsafe(frame, kpi, values);
	for (size_t row = 0; known && row < frame->n_rows; row++) {
		if (isfinite(values[row]) && !frame->repeated[row]) {
			values[n++] = values[row];
		}
	}
	if (n > 0) {
		const struct column *column = frame_column(frame, kpi);
		bool share = column->sort == SORT_SHARE;
		struct interval mean = share ? stats_share_interval(values, n, .95) : stats_t_interval(values, n);
		struct quantity quantity = frame_quantity(frame, column, fabs(mean.mean));
		told = !share || (mean.mean > 0 && mean.mean < 1); /* neither nothing nor everything */
		if (told) {
			fputs("<li>", out);
			print_kpi_label(out, quantity.name, true);
			print_value(out, mean.mean, &quantity);
		}
		if (told && n > 1 && mean.high > mean.low) {
			fputs(" (", out);
			print_interval_words(out, &mean, quantity.scale);
			fputs(")", out);
		}
		fputs(told ? ".</li>" : "", out);
	}
	free(values);
	return told;
}

/* Did service stop in a run? While it works, the longest time without an accepted item is similar to the latency. */
static bool has_outages(const struct frame *frame)
{
	double *longest = memory_zeroed(2 * frame->n_rows, sizeof(*longest)), *latency = longest + frame->n_rows;
	bool some = false, known = frame_values(frame, "outage_max_s", longest);
	frame_values(frame, "latency_mean_s", latency);
	frame_leave_out_unsafe(frame, "outage_max_s", longest);
	for (size_t row = 0; known && row < frame->n_rows; row++) {
		some |= isfinite(longest[row]) && !(longest[row] <= OUTAGE_LATENCIES * latency[row]);
	}
	free(longest);
	return some;
}

static bool has_values(const struct frame *frame, const char *kpi)
{
	double *values = memory_zeroed(frame->n_rows, sizeof(*values));
	bool some = false, known = frame_values(frame, kpi, values);
	for (size_t row = 0; known && row < frame->n_rows; row++) {
		some |= !isnan(values[row]);
	}
	free(values);
	return some;
}

/* Outages matter if service stopped, and the tail of the latency under a load that does not wait for answers. In a short
 * run, an outage makes up most of the mean latency, so that only the recovery from its fault reveals it. */
static bool has_occasion(const struct frame *frame, const char *kpi)
{
	if (strcmp(kpi, "outage_max_s") == 0) {
		return has_outages(frame) || has_values(frame, "recovered_s");
	}
	return strcmp(kpi, "latency_p99_s") != 0 || has_values(frame, "offered_per_s");
}

static bool has_unsafe(const struct frame *frame)
{
	double *unsafe = memory_zeroed(frame->n_rows, sizeof(*unsafe));
	bool some = false, known = frame_values(frame, "unsafe", unsafe);
	for (size_t row = 0; known && row < frame->n_rows; row++) {
		some |= unsafe[row] == 1;
	}
	free(unsafe);
	return some;
}

static bool begins_point(const struct frame *frame, size_t row)
{
	bool begins = row == 0;
	for (size_t f = 0; !begins && f < frame->n_factors; f++) {
		begins = frame->factors[f].of_row[row] != frame->factors[f].of_row[row - 1];
	}
	return begins;
}

/* Names the points with many unanswered items: their runs are `completed`, and their latencies look too good. */
static void print_unanswered(FILE *out, const struct frame *frame)
{
	size_t *point = memory_zeroed(frame->n_rows, sizeof(*point)), n = 0;
	char **names = memory_zeroed(frame->n_rows, sizeof(*names)), sentence[600];
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (begins_point(frame, row)) {
			char name[2 * LABEL_MAX] = "", word[LABEL_MAX];
			for (size_t f = 0; f < frame->n_factors; f++) {
				factor_level_label(word, &frame->factors[f], frame->factors[f].of_row[row]);
				text_append(name, sizeof(name), "%s%s", f > 0 ? ", " : "", word);
			}
			names[n++] = must(strdup(name));
		}
		point[row] = n - 1;
	}
	frame_unanswered(frame, NULL, point, names, n, sentence, sizeof(sentence));
	if (sentence[0] != '\0') {
		fputs("<p>", out);
		html_string(out, sentence);
		fputs(" Latencies exclude these items.</p>", out);
	}
	while (n > 0) {
		free(names[--n]);
	}
	free(names);
	free(point);
}

#define STUDY_SENTENCES_MAX 8

/* Writes the limits of a search or the ranking of a sample. False: the runs are neither. */
static bool print_study(FILE *out, const struct frame *frame)
{
	char *text;
	size_t n_bytes;
	FILE *sentences = must(open_memstream(&text, &n_bytes));
	bool is_study = study_sentences(frame, STUDY_SENTENCES_MAX, sentences);
	fclose(sentences);
	if (is_study) {
		html_prose(out, text, HTML_LINES);
	}
	free(text);
	return is_study;
}

size_t report_answer(FILE *out, const struct frame *frame, struct finding findings[FINDINGS_MAX])
{
	char verdicts[400];
	frame_verdicts(frame, NULL, verdicts, sizeof(verdicts));
	fputs("<div class=\"answer\"><p>", out);
	if (verdicts[0] == '\0') {
		fprintf(out, frame->n_rows == 1 ? "The run completed." : "All %zu runs completed.", frame->n_rows);
	} else {
		html_string(out, verdicts);
	}
	fputs("</p>", out);
	if (print_study(out, frame)) {
		fputs("</div>\n", out);
		return 0;
	}
	print_unanswered(out, frame);
	fputs("<ul>", out);
	size_t n = 0;
	for (int significant = 1; significant >= 0 && n == 0; significant--) {
		for (size_t i = 0; i < sizeof(kpis) / sizeof(kpis[0]) && n < FINDINGS_MAX; i++) {
			bool found = false;
			for (size_t k = 0; k < 4 && kpis[i][k] != NULL && !found; k++) {
				const char *kpi = kpis[i][k], *by = NULL;
				if (!has_occasion(frame, kpi)) {
					continue;
				}
				if (frame->n_factors > 0) {
					by = print_kpi_finding(out, frame, kpi, significant);
				}
				found = by != NULL || (frame->n_factors == 0 && print_kpi_mean(out, frame, kpi));
				findings[n] = (struct finding){kpi, by};
			}
			n += found;
		}
	}
	fputs("</ul><p class=\"note\">", out);
	fputs(n > 0 && frame->n_factors > 0 ? "Each line names the two settings that differ most. " : "", out);
	fputs(n > 0 && has_unsafe(frame) ? "Costs, latencies and outages exclude unsafe runs." : "", out);
	fputs("</p></div>\n", out);
	return n;
}
