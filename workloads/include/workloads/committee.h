/* The settings of the plugin that chooses the committee of a training. */
#ifndef WORKLOADS_COMMITTEE_H
#define WORKLOADS_COMMITTEE_H

#include "sim/param.h"

enum committee_choice { COMMITTEE_FIXED, COMMITTEE_RANDOM, COMMITTEE_BY_STAKE, COMMITTEE_ELECTED };
enum committee_score { COMMITTEE_LOSS, COMMITTEE_ACCURACY };
enum committee_attack { COMMITTEE_HONEST, COMMITTEE_COLLUDE, COMMITTEE_REVERSE };

struct committee_settings {
	struct node_list members;
	int64_t size, keep;
	int score, attackers;
	sim_time compute_ns;
};

struct committee_kind {
	struct plugin plugin;
	enum committee_choice choice;
};

#endif
