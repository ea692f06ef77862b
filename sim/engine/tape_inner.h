/* The format of a tape (engine/tape.h), and what the recorder, the player and the engine share.
 *
 * A tape has three arrays, which are written and read in order: the entries, the traffic's records for the digest, and its
 * questions. An entry is a struct tape_entry, followed by the arguments of its kind. Batches and messages are copied to an
 * arena, since a replayed host keeps pointers to them. */
#ifndef SIM_TAPE_INNER_H
#define SIM_TAPE_INNER_H

#include "engine/tape.h"

#include <setjmp.h>

/* The ways in which the traffic passes control to the host. Most are members of struct host_ops. */
enum entry_kind {
	ENTRY_RETURN, /* its arguments are the result of FROM_TRAFFIC */
	ENTRY_CALL,
	ENTRY_FLAGS,
	ENTRY_OVERDUE,
	ENTRY_RECEIVE,
	ENTRY_CLIENT_RECEIVE,
	ENTRY_CLIENT_TIMER,
	ENTRY_PROPOSED,
	ENTRY_COMMITTED,
	ENTRY_APPLY,
	ENTRY_APPLY_TENTATIVE,
	ENTRY_APPENDED,
	ENTRY_CONFIRM,
	ENTRY_ROLLBACK,
	ENTRY_REPLY,
	ENTRY_LEADS,
	ENTRY_FOLLOWS,
	ENTRY_CANDIDATE,
	ENTRY_FORGET,
	ENTRY_VALID,
};

union tape_word {
	uint64_t number;
	const void *object;
	world_call function;
};

struct tape_entry {
	/* The lowest bits of the checksum as the host has left it, and after its answers. A difference stays in the checksum, so
	 * if these bits miss it, a later entry or tape_end finds it. */
	uint16_t checksum_left, checksum_answered;
	uint32_t kind : 5, n_arguments : 5, executed_asked : 1, node : 21;
	uint32_t n_records, n_questions; /* since the previous entry */
	sim_time now;
	uint64_t events;
	union tape_word arguments[];
};

#define ENTRY_WORDS (sizeof(struct tape_entry) / sizeof(union tape_word))
#define ENTRY_ARGUMENTS_MAX 31

static inline unsigned words_of(size_t size)
{
	return (unsigned)((size + sizeof(union tape_word) - 1) / sizeof(union tape_word));
}

/* Questions about a transaction. They change nothing and need no clock, so a replay asks them just before the next entry. */
enum question_kind { QUESTION_EXECUTED, QUESTION_BYTES, QUESTION_SUBMITTED, QUESTION_KEY, QUESTION_ITEM };

struct tape_question {
	uint32_t kind : 8, node : 24;
	transaction_id transaction;
};

#define TAPE_SLACK 16 /* elements after the end of an array that may be read */

struct tape_array {
	void *elements;
	size_t n, capacity;
};

#define KNOWN_BATCHES 1024 /* chosen: more than the instances that are open at once */

struct tape {
	struct tape_array words, records, questions;
	struct arena objects;
	uint64_t bytes_max;
	uint64_t last_checksum;
	const struct batch *known[KNOWN_BATCHES]; /* recent copies, by digest, so that all validators share one */
};

#define SHARED_FLAGS_MAX 64

/* The state of a world that records or replays. */
struct tape_deck {
	uint64_t checksum;
	struct call_pool calls; /* the host's */
	bool *flags[SHARED_FLAGS_MAX];
	unsigned n_flags;

	struct {
		struct tape *tape;           /* NULL: the world replays */
		const struct host_ops *host; /* while the traffic has the recorder's functions in their place */
		uint32_t n_replays;
		size_t n_entries;
		void (*protocol_receive)(struct node *, const struct message *);
		uint16_t checksum;     /* as the host has left it */
		uint32_t first_record; /* in the digest's buffer: the first one that is neither the host's nor on the tape */
		size_t n_records, n_questions;   /* on the tape at the last entry */
		uint64_t flags_left, flags_told; /* as the host has left them, and as the last ENTRY_FLAGS has them */
	} recorder;

	struct {
		const struct tape *tape;
		const union tape_word *word, *end;
		const uint64_t (*record)[2];
		const struct tape_question *question;
		bool has_departed;
		jmp_buf *departure; /* NULL: outside tape_try */
	} player;
};

/* The host's part of an entry or a question, in a recording and a replay alike. Both return the host's answer, which they also
 * add to the checksum. */
bool tape_tell_host(struct world *world, enum entry_kind kind, struct node *node, const union tape_word *arguments);
uint64_t tape_ask_host(struct world *world, const struct host_ops *host, struct tape_question question);

/* The shared flags, a bit each. */
uint64_t tape_flags(const struct tape_deck *deck);

/* These members of the world decide when the engine calls the host next, and what the protocol discards. */
static inline void tape_note_world(struct world *world)
{
	const uint64_t times = (uint64_t)world->now * UINT64_C(0xc2b2ae3d27d4eb4f) + (uint64_t)world->deadline_ns;
	const uint64_t events = world->events * UINT64_C(0x165667b19e3779f9) + world->settings.events_max;
	const uint64_t rest = world->executed_by_all << 3 | (uint64_t)world->all_valid << 2 |
		(uint64_t)(world->accounts.open != NULL) << 1 | world->stopped;
	world->deck->checksum = tape_mix(
		world->deck->checksum, times + (events * UINT64_C(0xd6e8feb86659fd93) + rest) * UINT64_C(0xff51afd7ed558ccd));
}

/* In tape_recorder.c. */
void recorder_leave_host(struct world *world);
/* The traffic calls a function of the host. `context` must be valid in other runs too. */
void recorder_call_host(struct world *world, world_call function, const void *context, uint64_t argument);
/* Are the expected replays likely to save more time than the recording so far has cost? */
bool recorder_pays(const struct world *world);
/* The run goes on without a tape. */
void recorder_give_up(struct world *world);

/* In tape_player.c. Plays the entries up to the traffic's return. */
void player_play(struct world *world, void *result, size_t size);

/* In tape.c, for the engine. tape_call_at is world_call_at on the host's side. */
void tape_call_at(struct world *world, sim_time at_ns, struct call call);
void tape_finish(struct world *world);

#endif
