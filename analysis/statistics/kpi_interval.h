/* The values of one KPI, grouped by a key, for all outputs of `synod stats`. */
#ifndef ANALYSIS_KPI_DATA_H
#define ANALYSIS_KPI_DATA_H

#include "analysis/compare.h"

#include "tests.h"
#include "runs/grouping.h"

struct kpi_data {
	const struct compare_request *request;
	const char *kpi;
	struct frame frame;
	struct grouping grouping;
	struct column column;    /* of the KPI */
	bool binary;             /* 0 or 1 in each run: the mean is a share of runs */
	bool share;              /* in [0, 1] */
	uint64_t seed;           /* of the file, for resampling */
	char averaged_over[128]; /* the columns in which such rows differ */
	const double *watched;   /* by row, for --survival: as in frame_watched */
	double *scratch[2];      /* space for one value for each row */
};

/* The estimate of a group's cell in the form that the request asks for: for people or programs, or by the bootstrap. */
struct interval kpi_interval(const struct kpi_data *data, const struct group *group, double level);

/* More numbers about a cell's values. Those that take long are computed only for JSON. */
struct spread {
	double sd;
	struct interval quartiles[3];
	struct interval exact; /* of a share of runs, by Clopper and Pearson */
	size_t n_ones;
	struct interval bca; /* n = 0: it was not computed */
	struct test normal;
};
struct spread kpi_spread(const struct kpi_data *data, const struct pivot_cell *cell);

#endif
