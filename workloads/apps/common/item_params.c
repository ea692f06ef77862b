/* Checks of the settings common to all workloads with predicted items. */
#include "item_params.h"
#include "base/param_refuse.h"

#include <inttypes.h>

bool item_finish(struct workload_common *common, const struct shape *shape, const char **param, char error[256])
{
	int64_t n = shape->n_validators;
	assert(common->client_timeout_ns != PARAM_AUTO_VALUE);
	if (common->quorum == PARAM_AUTO_VALUE) {
		common->auto_quorum = true;
		common->quorum = n - (n - 1) / 3;
	}
	if (common->quorum < 1 || common->quorum > n) {
		return param_refuse("quorum", param, error,
			"must be at least 1, and at most one prediction from each of the %" PRId64 " validators, got %" PRId64, n,
			common->quorum);
	}
	const int64_t least = workload_min_reports(common->min_reports, shape->n_validators, shape->n_validators);
	const int64_t most = common->auto_quorum ? n : common->quorum;
	if (least > most) {
		return param_refuse("min_reports", param, error,
			"is %" PRId64 ", but no item waits for more than %" PRId64 " predictions: lower it%s", least, most,
			least <= n ? ", or raise `quorum`" : "");
	}
	if (common->quorum < least) {
		common->quorum = least;
	}
	if (common->reports == REPORTS_SEALED && common->validation != VALIDATION_OFF) {
		return param_refuse(
			"reports", param, error, "must be open with `validation`, since validators cannot vote on a sealed value");
	}
	if (common->reports == REPORTS_SEALED && common->deadline_ns == SIM_NEVER) {
		return param_refuse("reports", param, error,
			"needs a `deadline` if it is sealed: one report that is never revealed would block its item");
	}
	return true;
}
