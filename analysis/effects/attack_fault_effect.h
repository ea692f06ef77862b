/* The effect of one attack or fault. Each run is executed twice with the same random numbers, with and without it, so
 * that it causes all differences. */
#ifndef ANALYSIS_ATTACK_FAULT_EFFECT_H
#define ANALYSIS_ATTACK_FAULT_EFFECT_H

#include "results/results.h"
#include "scenarios/scenario.h"

#define EFFECT_SETTINGS_MAX 6
#define EFFECT_ITEMS_BEGIN "replication,item,validator,latency_with_s,latency_without_s,"

struct effect_request {
	const char *title; /* the scenario's name */
	const char *name;  /* such as attacks.0 */
	size_t point;
	const struct scenario_file *with;    /* it must record decisions */
	const struct scenario_file *without; /* the same with effect_settings */
	FILE *items;                         /* gets a line of CSV for each item; NULL: not wanted */
};

/* Does the point of `with` have this attack or fault, outside a swept list? */
bool effect_can_leave_out(const struct effect_request *request, struct results_error *error);

/* The settings KEY=VALUE that keep an attack or fault in the list but disable it, so that all random numbers stay the
 * same, and that keep the length of the run. Returns their number. The caller frees them. */
size_t effect_settings(const struct effect_request *request, char *sets[EFFECT_SETTINGS_MAX]);

/* Do nodes retransmit only in the run with the fault? Both runs then need `network.repetitions: always`. */
bool effect_needs_repetitions(const struct effect_request *request);

/* Runs all pairs and prints their differences. False: a run has failed. */
bool effect_print(const struct effect_request *request, FILE *out, struct results_error *error);

#endif
