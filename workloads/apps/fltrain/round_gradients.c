/* Computes the gradients of a round: first all honest ones, then those that the adversary sends instead. Ranks them for
 * a lying leader.
 *
 * With `protocol: none`, attackers compute their gradients from the model of the first validator that reaches a
 * round. */
#include "gradient_steps.h"
#include "gradient_versions.h"
#include "nodes.h"
#include "sampled_clients.h"

#include "base/kernels.h"
#include "sim/real.h"
#include "workloads/outside.h"
#include "workloads/rule_program.h"
#include "workloads/steady_rows.h"

#include <math.h>
#include <string.h>

#define SLICE_COLUMNS 496 /* a power of 2 would put all rows into the same sets of the cache */

/* The replicas' decision if these rows were all the gradients. Attacks use it to test their lies. */
static bool decide_on(
	const struct fl_nodes *training, const uint32_t *speakers, struct rows given, double *out, bool *accepted)
{
	struct rule_context rule_context = fltrain_context(training->shared, training->version);
	struct arena scratch = {0};
	uint32_t *senders = arena_array(&scratch, uint32_t, given.n);
	for (uint32_t i = 0; i < given.n; i++) {
		senders[i] = trainer_at(training->version, speakers[i]);
	}
	given.previous = training->version->aggregate;
	given.senders = senders;
	given.seed = training->shared->seed;
	given.round = training->version->number;
	given.stakes = training->shared->stakes;
	given.context = &rule_context;
	const enum rule_call_purpose former = rule_programs_call_for(RULE_PROBE);
	const bool steps = fltrain_try(training->shared, training->version, &given, out, accepted);
	rule_programs_call_for(former);
	arena_finish(&scratch);
	return steps;
}

static bool decide(const void *context, uint32_t by, const uint32_t *speakers, const double *confidence,
	const double *rows, uint32_t n, double *out, bool *accepted)
{
	const struct fl_nodes *training = context;
	const struct rows given = {.n = n, .dims = training->shared->n_numbers, .values = rows};
	return decide_on(training, speakers, given, out, accepted);
}

static bool decide_steady(
	const void *context, const uint32_t *speakers, struct steady_rows *rows, double *out, bool *accepted)
{
	const struct fl_nodes *training = context;
	if (fltrain_screens(training->shared)) {
		steady_rows_fill(rows); /* scorers and committees take the rows one after the other */
	}
	struct arena scratch = {};
	const bool steps = decide_on(training, speakers, steady_rows_all(rows, &scratch), out, accepted);
	arena_finish(&scratch);
	return steps;
}

/* The rows of a node, with changed labels if an attack on labels is active. */
static struct samples shard_of(
	struct fl_nodes *training, const struct poisoning *poisoning, uint32_t node, struct arena *scratch)
{
	struct samples shard = training->shared->data.shards[trainer_at(training->version, node)];
	if (poisoning == NULL) {
		return shard;
	}
	double *labels = arena_array(scratch, double, shard.n);
	struct training_rows rows = {.n = shard.n,
		.n_features = training->shared->data.n_features,
		.target = labels,
		.truth = labels,
		.n_classes = training->shared->data.n_classes};
	for (uint32_t i = 0; i < shard.n; i++) {
		labels[i] = shard.y[shard.rows[i]];
	}
	struct shard_rows whole = {rows, training->shared->data.occurring, training->shared->data.n_occurring};
	if (training->adversary->poison(poisoning, node, &whole.rows)) {
		for (uint32_t i = 0; i < shard.n; i++) {
			training->labels[shard.rows[i]] = labels[i];
		}
		shard.y = training->labels; /* they are used before the next node changes them */
	}
	return shard;
}

static const struct poisoning *poisoning_now(
	struct outside *outside, const struct fl_nodes *training, struct arena *scratch)
{
	if (!outside_attacked(outside) || training->adversary == NULL) {
		return NULL;
	}
	training->adversary->round = training->version->number;
	return training->adversary->training(training->adversary, outside_now(outside), 0, scratch);
}

/* Nodes with own models use their gradients at once, and so share one row. */
static float *row_of(const struct fl_nodes *training, size_t node)
{
	return training->to_send + (training->own_models != NULL ? 0 : node) * training->shared->n_numbers;
}

/* Computes the row of a live node, with the attacks on its training. */
static void train(struct outside *outside, struct fl_nodes *training, const struct poisoning *poisoning, uint32_t node,
	struct worker *worker, struct arena *scratch)
{
	const struct samples shard = shard_of(training, poisoning, node, scratch);
	struct local_attack attack;
	const bool alters = poisoning != NULL &&
		training->adversary->trains(
			training->adversary, node, outside_now(outside), training->version->number, &attack);
	worker_compute(worker, training->shared, trainer_at(training->version, node), outside_seed(outside),
		training->version, &shard, alters ? &attack : NULL, training->row, row_of(training, node));
	training->attacked[node] = alters || shard.y == training->labels;
	trace_gradient(outside, training, training->version, node,
		training->attacked[node] ? "poisoned gradient" : "honest gradient", row_of(training, node));
}

/* Computes the rows of the nodes that train apart again, with the attacks that this audience hears. */
static void train_for(struct outside *outside, struct fl_nodes *training, uint32_t audience)
{
	const size_t dims = training->shared->n_numbers;
	struct arena scratch = {0};
	training->adversary->trained_for = audience;
	const struct poisoning *poisoning = poisoning_now(outside, training, &scratch);
	for (uint32_t i = 0; i < training->shared->n_validators; i++) {
		if (training->alive[i] && training->adversary->trains_apart[i]) {
			train(outside, training, poisoning, i, gradient_versions_worker(training, i, audience), &scratch);
			kernels()->from_floats(training->honest + i * dims, training->to_send + i * dims, dims);
		}
	}
	training->adversary->trained_for = 0;
	arena_finish(&scratch);
}

const float *nodes_train_alone(
	struct outside *outside, struct fl_nodes *training, const struct version *version, uint32_t node, uint32_t audience)
{
	struct arena scratch = {0};
	struct worker *worker = audience > 0 ? gradient_versions_worker(training, node, audience)
										 : &training->nodes[node].worker;
	training->version = version;
	training->adversary->trained_for = audience;
	train(outside, training, outside_attacks(outside, node) ? poisoning_now(outside, training, &scratch) : NULL, node,
		worker, &scratch);
	training->adversary->trained_for = 0;
	training->version = NULL;
	arena_finish(&scratch);
	return row_of(training, node);
}

/* Replaces some columns of the attackers' gradients by their lies. This computes with doubles, in a slice that stays in the
 * cache if all attacks allow it. */
static void attack_columns(
	const struct outside *outside, struct fl_nodes *training, const struct speech *speech, uint32_t first)
{
	const size_t dims = training->shared->n_numbers, width = speech->dims;
	for (uint32_t i = 0; i < training->shared->n_seats; i++) {
		kernels()->from_floats(training->honest + i * width, training->to_send + i * dims + first, width);
	}
	training->adversary->speak(training->adversary, speech);
	for (uint32_t i = 0; i < training->shared->n_seats; i++) {
		const double *sent = training->sent + i * width;
		if (trainer_attacks(outside, training, trainer_at(training->version, i)) &&
			memcmp(sent, training->honest + i * width, width * sizeof(*sent)) != 0) {
			kernels()->to_floats(training->to_send + i * dims + first, sent, width);
			training->attacked[i] = true;
		}
	}
}

void nodes_skip_unused(struct fl_nodes *training, uint32_t node, const struct version *version)
{
	struct fl_node *own = &training->nodes[node];
	if (own->is_worker_ahead) {
		own->worker.round = version->number +
			1; /* the worker repeats this round, from its state before the unused one */
		own->is_worker_ahead = false;
	}
}

/* May the node be too busy for this version? */
static bool may_skip(const struct fl_nodes *training, uint32_t node, const struct version *version)
{
	return training->clients == NULL && !training->shared->settings->is_lockstep &&
		fltrain_has(training->shared, node) && !node_has_begun(&training->nodes[node], version);
}

void nodes_compute_gradients(struct outside *outside, struct fl_nodes *training, const struct version *version)
{
	uint32_t n = training->shared->n_seats, dims = training->shared->n_numbers;
	struct arena scratch = {0};
	if (version->cohort != NULL && training->adversary != NULL) {
		training->adversary->seat(training->adversary, version->cohort);
	}
	training->version = version;
	const struct poisoning *poisoning = poisoning_now(outside, training, &scratch);
	for (uint32_t i = 0; i < n; i++) {
		float *row = training->to_send + (size_t)i * dims;
		training->alive[i] = version->cohort != NULL || (outside_alive(outside, i) && !is_in_committee(version, i));
		training->attacked[i] = false;
		if (!training->alive[i]) {
			for (uint32_t k = 0; k < dims; k++) {
				row[k] = (float)real_nan();
			}
			continue;
		}
		nodes_skip_unused(training, i, version);
		train(outside, training, poisoning, i, worker_at(training, version, i), &scratch);
		training->nodes[i].is_worker_ahead = may_skip(training, i, version);
	}
	arena_finish(&scratch);
	if (training->sent == NULL) {
		return;
	}
	const struct training_view view = fltrain_view(training->shared, version->weights);
	struct speech speech = {
		.item = version->number,
		.now = outside_now(outside),
		.dims = dims,
		.alive = training->alive,
		.seen = training->honest, /* never read, since there are no models */
		.honest = training->honest,
		.sent = training->sent,
		.confidence = training->confidence,
		.attacked = training->attacked,
		.decide = decide,
		.decide_steady = decide_steady,
		.context = training,
		.training = &view,
	};
	if (version->aggregate != NULL) {
		training->adversary->decided(training->adversary, version->aggregate, dims);
	}
	if (training->versions != NULL) {
		kernels()->from_floats(training->honest, training->to_send, (size_t)n * dims);
		for (; speech.audience < training->adversary->n_audiences; speech.audience++) {
			if (speech.audience > 0) {
				train_for(outside, training, speech.audience);
			}
			training->adversary->speak(training->adversary, &speech);
			gradient_versions_keep(training, speech.audience);
		}
		gradient_versions_adopt_lies(training);
		return;
	}
	if (training->shared->settings->precision == PRECISION_SINGLE && training->adversary->takes_singles) {
		speech.singles = training->to_send;
		training->adversary->speak(training->adversary, &speech);
		return;
	}
	const uint32_t widest = training->adversary->takes_slices ? SLICE_COLUMNS : dims;
	for (uint32_t first = 0; first < dims; first += widest) {
		speech.dims = dims - first < widest ? dims - first : widest;
		attack_columns(outside, training, &speech, first);
	}
}

/* Finds the cosine of each node's newest gradient with the sum of the attackers'. NaN: the node has none, or nobody attacks. */
static void rank_gradients(struct fl_nodes *training)
{
	const uint32_t n = training->shared->n_validators, dims = training->shared->n_numbers;
	double *sum = memset(training->row, 0, dims * sizeof(*sum));
	if (training->towards == NULL) {
		training->towards = arena_array(training->shared->arena, double, n);
	}
	for (uint32_t i = 0; i < n; i++) {
		for (uint32_t k = 0; k < dims && training->attacked[i]; k++) {
			sum[k] += (double)training->to_send[(size_t)i * dims + k];
		}
	}
	for (uint32_t i = 0; i < n; i++) {
		double product = 0, length2 = 0, sum2 = 0;
		for (uint32_t k = 0; k < dims; k++) {
			const double value = training->to_send[(size_t)i * dims + k];
			product += value * sum[k];
			length2 += value * value;
			sum2 += sum[k] * sum[k];
		}
		training->towards[i] = training->attacked[i] ? 2 : product / sqrt(length2 * sum2); /* 2 is above all cosines */
	}
	training->ranked = training->version;
}

bool nodes_outranked(struct fl_nodes *training, const struct command *command, bool towards)
{
	if (training->shared->settings->common.has_grace) {
		return false; /* the round waits for all gradients, so none can take the place of another */
	}
	if (command->kind != FL_SUBMIT || training->version == NULL || command->subject != training->version->number) {
		return false;
	}
	if (training->ranked != training->version) {
		rank_gradients(training);
	}
	const struct fltrain_shared *shared = training->shared;
	const double sign = towards ? 1 : -1, own = sign * training->towards[command->identity];
	uint32_t n_before = 0;
	for (uint32_t i = 0; i < shared->n_validators; i++) {
		const double other = sign * training->towards[i];
		n_before += fltrain_has(shared, i) && (other > own || (other == own && i < command->identity));
	}
	return n_before >= shared->quorum;
}
