/* Decides what a cell of a table file is: a number, a number with a unit, a missing value, or a text. */
#ifndef CSV_NUMBER_H
#define CSV_NUMBER_H

#include "notation.h"
#include "tables/headings.h"

/* Reads a number whose decimals follow this mark; '\0': it must be a whole number. Refuses nan, inf and hexadecimal numbers,
 * which data sets do not contain intentionally. */
[[nodiscard]] bool csv_number(const char *text, char mark, double *out);

/* Reads a number with any unit, which is not looked up. */
bool csv_has_unit(const char *text, char mark, double *out, struct written_number *number);
/* Reads a number with a known unit, such as `20 ms`. */
[[nodiscard]] bool csv_quantity(const char *text, char mark, double *out, const struct heading_unit **unit);

/* Could the point or comma separate thousands, as in 1.234? */
bool csv_may_be_thousands(const char *text);

/* Does the text stand for a missing value? */
bool csv_is_missing(const char *text);

/* Does the text hold a value, rather than a name? Unless `strict`, a text such as `5 kg` or `2nd` is a value, too. */
bool csv_is_value(const char *text, bool strict);

/* Is the text a value, or meant as one, such as `$5`, `20 ms`, `inf` or a date? Names such as `95th` are not. */
bool csv_is_nearly_value(const char *text);

/* Replaces typographic minus signs and dashes by `-`, if the text becomes a number by this. Returns whether it did. */
bool csv_minus_replace(char *text);

/* Is it one of the hyphens and dashes U+2010 to U+2014, the minus sign U+2212, or the small or wide hyphen? */
bool csv_is_minus(const char *at);

#endif
