/* Where finality is probabilistic: instances that no validator will revert, as the protocol's `settled` says. They get the
 * checks that others get at the end of the run. Replicas then drop what they have kept to undo them. */
#include "replicas.h"
#include "watch/replica_states.h"
#include "watch/watch.h"

/* Records may name the batch and the instance of a branch that was reverted. The first n batches of the log are final. */
static void correct_records(struct lab *lab, const struct tentative_log *log, size_t n)
{
	for (size_t k = 0; k < n; k++) {
		struct instance_record *record = watch_instance(lab, log->batches[k].instance);
		record->batch = log->batches[k].batch;
		record->first_node = 0;
		for (size_t i = log->batches[k].first; i < batch_end(log, k); i++) {
			transaction_of(lab, log->commands[i])->instance = log->batches[k].instance;
		}
	}
}

static void check_agreement(struct lab *lab, uint32_t validator, const struct tentative *executed)
{
	const struct instance_record *record = watch_instance(lab, executed->instance);
	if (record->batch->digest != executed->batch->digest && lab->scenario->checkers) {
		watch_violated(lab, "agreement", record->first_node, validator, executed->instance, record->batch->digest,
			executed->batch->digest, "have different batches in an instance that the protocol has settled");
	}
}

void replicas_make_irrevocable(struct lab *lab, uint64_t instance)
{
	if (instance <= lab->replicas->settled) {
		return;
	}
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		struct tentative_log *log = replica_of(lab, i)->final_log;
		size_t n = 0;
		while (n < log->n && log->batches[n].instance <= instance) {
			n++;
		}
		if (i == 0) {
			correct_records(lab, log, n);
		}
		for (size_t k = 0; k < n; k++) {
			check_agreement(lab, i, &log->batches[k]);
		}
		states_compare_first(lab, i, n);
		undo_log_drop(lab, log, n);
	}
	lab->replicas->settled = instance;
}
