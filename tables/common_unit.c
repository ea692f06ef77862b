/* See tables/common_unit.h.
 *
 * A known unit or currency in brackets, such as `(kg)` or `(EUR/MWh)`, is always read as a unit. Any other word in
 * brackets is normally part of the column's name, as in `SVR (RBF)`. It is read as a unit only if it appears in the
 * headings of all sources, or in that of the true values. To label the values with any other unit, set
 * `workload.unit`. */
#include "tables/common_unit.h"

#include "notation.h"
#include "tables/known_words.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

/* `sensor_g` and `sensor_t` may be names. Endings are units if all columns have units that agree, and one is longer. */
static bool words_count(const struct table_column *columns, size_t n)
{
	bool clear = false;
	for (size_t i = 0; i < n; i++) {
		if (columns[i].unit == NULL || !units_agree(columns[i].unit, columns[0].unit)) {
			return false;
		}
		clear = clear || columns[i].unit_origin > UNIT_FROM_WORD || columns[i].unit->name[1] != '\0';
	}
	return clear;
}

static const struct heading_unit *unit_of(const struct common_unit *common, const struct table_column *column)
{
	return column->unit_origin > UNIT_FROM_WORD || common->words_count ? column->unit : NULL;
}

const struct heading_unit *common_unit_from(const struct common_unit *common, const struct table_column *column)
{
	const struct heading_unit *unit = unit_of(common, column);
	if (unit == NULL || common->unit == NULL || !units_agree(unit, common->unit)) {
		return NULL;
	}
	return unit->size != common->unit->size || unit->zero != common->unit->zero ? unit : NULL;
}

struct common_unit common_unit_find(const struct table_column *columns, size_t n, const char *wanted)
{
	assert(n > 0);
	struct common_unit common = {.text = "", .words_count = words_count(columns, n), .odd = SIZE_MAX};
	size_t bare = SIZE_MAX;
	for (size_t i = 0; i < n; i++) {
		const struct heading_unit *unit = unit_of(&common, &columns[i]);
		if (unit == NULL) {
			bare = bare == SIZE_MAX ? i : bare;
		} else if (common.unit == NULL) {
			common.unit = unit;
			common.text = columns[i].unit_text;
			common.first = i;
		} else if (!units_agree(unit, common.unit) && common.odd == SIZE_MAX) {
			common.odd = i;
		}
		common.converts = common.converts || common_unit_from(&common, &columns[i]) != NULL;
	}
	const struct heading_unit *other = wanted == NULL ? NULL : unit_spelled(wanted);
	if (common.converts && other != NULL && units_agree(other, common.unit)) {
		common.unit = other;
		common.text = wanted;
	}
	common.odd = common.converts && common.odd == SIZE_MAX ? bare : common.odd;
	return common;
}

const struct heading_unit *column_sure_unit(const struct csv_table *table, size_t column)
{
	const struct table_column typed = table_column(table, column);
	const bool known = typed.unit_origin == UNIT_FROM_BRACKETS && typed.unit->dimension != UNIT_OTHER;
	return known || typed.unit_origin >= UNIT_FROM_CELLS ? typed.unit : NULL;
}

static bool is_word_of_unit(const char *word)
{
	return unit_spelled(word) != NULL || is_currency(word) || strstr(word, "°") != NULL ||
		cell_is_one_of(word, "‰|Ω|" WORDS_MEASURE "|" WORDS_OTHER_UNIT "|" WORDS_BRACKETED_UNIT);
}

bool column_unit_may_be_label(const struct table_column *column)
{
	if (column->unit_origin != UNIT_FROM_BRACKETS || column->unit->dimension != UNIT_OTHER) {
		return false;
	}
	/* One known word is enough for a compound unit, such as `EUR/MWh` or `1000 USD`. */
	static const char between[] = " /*^";
	for (const char *at = column->unit_text; *at != '\0'; at += strspn(at, between)) {
		char word[32];
		const size_t n = strcspn(at, between);
		snprintf(word, sizeof(word), "%.*s", (int)n, at);
		if (is_word_of_unit(word)) {
			return false;
		}
		at += n;
	}
	return true;
}

/* Beside `truth (m)`, the word in `radar (metrs)` is meant as a unit, and so is one that the truth has too. */
static bool resembles_unit_of(const struct table_column *source, const struct table_column *truth)
{
	if (truth == NULL || truth->unit == NULL) {
		return false;
	}
	char word[32];
	const struct heading heading = heading_read(source->written);
	return units_agree(source->unit, truth->unit) || heading_has_unknown_unit(&heading, truth->unit->dimension, word);
}

/* A label tells the sources apart, so a word that most of them share is a unit, even if synod does not know it. Boyer and
 * Moore's majority vote finds this word. */
static bool most_share_a_unit(const struct table_column *sources, size_t n)
{
	const struct heading_unit *winner = NULL;
	size_t lead = 0, n_equal = 0;
	for (size_t i = 0; i < n; i++) {
		if (sources[i].unit_origin > UNIT_FROM_WORD) {
			winner = lead == 0 ? sources[i].unit : winner;
			lead = units_agree(sources[i].unit, winner) ? lead + 1 : lead - 1;
		}
	}
	for (size_t i = 0; i < n; i++) {
		n_equal += sources[i].unit_origin > UNIT_FROM_WORD && units_agree(sources[i].unit, winner);
	}
	return 2 * n_equal > n;
}

static void drop_labels(struct table_column *sources, size_t n, const struct table_column *truth)
{
	for (size_t i = 0; i < n; i++) {
		if (sources[i].unit_origin > UNIT_FROM_WORD && sources[i].unit->dimension != UNIT_OTHER) {
			return; /* the user must hear that the other words prevent a conversion */
		}
	}
	if (most_share_a_unit(sources, n)) {
		return;
	}
	for (size_t i = 0; i < n; i++) {
		if (column_unit_may_be_label(&sources[i]) && !resembles_unit_of(&sources[i], truth)) {
			sources[i].unit = NULL;
			sources[i].unit_text = "";
			sources[i].unit_origin = UNIT_FROM_NOWHERE;
		}
	}
}

void columns_of_sources(const struct csv_table *table, const size_t *columns, size_t n,
	const struct table_column *truth, struct table_column *out)
{
	for (size_t i = 0; i < n; i++) {
		out[i] = table_column(table, columns[i]);
	}
	drop_labels(out, n, truth);
}
