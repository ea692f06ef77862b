/* Training rows as attackers alter them: with the trigger of a backdoor, or moved along the gradient of their loss.
 *
 * The data never change. Built-in models get altered copies of a minibatch. An external program may be the only one that
 * knows the features, so it gets a description of the change (external_model.h). */
#ifndef FLTRAIN_ALTERED_ROWS_H
#define FLTRAIN_ALTERED_ROWS_H

#include "data.h"
#include "workloads/local_attack.h"

/* A backdoor in the terms of the model. */
struct trigger {
	const struct backdoor *backdoor;
	uint32_t n;
	uint32_t *features;
	double *values; /* scaled like the rows */
	double label;
	struct samples test; /* the test rows with another label, as they are */
};

/* The changes of one minibatch. */
struct alteration {
	const struct trigger *trigger; /* NULL: none */
	const bool *marked;            /* by place in the minibatch: the row gets the trigger and its label */
	double epsilon;                /* as in struct local_attack */
	bool euclidean;
};

/* The trigger of a backdoor that fits the data. False, with a sentence: it does not fit the data of the program. */
bool trigger_make(struct trigger *trigger, const struct backdoor *backdoor, const struct data *data,
	struct arena *arena, char error[256]);
/* Every n_parts-th feature of a trigger. If there are more parts than features, several parts have the same feature. */
struct trigger trigger_part(const struct trigger *whole, uint32_t part, uint32_t n_parts, struct arena *arena);

/* The share of the trigger's test rows that get its label once they have the trigger. If labels are numbers, the output must
 * be nearer to this label than to the true one. NaN: there is no such row. Source: [bagdasaryan2020]. */
double trigger_success(const struct trigger *trigger, const struct shape_of_model *shape, const double *weights);

/* The gradient of the mean loss on the altered minibatch. */
void altered_gradient(const struct shape_of_model *shape, const double *weights, const struct samples *batch,
	const struct alteration *alteration, double *gradient);

#endif
