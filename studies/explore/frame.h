/* The frame of a search: what the schedules of a scenario may contain. Each point of the sweep has its own frame,
 * which is found out before the first run. */
#ifndef LAB_EXPLORE_FRAME_H
#define LAB_EXPLORE_FRAME_H

#include "schedule.h"

#include "protocols/protocol.h"
#include "base/param_kind.h"
#include "workloads/app.h"
#include "workloads/workload.h"

#include <stdatomic.h>

struct frame_items {
	uint32_t n;       /* the most of a schedule */
	uint32_t n_late;  /* of a schedule whose faults begin late; 0: there are no such schedules */
	bool overlap;     /* most schedules replace an automatic window, so that the instances of their items overlap */
	sim_time each_ns; /* the time of an item in a run without faults */
};

struct frame {
	const struct scenario_file *file;
	size_t point;
	const atomic_bool *interrupted; /* ends long runs; may be NULL */
	const struct protocol *protocol;
	const struct app *app;
	struct protocol_traits traits;
	uint32_t sizes[EXPLORE_VALIDATORS_MAX], n_sizes; /* the numbers of validators that fit, ascending */
	struct fewest_members {
		uint32_t m, f;
	} fewest[EXPLORE_VALIDATORS_MAX + 1]; /* by number of validators */
	uint32_t n_clients;
	struct frame_items items;
	uint64_t n_events;      /* the most of a run, until it is repeated */
	struct drawing drawing; /* without its stream, parts, validators and span */
	struct shape shape;     /* of external programs, with the messages that they have sent */
	bool small_changes;     /* liars can change single fields, since the protocol describes its messages */
	bool beyond;            /* schedules exceed what the protocol tolerates */
	bool heals;             /* a correct protocol accepts every item once all faults have ended */
	bool outlasts;          /* it also does so while tolerated validators stay faulty */
	/* A bit for each of the protocol's first 64 kinds of messages: those of a run without faults, and further ones of a run in
	 * which validator 0 is down. */
	uint64_t usual_kinds, recovery_kinds;
	uint64_t announcing_kinds; /* usual kinds that the first commit does not need, such as the news of it */
	bool has_views;            /* some message of the second run has a view above 0 */
	struct first_message {
		uint32_t view; /* 1 if it has a view above 0, otherwise 0 */
		sim_time sent_ns;
		bool lasts; /* no message has a later view */
	} first;        /* of the protocol, in a run without faults */
	struct kinds {
		const struct plugin *all[PLUGINS_MAX];
		bool is_grave[PLUGINS_MAX]; /* the attack tells receivers different things, or falsifies proofs */
		uint32_t n;
	} faults, attacks; /* those that fit */
};

/* Returns a frame for each point, which the caller frees. NULL, with a sentence in `error`: the scenario can't be searched. */
struct frame *frames_create(const struct scenario_file *file, bool beyond, char error[256]);

/* The `window` of a schedule with this seed. */
uint32_t frame_window(const struct frame *frame, uint64_t seed);
/* Is the protocol approximate agreement, in which false values are lies to the protocol? */
bool frame_exchanges(const struct frame *frame);
/* Can a schedule replace the network's delays? */
bool frame_has_own_delays(const struct frame *frame);
/* Does the protocol tolerate the schedule's liars and the validators that stay down, together with these? */
bool frame_tolerates(
	const struct frame *frame, const struct schedule *schedule, uint64_t more_liars, uint64_t more_down);
/* Does the protocol declare that it may stall with the validators that stay faulty in this schedule? */
bool frame_may_stall(const struct frame *frame, const struct schedule *schedule);

static inline uint32_t frame_n_liars(const struct frame *frame, uint32_t n_validators)
{
	return frame->protocol->byzantine ? frame->fewest[n_validators].f : 0;
}

static inline bool frame_is_interrupted(const struct frame *frame)
{
	return frame->interrupted != NULL && atomic_load(frame->interrupted);
}

#endif
