#include "external_model.h"

#include "sim/node.h"
#include "sim/real.h"

#include <math.h>
#include <string.h>

#define COUNT_MAX 100000000 /* of a program's rows and classes; tables have fewer classes */

/* Reads the labels of the program's rows. */
static double *read_labels(struct program *program, bool classes, uint32_t *n_labels, struct arena *arena)
{
	size_t n = program_count(program, "labels");
	if (n < ROWS_MIN || n > COUNT_MAX) {
		program_refuse(program,
			"`data: program` needs `labels` in the answer to `begin`, one for each row: at least %d", ROWS_MIN);
		return NULL;
	}
	double *labels = arena_array(arena, double, n);
	(void)program_read(program, "labels", labels, n); /* the program keeps its failure */
	for (size_t i = 0; i < n; i++) {
		bool fits = classes ? labels[i] >= 0 && labels[i] < COUNT_MAX && labels[i] == floor(labels[i])
							: isfinite(labels[i]);
		if (!fits) {
			program_refuse(program, "label %zu of the program is %g, but must be %s", i, labels[i],
				classes ? "a class from 0 to 99999999, unless the model has `labels: numbers`" : "a finite number");
			return NULL;
		}
	}
	*n_labels = (uint32_t)n;
	return labels;
}

struct external_model *external_begin(const struct external_settings *settings, struct program *program, uint64_t seed,
	const struct data *data, double **labels, uint32_t *n_labels, struct arena *arena)
{
	struct external_model *model = arena_new(arena, struct external_model);
	uint32_t n = (uint32_t)settings->parameters;
	*model = (struct external_model){.program = program, .n_parameters = n, .weights = arena_array(arena, double, n)};
	program_use(program, &settings->program,
		"weights, labels, gradient, loss, accuracy, worst, altered, success, classifies, classes, fits, update, divides, shards, sizes, test, state");
	struct json *question = program_question(program, "begin");
	json_number(question, "parameters", n);
	json_number(question, "seed", (double)(seed & UINT32_MAX));
	if (data != NULL) {
		json_begin(question, "x", '[');
		for (uint32_t i = 0; i < data->n; i++) {
			json_begin(question, NULL, '[');
			for (uint32_t k = 0; k < data->n_features; k++) {
				json_number(question, NULL, data->x[(size_t)i * data->n_features + k]);
			}
			json_end(question, ']');
		}
		json_end(question, ']');
	}
	if (!program_answers(program)) {
		return model;
	}
	if (program_count(program, "weights") != n) {
		program_refuse(program,
			"the program's model has %zu weights, but `parameters` is %u: set it to the number of weights",
			program_count(program, "weights"), n);
		return model;
	}
	(void)program_read(program, "weights", model->weights, n); /* the program keeps its failure */
	model->classifies = program_has(program, "classifies");
	model->fits = program_has(program, "fits");
	if (data == NULL) {
		*labels = read_labels(program, settings->labels == 0, n_labels, arena);
	}
	return model;
}

void external_weights(const struct external_model *model, double *weights)
{
	memcpy(weights, model->weights, model->n_parameters * sizeof(*weights));
}

static void write_weights(struct external_model *model, const double *weights)
{
	size_t bytes = model->n_parameters * sizeof(*weights);
	if (!model->has_weights || memcmp(model->weights, weights, bytes) != 0) {
		memcpy(model->weights, weights, bytes);
		program_write(model->program, "weights", model->weights, model->n_parameters);
		model->has_weights = true;
	}
}

static void write_samples(struct json *question, const struct samples *samples)
{
	json_begin(question, "rows", '[');
	for (uint32_t i = 0; i < samples->n; i++) {
		json_number(question, NULL, samples->rows[i]);
	}
	json_end(question, ']');
	json_begin(question, "labels", '[');
	for (uint32_t i = 0; i < samples->n; i++) {
		json_number(question, NULL, samples->y[samples->rows[i]]);
	}
	json_end(question, ']');
}

static void write_trigger(struct json *question, const struct trigger *trigger)
{
	json_begin(question, "trigger", '{');
	json_begin(question, "features", '[');
	for (uint32_t i = 0; i < trigger->n; i++) {
		json_number(question, NULL, trigger->features[i]);
	}
	json_end(question, ']');
	json_reals(question, "values", trigger->values, trigger->n);
	json_number(question, "label", trigger->label);
	json_end(question, '}');
}

static void write_alteration(struct json *question, const struct alteration *alteration, uint32_t n_rows)
{
	if (alteration->trigger != NULL) {
		write_trigger(question, alteration->trigger);
		json_begin(question, "marked", '[');
		for (uint32_t i = 0; i < n_rows; i++) {
			if (alteration->marked[i]) {
				json_number(question, NULL, i);
			}
		}
		json_end(question, ']');
	}
	if (alteration->epsilon > 0) {
		json_number(question, "epsilon", alteration->epsilon);
		json_text(question, "norm", alteration->euclidean ? "l2" : "linf");
	}
}

/* Completes a question about the training of these rows, and reads the vector with this name from its answer. */
static void ask_for_vector(struct external_model *model, struct json *question, const double *weights,
	const struct samples *samples, const struct alteration *alteration, const char *name, double *out)
{
	write_samples(question, samples);
	if (alteration != NULL) {
		write_alteration(question, alteration, samples->n);
	}
	write_weights(model, weights);
	bool answers = program_answers(model->program);
	if (answers && alteration != NULL && !program_has(model->program, "altered")) {
		answers = program_refuse(model->program,
			"an attack alters training rows: the program must apply `trigger` and `epsilon` of a question, and answer "
			"with \"altered\": true");
	}
	if (!answers || !program_read(model->program, name, out, model->n_parameters)) {
		for (uint32_t i = 0; i < model->n_parameters; i++) {
			out[i] = real_nan();
		}
	}
}

void external_gradient(struct external_model *model, const double *weights, const struct samples *samples,
	const struct alteration *alteration, double *gradient)
{
	struct json *question = program_question(model->program, "gradient");
	ask_for_vector(model, question, weights, samples, alteration, "gradient", gradient);
}

void external_fit(struct external_model *model, const double *weights, struct external_client client,
	const struct samples *samples, const struct alteration *alteration, double *update)
{
	assert(model->fits);
	struct json *question = program_question(model->program, "fit");
	json_number(question, "round", client.round);
	if (client.node != NODE_NONE) {
		json_number(question, "client", client.node);
	}
	if (client.is_again) {
		json_formatted(question, "again", "true");
	}
	ask_for_vector(model, question, weights, samples, alteration, "update", update);
}

/* Each program knows the question `evaluate`, and one without a state ignores the further field. */
const double *external_state(
	struct external_model *model, const double *weights, const struct samples *test, size_t *n, struct arena *arena)
{
	struct json *question = program_question(model->program, "evaluate");
	json_formatted(question, "state", "true");
	write_samples(question, test);
	model->tested = *test;
	write_weights(model, weights);
	*n = program_answers(model->program) ? program_count(model->program, "state") : 0;
	double *state = arena_array(arena, double, *n + 1);
	if (*n > 0 && !program_read(model->program, "state", state, *n)) {
		*n = 0;
	}
	return state;
}

bool external_classify(
	struct external_model *model, const double *weights, const struct samples *samples, double *classes)
{
	if (!model->classifies) {
		return false;
	}
	write_samples(program_question(model->program, "classify"), samples);
	write_weights(model, weights);
	bool good = program_answers(model->program) && program_read(model->program, "classes", classes, samples->n);
	for (uint32_t i = 0; i < samples->n && good; i++) {
		good = (classes[i] >= 0 && classes[i] < COUNT_MAX && classes[i] == floor(classes[i])) ||
			program_refuse(model->program, "the program's `classes` must be whole numbers from 0 to %d, but one is %g",
				COUNT_MAX - 1, classes[i]);
	}
	return good;
}

double external_success(struct external_model *model, const double *weights, const struct trigger *trigger)
{
	struct json *question = program_question(model->program, "backdoor");
	write_samples(question, &trigger->test);
	write_trigger(question, trigger);
	write_weights(model, weights);
	if (!program_answers(model->program)) {
		return real_nan();
	}
	const double success = program_number(model->program, "success");
	if (!(success >= 0 && success <= 1)) {
		program_refuse(model->program,
			"the program must answer the question `backdoor` with `success`: the share of the rows that get the "
			"trigger's label, from 0 to 1");
	}
	return success;
}

void external_evaluate(
	struct external_model *model, const double *weights, const struct samples *samples, struct evaluation *evaluation)
{
	struct json *question = program_question(model->program, "evaluate");
	if (model->tested.rows != samples->rows || model->tested.n != samples->n) {
		write_samples(question, samples);
		model->tested = *samples;
	}
	write_weights(model, weights);
	*evaluation = (struct evaluation){real_nan(), real_nan(), real_nan(), real_nan()};
	if (program_answers(model->program)) {
		evaluation->loss = program_number(model->program, "loss");
		evaluation->accuracy = program_number(model->program, "accuracy");
		evaluation->worst = program_number(model->program, "worst");
	}
}
