/* One schedule of a search: a seed, the sizes of the run, and a list of faults, lies and settings.
 *
 * A schedule is data (engine/drawing.h). It becomes a scenario for each run, and text only for the user. It owns its list. */
#ifndef LAB_EXPLORE_SCHEDULE_H
#define LAB_EXPLORE_SCHEDULE_H

#include "engine/drawing.h"
#include "scenarios/scenario.h"

#include <stdint.h>

#define EXPLORE_VALIDATORS_MAX DRAWN_VALIDATORS_MAX

/* What the faults of a scene have in common (draw_scene.c). */
struct scene {
	uint32_t first_view, n_views; /* the views in which messages are lost; n_views 0: the schedule is no scene */
	uint32_t chosen[2];           /* the validators that most faults concern */
};

#define PLANNED_TURNS 8

/* The pieces of a planned schedule (plans.h). Each is the number of the run that first drew it. */
struct plans {
	uint64_t roles;   /* the size of the cluster, and the liars */
	uint64_t setting; /* the point of the sweep, the seed, and the faults of all turns */
	uint64_t history;
	uint64_t turns[PLANNED_TURNS];
	uint32_t n; /* of the turns; 0: the schedule is not planned */
	bool is_large, has_history;
	/* These follow from the pieces: */
	uint64_t faulty;          /* the validators that are faulty in the history */
	uint32_t n_earlier_items; /* of the history */
	sim_time begin_ns;        /* of the first turn */
	sim_time period_ns;       /* of each turn; 0: the turns are views */
};

struct schedule {
	struct scene scene;
	struct plans plans;
	uint64_t seed, point;
	uint32_t n_validators, n_clients, n_items; /* n_clients 0: gateways, one for each validator */
	uint32_t window;      /* replaces the protocol's automatic window; 0: the scenario's window stays */
	uint64_t n_events;    /* the most; 0: any number */
	sim_time span_ns;     /* faults and lies end about then, unless they last for ever */
	bool waits_long;      /* a stall must last much longer than the scenario's default `liveness_bound` */
	bool judges_totality; /* a run that ends with a lagging validator is probed, which takes long */
	struct parts parts;
};

/* The validators that a part concerns, a bit each. NULL: the part blames none. */
const struct setting *part_blamed(const struct part *part);
/* All validators that lie; and all that lie or are down for ever. */
uint64_t schedule_liars(const struct schedule *schedule);
uint64_t schedule_staying_faulty(const struct schedule *schedule);
bool part_declares(const struct part *part, const char *phrase);

struct schedule schedule_copy(const struct schedule *schedule);
void schedule_free(struct schedule *schedule);

/* The schedule as a scenario. NULL: its parts do not fit the frame. */
struct scenario_file *schedule_scenario(const struct schedule *schedule, const struct scenario_file *frame);
/* The text of that scenario, which the caller frees. NULL: the same. */
char *schedule_text(const struct schedule *schedule, const struct scenario_file *frame);

#endif
