/* Estimates how busy the CPUs of real servers would be in a run whose messages take no CPU time. */
#ifndef LAB_SERVER_COSTS_H
#define LAB_SERVER_COSTS_H

#include "scenarios/scenario.h"

/* The CPU time of the busiest validator for each message of the KPIs `messages` and `client_messages`. */
struct server_costs {
	double message_s, client_message_s;
};

/* With the costs of `node: {like: server}`. */
struct server_costs server_costs_of(const struct scenario *scenario);

#endif
