/* Reads numbers as people decorate them: with marks between thousands, a currency, a unit, or as a duration. */
#ifndef TABLES_NOTATION_H
#define TABLES_NOTATION_H

#include "tables/statement.h"

#define NUMERAL_BYTES 64

/* `-$1,234.50` or `(1.234,50 EUR)`, taken apart. */
struct written_number {
	/* The digits with their marks and an exponent; blanks of all kinds are ' ', and apostrophes '\''. */
	char numeral[NUMERAL_BYTES];
	char unit[32]; /* before or behind it; "": none */
	bool negative, bracketed;
	bool attached; /* the unit begins with a letter directly behind the digits, as in `5a` */
};

/* False if the text is no single number. `unit` may stand before the number, like a currency; NULL: none. */
[[nodiscard]] bool number_split(const char *text, const char *unit, struct written_number *out);

/* Is the whole text a currency, such as `$`, `US$`, `€` or `CHF`? */
bool is_currency(const char *text);

/* False if the numeral does not have these marks in their places. */
[[nodiscard]] bool number_value(const struct written_number *number, struct number_marks marks, double *out);
/* The same number as a text with all its digits, such as -1234.50. */
[[nodiscard]] bool number_plain(
	const struct written_number *number, struct number_marks marks, char plain[NUMERAL_BYTES + 1]);

/* Reads `1:30:00`, `-1 days +23:59:58.5`, `2 days, 0:00:01` or `PT1H30M` as seconds. */
[[nodiscard]] bool duration_read(const char *text, double *seconds);

#endif
