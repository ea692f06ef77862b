/* What the rules of membership share. */
#ifndef WORKLOADS_MEMBERSHIP_MEMBER_RULES_H
#define WORKLOADS_MEMBERSHIP_MEMBER_RULES_H

#include "workloads/membership.h"

#define MEMBERSHIP_PARAMS \
	{PARAM(NODES, "members", struct membership_common, members), .flags = PARAM_SEATS, \
		.help = "the first members, in the order of their seats; default: all validators"}, \
		{PARAM(INT, "every", struct membership_common, every), RANGE(1, 1e9), .fallback = "50", .unit = "items", \
			.help = "number of closed items that a review judges"}, \
	{ \
		PARAM(INT, "minimum", struct membership_common, minimum), RANGE(1, SIM_NODES_MAX), \
			.fallback = "4", .unit = "nodes", \
			.help = "smallest number of members after a change; a shorter list changes nothing" \
	}

#define MEMBERSHIP_FACTS "needs support for changing members"
#define REVIEW_FACTS MEMBERSHIP_FACTS ", needs predictions"

bool membership_finish_common(void *settings, const struct shape *shape, const char **param, char error[256]);

extern const struct membership_rule membership_lua;

#endif
