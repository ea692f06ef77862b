/* Handles tables with several quantities for each source, as a benchmark has an answer, a grade and a duration for each model.
 * True classes show which columns are no answers. Where the values do not tell what the user wants to study, the user is asked.
 *
 * If the true values are classes, a column that never contains a true class is not a source.
 *
 * The user is asked for `--truth` or `--sources` if there are no true values, and several columns of numbers as well
 * as several columns of votes. The user is asked for `--sources` if the headings have two recurring parts, as in
 * `a_answer`, `a_score`, `b_answer` and `b_score`, and the values of these columns do not vary together. */
#include "study.h"

#include "base/for_python.h"
#include "base/text.h"
#include "scenarios/scenario.h"
#include "tables/cells.h"
#include "tables/column_types.h"
#include "tables/take_columns.h"

#include <assert.h>
#include <string.h>

#define SEPARATORS "_-.:/ " /* between the parts of a heading */

const bool *study_find_foreign(struct study *study)
{
	const struct readings_outline *outline = &study->outline;
	bool *is_foreign = arena_array(&study->draft.arena, bool, outline->n_sources);
	const char **names = arena_array(&study->draft.arena, const char *, outline->n_sources);
	readings_find_foreign(scenario_point(study->file, 0)->workload.settings, is_foreign);
	size_t n = 0;
	for (uint32_t i = 0; i < outline->n_sources; i++) {
		names[n] = outline->sources[i];
		n += is_foreign[i];
	}
	if (n > 0 && column_called(study->table, names[0]) != NO_COLUMN) {
		fprintf(study->account,
			FOR_CALLER(
				"Columns that never contain a true class are no sources, unless [[--sources]] names them: %s.\n"),
			draft_names(&study->draft, names, n));
	}
	return is_foreign;
}

static bool may_hold_votes(struct study *study, size_t column, const struct column_profile *profile)
{
	const struct csv_table *table = study->table;
	return !study->used[column] && !column_is_time(table, column) && !table_column(table, column).gives_units &&
		!readings_may_label_faults(table, column, profile) && column_n_different(table, column, &study->missing, 1) > 1;
}

bool study_ask_about_votes(struct study *study, struct name_list sources)
{
	if (study_has_labels(study)) {
		return true;
	}
	assert(sources.n > 0);
	const struct csv_table *table = study->table;
	const size_t first = column_called(table, sources.names[0]);
	const bool has_numbers = column_profile(table, first, &study->missing).content == CONTENT_NUMBERS;
	if (!has_numbers || study->outline.has_truth || study_has(study, DATA_TRUTH)) {
		return true;
	}
	struct arena *arena = &study->draft.arena;
	struct column_profile *profiles = arena_array(arena, struct column_profile, table->n_columns);
	bool *shares_names = arena_array(arena, bool, table->n_columns);
	const char **votes = arena_array(arena, const char *, table->n_columns);
	for (size_t i = 0; i < table->n_columns; i++) {
		profiles[i] = column_profile(table, i, &study->missing);
	}
	columns_share_names(table, profiles, shares_names);
	size_t n_votes = 0;
	for (size_t i = 0; i < table->n_columns; i++) {
		if (shares_names[i] && may_hold_votes(study, i, &profiles[i])) {
			votes[n_votes++] = table->column_names[i];
		}
	}
	if (n_votes < 2) {
		return true;
	}
	study_refuse(study,
		FOR_CALLER(
			"%s: the sources may be the columns of numbers %s, or some of the columns of classes %s. Name the column "
			"of the true values with [[--truth]], or the sources with [[--sources]]"),
		study->data, draft_names(&study->draft, sources.names, sources.n), draft_names(&study->draft, votes, n_votes));
	return false;
}

/* The sources whose headings have the same first part, or the same last part. */
struct family {
	size_t n_members;
	const char *first_member; /* among those that belong to a grid; NULL: none has been seen */
};

enum { PART_FIRST, PART_LAST, PARTS };

/* The two families of a source. Both are NULL if its heading has only one part. */
struct source_families {
	struct family *of[PARTS];
};

/* A way to split headings in two: at a separator or else before a capital, and at the first such place or else the last. */
struct splitting {
	bool at_capital, is_early;
};

static bool is_capital(char c)
{
	return c >= 'A' && c <= 'Z';
}

/* Does a word begin with a capital inside the heading, as `Sec` does in `alphaSec` and in `GPTSec`? */
static bool begins_word(const char *heading, const char *at)
{
	const bool is_before_small = at[1] >= 'a' && at[1] <= 'z';
	return at > heading && is_capital(*at) && (!is_capital(at[-1]) || is_before_small);
}

/* Returns the end of the heading's first part. NULL: it has only one part. */
static const char *find_split(const char *heading, struct splitting how)
{
	const char *found = NULL;
	for (const char *at = heading; *at != '\0' && !(how.is_early && found != NULL); at++) {
		if (how.at_capital ? begins_word(heading, at) : strchr(SEPARATORS, *at) != NULL) {
			found = at;
		}
	}
	return found;
}

static void find_families(
	struct study *study, struct name_list sources, struct splitting how, struct source_families *families)
{
	struct arena *arena = &study->draft.arena;
	for (size_t part = 0; part < PARTS; part++) {
		struct name_index parts = {0};
		struct family *all = arena_array(arena, struct family, sources.n);
		for (size_t i = 0; i < sources.n; i++) {
			const char *heading = sources.names[i], *split = find_split(heading, how);
			if (split == NULL) {
				continue;
			}
			const char *first = draft_format(&study->draft, "%.*s", (int)(split - heading), heading);
			const char *last = how.at_capital ? split : split + 1;
			families[i].of[part] = &all[name_index_add(&parts, part == PART_FIRST ? first : last, arena)];
			families[i].of[part]->n_members++;
		}
	}
}

/* A heading belongs to a grid if both its parts recur, as in `a_answer`, `a_sec`, `b_answer` and `b_sec`. Finds two columns in one
 * line of the grid that do not follow each other. Returns false if there are none, as with `a_small` and `a_large`. */
static bool find_unlike_pair(struct study *study, struct name_list sources, struct splitting how, const char *pair[2])
{
	struct source_families *families = arena_array(&study->draft.arena, struct source_families, sources.n);
	find_families(study, sources, how, families);
	for (size_t i = 0; i < sources.n; i++) {
		struct family *const *own = families[i].of;
		if (own[PART_FIRST] == NULL || own[PART_FIRST]->n_members < 2 || own[PART_LAST]->n_members < 2) {
			continue;
		}
		for (size_t part = 0; part < PARTS; part++) {
			if (own[part]->first_member == NULL) {
				own[part]->first_member = sources.names[i];
				continue;
			}
			pair[0] = own[part]->first_member;
			pair[1] = sources.names[i];
			if (!column_follows(study->table, column_called(study->table, pair[0]),
					column_called(study->table, pair[1]), study->outline.n_classes > 0)) {
				return true;
			}
		}
	}
	return false;
}

static bool find_pair_by_any_splitting(struct study *study, struct name_list sources, const char *pair[2])
{
	static const struct splitting all[] = {
		{}, {.is_early = true}, {.at_capital = true}, {.at_capital = true, .is_early = true}};
	for (size_t i = 0; i < sizeof(all) / sizeof(all[0]); i++) {
		if (find_unlike_pair(study, sources, all[i], pair)) {
			return true;
		}
	}
	return false;
}

bool study_ask_about_fields(struct study *study, struct name_list sources)
{
	const char *pair[2];
	if (study_has_labels(study) || !find_pair_by_any_splitting(study, sources, pair)) {
		return true;
	}
	study_refuse(study,
		FOR_CALLER("%s: the table seems to have several columns for each source, and `%s` and `%s` may hold different "
				   "quantities. Name one column for each source with [[--sources]]"),
		study->data, excerpt(pair[0]).text, excerpt(pair[1]).text);
	return false;
}
