#include "tables/account.h"

#include "base/memory.h"
#include "base/text.h"
#include "base/text_wrap.h"
#include "base/unicode.h"
#include "tables/column_types.h"
#include "tables/csv.h"
#include "tables/common_unit.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define LINES_PER_ROLE 16
#define NAMES_COUNTED_MAX 10000
#define NAMES_SHOWN 3
#define NAME_WIDTH_MAX 24

void table_use_leave_out(struct table_use *use, size_t n_rows, const char *reason)
{
	size_t i = 0;
	while (use->left_out[i].reason != NULL && strcmp(use->left_out[i].reason, reason) != 0) {
		i++;
		assert(i < ROW_REASONS_MAX);
	}
	use->left_out[i].reason = reason;
	use->left_out[i].n += n_rows;
}

static void print_rows(const struct csv_table *table, const struct table_use *use, FILE *out)
{
	static const char *const fates[ROW_FATES] = {
		"above the header", "of the header", "with a comment", "empty", "with totals"};
	const struct table_types *types = table->types;
	size_t n_used = table->n_rows;
	while (table->row_names != NULL && n_used > 0 && table->lines[n_used - 1] == 0) {
		n_used--; /* a region that lacks a row or a column */
	}
	size_t n_all = n_used;
	for (size_t i = 0; i < ROW_REASONS_MAX; i++) {
		assert(use->left_out[i].n <= n_used);
		n_used -= use->left_out[i].n;
	}
	fprintf(out, "%zu rows: %zu used", types->n_file_rows, n_used);
	for (size_t i = 0; i < ROW_REASONS_MAX; i++) {
		if (use->left_out[i].n > 0) {
			fprintf(out, ", %zu %s", use->left_out[i].n, use->left_out[i].reason);
		}
	}
	for (enum row_fate fate = ROWS_ABOVE; fate < ROW_FATES; fate++) {
		if (types->n_rows[fate] > 0) {
			const bool skipped = fate == ROWS_ABOVE && types->header_line == 0;
			fprintf(out, ", %zu %s", types->n_rows[fate], skipped ? "above the data" : fates[fate]);
		}
		n_all += types->n_rows[fate];
	}
	if (n_all < types->n_file_rows) {
		assert(table->row_names != NULL);
		fprintf(out, ", %zu without a column", types->n_file_rows - n_all);
	}
	assert(n_all <= types->n_file_rows);
	fputc('\n', out);
}

static void print_moment(double seconds, FILE *out)
{
	const time_t whole = (time_t)floor(seconds);
	struct tm time;
	char text[40] = "";
	if (gmtime_r(&whole, &time) != NULL) {
		strftime(text, sizeof(text), whole % 86400 == 0 ? "%Y-%m-%d" : "%Y-%m-%d %H:%M:%S", &time);
	}
	fputs(text, out);
}

static void print_times(const struct column_times *times, FILE *out)
{
	if (!times->has_dates) {
		fprintf(out, "time from %.15g to %.15g s", times->first_s + times->low_s, times->first_s + times->high_s);
		return;
	}
	fputs("time from ", out);
	print_moment(times->first_s + times->low_s, out);
	fputs(" to ", out);
	print_moment(times->first_s + times->high_s, out);
}

/* The name of a cell, as the run spells it. */
static const char *used_name(
	const struct csv_table *table, size_t row, size_t column, const struct column_use *use, char room[32])
{
	const struct classes *classes = use->classes;
	if (classes == NULL) {
		return cell_name(table, row, column, room);
	}
	assert(classes->same != NULL);
	const char *name = classes_name(classes, table, row, column, room);
	const uint32_t known = name_index_find(&classes->names, name);
	return known == NO_NAME ? name : classes->names.names[classes->same[known]];
}

/* Prints the commonest names, and the rarest one, which may be misspelt. Returns the number of missing cells. */
static size_t print_names(const struct csv_table *table, size_t column, const struct table_use *use, FILE *out)
{
	struct arena scratch = {0};
	struct name_index names = {0};
	size_t *counts = arena_array(&scratch, size_t, NAMES_COUNTED_MAX + 1), n_missing = 0;
	for (size_t row = 0; row < table->n_rows && names.n <= NAMES_COUNTED_MAX; row++) {
		char room[32];
		const char *text = use->columns[column].classes == NULL ? csv_text(table, row, column) : NULL;
		const uint32_t known = text == NULL ? NO_NAME : name_index_find(&names, text);
		if (known != NO_NAME) { /* saves the slow comparison with all spellings of a missing value */
			counts[known]++;
		} else if (cell_is_missing(table, row, column, &use->missing, true)) {
			n_missing++;
		} else {
			counts[name_index_add(&names, used_name(table, row, column, &use->columns[column], room), &scratch)]++;
		}
	}
	const bool counted = names.n <= NAMES_COUNTED_MAX;
	fprintf(out, "%s, %s%u different", table_column(table, column).type == TYPE_TEXT ? "text" : "class",
		counted ? "" : "over ", names.n - !counted);
	for (uint32_t i = 0; i < NAMES_SHOWN && i < names.n && counted; i++) {
		uint32_t best = 0;
		for (uint32_t k = 1; k < names.n; k++) {
			best = counts[k] > counts[best] ? k : best;
		}
		fprintf(out, "%s%s (%zu)", i == 0 ? ": " : ", ", excerpt(names.names[best]).text, counts[best]);
		counts[best] = 0;
	}
	if (counted && names.n > NAMES_SHOWN) {
		uint32_t rarest = 0;
		for (uint32_t k = 1; k < names.n; k++) {
			rarest = counts[k] > 0 && (counts[rarest] == 0 || counts[k] <= counts[rarest]) ? k : rarest;
		}
		fprintf(out, ", %s%s (%zu)", names.n > NAMES_SHOWN + 1 ? "..., " : "", excerpt(names.names[rarest]).text,
			counts[rarest]);
	}
	arena_finish(&scratch);
	return counted ? n_missing : 0;
}

static struct column_profile profile_of(const struct csv_table *table, size_t column, const struct table_use *use)
{
	return use->profiles != NULL ? use->profiles[column] : column_profile(table, column, &use->missing);
}

static bool has_numbers(const struct csv_table *table, size_t column, const struct table_use *use)
{
	const struct column_use *own = &use->columns[column];
	return own->times == NULL && !own->as_names && (own->as_numbers || table_column(table, column).type == TYPE_NUMBER);
}

static void print_content(const struct csv_table *table, size_t column, const struct table_use *use, FILE *out)
{
	const struct column_use *own = &use->columns[column];
	const struct table_column typed = table_column(table, column);
	size_t n_missing = 0;
	if (own->role == NULL) {
		fprintf(out, "%s: %s", table_type_names[typed.type], own->reason != NULL ? own->reason : "it has no role");
	} else if (own->times != NULL) {
		print_times(own->times, out);
	} else if (typed.type == TYPE_UNKNOWN) {
		fputs("empty", out);
	} else if (has_numbers(table, column, use)) {
		const struct column_profile profile = profile_of(table, column, use);
		fputs("number", out);
		if (profile.low <= profile.high) {
			const char *unit = column_unit_may_be_label(&typed) ? "" : typed.unit_text;
			fprintf(
				out, " from %.7g to %.7g%s%s", profile.low, profile.high, *unit != '\0' ? " " : "", excerpt(unit).text);
		}
		n_missing = table->n_rows - profile.n_values;
	} else {
		n_missing = print_names(table, column, use, out);
	}
	if (own->converted_to != NULL) {
		fprintf(out, ", converted to %s", excerpt(own->converted_to).text);
	}
	if (n_missing > 0) {
		fprintf(out, "; %zu missing", n_missing);
	}
	fputc('\n', out);
}

static const char *role_of(const struct column_use *use)
{
	return use->role != NULL ? use->role : "not used";
}

/* Sums up the columns with the role of the column `first`, from that one on. */
static void print_rest(const struct csv_table *table, size_t first, const struct table_use *use, int width, FILE *out)
{
	const char *role = role_of(&use->columns[first]);
	double low = INFINITY, high = -INFINITY;
	size_t n = 0, n_numeric = 0;
	for (size_t i = first; i < table->n_columns; i++) {
		const bool same = strcmp(role_of(&use->columns[i]), role) == 0;
		n += same;
		if (same && use->columns[i].role != NULL && has_numbers(table, i, use)) {
			const struct column_profile profile = profile_of(table, i, use);
			low = fmin(low, profile.low);
			high = fmax(high, profile.high);
			n_numeric++;
		}
	}
	fprintf(out, "  %-*s  %-8s  %zu more from `%s` on", width, "...", role, n,
		excerpt(table_column(table, first).written).text);
	if (low <= high) {
		fprintf(out, ", %zu with numbers from %.7g to %.7g", n_numeric, low, high);
	}
	fputc('\n', out);
}

const char *table_account(const struct csv_table *table, const struct table_use *use, struct arena *arena)
{
	assert(table->types != NULL);
	struct arena scratch = {0};
	struct name_index roles = {0};
	size_t *n_lines = arena_array(&scratch, size_t, table->n_columns), size;
	char *text;
	FILE *out = must(open_memstream(&text, &size));
	int width = 0;
	print_rows(table, use, out);
	for (size_t i = 0; i < table->n_columns && use->columns != NULL; i++) {
		const int n = (int)text_columns(excerpt(table_column(table, i).written).text);
		width = n > width && n <= NAME_WIDTH_MAX ? n : width;
	}
	for (size_t i = 0; i < table->n_columns && use->columns != NULL; i++) {
		const char *role = role_of(&use->columns[i]);
		const size_t n_before = n_lines[name_index_add(&roles, role, &scratch)]++;
		if (n_before < LINES_PER_ROLE) {
			const struct excerpt name = excerpt(table_column(table, i).written);
			fprintf(out, "  %-*s  %-8s  ", unicode_field(name.text, (size_t)width), name.text, role);
			print_content(table, i, use, out);
		} else if (n_before == LINES_PER_ROLE) {
			print_rest(table, i, use, width, out);
		}
	}
	if (table->types->n_unnamed > 0) {
		fprintf(out, "  %-*s  not used  %zu without a name\n", width, "", table->types->n_unnamed);
	}
	if (use->joined != NULL) {
		fprintf(out, "  the rows are joined with %s\n", use->joined);
	}
	if (use->remark != NULL) {
		fprintf(out, "  %s\n", use->remark);
	}
	fclose(out);
	const char *account = arena_strdup(arena, text);
	free(text);
	arena_finish(&scratch);
	return account;
}
