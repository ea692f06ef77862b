/* Frees the seats of sets whose instances are over, so that memory does not grow with the handovers, and lets a set
 * that lasts forget its old instances.
 *
 * The bodies of a set's messages live in its arena. A set is therefore closed in two steps: once nobody holds a seat in it, the
 * messages in flight are noted, and it is closed when they have arrived, unless a validator has kept one for later. A member
 * that was down for the whole time of the set may still take its seat afterwards, which opens the set anew.
 *
 * A trace may describe any message later on, so a traced run closes nothing. */
#include "membership_inner.h"

#include "base/memory.h"
#include "measure/kpis.h"
#include "protocols/questions.h"

#include <stdlib.h>
#include <string.h>

/* One of the protocol's own counts, summed over the closed sets. */
struct closed_count {
	struct closed_count *next;
	const char *name;
	double sum;
};

void member_set_open(struct lab *lab, struct member_set *set)
{
	seating_open(&set->seating, &lab->world, set->settings, set->n_faulty);
	set->next_open = lab->membership->old.open;
	lab->membership->old.open = set;
}

/* --- The protocol's own KPIs --- */

/* False: nobody has taken a seat. */
static bool measure_set(const struct member_set *set, const struct kpi *kpi, struct measured run, double *value)
{
	struct node *taken = memory_zeroed(set->seating.m, sizeof(*taken));
	run.nodes = taken;
	run.n_validators = 0;
	for (uint32_t i = 0; set->seating.seats != NULL && i < set->seating.m; i++) {
		const struct node *seat = &set->seating.seats[i];
		if (seat->state != NULL) {
			struct node *copy = &taken[run.n_validators++];
			*copy = *seat;
			copy->alive = node_real(seat)->alive;
			copy->crashes = node_real(seat)->crashes;
			copy->byzantine = node_real(seat)->byzantine;
		}
	}
	*value = run.n_validators > 0 ? kpi->value(&run) : 0;
	free(taken);
	return run.n_validators > 0;
}

static struct closed_count *find_count(const struct membership *membership, const char *name)
{
	struct closed_count *count = membership->old.closed_counts;
	while (count != NULL && strcmp(count->name, name) != 0) {
		count = count->next;
	}
	return count;
}

static void keep_count(struct lab *lab, const struct member_set *set, const struct kpi *kpi)
{
	struct membership *membership = lab->membership;
	struct closed_count *count = find_count(membership, kpi->name);
	if (count == NULL) {
		count = arena_new(&lab->world.arena, struct closed_count);
		*count = (struct closed_count){membership->old.closed_counts, kpi->name, 0};
		membership->old.closed_counts = count;
	}
	double value;
	measure_set(set, kpi, (struct measured){.lab = lab, .end_s = sim_time_to_s(lab->world.now)}, &value);
	count->sum += value;
}

double membership_protocol_kpi(const struct kpi *kpi, const struct measured *run)
{
	const struct membership *membership = run->lab->membership;
	const struct closed_count *count = find_count(membership, kpi->name);
	double sum = count != NULL ? count->sum : 0;
	uint64_t n_sets = 0;
	for (const struct member_set *set = membership->latest; set != NULL; set = set->parent) {
		double value;
		n_sets += measure_set(set, kpi, *run, &value);
		sum += value;
	}
	return (n_sets == 1 && !membership->old.has_closed) || kpi->sort == SORT_COUNT ? sum : real_nan();
}

/* --- Closing --- */

static void close_set(struct lab *lab, struct member_set *set)
{
	const struct protocol *protocol = lab->membership->inner;
	for (const struct kpi_table *table = protocol->kpis; table != NULL && table->kpis != NULL; table++) {
		for (const struct kpi *kpi = table->kpis; kpi->name != NULL; kpi++) {
			if (kpi->sort == SORT_COUNT) {
				keep_count(lab, set, kpi);
			}
		}
	}
	for (uint32_t i = 0; i < set->seating.m && protocol->finish != NULL; i++) {
		if (set->seating.seats[i].state != NULL) {
			protocol->finish(&set->seating.seats[i]);
		}
	}
	seating_close(&set->seating, &lab->world);
	set->early = NULL;
	set->early_capacity = 0;
	set->evidence.records = NULL;
	set->evidence.ballots = NULL;
	set->is_idle = false;
	lab->membership->old.has_closed = true;
}

static bool is_over(const struct membership *membership, const struct member_set *set)
{
	return set->n_seated == 0 && set->n_kept == 0 && is_later(membership->latest, set) &&
		member_set_back_to(membership->latest, set->seating.index) == set;
}

void old_sets_close(struct lab *lab)
{
	struct membership *membership = lab->membership;
	if (lab->trace != NULL || membership->latest == membership->old.tidied ||
		!world_landed(&lab->world, &membership->old.flights)) {
		return;
	}
	membership->old.tidied = membership->latest;
	for (struct member_set **at = &membership->old.open; *at != NULL;) {
		struct member_set *set = *at;
		if (set->is_idle && set->n_kept == 0) {
			*at = set->next_open;
			close_set(lab, set);
		} else {
			set->is_idle = is_over(membership, set);
			at = &set->next_open;
		}
	}
	world_note_flights(&lab->world, &membership->old.flights);
}

/* --- A set that lasts --- */

/* By the set's own count. All members must hold their seats. */
static uint64_t settled_by_all(const struct membership *membership, const struct member_set *set)
{
	uint64_t settled = UINT64_MAX;
	for (uint32_t i = 0; i < set->seating.m; i++) {
		const uint64_t applied = membership->validators[set->seating.members[i]].seat_applied;
		const uint64_t own = protocol_settled(membership->inner, &set->seating.seats[i], applied);
		settled = own < settled ? own : settled;
	}
	return settled;
}

/* As in replicas/retention.c, but the batches stay in the common log. Only a run without faults, attackers and losses is sure
 * that no member asks for an old instance. */
void membership_settle(struct lab *lab)
{
	struct membership *membership = lab->membership;
	if (membership == NULL || has_fixed_voters(lab) || lab->trace != NULL || node_may_miss(lab->world.nodes) ||
		!world_landed(&lab->world, &membership->old.settling_flights)) {
		return;
	}
	if (membership->old.settling != NULL) {
		membership->old.settling->seating.executed_by_all = membership->old.settled;
	}
	struct member_set *set = membership->latest;
	membership->old.settling = set->n_seated == set->seating.m ? set : NULL;
	if (membership->old.settling != NULL) {
		membership->old.settled = settled_by_all(membership, set);
		world_note_flights(&lab->world, &membership->old.settling_flights);
	}
}

uint64_t old_sets_bytes(const struct membership *membership)
{
	uint64_t bytes = 0;
	for (const struct member_set *set = membership->old.open; set != NULL; set = set->next_open) {
		bytes += set->seating.own_arena.bytes;
		for (uint32_t i = 0; i < set->seating.m && membership->inner->bytes != NULL; i++) {
			bytes += set->seating.seats[i].state != NULL ? membership->inner->bytes(&set->seating.seats[i]) : 0;
		}
	}
	return bytes;
}

void membership_finish(struct lab *lab)
{
	struct membership *membership = lab->membership;
	if (membership == NULL) {
		return;
	}
	for (struct member_set *set = membership->old.open; set != NULL; set = set->next_open) {
		seating_close(&set->seating, &lab->world);
	}
	for (uint32_t i = 0; i < lab->world.n_validators; i++) {
		free(membership->validators[i].log);
	}
	free(membership->shared.slots);
	free(membership->shared.latest_slots);
	free(membership->old.flights.list);
	free(membership->old.settling_flights.list);
}
