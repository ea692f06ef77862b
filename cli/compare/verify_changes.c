/* The text has the causes first, and then the sizes. It fits one screen, since the JSON has the complete lists. */
#include "verify_changes.h"

#include "base/for_python.h"
#include "base/memory.h"
#include "base/quantity.h"
#include "base/text.h"
#include "base/text_split.h"
#include "base/unicode.h"
#include "changed_source.h"
#include "command.h"

#include <inttypes.h>
#include <ctype.h>
#include <stdlib.h>

#define NAMES_SHOWN 3
#define SETTINGS_SHOWN 8
#define KPIS_SHOWN 6
#define EQUAL_START_MAX 32 /* bytes of two long values before their first difference */
#define LAST_DIGITS 1e-6   /* smaller relative differences get no table */
#define DIGITS_LEAST 4
#define DIGITS_ALL 17
#define NUMBER_BYTES 32
#define USUAL_KPIS "mae,corruption_rate,throughput_per_s,latency_mean_s,commit_mean_s,messages_per_item"

bool tolerance_read(const char *text, struct diff_rules *rules)
{
	if (text == NULL) {
		return true;
	}
	char *end;
	rules->has_tolerance = true;
	rules->relative = strtod(text, &end);
	bool is_good = end != text && rules->relative >= 0 && rules->relative < 1;
	if (is_good && *end == ',') {
		const char *second = end + 1;
		rules->absolute = strtod(second, &end);
		is_good = end != second && rules->absolute >= 0 && isfinite(rules->absolute);
		if (second[0] == '0' && isdigit((unsigned char)second[1])) {
			complain(
				FOR_CALLER(
					"[[--tolerance]] '%s' seems to have a decimal comma: write a point, since a comma separates REL and ABS"),
				excerpt(text).text);
			return false;
		}
	}
	if (!is_good || *end != '\0') {
		complain(
			FOR_CALLER(
				"[[--tolerance]] takes REL or REL,ABS with 0 <= REL < 1 and 0 <= ABS, such as 1e-9,1e-12, got '%s'"),
			excerpt(text).text);
		return false;
	}
	return true;
}

static bool can_test_claims(const struct diff *diff, const struct diff_side *side)
{
	return side->n_points == diff->n_partners && side->header->shard == NULL && frame_fits(side->schema);
}

bool changes_init(struct changes *changes, struct results_file *a, struct results_file *b, struct diff_rules rules)
{
	*changes = (struct changes){0};
	struct diff *diff = &changes->diff;
	struct results_error error = {0};
	if (!diff_init(diff, a, b, rules, &error)) {
		complain("%s", error.text);
		return false;
	}
	changes->chance = diff_test_chance(diff);
	if (diff->n_differing + diff->n_tolerated == 0 ||
		settings_get(results_settings(a), 0, "claims.0.that")[0] == '\0') {
		return true;
	}
	if (can_test_claims(diff, &diff->sides[0]) && can_test_claims(diff, &diff->sides[1])) {
		for (size_t s = 0; s < 2; s++) {
			const struct table_schema *schema;
			const struct block *runs = results_table(diff->sides[s].file, TABLE_RUNS, &schema, &error);
			struct frame *frame = frame_create(schema, runs, results_settings(diff->sides[s].file));
			claims_check(&changes->claims[s], frame, results_settings(a));
			frame_destroy(frame);
		}
		assert(changes->claims[0].n == changes->claims[1].n);
	}
	return true;
}

void changes_finish(struct changes *changes)
{
	claims_finish(&changes->claims[0]);
	claims_finish(&changes->claims[1]);
	diff_finish(&changes->diff);
}

/* --- Causes --- */

static void print_text(const char *text)
{
	text_print_line(stdout, text, strlen(text));
}

void print_some(const char *const *names, size_t n)
{
	for (size_t i = 0; i < n && i < NAMES_SHOWN; i++) {
		printf("%s%s", i == 0 ? "" : ", ", excerpt(names[i]).text);
	}
	if (n > NAMES_SHOWN) {
		printf(" and %zu more", n - NAMES_SHOWN);
	}
}

static void print_also(const char *const *names, size_t n)
{
	if (n > 0) {
		fputs("also changed: ", stdout);
		print_some(names, n);
		putchar('\n');
	}
}

/* Long texts lose their equal beginning, so that their difference stays visible. */
static void print_two_texts(const char *a, const char *b)
{
	size_t n = 0;
	while (a[n] == b[n] && a[n] != '\0') {
		n++;
	}
	n = n > EQUAL_START_MAX ? n - EQUAL_START_MAX / 2 : 0;
	while (n > 0 && text_character(a + n, strlen(a + n)) == 0) {
		n--;
	}
	const char *dots = n > 0 ? "..." : "";
	printf("%s%s -> %s%s", dots, a[0] == '\0' ? "\"\"" : excerpt(a + n).text, dots,
		b[0] == '\0' ? "\"\"" : excerpt(b + n).text);
}

#define MACHINES_KEY "node.like.kind"
#define MACHINES_BYTES 128

/* Writes the machines of a point's validators in their order, as in "3 servers + 1 board". Writes "" if they are no list. */
static void write_machines(const struct point_settings *settings, size_t point, char text[MACHINES_BYTES])
{
	const char *group = "";
	size_t n_in_group = 0;
	text[0] = '\0';
	for (size_t i = 0; i == 0 || group[0] != '\0'; i++) {
		char key[SETTING_KEY_BYTES];
		snprintf(key, sizeof(key), "node.like.each.%zu.kind", i);
		const char *machine = settings_get(settings, point, key);
		if (n_in_group > 0 && strcmp(machine, group) != 0) {
			const size_t n = strlen(text);
			snprintf(text + n, MACHINES_BYTES - n, "%s%zu %s%s", n > 0 ? " + " : "", n_in_group, group,
				n_in_group > 1 ? "s" : "");
			n_in_group = 0;
		}
		group = machine;
		n_in_group++;
	}
}

/* A list of machines is stored as the kind `listed`, a word that no user writes. If all points of the file have the same
 * list, this list replaces the word. */
static const char *value_for_people(
	const struct diff_side *side, const char *key, const char *value, char text[MACHINES_BYTES])
{
	if (strcmp(key, MACHINES_KEY) != 0) {
		return value;
	}
	write_machines(side->stored, side->points[0].number, text);
	for (size_t i = 1; i < side->n_points; i++) {
		char other[MACHINES_BYTES];
		write_machines(side->stored, side->points[i].number, other);
		if (strcmp(other, text) != 0) {
			return value;
		}
	}
	return text[0] == '\0' ? value : text;
}

static void print_setting(const struct changes *changes, const struct diff_setting *setting)
{
	const struct diff_texts *values = setting->values;
	printf("%s: ", excerpt(setting->key).text);
	if (values[0].n == 1 && values[1].n == 1) {
		if (changes->paths != NULL && print_changed_source(&changes->diff, changes->paths, setting)) {
			return;
		}
		char a[MACHINES_BYTES], b[MACHINES_BYTES];
		print_two_texts(value_for_people(&changes->diff.sides[0], setting->key, values[0].all[0], a),
			value_for_people(&changes->diff.sides[1], setting->key, values[1].all[0], b));
	} else {
		for (size_t s = 0; s < 2; s++) {
			printf("%s%s", s == 0 ? "" : " -> ", values[s].n == 0 ? "not set" : "");
			print_some(values[s].all, values[s].n);
		}
	}
	puts(setting->is_stated ? "" : " (a default or automatic value)");
}

/* Unstated changes usually follow from the stated ones. Without these, they are changed defaults, and get their values. */
static void print_settings(const struct changes *changes)
{
	const struct diff *diff = &changes->diff;
	const bool versions_differ = strcmp(diff->sides[0].header->synod_version, diff->sides[1].header->synod_version) !=
		0;
	const char *others[NAMES_SHOWN] = {0};
	size_t n_shown = 0, n_others = 0;
	for (const struct diff_setting *setting = diff->settings; setting < diff->settings + diff->n_settings; setting++) {
		if (n_shown < SETTINGS_SHOWN && setting->is_stated == diff->settings[0].is_stated) {
			print_setting(changes, setting);
			n_shown++;
		} else if (n_others++ < NAMES_SHOWN) {
			others[n_others - 1] = setting->key;
		}
	}
	print_also(others, n_others);
	if (versions_differ && diff->n_differing > 0 && changes->paths != NULL) {
		puts("A correction between the two versions of synod may explain the differences: see docs/upgrading.md.");
	}
}

static void print_causes(const struct changes *changes)
{
	const struct diff *diff = &changes->diff;
	for (const struct diff_origin *origin = diff->origins; origin < diff->origins + diff->n_origins; origin++) {
		printf("%s: ", origin->key);
		for (size_t s = 0; s < 2; s++) {
			print_text(origin->values[s] == NULL ? "none" : origin->values[s]);
			fputs(s == 0 ? " -> " : "\n", stdout);
		}
	}
	for (size_t i = 0; i < diff->inputs.n; i++) {
		printf("%s has changed.\n", diff->inputs.all[i]);
	}
	print_settings(changes);
	for (const struct diff_unit *unit = diff->units; unit < diff->units + diff->n_units; unit++) {
		printf("In the table `%s`, the unit of %s is \"%s\" in A and \"%s\" in B\n", unit->table,
			unit->columns[0]->name, excerpt(unit->columns[0]->unit).text, excerpt(unit->columns[1]->unit).text);
	}
	for (size_t s = 0; s < 2; s++) {
		if (diff->sides[s].uncompared.n > 0) {
			printf("These tables or columns are not compared, because only %c has them: ", "AB"[s]);
			print_some(diff->sides[s].uncompared.all, diff->sides[s].uncompared.n);
			puts(".");
		}
	}
}

/* --- Runs --- */

static void print_count(size_t n, const char *of_one, const char *of_many, const char *rest)
{
	if (n > 0) {
		printf("; %zu %s %s", n, n == 1 ? of_one : of_many, rest);
	}
}

static void print_lone_points(const struct diff *diff, size_t s)
{
	const struct diff_side *side = &diff->sides[s];
	const size_t n = side->n_points - diff->n_partners;
	if (n == 0 || diff->n_partners == 0) {
		return;
	}
	const struct diff_point *point = side->points;
	while (point->partner != NULL) {
		point++;
	}
	printf("Sweep points that only %c has: ", "AB"[s]);
	diff_print_point(side, point, stdout);
	if (n > 1) {
		printf(" and %zu more", n - 1);
	}
	putchar('\n');
}

static void print_runs(const struct diff *diff)
{
	const bool repeats_part = diff->rules.is_repetition && diff->rules.only_common;
	if (diff->n_pairs == 0) {
		fputs("The files have no common run", stdout);
	} else {
		printf("%zu of %zu common runs differ", diff->n_differing, diff->n_pairs);
	}
	print_count(diff->n_tolerated, "agrees", "agree", "only within the tolerance");
	print_count(diff_n_failed(diff), "failed", "failed", "in both files");
	for (size_t s = repeats_part; s < 2; s++) {
		print_count(diff->sides[s].runs->n_rows - diff->n_pairs, "is", "are", s == 0 ? "only in A" : "only in B");
	}
	puts(".");
	for (size_t s = repeats_part; s < 2; s++) {
		print_lone_points(diff, s);
	}
	for (enum verdict a = 0; a < VERDICTS; a++) {
		for (enum verdict b = 0; b < VERDICTS; b++) {
			const size_t n = diff->n_verdicts[a][b];
			if (a != b && n > 0) {
				printf("The verdict of %zu run%s changes from %s to %s.\n", n, n == 1 ? "" : "s", verdict_name(a),
					verdict_name(b));
			}
		}
	}
}

/* --- KPIs --- */

static double size_of(const struct diff_mean *mean)
{
	return diff_relative(mean->values[0], mean->values[1]);
}

const struct diff_mean *changes_main_mean(const struct diff_kpi *kpi)
{
	assert(kpi->n_means > 0);
	const struct diff_mean *best = kpi->means;
	for (const struct diff_mean *mean = best + 1; mean < kpi->means + kpi->n_means; mean++) {
		const double p = fmin(mean->p, 2), best_p = fmin(best->p, 2); /* an untested mean comes last */
		if (p < best_p || (p == best_p && size_of(mean) > size_of(best))) {
			best = mean;
		}
	}
	return best;
}

#define AROUND_KPIS ", <>=!" /* the characters that end the name of a KPI in a claim or a list */

enum kpi_rank { RANK_CLAIMED, RANK_IN_SUMMARY, RANK_OTHER, RANK_EQUAL_MEANS, RANKS };

static enum kpi_rank rank_of(const struct diff *diff, const struct diff_kpi *kpi)
{
	const struct point_settings *settings = results_settings(diff->sides[0].file);
	const struct diff_mean *mean = changes_main_mean(kpi);
	if (size_of(mean) < CHANCE_ROUNDING) {
		return RANK_EQUAL_MEANS;
	}
	const char *key;
	for (size_t i = settings_place(settings, "claims."); (key = settings_key(settings, i, "claims.")) != NULL; i++) {
		if (strcmp(strrchr(key, '.'), ".that") == 0 &&
			text_has_part(settings_get(settings, 0, key), AROUND_KPIS, kpi->name)) {
			return RANK_CLAIMED;
		}
	}
	const char *summary = settings_get(settings, mean->point->number, "summary.kpis");
	return text_has_part(summary[0] == '\0' ? USUAL_KPIS : summary, AROUND_KPIS, kpi->name) ? RANK_IN_SUMMARY
																							: RANK_OTHER;
}

enum { CELL_RUNS, CELL_A, CELL_B, CELL_CHANGE, CELLS };

#define CELL_BYTES 64

struct kpi_row {
	char cells[CELLS][CELL_BYTES];
	const struct diff_point *point;
};

static void write_mean(char text[NUMBER_BYTES], double value, int digits)
{
	if (isnan(value)) {
		snprintf(text, NUMBER_BYTES, "none");
	} else if (fabs(value) >= pow(10, digits) && fabs(value) < 1e9) {
		snprintf(text, NUMBER_BYTES, "%.0f", value);
	} else {
		snprintf(text, NUMBER_BYTES, "%.*g", digits, value);
	}
}

/* Counts the common runs of the point that have not failed in either file. */
static size_t count_compared(const struct diff *diff, const struct diff_point *point)
{
	size_t n = 0;
	for (size_t i = point->first_pair; i < point->first_pair + point->n_pairs; i++) {
		n += diff->pairs[i].has_kpis;
	}
	return n;
}

/* A mean leaves out the runs in which the KPI is undefined, so its cell then says how many runs remain. */
static void add_runs_of_mean(char cell[CELL_BYTES], const struct diff *diff, const struct diff_kpi *kpi,
	const struct diff_point *point, size_t side)
{
	size_t n = 0;
	for (size_t i = point->first_pair; i < point->first_pair + point->n_pairs; i++) {
		n += !isnan(diff_value(diff, kpi, i, side));
	}
	if (n > 0 && n < count_compared(diff, point)) {
		snprintf(cell + strlen(cell), CELL_BYTES - strlen(cell), " (%zu run%s)", n, n == 1 ? "" : "s");
	}
}

/* All cells describe the runs of one point. The two means get as many digits as they need to look different. */
static struct kpi_row row_of(const struct diff *diff, const struct diff_kpi *kpi)
{
	const struct diff_mean *mean = changes_main_mean(kpi);
	const double a = mean->values[0], b = mean->values[1];
	struct kpi_row row = {.point = mean->point};
	snprintf(row.cells[CELL_RUNS], CELL_BYTES, "%zu of %zu", mean->n_differing, count_compared(diff, mean->point));
	const int digits_max = a == b ? DIGITS_LEAST : DIGITS_ALL;
	for (int digits = DIGITS_LEAST; digits <= digits_max && strcmp(row.cells[CELL_A], row.cells[CELL_B]) == 0;
		 digits++) {
		write_mean(row.cells[CELL_A], a, digits);
		write_mean(row.cells[CELL_B], b, digits);
	}
	add_runs_of_mean(row.cells[CELL_A], diff, kpi, mean->point, 0);
	add_runs_of_mean(row.cells[CELL_B], diff, kpi, mean->point, 1);
	if (a == 0 || !isfinite(a - b)) {
		return row;
	}
	if (fabs(b / a) > 2) {
		snprintf(row.cells[CELL_CHANGE], NUMBER_BYTES, "x %.3g", b / a);
	} else {
		snprintf(row.cells[CELL_CHANGE], NUMBER_BYTES, "%+.3g %%", 100 * (b - a) / fabs(a));
	}
	return row;
}

static bool is_sweep(const struct diff_side *side)
{
	return side->first_swept < side->verdict;
}

/* Says which runs a row describes, in agreement with changes_main_mean. */
static void print_table_heading(const struct changes *changes)
{
	if (!is_sweep(&changes->diff.sides[0])) {
		puts("Each row describes the runs that both files have:");
	} else if (changes->chance.n_tests > 0) {
		puts("Each row shows the one point of the sweep at which the KPI's change is most significant:");
	} else {
		puts("Each row shows the one point of the sweep at which the KPI's relative change is largest:");
	}
}

/* The first row has the headings. */
static void print_rows(const struct diff_side *side, const char *const *names, const struct kpi_row *rows, size_t n)
{
	const bool has_sweep = is_sweep(side);
	int name_width = 0, widths[CELLS] = {0};
	for (size_t i = 0; i < n; i++) {
		name_width = (int)fmax(name_width, (double)unicode_columns(names[i], strlen(names[i])));
		for (size_t k = 0; k < CELLS; k++) {
			widths[k] = (int)fmax(widths[k], (double)strlen(rows[i].cells[k]));
		}
	}
	for (size_t i = 0; i < n; i++) {
		printf("%-*s", unicode_field(names[i], (size_t)name_width), names[i]);
		for (size_t k = 0; k < CELLS && (has_sweep || rows[i].cells[k][0] != '\0'); k++) {
			printf("  %*s", widths[k], rows[i].cells[k]);
		}
		if (has_sweep && rows[i].point == NULL) {
			fputs("  point", stdout);
		} else if (has_sweep) {
			fputs("  ", stdout);
			diff_print_point(side, rows[i].point, stdout);
		}
		putchar('\n');
	}
}

static void print_kpi_table(const struct changes *changes)
{
	const struct diff *diff = &changes->diff;
	const char **names = memory_zeroed(1 + diff->n_kpis, sizeof(*names));
	struct kpi_row rows[1 + KPIS_SHOWN] = {{{"runs that differ", "mean in A", "mean in B", "change"}}};
	size_t n = 1, n_rows = 1;
	names[0] = "KPI";
	for (enum kpi_rank rank = 0; rank < RANKS; rank++) {
		for (size_t i = 0; i < diff->n_kpis; i++) {
			const struct diff_kpi *kpi = &diff->kpis[i];
			const bool is_shown = changes->chance.n_tests == 0 || changes_main_mean(kpi)->p < CHANCE_LEVEL;
			if (!is_shown || rank_of(diff, kpi) != rank) {
				continue;
			}
			names[n++] = kpi->name;
			if (n_rows <= KPIS_SHOWN) {
				rows[n_rows++] = row_of(diff, kpi);
			}
		}
	}
	if (n_rows > 1) {
		print_table_heading(changes);
		print_rows(&diff->sides[0], names, rows, n_rows);
	}
	print_also(names + n_rows, n - n_rows);
	free(names);
}

static void print_kpis(const struct changes *changes)
{
	const struct diff *diff = &changes->diff;
	if (changes->chance.n_tests > 0) {
		printf(
			"%zu of %zu means differ by more than chance explains (Welch's t-test with Holm's correction, at the 5 %% level). With few runs, even large changes can go unnoticed.\n",
			changes->chance.n_beyond, changes->chance.n_tests);
	} else if (diff->has_other_seeds && diff->n_kpis > 0) {
		printf("The seeds differ, so the changes may be due to chance. Testing this needs at least %d replications.\n",
			CHANCE_RUNS_MIN);
	}
	double largest = 0;
	for (size_t i = 0; i < diff->n_kpis; i++) {
		largest = fmax(largest, diff->kpis[i].largest);
	}
	bool has_kpis = false;
	for (size_t i = 0; i < diff->n_pairs; i++) {
		has_kpis |= diff->pairs[i].has_kpis && diff->pairs[i].grade == DIFF_DIFFERENT;
	}
	if (largest >= LAST_DIGITS) {
		print_kpi_table(changes);
	} else if (diff->n_kpis > 0) {
		printf(
			FOR_CALLER(
				"The largest relative difference in any KPI is only %.2g. Use [[--tolerance]] to accept such differences.\n"),
			largest);
	} else if (has_kpis) {
		puts(diff->rules.has_tolerance ? "No KPI differs by more than the tolerance." : "No KPI differs.");
	}
}

/* --- Claims and tables --- */

static void print_claims(const struct claims claims[2])
{
	size_t n_changed = 0;
	for (size_t i = 0; i < claims[0].n; i++) {
		const struct claim *a = &claims[0].list[i], *b = &claims[1].list[i];
		if (a->result != b->result) {
			printf("A claim changes from %s to %s: ", claim_result_name(a->result), claim_result_name(b->result));
			print_text(a->says);
			putchar('\n');
			n_changed++;
		}
	}
	if (claims[0].n > 0 && n_changed == 0) {
		puts("Every claim keeps its result.");
	}
}

/* A real number gets only the digits that identify it. */
static const char *text_of(enum column_type type, union cell cell, char text[NUMBER_BYTES])
{
	if (type == COLUMN_STRING) {
		return cell.string;
	}
	if (type == COLUMN_INT) {
		snprintf(text, NUMBER_BYTES, "%" PRId64, cell.integer);
		return text;
	}
	real_print(cell.real, text, NUMBER_BYTES);
	return isnan(cell.real) ? "NaN" : text;
}

void changes_print_values(const enum column_type types[2], const union cell cells[2])
{
	char a[NUMBER_BYTES], b[NUMBER_BYTES];
	print_two_texts(text_of(types[0], cells[0], a), text_of(types[1], cells[1], b));
	putchar('\n');
}

void changes_print_cell(const struct diff_table *table)
{
	printf("run %" PRId64, table->runs[0]);
	if (table->runs[0] != table->runs[1]) {
		printf(" (%" PRId64 " in B)", table->runs[1]);
	}
	if (strcmp(table->name, "runs") != 0) {
		printf(", row %" PRIu64, table->row);
	}
	if (table->item >= 0) {
		printf(", item %" PRId64, table->item);
	}
	if (table->node >= 0) {
		printf(", node %" PRId64, table->node);
	}
	printf(", %s: ", table->column == NULL ? "number of rows" : excerpt(table->column).text);
	changes_print_values(table->types, table->cells);
}

void changes_print(const struct changes *changes, bool with_counts)
{
	const struct diff *diff = &changes->diff;
	print_causes(changes);
	if (with_counts) {
		print_runs(diff);
	}
	print_kpis(changes);
	print_claims(changes->claims);
	for (size_t i = 0; i < diff->n_tables && !diff->has_other_seeds; i++) {
		printf("First difference in the table `%s`: ", diff->tables[i].name);
		changes_print_cell(&diff->tables[i]);
	}
}
