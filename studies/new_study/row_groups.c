/* See row_groups.h. */
#include "row_groups.h"

#include "tables/headings.h"

#include <stdio.h>
#include <string.h>

/* Whole numbers under a word of the first list, with none but those of the second, number the parts of a cross-validation. */
#define WORDS_FOLD "fold|kfold|cv|split|repeat"
#define WORDS_BESIDE_FOLD "k|test|train|id|index|no|number"

#define WORDS_BESIDE_DATE "of|the|day|week|hour|minute|utc|local|no|num|number"
#define ABBREVIATION_MAX 3 /* letters */
#define DAYS_MAX 31

static const struct date_part {
	const char *words;
	double high;
} date_parts[] = {
	{"year|yr|yy|yyyy|jahr", 9999},
	{"dayofyear|doy|yday|julianday|jday", 366},
	{"quarter|qtr|season", 4},
	{"month|mo|mon|mm|mth|mnth|monat", 12},
	{"week|weekofyear|wk|woche", 53},
	{"day|dy|da|dd|dayofmonth|dayofweek|weekday|wday|dow|tag", 31},
	{"hour|hr|hh|stunde", 24},
	{"minute|min|mi|mn|mm|second|sec|ss", 60},
};

/* The largest value of the part of a date that the heading names; 0: it names none. */
static double date_part_high(const struct heading *heading)
{
	double high = 0;
	for (const struct date_part *part = date_parts; part < date_parts + sizeof(date_parts) / sizeof(*part); part++) {
		char allowed[128];
		snprintf(allowed, sizeof(allowed), "%s|" WORDS_BESIDE_DATE, part->words);
		const bool is_named = heading_has_word(heading, part->words) && heading_has_only(heading, allowed);
		/* `hour` alone is read as a unit, and not as a name. */
		if ((is_named || cell_is_one_of(heading->letters, part->words)) && part->high > high) {
			high = part->high;
		}
	}
	return high;
}

/* Do this column and the next name successive parts of a date, as `Y, M` and `obs_month, obs_day` do? */
static bool begins_date(const struct csv_table *table, size_t column)
{
	static const char *const order[] = {"year|y", "month|m", "day|d", "hour|h"};
	const struct heading own = heading_read(table->column_names[column]);
	const struct heading next = heading_read(column + 1 < table->n_columns ? table->column_names[column + 1] : "");
	const size_t n = own.n_words > 0 ? own.starts[own.n_words - 1] : 0;
	bool begins = false;
	for (size_t i = 0; i + 1 < sizeof(order) / sizeof(*order) && strncmp(own.letters, next.letters, n) == 0; i++) {
		begins |= cell_is_one_of(own.letters + n, order[i]) && cell_is_one_of(next.letters + n, order[i + 1]);
	}
	return begins;
}

/* An abbreviation such as `MO` or `min` has other meanings, so it counts only beside another part of a date. */
static bool is_date_part(const struct csv_table *table, size_t column, const struct column_profile *profile)
{
	const struct heading heading = heading_read(table->column_names[column]);
	const double high = date_part_high(&heading);
	if (profile->high <= DAYS_MAX && (begins_date(table, column) || (column > 0 && begins_date(table, column - 1)))) {
		return true;
	}
	if (high == 0 || profile->low < 0 || profile->high > high) {
		return false;
	}
	bool is_clear = strlen(heading.letters) > ABBREVIATION_MAX || cell_is_one_of(heading.letters, "day|doy");
	for (size_t i = 0; i < table->n_columns && !is_clear; i++) {
		const struct heading other = heading_read(table->column_names[i]);
		is_clear = i != column && (date_part_high(&other) > 0 || column_is_time(table, i));
	}
	return is_clear;
}

bool column_groups_rows(const struct csv_table *table, size_t column, const struct column_profile *profile)
{
	const struct heading heading = heading_read(table->column_names[column]);
	const bool is_fold = heading_has_word(&heading, WORDS_FOLD) &&
		heading_has_only(&heading, WORDS_FOLD "|" WORDS_BESIDE_FOLD);
	return profile->whole && (is_fold || is_date_part(table, column, profile));
}
