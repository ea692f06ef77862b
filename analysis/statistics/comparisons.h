/* All comparisons between the groups of a KPI, for tables, CSV, JSON and sentences.
 *
 * Groups are either paired or independent (analysis/compare.h). Both cases fill the same members with different tests. */
#ifndef ANALYSIS_COMPARISONS_H
#define ANALYSIS_COMPARISONS_H

#include "kpi_interval.h"
#include "tests.h"

/* Six pairs are the fewest that can give p < .05 in a rank test. Smaller independent groups can, but the Shapiro-Wilk test
 * then rejects mostly because of rounding, and unequal spreads give the Mann-Whitney test too many false findings. */
#define RANKED_MIN 6

/* Why no output gives the tests and intervals of a comparison. */
enum refusal {
	REFUSAL_NONE,
	REFUSAL_GAPS,    /* runs have left work out, which could explain or hide a difference */
	REFUSAL_REMOVAL, /* removal_may_explain */
};

/* Group b compared with group a. Members that do not apply are NaN. */
struct comparison {
	const struct group *a, *b;
	size_t n;                   /* number of pairs; for independent groups, of the values in both */
	size_t n_undefined;         /* excluded pairs, in which the KPI is undefined in one group, or values */
	struct interval difference; /* mean of b less that of a, 95 % */
	struct interval shift;      /* median difference, 95 %, by Hodges and Lehmann */
	struct test t_test;         /* paired, or Welch's */
	struct test rank_test;      /* Wilcoxon signed-rank or Mann-Whitney; for binary KPIs McNemar or Fisher */
	double normal_p;            /* Shapiro-Wilk, for the values of the t-test */
	double holm_p;      /* after Holm's correction: of the rank test for pairs with `can_rank`, else of the t-test */
	double rank_holm_p; /* the same for the rank test */
	double effect;      /* Cohen's d_z, or Hedges' g */
	double rank_effect; /* rank-biserial correlation, or Cliff's delta */
	double cohen_d;     /* of independent groups */
	struct tukey_pair tukey; /* of independent groups, adjusted for all pairs of the part */
	size_t same;             /* an identical comparison; SIZE_MAX: none */
	double paired;           /* 1; 0: the groups are independent */
	bool constant;           /* each group has one value in all replications, so there is no test */
	bool can_rank;           /* there are enough values for the rank test, also after Holm's correction */
	/* Pairs with one and the same difference have no t-test, so Welch's test of their groups stands in. Otherwise p is NaN. */
	struct test unpaired_test;
	struct interval unpaired_difference;
	enum refusal refusal;
};

/* The tests whether any of a part's groups differ. */
struct overall {
	size_t n_groups;        /* for independent groups, only those with a value */
	size_t n;               /* pairs that exist in all groups, or values */
	size_t n_identical;     /* groups that are left out, since their replications are identical */
	struct repeated paired; /* the tests of pairs */
	struct test anova, welch_anova, kruskal_wallis, brown_forsythe; /* those of independent groups */
	struct explained explained;
};

struct comparisons {
	const struct kpi_data *data;
	bool paired;
	bool mixed;              /* paired, but for comparisons of files without the same seeds */
	size_t reference;        /* the level that others are compared with; SIZE_MAX: each with each other */
	struct comparison *list; /* by part */
	size_t n, capacity;
	size_t n_tests;                                      /* in Holm's correction */
	size_t n_repeated, n_equal, n_undefined, n_constant; /* comparisons that it leaves out */
	size_t n_refused;
	struct overall *overall; /* of each part */
	/* Of independent groups, by their place in data->grouping.groups: */
	struct observations *observations;
	double *normal_p;
	/* The ANOVA of two keys, if each pair of their values has runs. Its rows are the compared key. */
	struct two_way two_way;
	const char *second_key; /* NULL: no such ANOVA */
	bool cell_missing;      /* because a pair of their values has no runs */
};

/* `listed` false: there are too many groups for a list of their differences. */
void comparisons_init(struct comparisons *comparisons, const struct kpi_data *data, size_t reference, bool listed);
void comparisons_finish(struct comparisons *comparisons);

/* Does the group lack values of a time that some runs never reach? Tests of the other runs alone could mislead. */
bool group_has_survivors(const struct kpi_data *data, const struct group *group);

/* The kinds of work that the group's runs have left out, or may have left out. */
unsigned group_gaps(const struct group *group);
/* Would the difference praise a cell that has left work out? */
bool comparison_favours_gaps(const struct pivot *pivot, const struct comparison *comparison);

/* An earlier part with identical groups, or SIZE_MAX. O(groups). */
size_t comparisons_same_part(const struct comparisons *comparisons, size_t part);

/* The fewest pairs with which a rank test can give p < .05 after Holm's correction. */
size_t comparisons_pairs_needed(const struct comparisons *all);

#endif
