/* Prints the table of `run`, from the cells and the settings. */
#include "summary_runs.h"

#include "analysis/limit_table.h"
#include "base/memory.h"
#include "base/spelling.h"
#include "base/text_table.h"
#include "base/text_wrap.h"
#include "scenarios/as_data.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define EXPONENT_FROM 1e12 /* larger numbers are printed with an exponent */
#define ROWS_MAX 200       /* more would not be useful on a screen */
#define LONG_FROM 60       /* a terminal gets a table with more lines in its short form */
#define SHORT_ROWS_MIN 6
#define SHORT_ROWS_MAX 18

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
	const struct kpi *kpi = summary->kpis->kpis[at];
	struct display display = {.scale = kpi->shown.scale == 0 ? 1 : kpi->shown.scale, .decimals = kpi->shown.decimals};
	bool named = summary->chosen.n > 0 || kpi->shown.heading == NULL;
	if (named) { /* with the name and the unit that it has in result files */
		display = (struct display){.scale = 1, .decimals = -5};
	}
	const char *unit_of_values = kpi->unit != NULL && strcmp(kpi->unit, UNIT_OF_VALUES) == 0
		? summary_common(summary, "summary.unit")
		: "";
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
	bool exact = estimate.n < 2 || cell->constant || isnan(low);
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

/* "completed", "8 completed, 2 stalled", with the remarks on the point. The caller frees the text. */
static char *verdict_text(const struct summary *summary, size_t point)
{
	const char *caveat = settings_get(summary->settings, point, "protocol.caveat");
	const struct pivot_cell *cell = summary_cell(summary, point);
	const struct run_counts *counts = &cell->counts;
	size_t n_bytes, n = 0;
	char *text;
	FILE *out = must(open_memstream(&text, &n_bytes));
	for (enum verdict i = 0; i < VERDICTS; i++) {
		size_t count = counts_told(counts, i);
		if (count == summary->n_replications) {
			fprintf(out, "%s%s%s", verdict_name(i), caveat[0] == '\0' ? "" : ", ", caveat);
		} else if (count > 0) {
			fprintf(out, "%s%zu %s", n++ == 0 ? "" : ", ", count, verdict_name(i));
		}
	}
	for (enum cause cause = CAUSE_HALTED; cause < CAUSE_LIMIT; cause++) {
		if (counts->n_causes[cause] > 0) {
			char words[80] = "";
			if (counts->n_causes[cause] < counts->n_runs) {
				snprintf(words, sizeof(words), "%zu ", counts->n_causes[cause]);
			}
			cause_words(counts, cause, "", words, sizeof(words));
			fprintf(out, "%s%s", ftell(out) > 0 ? ", " : "", words);
		}
	}
	if (counts->n_doubtful > 0) {
		fprintf(out, ", %zu ended in a long wait", counts->n_doubtful);
	}
	if (cell->undecided > 0) {
		fprintf(out, ", %.0f %% closed without a value", 100 * cell->undecided);
	}
	if (cell->unanswered > 0) {
		fprintf(out, ", %.0f %% %s", 100 * cell->unanswered, cell->ends_early ? "unserved" : "unanswered");
	}
	fclose(out);
	return text;
}

static void print_reasons(const struct summary *summary, FILE *out)
{
	const bool expects_unsafe = summary->file != NULL && scenario_expects_unsafe(summary->file);
	size_t n = 0;
	for (size_t row = 0; row < summary->cells->pivot.counts.n_runs && n < 5; row++) {
		const struct run_ending run = frame_ending(summary->cells->frame, row);
		if (run.verdict != VERDICT_COMPLETED && !(expects_unsafe && run.verdict == VERDICT_UNSAFE)) {
			fprintf(out, "%srun %zu %s%s: %s%s\n", n == 0 ? "\n" : "", run.run,
				run.verdict == VERDICT_FAILED ? "" : "is ", verdict_name(run.verdict),
				run.cause == CAUSE_DIVERGED && run.verdict != VERDICT_UNSAFE ? "the training diverged, and then " : "",
				run.reason);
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
	const struct run_counts *counts = summary_open_cells(summary, 0);
	enum summary_alarm alarm = SUMMARY_FINE;
	for (size_t k = 0; k < sizeof(alarming) / sizeof(alarming[0]); k++) {
		const size_t n = counts->n_ended[alarming[k].verdict];
		struct run_ending first = {.verdict = VERDICT_COMPLETED};
		for (size_t row = 0; n > 0 && first.verdict != alarming[k].verdict; row++) {
			first = frame_ending(summary->cells->frame, row);
		}
		if (n > 0) {
			fprintf(out, "synod: %zu of %zu run%s %s; the first is run %zu: %s\n", n, counts->n_runs,
				counts->n_runs == 1 ? "" : "s", n == 1 ? alarming[k].one : alarming[k].several, first.run,
				first.reason);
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
	return !summary->is_search || summary_cell(summary, point)->counts.n_runs > 0;
}

static size_t count_listed(const struct summary *summary)
{
	return summary->is_search ? summary->cells->pivot.n : summary->n_points;
}

/* The number of points at the beginning of the sweep that have the same value of a swept key. */
static size_t count_first_alike(const struct summary *summary, size_t key)
{
	const char *first = summary_label(summary, 0, key);
	size_t n = 1;
	while (n < summary->n_points && strcmp(summary_label(summary, n, key), first) == 0) {
		n++;
	}
	return n;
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
	size_t n_swept = summary->n_keys;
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
			text_table_column(&table, TEXT_SETTING, key_spelled(summary->keys[k].name).text);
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
				text_table_cell(&table, summary_label(summary, p, k));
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
	print_replications(summary, any_share, out);
	summary_print_caveats(summary, &columns, out);
	if (summary->chosen.n == 0 && summary->stored_notes == NULL) {
		summary_note_unseen(summary, &columns, out);
	}
	text_wrap_end(&wrapping, 0);
}

/* Is the output a terminal on which the table would fill several screens? */
static bool is_too_long(const struct summary *summary, FILE *out)
{
	if (out != stdout || !isatty(STDOUT_FILENO) || summary->is_search || summary->is_sampled) {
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
	for (size_t k = 0; k < summary->n_keys; k++) {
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
	summary_find_columns(summary, columns);
	if (summary->chosen.n > 0 || summary_common(summary, "summary.kpis")[0] != '\0') {
		return;
	}
	for (size_t f = 0, n_moved = 0; f < sizeof(first) / sizeof(first[0]); f++) {
		for (size_t i = n_moved; i < columns->n; i++) {
			const size_t kpi = columns->kpis[i];
			if (strcmp(summary->kpis->kpis[kpi]->name, first[f]) == 0) {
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
	for (size_t k = 0, n_said = 0; k < summary->n_keys; k++) {
		if (!has_column(summary, k, n_short)) {
			fprintf(words, "%s %s = %s", n_said++ == 0 ? ", with" : ",", key_spelled(summary->keys[k].name).text,
				summary_label(summary, 0, k));
		}
	}
	fputs(":\n", words);
	text_wrap_end(&wrapping, 0);
	const bool any_share = print_points(summary, &columns, n_short, out);
	words = text_wrap_begin(&wrapping, out);
	print_replications(summary, any_share, words);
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
	if (form == SUMMARY_TABLE && summary->is_search) {
		if (summary->chosen.n > 0) {
			print_table(summary, out);
			fputc('\n', out);
		}
		limit_table_print(summary->cells->frame, NULL, out);
	} else if (form == SUMMARY_TABLE && summary->is_sampled) {
		summary_print_spread(summary, out);
	} else if (form == SUMMARY_TABLE) {
		print_table(summary, out);
	} else if (form == SUMMARY_JSON) {
		summary_print_json(summary, out);
	}
	out = text_wrap_begin(&wrapping, form == SUMMARY_JSON ? stderr : out);
	if (form == SUMMARY_TABLE && summary->stored_notes == NULL) {
		limit_notes_print(summary->cells->frame, out);
	}
	print_reasons(summary, out);
	summary_notes(summary, out);
	text_wrap_end(&wrapping, 0);
}

void summary_print(const struct summary *summary, enum summary_form form, FILE *out)
{
	const bool hides = form == SUMMARY_TABLE && summary_hides_latencies(summary);
	summary_open_cells(summary, hides ? PIVOT_HIDE_OVERLOADED : 0);
	print_form(summary, form, out);
	if (form != SUMMARY_JSON) {
		struct claims claims = summary_claims(summary);
		claims_print(&claims, out);
		claims_finish(&claims);
	}
}
