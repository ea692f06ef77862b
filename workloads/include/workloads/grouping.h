/* A division of the validators into groups, which the key `groups` and the aggregator `grouped` state with the same three
 * parameters. The lists belong to the scenario. */
#ifndef WORKLOADS_GROUPING_H
#define WORKLOADS_GROUPING_H

#include "sim/param.h"

/* In a valid grouping, exactly one member is set. The others are zero. */
struct grouping {
	int64_t count, size;
	struct node_groups members;
};

/* The parameters of `settings`, a struct with the member `grouping`. */
#define GROUPING_PARAMS(settings) \
	{PARAM(INT, "count", settings, grouping.count), .means = "{} group{s}", .flags = PARAM_IN_LEGEND, \
		RANGE(1, SIM_NODES_MAX), .unit = "groups", .facts = "forms groups", \
		.help = "number of groups. Validator i joins group i mod `count`. Set only one of `count`, `size` and " \
				"`members`"}, \
		{PARAM(INT, "size", settings, grouping.size), .means = "groups of at least {}", .flags = PARAM_IN_LEGEND, \
			RANGE(1, SIM_NODES_MAX), .unit = "validators", \
			.help = "smallest size of a group. The number of groups is then `validators` / `size`, rounded down"}, \
	{ \
		PARAM(GROUPS, "members", settings, grouping.members), \
			.flags = PARAM_SEATS, \
			.help = "the members of each group, such as [[0, 1, 2], [3, 4, 5]]. Each validator must be in exactly " \
					"one group" \
	}

static inline bool grouping_is_given(const struct grouping *grouping)
{
	return grouping->count > 0 || grouping->size > 0 || grouping->members.n > 0;
}

/* Does it divide n validators into groups that are not empty? If not, it names a parameter and writes a sentence. */
bool grouping_check(const struct grouping *grouping, uint32_t n, const char **param, char error[256]);

/* The other functions need a grouping that is valid for n validators. */
uint32_t grouping_count(const struct grouping *grouping, uint32_t n);
uint32_t grouping_size(const struct grouping *grouping, uint32_t n, uint32_t group);
uint32_t grouping_smallest_size(const struct grouping *grouping, uint32_t n);
/* The validator at this place of the group. */
uint32_t grouping_member(const struct grouping *grouping, uint32_t n, uint32_t group, uint32_t place);

#endif
