/* Replays a tape: see engine/tape.h and tape_inner.h. */
#include "tape_inner.h"
#include "world_inner.h"

#include "base/memory.h"

#include <string.h>

/* For a part of the traffic that is NULL in some scenarios. The host may test whether the scenario has it, but crashes if it
 * follows the pointer, since Linux never maps the first page. */
static void *invalid_if_set(const void *part)
{
	const uintptr_t within_first_page = 64;
	return part == NULL ? NULL : (void *)within_first_page;
}

static void remove_traffic(struct world *world)
{
	traffic_finish(world);
	world->traffic = NULL;
	world->ports = NULL;
	world->timers_set_ns = NULL;
	world->cards = invalid_if_set(world->cards);
	world->executors = invalid_if_set(world->executors);
	world->connections = invalid_if_set(world->connections);
	world->routes = invalid_if_set(world->routes);
	world->gossip = invalid_if_set(world->gossip);
	for (uint32_t i = 0; i < world->n_nodes; i++) {
		world->nodes[i].traffic = NULL;
		world->nodes[i].state = NULL;
	}
}

void tape_replay(struct world *world, const struct tape *tape)
{
	assert(world->deck == NULL);
	assert(tape->words.n > 0);
	remove_traffic(world);
	struct tape_deck *deck = memory_zeroed(1, sizeof(*deck));
	deck->calls.free = FREE_NONE;
	deck->player.tape = tape;
	deck->player.word = tape->words.elements;
	deck->player.end = deck->player.word + tape->words.n;
	deck->player.record = tape->records.elements;
	deck->player.question = tape->questions.elements;
	world->deck = deck;
	world->side = TAPE_HOST;
}

/* Returns only during the set-up of a run, which cannot be left with a jump. tape_try then refuses the run. */
static void depart(struct tape_deck *deck, void *result, size_t size)
{
	deck->player.has_departed = true;
	if (deck->player.departure != NULL) {
		longjmp(*deck->player.departure, 1);
	}
	if (size > 0) {
		memset(result, 0, size);
	}
}

void tape_try(struct world *world, void (*work)(void *context), void *context)
{
	if (world->traffic != NULL) {
		work(context);
		return;
	}
	jmp_buf departure;
	world->deck->player.departure = &departure;
	if (!world->deck->player.has_departed && setjmp(departure) == 0) {
		work(context);
	}
	world->deck->player.departure = NULL;
}

/* An entry has a few records, but no typical number. Copying a fixed number of them avoids a mispredicted branch. */
static inline void add_records(struct digest *digest, const uint64_t (*records)[2], uint32_t n)
{
	if (n <= TAPE_SLACK && digest->n + TAPE_SLACK < DIGEST_BUFFER) {
		memcpy(digest->records[digest->n], records, TAPE_SLACK * sizeof(records[0]));
		digest->n += n;
		return;
	}
	for (uint32_t i = 0; i < n; i++) {
		digest_add(digest, records[i][0], records[i][1]);
	}
}

/* Does to the world what the traffic has done before this entry. */
static inline void catch_up(struct world *world, const struct tape_entry *entry)
{
	struct tape_deck *deck = world->deck;
	for (uint32_t i = 0; i < entry->n_questions; i++) {
		tape_ask_host(world, world->ops, *deck->player.question++);
	}
	add_records(&world->digest, deck->player.record, entry->n_records);
	deck->player.record += entry->n_records;
	world->now = entry->now;
	world->events = entry->events;
	world->executed_asked = entry->executed_asked;
}

void player_play(struct world *world, void *result, size_t size)
{
	struct tape_deck *deck = world->deck;
	while (!deck->player.has_departed && deck->player.word < deck->player.end) {
		tape_note_world(world);
		const struct tape_entry *entry = (const void *)deck->player.word;
		if (entry->checksum_left != (uint16_t)deck->checksum) {
			break;
		}
		deck->player.word += ENTRY_WORDS + entry->n_arguments;
		catch_up(world, entry);
		if (entry->checksum_answered != (uint16_t)deck->checksum) {
			break;
		}
		if (entry->kind != ENTRY_RETURN) {
			tape_tell_host(world, entry->kind, &world->nodes[entry->node], entry->arguments);
			continue;
		}
		if (entry->n_arguments != words_of(size)) {
			break;
		}
		if (size > 0) {
			memcpy(result, entry->arguments, size);
		}
		return;
	}
	depart(deck, result, size);
}
