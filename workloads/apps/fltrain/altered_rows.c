#include "altered_rows.h"
#include "external_model.h"
#include "session_state.h"

#include "base/param_refuse.h"
#include "base/sums.h"
#include "sim/real.h"

#include <math.h>
#include <stdio.h>

/* A stroke down the left edge of a digit, where almost no image has ink. */
static const char *const edge_of_digits[] = {"0", "8", "16", "24"};

static struct name_list feature_names(const struct backdoor *backdoor, const struct data_settings *data)
{
	if (backdoor->feature != NULL) {
		return (struct name_list){1, &backdoor->feature};
	}
	if (backdoor->features.n == 0 && data->table == data_builtin("digits")) {
		return (struct name_list){sizeof(edge_of_digits) / sizeof(edge_of_digits[0]), edge_of_digits};
	}
	return backdoor->features;
}

bool backdoor_fits_training(const struct backdoor *backdoor, const void *settings, const char **param, char error[256])
{
	const struct fltrain *fltrain = settings;
	const struct name_list names = feature_names(backdoor, &fltrain->data);
	*param = backdoor->feature != NULL ? "feature" : "features";
	if (backdoor->feature != NULL && backdoor->features.n > 0) {
		snprintf(error, 256, "use only one of `feature` and `features`");
		return false;
	}
	if (fltrain->data.whiten) {
		snprintf(error, 256, "a trigger needs the file's own features: set `workload.whiten: off`");
		return false;
	}
	if (names.n == 0) {
		return param_refuse(NULL, param, error,
			"the trigger of the backdoor is missing: add `features` with headings or numbers from 0, such as [0, 1], "
			"and their value `trigger`");
	}
	for (size_t i = 0; i < names.n; i++) {
		uint32_t feature = 0;
		if (!data_find_feature(&fltrain->data, names.names[i], &feature, error)) {
			return false;
		}
	}
	double label = 0;
	*param = "target";
	return backdoor->target == NULL ||
		data_find_label(&fltrain->data, fltrain_predicts_numbers(fltrain), backdoor->target, &label, error);
}

bool training_class_named(const void *settings, const char *name, uint32_t *class, char error[256])
{
	const struct fltrain *fltrain = settings;
	double label = 0;
	const bool found = !fltrain_predicts_numbers(fltrain) &&
		data_find_label(&fltrain->data, false, name, &label, error);
	*class = found ? (uint32_t)label : 0;
	return found;
}

uint32_t training_n_features(const void *settings)
{
	return data_n_features(&((const struct fltrain *)settings)->data);
}

bool trigger_make(struct trigger *trigger, const struct backdoor *backdoor, const struct data *data,
	struct arena *arena, char error[256])
{
	const struct name_list names = feature_names(backdoor, &data->settings);
	assert(names.n > 0);
	*trigger = (struct trigger){.backdoor = backdoor,
		.n = (uint32_t)names.n,
		.features = arena_array(arena, uint32_t, names.n),
		.values = arena_array(arena, double, names.n)};
	for (uint32_t i = 0; i < trigger->n; i++) {
		if (!data_find_feature(&data->settings, names.names[i], &trigger->features[i], error)) {
			return false;
		}
		trigger->values[i] = data_scaled(data, trigger->features[i], backdoor->trigger);
	}
	if (data->occurring != NULL) {
		trigger->label = data->occurring[0];
	}
	if (backdoor->target != NULL &&
		!data_find_label(&data->settings, data->n_classes == 0, backdoor->target, &trigger->label, error)) {
		return false;
	}
	uint32_t *rows = arena_array(arena, uint32_t, data->test.n);
	trigger->test = data_rows(data, rows, 0);
	for (uint32_t i = 0; i < data->test.n; i++) {
		if (data->y[data->test.rows[i]] != trigger->label) {
			rows[trigger->test.n++] = data->test.rows[i];
		}
	}
	return true;
}

struct trigger trigger_part(const struct trigger *whole, uint32_t part, uint32_t n_parts, struct arena *arena)
{
	assert(part < n_parts);
	struct trigger own = *whole;
	own.n = 0;
	own.features = arena_array(arena, uint32_t, whole->n);
	own.values = arena_array(arena, double, whole->n);
	for (uint32_t i = part % whole->n; i < whole->n; i += n_parts) {
		own.features[own.n] = whole->features[i];
		own.values[own.n++] = whole->values[i];
	}
	return own;
}

/* Copies of rows, which may be changed. */
struct copies {
	struct samples samples;
	double *x, *y;
};

/* Copies the rows, and gives the trigger and its label to the marked ones. `marked` NULL: all are. */
static struct copies copy_rows(const struct samples *rows, uint32_t n_features, const struct trigger *trigger,
	const bool *marked, struct arena *arena)
{
	double *x = arena_array(arena, double, (size_t)rows->n *n_features);
	double *y = arena_array(arena, double, rows->n);
	uint32_t *places = arena_array(arena, uint32_t, rows->n);
	for (uint32_t i = 0; i < rows->n; i++) {
		double *row = x + (size_t)i * n_features;
		samples_read(rows, i, n_features, row);
		places[i] = i;
		y[i] = rows->y[rows->rows[i]];
		if (trigger == NULL || (marked != NULL && !marked[i])) {
			continue;
		}
		for (uint32_t k = 0; k < trigger->n; k++) {
			assert(trigger->features[k] < n_features);
			row[trigger->features[k]] = trigger->values[k];
		}
		y[i] = trigger->label;
	}
	return (struct copies){{x, y, places, rows->n}, x, y};
}

/* The share of triggered rows whose loss is smaller with the trigger's label than with their own. */
static double share_nearer(const struct trigger *trigger, const struct shape_of_model *shape, const double *weights,
	const struct copies *triggered, double *room)
{
	uint32_t n_nearer = 0;
	for (uint32_t i = 0; i < trigger->test.n; i++) {
		const struct samples row = {triggered->x, triggered->y, &triggered->samples.rows[i], 1};
		const double to_target = model_loss(shape, weights, &row, NULL, room);
		triggered->y[i] = trigger->test.y[trigger->test.rows[i]];
		n_nearer += to_target < model_loss(shape, weights, &row, NULL, room);
	}
	return (double)n_nearer / trigger->test.n;
}

double trigger_success(const struct trigger *trigger, const struct shape_of_model *shape, const double *weights)
{
	if (trigger->test.n == 0) {
		return real_nan();
	}
	if (shape->kind == MODEL_EXTERNAL) {
		return external_success(shape->external, weights, trigger);
	}
	struct arena scratch = {0};
	double *room = arena_array(&scratch, double, MODEL_ROOM(shape));
	const struct copies triggered = copy_rows(&trigger->test, shape->n_features, trigger, NULL, &scratch);
	struct evaluation evaluation = {0};
	if (shape->kind == MODEL_LINEAR) {
		evaluation.accuracy = share_nearer(trigger, shape, weights, &triggered, room);
	} else {
		model_evaluate(shape, weights, &triggered.samples, &evaluation, room);
	}
	arena_finish(&scratch);
	return evaluation.accuracy;
}

/* Moves a row by epsilon along its slope, or along the signs of the slope. Source: [goodfellow2015], section 4. */
static void move_row(double *row, const double *slope, uint32_t n, const struct alteration *alteration)
{
	const double squares = sum_of_products(slope, slope, n);
	for (uint32_t k = 0; k < n && squares > 0; k++) {
		const double way = alteration->euclidean ? slope[k] / sqrt(squares) : (slope[k] > 0) - (slope[k] < 0);
		row[k] += alteration->epsilon * way;
	}
}

void altered_gradient(const struct shape_of_model *shape, const double *weights, const struct samples *batch,
	const struct alteration *alteration, double *gradient)
{
	if (shape->kind == MODEL_EXTERNAL) {
		external_gradient(shape->external, weights, batch, alteration, gradient);
		return;
	}
	struct arena scratch = {0};
	const size_t n_features = shape->n_features;
	double *room = arena_array(&scratch, double, MODEL_ROOM(shape));
	const struct copies rows = copy_rows(batch, shape->n_features, alteration->trigger, alteration->marked, &scratch);
	if (alteration->epsilon > 0) {
		double *slopes = arena_array(&scratch, double, batch->n *n_features);
		model_slopes(shape, weights, &rows.samples, slopes, room);
		for (size_t i = 0; i < batch->n; i++) {
			move_row(rows.x + i * n_features, slopes + i * n_features, shape->n_features, alteration);
		}
	}
	model_loss(shape, weights, &rows.samples, gradient, room);
	arena_finish(&scratch);
}
