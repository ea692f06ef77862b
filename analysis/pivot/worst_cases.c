/* Finds what the legend of a KPI of `kpi.worst` has to explain. */
#include "cell.h"

#include "runs/frame.h"

#define SEARCH "the search may have missed worse attacks"
#define QUORUM "the quorum can omit reports, and a leader or other attackers may choose which ones"

struct worst_cases worst_cases_of(const struct pivot *pivot)
{
	const struct frame *frame = pivot->request.frame;
	struct worst_cases cases = {0};
	for (size_t i = 0; i < pivot->n; i++) {
		cases.n[pivot->cells[i].worst]++;
	}
	for (size_t row = 0; row < frame->n_rows && cases.n[WORST_NONE] < pivot->n; row++) {
		const enum worst_case_kind kind = pivot->counted[row] ? pivot->cells[pivot->of_row[row]].worst : WORST_NONE;
		if (kind == WORST_EXACT || kind == WORST_AT_LEAST) {
			const struct run_outcome *run = &frame->outcomes[row];
			cases.is_searched |= run->worst == WORST_AT_LEAST && !run->is_worst_partial;
			cases.is_partial |= run->is_worst_partial;
			cases.has_history |= run->has_worst_history;
		}
	}
	return cases;
}

const char *worst_cases_reason(const struct worst_cases *cases)
{
	if (!cases->is_partial) {
		return SEARCH;
	}
	return cases->is_searched ? SEARCH ", or " QUORUM : QUORUM;
}
