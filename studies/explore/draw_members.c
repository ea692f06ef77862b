/* Changes of members, with a fault or an election while the entry of a change is still on its way. Drawn apart, they would
 * hardly ever meet. */
#include "draw.h"

static sim_time draw_delays(struct drawing *drawing, double most)
{
	return draw_time(drawing, most * (double)drawing->delay_ns);
}

static void draw_change(struct drawing *drawing, sim_time at_ns, uint64_t members)
{
	draw_fault_named(drawing, "step");
	put_moment(drawing, "at", at_ns);
	put_word(drawing, "action", "change-membership");
	if (drawing->n_members_min > 0) {
		while ((uint32_t)__builtin_popcountll(members) < drawing->n_members_min) {
			members |= UINT64_C(1) << draw_below(drawing, drawing->n_validators);
		}
		put_nodes(drawing, "node", draw_nodes(drawing, 1));
		put_nodes(drawing, "members", members);
		return;
	}
	put_word(drawing, "node", "leader");
	put_word(drawing, "joint", draw_coin(drawing) ? "on" : "off");
	put_nodes(drawing, "members", members);
	uint64_t learners = draw_nodes(drawing, 1) & ~members;
	if (learners != 0 && draw_fitted(drawing, FITTED_LEARNER)) {
		put_nodes(drawing, "learners", learners);
	}
}

static void draw_fault_near(struct drawing *drawing, sim_time at_ns)
{
	sim_time early_ns = draw_delays(drawing, 10), from_ns = at_ns > early_ns ? at_ns - early_ns : 0;
	from_ns += draw_delays(drawing, 20);
	switch (draw_below(drawing, 3)) {
	case 0:
		draw_fault_named(drawing, "partition");
		put_group(drawing, "groups", draw_some_nodes(drawing));
		break;
	case 1:
		draw_fault_named(drawing, "isolate");
		if (drawing->has_leader) {
			put_word(drawing, "nodes", "leader");
		} else {
			put_whom(drawing, "nodes");
		}
		break;
	default:
		draw_fault_named(drawing, "crash");
		put_whom(drawing, "nodes");
		break;
	}
	put_moment(drawing, "from", from_ns);
	put_moment(drawing, "until", from_ns + draw_time(drawing, (double)(drawing->span_ns >> draw_below(drawing, 4))));
	const bool may_campaign = !drawing->has_leases && (drawing->shape->steps >> STEP_CAMPAIGN & 1) != 0;
	if (may_campaign && draw_fitted(drawing, FITTED_ELECTION_NEAR_CHANGE)) {
		draw_fault_named(drawing, "step");
		put_moment(drawing, "at", from_ns + draw_delays(drawing, 40));
		put_word(drawing, "action", "campaign");
		put_nodes(drawing, "node", draw_nodes(drawing, 1));
	}
}

static bool may_change(const struct drawing *drawing)
{
	if (drawing->n_members_min > 0) {
		return drawing->n_members_min <= drawing->n_validators;
	}
	return (drawing->shape->steps >> STEP_CHANGE_MEMBERSHIP & 1) != 0 && drawing->has_clients;
}

bool draw_change_at(struct drawing *drawing, sim_time at_ns)
{
	if (may_change(drawing)) {
		uint64_t one = draw_nodes(drawing, 1), some = draw_some_nodes(drawing);
		uint64_t members = DRAW_ONE_OF(drawing, uint64_t, one, draw_everyone(drawing) & ~one, some);
		draw_change(drawing, at_ns, members != 0 ? members : one);
	}
	return may_change(drawing);
}

void draw_changes(struct writer *writer)
{
	struct drawing *drawing = &writer->drawing;
	if (!may_change(drawing) || (drawing->n_members_min == 0 && !draw_fitted(drawing, FITTED_CHANGES_MEMBERS))) {
		return;
	}
	sim_time at_ns = draw_time(drawing, (double)drawing->span_ns / 4);
	uint64_t members = draw_everyone(drawing);
	bool one_by_one = draw_fitted(drawing, FITTED_ONE_BY_ONE);
	for (uint32_t i = 1 + draw_below(drawing, 5); i > 0; i--) {
		uint64_t next = members ^ draw_nodes(drawing, 1);
		members = one_by_one && next != 0 ? next : draw_nodes(drawing, 1 + draw_below(drawing, drawing->n_validators));
		draw_change(drawing, at_ns, members);
		if (draw_fitted(drawing, FITTED_FAULT_NEAR_CHANGE)) {
			draw_fault_near(drawing, at_ns);
		}
		at_ns += draw_delays(drawing, 10);
		at_ns += draw_time(drawing, (double)drawing->span_ns / 5);
	}
}
