/* Reads a date or a time of day from a text, and lists the usual ways to write them. Unlike strptime, the reader uses every
 * field, and knows the calendar. */
#ifndef TABLES_DATES_H
#define TABLES_DATES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct moment {
	int64_t seconds; /* since 1970 in UTC; without a date, since midnight */
	double fraction;
	bool has_date, has_zone;
	char unknown_zone[8]; /* the name of a zone whose offset is unknown, and counts as 0 */
};

enum date_fit {
	DATE_OTHER_FORM,
	DATE_NO_SUCH_DAY, /* such as 30 February, or a Monday that is a Tuesday */
	DATE_FITS,
};

/* A way to write times. */
struct date_form {
	const char *format; /* as for strptime; any usual time of day may follow a format without one */
	/* 0: the form has one meaning. Otherwise it competes with others, and a lower rank is preferred. */
	unsigned rank;
	bool weak;         /* other things are written so too, so that it counts only in a column that must have times */
	unsigned n_digits; /* the text consists of so many digits; 0: any text */
	bool stated;       /* by the user: years may have any number of digits */
	bool leap;         /* dates without a year are in a leap year */
};

/* The last has no format. */
extern const struct date_form date_forms[];

[[nodiscard]] enum date_fit date_read(const char *text, const struct date_form *form, struct moment *out);

/* Has the text one of the usual forms? */
bool date_is_usual(const char *text, bool also_weak);

/* The first field of a format that cannot be read, such as "%Q"; NULL: none. */
const char *date_unknown_field(const char *format);

#endif
