/* An event of a fault, as the engine reports it to traces and to the table /faults. Its text is only for people, and the other
 * members tell programs what has happened. */
#ifndef BASE_FAULT_EVENT_H
#define BASE_FAULT_EVENT_H

enum fault_phase {
	FAULT_REMARK, /* nothing begins or ends */
	FAULT_BEGINS,
	FAULT_ENDS,
	FAULT_STEP, /* a forced action, which takes no time */
	FAULT_DOWN, /* links go down or come up, between the beginning and the end of a flap */
	FAULT_UP,
	FAULT_PHASES
};

/* The events that some readers treat specially. */
enum fault_kind {
	FAULT_OTHER,
	FAULT_OF_CRASH,      /* a node crashes (FAULT_BEGINS) or restarts (FAULT_ENDS) */
	FAULT_OF_RULE,       /* a rule for messages */
	FAULT_STEP_RESTART,  /* the fault `step` is about to crash and restart the node */
	FAULT_CHAOS_RESTART, /* the fault `chaos` is about to do so, just before a delayed message arrives */
};

struct fault_event {
	const char *text; /* "partition ends", "restart" */
	const char *name; /* "partition", "crash": an end has the same name and node as its beginning. NULL for a remark */
	enum fault_phase phase;
	enum fault_kind kind;
};

/* The code in the column `phase`. */
static inline const char *fault_phase_name(enum fault_phase phase)
{
	static const char *const names[FAULT_PHASES] = {"", "begins", "ends", "step", "down", "up"};
	return names[phase];
}

static inline bool fault_opens(const struct fault_event *event)
{
	return event->phase == FAULT_BEGINS || event->phase == FAULT_DOWN;
}

static inline bool fault_closes(const struct fault_event *event)
{
	return event->phase == FAULT_ENDS || event->phase == FAULT_UP;
}

#endif
