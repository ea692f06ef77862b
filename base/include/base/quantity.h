/* Numbers with units, as scenarios write them.
 *
 * A quantity is a decimal number and a unit, with or without a space between them: `20 ms`, `64 KiB`, `1
 * Gbit/s`, `100 /s`, `1e6`. Integers (ns, bytes) are computed exactly. Reals are the double nearest to the
 * written value. */
#ifndef SIM_QUANTITY_H
#define SIM_QUANTITY_H

#include "sim/money.h"

/* A decimal number: mantissa * 10^exponent. */
struct decimal {
	int64_t mantissa;
	int exponent;
};

struct quantity {
	struct decimal number;
	const char *unit; /* the rest of the text, from the first character of the unit; "" if there is none */
};

enum quantity_problem {
	QUANTITY_FINE,
	QUANTITY_NO_NUMBER, /* the text does not begin with a number, or the number has too many digits */
	QUANTITY_NO_UNIT,   /* the unit is missing, and the number is not 0 */
	QUANTITY_UNKNOWN_UNIT,
	QUANTITY_FRACTION, /* not an integer in the unit of storage */
	QUANTITY_TOO_LARGE,
	QUANTITY_HAS_UNIT, /* a plain number is expected */
};

/* Splits a text into number and unit. False if the text does not begin with a number whose digits fit into an
 * int64. */
[[nodiscard]] bool quantity_split(const char *text, struct quantity *out);

[[nodiscard]] enum quantity_problem quantity_integer(const char *text, int64_t *out);
[[nodiscard]] enum quantity_problem quantity_real(const char *text, double *out);
[[nodiscard]] enum quantity_problem quantity_percent(const char *text, double *out); /* also accepts `2 %` for 0.02 */
/* In ns, rounded to the nearest integer. */
[[nodiscard]] enum quantity_problem quantity_duration(const char *text, sim_time *out);
[[nodiscard]] enum quantity_problem quantity_bytes(const char *text, int64_t *out);
/* Events per second. */
[[nodiscard]] enum quantity_problem quantity_rate(const char *text, double *out);
/* bit/s. */
[[nodiscard]] enum quantity_problem quantity_bandwidth(const char *text, double *out);
/* In units of 10^-18 ether, which is also the meaning of a plain number; between -MONEY_MAX and MONEY_MAX. */
[[nodiscard]] enum quantity_problem quantity_amount(const char *text, money *out);

/* The units of each quantity, for messages and spelling suggestions. */
extern const char *const duration_units[]; /* each ends with NULL */
extern const char *const bytes_units[];
extern const char *const rate_units[];
extern const char *const bandwidth_units[];
extern const char *const amount_units[];

/* These functions print a value into at least 40 bytes, in a form that reads as the same value. A duration
 * uses the largest unit in which it is at least one (1.5 ms). Sizes and bandwidths use the largest unit in
 * which they are integers. */
void integer_print(int64_t value, char *out, size_t size);
void duration_print(sim_time ns, char *out, size_t size);
void bytes_print(int64_t bytes, char *out, size_t size);
void rate_print(double per_s, char *out, size_t size);
void bandwidth_print(double bps, char *out, size_t size);
/* In ether, gwei or units, whichever gives the fewest digits. */
void amount_print(money amount, char *out, size_t size);
/* The shortest decimal that reads as the same double. */
void real_print(double value, char *out, size_t size);
/* A decimal as digits, with an exponent only for very large or very small values. */
void decimal_print(struct decimal value, char *out, size_t size);

#endif
