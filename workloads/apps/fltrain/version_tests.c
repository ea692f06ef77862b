/* Tests a version of the model on the test set, and with the triggers of backdoors. */
#include "session_state.h"

#include "base/kernels.h"
#include "sim/real.h"

#include <math.h>

void version_try_triggers(const struct fltrain_shared *shared, const struct version *version)
{
	struct version *own = (struct version *)(uintptr_t)version; /* the evaluation is no part of the replicated state */
	double sum = 0;
	for (uint32_t i = 0; i < shared->n_triggers; i++) {
		sum += trigger_success(&shared->triggers[i], &shared->shape, version->weights);
	}
	own->evaluation.backdoor = shared->n_triggers > 0 ? sum / shared->n_triggers : real_nan();
}

const float *version_singles(const struct fltrain_shared *shared, const struct version *version, struct arena *scratch)
{
	if (version->singles != NULL) {
		return version->singles;
	}
	float *singles = arena_array(scratch, float, shared->n_numbers);
	kernels()->to_floats(singles, version->weights, shared->n_numbers);
	return singles;
}

bool version_exceeds_floats(const struct fltrain_shared *shared, const struct version *version)
{
	enum { TESTED = 512 };
	float last[TESTED];
	const size_t n = shared->n_numbers < TESTED ? shared->n_numbers : TESTED;
	if (version->weights == NULL) {
		return false;
	}
	kernels()->to_floats(last, version->weights + shared->n_numbers - n, n);
	return !kernels_single()->are_finite(last, n);
}

void version_evaluate(const struct fltrain_shared *shared, const struct version *version)
{
	struct version *own = (struct version *)(uintptr_t)version; /* the evaluation is no part of the replicated state */
	if (!own->evaluated) {
		struct arena scratch = {0};
		void *room = arena_array(&scratch, double, MODEL_ROOM(&shared->shape));
		const bool tries_singles = trains_singles(shared) && !version_exceeds_floats(shared, version);
		if (tries_singles) {
			model_evaluate_single(
				&shared->shape, version_singles(shared, version, &scratch), &shared->data.test, &own->evaluation, room);
		}
		const bool exceeds_floats = !isfinite(own->evaluation.loss) && version->weights != NULL;
		if (!tries_singles || exceeds_floats) {
			model_evaluate(&shared->shape, own->weights, &shared->data.test, &own->evaluation, room);
		}
		version_try_triggers(shared, version);
		own->evaluated = true;
		arena_finish(&scratch);
	}
}
