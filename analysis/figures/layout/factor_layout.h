/* The place of each run in a figure: swept keys become the x axis, colours, tints or panels.
 *
 * A key gets no axis if it is *inert*, which means that it changes no value, or if it is the *alias* of a key that determines
 * it. Other numbers without an axis are *fixed* at the largest one for which the most runs have values, since a mean over 4
 * and 64 validators describes no system. The remaining keys, also inert ones, are *averaged*: each place is a cell of a
 * pivot, which has the rules for this (point_estimate.h). The caption names the keys of each kind. If the user leaves
 * the layout to synod, names are fixed like numbers, so that no mean hides what a key changes. */
#ifndef ANALYSIS_FACTOR_LAYOUT_H
#define ANALYSIS_FACTOR_LAYOUT_H

#include "analysis/pivot.h"
#include "runs/frame.h"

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
	size_t *of_row; /* 0 for a row that is not selected */
	size_t *rows;   /* a selected row of each */
	/* The keys, "reports: ", if neither the names nor the title state one of them; otherwise "". */
	char heading[LABEL_MAX];
	bool ascends; /* its names are ascending numbers, of which a crowded axis may omit some */
};

enum axis_id { AXIS_X, AXIS_COLOUR, AXIS_TINT, AXIS_PANEL, AXIS_N };

/* The fewest and the most replications behind a point; 0: there is no point. */
struct replications {
	size_t least, most;
	bool uneven; /* some averaged settings have more */
};

/* Counts a point with n replications, unless n is 0. */
void replications_add(struct replications *all, size_t n);
/* "10 replications", "8 to 10 replications", "one replication". */
const char *replications_text(struct replications all, char out[64]);

struct layout {
	const struct frame *frame;
	bool *selected; /* the rows that the figure stands for */
	uint64_t inert_keys;
	uint64_t fixed_keys;          /* the figure shows only one value of these */
	bool unassigned[FACTORS_MAX]; /* factors with an effect that have no axis yet */
	struct axis axes[AXIS_N];
	struct pivot_request request; /* a cell for each place; set its options before measuring */
	struct placed *placed;        /* the cells, in the order of their places */
	size_t n_placed;
	const struct shown_kpi *shown[SETS_MAX]; /* of layout_show */
	size_t n_shown;
	struct replications replications; /* of their cells */
	bool hides;                       /* layout_hide_latencies */
	bool marks_all;                   /* set it: troubled points are marked even if they have no mean */
	bool pools;                       /* set it: the figure pools the items or runs of averaged keys */
	bool subtracts;                   /* set it: the figure shows differences of cells */
	bool fixes_names;                 /* set it, or `shown_only` of the frame: only inert keys are averaged */
	bool has_log_x;                   /* set it: the x axis cannot show 0 */
	bool has_own_caption;             /* set it: the caveats follow an author's text, and are for a paper's readers */
	char inert[256];                  /* labels of inert keys, "a, b and c" */
	char aliased[256];                /* "faults and validators" */
	char fixed[FIXED_BYTES];          /* "64 validators and 5 attackers" */
	const double *sets[SETS_MAX];     /* of layout_init */
	size_t n_sets;
};

/* Finds inert keys and aliases for n_sets arrays with a value for each row. Factors in the set of bits `keep` never count
 * as inert. The arrays must live as long as the layout. Assign the factors to axes afterwards, and call layout_finish. O(factors * rows log rows). */
void layout_init(
	struct layout *layout, const struct frame *frame, const double *const *sets, size_t n_sets, uint64_t keep);
/* If the KPI is a latency, points with many unanswered items get no value, as in the table of `run`. Call it before layout_finish. */
void layout_hide_latencies(struct layout *layout, const struct column *kpi);
void layout_assign(struct layout *layout, enum axis_id axis, size_t factor);
/* The same, unless the factor is -1. */
void layout_offer(struct layout *layout, enum axis_id axis, int factor);
/* Assigns further factors to an axis while they have at most `max` combinations; SIZE_MAX: all factors. */
void layout_fill(struct layout *layout, enum axis_id axis, size_t max);
/* Keeps only the runs with this level of an unassigned factor. */
void layout_fix(struct layout *layout, size_t factor, size_t level);
void layout_finish(struct layout *layout);
/* Accepts a zeroed layout. */
void layout_free(struct layout *layout);

/* The colour of the i-th group along x if no key determines colours: different ones for names, the same for numbers. */
size_t layout_x_colour(const struct layout *layout, size_t i);

/* The label of the x axis. Its text is NULL if no key is on that axis. */
struct axis_label layout_x_label(const struct layout *layout);

/* Is the key the number or the list of the nodes of an attack or a fault? */
bool factor_counts_nodes(const struct factor *factor);
/* A share of runs, such as `unsafe`, jumps at a bound. Its line must not cross a number of attackers that was not run. */
bool skips_a_count(const struct shown_kpi *kpi, double a, double b);
#define SKIPPED_COUNTS "For run fractions, lines break at untested attacker counts."

/* "16,000/s". */
const char *rate_words(double per_s, char out[LABEL_MAX]);

/* The first factor without an axis that has at most max_levels levels, or -1. */
int layout_next(const struct layout *layout, size_t max_levels);
size_t layout_n_unassigned(const struct layout *layout);

/* A selected row at a place; SIZE_MAX: there is none. O(log rows). */
size_t layout_row(const struct layout *layout, const size_t place[AXIS_N]);
/* The number at the x-th place along x, as shown; NaN: it is no number. A share of attackers is the one that ran. */
double layout_x_number(const struct layout *layout, size_t x);

/* Appends sentences about the attacks and faults, and about inert and averaged keys. Aliased keys go to `frame->further`. */
void layout_describe(const struct layout *layout, char *out, size_t size);

/* Appends the facts, the marks and the main caveat, and tells the further ones. `intervals`: the figure draws some. */
void layout_describe_runs(const struct layout *layout, bool intervals, char *out, size_t size);
/* Appends what layout_describe says about `described`, and the facts that no caption may lack. A line break precedes each
 * statement, so that a caption of several panels can tell which statements they share. */
void layout_list_statements(const struct layout *layout, const struct layout *described, char *out, size_t size);

struct marks {
	bool has_unsafe, omits; /* the latter: an interval is not drawn */
	bool has_short;         /* cell_is_rough */
	unsigned gaps;          /* of the points with TROUBLE_MARK */
};
/* Adds the marks of the layout's points to `marks`. */
void layout_find_marks(const struct layout *layout, bool intervals, struct marks *marks);
void marks_describe(const struct marks *marks, char *out, size_t size);
/* Does such a list have the statement of n bytes? */
bool statements_have(const char *list, const char *statement, size_t n);

/* The gravest caveat of the shown KPIs. */
struct main_caveat {
	size_t rank;                    /* of pivot_main_caveat */
	char text[CAVEATS_BYTES];       /* with a blank before it; "": there is none */
	char statements[CAVEATS_BYTES]; /* its sentences without the KPI's name, each after a line break */
};
void layout_main_caveat(const struct layout *layout, bool intervals, struct main_caveat *caveat);
/* Gives the frame the caveats that the caption lacks. `told` lists the caption's statements, each after a line break. */
void layout_tell_further(const struct layout *layout, bool intervals, const char *told);
/* Does the KPI itself show all troubled runs, so that a paper's figure needs no marks for them? */
bool layout_shows_troubles(const struct layout *layout);
/* The kinds of their intervals: "Student's t; Wilson". */
const char *layout_interval_words(const struct layout *layout, char out[64]);

/* Assigns keys for a figure with lines. Up to six groups differ by colour. With more groups, `by` (or the first key)
 * determines the colour, and other keys determine up to max_panels panels. */
void layout_lines(struct layout *layout, int by, size_t max_panels);

/* "SUBJECT for each protocol and attack". The title omits keys that a heading or the names of their values state. */
void layout_title(const struct layout *layout, const char *subject, char *out, size_t size);
/* Does that title name this key of an axis? */
bool title_names_key(const struct factor *factor);
/* Sets `heading`, for layout_finish. */
void axis_set_heading(struct axis *axis, const struct frame *frame);

#endif
