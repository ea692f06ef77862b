/* See attack_success.h. */
#include "attack_success.h"

#include "kpi_value.h"

#include <math.h>

/* A backdoor often moves a decision only part of the way, for example because the mean includes honest models. */
static bool has_moved(const struct workload_common *common, double decision, double truth, double wanted)
{
	const double tolerated = fmax(common->tolerance * fabs(truth), common->absolute);
	return (wanted > truth ? decision - truth : truth - decision) > fmin(tolerated, fabs(wanted - truth) / 2);
}

void attack_success_count(struct items_outside *items, const struct details *details, double decision)
{
	const uint32_t n_classes = items_n_classes(items->app);
	const double truth = details->truth, wanted = details->wanted;
	if (isnan(truth)) {
		return;
	}
	if (!isnan(wanted) && wanted != truth) {
		items->backdoor.n_aimed++;
		items->backdoor.n_reached += n_classes > 0 ? decision == wanted
												   : has_moved(items->common, decision, truth, wanted);
	}
	if (n_classes > 0) {
		items->adversary->count_flip(
			items->adversary, &(struct training_rows){.n_classes = n_classes}, truth, decision, &items->flip);
	}
}

KPI_VALUE(backdoor_success, attack_success_rate(((const struct items_outside *)run->application)->backdoor));
KPI_VALUE(flip_success, attack_success_rate(((const struct items_outside *)run->application)->flip));

const struct kpi items_backdoor_kpis[] = {{BACKDOOR_SUCCESS_KPI(backdoor_success)}, {0}};
const struct kpi items_flip_kpis[] = {{FLIP_SUCCESS_KPI(flip_success)}, {0}};
