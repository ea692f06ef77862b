/* Describes the reports of a closed item for the comparison with the honest range (workloads/honest_range.h). */
#include "agents.h"
#include "vector_gaps.h"
#include "members.h"

#include "base/facts.h"
#include "base/memory.h"
#include "workloads/decision_listener.h"
#include "workloads/honest_range.h"
#include "workloads/outside.h"

#include <stdlib.h>
#include <string.h>

void range_watch_items(struct outside *outside, struct items_outside *items)
{
	const struct application_settings *settings = &((const struct application *)outside_shared(outside))->settings;
	struct stakes stakes = settings->stakes;
	stakes.n_validators = items->n_validators;
	items->range = range_watch_create(outside, &settings->aggregator, stakes, items->n_identities);
	items->range->classes = settings->classes;
	items->range->faulty_follows_gaps = settings->auto_faulty;
	if (items->dims == 1 && plugin_declares(&settings->aggregator, "is the median of single numbers")) {
		range_expect_median(items->range);
	}
	if (items->common->validation != VALIDATION_OFF || outside->exchange != NULL) {
		items->range->bound = NULL; /* no single call of the aggregator decides */
	}
}

/* The usual case, for single numbers: honest predictions lie on both sides of the decision. */
static bool is_surrounded(const struct items_outside *items, const struct details *details, double decision)
{
	bool below = false, above = false;
	for (uint32_t i = 0; i < items->n_validators && !(below && above); i++) {
		below = below || (!details->is_liar[i] && details->honest[i] <= decision);
		above = above || (!details->is_liar[i] && details->honest[i] >= decision);
	}
	return below && above;
}

/* A validator has no prediction if its source has a gap, or if it was down. */
static bool has_gap(const struct items_outside *items, uint64_t item, uint32_t validator)
{
	const struct outside *outside = items->range->outside;
	const bool item_has_gaps = n_reports_of(outside_shared(outside), item) < items->n_validators;
	return items->app->say != NULL &&
		(outside_honest(outside, validator) || (item_has_gaps && outside_alive(outside, validator)));
}

/* Is the validator down, or was it down when the item arrived? All others have predicted the item, or have a gap. */
static bool has_crashed(const struct items_outside *items, uint32_t validator, double prediction)
{
	const struct outside *outside = items->range->outside;
	return !outside_alive(outside, validator) || (isnan(prediction) && !outside_honest(outside, validator));
}

/* The report of an identity, if the closing lacks it. */
static struct range_report report_of(const struct items_outside *items, uint64_t item, uint32_t identity)
{
	const struct details *details = item_state(items, (uint32_t)item)->details;
	const double *honest = details->honest + (size_t)identity * items->dims;
	struct range_report report = {.sender = identity,
		.lies = details->is_liar[identity],
		.ends_at = RANGE_QUORUM,
		.gaps = gaps_of(outside_shared(items->range->outside), item, identity)};
	if (identity < items->n_validators && has_crashed(items, identity, *honest)) {
		report.ends_at = RANGE_CRASHES;
	}
	if (!item_has_member(outside_shared(items->range->outside), item, identity)) {
		report.ends_at = RANGE_GAPS;
	}
	if (report.lies) {
		return report;
	}
	if (identity < items->n_validators && !isnan(*honest)) {
		report.numbers = honest;
	} else if (identity >= items->n_validators || has_gap(items, item, identity)) {
		report.ends_at = RANGE_GAPS;
	}
	return report;
}

/* A rule that waits for 2f + 1 reports needs that many, of which the scorer accepts f + 1. */
static bool lacks_reports(const struct range_watch *watch, const struct closing_view *closing)
{
	const struct application *application = outside_shared(watch->outside);
	uint32_t n_accepted = 0;
	for (uint32_t i = 0; i < closing->n; i++) {
		n_accepted += closing->accepted == NULL || closing->accepted[i];
	}
	return (application->settings.awaits & AWAITS_2F_PLUS_1) != 0 &&
		(closing->n <= 2 * watch->n_faulty || n_accepted <= watch->n_faulty);
}

/* With seals, the quorum counts commitments, so a closing with few reports may have reached it. */
static bool lacks_quorum(const struct items_outside *items, const struct closing_view *closing)
{
	const struct application *application = outside_shared(items->range->outside);
	double stake = 0;
	for (uint32_t i = 0; i < closing->n; i++) {
		stake += item_quorum_stake(application, closing->item, closing->nodes[i]);
	}
	return items->common->reports != REPORTS_SEALED &&
		!quorum_is_met(application_quorum(application, closing->item), closing->n, stake);
}

static void describe_reports(const struct items_outside *items, const struct closing_view *closing)
{
	struct range_watch *watch = items->range;
	watch->stakes = item_stakes(outside_shared(watch->outside), closing->item, STAKES_AS_WEIGHTS);
	watch->stakes.n_validators = items->n_validators;
	watch->lacks_quorum = lacks_quorum(items, closing);
	watch->gaps_are_seats = false;
	for (uint32_t i = 0; i < items->n_identities; i++) {
		watch->reports[i] = report_of(items, closing->item, i);
		watch->gaps_are_seats |= !item_has_member(outside_shared(watch->outside), closing->item, i);
	}
	for (uint32_t i = 0; i < closing->n; i++) {
		assert(closing->nodes[i] < items->n_identities);
		struct range_report *report = &watch->reports[closing->nodes[i]];
		report->ends_at = closing->accepted == NULL || closing->accepted[i] ? RANGE_AGGREGATOR : RANGE_SCORER;
		report->score = closing->scores == NULL ? 1 : closing->scores[i];
		report->arrived = closing->values + (size_t)i * items->dims;
	}
}

void range_tell_closing(const struct items_outside *items, const struct closing_view *closing)
{
	const struct outside *outside = items->range->outside;
	const struct decision_listener *listener = decision_listener_of(outside);
	if (listener == NULL || listener->tell == NULL) {
		return;
	}
	const struct details *details = item_state(items, (uint32_t)closing->item)->details;
	struct told_decision told = {(uint32_t)closing->item, items->n_identities, items->dims, items->range,
		.honest = details->honest, .is_faulty = details->is_faulty,
		.fates = memory_zeroed(items->n_identities, sizeof(char *)),
		.equivocates = memory_zeroed(items->n_identities, sizeof(bool))};
	if (closing->outcome.decided) {
		told.aggregate = items->dims == 1 ? &closing->outcome.value : closing->decision;
	}
	if (outside->exchange != NULL || items->common->validation != VALIDATION_OFF) {
		told.by = outside->exchange != NULL ? DECIDED_BY_EXCHANGE : DECIDED_BY_VALIDATION;
	}
	describe_reports(items, outside->exchange != NULL ? &(struct closing_view){.item = closing->item} : closing);
	for (uint32_t i = 0; i < items->n_identities; i++) {
		struct range_report *report = &items->range->reports[i];
		const double *sent = details->sent + (size_t)i * items->dims;
		report->lies = details->attacked[i];
		for (uint32_t k = 0; details->versions != NULL && k < items->n_audiences; k++) {
			const double *version = details->versions[k].sent + (size_t)i * items->dims;
			told.equivocates[i] |= details->is_liar[i] && memcmp(version, sent, items->dims * sizeof(*sent)) != 0;
		}
		if (report->arrived != NULL && memcmp(report->arrived, sent, items->dims * sizeof(*sent)) != 0) {
			report->lies = true; /* a module's attack has changed the command */
			sent = report->arrived;
		}
		report->numbers = report->lies || !isnan(*sent) ? sent : NULL;
		if (report->lies && i >= outside->n_participants) {
			report->ends_at = RANGE_GAPS;
			told.fates[i] = "refused";
		} else if (!item_has_member(outside_shared(outside), closing->item, i)) {
			told.fates[i] = "non-member";
		}
	}
	listener->tell(listener->context, &told);
	free(told.fates);
	free(told.equivocates);
}

void range_judge_closing(const struct items_outside *items, const struct closing_view *closing)
{
	struct range_watch *watch = items->range;
	const struct details *details = item_state(items, (uint32_t)closing->item)->details;
	assert(closing->outcome.decided);
	if (items->dims == 1 && !watch->classes && is_surrounded(items, details, closing->outcome.value)) {
		watch->n_compared++;
		return;
	}
	describe_reports(items, closing);
	watch->gaps_mislead = gaps_mislead(outside_shared(watch->outside));
	watch->repeats_old_value = lacks_reports(watch, closing);
	range_judge(
		watch, items->dims == 1 ? &closing->outcome.value : closing->decision, items->dims, items->n_identities);
}

static double outside_share(const struct measured *run)
{
	return range_outside_share(((const struct items_outside *)run->application)->range);
}

const struct kpi items_range_kpis[] = {RANGE_KPI(outside_share), {0}};
