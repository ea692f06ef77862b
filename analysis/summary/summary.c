#include "summary_runs.h"

#include "analysis/limit_table.h"
#include "base/memory.h"
#include "base/spelling.h"
#include "base/text_table.h"
#include "base/text_wrap.h"
#include "protocols/protocol.h"
#include "scenarios/study.h"
#include "workloads/app.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define EXPONENT_FROM 1e12 /* larger numbers are printed with an exponent */
#define ROWS_MAX 200       /* more would not be useful on a screen */
#define LONG_FROM 60       /* a terminal gets a table with more lines in its short form */
#define SHORT_ROWS_MIN 6
#define SHORT_ROWS_MAX 18

struct summary *summary_create(const struct scenario_file *file, const struct run_schemas *schemas)
{
	struct summary *summary = memory_zeroed(1, sizeof(*summary));
	summary->file = file;
	summary->schemas = schemas;
	summary->settings = settings_of_scenario(file, SETTINGS_FOR_SUMMARY);
	summary->n_points = scenario_n_points(file);
	summary->n_replications = (size_t)scenario_point(file, 0)->replications;
	summary->runs = memory_zeroed(summary->n_points * summary->n_replications, sizeof(*summary->runs));
	summary->values = memory_zeroed(
		summary->n_points * summary->n_replications * schemas->kpis.n, sizeof(*summary->values));
	return summary;
}

void summary_destroy(struct summary *summary)
{
	settings_destroy(summary->settings);
	arena_finish(&summary->texts);
	free(summary->values);
	free(summary->runs);
	free(summary);
}

void summary_choose(struct summary *summary, const struct summary_columns *columns)
{
	summary->chosen = *columns;
}

static XXH64_hash_t hash_of(const double *kpis, size_t n)
{
	double values[KPIS_MAX];
	for (size_t i = 0; i < n; i++) {
		values[i] = isnan(kpis[i]) ? (double)NAN : kpis[i];
	}
	return XXH3_64bits(values, n * sizeof(values[0]));
}

/* A KPI that the summary itself uses, independently of its column. */
static double value_of(const struct summary *summary, const struct run_summary *run, const char *name)
{
	int at = kpi_find(&summary->schemas->kpis, name);
	return at < 0 ? (double)NAN : run->kpis[at];
}

void summary_add(struct summary *summary, const struct run_summary *run)
{
	const struct scenario *scenario = scenario_point(summary->file, run->point);
	const struct kpi_list *kpis = &summary->schemas->kpis;
	size_t index = run->point * summary->n_replications + run->replication;
	struct run_values *values = &summary->runs[index];
	values->present = true;
	values->verdict = run->verdict;
	snprintf(values->reason, sizeof(values->reason), "%s", run->verdict_reason);
	memcpy(values->digest, run->digest, sizeof(values->digest));
	values->notes = run->notes[0] == '\0' ? "" : arena_strdup(&summary->texts, run->notes);
	values->kpis = hash_of(run->kpis, summary->schemas->kpis.n);
	values->idle_parts = run->idle_parts[0] == '\0' ? "" : arena_strdup(&summary->texts, run->idle_parts);
	values->idle_causes = run->idle_causes[0] == '\0' ? "" : arena_strdup(&summary->texts, run->idle_causes);
	values->simulated_s = value_of(summary, run, "simulated_s");
	values->at_reach = value_of(summary, run, "at_reach");
	values->warmup_s = value_of(summary, run, "warmup_s");
	values->decided = value_of(summary, run, "decided");
	values->undecided = value_of(summary, run, "undecided");
	values->left_out = values->warmup_s > 0 && values->decided > 0 && isnan(value_of(summary, run, "latency_mean_s"));
	values->rare_reached = value_of(summary, run, "rare_reached");
	values->items = value_of(summary, run, "items");
	values->unanswered = value_of(summary, run, "unanswered");
	values->limit = run_limit(scenario, run);
	values->values = summary->values + index * kpis->n;
	for (size_t i = 0; i < kpis->n; i++) { /* a column of counts has 0 for undefined */
		bool defined = kpis->kpis[i]->sort != SORT_COUNT || kpi_applies(kpis, i, scenario);
		values->values[i] = defined ? run->kpis[i] : (double)NAN;
	}
}

void summary_read(struct summary *summary, const struct table_schema *schema, const struct block *runs)
{
	for (size_t row = 0; row < runs->n_rows; row++) {
		struct run_summary run = {
			.schemas = summary->schemas,
			.point = (uint64_t)block_get(runs, schema, row, (size_t)schema_find(schema, "point")).integer,
			.replication = (uint64_t)block_get(runs, schema, row, (size_t)schema_find(schema, "replication")).integer,
		};
		run.verdict = verdict_of_row(runs, schema, row);
		snprintf(run.verdict_reason, sizeof(run.verdict_reason), "%s",
			block_get(runs, schema, row, (size_t)schema_find(schema, "verdict_reason")).string);
		bool failed = run.verdict == VERDICT_FAILED;
		for (size_t i = 0; i < summary->schemas->kpis.n; i++) {
			const struct kpi *kpi = summary->schemas->kpis.kpis[i];
			int column = schema_find(schema, kpi->name);
			if (column < 0) { /* in a file of an earlier version */
				run.kpis[i] = (double)NAN;
				continue;
			}
			union cell cell = block_get(runs, schema, row, (size_t)column);
			run.kpis[i] = kpi->sort != SORT_COUNT ? cell.real : failed ? (double)NAN : (double)cell.integer;
		}
		snprintf(run.digest, sizeof(run.digest), "%s",
			block_get(runs, schema, row, (size_t)schema_find(schema, "digest")).string);
		int idle = schema_find(schema, "idle_parts");
		if (idle >= 0) {
			snprintf(run.idle_parts, sizeof(run.idle_parts), "%s", block_get(runs, schema, row, (size_t)idle).string);
		}
		int causes = schema_find(schema, "idle_causes");
		if (causes >= 0) {
			snprintf(
				run.idle_causes, sizeof(run.idle_causes), "%s", block_get(runs, schema, row, (size_t)causes).string);
		}
		int notes = schema_find(schema, "notes");
		if (notes >= 0) {
			snprintf(run.notes, sizeof(run.notes), "%s", block_get(runs, schema, row, (size_t)notes).string);
		}
		summary_add(summary, &run);
	}
}

void summary_drop(struct summary *summary, uint64_t run)
{
	summary->runs[run].present = false;
}

/* Are both runs equal in their events, decisions and KPIs? The digest alone does not suffice, since `tolerance`
 * changes only KPIs. */
static bool same_run(const struct run_values *a, const struct run_values *b)
{
	return a->present && b->present && a->digest[0] != '\0' && strcmp(a->digest, b->digest) == 0 &&
		a->verdict == b->verdict && a->kpis == b->kpis;
}

static const struct kpi *shown_kpi(const struct summary *summary, size_t at)
{
	return summary->schemas->kpis.kpis[at];
}

/* Prints "10 replications" or "10 to 46 replications". */
static void print_replications(const struct summary *summary, bool any_share, FILE *out)
{
	size_t least = SIZE_MAX, most = 0, n_repeated = 0;
	for (size_t p = 0; p < summary->n_points; p++) {
		const size_t n = summary_cell(summary, p)->counts.n_runs;
		n_repeated += summary_cell(summary, p)->identical;
		least = n < least && n > 0 ? n : least;
		most = n > most ? n : most;
	}
	if (most < 2) {
		return; /* a shard has no means */
	}
	if (n_repeated == summary->n_points) {
		fprintf(out,
			"\nall replications are identical and count as one (n = 1), because nothing in the scenario is random\n");
		return;
	}
	fprintf(out, "\nmeans over ");
	if (least < most) {
		fprintf(out, "%zu to ", least);
	}
	fprintf(out, "%zu replications; \u00b1: half-width of the 95 %% t interval%s\n", most,
		any_share ? "; [ ]: the interval of a share" : "");
	if (n_repeated > 0) {
		fprintf(out, "at %zu of %zu points, all replications are identical and count as one (n = 1)\n", n_repeated,
			summary->n_points);
	}
}

/* The unit and the digits in which all values of a column are printed. */
struct display {
	char heading[96];
	double scale;
	int decimals; /* negative: significant digits */
};

/* The unit of the KPI if the scenario names it, the same at all points; otherwise "". */
static const char *users_unit(const struct summary *summary, const struct kpi *kpi)
{
	const struct scenario *first = scenario_point(summary->file, 0);
	const char *unit = scenario_value_unit(first);
	bool named = ((const struct app *)first->workload.plugin)->unit != NULL && kpi->unit != NULL &&
		strcmp(kpi->unit, UNIT_OF_VALUES) == 0;
	for (size_t p = 1; p < summary->n_points && named; p++) {
		named = strcmp(scenario_value_unit(scenario_point(summary->file, p)), unit) == 0;
	}
	return named ? unit : "";
}

/* Long times are in seconds or hours, and low rates per hour. The cells must have this KPI. */
static struct display display_of(const struct summary *summary, size_t at)
{
	static const struct {
		const char *unit, *other;
		double factor, from, below; /* for largest values in this range */
	} changes[] = {
		{" ms", " s", 1e-3, 1e4, INFINITY},
		{" s", " h", 1. / 3600, 3000, INFINITY},
		{"/s", "/h", 3600, 0, .1},
	};
	const struct kpi *kpi = shown_kpi(summary, at);
	struct display display = {.scale = kpi->shown.scale == 0 ? 1 : kpi->shown.scale, .decimals = kpi->shown.decimals};
	bool named = summary->chosen.n > 0 || kpi->shown.heading == NULL;
	if (named) { /* with the name and the unit that it has in result files */
		display = (struct display){.scale = 1, .decimals = -5};
	}
	const char *unit_of_values = users_unit(summary, kpi);
	snprintf(display.heading, sizeof(display.heading), "%s%s%s", named ? kpi->name : kpi->shown.heading,
		unit_of_values[0] == '\0' ? "" : " ", unit_of_values);
	if (named || unit_of_values[0] != '\0') {
		return display;
	}
	double largest = 0;
	for (size_t p = 0; p < summary->n_points; p++) {
		const struct pivot_cell *cell = summary_cell(summary, p);
		for (size_t i = 0; i < cell->estimate.n; i++) {
			largest = fmax(largest, fabs(cell->values[i]) * display.scale);
		}
	}
	for (size_t i = 0; i < sizeof(changes) / sizeof(changes[0]); i++) {
		size_t length = strlen(display.heading), n = strlen(changes[i].unit);
		char *unit = display.heading + (length > n ? length - n : 0);
		if (strcmp(unit, changes[i].unit) == 0 && largest > changes[i].from && largest < changes[i].below) {
			strcpy(unit, changes[i].other);
			display.scale *= changes[i].factor;
			largest *= changes[i].factor;
			display.decimals = largest < 10 ? 3 : largest < 100 ? 2 : 1;
		}
	}
	return display;
}

/* The decimals of a value, as in `struct display`: those of its column, or more if rounding would leave less than two
 * significant digits of it. */
static int decimals_of(double value, int decimals)
{
	double units = fabs(value) * pow(10, decimals); /* of the last decimal */
	if (decimals < 0 || !(units > 0 && units < 10) || fabs(units - round(units)) < 1e-6 * units) {
		return decimals;
	}
	int needed = 1 - (int)floor(log10(fabs(value)));
	return needed <= 6 ? needed : -3;
}

/* "1.234 ±0.012": the mean over replications and the half-width of its 95 % t interval. For shares: "0.80
 * [0.31, 0.97]". */
static void format_cell(const struct pivot_cell *cell, const struct display *display, char text[64])
{
	const struct interval estimate = cell->shown;
	double scale = display->scale, mean = estimate.mean * scale;
	double low = estimate.low * scale, high = estimate.high * scale, half = (high - low) / 2;
	bool exact = estimate.n < 2 || cell->constant;
	bool whole = fabs(mean - round(mean)) <= 1e-12 * fabs(mean); /* except for the rounding errors of sums */
	int decimals = exact && whole ? 0 : decimals_of(mean, display->decimals);
	if (!exact && decimals > 0 &&
		half > 0) { /* two digits of the interval are enough, and wide tables become shorter */
		int needed = 1 - (int)floor(log10(half));
		decimals = needed < 0 ? 0 : needed < decimals ? needed : decimals;
	}
	if (fabs(mean) >= EXPONENT_FROM || half >= EXPONENT_FROM) {
		decimals = -4;
	}
	const int digits = abs(decimals);
	if (estimate.n == 0) {
		snprintf(text, 64, "-");
	} else if (exact) {
		snprintf(text, 64, decimals < 0 ? "%.*g" : "%.*f", digits, mean);
	} else if (cell->kind != INTERVAL_T) {
		snprintf(text, 64, decimals < 0 ? "%.*g [%.*g, %.*g]" : "%.*f [%.*f, %.*f]", digits, mean, digits, low, digits,
			high);
	} else if (decimals < 0) {
		snprintf(text, 64, "%.*g \u00b1%.2g", digits, mean, half);
	} else {
		snprintf(text, 64, "%.*f \u00b1%.*f", digits, mean, digits, half);
	}
	if (estimate.n > 0 && cell->counts.n_valued < cell->counts.n_runs) {
		snprintf(text + strlen(text), 64 - strlen(text), " (n=%zu)", estimate.n);
	}
}

size_t summary_present(const struct summary *summary)
{
	size_t n = 0;
	for (size_t i = 0; i < summary->n_points * summary->n_replications; i++) {
		n += summary->runs[i].present;
	}
	return n;
}

const struct run_values *summary_first_run(const struct summary *summary, size_t point)
{
	for (size_t r = 0; r < summary->n_replications; r++) {
		if (summary->runs[point * summary->n_replications + r].present) {
			return &summary->runs[point * summary->n_replications + r];
		}
	}
	return NULL;
}

/* "completed", "8 completed, 2 stalled", with the remarks on the point. The caller frees the text. */
static char *verdict_text(const struct summary *summary, size_t point)
{
	const struct protocol *protocol = (const void *)scenario_point(summary->file, point)->protocol.plugin;
	const struct run_counts *counts = &summary_cell(summary, point)->counts;
	size_t n_bytes, n = 0;
	char *text;
	FILE *out = must(open_memstream(&text, &n_bytes));
	for (enum verdict i = 0; i < VERDICTS; i++) {
		size_t count = counts->n_ended[i];
		if (count == summary->n_replications) {
			fprintf(out, "%s%s%s", verdict_name(i), protocol->caveat == NULL ? "" : ", ",
				protocol->caveat == NULL ? "" : protocol->caveat);
		} else if (count > 0) {
			fprintf(out, "%s%zu %s", n++ == 0 ? "" : ", ", count, verdict_name(i));
		}
	}
	if (counts->n_overloaded > 0 && counts->n_overloaded == counts->n_runs) {
		fputs(", overloaded", out);
	} else if (counts->n_overloaded > 0) {
		fprintf(out, ", %zu overloaded", counts->n_overloaded);
	}
	summary_point_remarks(summary, point, out);
	fclose(out);
	return text;
}

static void print_reasons(const struct summary *summary, FILE *out)
{
	size_t n = 0;
	for (size_t i = 0; i < summary->n_points * summary->n_replications && n < 5; i++) {
		const struct run_values *run = &summary->runs[i];
		if (run->present && run->verdict != VERDICT_COMPLETED) {
			bool failed = run->verdict == VERDICT_FAILED;
			fprintf(out, "%srun %zu %s%s: %s\n", n == 0 ? "\n" : "", i, failed ? "" : "is ", verdict_name(run->verdict),
				run->reason);
			n++;
		}
	}
	if (n == 5) {
		fprintf(out, "(`synod show` describes every run)\n");
	}
}

enum summary_alarm summary_alarm(const struct summary *summary, FILE *out)
{
	static const struct {
		enum verdict verdict;
		const char *one, *several;
		enum summary_alarm alarm;
	} alarming[] = {
		{VERDICT_FAILED, "failed and is excluded from all figures and means",
			"failed and are excluded from all figures and means", SUMMARY_FAILED},
		{VERDICT_UNSAFE, "is unsafe", "are unsafe", SUMMARY_BAD},
		{VERDICT_STALLED, "is stalled", "are stalled", SUMMARY_BAD},
	};
	size_t n_runs = summary->n_points * summary->n_replications, n_present = summary_present(summary);
	enum summary_alarm alarm = SUMMARY_FINE;
	for (size_t k = 0; k < sizeof(alarming) / sizeof(alarming[0]); k++) {
		size_t n = 0;
		size_t first = 0;
		for (size_t i = 0; i < n_runs; i++) {
			const struct run_values *run = &summary->runs[i];
			if (run->present && run->verdict == alarming[k].verdict) {
				first = n++ == 0 ? i : first;
			}
		}
		if (n > 0) {
			fprintf(out, "synod: %zu of %zu run%s %s; the first is run %zu: %s\n", n, n_present,
				n_present == 1 ? "" : "s", n == 1 ? alarming[k].one : alarming[k].several, first,
				summary->runs[first].reason);
			alarm = alarm == SUMMARY_FINE ? alarming[k].alarm : alarm;
		}
	}
	const struct run_values *behind = alarm == SUMMARY_FINE ? summary_first_behind(summary) : NULL;
	if (behind != NULL) {
		fprintf(
			out, "synod: run %zu leaves a validator behind: %s\n", (size_t)(behind - summary->runs), behind->reason);
		return SUMMARY_BAD;
	}
	return alarm;
}

/* A search runs only some of its points. */
static bool is_listed(const struct summary *summary, size_t point)
{
	return scenario_search(summary->file) == NULL || summary_first_run(summary, point) != NULL;
}

static size_t count_listed(const struct summary *summary)
{
	size_t n = 0;
	for (size_t p = 0; p < summary->n_points; p++) {
		n += is_listed(summary, p);
	}
	return n;
}

/* The number of points at the beginning of the sweep that have the same value of a swept key. */
static size_t count_first_alike(const struct summary *summary, size_t key)
{
	const char *first = scenario_swept_value(summary->file, 0, key).text;
	size_t n = 1;
	while (n < summary->n_points && strcmp(scenario_swept_value(summary->file, n, key).text, first) == 0) {
		n++;
	}
	return n;
}

static struct spelled swept_words(const struct summary *summary, size_t point, size_t key)
{
	return value_spelled(scenario_swept_key(summary->file, key), scenario_swept_value(summary->file, point, key).text);
}

/* Does a table have a column for the swept key? A short table leaves out the keys that all its rows share. */
static bool has_column(const struct summary *summary, size_t key, size_t n_short)
{
	return n_short == 0 || count_first_alike(summary, key) < n_short;
}

/* Prints a line for each point, with its verdict and KPIs. Unless `n_short` is 0, prints only that many points, and only the
 * columns that fit. Returns whether a cell has the interval of a share. */
static bool print_points(
	const struct summary *summary, const struct summary_columns *columns, size_t n_short, FILE *out)
{
	size_t n_swept = scenario_n_swept(summary->file);
	bool any_share = false;
	struct text_table table = {.plain = n_short > 0 || count_listed(summary) > ROWS_MAX, .brief = n_short > 0};
	const size_t n_rows_max = n_short > 0 ? n_short : ROWS_MAX;
	size_t points[ROWS_MAX], n_rows = 0;
	for (size_t p = 0; p < summary->n_points && n_rows < n_rows_max; p++) {
		points[n_rows] = p;
		n_rows += is_listed(summary, p);
	}
	char(*texts)[64] = memory_zeroed(n_rows * columns->n, sizeof(*texts));
	for (size_t k = 0; k < n_swept; k++) {
		if (has_column(summary, k, n_short)) {
			text_table_column(&table, TEXT_SETTING, key_spelled(scenario_swept_key(summary->file, k)).text);
		}
	}
	text_table_column(&table, TEXT_WORDS, "verdict");
	for (size_t i = 0; i < columns->n; i++) {
		summary_measure(summary, columns->kpis[i]);
		const struct display display = display_of(summary, columns->kpis[i]);
		text_table_column(&table, TEXT_NUMBER, display.heading);
		for (size_t row = 0; row < n_rows; row++) {
			format_cell(summary_cell(summary, points[row]), &display, texts[row * columns->n + i]);
		}
	}
	for (size_t row = 0; row < n_rows; row++) {
		const size_t p = points[row];
		char *verdict = verdict_text(summary, p);
		for (size_t k = 0; k < n_swept; k++) {
			if (has_column(summary, k, n_short)) {
				text_table_cell(&table, swept_words(summary, p, k).text);
			}
		}
		text_table_cell(&table, verdict);
		free(verdict);
		for (size_t i = 0; i < columns->n; i++) {
			const char *text = texts[row * columns->n + i];
			any_share |= strchr(text, '[') != NULL;
			text_table_cell(&table, text);
		}
	}
	text_table_print(&table, text_screen_width(TEXT_WIDTH), out);
	free(texts);
	return any_share;
}

static void print_table(const struct summary *summary, FILE *out)
{
	struct summary_columns columns;
	summary_find_columns(summary, &columns);
	bool any_share = print_points(summary, &columns, 0, out);
	struct text_wrapping wrapping;
	out = text_wrap_begin(&wrapping, out);
	if (count_listed(summary) > ROWS_MAX) {
		fprintf(out,
			"... and %zu more points: `synod show FILE.h5` prints all of them if the run was written with -o\n",
			count_listed(summary) - ROWS_MAX);
	}
	if (summary->n_replications > 1) {
		print_replications(summary, any_share, out);
	}
	summary_print_caveats(summary, &columns, out);
	if (summary->chosen.n == 0) {
		summary_note_unseen(summary, &columns, out);
	}
	text_wrap_end(&wrapping, 0);
}

/* Is the output a terminal on which the table would fill several screens? */
static bool is_too_long(const struct summary *summary, FILE *out)
{
	if (out != stdout || !isatty(STDOUT_FILENO) || scenario_search(summary->file) != NULL ||
		scenario_is_sampled(summary->file)) {
		return false;
	}
	char *text;
	size_t n_bytes, n_lines = 0;
	FILE *trial = must(open_memstream(&text, &n_bytes));
	print_table(summary, trial);
	fclose(trial);
	for (size_t i = 0; i < n_bytes; i++) {
		n_lines += text[i] == '\n';
	}
	free(text);
	return n_lines > LONG_FROM;
}

/* The short table ends where a swept key changes, if possible, so that it has all values of the keys after that one. */
static size_t count_short_rows(const struct summary *summary)
{
	if (summary->n_points <= SHORT_ROWS_MAX) {
		return summary->n_points;
	}
	for (size_t k = 0; k < scenario_n_swept(summary->file); k++) {
		const size_t n = count_first_alike(summary, k);
		if (n >= SHORT_ROWS_MIN && n <= SHORT_ROWS_MAX) {
			return n;
		}
	}
	return SHORT_ROWS_MAX;
}

/* Few columns fit, so the main KPIs come first, unless the user or the application has ordered them. */
static void find_short_columns(const struct summary *summary, struct summary_columns *columns)
{
	static const char *const first[] = {"mae", "latency_mean_s", "throughput_per_s", "messages_per_item"};
	const struct app *app = (const void *)scenario_point(summary->file, 0)->workload.plugin;
	summary_find_columns(summary, columns);
	if (summary->chosen.n > 0 || app->shown_kpis != NULL) {
		return;
	}
	for (size_t f = 0, n_moved = 0; f < sizeof(first) / sizeof(first[0]); f++) {
		for (size_t i = n_moved; i < columns->n; i++) {
			const size_t kpi = columns->kpis[i];
			if (strcmp(shown_kpi(summary, kpi)->name, first[f]) == 0) {
				memmove(&columns->kpis[n_moved + 1], &columns->kpis[n_moved], (i - n_moved) * sizeof(kpi));
				columns->kpis[n_moved++] = kpi;
			}
		}
	}
}

/* Prints the first line of each note, so that the reader learns of each warning. */
static void print_short_notes(const struct summary *summary, const struct summary_columns *columns, FILE *out)
{
	char *text, *rest;
	size_t n_bytes;
	FILE *notes = must(open_memstream(&text, &n_bytes));
	summary_print_caveats(summary, columns, notes);
	print_reasons(summary, notes);
	struct summary shortened = *summary;
	shortened.has_short_notes = true;
	summary_notes(&shortened, notes);
	fclose(notes);
	struct text_wrapping lines;
	fputs(n_bytes > 0 ? "\n" : "", text_wrap_begin(&lines, out));
	for (const char *line = strtok_r(text, "\n", &rest); line != NULL; line = strtok_r(NULL, "\n", &rest)) {
		fprintf(lines.inner, "%s\n", line);
	}
	text_cut_end(&lines, "");
	free(text);
}

static void print_short(const struct summary *summary, FILE *out)
{
	const size_t n_short = count_short_rows(summary);
	struct summary_columns columns;
	find_short_columns(summary, &columns);
	struct text_wrapping wrapping;
	FILE *words = text_wrap_begin(&wrapping, out);
	fprintf(words, "%s%zu of %zu points", n_short < summary->n_points ? "the first " : "", n_short, summary->n_points);
	for (size_t k = 0, n_said = 0; k < scenario_n_swept(summary->file); k++) {
		if (!has_column(summary, k, n_short)) {
			fprintf(words, "%s %s = %s", n_said++ == 0 ? ", with" : ",",
				key_spelled(scenario_swept_key(summary->file, k)).text, swept_words(summary, 0, k).text);
		}
	}
	fputs(":\n", words);
	text_wrap_end(&wrapping, 0);
	const bool any_share = print_points(summary, &columns, n_short, out);
	words = text_wrap_begin(&wrapping, out);
	if (summary->n_replications > 1) {
		print_replications(summary, any_share, words);
	}
	text_wrap_end(&wrapping, 0);
	print_short_notes(summary, &columns, out);
	fputs(
		"\nThis summary is shortened. Add `| less` or `> FILE` to the command for the other rows and columns and the whole notes. "
		"After a run with `-o FILE.h5`, `synod show FILE.h5 --summary | less` prints them without running again.\n",
		text_wrap_begin(&wrapping, out));
	text_wrap_end(&wrapping, 0);
}

static void print_form(const struct summary *summary, enum summary_form form, FILE *out)
{
	struct text_wrapping wrapping;
	if (form == SUMMARY_TABLE && is_too_long(summary, out)) {
		print_short(summary, out);
		return;
	}
	if (form == SUMMARY_TABLE && scenario_search(summary->file) != NULL) {
		if (summary->chosen.n > 0) {
			print_table(summary, out);
			fputc('\n', out);
		}
		limit_table_print(summary->cells->frame, NULL, out);
	} else if (form == SUMMARY_TABLE && scenario_is_sampled(summary->file)) {
		summary_print_spread(summary, out);
	} else if (form == SUMMARY_TABLE) {
		print_table(summary, out);
	} else if (form == SUMMARY_JSON) {
		summary_print_json(summary, out);
	}
	out = text_wrap_begin(&wrapping, form == SUMMARY_JSON ? stderr : out);
	print_reasons(summary, out);
	summary_notes(summary, out);
	text_wrap_end(&wrapping, 0);
}

void summary_print(const struct summary *summary, enum summary_form form, FILE *out)
{
	const bool hides = form == SUMMARY_TABLE && summary_hides_latencies(summary);
	const struct summary printed = summary_with_cells(summary, hides ? PIVOT_HIDE_OVERLOADED : 0);
	print_form(&printed, form, out);
	if (form != SUMMARY_JSON) {
		struct claims claims = summary_claims(&printed);
		claims_print(&claims, out);
		claims_finish(&claims);
	}
	summary_close_cells(&printed);
}

/* Do all values of the key give the same runs? */
static bool is_idle(const struct summary *summary, size_t key)
{
	bool compared = false;
	for (size_t p = 0; p < summary->n_points; p++) {
		size_t other = scenario_first_like(summary->file, p, key);
		for (size_t r = 0; other != p && r < summary->n_replications; r++) {
			const struct run_values *a = &summary->runs[p * summary->n_replications + r];
			const struct run_values *b = &summary->runs[other * summary->n_replications + r];
			if (!same_run(a, b)) {
				return false;
			}
			compared = true;
		}
	}
	return compared;
}

void summary_remarks(const struct summary *summary, struct diagnostics *diagnostics)
{
	for (size_t k = 0; k < scenario_n_swept(summary->file); k++) {
		if (!is_idle(summary, k)) {
			continue;
		}
		if (scenario_point(summary->file, 0)->record.n > 0) {
			scenario_warning(summary->file, k, diagnostics,
				"all values of the key gave the same runs and KPIs; the tables of `record` were not compared");
		} else {
			scenario_warning(summary->file, k, diagnostics,
				"the key has no effect here: all its values gave the same runs and KPIs");
		}
	}
}
