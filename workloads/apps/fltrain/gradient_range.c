/* Describes the gradients of a closed round for the comparison with the honest range (workloads/honest_range.h). */
#include "committee.h"
#include "gradient_versions.h"
#include "nodes.h"
#include "parallel_sessions.h"
#include "sampled_clients.h"
#include "stale_weights.h"

#include "sim/real.h"
#include "workloads/decision_listener.h"
#include "workloads/honest_range.h"
#include "workloads/outside.h"
#include "workloads/recycling.h"

#include <math.h>
#include <string.h>

void gradient_range_start(struct outside *outside, struct fl_nodes *training, const struct fltrain_shared *shared)
{
	training->range = range_watch_create(outside, &shared->aggregator, shared->stakes, shared->n_seats);
	training->range->of_clients = fltrain_samples(shared);
	training->range->gaps_are_seats = shared->settings->committee.plugin != NULL;
	training->range->is_single = shared->settings->precision == PRECISION_SINGLE || shared->settings->stale_power > 0;
	if (shared->settings->reputation) {
		training->range->other_cause = RANGE_REPUTATION;
	}
}

/* The factor by which `stale_power` and then `clip` shorten the seat's gradient. */
static double shortening_factor(
	const struct fltrain_shared *shared, const struct version *version, uint32_t seat, const float *values)
{
	const double weight = stale_weight_in(shared, version, seat);
	const double clip = shared->settings->clip;
	double length2 = 0;
	for (uint32_t k = 0; k < shared->n_numbers && clip > 0; k++) {
		length2 += (double)values[k] * (double)values[k];
	}
	return weight * weight * length2 > clip * clip ? clip / sqrt(length2) : weight;
}

/* Why a seat's gradient has not come. Without consensus, the latest gradients may be those of a replica with another
 * committee, whose members compute none although they are up. */
static enum range_part why_unheard(const struct fl_nodes *training, const struct version *version, uint32_t node)
{
	if (training->version != NULL && is_in_committee(training->version, node)) {
		return training->version->number + 1 == version->number ? RANGE_GAPS : RANGE_QUORUM;
	}
	return training->alive[node] ? RANGE_QUORUM : RANGE_CRASHES;
}

/* The report of a seat if its gradient does not reach the round. */
static struct range_report unheard_report(const struct fl_nodes *training, const struct version *version, uint32_t node)
{
	const struct range_report *kept = training->rounds[version->number - 1].unheard;
	if (kept != NULL) {
		return kept[node];
	}
	struct range_report report = {.score = 1, .ends_at = why_unheard(training, version, node)};
	if (clients_compute_alone(training)) {
		const struct fl_node *seat = &training->nodes[node];
		report.singles = seat->counted != NULL && seat->version + 1 == version->number ? seat->counted->values : NULL;
	} else if (training->version != NULL && training->version->number + 1 == version->number && training->alive[node]) {
		report.lies = training->attacked[node];
		report.singles = report.lies ? NULL : training->to_send + (size_t)node * training->shared->n_numbers;
	}
	return report;
}

static struct range_report report_of(const struct fl_nodes *training, const struct version *version, uint32_t node)
{
	const struct gradient *gradient = version->rows[node];
	struct range_report report = unheard_report(training, version, node);
	report.sender = trainer_at(version->before, node);
	if (gradient != NULL) {
		const struct gradient_verdict *verdict = version->verdicts == NULL ? NULL : &version->verdicts[node];
		report.ends_at = verdict != NULL && verdict->rejected ? RANGE_SCORER : RANGE_AGGREGATOR;
		report.score = verdict != NULL ? verdict->score : 1;
		report.lies = gradient->attacked;
		report.singles = report.lies ? NULL : gradient->values;
	} else if (version->withheld[node]) {
		report.ends_at = RANGE_STORE;
	}
	if (report.singles != NULL) {
		report.scale = shortening_factor(training->shared, version, node, report.singles);
	}
	return report;
}

/* A liar with two faces is no part of the honest range, even if its true gradient has counted. */
static void exclude_true_versions(const struct fl_nodes *training, const struct version *version)
{
	const struct range_report *kept = training->rounds[version->number - 1].unheard;
	struct range_report *report = training->range->reports;
	for (uint32_t node = 0; training->versions != NULL && node < training->shared->n_seats; node++) {
		if (!fltrain_expects(training->shared, version->before, node)) {
			continue;
		}
		if ((kept != NULL && kept[node].lies) || gradient_has_versions(training, node, version->rows[node])) {
			report->lies = true;
			report->singles = NULL;
		}
		report++;
	}
}

/* The report of a seat with the numbers that it has sent, also if they are false. */
static struct range_report sent_report(const struct fl_nodes *training, const struct version *version, uint32_t seat)
{
	struct range_report report = report_of(training, version, seat);
	if (version->rows[seat] != NULL) {
		report.singles = version->rows[seat]->values;
	} else if (report.lies && training->version->number + 1 == version->number) {
		report.singles = training->to_send + (size_t)seat * training->shared->n_numbers;
	}
	report.scale = report.singles == NULL ? 1 : shortening_factor(training->shared, version, seat, report.singles);
	return report;
}

/* Completes the n reports of the watch, and gives them to the listener. */
static void tell(
	const struct outside *outside, const struct fl_nodes *training, const struct version *version, uint32_t n)
{
	const struct fltrain_shared *shared = training->shared;
	struct arena scratch = {0};
	struct told_decision told = {sessions_item(outside, version->number - 1), n, shared->n_numbers, training->range,
		version->stepped ? version->aggregate : NULL, .has_verdicts = version->verdicts != NULL,
		.fates = arena_array(&scratch, const char *, shared->n_seats),
		.equivocates = arena_array(&scratch, bool, shared->n_seats), .committee = version->before->committee};
	if (version->ballots != NULL) {
		told.n_ballots = version->ballots->n;
		told.n_ballots_of_attackers = version->ballots->n_of_attackers;
		told.attackers_score_falsely = shared->committee->attackers != COMMITTEE_HONEST;
	}
	bool *is_trusted = arena_array(&scratch, bool, shared->n_seats);
	for (uint32_t seat = 0; seat < shared->n_seats; seat++) {
		is_trusted[seat] = report_of(training, version, seat).ends_at == RANGE_AGGREGATOR;
	}
	contributors_leave_out(version->before, is_trusted, shared->n_seats, version->n_rows);
	for (uint32_t i = 0; i < n; i++) {
		const uint32_t seat = seat_of(shared, version->before, training->range->reports[i].sender);
		struct range_report report = sent_report(training, version, seat);
		if (report.ends_at == RANGE_AGGREGATOR && !is_trusted[seat]) {
			report.ends_at = RANGE_SCORER;
			told.fates[i] = "distrusted";
		} else if (report.ends_at <= RANGE_QUORUM && training->clients != NULL) {
			const bool is_lost = client_delay_ns(outside, training, version->before, seat) == SIM_NEVER;
			report.ends_at = is_lost ? RANGE_CRASHES : RANGE_QUORUM;
		}
		training->range->reports[i] = report;
		told.equivocates[i] = training->versions != NULL && version->rows[seat] != NULL &&
			gradient_has_versions(training, seat, version->rows[seat]);
	}
	decision_listener_of(outside)->tell(decision_listener_of(outside)->context, &told);
	arena_finish(&scratch);
}

/* Appends the committee's members to n reports, and returns the new number. They count among the validators. */
static uint32_t add_members(const struct fl_nodes *training, const struct version *before, uint32_t n)
{
	for (uint32_t node = 0; node < training->shared->n_seats; node++) {
		if (is_in_committee(before, node)) {
			training->range->reports[n++] = (struct range_report){.score = 1, .sender = node, .ends_at = RANGE_GAPS};
		}
	}
	return n;
}

static void judge(const struct outside *outside, const struct fl_nodes *training, const struct version *version)
{
	const struct fltrain_shared *shared = training->shared;
	uint32_t n = 0;
	for (uint32_t node = 0; node < shared->n_seats; node++) {
		if (fltrain_expects(shared, version->before, node)) {
			training->range->reports[n++] = report_of(training, version, node);
		}
	}
	range_count_liars(training->range, n);
	if (version->stepped && shared->running_mean != NULL) {
		training->range->n_compared += shared->n_numbers; /* a mean of honest gradients lies within their range */
	} else if (version->stepped) {
		exclude_true_versions(training, version);
		range_judge(training->range, version->aggregate, shared->n_numbers, add_members(training, version->before, n));
	}
	if (decision_listener_of(outside) != NULL && decision_listener_of(outside)->tell != NULL) {
		tell(outside, training, version, n);
	}
}

void gradient_range_closed(struct outside *outside, struct fl_nodes *training, const struct version *version)
{
	const size_t n = training->shared->n_seats, dims = training->shared->n_numbers;
	if (!outside->replicas_differ) {
		judge(outside, training, version);
		return;
	}
	if (training->unheard == NULL) {
		training->unheard = recycling_create(
			outside_arena(outside), n * (sizeof(struct range_report) + dims * sizeof(float)));
		training->unheard->is_overwritten = true;
	}
	struct range_report *kept = recycling_take(training->unheard);
	for (uint32_t node = 0; node < n; node++) {
		kept[node] = unheard_report(training, version, node);
		if (kept[node].singles != NULL) {
			kept[node].singles = memcpy((float *)(kept + n) + node * dims, kept[node].singles, dims * sizeof(float));
		}
	}
	training->rounds[version->number - 1].unheard = kept;
}

void gradient_range_settled(const struct outside *outside, struct fl_nodes *training, const struct version *version)
{
	struct fl_round *round = &training->rounds[version->number - 1];
	if (round->unheard != NULL) {
		judge(outside, training, version);
		recycling_give_at_once(training->unheard, round->unheard);
		round->unheard = NULL;
	}
}

static double outside_share(const struct measured *run)
{
	return range_outside_share(((const struct fl_nodes *)run->application)->range);
}

static double rounds_over_bound(const struct measured *run)
{
	const struct fl_nodes *training = run->application;
	return training->own_models != NULL ? real_nan() : range_n_over_bound(training->range);
}

const struct kpi gradient_range_kpis[] = {RANGE_KPI(outside_share),
	{KPI(VALUE, "rounds_over_bound", "rounds with too many attackers", rounds_over_bound), .covers = COVERS_ALL,
		.help = "number of rounds with too many falsified gradients in `fltrain`, that is, more than the aggregator "
				"and its `before` steps tolerate. Gradients are counted before the scorer rejects any. NaN with "
				"`exchange`, or if no such bound is known, as for a mean after clipping"},
	{0}};
