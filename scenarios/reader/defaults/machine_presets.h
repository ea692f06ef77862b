/* The machines that `node.like` names. */
#ifndef MACHINE_PRESETS_H
#define MACHINE_PRESETS_H

#include "scenarios/scenario.h"
#include "sim/node.h"
#include "sim/param.h"

struct machine {
	int64_t cores;
	double bandwidth_bps, slowdown;
	struct node_costs message; /* send, receive, mac */
	struct node_costs schemes[CRYPTO_N];
};

extern const struct plugin machine_server, machine_laptop, machine_board;

#endif
