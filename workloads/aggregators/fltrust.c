/* FLTrust: each row is weighted by its cosine similarity to a trusted row. In a run, that row is the gradient of the
 * trusted data. For `synod eval`, it is one of the given rows. */
#include "rows.h"

#include "base/param_refuse.h"
#include "workloads/rule_context.h"

#include <inttypes.h>
#include <string.h>

struct trust_settings {
	struct aggregator_common common;
	int64_t trusted; /* index of the trusted row; -1: the context has it */
};

static uint32_t trust_n_min(const void *settings, uint32_t n_faulty)
{
	return ((const struct trust_settings *)settings)->trusted < 0 ? 1 : 2;
}

/* The trusted row. *place is its place among the rows, or their number. */
static const double *trusted_row(const struct trust_settings *own, const struct rows *rows, uint32_t *place)
{
	if (own->trusted < 0) {
		assert(rows->context != NULL && rows->context->trusted != NULL);
		*place = rows->n;
		return rows->context->trusted->gradient(rows->context->trusted);
	}
	for (*place = 0; rows->index[*place] != own->trusted; ++*place) {
		assert(*place + 1 < rows->n);
	}
	return row_at(rows, *place);
}

/* The sum of c_i |t| x_i / |x_i| over the sum of c_i, with c_i = max(0, cosine of x_i and t). The trusted row t is not
 * among the x_i. Source: [cao2021], section IV. If no row has a positive cosine, the
 * paper's formula is 0/0, and the result here is t. */
static void trust_aggregate(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	uint32_t dims = rows->dims, trusted = 0;
	const double *root = trusted_row(settings, rows, &trusted);
	const double *origin = arena_array(scratch, double, dims);
	double *way = arena_array(scratch, double, dims);
	double *unit = arena_array(scratch, double, dims);
	double length = row_direction(origin, root, dims, way), total = 0;
	memset(out, 0, dims * sizeof(*out));
	for (uint32_t i = 0; i < rows->n; i++) {
		double cosine = 0;
		if (i == trusted || row_direction(origin, row_at(rows, i), dims, unit) == 0) {
			continue;
		}
		for (uint32_t k = 0; k < dims; k++) {
			cosine += unit[k] * way[k];
		}
		if (cosine > 0) {
			total += cosine;
			for (uint32_t k = 0; k < dims; k++) {
				out[k] += cosine * unit[k];
			}
		}
	}
	for (uint32_t k = 0; k < dims; k++) {
		out[k] = length > 0 && total > 0 ? out[k] / total * length : root[k];
	}
}

static bool trust_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct trust_settings *own = settings;
	if (own->trusted >= shape->n_validators) {
		return param_refuse("trusted", param, error, "must be the index (from 0) of one of the %u rows, got %" PRId64,
			shape->n_validators, own->trusted);
	}
	return true;
}

static const struct param trust_params[] = {
	{PARAM(INT, "trusted", struct trust_settings, trusted), .unit = "validator", .flags = PARAM_NONE,
		.max = SIM_NODES_MAX, .fallback = "none",
		.help = "index of the input row that holds the trusted gradient in `synod eval`, starting at 0. This row is "
				"not included in the mean. none: the trusted gradient is computed on the clean data of "
				"`workload.trusted_rows`"},
	PARAM_END,
};

const struct aggregator aggregator_fltrust = {
	.plugin = {PLUGIN("fltrust", trust_params, struct trust_settings),
		.summary = "FLTrust: rescales each gradient to the norm of a trusted gradient, and averages them with weights "
				   "given by their cosine similarity to it",
		.facts = "needs trusted data if trusted = none, needs shared reports if trusted = none, "
				 "needs a file of rows if trusted != none",
		.finish = trust_finish},
	.n_min = trust_n_min,
	.aggregate_rows = trust_aggregate,
};
