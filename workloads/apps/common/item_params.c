/* Checks of the settings common to all workloads with predicted items. */
#include "item_params.h"

#include <inttypes.h>
#include <stdio.h>

bool item_finish(struct workload_common *common, const struct shape *shape, const char **param, char error[256])
{
	int64_t n = shape->n_validators;
	assert(common->client_timeout_ns != PARAM_AUTO_VALUE);
	if (common->quorum == PARAM_AUTO_VALUE) {
		common->auto_quorum = true;
		common->quorum = n - (n - 1) / 3;
	}
	if (common->quorum < 1 || common->quorum > n) {
		*param = "quorum";
		snprintf(error, 256,
			"must be at least 1, and at most one prediction from each of the %" PRId64 " validators, got %" PRId64, n,
			common->quorum);
		return false;
	}
	const int64_t least = workload_min_reports(common->min_reports, shape->n_validators, shape->n_validators);
	const int64_t most = common->auto_quorum ? n : common->quorum;
	if (least > most) {
		*param = "min_reports";
		snprintf(error, 256, "is %" PRId64 ", but no item waits for more than %" PRId64 " predictions: lower it%s",
			least, most, least <= n ? ", or raise `quorum`" : "");
		return false;
	}
	if (common->quorum < least) {
		common->quorum = least;
	}
	if (common->reports == REPORTS_SEALED && common->validation != VALIDATION_OFF) {
		*param = "reports";
		snprintf(error, 256, "must be open with `validation`, since validators cannot vote on a sealed value");
		return false;
	}
	if (common->reports == REPORTS_SEALED && common->deadline_ns == SIM_NEVER) {
		*param = "reports";
		snprintf(
			error, 256, "needs a `deadline` if it is sealed: one report that is never revealed would block its item");
		return false;
	}
	return true;
}
