/* Reads the table `membership` for the figures `seats` and `stakes`, which show one run of each point in a panel. The table
 * has a list of all validators for each review or step, which holds until the next list. */
#ifndef FIGURES_MEMBER_TABLE_H
#define FIGURES_MEMBER_TABLE_H

#include "figures/figure_job.h"

#define MEMBER_PANELS_MAX 12
#define MEMBER_TABLE_EMPTY "no run has the key `membership`"

enum member_column : unsigned char { RUN, TIME, NODE, SEAT, ATTACKER, TOLERATED, MEMBER, STAKE, MEMBER_COLUMNS };
enum { COLOUR_HONEST = 0, COLOUR_ATTACKER = 4 };

/* A run's rows of the table. */
struct member_run {
	size_t first, n_rows, n_validators;
	double end_s;
};

struct member_table {
	const struct block *block; /* the job owns it */
	const struct table_schema *schema;
	int columns[MEMBER_COLUMNS];     /* -1: the figure does not read it */
	struct member_run *runs;         /* by row of the frame */
	size_t shown[MEMBER_PANELS_MAX]; /* rows of the frame */
	struct layout layout;
};

/* Reads the columns up to ATTACKER, and those that have a bit in `further`. False: the file has no table with these columns,
 * and there is nothing to close. */
[[nodiscard]] bool member_table_open(
	struct member_table *table, struct figure_job *job, unsigned further, struct results_error *error);
void member_table_close(struct member_table *table);

double member_entry(const struct member_table *table, size_t row, enum member_column column);

/* Gives each point a panel that shows its first selected run. False: there is no figure, and `error` says why. */
[[nodiscard]] bool member_table_choose_runs(struct member_table *table, struct results_error *error);

/* Writes the first sentence, and then the numbers and the caveats of the shown runs. */
void member_table_caption(const struct member_table *table, const char *first, char caption[CAPTION_MAX]);

#endif
