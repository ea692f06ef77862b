/* The unit that a user's label or name states, as in "Latency (ms)". The numbers follow it, or else the label is refused. */
#ifndef ANALYSIS_STATED_UNITS_H
#define ANALYSIS_STATED_UNITS_H

#include "labels.h"

enum unit_fit {
	UNIT_UNSTATED,
	UNIT_UNCHECKED, /* the text or the numbers have a unit that synod does not know */
	UNIT_CONFLICTS, /* the units measure different things */
	UNIT_FITS,
};

struct stated_unit {
	enum unit_fit fit;
	char unit[24];        /* as written */
	char bare[LABEL_MAX]; /* the text without a unit that fits */
	double scale;         /* if it fits: a number in this unit = the number in its own unit * scale */
};

/* Finds the unit in brackets or at the end, for numbers whose unit is `own`. One that fits wins. `text` may be NULL. */
struct stated_unit stated_unit(const char *text, const char *own);
/* The size of the unit `from` in the unit `to`, in any usual spelling. NaN: they cannot be converted. */
double stated_ratio(const char *from, const char *to);
/* Converts the quantity to the unit that the text states, if that unit fits. */
void quantity_follow(struct quantity *quantity, const char *text);

#endif
