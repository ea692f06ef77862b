/* Tells a trace the numbers of a training (workloads/decision_listener.h). Without such a trace, the functions do nothing. */
#ifndef FLTRAIN_GRADIENT_STEPS_H
#define FLTRAIN_GRADIENT_STEPS_H

#include "nodes.h"

/* A gradient that the seat has computed, or will send, for this version. */
void trace_gradient(const struct outside *outside, const struct fl_nodes *training, const struct version *version,
	uint32_t seat, const char *name, const float *values);
/* The gradient that an attacker sends to one audience. */
void trace_attacked_gradient(const struct outside *outside, const struct fl_nodes *training,
	const struct version *version, uint32_t seat, const float *values);
/* The gradient of a seat after the attacks, which may have left it unchanged. */
void trace_sent_gradient(const struct outside *outside, const struct fl_nodes *training, const struct version *version,
	uint32_t seat, const float *values);
/* The verdicts and the aggregate with which the validator has made this version. */
void trace_round(
	const struct outside *outside, const struct fl_nodes *training, const struct version *version, uint32_t node);

#endif
