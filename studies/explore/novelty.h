/* The states that validators reach in a run, as hashes, and when the run first reached each of them.
 *
 * States are coarse, so that there are only some thousands of them. The numbers of views, instances and validators do not
 * matter. A state is one of these:
 *
 * - how many validators are behind in views and in commits, and in which view an instance is committed again;
 * - the kind of message that a validator sends, the kind that it has just handled, whether that one was old, and what it sent
 *   before;
 * - how far each of the last three views got, and whether their values differ;
 * - how many values an instance has had, and which of them is proposed, stored or committed;
 * - two reasons that a validator logs in a row;
 * - who has taken which steps for the proposals of an open instance (rivals.h), with a family for each danger.
 *
 * The second and the third need nothing from a protocol but its messages. */
#ifndef LAB_EXPLORE_NOVELTY_H
#define LAB_EXPLORE_NOVELTY_H

#include "frame.h"
#include "rivals.h"

#define STATES 65536
#define STATES_OF_RUN 768 /* further ones are ignored */

enum state_family {
	OF_SPREAD,
	OF_MESSAGES,
	OF_VIEWS,
	OF_VALUES,
	OF_REASONS,
	OF_RIVALS,
	OF_LIES = OF_RIVALS + DANGERS, /* a lie is accepted (coverage.h) */
	OF_OMISSIONS,                  /* an accepted false block leaves out a committed leader */
	STATE_FAMILIES
};

/* Plain data. */
struct reached {
	uint32_t n;
	uint32_t origin; /* the state from which the run went on; STATES: none */
	struct reached_state {
		uint16_t state;
		uint8_t family;    /* enum state_family */
		uint8_t view;      /* the highest one at that time, at most 255 */
		uint8_t witnesses; /* of a standing */
		sim_time at_ns;
	} all[STATES_OF_RUN];
};

/* Collects the states of one run in `reached`. The caller frees the sink's context after the run. */
struct trace_sink novelty_sink(struct reached *reached, const struct frame *frame);
/* During the run: forgets the states so far; adds the state of an accepted lie, in at most this view. */
void novelty_begin_anew(const struct trace_sink *sink);
void novelty_reach_lie(const struct trace_sink *sink, enum state_family family, uint64_t hash, uint64_t view);

#endif
