/* Ranges of swept values without a fixed step: geometric ones, and those from which values are sampled. */
#ifndef RANGES_H
#define RANGES_H

#include "yaml/tree.h"

struct open_range {
	const struct tree *map;
	double from, to;  /* in the unit of storage, such as ns, or in `unit` */
	double factor;    /* 0: not given */
	bool logarithmic; /* `scale: log` */
	bool whole;       /* the values are integers; the caller sets it for plain numbers */
	enum range_kind { RANGE_PLAIN, RANGE_DURATION, RANGE_BYTES, RANGE_RATE, RANGE_BANDWIDTH } kind;
	const char *unit; /* of RANGE_PLAIN */
	/* A normal distribution, of the logarithms if the range is `logarithmic`, which `from` and `to` cut off. */
	bool is_normal;
	double centre, spread; /* the mean and the sd, or the median and the sigma */
	double shares[2];      /* of the whole distribution that lie below `from` and `to` */
};

/* Reads {from, to}, with `factor` or `scale`, or a `distribution`. Returns false after an error. */
[[nodiscard]] bool open_range_read(const struct tree *map, struct open_range *range, struct diagnostics *diagnostics);

/* Writes `from`, `to` and `step` of a linear range in the smallest of their units. Returns the map itself unless they have
 * different units of one kind. */
const struct tree *range_in_one_unit(struct arena *arena, const struct tree *map);

/* The list `from`, `from` * `factor`, ... up to `to`, rounded to about four digits and without repetitions. Without a
 * factor, the values are 2 % apart, or a thousandth of the range if it reaches 0. NULL after an error. */
struct tree *open_range_values(struct arena *arena, const struct open_range *range, struct diagnostics *diagnostics);

/* The value below which lies a share in [0, 1) of the range or distribution, rounded in the same way. */
struct tree *open_range_at(struct arena *arena, const struct open_range *range, double share);

#endif
