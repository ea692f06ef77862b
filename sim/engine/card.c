/* Network cards. They pass a message on in packets, so the receiver's card works while the sender's card still transmits.
 *
 * A copy has one event, at the arrival of its last packet. The receiver's card then books the copy's transmission time:
 * first in the gaps in which it was idle since the first packet arrived, and the rest after its current work. Hence:
 *
 * 1. A lone copy takes the transmission time of the slower card, once.
 * 2. A card never receives faster than its bandwidth, and is never idle while packets wait.
 * 3. Copies leave the card in the order of their last packets. A small copy overtakes a large one that is still arriving.
 *
 * A card keeps its gaps in a stack, the latest on top. The memory comes from the world's arena. */
#include "world_inner.h"

#include <string.h>

/* Makes room for a gap that ends at now_ns. No copy can use gaps that are older than the longest transmission. */
static __attribute__((noinline)) void drop_old_gaps(struct world *world, struct card *card, sim_time now_ns)
{
	uint32_t n_old = 0;
	while (n_old < card->n_gaps && card->gaps[n_old].until_ns <= now_ns - world->traffic->longest_wire_ns) {
		n_old++;
	}
	const struct card_gap *old = card->gaps;
	card->n_gaps -= n_old;
	if (2 * card->n_gaps >= card->capacity) {
		card->capacity = card->capacity == 0 ? 4 : 2 * card->capacity;
		card->gaps = arena_array(&world->arena, struct card_gap, card->capacity);
	}
	if (card->n_gaps > 0) {
		memmove(card->gaps, old + n_old, card->n_gaps * sizeof(*old));
	}
}

/* Uses the gaps after first_ns for a copy, the latest first. Returns the time that the copy still needs. */
static inline sim_time fill_gaps(struct card *card, sim_time first_ns, sim_time needs_ns)
{
	while (needs_ns > 0 && card->n_gaps > 0 && card->gaps[card->n_gaps - 1].until_ns > first_ns) {
		struct card_gap *gap = &card->gaps[card->n_gaps - 1];
		sim_time usable_ns = gap->until_ns - (gap->from_ns > first_ns ? gap->from_ns : first_ns);
		sim_time used_ns = usable_ns < needs_ns ? usable_ns : needs_ns;
		needs_ns -= used_ns;
		gap->until_ns -= used_ns;
		card->n_gaps -= gap->until_ns == gap->from_ns;
	}
	return needs_ns;
}

static inline __attribute__((always_inline)) sim_time book(
	struct world *world, struct card *card, sim_time *until_ns, sim_time first_ns, sim_time last_ns, sim_time takes_ns)
{
	assert(first_ns <= last_ns);
	card->received_ns = sim_time_add(card->received_ns, takes_ns);
	if (*until_ns < last_ns) {
		if (card->n_gaps == card->capacity) {
			drop_old_gaps(world, card, last_ns);
		}
		card->gaps[card->n_gaps++] = (struct card_gap){*until_ns, last_ns};
		*until_ns = last_ns;
	}
	sim_time rest_ns = fill_gaps(card, first_ns, takes_ns);
	*until_ns = sim_time_add(*until_ns, rest_ns);
	return *until_ns;
}

sim_time card_receive(struct world *world, struct node *node, sim_time first_ns, sim_time last_ns, sim_time takes_ns)
{
	return book(world, &world->cards[node->id], &node->traffic->ingress_until, first_ns, last_ns, takes_ns);
}

sim_time card_book(struct world *world, struct card *card, sim_time *until_ns, sim_time first_ns, sim_time takes_ns)
{
	return book(world, card, until_ns, first_ns, world->now, takes_ns);
}
