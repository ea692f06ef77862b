#include "notation.h"

#include "base/text_ends.h"
#include "csv_number.h"

#include <assert.h>
#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define CAPITALS "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define DIGITS "0123456789"

/* The bytes of the word if the text begins with it; otherwise 0. */
static size_t bytes_of(const char *text, const char *word)
{
	return text_begins(text, word) ? strlen(word) : 0;
}

/* The bytes of a blank, a no-break space or a thin space at the beginning of the text. */
static size_t blank_at(const char *text)
{
	return bytes_of(text, " ") + bytes_of(text, "\xc2\xa0") + bytes_of(text, "\xe2\x80\xaf") +
		bytes_of(text, "\xe2\x80\x89");
}

static const char *skip_blanks(const char *text)
{
	while (blank_at(text) > 0) {
		text += blank_at(text);
	}
	return text;
}

/* The bytes of a currency such as `$`, `US$`, `€` or `CHF ` at the beginning of the text. */
static size_t currency_at(const char *text)
{
	const size_t n = strspn(text, CAPITALS);
	const unsigned char *sign = (const unsigned char *)text + n;
	if (n > 3) {
		return 0;
	}
	if (sign[0] == '$') {
		return n + 1;
	}
	if (sign[0] == 0xc2 && sign[1] >= 0xa2 && sign[1] <= 0xa5) {
		return n + 2;
	}
	if (sign[0] == 0xe2 && sign[1] == 0x82 && sign[2] >= 0xa0) {
		return n + 3;
	}
	char code[4] = "";
	memcpy(code, text, n);
	return n == 3 && cell_is_one_of(code, WORDS_CURRENCY) ? n : 0;
}

bool is_currency(const char *text)
{
	return *text != '\0' && currency_at(text) == strlen(text);
}

static const char *read_sign(const char *text, struct written_number *out)
{
	const size_t n_minus = csv_is_minus(text) ? strlen("\xe2\x88\x92") : bytes_of(text, "-");
	out->negative |= n_minus > 0;
	return text + n_minus + (*text == '+');
}

/* Copies the digits with their marks. Returns the rest of the text, or NULL if there is no digit or no room. */
static const char *read_numeral(const char *at, struct written_number *out)
{
	size_t n = 0;
	while (n + 8 < sizeof(out->numeral)) {
		const size_t n_blank = blank_at(at), n_apostrophe = bytes_of(at, "'") + bytes_of(at, "\xe2\x80\x99");
		if (isdigit((unsigned char)*at) || ((*at == '.' || *at == ',') && isdigit((unsigned char)at[1]))) {
			out->numeral[n++] = *at++;
		} else if (n > 0 && n_blank + n_apostrophe > 0 && isdigit((unsigned char)at[n_blank + n_apostrophe])) {
			out->numeral[n++] = n_blank > 0 ? ' ' : '\'';
			at += n_blank + n_apostrophe;
		} else {
			break;
		}
	}
	if (n == 0 || isdigit((unsigned char)*at)) {
		return NULL;
	}
	if (*at == '.' && heading_unit_spelled(skip_blanks(at + 1)) != NULL) { /* 5. ms */
		return at + 1;
	}
	if (*at == 'e' || *at == 'E') {
		const size_t n_sign = at[1] == '-' || at[1] == '+', n_digits = strspn(at + 1 + n_sign, DIGITS);
		const size_t n_exponent = n_digits > 0 && n_digits < 4 ? 1 + n_sign + n_digits : 0;
		memcpy(out->numeral + n, at, n_exponent);
		at += n_exponent;
	}
	return at;
}

/* A unit has no digit but a last exponent, and does not begin like the rest of a date, a range or a fraction. */
static bool may_be_unit(const char *text, size_t n)
{
	const size_t n_before_digits = strcspn(text, DIGITS);
	const bool exponent = n_before_digits + 1 == n && n > 1 && strchr("23", text[n - 1]) != NULL && text[n - 2] != ' ';
	return strchr("-+:.,_()*", *text) == NULL && (n_before_digits >= n || exponent);
}

bool number_split(const char *text, const char *unit, struct written_number *out)
{
	*out = (struct written_number){0};
	if (*text >= 'a' && *text <= 'z' && (unit == NULL || *unit != *text)) { /* most names */
		return false;
	}
	const char *at = text, *end = text + strlen(text);
	const char *unit_at = read_sign(at + (*at == '('), out);
	size_t n_unit = currency_at(unit_at);
	if (n_unit == 0 && unit != NULL && *unit != '\0') {
		n_unit = bytes_of(unit_at, unit);
	}
	out->bracketed = *at == '(';
	at = skip_blanks(unit_at + n_unit);
	if (n_unit > 0 && !out->negative && !out->bracketed) {
		out->bracketed = *at == '(';
		at = read_sign(at + out->bracketed, out);
	}
	if (out->bracketed && (out->negative || *--end != ')')) {
		return false;
	}
	out->negative |= out->bracketed;
	const char *rest = read_numeral(at, out);
	if (rest == NULL || (rest < end && n_unit > 0)) {
		return false;
	}
	if (rest < end) {
		unit_at = skip_blanks(rest);
		n_unit = (size_t)(end - unit_at);
		out->attached = isalpha((unsigned char)*rest);
		const bool is_stated = unit != NULL && n_unit == strlen(unit) && bytes_of(unit_at, unit) > 0;
		if (n_unit > 0 && !is_stated && !may_be_unit(unit_at, n_unit)) {
			return false;
		}
	}
	if (n_unit >= sizeof(out->unit)) {
		return false;
	}
	memcpy(out->unit, unit_at, n_unit);
	return true;
}

/* The mark between thousands as it stands in a numeral. */
static char plain_mark(const char *thousands)
{
	if (thousands == NULL) {
		return '\0';
	}
	if (blank_at(thousands) > 0) {
		return ' ';
	}
	return bytes_of(thousands, "\xe2\x80\x99") > 0 ? '\'' : *thousands;
}

bool number_plain(const struct written_number *number, struct number_marks marks, char plain[NUMERAL_BYTES + 1])
{
	assert(marks.decimal != '\0');
	const char thousands = plain_mark(marks.thousands), *at = number->numeral;
	char *to = stpcpy(plain, number->negative ? "-" : "");
	for (bool first = true;; first = false) {
		const size_t n = strspn(at, DIGITS);
		const bool last = thousands == '\0' || at[n] != thousands;
		/* In India, groups before the last have two digits. */
		const bool fits = first ? last || (n >= 1 && n <= 3 && *at != '0') : n == 3 || (n == 2 && !last);
		if (!fits) {
			return false;
		}
		memcpy(to, at, n);
		to += n;
		at += n + !last;
		if (last) {
			break;
		}
	}
	if (*at == marks.decimal) {
		*to++ = '.';
		at++;
	}
	memcpy(to, at, strlen(at) + 1);
	return strpbrk(at, ".,") == NULL;
}

bool number_value(const struct written_number *number, struct number_marks marks, double *out)
{
	char plain[NUMERAL_BYTES + 1];
	return number_plain(number, marks, plain) && csv_number(plain, '.', out);
}

/* The number in the first n bytes of the text; NaN: there is none. */
static double number_before(const char *text, size_t n)
{
	char part[NUMERAL_BYTES] = "";
	double number;
	memcpy(part, text, n < sizeof(part) ? n : 0);
	return csv_number(part, '.', &number) ? number : (double)NAN;
}

static bool read_iso_duration(const char *at, double *seconds)
{
	static const struct {
		char letter;
		bool after_t;
		double seconds;
	} parts[] = {{'W', false, 604800}, {'D', false, 86400}, {'H', true, 3600}, {'M', true, 60}, {'S', true, 1}};
	bool after_t = false, any = false;
	for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++) {
		after_t |= *at == 'T';
		at += *at == 'T';
		const size_t n = strspn(at, DIGITS ".");
		if (n > 0 && at[n] == parts[i].letter && after_t == parts[i].after_t) {
			*seconds += number_before(at, n) * parts[i].seconds;
			at += n + 1;
			any = true;
		}
	}
	return any && *at == '\0' && !isnan(*seconds);
}

bool duration_read(const char *text, double *seconds)
{
	*seconds = 0;
	if (*text == 'P') {
		return read_iso_duration(text + 1, seconds);
	}
	char *at;
	const long first = strtol(text, &at, 10);
	const bool has_days = at > text && strncmp(at, " day", 4) == 0;
	const char *clock = has_days ? at + 4 + strspn(at + 4, "s, +") : text + (*text == '-');
	if (has_days) {
		*seconds = 86400 * (double)first;
	}
	if (has_days && *clock == '\0') {
		return true;
	}
	const char *minutes = clock + strspn(clock, DIGITS);
	double second;
	if (minutes == clock || *minutes != ':' || strspn(minutes + 1, DIGITS) != 2 || minutes[1] > '5' ||
		minutes[3] != ':' || !isdigit((unsigned char)minutes[4]) || !csv_number(minutes + 4, '.', &second) ||
		second >= 60) {
		return false;
	}
	*seconds += 3600 * number_before(clock, (size_t)(minutes - clock)) + 60 * number_before(minutes + 1, 2);
	*seconds = (*seconds + second) * (*text == '-' && !has_days ? -1 : 1);
	return true;
}
