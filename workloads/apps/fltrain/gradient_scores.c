#include "gradient_scores.h"
#include "local_training.h"
#include "sampled_clients.h"
#include "workloads/rule_calls.h"
#include "sim/real.h"
#include "trial_model.h"

#include <math.h>
#include <string.h>
#include <xxhash.h>

struct trusted_rows {
	struct trusted_data data; /* first */
	const struct fltrain_shared *shared;
	const struct version *wanted, *computed;
	struct samples rows;
	double *gradient; /* NULL: no rule has asked yet */
};

static const struct samples *rows_of(struct trusted_rows *trusted)
{
	const struct fltrain_shared *shared = trusted->shared;
	if (trusted->rows.n == 0) {
		trusted->rows = data_sample(&shared->data, (uint32_t)shared->settings->trusted_rows, shared->arena);
	}
	return &trusted->rows;
}

static double loss_after(struct trusted_data *data, const double *update, uint32_t node)
{
	struct trusted_rows *trusted = (struct trusted_rows *)data;
	const struct fltrain_shared *shared = trusted->shared;
	assert(node == NODE_NONE || node < shared->n_trainers);
	struct arena scratch = {0};
	const struct version model = update == NULL ? *trusted->wanted
												: trial_model(shared, trusted->wanted, update, &scratch);
	const double loss =
		trial_model_evaluate(shared, &model, node == NODE_NONE ? rows_of(trusted) : &shared->data.shards[node]).loss;
	arena_finish(&scratch);
	return isfinite(loss) ? loss : (double)INFINITY;
}

static const double *trusted_gradient(struct trusted_data *data)
{
	struct trusted_rows *trusted = (struct trusted_rows *)data;
	const struct fltrain_shared *shared = trusted->shared;
	if (trusted->gradient == NULL) {
		trusted->gradient = arena_array(shared->arena, double, shared->n_numbers);
	}
	if (trusted->computed != trusted->wanted) {
		trusted->computed = trusted->wanted;
		update_on_all_rows(shared, trusted->wanted, rows_of(trusted), trusted->gradient);
	}
	return trusted->gradient;
}

struct trusted_data *trusted_at(const struct fltrain_shared *shared, const struct version *version)
{
	shared->trusted->wanted = version;
	return &shared->trusted->data;
}

static const struct scorer *scorer_in(const struct fltrain_shared *shared)
{
	return (const void *)shared->scorer.plugin; /* the plugin is its first member */
}

void scoring_start(struct fltrain_shared *shared, const struct app_start *start)
{
	shared->trusted = arena_new(start->arena, struct trusted_rows);
	*shared->trusted = (struct trusted_rows){
		.data = {trusted_gradient, loss_after, shared->n_trainers}, .shared = shared};
	const struct scorer *scorer = start->scorer == NULL ? NULL : (const void *)start->scorer->plugin;
	if (scorer == NULL || scorer->accepts_all) {
		return;
	}
	shared->scorer = *start->scorer;
	shared->scorer_states = recycling_create(
		start->arena, scorer_state_size(&shared->scorer, shared->n_trainers) * sizeof(double));
	shared->scorer_states->is_overwritten = true;
	if (scorer->prepare != NULL) {
		shared->scorer_model = scorer->prepare(shared->scorer.settings, shared->n_seats, start->seed, start->arena);
	}
}

const double *scoring_first_state(const struct fltrain_shared *shared)
{
	if (shared->scorer.plugin == NULL || scorer_state_size(&shared->scorer, shared->n_trainers) == 0) {
		return NULL;
	}
	double *state = arena_array(shared->arena, double, scorer_state_size(&shared->scorer, shared->n_trainers));
	if (scorer_in(shared)->begin != NULL) {
		scorer_in(shared)->begin(shared->scorer.settings, shared->n_trainers, state);
	}
	return state;
}

void screening_init(struct screening *screening, const struct fltrain_shared *shared, const struct version *version,
	const struct rows *rows, struct arena *scratch)
{
	assert(shared->scorer.plugin != NULL);
	assert(rows->n > 0);
	const struct scorer_common *common = shared->scorer.settings;
	*screening = (struct screening){
		.given = {.n = rows->n,
			.dims = rows->dims,
			.predictions = rows->values,
			.nodes = rows->senders,
			.n_participants = shared->n_trainers,
			.item = version->number,
			.model = shared->scorer_model,
			.state = version->scorer_state,
			.context = &screening->context,
			.steady = rows->steady},
		.context = fltrain_context(shared, version),
		.room = {.arena = scratch},
		.scores = arena_array(scratch, double, rows->n),
		.accepted = arena_array(scratch, bool, rows->n),
	};
	screening->context.memory = screening->context.memory_after = version->scorer_memory;
	screening->context.room = &screening->room;
	note_scorer_call(shared->outside);
	scorer_in(shared)->score(shared->scorer.settings, &screening->given, screening->scores,
		arena_array(scratch, double, SCORER_SCRATCH(rows->n)));
	for (uint32_t i = 0; i < rows->n; i++) {
		screening->accepted[i] = screening->scores[i] >= common->threshold;
		screening->n_rejected += !screening->accepted[i];
	}
}

void screening_conclude(const struct screening *screening, const struct fltrain_shared *shared, struct version *after,
	struct arena *scratch)
{
	const struct scoring *given = &screening->given;
	struct gradient_verdict *verdicts = arena_array(shared->arena, struct gradient_verdict, shared->n_seats);
	for (uint32_t i = 0; i < given->n; i++) {
		const uint32_t node = seat_of(shared, after->before, given->nodes[i]);
		verdicts[node] = (struct gradient_verdict){.score = screening->scores[i],
			.median = screening->medians == NULL ? real_nan() : screening->medians[i],
			.scored = screening->medians == NULL || !isnan(screening->medians[i]),
			.rejected = !screening->accepted[i],
			.attacked = after->rows[node]->attacked,
			.is_of_attacker = after->rows[node]->is_of_attacker};
	}
	after->verdicts = verdicts;
	after->scorer_memory = script_memory_copy(&screening->context.memory_after, shared->arena);
	after->scorer_digest = script_memory_digest(&after->scorer_memory);
	if (given->state == NULL) {
		return;
	}
	const size_t n_bytes = scorer_state_size(&shared->scorer, shared->n_trainers) * sizeof(double);
	double *state = memcpy(recycling_take(shared->scorer_states), given->state, n_bytes);
	const struct scoring_outcome outcome = {.decided = after->stepped,
		.value = after->stepped ? *after->aggregate : 0,
		.row = after->aggregate,
		.by_direction = true};
	scorer_in(shared)->learn(
		shared->scorer.settings, given, &outcome, state, arena_array(scratch, double, SCORER_SCRATCH(given->n)));
	after->scorer_state = state;
	after->scorer_digest += XXH3_64bits(state, n_bytes);
}
