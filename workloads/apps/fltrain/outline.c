/* See workloads/training_outline.h. */
#include "workloads/training_outline.h"

#include "session_state.h"

#include <assert.h>
#include <math.h>

extern const struct app app_fltrain;

/* nullptr: the workload is no training. */
static struct fltrain *settings_of(const struct plugin_value *workload)
{
	return workload->plugin == &app_fltrain.plugin ? workload->settings : nullptr;
}

struct training_outline training_outline(const struct plugin_value *workload)
{
	const struct fltrain *fltrain = settings_of(workload);
	if (fltrain == nullptr) {
		return (struct training_outline){};
	}
	const bool has_clients = fltrain->population > 0;
	return (struct training_outline){.is_training = true,
		.n_sessions = fltrain->sessions,
		.n_rounds = fltrain->rounds,
		.has_default_rounds = fltrain->rounds == FLTRAIN_ROUNDS_DEFAULT,
		.compute_ns = fltrain->compute_ns,
		.store_bandwidth_bps = fltrain->store.bandwidth_bps,
		.population = has_clients ? (uint32_t)fltrain->population : 0,
		.cohort = has_clients ? (uint32_t)fltrain->cohort : 0,
		.members = fltrain->plan.members,
		.committee = fltrain->committee,
		.inputs = fltrain->inputs,
		.owner_column = fltrain->data.shards_by,
		.standardises = fltrain->data.standardise,
		.quorum_share = fltrain->share.used,
		.work = fltrain->work};
}

void training_raise_rounds(const struct plugin_value *workload, double n_rounds)
{
	struct fltrain *fltrain = settings_of(workload);
	assert(fltrain != nullptr);
	if (n_rounds > (double)fltrain->rounds && n_rounds <= TRAINING_ROUNDS_MAX) {
		fltrain->rounds = (int64_t)n_rounds;
	}
}

void training_raise_patience(const struct plugin_value *workload, double timeout_ns)
{
	struct fltrain *fltrain = settings_of(workload);
	assert(fltrain != nullptr);
	const double n_epochs = fmin(ceil(timeout_ns / (double)fltrain->epoch_ns), FLTRAIN_PATIENCE_MAX);
	if (n_epochs > (double)fltrain->patience) {
		fltrain->patience = (int64_t)n_epochs;
	}
}
