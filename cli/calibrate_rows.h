/* `synod calibrate SCENARIO --to ROWS.csv`: compares a scenario with measured rows, fits it, and writes the results. */
#ifndef CLI_CALIBRATE_ROWS_H
#define CLI_CALIBRATE_ROWS_H

#include "command.h"

/* In the order of the command's table. */
enum calibrate_option {
	CALIBRATE_TO,
	CALIBRATE_FIT,
	CALIBRATE_ROWS,
	CALIBRATE_KPI,
	CALIBRATE_AS,
	CALIBRATE_SET,
	CALIBRATE_OUTPUT,
	CALIBRATE_FIGURE,
	CALIBRATE_JSON,
	CALIBRATE_JOBS,
	CALIBRATE_QUIET,
	CALIBRATE_MATRIX, /* this option and the next are for logs; the earlier ones are for rows */
	CALIBRATE_CLIENTS,
	CALIBRATE_FORCE,
	CALIBRATE_COLUMNS,
};

/* Returns the exit status. */
int calibrate_rows(const struct option_values *values, const char *scenario);

#endif
