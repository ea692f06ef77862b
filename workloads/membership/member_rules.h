/* What the rules of membership share. */
#ifndef WORKLOADS_MEMBERSHIP_MEMBER_RULES_H
#define WORKLOADS_MEMBERSHIP_MEMBER_RULES_H

#include "workloads/membership.h"

#define MEMBERSHIP_PARAMS \
	{PARAM(NODES, "members", struct membership_common, members), .flags = PARAM_SEATS, \
		.help = "the initial members, in the order of their seats. By default, all validators are members"}, \
		{PARAM(INT, "every", struct membership_common, every), RANGE(1, 1e9), .fallback = "50", .unit = "items", \
			.help = \
				"number of items between reviews. Each review judges the validators by their reports on these items"}, \
	{ \
		PARAM(INT, "minimum", struct membership_common, minimum), RANGE(1, SIM_NODES_MAX), \
			.fallback = "4", .unit = "nodes", \
			.help = "minimum number of members. A change that would leave fewer members is not applied" \
	}

#define MEMBERSHIP_FACTS "needs support for changing members"
#define REVIEW_FACTS MEMBERSHIP_FACTS ", needs predictions"

bool membership_finish_common(void *settings, const struct shape *shape, const char **param, char error[256]);

extern const struct membership_rule membership_lua;

#endif
