/* Draws schedules at random. Each kind of fault draws its own settings (engine/drawing.h); these files combine them. */
#ifndef LAB_EXPLORE_DRAW_H
#define LAB_EXPLORE_DRAW_H

#include "fitted.h"
#include "frame.h"

/* An ordinary schedule has at most this many items and clients: most flaws need only a few. */
#define ITEMS_MAX 100
#define CLIENTS_MAX 8

struct writer {
	struct drawing drawing;
	const struct frame *frame;
	struct schedule *schedule;
	uint64_t liars; /* the validators that may lie */
	bool lies_last; /* their lies never end */
	uint64_t kinds; /* the faults of this schedule: a bit for each of the frame's, modulo 64 */
};

/* A writer that adds to the schedule, which has its validators and its span. */
struct writer writer_make(const struct frame *frame, struct schedule *schedule, struct random_stream stream);

/* The whole schedule number `run` of a search, within one of the frames. */
void draw_schedule(const struct frame *frames, uint64_t seed, uint64_t run, struct schedule *schedule);
/* The same for a schedule whose faults follow a long calm time, in which reputations and other counters can grow. */
void draw_late_schedule(const struct frame *frames, uint64_t seed, uint64_t run, struct schedule *schedule);

/* Does the scenario leave it to the schedule when its clients ask? */
bool draws_arrivals(const struct frame *frame);
/* `kind` is an arrival process that needs only a rate. */
void draw_steady_arrivals(struct drawing *drawing, const char *kind, double rate_per_s);

/* The validators that may lie: as many as the protocol tolerates, or fewer. */
uint64_t draw_liars(struct writer *writer);
/* Adds one fault of any kind. */
void draw_fault(struct writer *writer);
/* Adds a crash without an end, if the protocol tolerates one more. */
void draw_lasting_crash(struct writer *writer);

/* draw_scene.c: makes the schedule a scene of chosen losses, or of the fault `chaos`. */
void draw_scene(struct writer *writer);
void draw_chaos_scene(struct writer *writer);
/* Adds one more fault to a scene, with others that belong to it. */
void draw_scene_fault(struct writer *writer);
/* Can any validator be elected, and may a step begin its campaign? */
bool has_elections(const struct drawing *drawing);
void draw_campaign(struct drawing *drawing, sim_time at_ns, uint64_t node);
/* Adds a change of members, or up to two elections or transfers of the lead, which overlap and end views early. */
void draw_steps(struct writer *writer, sim_time at_ns);
/* Adds many such steps in quick succession, unless each would double the timeouts. */
void draw_race(struct writer *writer, sim_time at_ns);
/* Drops all messages of these kinds, a bit each, from this time until the end of the span. */
void drop_kinds(struct writer *writer, uint64_t kinds, sim_time from_ns);
/* Drops some kinds of messages by which validators catch up, from this time until the end of the span. */
void hinder_catching_up(struct writer *writer, sim_time from_ns);
/* Adds chaos from this time until the end of the span. */
void draw_chaos(struct writer *writer, sim_time from_ns);

/* draw_leaderless.c: makes the schedule a scene for a protocol without leaders. */
void draw_leaderless_scene(struct writer *writer);
/* Adds a rule that delays the messages between two sets of validators. `kind`: NULL for all kinds of messages. */
void draw_delay_rule(struct writer *writer, const char *kind, uint64_t from, uint64_t to);

/* draw_graph.c: makes the schedule a scene for a graph of blocks. */
void draw_graph_scene(struct writer *writer);
/* Gives each validator a client, and about one request for each of its blocks in so many rounds. */
void draw_full_blocks(struct writer *writer, uint32_t n_rounds);

static inline bool is_graph_scene(const struct frame *frame, uint64_t run)
{
	return frame->drawing.round_ns > 0 && run % FITTED_GRAPH_EVERY == 0;
}

/* draw_exchange.c: makes the schedule a scene for approximate agreement, in which the writer's liars divide the others. */
void draw_exchange_scene(struct writer *writer);

/* draw_splits.c: the whole schedule number `run` among those that split the cluster for a long time. */
void draw_split_schedule(const struct frame *frames, uint64_t seed, uint64_t run, struct schedule *schedule);
/* Does the frame have lasting splits that its small cases leave out? */
bool frame_has_splits(const struct frame *frame);

/* draw_members.c: adds changes of members, where the protocol has them. */
void draw_changes(struct writer *writer);
/* Adds a single one. False: the protocol has none. */
bool draw_change_at(struct drawing *drawing, sim_time at_ns);

/* draw_lies.c: adds one lie of the writer's liars, of any kind or of this one. */
void draw_lie(struct writer *writer);
void draw_attack(struct writer *writer, const struct plugin *kind);
/* Adds a lie that begins at this time, unless the drawn one has several parts or a beginning of its own. */
void draw_lie_from(struct writer *writer, sim_time at_ns);
/* Can a liar change the field, and still sign the message itself? It can't speak for another validator, and a digest
 * follows from the batch beside it. */
bool liar_may_change(const struct message_format *format, const struct message_field *field);
/* Does the field say what the message is about? Without it, there is no message. */
bool field_is_subject(const struct message_field *field);
/* The attack that runs a validator twice; NULL: it does not fit. */
const struct plugin *twins_of(const struct frame *frame);
/* Adds twins, of which the second one talks to the validators `second` in this view, and the first one to the others. */
void draw_twins_in_view(struct writer *writer, uint64_t twins, uint32_t view, uint64_t second);

/* Adds twins, and a partition with one of them on each side, which begins at this time. Twins that have groups for earlier
 * views name a `first_view` above 0. */
void draw_split(struct writer *writer, uint64_t twins, sim_time from_ns, uint32_t first_view);
/* The same with all liars, from the beginning or soon after it. */
void draw_early_split(struct writer *writer);
/* Adds twins with random groups in several views from this one on. */
void draw_twins(struct writer *writer, uint64_t twins, uint32_t first_view);

#endif
