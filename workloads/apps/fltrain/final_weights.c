/* See final_weights.h. */
#include "final_weights.h"

#include "external_model.h"
#include "kpi_value.h"
#include "nodes.h"

#include "base/kernels.h"
#include "workloads/outside.h"

const struct column final_weights_columns[] = {
	COLUMN(INT, "run", "", "index of the run"),
	COLUMN(INT, "session", "", "index of the training session"),
	COLUMN(INT, "node", "", "the validator that has this model"),
	COLUMN(STRING, "array", "",
		"name of the array that the value belongs to. `weights` (ordered by input, then by output) and "
		"`biases` form the last layer, and `mlp` also has `hidden_weights` and `hidden_biases`. An external "
		"model has all its parameters in `weights`, and any other values in `state`. The first model of a "
		"session also has `test_rows`, the indices of the test samples starting at 0, and the arrays that "
		"standardise a feature x as (x - `means`) * `scales`"),
	COLUMN(INT, "place", "", "index in the array, from 0"),
	COLUMN(REAL, "value", "", "value of the component at the index `place`"),
	{.name = NULL},
};

struct owner {
	struct outside *outside;
	uint32_t session, node;
};

static void add_value(const struct owner *owner, const char *array, size_t place, double value)
{
	outside_row(owner->outside, TABLE_OF_WEIGHTS,
		(union cell[]){{.integer = owner->session}, {.integer = owner->node}, {.string = array},
			{.integer = (int64_t)place}, {.real = value}});
}

/* Returns the end of the values. */
static const double *add_array(const struct owner *owner, const char *array, const double *values, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		add_value(owner, array, i, values[i]);
	}
	return values + n;
}

static void add_layers(const struct owner *owner, const struct shape_of_model *shape, const double *weights)
{
	const double *at = weights;
	size_t n_inputs = shape->n_features;
	if (shape->kind == MODEL_MLP) {
		at = add_array(owner, "hidden_weights", at, n_inputs * shape->n_hidden);
		at = add_array(owner, "hidden_biases", at, shape->n_hidden);
		n_inputs = shape->n_hidden;
	}
	at = add_array(owner, "weights", at, n_inputs * shape->n_outputs);
	at = add_array(owner, "biases", at, shape->n_outputs);
	assert(at == weights + model_size(shape));
}

static void add_data(const struct owner *owner, const struct data *data)
{
	for (uint32_t i = 0; i < data->test.n; i++) {
		add_value(owner, "test_rows", i, data->test.rows[i]);
	}
	if (data->means == NULL) {
		return;
	}
	add_array(owner, "means", data->means, data->n_features);
	for (uint32_t k = 0; k < data->n_features; k++) {
		add_value(owner, "scales", k, data->sds[k] > 0 ? 1 / data->sds[k] : 0);
	}
}

void final_weights_record(struct outside *outside, const struct fltrain_shared *shared, uint32_t node,
	const struct version *model, bool is_first)
{
	if (!outside_records(outside, TABLE_OF_WEIGHTS)) {
		return;
	}
	const struct owner owner = {outside, shared->number, node};
	struct arena scratch = {0};
	const double *weights = model->weights;
	if (weights == NULL) {
		assert(model->singles != NULL);
		double *wide = arena_array(&scratch, double, shared->n_numbers);
		kernels()->from_floats(wide, model->singles, shared->n_numbers);
		weights = wide;
	}
	if (shared->shape.kind == MODEL_EXTERNAL) {
		size_t n = 0;
		const double *state = external_state(shared->shape.external, weights, &shared->data.test, &n, &scratch);
		add_array(&owner, "weights", weights, shared->n_numbers);
		add_array(&owner, "state", state, n);
	} else {
		add_layers(&owner, &shared->shape, weights);
	}
	if (is_first) {
		add_data(&owner, &shared->data);
	}
	arena_finish(&scratch);
}
