/* Writes statistics as JSON. */
#ifndef ANALYSIS_JSON_H
#define ANALYSIS_JSON_H

#include "grid.h"
#include "statistics/kpi_interval.h"

/* An object of its own. */
void json_test(struct json *json, const char *name, const struct test *test);

/* Begins the output for a KPI: its name, its unit, and the compared key. */
void json_kpi_begin(struct json *json, const struct kpi_data *data);
/* Ends any output. */
void json_output_end(struct json *json);
/* Prints the whole output for a KPI, with a row for each part. */
void json_print_parts(const struct kpi_data *data, struct grid *parts, FILE *out);
/* Begins the row of a part. Only JSON has its name in a cell. */
void grid_part_row(struct grid *parts, const struct kpi_data *data, size_t part);

#endif
