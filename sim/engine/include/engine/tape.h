/* A tape of a run's traffic, from which another run can be repeated without its messages.
 *
 * A run has two sides. The *traffic* is the protocol, the network, the timers and the attacks on messages. The *host* is the
 * rest: gateways, replicas, checkers, KPIs and the schedules of faults. The traffic never sees the values in a transaction, so
 * runs that differ only in their values have the same traffic, as long as their hosts treat it in the same way.
 *
 * A recording stores all that the traffic tells or asks the host, and all that it returns to it. A replay executes the whole
 * host, and takes the traffic's part from the tape. Two things keep a replay from going wrong unnoticed:
 *
 * 1. Each call and each answer of the host enters a checksum, which is compared before each entry of the tape. If it differs,
 *    the replay has *departed*, and must be discarded.
 * 2. A replayed world has no state of the traffic. Its pointers to that state are invalid, so the host crashes at once if it
 *    goes there without ON_TRAFFIC or FROM_TRAFFIC. */
#ifndef ENGINE_TAPE_H
#define ENGINE_TAPE_H

#include "engine/world.h"

/* A tape holds one recording at a time, and reuses its memory for the next one. A recording gives up beyond `bytes_max`. */
struct tape;
struct tape *tape_create(uint64_t bytes_max);
void tape_destroy(struct tape *tape);
uint64_t tape_bytes(const struct tape *tape);

/* Call one of these right after world_init. The tape must outlive the world. A recording gives up as soon as it seems that
 * `n_replays` replays would not save its own cost; 0: it never does. If the host's `receive` is `protocol_receive` itself, the
 * host does not look at requests, so their arrivals are not recorded. */
void tape_record(struct world *world, struct tape *tape, uint32_t n_replays,
	void (*protocol_receive)(struct node *, const struct message *));
void tape_replay(struct world *world, const struct tape *tape);

/* Calls `work`, and leaves it with a long jump if a replay departs. Does nothing if the replay has departed earlier. */
void tape_try(struct world *world, void (*work)(void *context), void *context);
/* Ends a recording or a replay as a failure, if the run has one. It never jumps. */
void tape_abandon(struct world *world);
/* Ends a recording or a replay, after the host's last question. Returns false if the recording has given up, or if the replay
 * has departed. */
bool tape_end(struct world *world);

/* Lets a replay repeat what the traffic does to a flag of the host. Either side may set the flag, and none may clear it. */
void tape_share_flag(struct world *world, bool *flag);

/* Adds something of the host to the checksum, because the traffic reads it without asking. */
void tape_add_input(struct world *world, uint64_t input);
static inline void tape_note(struct world *world, uint64_t input)
{
	if (world->side != TAPE_OFF) {
		tape_add_input(world, input);
	}
}

/* For the macros below. tape_call returns true if the caller must do the traffic's work and then call tape_return. Otherwise
 * that work has been replayed, and its result is in `result`. */
bool tape_call(const struct world *world, uint64_t input, void *result, size_t size);
void tape_return(const struct world *world, const void *result, size_t size);

#define CROSS_TO_TRAFFIC(world, input, result, size, ...) \
	do { \
		const bool crosses = __builtin_expect((world)->side == TAPE_HOST, 0); \
		if (!crosses || tape_call(world, (uint64_t)(input) ^ (uint64_t)__LINE__ << 52, result, size)) { \
			__VA_ARGS__; \
			if (crosses) { \
				tape_return(world, result, size); \
			} \
		} \
	} while (0)

/* Executes a statement that belongs to the traffic, unless the run is a replay. `input` must change with every variable of the
 * host that the statement reads. Without a tape, and within the traffic, the macro costs one predicted branch. */
#define ON_TRAFFIC(world, input, ...) CROSS_TO_TRAFFIC(world, input, NULL, 0, __VA_ARGS__)
/* The same for an expression, whose value is assigned to `variable`. It must not contain a pointer. */
#define FROM_TRAFFIC(world, input, variable, ...) \
	CROSS_TO_TRAFFIC(world, input, &(variable), sizeof(variable), (variable) = (__VA_ARGS__))

/* Combines two inputs. */
static inline uint64_t tape_mix(uint64_t a, uint64_t b)
{
	const uint64_t mixed = (a ^ b) * UINT64_C(0x9e3779b97f4a7c15);
	return (mixed ^ mixed >> 29) + a;
}

#endif
