/* See divergence.h. replicas/replica_execution.c and convergence.c compare the positions of logs. */
#include "divergence.h"

#include "clients/item_arrivals.h"
#include "kpis.h"
#include "replicas/replicas.h"
#include "replicas/viewpoints.h"
#include "watch/watch.h"

#define WORD_BITS 64

/* --- Items --- */

static void mark_decided(struct lab *lab, uint32_t validator, uint32_t index)
{
	struct arena *arena = &lab->world.arena;
	if (lab->watch->positions.decided == NULL) {
		lab->watch->positions.decided = arena_array(arena, struct decided_items, lab->world.n_validators);
	}
	struct decided_items *decided = &lab->watch->positions.decided[validator];
	const size_t word = index / WORD_BITS;
	if (word >= decided->n_words) {
		decided->bits = arena_grow(
			arena, decided->bits, sizeof(*decided->bits), decided->n_words, word + 1, &decided->n_words);
	}
	decided->bits[word] |= UINT64_C(1) << index % WORD_BITS;
}

void divergence_record(struct lab *lab, uint32_t validator, uint32_t index, double value)
{
	assert(validator < lab->world.n_validators);
	if (!decides_honestly(lab, validator)) {
		return;
	}
	mark_decided(lab, validator, index);
	struct lab_item *item = item_of(lab, index);
	if (!item->closed_somewhere) {
		item->closed_somewhere = true;
		item->first_value = value;
	} else if (!item->diverged && item->first_value != value && !(isnan(item->first_value) && isnan(value))) {
		item->diverged = true;
		lab->watch->positions.n_diverged++;
	}
}

static bool has_decided(const struct lab *lab, uint32_t validator, uint64_t item)
{
	const struct decided_items *decided = &lab->watch->positions.decided[validator];
	return item / WORD_BITS < decided->n_words && (decided->bits[item / WORD_BITS] >> item % WORD_BITS & 1) != 0;
}

static bool has_taken_part(const struct lab *lab, uint32_t validator)
{
	for (uint64_t item = 0; item < lab->items->n; item++) {
		if (item_of(lab, item)->diverged && has_decided(lab, validator, item)) {
			return true;
		}
	}
	return false;
}

const bool *divergence_open_items(const struct lab *lab, struct arena *scratch)
{
	bool *is_open = arena_array(scratch, bool, lab->items->n + 1);
	for (uint32_t i = 0; i < lab->world.n_validators && lab->watch->positions.n_diverged > 0; i++) {
		if (!decides_honestly(lab, i) || !has_taken_part(lab, i)) {
			continue;
		}
		for (uint64_t item = 0; item < lab->items->n; item++) {
			/* Without a common log, one divergence does not cause the next, so counting only these would inflate the KPI. */
			const bool counts_anyway = item_of(lab, item)->diverged && lab->protocol->ordered;
			is_open[item] |= !has_decided(lab, i, item) && !counts_anyway;
		}
	}
	return is_open;
}

static double divergence_of_items(const struct lab *lab)
{
	struct arena scratch = {0};
	const bool *is_open = divergence_open_items(lab, &scratch);
	double n = 0, n_diverged = 0;
	for (uint64_t item = 0; item < lab->items->n; item++) {
		n += item_of(lab, item)->closed_somewhere && !is_open[item];
		n_diverged += item_of(lab, item)->diverged && !is_open[item];
	}
	arena_finish(&scratch);
	/* A known divergence must not be reported as 0. */
	return n_diverged == 0 && lab->watch->positions.n_diverged > 0 ? real_nan() : ratio(n_diverged, n);
}

/* --- Logs. Their steps are instances, or single transactions where the protocol promises no order. --- */

struct step {
	bool has_diverged;
	uint32_t n_equal; /* of its positions */
};

static struct step step_at(const struct lab *lab, uint64_t i)
{
	if (!lab->protocol->ordered) {
		const bool has_diverged = lab->watch->positions.diverged[i];
		return (struct step){has_diverged, !has_diverged};
	}
	const struct instance_record *record = watch_instance((struct lab *)(uintptr_t)lab, i);
	if (record->divergence == NULL) {
		return (struct step){.n_equal = record->executed == NULL ? 0 : record->executed->n};
	}
	struct step step = {.has_diverged = true};
	for (uint32_t k = 0; k < record->divergence->n_places; k++) {
		step.n_equal += !record->divergence->places[k];
	}
	return step;
}

/* A validator executes its log in order, so it has taken part in a divergence if it has passed the first one. */
static uint64_t n_open_positions(const struct lab *lab)
{
	/* Converging logs are compared at the end of the run, without their open positions. */
	if (lab->watch->positions.n_diverged == 0 || lab->replicas->converges) {
		return 0;
	}
	const bool is_ordered = lab->protocol->ordered;
	const uint64_t end = is_ordered ? lab->watch->n_instances : lab->watch->positions.n;
	uint64_t first = is_ordered ? lab->watch->first_instance : 0;
	while (first < end && !step_at(lab, first).has_diverged) {
		first++;
	}
	uint64_t open_from = end;
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		const uint64_t next = is_ordered ? replica_of(lab, i)->applied + 1 : replica_of(lab, i)->n_positions;
		if (decides_honestly(lab, i) && next > first && next < open_from) {
			open_from = next;
		}
	}
	uint64_t n = 0;
	for (uint64_t i = open_from; i < end; i++) {
		n += step_at(lab, i).n_equal;
	}
	return n;
}

static double divergence(const struct measured *run)
{
	const struct lab *lab = run->lab;
	const struct positions *positions = &lab->watch->positions;
	if (!lab->app->has_clients) {
		return divergence_of_items(lab);
	}
	return ratio((double)positions->n_diverged, (double)(positions->n - n_open_positions(lab)));
}

static const struct kpi kpis[] = {
	{KPI(SHARE, "divergence", "diverging items", divergence), .importance = KPI_OUTCOME, .share_of = "items",
		.shown = {.heading = "diverged", .decimals = 4, .not_zero = true, .not_exchanged = true},
		.help =
			"fraction of items on which honest replicas disagree, because two of them reached different "
			"decisions. With the `requests` workload, it is the fraction of log positions. An item counts once it "
			"has diverged, or once every replica that took part in a divergence has decided it. Without a common log, only the second condition applies"},
	{0},
};

const struct kpi_table divergence_kpis = {.kpis = kpis, .view = VIEW_HONEST};
