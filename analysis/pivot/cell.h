/* What the files of this folder share. */
#ifndef ANALYSIS_PIVOT_CELL_H
#define ANALYSIS_PIVOT_CELL_H

#include "analysis/pivot.h"
#include "base/note_list.h"

/* The KPI's name; "": the pivot has no KPI, or a column of a user's table. */
const char *pivot_kpi(const struct pivot *pivot);
/* Is the cell one of those for which a setting is omitted? O(settings). */
bool pivot_lacks(const struct pivot *pivot, size_t cell, const struct omission *omission);

/* Are there several values, which differ by rounding errors at most? */
bool are_constant(const double *values, size_t n);
double mean_of(const double *values, size_t n, bool plain_sum);
/* Adds the intervals to a cell that has its mean and its observations. */
void cell_estimate(struct pivot_cell *cell, const struct column *column);

/* Does one of the run's notes concern the KPI? `note` gets the first. */
bool find_note(const struct run_outcome *run, const char *kpi, struct note_record *note);

/* Sets `by_false_alarms` in the measured cells. O(rows). */
void mark_false_alarms(struct pivot *pivot);
/* Sets `seats_lost` in the measured cells. O(rows). */
void mark_removals(struct pivot *pivot);

/* Appends the sentences of CAVEATS_OF_CHANCE. */
void pivot_say_chance(const struct pivot *pivot, char *out, size_t size);

/* The cells of each kind, and why attackers may do more harm than the bounded ones say. */
struct worst_cases {
	size_t n[WORST_UNBOUNDED + 1];
	bool is_searched; /* in a run in which all reports counted */
	bool is_partial, has_history;
};

struct worst_cases worst_cases_of(const struct pivot *pivot);
/* Completes "at least, since". */
const char *worst_cases_reason(const struct worst_cases *cases);

/* Counts the cells in which the drawn attackers never led. `omits_idle`: not those whose only attack had no effect, since
 * a note reports them. */
size_t pivot_count_follower_attacks(const struct pivot *pivot, bool omits_idle);

#endif
