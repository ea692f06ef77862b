#include "gradient_steps.h"

#include "parallel_sessions.h"
#include "sampled_clients.h"

#include "workloads/decision_listener.h"

static struct value_step gradient_step(const struct outside *outside, const struct fl_nodes *training,
	const struct version *version, uint32_t seat, const char *name, const float *values)
{
	const bool of_client = version->cohort != NULL;
	return (struct value_step){name, sessions_item(outside, version->number), of_client ? NODE_NONE : seat,
		trainer_at(version, seat), training->shared->n_numbers, .singles = values, .of_client = of_client};
}

void trace_gradient(const struct outside *outside, const struct fl_nodes *training, const struct version *version,
	uint32_t seat, const char *name, const float *values)
{
	if (steps_are_wanted(outside)) {
		step_tell(outside, gradient_step(outside, training, version, seat, name, values));
	}
}

static struct value_step attacked_step(const struct outside *outside, const struct fl_nodes *training,
	const struct version *version, uint32_t seat, const float *values)
{
	struct value_step step = gradient_step(outside, training, version, seat, "attacked gradient", values);
	step.follows_attacks = true;
	return step;
}

void trace_attacked_gradient(const struct outside *outside, const struct fl_nodes *training,
	const struct version *version, uint32_t seat, const float *values)
{
	if (steps_are_wanted(outside)) {
		step_tell(outside, attacked_step(outside, training, version, seat, values));
	}
}

void trace_sent_gradient(const struct outside *outside, const struct fl_nodes *training, const struct version *version,
	uint32_t seat, const float *values)
{
	if (!steps_are_wanted(outside)) {
		return;
	}
	struct value_step step = attacked_step(outside, training, version, seat, values);
	step.is_routine = !training->attacked[seat];
	if (step.of_client && step.is_routine) {
		return; /* without attacks, sampled clients do not pass through this step */
	}
	step_tell(outside, step);
}

void trace_round(
	const struct outside *outside, const struct fl_nodes *training, const struct version *version, uint32_t node)
{
	if (!steps_are_wanted(outside)) {
		return;
	}
	const uint32_t item = sessions_item(outside, version->number - 1);
	for (uint32_t seat = 0; seat < training->shared->n_seats && version->verdicts != NULL; seat++) {
		const struct value_step of = {
			NULL, item, node, trainer_at(version->before, seat), .of_client = version->before->cohort != NULL};
		if (version->verdicts[seat].scored) {
			step_tell_verdict(outside, of, version->verdicts[seat].score, version->verdicts[seat].rejected);
		}
	}
	const uint32_t n = version->stepped ? training->shared->n_numbers : 0;
	step_tell(outside, (struct value_step){"aggregate", item, node, NODE_NONE, n, version->aggregate});
	step_tell(outside, (struct value_step){"model", item, node, NODE_NONE, n, version->weights, version->singles});
}
