/* See final_classes.h. */
#include "final_classes.h"

#include "class_labels.h"
#include "confusion.h"
#include "external_model.h"
#include "items/attack_success.h"
#include "kpi_value.h"

#include "sim/real.h"
#include "workloads/local_attack.h"
#include "workloads/outside.h"

#include <math.h>

/* Chooses the precision as version_evaluate does. False: the user's program names no classes. */
static bool classify(const struct fltrain_shared *shared, const struct version *model, double *classes)
{
	const struct shape_of_model *shape = &shared->shape;
	if (shape->kind == MODEL_EXTERNAL) {
		return external_classify(shape->external, model->weights, &shared->data.test, classes);
	}
	struct arena scratch = {0};
	void *room = arena_array(&scratch, double, MODEL_ROOM(shape));
	const bool floats_suffice = trains_singles(shared) && !version_exceeds_floats(shared, model) &&
		model_classify_single(shape, version_singles(shared, model, &scratch), &shared->data.test, classes, room);
	if (!floats_suffice && model->weights != NULL) {
		model_classify(shape, model->weights, &shared->data.test, classes, room);
	}
	arena_finish(&scratch);
	return true;
}

void final_classes_report(struct outside *outside, struct fl_nodes *training, const struct version *models, uint32_t n)
{
	const struct data *data = &training->shared->data;
	const bool records = outside_records(outside, TABLE_OF_CLASSES);
	const size_t n_rows = data->test.n;
	struct arena scratch = {0};
	double *classes = arena_array(&scratch, double, n *n_rows), sum = 0;
	bool is_known = n > 0 && data->n_classes > 0;
	uint32_t n_classes = data->n_classes;
	for (size_t i = 0; i < n && is_known; i++) {
		is_known = classify(training->shared, &models[i], classes + i * n_rows);
	}
	for (size_t i = 0; i < n * n_rows && is_known;
		 i++) { /* a program's model may have more outputs than the data have classes */
		n_classes = (uint32_t)fmax(n_classes, classes[i] + 1);
	}
	is_known = is_known && n_classes <= LABELS_MAX;
	struct confusion all = confusion_make(is_known ? n_classes : 0, records && is_known, &scratch);
	const struct shard_rows labels = {{.n_classes = data->n_classes}, data->occurring, data->n_occurring};
	for (size_t i = 0; i < n && is_known; i++) {
		struct confusion own = confusion_make(n_classes, false, &scratch);
		for (size_t row = 0; row < n_rows; row++) {
			const uint32_t truth = (uint32_t)data->test.y[data->test.rows[row]],
						   class = (uint32_t)classes[i * n_rows + row];
			confusion_count(&own, truth, class);
			confusion_count(&all, truth, class);
			if (training->adversary != NULL) {
				training->adversary->count_flip(training->adversary, &labels.rows, truth, class, &training->flip);
			}
		}
		sum += confusion_macro_f1(&own);
	}
	training->macro_f1 = is_known ? sum / n : real_nan();
	if (records && is_known) {
		const char **names = arena_array(&scratch, const char *, n_classes);
		class_labels_name(&data->settings, names, &scratch);
		confusion_record(&all, names, outside, TABLE_OF_CLASSES);
	}
	arena_finish(&scratch);
}

KPI_VALUE(macro_f1, ((const struct fl_nodes *)run->application)->macro_f1);
KPI_VALUE(flip_success, attack_success_rate(((const struct fl_nodes *)run->application)->flip));

const struct kpi final_classes_kpis[] = {{MACRO_F1_KPI(macro_f1)}, {FLIP_SUCCESS_KPI(flip_success)}, {0}};
