#include "dates.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

const struct date_form date_forms[] = {{"%Y-%m-%d"}, {"%Y/%m/%d"}, {"%Y.%m.%d"}, {"%d.%m.%Y"}, {"%d %b %Y"},
	{"%d. %b %Y"}, {"%d-%b-%Y"}, {"%d/%b/%Y"}, {"%b %d, %Y"}, {"%b %d %Y"}, {"%b-%d-%Y"}, {"%Y-%b-%d"},
	{"%b %d %H:%M:%S %Y"}, {"%b %d %H:%M:%S %Z %Y"}, {"%G-W%V-%u"}, {"%Y%m%dT%H%M%S"}, {"%Y%m%dT%H%M%S%z"}, {""},
	{"%d/%m/%Y", 1}, {"%m/%d/%Y", 1}, {"%d-%m-%Y", 1}, {"%m-%d-%Y", 1}, {"%d/%m/%y", 1}, {"%m/%d/%y", 1},
	{"%y/%m/%d", 2}, {"%y-%m-%d", 1}, {"%d-%m-%y", 2}, {"%m-%d-%y", 2}, {"%d-%b-%y", 1}, {"%d %b %y", 1},
	{"%d.%m.%y", 1, true}, {"%y.%m.%d", 2, true}, {"%Y-%m", 1, true}, {"%Y/%m", 1, true}, {"%b %Y", 1, true},
	{"%b-%Y", 1, true}, {"%y-%m", 1, true}, {"%m-%d", 2, true}, {"%H:%M", 1, true}, {"%Y%m%d", 1, true, 8},
	{"%Y%m%d%H", 1, true, 10}, {"%Y%m%d%H%M", 1, true, 12}, {"%Y%m%d%H%M%S", 1, true, 14}, {NULL}};

#define UNSET (-1)

enum field { YEAR, SHORT_YEAR, CENTURY, MONTH, DAY, YEAR_DAY, WEEK, WEEKDAY, HOUR, MINUTE, SECOND, AFTERNOON, FIELDS };

struct fields {
	int of[FIELDS];
	char week_kind;  /* the letter of its field: U, W or V */
	int64_t shift_s; /* seconds since 1970, less the offset of the zone */
	bool stated;
	struct moment *moment;
};

static const struct number_field {
	char letter;
	enum field field;
	int n_digits, low, high;
} number_fields[] = {{'Y', YEAR, 4, 0, 9999}, {'m', MONTH, 2, 1, 12}, {'d', DAY, 2, 1, 31}, {'H', HOUR, 2, 0, 24},
	{'M', MINUTE, 2, 0, 59}, {'S', SECOND, 2, 0, 61}, {'y', SHORT_YEAR, 2, 0, 99}, {'G', YEAR, 4, 0, 9999},
	{'g', SHORT_YEAR, 2, 0, 99}, {'C', CENTURY, 2, 0, 99}, {'e', DAY, 2, 1, 31}, {'j', YEAR_DAY, 3, 1, 366},
	{'U', WEEK, 2, 0, 53}, {'W', WEEK, 2, 0, 53}, {'V', WEEK, 2, 1, 53}, {'u', WEEKDAY, 1, 1, 7},
	{'w', WEEKDAY, 1, 0, 6}, {'k', HOUR, 2, 0, 24}, {'I', HOUR, 2, 1, 12}, {'l', HOUR, 2, 1, 12}, {0}};

static const char *const months[] = {"january", "february", "march", "april", "may", "june", "july", "august",
	"september", "october", "november", "december", NULL};
static const char *const weekdays[] = {
	"sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday", NULL};

/* CST and BST have the offsets of America and Britain, where they alternate with CDT and GMT. */
static const struct {
	const char *name;
	int hours;
} zones[] = {{"Z", 0}, {"UTC", 0}, {"UT", 0}, {"GMT", 0}, {"WET", 0}, {"WEST", 1}, {"BST", 1}, {"CET", 1}, {"CEST", 2},
	{"MEZ", 1}, {"MESZ", 2}, {"EET", 2}, {"EEST", 3}, {"MSK", 3}, {"JST", 9}, {"KST", 9}, {"AEST", 10}, {"AEDT", 11},
	{"NZST", 12}, {"NZDT", 13}, {"EST", -5}, {"EDT", -4}, {"CST", -6}, {"CDT", -5}, {"MST", -7}, {"MDT", -6},
	{"PST", -8}, {"PDT", -7}};

static const char *skip_blanks(const char *at)
{
	while (*at == ' ' || *at == '\t') {
		at++;
	}
	return at;
}

/* --- Fields. Each function returns the rest of the text, or NULL if the text does not fit. --- */

static const char *read_number(const char *text, const struct number_field *field, struct fields *fields)
{
	const char *begin = skip_blanks(text), *at = begin;
	int value = 0;
	while (isdigit((unsigned char)*at) && at - begin < field->n_digits && value * 10 <= field->high) {
		value = 10 * value + (*at++ - '0');
	}
	fields->of[field->field] = value;
	if (field->field == WEEK) {
		fields->week_kind = field->letter;
	}
	const bool too_short = !fields->stated && field->field == YEAR && at - begin < 3;
	return at == begin || too_short || value < field->low || value > field->high ? NULL : at;
}

/* A name may be cut after three or more letters. */
static const char *read_name(const char *text, const char *const *names, int first, int *value)
{
	for (int i = 0; names[i] != NULL && isalpha((unsigned char)*text); i++) {
		size_t n = 0;
		while (names[i][n] != '\0' && tolower((unsigned char)text[n]) == names[i][n]) {
			n++;
		}
		if (n >= 3) {
			*value = first + i;
			return text + n;
		}
	}
	return NULL;
}

static const char *read_fraction(const char *at, struct fields *fields)
{
	double digits = 0, power = 1;
	const char *begin = at;
	for (; isdigit((unsigned char)*at); at++) {
		if (at - begin < 15) {
			digits = 10 * digits + (*at - '0');
			power *= 10;
		}
	}
	fields->moment->fraction = digits / power;
	return at > begin ? at : NULL;
}

static const char *read_half_day(const char *at, struct fields *fields)
{
	const bool afternoon = strncasecmp(at, "pm", 2) == 0;
	if (!afternoon && strncasecmp(at, "am", 2) != 0) {
		return NULL;
	}
	fields->of[AFTERNOON] = afternoon;
	return at + 2;
}

/* +1, +01, +0130 or +01:30. */
static const char *read_offset(const char *at, struct fields *fields)
{
	const size_t n = strspn(at + 1, "0123456789");
	if (n == 0 || n == 3 || n > 4) {
		return NULL;
	}
	const char *end = at + 1 + n;
	long hours = strtol(at + 1, NULL, 10), minutes = 0;
	if (n == 4) {
		minutes = hours % 100;
		hours /= 100;
	} else if (*end == ':' && isdigit((unsigned char)end[1]) && isdigit((unsigned char)end[2])) {
		minutes = 10 * (end[1] - '0') + (end[2] - '0');
		end += 3;
	}
	fields->shift_s -= (*at == '-' ? -60 : 60) * (60 * hours + minutes);
	return hours > 24 || minutes > 59 ? NULL : end;
}

/* A name, an offset, or both, as in GMT+2. A name after an offset only repeats it. */
static const char *read_zone(const char *text, struct fields *fields)
{
	const char *at = skip_blanks(text);
	size_t n = 0, i = 0;
	while (isalpha((unsigned char)at[n]) || (n > 0 && (at[n] == '/' || at[n] == '_'))) {
		n++;
	}
	while (i < sizeof(zones) / sizeof(zones[0]) &&
		(strlen(zones[i].name) != n || strncasecmp(at, zones[i].name, n) != 0)) {
		i++;
	}
	const bool known = i < sizeof(zones) / sizeof(zones[0]), repeats = fields->moment->has_zone;
	fields->moment->has_zone = true;
	if ((at[n] == '+' || at[n] == '-') && (n == 0 || (known && zones[i].hours == 0))) {
		return repeats ? NULL : read_offset(at + n, fields);
	}
	if (known && !repeats) {
		fields->shift_s -= 3600 * (int64_t)zones[i].hours;
	} else if (!repeats) {
		const size_t n_most = sizeof(fields->moment->unknown_zone) - 1, n_kept = n < n_most ? n : n_most;
		memcpy(fields->moment->unknown_zone, at + n - n_kept, n_kept);
	}
	return n > 0 && (known || fields->stated || (n > 1 && at[n - 1] == 'T')) ? at + n : NULL;
}

static const char *read_epoch(const char *at, struct fields *fields)
{
	const size_t n = strspn(at, "0123456789");
	if (n == 0 || n > 15) {
		return NULL;
	}
	fields->shift_s += strtoll(at, NULL, 10);
	fields->moment->has_date = true;
	return at + n;
}

/* The fields that a letter stands for; NULL: it is a single one. */
static const char *expansion(char letter)
{
	switch (letter) {
	case 'F':
		return "%Y-%m-%d";
	case 'D':
	case 'x':
		return "%m/%d/%y";
	case 'T':
	case 'X':
		return "%H:%M:%S";
	case 'R':
		return "%H:%M";
	case 'r':
		return "%I:%M:%S %p";
	case 'c':
		return "%a %b %d %H:%M:%S %Y";
	case 'n':
	case 't':
		return " ";
	default:
		return NULL;
	}
}

static const char *scan(const char *text, const char *format, struct fields *fields);

static const char *read_field(const char *at, char letter, struct fields *fields)
{
	for (const struct number_field *field = number_fields; field->letter != '\0'; field++) {
		if (field->letter == letter) {
			return read_number(at, field, fields);
		}
	}
	switch (letter) {
	case 'b':
	case 'B':
	case 'h':
		return read_name(at, months, 1, &fields->of[MONTH]);
	case 'a':
	case 'A':
		return read_name(at, weekdays, 0, &fields->of[WEEKDAY]);
	case 'p':
	case 'P':
		return read_half_day(at, fields);
	case 'f':
		return read_fraction(at, fields);
	case 'z':
	case 'Z':
		return read_zone(at, fields);
	case 's':
		return read_epoch(at, fields);
	case '%':
		return *at == '%' ? at + 1 : NULL;
	default:
		return expansion(letter) == NULL ? NULL : scan(at, expansion(letter), fields);
	}
}

/* The letter of the field at `format`, behind the flags for printing it. */
static const char *letter_of(const char *format)
{
	format++;
	return isalpha((unsigned char)*format) && *format != 'E' && *format != 'O'
		? format
		: format + strspn(format, "-_^#:EO0123456789");
}

static const char *scan(const char *text, const char *format, struct fields *fields)
{
	const char *at = text;
	for (; *format != '\0' && at != NULL; format++) {
		if (*format == ' ') {
			at = skip_blanks(at);
		} else if (*format != '%') {
			at = *at == *format ? at + 1 : NULL;
		} else if (*(format = letter_of(format)) == '\0') {
			return NULL;
		} else {
			at = read_field(at, *format, fields);
			/* Seconds may have a fraction or none, whatever the format says. */
			const bool seconds = at != NULL && (*format == 'S' || *format == 's');
			const bool announced = seconds && format[1] != '\0' && strncmp(format + 2, "%f", 2) == 0;
			if (announced && *at != format[1]) {
				format += 3;
			} else if (seconds && (*at == '.' || *at == ',') && *at != format[1] && isdigit((unsigned char)at[1])) {
				at = read_fraction(at + 1, fields);
			}
		}
	}
	return at;
}

/* Reads a usual time of day. Without a date it needs seconds or AM, since 10:30 may be minutes and seconds. */
static const char *read_clock(const char *text, bool after_date, struct fields *fields)
{
	const char *at = scan(text, "%H", fields);
	if (at != NULL && *at == '.' && after_date) {
		at = scan(at, ".%M.%S", fields);
	} else if (at != NULL && *at == ':') {
		at = scan(at, ":%M", fields);
		at = at != NULL && *at == ':' ? scan(at, ":%S", fields) : at;
	}
	if (at != NULL && *at != '\0' && (after_date || fields->of[MINUTE] != UNSET)) {
		const char *end = read_half_day(skip_blanks(at), fields);
		at = end == NULL ? at : end;
	}
	for (int i = 0; i < 2 && at != NULL && *at != '\0'; i++) {
		at = read_zone(at, fields);
	}
	const bool complete = fields->of[after_date ? MINUTE : SECOND] != UNSET || fields->of[AFTERNOON] != UNSET;
	return complete ? at : NULL;
}

/* --- The calendar --- */

/* Days from 1 January 1970. The year is counted from March, so that a leap day is its last. Month 13 is the next January. */
static int64_t day_number(int year, int month, int day)
{
	const int64_t years = year + 400 - (month <= 2), months_since_march = (month + 9) % 12;
	const int64_t days = 365 * years + years / 4 - years / 100 + years / 400 + (153 * months_since_march + 2) / 5;
	return days + day - 1 - (719468 + 146097);
}

/* 0 is Sunday. */
static int weekday_of(int64_t day)
{
	return (int)((day % 7 + 11) % 7);
}

static int year_of(const int *of, bool leap)
{
	if (of[YEAR] != UNSET) {
		return of[YEAR];
	}
	if (of[CENTURY] != UNSET) {
		return 100 * of[CENTURY] + (of[SHORT_YEAR] == UNSET ? 0 : of[SHORT_YEAR]);
	}
	if (of[SHORT_YEAR] != UNSET) {
		return of[SHORT_YEAR] + (of[SHORT_YEAR] < 69 ? 2000 : 1900);
	}
	return leap ? 1972 : 1970;
}

/* Weeks of ISO 8601 begin on Monday, and the first has 4 January. Other first weeks begin on the first Sunday or Monday. */
static int64_t week_begin(int year, int week, char kind)
{
	const int64_t latest = day_number(year, 1, kind == 'V' ? 4 : 7);
	return latest - (weekday_of(latest) + 7 - (kind != 'U')) % 7 + 7 * (int64_t)(week - 1);
}

/* False if there is no such day. */
static bool find_day(const struct fields *fields, bool leap, int64_t *day)
{
	const int *of = fields->of, year = year_of(of, leap);
	const bool has_year = of[YEAR] != UNSET || of[SHORT_YEAR] != UNSET;
	const int month = of[MONTH] == UNSET ? 1 : of[MONTH];
	const int weekday = of[WEEKDAY] % 7;
	bool exists = true;
	*day = day_number(year, month, of[DAY] == UNSET ? 1 : of[DAY]);
	if (of[DAY] != UNSET) {
		exists = of[DAY] <= 28 || *day < day_number(year, month + 1, 1);
	} else if (of[YEAR_DAY] != UNSET) {
		*day = day_number(year, 1, of[YEAR_DAY]);
		exists = *day < day_number(year + 1, 1, 1);
	} else if (of[WEEK] != UNSET) {
		*day = week_begin(year, of[WEEK], fields->week_kind);
		exists = *day < week_begin(year + 1, 1, fields->week_kind);
		*day += weekday == UNSET ? 0 : (weekday + 7 - weekday_of(*day)) % 7;
	} else if (weekday != UNSET) { /* a week from Monday */
		*day += (weekday + 6) % 7;
		return !has_year && of[MONTH] == UNSET;
	}
	return exists && (weekday == UNSET || !has_year || weekday == weekday_of(*day));
}

static enum date_fit finish(const struct fields *fields, const struct date_form *form)
{
	const int *of = fields->of;
	int hour = of[HOUR] == UNSET ? 0 : of[HOUR];
	const int minute = of[MINUTE] == UNSET ? 0 : of[MINUTE];
	const int second = of[SECOND] == UNSET ? 0 : of[SECOND];
	if (of[AFTERNOON] != UNSET && !form->stated && (hour < 1 || hour > 12)) {
		return DATE_OTHER_FORM;
	}
	if (of[AFTERNOON] != UNSET && hour <= 12) {
		hour = hour % 12 + 12 * of[AFTERNOON];
	}
	if ((hour == 24 && minute + second > 0) || (form->n_digits > 0 && (of[YEAR] < 1900 || of[YEAR] >= 2100))) {
		return DATE_OTHER_FORM;
	}
	int64_t day;
	const bool exists = find_day(fields, form->leap, &day);
	for (enum field field = YEAR; field <= WEEKDAY; field++) {
		fields->moment->has_date |= of[field] != UNSET;
	}
	fields->moment->seconds = 86400 * day + (3600 * hour + 60 * minute + second) + fields->shift_s;
	return exists ? DATE_FITS : DATE_NO_SUCH_DAY;
}

enum date_fit date_read(const char *text, const struct date_form *form, struct moment *out)
{
	struct fields fields = {.stated = form->stated, .moment = out};
	*out = (struct moment){0};
	for (enum field field = YEAR; field < FIELDS; field++) {
		fields.of[field] = UNSET;
	}
	if (form->n_digits > 0 && strlen(text) != form->n_digits) {
		return DATE_OTHER_FORM;
	}
	const bool names_weekday = form->stated &&
		(strstr(form->format, "%a") != NULL || strstr(form->format, "%A") != NULL ||
			strstr(form->format, "%c") != NULL);
	const char *at = names_weekday ? NULL : read_name(text, weekdays, 0, &fields.of[WEEKDAY]);
	at = scan(at == NULL ? text : at + strspn(at, ",. "), form->format, &fields);
	if (at != NULL && *form->format == '\0') {
		at = read_clock(at, false, &fields);
	} else if (at != NULL && *at != '\0' && fields.of[HOUR] == UNSET &&
		fields.of[DAY] + fields.of[WEEKDAY] > 2 * UNSET) {
		const size_t n_between = strspn(at, "Tt ,:_");
		at = n_between > 0 ? read_clock(at + n_between, true, &fields) : NULL;
	}
	return at == NULL || *at != '\0' ? DATE_OTHER_FORM : finish(&fields, form);
}

bool date_is_usual(const char *text, bool also_weak)
{
	struct moment moment;
	int number;
	if (isalpha((unsigned char)*text) && read_name(text, months, 1, &number) == NULL &&
		read_name(text, weekdays, 0, &number) == NULL) {
		return false;
	}
	const bool has_digits = strpbrk(text, "0123456789") != NULL;
	for (const struct date_form *form = date_forms; has_digits && form->format != NULL; form++) {
		if ((also_weak || !form->weak) && date_read(text, form, &moment) != DATE_OTHER_FORM) {
			return true;
		}
	}
	return false;
}

const char *date_unknown_field(const char *format)
{
	for (const char *at = strchr(format, '%'); at != NULL; at = strchr(letter_of(at) + 1, '%')) {
		const char letter = *letter_of(at);
		const struct number_field *field = number_fields;
		while (field->letter != '\0' && field->letter != letter) {
			field++;
		}
		if (letter == '\0' ||
			(field->letter == '\0' && expansion(letter) == NULL && strchr("bBhaApPfzZs%", letter) == NULL)) {
			return at;
		}
	}
	return NULL;
}
