/* Planned schedules, for bugs that need precise losses under several leaders in a row.
 *
 * As in Twins [bano2021], such a schedule is small, and has a separate plan for each *turn*, which is one leader's time in
 * office. A faulty history may come first, in which some validators are silent or lag for many instances. As in Go-Explore
 * (Ecoffet et al., 2021), most runs keep the plans that have led to a rare state, and draw new ones for the following turns.
 *
 * plans.c chooses what to keep, draw_plans.c writes the schedule, and holdings.c derives the states from a run. */
#ifndef LAB_EXPLORE_PLANS_H
#define LAB_EXPLORE_PLANS_H

#include "known.h"

/* The values that an instance has had, in the order of their first votes. */
enum contest { CONTEST_NONE, CONTEST_OF_TWO, CONTEST_OF_MORE, CONTEST_RETURNS, CONTESTS };

/* Has some honest validator committed the instance? The decision is endangered if another value has a later view. */
enum decision { DECISION_OPEN, DECISION_TAKEN, DECISION_ENDANGERED, DECISIONS };

/* The family of a state. Planned schedules learn apart from all others, so their families have a numbering of their own. */
struct stage {
	bool is_large, has_history; /* as in the schedule's plans */
	unsigned step;              /* below BID_STEPS; 0 is the proposal */
	enum decision decision;
	enum contest contest;
};

#define STAGES (2 * 2 * BID_STEPS * DECISIONS * CONTESTS)

unsigned stage_index(struct stage stage);
struct stage stage_at(unsigned index);

/* Does the protocol have leaders that faults can replace? */
bool frame_has_plans(const struct frame *frame);

/* Draws the planned schedule number `run`. Returns the known state from which it goes on, or STATES if it begins anew. */
uint32_t plans_schedule(const struct frame *frames, const struct known_states *known, uint64_t seed, uint64_t run,
	struct schedule *schedule);

/* Writes the schedule with these plans. A turn's faults depend only on its own plan and on the earlier ones. */
void draw_plans(const struct frame *frames, uint64_t seed, struct plans plans, struct schedule *schedule);

/* Collects the states of a planned schedule in `reached`, each with the index of its turn as `view`. The caller frees the
 * sink's context after the run. */
struct trace_sink holdings_sink(struct reached *reached, const struct frame *frame, const struct schedule *schedule);

#endif
