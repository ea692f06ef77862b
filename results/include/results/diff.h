/* The comparison of two results, A and B: which runs they have in common, why these may differ, and by how much they do.
 * docs/reference/differences.md states the rules. Arrays of two have the value of A first.
 *
 * A comparison owns its memory, and borrows the two files. */
#ifndef RESULTS_DIFF_H
#define RESULTS_DIFF_H

#include "results/settings.h"
#include "results/verdict.h"
#include "sim/arena.h"

#define DIFF_ORIGINS_MAX 5

struct diff_rules {
	bool has_tolerance;
	double relative, absolute;
	bool only_common;   /* the files may differ in their runs, and in the order of these */
	bool is_repetition; /* B repeats runs of A, so its further columns and its shard are of no interest */
};

enum diff_grade { DIFF_EQUAL, DIFF_TOLERATED, DIFF_DIFFERENT };

struct diff_texts {
	const char **all;
	size_t n, capacity;
};

/* A point with runs. */
struct diff_point {
	size_t number;
	size_t first_row, n_rows;   /* in the table of runs */
	struct diff_point *partner; /* NULL: none */
	size_t first_pair, n_pairs; /* only in A: its common runs */
};

struct diff_side {
	struct results_file *file;
	const struct results_header *header;
	const struct table_schema *schema; /* of `runs` */
	const struct block *runs;
	int first_swept, verdict; /* columns; the swept keys end before the verdict, and the KPIs follow it */
	struct diff_point *points;
	size_t n_points;
	const struct point_settings *stored; /* NULL: one of the files is from before 0.6 */
	struct point_settings *stated;       /* what the scenario writes out */
	struct diff_texts renamed;           /* lines of `inputs` whose content has another name in the other file */
	struct diff_texts uncompared;        /* TABLE or TABLE.COLUMN, which the other file lacks */
};

/* A common run. */
struct diff_pair {
	size_t rows[2];
	enum diff_grade grade; /* the worst of its cells in all tables */
	bool has_kpis;         /* it has failed in neither file */
};

struct diff_origin {
	const char *key, *values[2]; /* NULL: the file has none */
};

struct diff_setting {
	const char *key;
	struct diff_texts values[2]; /* distinct */
	bool is_stated;
};

/* The means of a KPI over the common runs of a point at which it differs. */
struct diff_mean {
	const struct diff_point *point; /* of A */
	double values[2];
	double p;           /* NaN, unless analysis/diff_chance.h has tested it */
	size_t n_differing; /* runs of this point in which the KPI differs */
};

struct diff_kpi {
	const char *name;
	size_t columns[2];
	size_t n_runs;  /* in which it differs */
	double largest; /* diff_relative in one run */
	struct diff_mean *means;
	size_t n_means;
};

/* The first difference in a table. Among the rows of an item, it is the one in the earliest step. */
struct diff_table {
	const char *name;
	size_t n_runs; /* that differ in this table */
	int64_t runs[2];
	uint64_t row;       /* within the run */
	const char *column; /* NULL: the cells are numbers of rows */
	enum column_type types[2];
	union cell cells[2];
	int64_t item, node; /* of A's row; -1: the table has no such column. A round counts as an item */
	size_t step;        /* the column's place in the way to an item's value; a higher one may be a consequence */
};

/* A table's first column with another unit. */
struct diff_unit {
	const char *table;
	const struct column *columns[2];
};

struct diff {
	struct diff_rules rules;
	struct diff_side sides[2];
	struct arena arena;
	struct diff_texts keys; /* of the settings that may differ between any two points, in order */

	bool is_in_order; /* the tables of runs agree row by row */
	size_t n_partners;
	struct diff_pair *pairs; /* in the order of A */
	size_t n_pairs;

	struct diff_origin origins[DIFF_ORIGINS_MAX];
	struct diff_texts inputs;
	struct diff_setting *settings; /* stated ones first, and then by key */
	size_t n_origins, n_settings;

	size_t n_differing, n_tolerated;
	size_t n_verdicts[VERDICTS + 1][VERDICTS + 1]; /* common runs, by their verdicts in A and B */
	bool has_other_seeds;
	struct diff_kpi *kpis;
	struct diff_table tables[TABLES_MAX];
	struct diff_unit units[TABLES_MAX];
	size_t n_kpis, n_tables, n_units;
};

/* Compares two files. The time is linear in their rows, and only the tables of runs stay in memory. False: a table cannot
 * be read. Call diff_finish in either case. */
bool diff_init(struct diff *diff, struct results_file *a, struct results_file *b, struct diff_rules rules,
	struct results_error *error);
void diff_finish(struct diff *diff);

/* Are the files equal by the rules? */
bool diff_passes(const struct diff *diff);
/* The number of common runs that have failed in both files. */
size_t diff_n_failed(const struct diff *diff);
/* |a - b| / max(|a|, |b|). It has its largest value, 2, also between a finite number and any other value. */
double diff_relative(double a, double b);
/* A KPI of a common run in one file. NaN: the run has failed in either file. */
double diff_value(const struct diff *diff, const struct diff_kpi *kpi, size_t pair, size_t side);
/* May two real numbers count as equal by the rules? */
bool diff_tolerates(const struct diff_rules *rules, double a, double b);
/* Prints the swept values of a point: "protocol=raft, validators=7". */
void diff_print_point(const struct diff_side *side, const struct diff_point *point, FILE *out);

#define OTHER_SCENARIO_BYTES 128

/* Names the first changed setting of two sweeps, which need no runs: "a scenario with another value of `stop.items`". */
const char *diff_other_scenario(
	const struct results_header *a, const struct results_header *b, char out[OTHER_SCENARIO_BYTES]);
/* The same for a setting on which runs depend. False: the words name none. */
bool diff_other_runs(const struct results_header *a, const struct results_header *b, char out[OTHER_SCENARIO_BYTES]);

#endif
