/* Sets up what the replicas of a training session share: its data, its model, and its first state (session_state.h). */
#include "committee.h"
#include "external_model.h"
#include "gradient_scores.h"
#include "program_shards.h"
#include "sampled_clients.h"

#include "base/facts.h"
#include "workloads/outside.h"

bool fltrain_predicts_numbers(const struct fltrain *settings)
{
	const struct external_settings *external = settings->model.settings;
	enum model_kind kind = fltrain_model(settings);
	return kind == MODEL_LINEAR || (kind == MODEL_EXTERNAL && external->labels != 0);
}

struct shape_of_model fltrain_shape(const struct fltrain *settings, uint32_t n_features, uint32_t n_classes)
{
	const struct external_settings *external = settings->model.settings;
	enum model_kind kind = fltrain_model(settings);
	return (struct shape_of_model){
		.kind = kind,
		.n_features = n_features,
		.n_outputs = kind == MODEL_LINEAR || kind == MODEL_EXTERNAL ? 1 : n_classes,
		.n_hidden = kind == MODEL_MLP ? (uint32_t)settings->hidden : 0,
		.n_parameters = kind == MODEL_EXTERNAL ? (uint32_t)external->parameters : 0,
	};
}

/* Starts the program that computes gradients. `data`: its features; NULL: it has its own data, whose labels are added to
 * the settings. */
static struct external_model *begin_model(const struct fltrain *fltrain, const struct app_start *start,
	const struct data *data, struct data_settings *settings)
{
	static const double none[ROWS_MIN]; /* the program has failed, and the run ends before it begins */
	double *labels = NULL;
	struct external_model *model = external_begin(
		fltrain->model.settings, start->program, start->seed, data, &labels, &settings->n_own_labels, start->arena);
	if (data == NULL && labels != NULL && settings->test_rows >= settings->n_own_labels) {
		program_refuse(start->program, "`test_rows` must be below the program's %u rows, got %lld",
			settings->n_own_labels, (long long)settings->test_rows);
		labels = NULL;
	}
	if (labels == NULL) {
		settings->test_rows = 0;
	}
	settings->own_labels = labels == NULL ? none : labels;
	settings->n_own_labels = labels == NULL ? ROWS_MIN : settings->n_own_labels;
	return model;
}

void fltrain_start(const void *settings, void *state, const struct app_start *start)
{
	struct fltrain_shared *shared = state;
	const struct fltrain *fltrain = settings;
	struct data_settings data = fltrain->data;
	uint32_t n = start->n_validators;
	shared->settings = fltrain;
	shared->arena = start->arena;
	shared->aggregator = *start->aggregator;
	shared->is_mean = plugin_declares(start->aggregator, "is a mean");
	shared->weighs_by_score = plugin_declares(start->aggregator, "weighs by score");
	shared->stakes = (struct stakes){start->stakes.numbers, (uint32_t)start->stakes.n, n};
	shared->outside = start->outside;
	shared->rewarded = start->rewards != NULL && start->rewards->plugin != NULL;
	shared->monitored = start->monitor != NULL && start->monitor->plugin != NULL;
	shared->n_validators = n;
	shared->quorum = (uint32_t)fltrain->common.quorum;
	shared->awaits = quorum_awaits(&fltrain->common, start->scorer, start->aggregator, start->rewards);
	shared->n_seats = shared->n_trainers = n;
	if (fltrain->population > 0) {
		sampling_start(shared);
	}
	data.n_nodes = shared->n_trainers;
	data.seed = start->seed;
	data.test_last = fltrain->test != 0;
	bool own = data_is_own(&data), external = fltrain_model(fltrain) == MODEL_EXTERNAL;
	data.is_single = fltrain->precision == PRECISION_SINGLE && !external;
	data.cache = start->outside == NULL ? NULL : outside_models(start->outside);
	struct external_model *model = own ? begin_model(fltrain, start, NULL, &data) : NULL;
	data_make(&shared->data, &data, fltrain_predicts_numbers(fltrain), start->arena);
	shared->shape = fltrain_shape(fltrain, shared->data.n_features, shared->data.n_classes);
	shared->shape.external = external && !own ? begin_model(fltrain, start, &shared->data, &data) : model;
	if (external) {
		program_shards_take(shared);
	}
	shared->n_numbers = model_size(&shared->shape);
	const size_t n_listed = fltrain_samples(shared) ? shared->n_seats : 0;
	shared->states = recycling_create(start->arena, sizeof(struct session) + n_listed * sizeof(struct gradient *));
	shared->reputations = recycling_create(start->arena, shared->n_trainers * sizeof(double));
	scoring_start(shared, start);
	if (fltrain->committee.plugin != NULL) {
		shared->committee = fltrain->committee.settings;
		shared->true_costs = true_costs_create(shared);
	}
	struct session *first = shared->first = arena_new(start->arena, struct session);
	first->owner = NODE_NONE;
	first->n_seats = shared->n_seats;
	first->version = version_first(shared, start->seed);
	first->stakes = arena_array(start->arena, int64_t, n);
	first->heard = first->latest = arena_array(start->arena, uint32_t, n);
	first->rows = arena_array(start->arena, const struct gradient *, shared->n_seats);
	first->holders = arena_array(start->arena, uint32_t, shared->n_seats);
	first->closers = first->attested = arena_array(start->arena, uint64_t, n / 64 + 1);
	session_update_digest(first);
}
