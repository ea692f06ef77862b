#include "csv_number.h"

#include "dates.h"
#include "notation.h"

#include <assert.h>
#include <ctype.h>
#include <math.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

/* The longest number that is read: a double written in full has at most 767 digits. */
#define NUMBER_BYTES_MAX 800

static bool rare_number(const char *text, char mark, double *out)
{
	char copy[NUMBER_BYTES_MAX + 1], *end;
	const size_t n = strlen(text);
	if (n > NUMBER_BYTES_MAX) {
		return false;
	}
	memcpy(copy, text, n + 1);
	if (mark == ',' && strchr(text, '.') == NULL && strchr(text, ',') != NULL) {
		copy[strcspn(copy, ",")] = '.';
	} else if (strchr(text, '.') != NULL && (mark == '\0' || (mark == ',' && csv_may_be_thousands(text)))) {
		return false;
	}
	*out = strspn(copy, "0123456789+-.eE") == n ? strtod(copy, &end) : (double)NAN;
	return n > 0 && isfinite(*out) && *end == '\0';
}

#define DIGITS_MAX 19 /* that 64 bits hold */

/* digits / 10^n, rounded like the result of strtod. */
static double quotient(uint64_t digits, size_t n)
{
	static const double tens[] = {
		1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17, 1e18, 1e19};
	assert(n <= DIGITS_MAX);
	if (digits <= UINT64_C(1) << 53) { /* both are exact */
		return (double)digits / tens[n];
	}
	/* The whole quotient gets at least 62 bits. Its last bit tells whether there is a remainder, which decides ties. */
	__extension__ typedef unsigned __int128 wide;
	const uint64_t divisor = (uint64_t)tens[n];
	const int shift = 62 + __builtin_clzll(digits) - __builtin_clzll(divisor);
	if (shift < 0) {
		return (double)digits;
	}
	const wide dividend = (wide)digits << shift;
	const uint64_t whole = (uint64_t)(dividend / divisor);
	const uint64_t scale_bits = (uint64_t)(1023 - shift) << 52;
	double scale;
	memcpy(&scale, &scale_bits, sizeof(scale));
	return (double)(int64_t)(whole | ((wide)whole * divisor != dividend)) * scale;
}

static const char *add_digits(const char *at, uint64_t *digits)
{
	for (unsigned digit; (digit = (unsigned char)*at - (unsigned)'0') < 10; at++) {
		*digits = *digits * 10 + digit;
	}
	return at;
}

bool csv_number(const char *text, char mark, double *out)
{
	uint64_t digits = 0;
	const char *first = text + (*text == '-'), *point = add_digits(first, &digits);
	const bool has_mark = *point == mark && mark != '\0';
	const char *end = has_mark ? add_digits(point + 1, &digits) : point;
	const size_t n_digits = (size_t)(end - first) - has_mark;
	if (*end != '\0' || n_digits == 0 || n_digits > DIGITS_MAX) {
		return (*end == '\0' || strchr("+.,eE", *end) != NULL) && rare_number(text, mark, out);
	}
	const double value = quotient(digits, (size_t)(end - point) - has_mark);
	*out = *text == '-' ? -value : value;
	return true;
}

bool csv_has_unit(const char *text, char mark, double *out, struct written_number *number)
{
	if (!number_split(text, NULL, number) || number->bracketed || !csv_number(number->numeral, mark, out)) {
		return false;
	}
	*out = number->negative ? -*out : *out;
	return number->unit[0] != '\0';
}

bool csv_quantity(const char *text, char mark, double *out, const struct heading_unit **unit)
{
	struct written_number number;
	*unit = csv_has_unit(text, mark, out, &number) ? heading_unit_spelled(number.unit) : NULL;
	return *unit != NULL;
}

bool csv_may_be_thousands(const char *text)
{
	text += *text == '-' || *text == '+';
	size_t n = strspn(text, "0123456789");
	return n >= 1 && n <= 3 && *text != '0' && (text[n] == '.' || text[n] == ',') &&
		strspn(text + n + 1, "0123456789") == 3 && text[n + 4] == '\0';
}

bool csv_is_missing(const char *text)
{
	return *text == '\0' || (strchr(LETTERS_OF_MISSING, *text) != NULL && cell_is_one_of(text, WORDS_MISSING_NUMBER));
}

/* Skips signs that are neither letters nor ASCII digits: those of ASCII and Latin-1, U+2000 to U+2FFF (punctuation,
 * currencies, mathematics), and U+FE40 to U+FF1F (small and wide signs and digits). */
static const char *skip_signs(const char *text)
{
	const unsigned char *at = (const unsigned char *)text;
	while (*at != '\0') {
		const bool wide = at[0] == 0xef && at[1] >= 0xb9 && (at[1] < 0xbc || (at[1] == 0xbc && at[2] < 0xa0));
		const bool micro = at[0] == 0xc2 && at[1] == 0xb5;
		if (at[0] < 0x80 ? isalnum(at[0]) : !(at[0] == 0xc2 || at[0] == 0xe2 || wide) || micro) {
			break;
		}
		do {
			at++;
		} while ((*at & 0xc0) == 0x80);
	}
	return (const char *)at;
}

bool csv_is_value(const char *cell, bool strict)
{
	if (csv_is_missing(cell)) {
		return *cell != '\0';
	}
	if (cell[strspn(cell, "0123456789+-.,eE")] == '\0') {
		return strpbrk(cell, "0123456789") != NULL;
	}
	/* In a file that may have no header, a cell such as `5 kg` is a value, too. */
	const char *first = skip_signs(cell);
	return !strict && (*first == '\0' || isdigit((unsigned char)*first) || cell_is_one_of(cell, WORDS_INFINITE));
}

bool csv_is_nearly_value(const char *text)
{
	const char *number = skip_signs(text), *rest = number;
	while (isdigit((unsigned char)*rest)) {
		rest = skip_signs(rest + 1);
	}
	return csv_is_value(text, true) || cell_is_one_of(text, WORDS_INFINITE) ||
		(rest > number && (*rest == '\0' || heading_unit_spelled(rest) != NULL)) || date_is_usual(text, false);
}

bool csv_is_minus(const char *at)
{
	return (strncmp(at, "\xe2\x80", 2) == 0 && (unsigned char)at[2] >= 0x90 && (unsigned char)at[2] <= 0x94) ||
		strncmp(at, "\xe2\x88\x92", 3) == 0 || strncmp(at, "\xef\xb9\xa3", 3) == 0 ||
		strncmp(at, "\xef\xbc\x8d", 3) == 0;
}

bool csv_minus_replace(char *text)
{
	char copy[64];
	const char *at = text;
	size_t n = 0;
	for (; *at != '\0' && n < sizeof(copy) - 1; n++) {
		const bool minus = csv_is_minus(at);
		copy[n] = minus ? '-' : *at;
		at += minus ? 3 : 1;
	}
	copy[n] = '\0';
	double number;
	const struct heading_unit *unit;
	const char mark = strchr(copy, ',') != NULL ? ',' : '.';
	const bool replaces = *at == '\0' && text + n < at &&
		(csv_number(copy, mark, &number) || csv_quantity(copy, mark, &number, &unit));
	if (replaces) {
		memcpy(text, copy, n + 1);
	}
	return replaces;
}
