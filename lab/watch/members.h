/* The members of the cluster, where the membership changes. */
#ifndef LAB_WATCH_MEMBERS_H
#define LAB_WATCH_MEMBERS_H

#include "lab.h"

void members_start(struct lab *lab);

/* Call the others only if lab->members. */
/* Is the validator a voter or a learner, as the latest leader knows it? O(n validators) while that leader is down. */
bool is_member(const struct lab *lab, uint32_t validator);
/* The validator whose state the gateway of `validator` can read: its own if it is a member, else the latest leader. */
uint32_t members_informant(const struct lab *lab, uint32_t validator);
/* The number of voters that must commit an instance before it counts, as the node knows them: all but f. */
uint32_t members_needed(const struct node *node);
bool membership_change_pending(const struct lab *lab);

/* Is the validator up and a member? */
static inline bool is_live_member(const struct lab *lab, uint32_t validator)
{
	return lab->world.nodes[validator].alive && (!lab->members || is_member(lab, validator));
}

static inline bool is_live_honest_member(const struct lab *lab, uint32_t validator)
{
	return is_live_member(lab, validator) && !lab->world.nodes[validator].byzantine;
}

#endif
