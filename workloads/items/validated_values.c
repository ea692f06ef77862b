/* How a validator judges a proposed value under `validation: tolerance`, by comparing it with its own prediction. */
#include "agents.h"

#include "workloads/probabilities.h"

#include <math.h>

bool items_is_within_tolerance(const struct items_outside *items, const double *value, const double *own)
{
	double tolerance = items->common->tolerance, distance = 0, length = 0;
	if (items->dims == 1) {
		return fabs(value[0] - own[0]) <= fmax(tolerance * fabs(own[0]), items->common->absolute_row);
	}
	if (items_have_probabilities(items->app)) {
		return probabilities_agree(value, own, items->dims);
	}
	for (uint32_t j = 0; j < items->dims; j++) {
		distance += (value[j] - own[j]) * (value[j] - own[j]);
		length += own[j] * own[j];
	}
	return sqrt(distance) <= fmax(tolerance * sqrt(length), items->common->absolute_row);
}

/* Is the value within the tolerance of the validator's own prediction? An attacker compares with all that it sent. A
 * validator that was down has no prediction (NaN) and finds nothing valid. */
bool items_valid(struct outside *outside, void *state, uint32_t node, const struct command *command)
{
	const struct items_outside *items = state;
	const struct details *details = item_state(items, (uint32_t)command->subject)->details;
	const size_t at = (size_t)node * items->dims;
	const double *value = items->dims == 1 ? command->argument.real : command->body;
	bool valid = items_is_within_tolerance(items, value, details->sent + at);
	for (uint32_t k = 0; details->versions != NULL && k < items->n_audiences; k++) {
		valid = valid || items_is_within_tolerance(items, value, details->versions[k].sent + at);
	}
	return valid;
}

/* A proposal is obsolete when its item is closed, or when its deadline has passed and the gateway votes to close the
 * item. Other validators' proposals never depend on this one. */
bool items_moot(struct outside *outside, void *state, uint32_t node, const struct command *command)
{
	const struct items_outside *items = state;
	uint32_t item = (uint32_t)command->subject;
	const struct item_state *own = item_state(items, item);
	return command->sender != node ||
		(outside_now(outside) >= sim_time_add(own->arrived, items->common->deadline_ns) &&
			!own->details->overdue.is_put_off) ||
		application_outcome(outside_replica(outside, node), item).closed;
}
