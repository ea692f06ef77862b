/* The place of each run in a figure: swept keys become the x axis, colours, tints or panels.
 *
 * Other keys are treated in one of four ways, which the caption states. A key is *inert* if changing it alone changes no
 * value in any replication; each setting of the other keys uses the first level that it has. A key that changes together
 * with another one (`zip`) is its *alias*, and left out. Of the remaining keys, numbers are *fixed* at the largest one
 * for which the most runs have values, since a mean over 4 and 64 validators describes no system. Other keys are
 * *averaged* within each replication, over the settings that all places of the figure have. */
#ifndef ANALYSIS_FACTOR_LAYOUT_H
#define ANALYSIS_FACTOR_LAYOUT_H

#include "runs/frame.h"
#include "runs/theories.h"

#define SETS_MAX 8
#define PLOT_COLOURS 12 /* of style.gp */
#define PLOT_DASHES 6   /* for groups of one colour; their styles follow the two dozen ordinary ones */

/* One visual variable, such as colour: the existing combinations of its factors' levels, in order. */
struct axis {
	size_t n_factors;
	size_t factors[FACTORS_MAX];
	size_t n;       /* at least 1; without factors all runs are at 0 */
	char **names;   /* short, for legends and tics */
	char **whole;   /* the same in up to TIC_SHOWN characters; only if x has one key */
	size_t *styles; /* of colours: a value has the same one in all figures of a file */
	size_t *of_row;
	/* The keys, "reports: ", if neither the names nor the title state one of them; otherwise "". */
	char heading[LABEL_MAX];
};

enum axis_id { AXIS_X, AXIS_COLOUR, AXIS_TINT, AXIS_PANEL, AXIS_N };

struct layout {
	const struct frame *frame;
	bool *used;                   /* rows in the figure */
	bool *valued;                 /* rows with a value */
	bool unassigned[FACTORS_MAX]; /* factors with an effect that have no axis yet */
	struct axis axes[AXIS_N];
	size_t *rows;                 /* all rows, in the order of their place on the x axis */
	size_t *first;                /* by place on the x axis: the index of its first one in `rows`; ends with n_rows */
	char inert[256];              /* labels of inert keys, "a, b and c" */
	char aliased[256];            /* "faults and validators" */
	char fixed[256];              /* "64 validators and 5 attackers" */
	char equal[256];              /* "mad = iqr": panels that layout_merge_panels left out */
	char unshared[256];           /* "alie or fang": settings of averaged keys that are left out */
	bool unlike;                  /* no setting of the averaged keys exists at all places */
	bool without_unsafe;          /* unsafe runs have no value */
	const double *sets[SETS_MAX]; /* of layout_init */
	size_t n_sets;
};

/* Finds inert keys and aliases for n_sets arrays with a value for each row. Factors in the set of bits `keep` never count
 * as inert. The arrays must live as long as the layout. Assign the factors to axes afterwards, and call layout_finish. O(factors * rows log rows). */
void layout_init(
	struct layout *layout, const struct frame *frame, const double *const *sets, size_t n_sets, uint32_t keep);
void layout_assign(struct layout *layout, enum axis_id axis, size_t factor);
void layout_finish(struct layout *layout);
/* Leaves out panels whose runs have the same values as those of an earlier panel. Call it after layout_finish.
 * O(rows log rows * panels). */
void layout_merge_panels(struct layout *layout);
/* Accepts a zeroed layout. */
void layout_free(struct layout *layout);

/* The colour of the i-th group along x if no key determines colours: different ones for names, the same for numbers. */
size_t layout_x_colour(const struct layout *layout, size_t i);

/* The label of the x axis; NULL: no key is on it. */
const char *layout_x_label(const struct layout *layout);

/* The label of a key for a sentence, without the unit in brackets. */
void key_prose(char out[LABEL_MAX], const struct factor *factor);

/* "16,000/s". */
const char *rate_words(double per_s, char out[LABEL_MAX]);

/* The first factor without an axis that has at most max_levels levels, or -1. */
int layout_next(const struct layout *layout, size_t max_levels);
size_t layout_n_unassigned(const struct layout *layout);

/* The rows at a place on the x axis, in ascending order, used or not; SIZE_MAX: all rows, in any order. */
const size_t *layout_rows(const struct layout *layout, size_t x, size_t *n);

/* Writes the values at one place of the figure, one for each replication, without NaN, and returns their number. Keys
 * without an axis are averaged. An index of SIZE_MAX means any. `out` has space for the layout_rows of the place, in
 * which the cost is O(n log n). */
size_t layout_values(const struct layout *layout, const double *values, const size_t place[AXIS_N], double *out);

/* The mean theoretical value of the runs at such a place, in the KPI's unit; NaN unless it is known for all. */
double layout_theory(const struct layout *layout, const struct theories *theories, const size_t place[AXIS_N]);

/* Appends sentences about inert, aliased and averaged keys. `subject` names the quantity that they concern; NULL: the
 * whole figure. */
void layout_describe(const struct layout *layout, const char *subject, char *out, size_t size);

/* Appends sentences about rounded shares, verdicts, equal replications and unanswered items. */
void layout_describe_runs(const struct layout *layout, char *out, size_t size);

/* Assigns keys for a figure with lines. Up to six groups differ by colour. With more groups, `by` (or the first key)
 * determines the colour, and other keys determine up to max_panels panels. */
void layout_lines(struct layout *layout, int by, size_t max_panels);

/* "SUBJECT for each protocol and attack". The title omits keys that a heading or the names of their values state. */
void layout_title(const struct layout *layout, const char *subject, char *out, size_t size);
/* Sets `heading`, for layout_finish. */
void axis_set_heading(struct axis *axis, const struct frame *frame);

#endif
