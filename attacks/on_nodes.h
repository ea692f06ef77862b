/* Shared code of attacks on nodes. */
#ifndef ATTACKS_ON_NODES_H
#define ATTACKS_ON_NODES_H

#include "common.h"

/* Settings and parameters of an attack that only needs its attackers and its window. */
struct attack_who {
	struct attack_common common;
};

extern const struct param attack_who_params[];

/* The first members of the settings of attacks that treat groups of receivers differently. */
struct attack_split {
	struct attack_common common;
	struct node_groups groups;
};

static inline const struct node_groups *split_groups(const void *settings)
{
	return &((const struct attack_split *)settings)->groups;
}

/* Defines the `needs` of an attack whose needs do not depend on its settings. */
#define NEEDS(name_, needs_) \
	static unsigned name_(const void *settings) \
	{ \
		return needs_; \
	} \
	static_assert(1, "takes the semicolon")

#endif
