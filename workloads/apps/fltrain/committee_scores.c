/* See committee.h. */
#include "committee.h"
#include "external_model.h"
#include "trial_model.h"

#include "base/kernels.h"
#include "base/sort_order.h"
#include "sim/real.h"
#include "workloads/rule_calls.h"

#include <math.h>
#include <string.h>

/* What all members measure for each node's latest update. The model after an update is thus made only once, and neither
 * colluders' equal updates nor the honest ones in an attack's trials are tested again. */
struct true_costs {
	const struct version *version;
	uint64_t digest;            /* of the update */
	struct member_score *costs; /* by member, in the order of their numbers */
};

/* Sorts by `first`, and then by `second`. */
struct ranked {
	double first, second;
	uint32_t place;
};

static int best_first(const void *left, const void *right)
{
	const struct ranked *a = left, *b = right;
	return a->first != b->first ? ORDER(a->first, b->first) : ORDER(a->second, b->second);
}

struct true_costs *true_costs_create(const struct fltrain_shared *shared)
{
	struct true_costs *known = arena_array(shared->arena, struct true_costs, shared->n_seats);
	for (uint32_t i = 0; i < shared->n_seats; i++) {
		known[i].costs = arena_array(shared->arena, struct member_score, shared->committee->size);
	}
	return known;
}

static struct member_score cost_on(const struct fltrain_shared *shared, const struct version *trial, uint32_t member)
{
	const struct evaluation found = trial_model_evaluate(shared, trial, &shared->data.shards[member]);
	const double loss = isfinite(found.loss) ? found.loss : (double)INFINITY;
	if (shared->committee->score == COMMITTEE_LOSS) {
		return (struct member_score){.cost = loss, .loss = loss};
	}
	if (isnan(found.accuracy)) {
		program_refuse(shared->shape.external->program,
			"the committee has `score: accuracy`, so the program must answer `evaluate` with the `accuracy`");
		return (struct member_score){0};
	}
	return (struct member_score){.cost = -found.accuracy, .loss = loss};
}

static const struct member_score *true_costs_of(
	const struct fltrain_shared *shared, const struct version *version, uint32_t node, const struct gradient *update)
{
	for (uint32_t i = 0; i < shared->n_seats; i++) {
		const struct true_costs *known = &shared->true_costs[(node + i) % shared->n_seats];
		if (known->version == version && known->digest == update->digest) {
			return known->costs;
		}
	}
	struct true_costs *own = &shared->true_costs[node];
	struct arena scratch = {0};
	double *row = arena_array(&scratch, double, update->n);
	kernels()->from_floats(row, update->values, update->n);
	if (shared->settings->clip > 0) {
		clip_norm(row, update->n, shared->settings->clip);
	}
	const struct version trial = trial_model(shared, version, row, &scratch);
	for (uint32_t i = 0, n = 0; i < shared->n_seats; i++) {
		if (version->committee[i]) {
			own->costs[n++] = cost_on(shared, &trial, i);
		}
	}
	own->version = version;
	own->digest = update->digest;
	arena_finish(&scratch);
	return own->costs;
}

/* Sorts the updates that a ballot has scored, the best first, and returns their number. */
static uint32_t sort_ballot(
	const struct member_score *ballot, const struct gradient *const *updates, uint32_t n_seats, struct ranked *sorted)
{
	uint32_t n = 0;
	for (uint32_t i = 0; i < n_seats; i++) {
		if (updates[i] != NULL && ballot[i].digest == updates[i]->digest) {
			sorted[n++] = (struct ranked){ballot[i].cost, ballot[i].loss, i};
		}
	}
	sort_stable(sorted, n, sizeof(*sorted), best_first);
	return n;
}

static void falsify(
	const struct fltrain_shared *shared, const struct gradient *const *updates, struct member_score *ballot)
{
	const struct committee_settings *settings = shared->committee;
	struct arena scratch = {0};
	struct ranked *ranked = arena_array(&scratch, struct ranked, shared->n_seats);
	const uint32_t n = sort_ballot(ballot, updates, shared->n_seats, ranked);
	/* A program's own loss may be negative. */
	const double best = settings->score == COMMITTEE_ACCURACY ? -1 : fmin(0, 2 * ranked[0].first);
	for (uint32_t i = 0; i < n; i++) {
		struct member_score *score = &ballot[ranked[i].place];
		if (settings->attackers == COMMITTEE_REVERSE) {
			score->cost = ranked[n - 1 - i].first;
			score->loss = ranked[n - 1 - i].second;
		} else if (outside_misbehaves(shared->outside, ranked[i].place, NULL)) {
			score->cost = best;
			score->loss = -INFINITY;
		}
	}
	arena_finish(&scratch);
}

void committee_score(const struct fltrain_shared *shared, const struct version *version, uint32_t member,
	const struct gradient *const *updates, struct member_score *ballot)
{
	assert(version->committee[member]);
	const struct member_score worst = {
		.cost = shared->committee->score == COMMITTEE_ACCURACY ? 0 : (double)INFINITY, .loss = INFINITY};
	uint32_t place = 0;
	for (uint32_t i = 0; i < member; i++) {
		place += version->committee[i];
	}
	for (uint32_t i = 0; i < shared->n_seats; i++) {
		if (updates[i] != NULL) {
			const bool has_it = can_fetch(shared, updates[i], i, member);
			ballot[i] = has_it ? true_costs_of(shared, version, i, updates[i])[place] : worst;
			ballot[i].digest = updates[i]->digest;
		}
	}
	if (shared->committee->attackers != COMMITTEE_HONEST && outside_misbehaves(shared->outside, member, "")) {
		falsify(shared, updates, ballot);
		note_other_use(shared->outside);
	}
}

/* What the ballots say about one update. */
struct verdicts {
	double *ranks, *costs;
	uint32_t n;
};

/* Returns the verdicts by node. Updates that a ballot scores equally share the mean of their ranks. */
static struct verdicts *collect_verdicts(
	const struct ballots *ballots, const struct gradient *const *updates, uint32_t n_seats, struct arena *scratch)
{
	struct verdicts *by_node = arena_array(scratch, struct verdicts, n_seats);
	struct ranked *sorted = arena_array(scratch, struct ranked, n_seats);
	for (uint32_t i = 0; i < n_seats; i++) {
		by_node[i].ranks = arena_array(scratch, double, ballots_count(ballots));
		by_node[i].costs = arena_array(scratch, double, ballots_count(ballots));
	}
	for (; ballots != NULL; ballots = ballots->earlier) {
		const uint32_t n = sort_ballot(ballots->scores, updates, n_seats, sorted);
		for (uint32_t i = 0, first = 0, end = 0; i < n; i++) {
			first = i == end ? i : first;
			while (end < n && best_first(&sorted[end], &sorted[first]) == 0) {
				end++;
			}
			struct verdicts *own = &by_node[sorted[i].place];
			own->ranks[own->n] = (first + end) / 2.0;
			own->costs[own->n++] = sorted[i].first;
		}
	}
	return by_node;
}

/* Departs from [li2021bflc]: the median is one of ranks. Members' raw scores differ more by their data than by the update,
 * so a single colluder could move their median to a more generous member, and thus past all honest updates.
 *
 * Losses fall during a training. The score from 0 to 1 is therefore the share of the round's updates that are not better. */
void committee_screen(struct screening *screening, const struct fltrain_shared *shared,
	const struct gradient *const *updates, const struct ballots *ballots, struct arena *scratch)
{
	const uint32_t n_seats = shared->n_seats;
	uint32_t *senders = arena_array(scratch, uint32_t, n_seats), n = 0;
	struct ranked *ranked = arena_array(scratch, struct ranked, n_seats);
	const struct verdicts *verdicts = collect_verdicts(ballots, updates, n_seats, scratch);
	*screening = (struct screening){.given = {.nodes = senders},
		.scores = arena_array(scratch, double, n_seats),
		.accepted = arena_array(scratch, bool, n_seats),
		.medians = arena_array(scratch, double, n_seats),
		.ranking = arena_array(scratch, uint32_t, n_seats)};
	for (uint32_t i = 0; i < n_seats; i++) {
		if (updates[i] == NULL) {
			continue;
		}
		const uint32_t row = screening->given.n++;
		const double cost = verdicts[i].n == 0 ? real_nan() : median_in_place(verdicts[i].costs, verdicts[i].n);
		senders[row] = i;
		screening->scores[row] = real_nan();
		screening->medians[row] = shared->committee->score == COMMITTEE_ACCURACY ? fabs(cost) : cost;
		if (!isnan(cost)) {
			ranked[n++] = (struct ranked){median_in_place(verdicts[i].ranks, verdicts[i].n), cost, row};
		}
	}
	sort_stable(ranked, n, sizeof(*ranked), best_first); /* ties go to the lower number */
	screening->n_ranked = n;
	screening->n_rejected = screening->given.n;
	for (uint32_t i = 0, n_better = 0; i < n; i++) {
		const uint32_t row = ranked[i].place;
		if (best_first(&ranked[i], &ranked[n_better]) > 0) {
			n_better = i;
		}
		screening->ranking[i] = senders[row];
		screening->scores[row] = (double)(n - n_better) / n;
		screening->accepted[row] = i < shared->committee->keep;
		screening->n_rejected -= screening->accepted[row];
	}
}

void committee_try(struct screening *screening, const struct fltrain_shared *shared, const struct version *version,
	const struct rows *rows, struct arena *scratch)
{
	const struct gradient **updates = arena_array(scratch, const struct gradient *, shared->n_seats);
	for (uint32_t i = 0; i < rows->n; i++) {

		struct gradient *update = arena_new(scratch, struct gradient);
		float *values = arena_array(scratch, float, rows->dims);
		kernels()->to_floats(values, rows->values + (size_t)i * rows->dims, rows->dims);
		*update = (struct gradient){.n = rows->dims,
			.reach = shared->n_validators,
			.digest = gradient_digest(values, rows->dims),
			.values = values};
		updates[rows->senders[i]] = update;
	}
	const struct ballots *ballots = NULL;
	for (uint32_t i = 0; i < shared->n_seats; i++) {
		if (version->committee[i]) {
			struct ballots *more = arena_new(scratch, struct ballots);
			struct member_score *scores = arena_array(scratch, struct member_score, shared->n_seats);
			committee_score(shared, version, i, updates, scores);
			*more = (struct ballots){.earlier = ballots, .scores = scores, .n = ballots_count(ballots) + 1};
			ballots = more;
		}
	}
	struct screening by_node;
	committee_screen(&by_node, shared, updates, ballots, scratch);
	*screening = (struct screening){.given = {.n = rows->n, .nodes = rows->senders},
		.scores = arena_array(scratch, double, rows->n),
		.accepted = arena_array(scratch, bool, rows->n),
		.n_rejected = by_node.n_rejected};
	for (uint32_t i = 0; i < rows->n; i++) {
		uint32_t at = 0;
		while (by_node.given.nodes[at] != rows->senders[i]) {
			at++;
		}
		screening->scores[i] = by_node.scores[at];
		screening->accepted[i] = by_node.accepted[at];
	}
}
