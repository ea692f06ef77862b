/* The treasury's parameters, and the computation of contributions from the replicas' counts or from a user's data. */
#include "session_plan.h"
#include "treasury_params.h"

#include "base/param_refuse.h"
#include "tables/take_columns.h"

#include <math.h>
#include <stdio.h>

enum { DATA_SECONDS, DATA_ACCEPTED, DATA_REJECTED, DATA_NORM, DATA_LATENCY, DATA_UPTIME, DATA_COLUMNS };
static const char *const data_names[DATA_COLUMNS] = {"seconds", "accepted", "rejected", "norm", "latency", "uptime"};

const struct param treasury_params[] = {TREASURY_PARAMS, PARAM_END};

static bool check_data(const struct csv_table *data, uint32_t n_validators, char error[256])
{
	for (int i = 0; i < DATA_COLUMNS; i++) {
		for (size_t row = 0; row < data->n_rows; row++) {
			double value = data->cells[row * data->n_columns + (size_t)i];
			bool unknown = i == DATA_LATENCY || i == DATA_UPTIME || i == DATA_NORM;
			if (!(value < 1e12 || (isnan(value) && unknown)) || (value < 0 && (!unknown || i == DATA_NORM))) {
				snprintf(error, 256, "%s in %s must be a number from 0 to 10^12, got %g", data_names[i],
					row_place(data, row).text, value);
				return false;
			}
		}
	}
	if (data->n_rows != n_validators) {
		snprintf(error, 256, "must have a row for each of the %u validators, but has %zu", n_validators, data->n_rows);
		return false;
	}
	return true;
}

bool treasury_finish(void *given, const struct shape *shape, const char **param, char error[256])
{
	struct treasury_settings *settings = given;
	if (settings->data != NULL && settings->consistency == CONSISTENCY_SPREAD) {
		return param_refuse("consistency", param, error,
			"must be `norm` if `data` is set: the file does not say how much the norms vary");
	}
	if (!sessions_check(settings, param, error)) {
		return false;
	}
	*param = "data";
	return settings->data == NULL || check_data(settings->data, shape->n_validators, error);
}

static int64_t millionths(double value)
{
	return !(value >= 0) ? -1 : (int64_t)(value * 1e6 + .5);
}

struct contribution contribution_of_row(const struct treasury_settings *settings, uint32_t who)
{
	const double *row = settings->data->cells + who * settings->data->n_columns;
	double latency_ms = row[DATA_LATENCY];
	return (struct contribution){
		.seconds = (int64_t)row[DATA_SECONDS],
		.accepted = (int64_t)row[DATA_ACCEPTED],
		.rejected = (int64_t)row[DATA_REJECTED],
		.rounds = (int64_t)row[DATA_ACCEPTED],
		.norm = isnan(row[DATA_NORM]) ? 0 : millionths(row[DATA_NORM]),
		.latency_us = !(latency_ms >= 0) ? -1 : (int64_t)(latency_ms * 1e3 + .5),
		.uptime = millionths(row[DATA_UPTIME]),
	};
}

/* 1 - sd / mean of n numbers, given their sum and the sum of their squares; at least 0. */
static int64_t steadiness(money n, money sum, money squares)
{
	double spread = (double)n * (double)squares - (double)sum * (double)sum;
	double steady = sum == 0 ? 0 : 1 - sqrt(spread < 0 ? 0 : spread) / (double)sum;
	return steady < 0 ? 0 : (int64_t)(steady * 1e6);
}

struct contribution treasury_contribution(const struct treasury *treasury, uint64_t session, uint32_t who)
{
	const struct treasury_settings *settings = treasury->settings;
	if (settings->data != NULL) {
		return contribution_of_row(settings, who);
	}
	const money *counts = treasury_share(treasury, session, who);
	money accepted = counts[COUNT_ACCEPTED];
	return (struct contribution){
		.seconds = (int64_t)(counts[COUNT_UP] * settings->work_ns / SIM_SECOND),
		.accepted = (int64_t)accepted,
		.rejected = (int64_t)counts[COUNT_REJECTED],
		.rounds = (int64_t)accepted,
		.norm = accepted == 0 ? 0 : (int64_t)(counts[COUNT_NORM] / accepted),
		.steady = steadiness(accepted, counts[COUNT_NORM], counts[COUNT_NORM_SQUARES]),
		.latency_us = counts[COUNT_LATENCIES] == 0 ? -1 : (int64_t)(counts[COUNT_LATENCY_US] / counts[COUNT_LATENCIES]),
		.uptime = (int64_t)(counts[COUNT_UP] * MILLION / (money)session_length(settings, session)),
		.late = (int64_t)counts[COUNT_LATE],
		.stale = (int64_t)counts[COUNT_STALE],
	};
}
