#include "tables/meanings.h"

#include "csv_number.h"
#include "notation.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <string.h>

/* A cell with both marks shows their meaning: the later one begins the decimals. */
static struct number_marks marks_in(const char *numeral)
{
	const char *point = strrchr(numeral, '.'), *comma = strrchr(numeral, ',');
	if (point != NULL && comma != NULL && comma > point) {
		return (struct number_marks){',', "."};
	}
	return (struct number_marks){'.', ","};
}

/* With `doubtful`, brackets and a decimal comma count too. Such texts may also be names, such as lists of labels. */
static bool is_quantity(const char *text, bool doubtful)
{
	struct written_number number;
	double value;
	if (!number_split(text, NULL, &number) || (number.bracketed && !doubtful) ||
		!(number_value(&number, marks_in(number.numeral), &value) ||
			(doubtful && number_value(&number, (struct number_marks){',', "."}, &value)))) {
		return false;
	}
	const bool is_code = number.attached && strspn(text, "0123456789") + 1 == strlen(text);
	return !is_code && (strpbrk(number.unit, " 0123456789") == NULL || unit_spelled(number.unit) != NULL);
}

const char *cell_meaning(const char *text)
{
	if (*text == '\0' || cell_is_one_of(text, WORDS_MISSING_USUAL)) {
		return "missing";
	}
	const char *digits = text + (*text == '-' || *text == '+');
	double value;
	if (digits[0] == '0' && isdigit((unsigned char)digits[1])) {
		return "name";
	}
	if (!csv_number(text, '.', &value)) {
		return is_quantity(text, false) ? "quantity" : is_quantity(text, true) ? "doubtful" : "name";
	}
	const bool is_usual = *digits != '.' && text[strlen(text) - 1] != '.' && *text != '+' && strchr(text, 'E') == NULL;
	return is_usual ? "number" : "quantity";
}

const char *heading_meaning(const char *text)
{
	static const char *const roles[] = {"item", "source", "value", "truth"};
	const struct heading heading = heading_read(text);
	char stem[32] = "";
	const char *bracket = strpbrk(text, "([");
	if (bracket != NULL && bracket > text) { /* any unit may follow */
		snprintf(stem, sizeof(stem), "%.*s", (int)(bracket - text) - (bracket[-1] == ' '), text);
	}
	for (size_t i = 0; i < sizeof(roles) / sizeof(roles[0]); i++) {
		if (heading_matches(&heading, roles[i]) == HEADING_EQUALS || cell_is_one_of(stem, roles[i])) {
			return roles[i];
		}
	}
	if (heading_has_only(&heading, WORDS_SENDER)) {
		return "sender";
	}
	return heading_ends_with(&heading, "unit") ? "unit" : "none";
}

const char *cell_as_setting(const char *text, const char *unit, struct arena *arena)
{
	assert(unit != NULL);
	struct written_number number;
	char plain[NUMERAL_BYTES + 1];
	double value;
	if (strchr(text, '.') != NULL && strchr(text, ',') != NULL && number_split(text, NULL, &number) &&
		!number.bracketed && number_plain(&number, marks_in(number.numeral), plain)) {
		text = plain;
		unit = *number.unit != '\0' ? number.unit : unit;
	} else if (*unit != '\0' && strchr(text, ',') != NULL && !csv_may_be_thousands(text) &&
		csv_number(text, ',', &value) && number_split(text, NULL, &number) &&
		number_plain(&number, (struct number_marks){',', NULL}, plain)) {
		text = plain; /* under a unit, `12,5` is no list */
	} else if (!csv_number(text, '.', &value)) {
		return text;
	}
	const size_t size = strlen(text) + strlen(unit) + 2;
	char *both = arena_alloc(arena, size);
	snprintf(both, size, "%s%s%s", text, *unit != '\0' ? " " : "", unit);
	return both;
}
