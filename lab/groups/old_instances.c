/* Tells the protocol of each group which instances it may forget. The upper protocol keeps all, since its seats can restart
 * without a fault. */
#include "groups_inner.h"

#include "protocols/questions.h"

/* Decisions between two looks at all validators and all messages under way. Chosen. */
#define SETTLE_DECISIONS 16

static uint64_t settled_by_all(const struct groups *groups, const struct seating *seating)
{
	uint64_t least = UINT64_MAX;
	for (uint32_t i = 0; i < seating->m; i++) {
		const uint64_t settled = protocol_settled(
			groups->layers->inner, &seating->seats[i], groups->members[seating->members[i]].seat_applied);
		least = settled < least ? settled : least;
	}
	return least;
}

void groups_settle(struct lab *lab)
{
	if (!has_groups(lab) || lab->trace != nullptr || node_may_miss(lab->world.nodes)) {
		return;
	}
	struct groups *groups = groups_in(lab);
	const uint64_t n_decisions = groups->list[0].mandate.n_decisions;
	if (n_decisions < groups->noted_decisions + SETTLE_DECISIONS || !world_landed(&lab->world, &groups->flights)) {
		return;
	}
	for (struct group *group = groups->list; group < groups->list + groups->layers->n_groups; group++) {
		group->seating.executed_by_all = group->settled;
		group->settled = settled_by_all(groups, &group->seating);
	}
	groups->noted_decisions = n_decisions;
	world_note_flights(&lab->world, &groups->flights);
}
