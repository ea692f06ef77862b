/* The meaning of a column's heading in a data file: its words, its unit, and for delays the direction.
 *
 * Letter case, blanks, underscores, camelCase and a plural do not matter: `Length (cm)`, `length_cm` and `lengthsCm` are
 * the same heading. */
#ifndef SIM_HEADINGS_H
#define SIM_HEADINGS_H

#include "base/text.h"
#include "tables/known_words.h"

#include <stdbool.h>
#include <stddef.h>

enum dimension {
	UNIT_TIME,
	UNIT_LENGTH,
	UNIT_MASS,
	UNIT_SIZE,
	UNIT_BANDWIDTH,
	UNIT_SHARE,
	UNIT_RATE,
	UNIT_UNCLEAR,
	/* No plugin asks for the following ones, and heading_read does not know them. */
	UNIT_OTHER, /* any unit that is only known by its name, such as a currency */
	UNIT_TEMPERATURE,
	UNIT_PRESSURE,
	UNIT_SPEED,
	UNIT_VOLUME,
	UNIT_POWER,
	UNIT_ENERGY,
	UNIT_VOLTAGE,
	UNIT_DENSITY,
	UNIT_PARTS,
};

struct heading_unit {
	const char *name; /* "ms" */
	enum dimension dimension;
	double size;           /* in the smallest unit of its dimension, so that a quotient of two sizes is exact */
	const char *spellings; /* in lower case, separated by `|` */
	double zero;           /* its 0 in that smallest unit, for temperatures */
};

/* A delay from one party to another, or to there and back. */
enum way { WAY_UNKNOWN, WAY_ONE, WAY_ROUND };

#define HEADING_WORDS 16

struct heading {
	char letters[160];                       /* the words in lower case, without anything between them */
	unsigned char starts[HEADING_WORDS + 1]; /* of each word in `letters`, and the end of the last */
	bool aside[HEADING_WORDS];               /* by word: it is a unit or a direction, not a part of the name */
	unsigned n_words;
	const struct heading_unit *unit; /* NULL: none */
	enum way way;
	unsigned bracketed;  /* from 1: the last word that stands alone in brackets behind others; 0: none */
	bool capitalised;    /* that word begins with a capital */
	bool may_be_minutes; /* it has the word `min` outside of brackets, which usually means minimum */
	char multiple[16];   /* the unit with its factor, as in `delay (1/100 s)`; "": it has none */
};

struct heading heading_read(const char *text);

/* Notes a factor before the unit, which may also be a label and is therefore ignored. */
void heading_note_factor(const struct heading *heading, char note[TEXT_NOTES_BYTES]);
/* Does the heading seem to state a unit of this dimension that is not known, as `delay (mus)` does? Copies it to `word`. */
bool heading_has_unknown_unit(const struct heading *heading, enum dimension dimension, char word[32]);

/* The unit with this name ("ms"), or NULL. */
const struct heading_unit *heading_unit(const char *name);
/* The unit with this spelling ("msec"), or NULL. */
const struct heading_unit *heading_unit_spelled(const char *text);

/* Converts a number between units of the same dimension. Either may be NULL: the number stays as it is. */
static inline double heading_convert(double number, const struct heading_unit *from, const struct heading_unit *to)
{
	return from == NULL || to == NULL ? number
		: from->size >= to->size      ? number * (from->size / to->size)
									  : number / (to->size / from->size);
}

/* The unit of any dimension that the whole text spells, or NULL. */
const struct heading_unit *unit_spelled(const char *text);
/* Can numbers be converted between the units? */
bool units_agree(const struct heading_unit *one, const struct heading_unit *other);
/* Converts a value between units that agree. Unlike heading_convert, which suits differences, it respects their zeros. */
double unit_convert(double value, const struct heading_unit *from, const struct heading_unit *to);

enum heading_match {
	HEADING_DIFFERS,
	HEADING_CONTAINS, /* the name and other words: "delay" in "mean delay" */
	HEADING_EQUALS,   /* nothing besides the name, a unit and a direction */
};

/* Compares a heading with a column's name. */
enum heading_match heading_matches(const struct heading *heading, const char *name);

/* Does the heading contain one of the words "a|b|c"? Does its name end with one, as "validator id" does with "id"? */
bool heading_has_word(const struct heading *heading, const char *words);
/* Does the name consist of these words? */
bool heading_has_only(const struct heading *heading, const char *words);
bool heading_ends_with(const struct heading *heading, const char *words);

/* Is the whole text one of the words "a|b|c", in any letter case? */
bool cell_is_one_of(const char *text, const char *words);

#endif
