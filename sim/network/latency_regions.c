#include "latency_vector.h"

#include "engine/latency_regions.h"
#include "tables/network_tables.h"

#include <stdio.h>
#include <string.h>

static const struct param regions_params[] = {
	{PARAM(MATRIX, "matrix", struct latency_regions, matrix), .fallback = "aws", .builtin = regions_builtin,
		.unit = "ms", .columns = "delay (ms, round trip)", .flags = PARAM_IN_LEGEND,
		.means = "[aws] measured on AWS|matrix {}",
		.help = "matrix of the round-trip times between regions. Give a CSV file with times in ms, or one of these "
				"built-in matrices, listed with their regions: aws (use1, usw2, euw1, euc1, apne1, apse1, apse2, "
				"sae1), aws-bftsmart (usw2, euw1, sae1, apse2), azure (east-us, west-us, north-central-us, "
				"sweden-central, germany-west-central, uk-south, france-central, australia-east, japan-east), "
				"internet (na, eu, sa, ap, jp, au)"},
	{PARAM(NAMES, "place", struct latency_regions, place), .flags = PARAM_IN_LEGEND,
		.means = "validators placed in turn in {}",
		.help = "list with the region of each validator. Use the names in the matrix, or full names such as "
				"us-east-1. If there are more validators than entries, the list is repeated. By default, validators "
				"are spread over all regions of the matrix"},
	{PARAM(PLUGIN, "jitter", struct latency_regions, jitter), .fallback = "none", .registry = &latency_extra_registry,
		.help = "random delay added to each message"},
	PARAM_END,
};

static bool regions_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	struct latency_regions *regions = settings;
	const struct csv_table *matrix = regions->matrix;
	*param = "matrix";
	if (!regions_matrix_check(matrix, error)) {
		return false;
	}
	*param = "place";
	if (regions->place.n == 0) {
		size_t n = matrix->n_columns < LATENCY_PLACES_MAX ? matrix->n_columns : LATENCY_PLACES_MAX;
		regions->place = (struct name_list){.n = n, .names = matrix->column_names};
	}
	if (regions->place.n > LATENCY_PLACES_MAX) {
		snprintf(error, 256, "place must name at most %d regions (validators take them in turn), got %zu",
			LATENCY_PLACES_MAX, regions->place.n);
		return false;
	}
	for (size_t i = 0; i < regions->place.n; i++) {
		const char *name = regions->place.names[i];
		size_t row = region_row(matrix, name);
		if (row == matrix->n_rows) {
			region_refuse(matrix, name, error);
			return false;
		}
		regions->rows[i] = (uint16_t)row;
		for (size_t k = 0; k <= i; k++) {
			if (!regions_pair_check(matrix, regions->rows[k], row, error)) {
				return false;
			}
		}
	}
	return true;
}

/* The row of a node's region. Client c, numbered after the validators, is in the region of validator c mod n. */
static inline uint32_t regions_row(const struct latency_regions *regions, uint32_t party, uint32_t n_validators)
{
	uint32_t validator = party < n_validators ? party : (party - n_validators) % n_validators;
	return regions->rows[validator % (uint32_t)regions->place.n];
}

static inline sim_time one_way_ns(double round_trip_ms)
{
	return delay_of(round_trip_ms * 0.5e6);
}

/* Regions use no random numbers, so the message's numbers all belong to the jitter. */
static void regions_draw(const void *settings, struct random_key key, uint64_t number, uint32_t from,
	const uint32_t *to, uint32_t n, uint32_t n_validators, sim_time *delays_ns)
{
	const struct latency_regions *regions = settings;
	const struct latency_model *jitter = (const struct latency_model *)regions->jitter.plugin;
	if (jitter) {
		jitter->draw(regions->jitter.settings, key, number, from, to, n, n_validators, delays_ns);
	} else {
		memset(delays_ns, 0, n * sizeof(delays_ns[0]));
	}
	const struct csv_table *matrix = regions->matrix;
	const double *round_trips_ms = matrix->cells + matrix->n_columns * regions_row(regions, from, n_validators);
	for (uint32_t i = 0; i < n; i++) {
		uint32_t whom = to == NULL ? i : to[i];
		sim_time way_ns = one_way_ns(round_trips_ms[regions_row(regions, whom, n_validators)]);
		delays_ns[i] = sim_time_add(delays_ns[i], way_ns);
	}
}

/* The maximum over all pairs of validators. Validators beyond the end of the list repeat its places. A place
 * is therefore paired with itself only if a validator repeats it. */
static sim_time regions_p999_ns(const void *settings, uint32_t n_validators)
{
	const struct latency_regions *regions = settings;
	const struct latency_model *jitter = (const struct latency_model *)regions->jitter.plugin;
	size_t n_places = regions->place.n;
	size_t n = n_places < n_validators ? n_places : n_validators;
	double worst_ms = 0;
	for (size_t i = 0; i < n; i++) {
		const double *round_trips_ms = regions->matrix->cells + regions->matrix->n_columns * regions->rows[i];
		for (size_t j = 0; j < n; j++) {
			bool meet = i != j || i + n_places < n_validators;
			if (meet && round_trips_ms[regions->rows[j]] > worst_ms) {
				worst_ms = round_trips_ms[regions->rows[j]];
			}
		}
	}
	sim_time jitter_ns = jitter ? jitter->p999_ns(regions->jitter.settings, n_validators) : 0;
	return sim_time_add(one_way_ns(worst_ms), jitter_ns);
}

const struct latency_model latency_model_regions = {
	.plugin = {PLUGIN("regions", regions_params, struct latency_regions),
		.summary = "geographic delays: each validator is in a region, and a message takes half of the round-trip "
				   "time between the two regions",
		.finish = regions_finish},
	.draw = regions_draw,
	.p999_ns = regions_p999_ns,
};

const struct latency_regions *latency_regions_of(const struct plugin_value *latency)
{
	return latency->plugin == &latency_model_regions.plugin ? latency->settings : nullptr;
}
