/* Notes honest validators that are up at the end of a run, but lack much of the others' log. Clients are served without
 * them, so no KPI shows that the system would not survive another fault. totality.c asks another question: whether a
 * validator would catch up if the load stopped. */
#include "totality.h"

#include "measure/measure.h"
#include "members.h"
#include "replicas/replicas.h"
#include "watch.h"

#include "base/note_list.h"
#include "workloads/outside.h"

/* A validator is far behind if its lag is long beside the median latency, and also long in itself or beside the whole log. */
#define LATENCIES_MIN 10
#define LAG_MIN_S 5
#define SHARE_MIN .25
/* Chains have long latencies, so it is also far behind if it has long lacked most of a log that is not tiny. */
#define INSTANCES_MIN 10

/* Under eventual consistency, a validator has any of the instances, which are numbered in the order of their creation. */
static uint64_t n_executed(const struct lab *lab, uint32_t validator)
{
	if (!lab->replicas->converges) {
		return watch_reached(lab, validator);
	}
	const uint64_t n = replica_of(lab, validator)->n_committed; /* counts twice after the loss of a disk */
	return n < lab->watch->n_committed ? n : lab->watch->n_committed;
}

/* The time that the others took from the first instance that the validator lacks to `last`; 0 if it is not far behind. */
static double far_lag_s(struct lab *lab, uint32_t validator, uint64_t last)
{
	const uint64_t reached = n_executed(lab, validator);
	if (reached >= last || !is_live_honest_member(lab, validator)) {
		return 0;
	}
	const sim_time first_ns = watch_instance(lab, reached + 1)->committed_at;
	const double lag_s = sim_time_to_s(watch_instance(lab, last)->committed_at - first_ns);
	const bool is_much = lag_s > LAG_MIN_S || (double)(last - reached) > SHARE_MIN * (double)last;
	const bool lacks_most = lag_s > LAG_MIN_S && last - reached > reached && last - reached >= INSTANCES_MIN;
	return lacks_most || (is_much && lag_s > LATENCIES_MIN * lab->measure->latency_p50_s) ? lag_s : 0;
}

void totality_note_far_behind(struct lab *lab)
{
	if (!(lab->protocol->ordered || lab->replicas->converges) || lab->ending.n_behind > 0) {
		return; /* there is no common log, or the verdict's reason names the validator */
	}
	uint64_t last = 0;
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		if (is_live_honest_member(lab, i) && n_executed(lab, i) > last) {
			last = n_executed(lab, i);
		}
	}
	uint32_t n = 0, farthest = 0;
	double longest_s = 0;
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		const double lag_s = far_lag_s(lab, i, last);
		n += lag_s > 0;
		if (lag_s > longest_s) {
			longest_s = lag_s;
			farthest = i;
		}
	}
	if (n == 0) {
		return;
	}
	/* A replica that converges may have new instances and lack older ones. */
	const char *bound = lab->replicas->converges ? "at least " : "";
	outside_add_note(lab->environment,
		NOTE("far-behind", PHRASE("%u", farthest), PHRASE("%s%.3g s", bound, longest_s),
			PHRASE("%llu of %llu", (unsigned long long)n_executed(lab, farthest), (unsigned long long)last),
			n > 1 ? PHRASE(", and a total of %u validators are far behind", n) : ""));
}
