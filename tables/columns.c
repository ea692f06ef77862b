/* Finds the wanted columns in the header of a user's file.
 *
 * Identifiers do not count. An exact heading wins, then the only heading that contains a wanted name, and then the only
 * column of numbers. Otherwise, the file is refused. */
#include "sim/columns.h"

#include "base/format_into.h"
#include "base/unicode.h"
#include "column_search.h"
#include "notation.h"
#include "tables/cells.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

bool taking_refuse(struct taking *taking, const char *format, ...)
{
	FORMAT_INTO(taking->error, 256, format);
	return false;
}

/* --- The wanted columns --- */

/* Copies the next of the wanted names. False at the end. */
static bool next_name(const struct want *want, size_t *at, char name[32])
{
	size_t n = strcspn(want->names + *at, "/");
	snprintf(name, 32, "%.*s", (int)n, want->names + *at);
	*at += n + (want->names[*at + n] == '/');
	return n > 0;
}

/* Reads one column from `text` to its `|`. Returns the rest. */
static const char *read_want(const char *text, struct want *want)
{
	const char *next = text + strcspn(text, "|");
	char inside[40] = "";
	size_t first = 0;
	*want = (struct want){.column = SIZE_MAX, .optional = *text == '[', .sorts = *text == '@', .rest = *text == '.'};
	text += want->optional || want->sorts;
	sscanf(text, "%199[^]|(](%39[^)]", want->names, inside);
	size_t n = strlen(want->names);
	want->names[n - (n > 0 && want->names[n - 1] == ' ')] = '\0';
	char *any = strstr(want->names, "/any");
	want->any = any != NULL;
	if (any != NULL) {
		*any = '\0';
	}
	next_name(want, &first, want->name);
	want->way = strstr(inside, "one way") ? WAY_ONE : strstr(inside, "round trip") ? WAY_ROUND : WAY_UNKNOWN;
	want->dates = strstr(inside, "date") != NULL;
	want->unknown = strstr(inside, "unknown") != NULL;
	want->ascending = strstr(inside, "ascending") != NULL;
	want->positive = strstr(inside, "positive") != NULL;
	inside[strcspn(inside, ",")] = '\0';
	want->unit = heading_unit(inside);
	snprintf(
		want->kind, sizeof(want->kind), "%.15s", want->unit == NULL && strcmp(inside, "number") != 0 ? inside : "");
	return next + (*next == '|');
}

bool column_is_wanted(const char *text, const char *columns)
{
	const struct heading heading = heading_read(text);
	for (const char *at = columns; *at != '\0';) {
		struct want want;
		char name[32];
		at = read_want(at, &want);
		for (size_t i = 0; next_name(&want, &i, name);) {
			if (heading_matches(&heading, name) != HEADING_DIFFERS) {
				return true;
			}
		}
	}
	return false;
}

bool columns_need_names(const char *columns)
{
	bool named = columns == NULL;
	for (const char *at = columns; !named && *at != '\0';) {
		struct want want;
		at = read_want(at, &want);
		named = !want.any && !want.rest && !want.sorts;
	}
	return named;
}

/* --- Units --- */

/* Can numbers under this heading be converted to `unit`? */
bool heading_converts(const struct heading *heading, const struct heading_unit *unit)
{
	const struct heading_unit *own = heading->unit;
	return own == NULL ||
		(unit != NULL ? own->dimension == unit->dimension
					  : own->dimension == UNIT_SHARE || own->dimension == UNIT_RATE || own->dimension == UNIT_OTHER ||
					own->name[1] == '\0'); /* a letter may mean anything there */
}

void taking_refuse_unit(const char *name, const char *stated, const char *unit, char error[256])
{
	snprintf(error, 256, "has a column `%s`, which is in %s; %s%s", excerpt(name).text, stated,
		unit[0] == '\0' ? "a number without a unit is needed" : "the unit must be ", unit);
}

bool taking_unit_is_known(
	struct taking *taking, const struct want *want, const struct heading *heading, const char *name)
{
	char word[32];
	if (want->unit != NULL && want->unit->dimension != UNIT_SHARE &&
		heading_has_unknown_unit(heading, want->unit->dimension, word)) {
		return taking_refuse(taking, "has an unknown unit, `%s`, in `%s`: write a unit such as `(%s)` into the heading",
			word, excerpt(name).text, want->unit->name);
	}
	if (want->unit != NULL) {
		heading_note_factor(heading, taking->note);
	}
	return true;
}

bool column_is_numeric(const struct csv_table *table, size_t column)
{
	return table->unreadable == NULL || table->unreadable[column] == NULL;
}

bool column_is_ambiguous(const struct csv_table *table, size_t column)
{
	return !column_is_numeric(table, column) && (table->texts == NULL || table->texts[column] == NULL);
}

/* Is the text a number with a decimal comma or with marks between thousands, such as -0,5 or 1'000.5? 1,2,3 is none. */
static bool has_number_marks(const char *text)
{
	struct written_number number;
	double value;
	if (strpbrk(text, ",'") == NULL || !number_split(text, NULL, &number) || number.unit[0] != '\0') {
		return false;
	}
	const bool apostrophes = strchr(number.numeral, '\'') != NULL;
	return number_value(&number, (struct number_marks){'.', apostrophes ? "'" : ","}, &value) ||
		number_value(&number, (struct number_marks){',', apostrophes ? "'" : "."}, &value);
}

bool column_has_marks(const struct csv_table *table, size_t column)
{
	const char *const *texts = table->texts == NULL ? NULL : table->texts[column];
	size_t i = 0;
	while (texts != NULL && i < table->n_rows && !has_number_marks(texts[i])) {
		i++;
	}
	return texts != NULL && i < table->n_rows;
}

/* Is any cell of the column a number? */
bool column_has_numbers(const struct csv_table *table, size_t column)
{
	size_t i = 0;
	while (i < table->n_rows && isnan(table->cells[i * table->n_columns + column])) {
		i++;
	}
	return i < table->n_rows;
}

/* --- Finding --- */

/* `customer id` is one, but `price index` is none. */
bool heading_is_row_number(const struct heading *heading)
{
	return heading_ends_with(heading, WORDS_ROW_NUMBER_END) ||
		(heading->n_words == 1 && heading_has_word(heading, WORDS_ROW_NUMBER));
}

bool heading_identifies(const struct heading *heading)
{
	return heading_ends_with(heading, WORDS_ROW_NUMBER_END) || heading_has_only(heading, WORDS_IDENTIFIER);
}

/* Does the heading say that the column is computed from the wanted values, as `cumulative stake` and `delay stddev` do? */
static bool is_derived(const struct taking *taking, const struct want *want, const struct heading *heading)
{
	if (want->unit != NULL &&
		(heading_has_word(heading, WORDS_DERIVED) || (want->dates && heading_has_word(heading, WORDS_SPAN)))) {
		return true;
	}
	return taking->table->n_columns > 1 && heading_has_word(heading, WORDS_SUM);
}

enum name_fit { FIT_NONE, FIT_CONTAINS, FIT_SYNONYM, FIT_NAME };

/* How well does the heading fit the wanted names? 0: not at all. A delay in the other direction fits less well. */
static size_t fit_name(const struct want *want, const struct heading *heading)
{
	enum name_fit best = FIT_NONE;
	/* A file may well have several identifiers, and may_be_label finds the rivals of a label. */
	const bool has_order = want->sorts || strcmp(want->kind, "label") == 0;
	const bool may_contain = !want->sorts && (want->kind[0] != '\0' || !heading_identifies(heading));
	char name[32];
	for (size_t i = 0, at = 0; next_name(want, &at, name); i++) {
		const enum heading_match match = heading_matches(heading, name);
		if (match == HEADING_EQUALS && has_order) {
			return sizeof(want->names) - i;
		}
		if (match == HEADING_EQUALS && best < FIT_SYNONYM) {
			best = i == 0 ? FIT_NAME : FIT_SYNONYM;
		} else if (match == HEADING_CONTAINS && may_contain && best == FIT_NONE) {
			best = FIT_CONTAINS;
		}
	}
	const bool is_reversed = want->way != WAY_UNKNOWN && heading->way + want->way == WAY_ONE + WAY_ROUND;
	return best == FIT_NONE ? 0 : 2 * (size_t)best - is_reversed;
}

/* How well does a column fit whose heading has none of the wanted names? 0: not at all. */
static size_t fit_other(const struct taking *taking, const struct want *want, size_t i)
{
	const struct csv_table *table = taking->table;
	const struct heading *heading = &taking->headings[i];
	const size_t n = table->n_columns;
	if (want->sorts) { /* the first column that numbers the validators, under whatever name */
		return heading_has_only(heading, WORDS_VALIDATOR) ? n - i : 0;
	}
	if (want->kind[0] != '\0') { /* the next column, or the last if `...` takes the others */
		return (heading_is_row_number(heading) ? 0 : n) + (taking->wants[0].rest ? i + 1 : n - i);
	}
	/* An optional column must have a unit that says so, or be the only other column. */
	const bool is_only = n == taking->n_values && !heading_has_word(heading, WORDS_OF_LINK);
	if (want->optional && !is_only && (want->unit == NULL || heading->unit == NULL)) {
		return 0;
	}
	/* A column with a wrong cell counts too, since a typing error would otherwise select its neighbour. */
	const bool has_values = column_is_numeric(table, i) || column_has_numbers(table, i) ||
		column_is_ambiguous(table, i) || (want->dates && column_has_dates(table, i));
	const bool identifies = n == 1 ? heading_is_row_number(heading) : heading_identifies(heading);
	return has_values && !identifies && heading_converts(heading, want->unit);
}

/* Lists the columns with this mark for a message: "`a`, `b`". */
static void list_columns(const struct taking *taking, const bool *marks, bool mark, char out[160])
{
	size_t n = 0;
	out[0] = '\0';
	for (size_t i = 0; i < taking->table->n_columns && n < 120; i++) {
		if (marks == NULL || marks[i] == mark) {
			n += (size_t)snprintf(
				out + n, 160 - n, "%s`%s`", n > 0 ? ", " : "", excerpt(taking->table->column_names[i]).text);
		}
	}
}

/* The key that selects this column, or NULL. */
static const char *key_of(const struct taking *taking, const struct want *want)
{
	return want == &taking->wants[taking->n_values - 1] ? taking->request->key : NULL;
}

void taking_begin(struct taking *taking)
{
	taking->note[0] = taking->error[0] = '\0';
	for (const char *at = taking->request->columns; *at != '\0';) {
		assert(taking->n_wants < WANTS_MAX);
		struct want *want = &taking->wants[taking->n_wants++];
		at = read_want(at, want);
		taking->n_values += !want->sorts;
	}
	const size_t n = taking->table->n_columns;
	taking->headings = arena_array(&taking->scratch, struct heading, n + 1);
	taking->used = arena_array(&taking->scratch, bool, n + 1);
	for (size_t i = 0; i < n; i++) {
		taking->headings[i] = table_heading(taking->table, i);
	}
}

/* Is this the electrical power of miners, which stands beside their hash rate? */
static bool is_electrical(const struct taking *taking, const struct want *want, size_t column)
{
	const struct heading *heading = &taking->headings[column];
	bool may_be = strstr(want->names, "hashrate") != NULL && heading_has_word(heading, "power") &&
		!heading_has_word(heading, WORDS_NOT_ELECTRICAL);
	size_t i = 0;
	while (may_be && i < taking->table->n_columns && !heading_has_word(&taking->headings[i], WORDS_HASH_RATE)) {
		i++;
	}
	return may_be && i < taking->table->n_columns;
}

/* Has the column one of the names of a label, or one such as `true_label`? It could then be meant as well as the best one, and would otherwise
 * become a feature that gives the label away. Beside `x`, a column `y` is a coordinate. */
static bool may_be_label(const struct taking *taking, const struct want *want, size_t column)
{
	const struct heading *heading = &taking->headings[column];
	bool named = false;
	char name[32];
	for (size_t at = 0; strcmp(want->kind, "label") == 0 && next_name(want, &at, name);) {
		named = named || heading_matches(heading, name) == HEADING_EQUALS ||
			heading_ends_with(heading, WORDS_LABEL_END);
	}
	return named && !(heading_matches(heading, "y") == HEADING_EQUALS && column_called(taking->table, "x") != SIZE_MAX);
}

/* Would it be a guess to take the column, even if no other one fits? */
static bool is_doubtful(const struct taking *taking, const struct want *want, size_t column)
{
	const struct heading *heading = &taking->headings[column];
	return !want->sorts && want->kind[0] == '\0' && fit_name(want, heading) <= 2 * (size_t)FIT_CONTAINS &&
		(is_derived(taking, want, heading) || !heading_converts(heading, want->unit));
}

/* Finds the best column, by its name or, with `other`, by what else it says. False if several fit equally well. */
static bool find_best(struct taking *taking, struct want *want, bool other)
{
	const size_t n = taking->table->n_columns;
	const bool skips_doubts = want->optional || taking->request->is_stored;
	size_t *fits = arena_array(&taking->scratch, size_t, n + 1), best = 0;
	for (size_t i = 0; i < n; i++) {
		if (taking->used[i] || is_electrical(taking, want, i) || (skips_doubts && is_doubtful(taking, want, i))) {
			continue;
		}
		fits[i] = other ? fit_other(taking, want, i) : fit_name(want, &taking->headings[i]);
		if (fits[i] > best) {
			best = fits[i];
			want->column = i;
		}
	}
	bool *rivals = arena_array(&taking->scratch, bool, n + 1);
	size_t n_rivals = 0;
	for (size_t i = 0; i < n && best > 0; i++) {
		rivals[i] = fits[i] == best || (!taking->used[i] && may_be_label(taking, want, i));
		n_rivals += rivals[i];
	}
	if (n_rivals > 1 && !taking->request->is_stored) {
		char names[160];
		const char *key = key_of(taking, want);
		list_columns(taking, rivals, true, names);
		return taking_refuse(taking, "has several columns for the %s, %s: %s%s%s", want->name, names,
			key == NULL ? "rename all but one" : "select one with `", key == NULL ? "" : key, key == NULL ? "" : "`");
	}
	if (best > 0 && is_doubtful(taking, want, want->column)) { /* a column that fits less well is no better */
		want->column = SIZE_MAX;
		want->any = false;
	}
	return true;
}

/* --- Taking --- */

size_t column_called(const struct csv_table *table, const char *name)
{
	size_t n = table->column_names == NULL ? 0 : table->n_columns;
	for (size_t i = 0; i < n; i++) {
		if (strcmp(table->column_names[i], name) == 0 || strcmp(table_column(table, i).name, name) == 0) {
			return i;
		}
	}
	for (size_t i = 0; i < n; i++) {
		const struct heading heading = heading_read(table->column_names[i]);
		if (heading_matches(&heading, name) == HEADING_EQUALS) {
			return i;
		}
	}
	size_t alike = SIZE_MAX, n_alike = 0;
	for (size_t i = 0; i < n; i++) { /* its unit is unknown to headings */
		if (unicode_same_folded(table_column(table, i).stem, name)) {
			n_alike++;
			alike = i;
		}
	}
	return n_alike == 1 ? alike : SIZE_MAX;
}

/* Do the numbers of the column increase by one from row to row? */
static bool counts_rows(const struct csv_table *table, size_t column)
{
	size_t i = 1;
	while (i < table->n_rows &&
		table->cells[i * table->n_columns + column] == table->cells[(i - 1) * table->n_columns + column] + 1) {
		i++;
	}
	return i >= table->n_rows;
}

/* Finds a wanted column, and notes it if others could have been meant, or if its heading may name an unknown unit. */
static bool find_want(struct taking *taking, struct want *want, bool other)
{
	const struct csv_table *table = taking->table;
	/* The only column of a file is no list of validators, although it may be called so. */
	bool alone = want->sorts && table->n_columns == 1 && !counts_rows(table, 0);
	if (alone || (other && !want->any && !want->sorts)) {
		return true;
	}
	if (!find_best(taking, want, other)) {
		return false;
	}
	if (want->column == SIZE_MAX) {
		return true;
	}
	struct heading *heading = &taking->headings[want->column];
	const char *name = table->column_names[want->column];
	taking->used[want->column] = true;
	if (want->unit != NULL && want->unit->dimension == UNIT_LENGTH && heading->unit == NULL &&
		heading_ends_with(heading, "in")) { /* elsewhere, `in` is a word */
		heading->unit = heading_unit("inch");
	}
	const bool exact = !other && heading_matches(heading, want->name) == HEADING_EQUALS;
	if (want->sorts) {
		return true;
	}
	if (!exact && strcmp(want->kind, "label") == 0) {
		text_add_note(
			taking->note, "the labels are read from column `%s` (%zu rows)", excerpt(name).text, table->n_rows);
	} else if (other && want->optional && want->unit != NULL && heading->unit == NULL) {
		text_add_note(taking->note, "column `%s` is read as the %s in %s: remove it if it is something else",
			excerpt(name).text, want->name, want->unit->name);
	} else if (!exact && table->n_columns > taking->n_values) {
		text_add_note(taking->note, "using column `%s` (%zu rows)", excerpt(name).text, table->n_rows);
	}
	/* Settings of validators, such as the time of a signature, have no usual unit. */
	const bool of_validators = taking->n_wants > taking->n_values;
	if (!want->dates && want->unit != NULL && heading->unit == NULL &&
		(of_validators || (!exact && !other && heading->n_words > 1))) {
		text_add_note(taking->note, "`%s` is assumed to have the unit %s", excerpt(name).text, want->unit->name);
	}
	return true;
}

static void tell_missing(const struct taking *taking)
{
	if (taking->request->is_missing != NULL) {
		*taking->request->is_missing = true;
	}
}

static bool refuse_missing(struct taking *taking, const struct want *want)
{
	const struct csv_table *table = taking->table;
	const char *unit = want->unit == NULL ? "" : want->unit->name, *key = key_of(taking, want);
	char names[160];
	for (size_t i = 0; i < table->n_columns; i++) {
		const struct heading *heading = &taking->headings[i];
		if (!heading_converts(heading, want->unit) && heading_matches(heading, want->name) != HEADING_DIFFERS) {
			taking_refuse_unit(table->column_names[i], heading->unit->name, unit, taking->error);
			return false;
		}
		if (heading_matches(heading, want->name) != HEADING_DIFFERS &&
			!taking_unit_is_known(taking, want, heading, table->column_names[i])) {
			return false;
		}
		const bool has_wrong_cell = want->any && !column_is_numeric(table, i) && column_has_numbers(table, i) &&
			!heading_identifies(heading);
		if (!taking->used[i] && (has_wrong_cell || column_is_ambiguous(table, i))) {
			return taking_refuse(taking, "has an error in %.220s", table->unreadable[i]);
		}
	}
	list_columns(taking, NULL, true, names);
	tell_missing(taking);
	return taking_refuse(taking, "has no column `%s`%s%s%s; its columns are %s%s%s%s", want->name,
		unit[0] == '\0' ? "" : " (", unit, unit[0] == '\0' ? "" : ")", names, key == NULL ? "" : ": select one with `",
		key == NULL ? "" : key, key == NULL ? "" : "`");
}

/* May the column say how often the value beside it occurs? */
static bool is_frequency(const struct taking *taking, size_t column)
{
	const struct csv_table *table = taking->table;
	const struct heading *heading = &taking->headings[column];
	if (!column_is_numeric(table, column)) { /* percentiles, such as p50 */
		const char *text = table->texts == NULL || table->texts[column] == NULL ? "" : table->texts[column][0];
		size_t n = strspn(text + (*text != '\0'), "0123456789.");
		return tolower((unsigned char)*text) == 'p' && n > 1 && text[n + 1] == '\0';
	}
	bool numbers_rows = counts_rows(table, column) && !heading_has_word(heading, WORDS_COUNT);
	bool share = heading->n_words == 1 && heading->unit != NULL && heading->unit->dimension == UNIT_SHARE;
	return share || (heading_has_only(heading, WORDS_FREQUENCY) && !numbers_rows);
}

/* Refuses a single column of values if another one may say how often each of them occurs. */
static bool refuse_frequencies(struct taking *taking)
{
	const struct csv_table *table = taking->table;
	const struct want *want = &taking->wants[0];
	bool alone = taking->n_wants == 1 && want->any && taking->request->chosen == NULL && taking->request->key != NULL;
	for (size_t i = 0; i < table->n_columns && alone && table->n_rows > 1; i++) {
		if (!taking->used[i] && is_frequency(taking, i)) {
			return taking_refuse(taking,
				"has a column `%s`, which may say how often each %s occurs: repeat the rows as often, or, if it does not, write `%s: %s`",
				excerpt(table->column_names[i]).text, want->name, taking->request->key,
				cell_as_yaml(table->column_names[want->column]).text);
		}
	}
	return true;
}

/* Refuses a column without a unit beside one of the same kind that is not in the usual unit. */
static bool refuse_mixed_units(struct taking *taking)
{
	const char *const *names = taking->table->column_names;
	for (size_t i = 0; i < taking->n_wants * taking->n_wants; i++) {
		const struct want *a = &taking->wants[i / taking->n_wants], *b = &taking->wants[i % taking->n_wants];
		if (a->unit == NULL || a->unit != b->unit || a->column == SIZE_MAX || b->column == SIZE_MAX) {
			continue;
		}
		const struct heading_unit *unit = taking->headings[a->column].unit;
		if (unit != NULL && unit != a->unit && unit->dimension == a->unit->dimension &&
			taking->headings[b->column].unit == NULL) {
			return taking_refuse(taking, "has a unit in `%s`, but none in `%s`: write `%s (%s)` or `%s (%s)`",
				excerpt(names[a->column]).text, excerpt(names[b->column]).text, b->name, unit->name, b->name,
				b->unit->name);
		}
	}
	return true;
}

bool taking_find(struct taking *taking)
{
	const char *chosen = taking->request->chosen;
	char names[160];
	if (chosen != NULL) {
		struct want *last = &taking->wants[taking->n_values - 1];
		last->column = column_called(taking->table, chosen);
		if (last->column == SIZE_MAX) {
			list_columns(taking, NULL, true, names);
			tell_missing(taking);
			return taking_refuse(taking, "has no column `%s`; its columns are %s", excerpt(chosen).text, names);
		}
		taking->used[last->column] = true;
	}
	for (int other = 0; other < 2; other++) {
		for (size_t i = 0; i < taking->n_wants; i++) {
			struct want *want = &taking->wants[i];
			if (want->column == SIZE_MAX && !want->rest && !find_want(taking, want, other)) {
				return false;
			}
		}
	}
	for (size_t i = 0; i < taking->n_wants; i++) {
		const struct want *want = &taking->wants[i];
		if (want->column == SIZE_MAX && !want->optional && !want->sorts && !want->rest) {
			return refuse_missing(taking, want);
		}
		list_columns(taking, taking->used, false, names);
		if (want->optional && want->column == SIZE_MAX && names[0] != '\0') {
			text_add_note(taking->note, "no column is called %s; these columns are ignored: %s", want->name, names);
		}
	}
	return refuse_mixed_units(taking) && refuse_frequencies(taking);
}

bool columns_locate(const struct csv_table *header, const struct columns_request *request, size_t *at, char error[256])
{
	char note[TEXT_NOTES_BYTES];
	struct taking taking = {.table = header, .request = request, .note = note, .error = error};
	taking_begin(&taking);
	bool found = taking_find(&taking);
	for (size_t i = 0; i < taking.n_wants; i++) {
		at[i] = taking.wants[i].column;
	}
	arena_finish(&taking.scratch);
	return found;
}

bool columns_need_positions(const struct csv_table *table, const char *columns)
{
	size_t position = 0, n_named = 0;
	for (const char *at = columns; *at != '\0'; position++) {
		struct want want;
		at = read_want(at, &want);
		if (want.optional || want.any || want.rest || want.sorts || position == table->n_columns ||
			!column_is_numeric(table, position)) {
			return false;
		}
		for (size_t i = 0; i < table->n_columns; i++) {
			const struct heading heading = table_heading(table, i);
			const bool is_named = fit_name(&want, &heading) > 0;
			if (is_named && i != position) {
				return false;
			}
			n_named += is_named;
		}
	}
	return n_named < position;
}
