/* Memory of one size that commands and replicas refer to, such as gradients, and that is used again when no validator can
 * need it any more.
 *
 * The outside half gives a block back while some validators may still read it. The block waits until the laboratory has
 * discarded all commands up to that moment, which all validators have then executed and will not undo. In runs that keep their
 * commands (lab/replicas/retention.h), it waits until the end. Blocks wait in a queue, linked through a header before each. */
#ifndef WORKLOADS_RECYCLING_H
#define WORKLOADS_RECYCLING_H

#include "workloads/app.h"

struct recycled_block;

struct recycling {
	struct arena *arena;
	size_t size;                            /* of a block, in bytes */
	struct recycled_block *oldest, *newest; /* the queue */
	struct recycled_block *recent; /* the first of those given at `recent_at`, whose commands have no numbers yet */
	sim_time recent_at;
	transaction_id first_command; /* as of the last recycling_give */
	bool is_overwritten;          /* set by a user that writes all of each block, which then needs no zeros */
};

struct recycling *recycling_create(struct arena *arena, size_t size);
/* Memory aligned to 16, and zeroed unless is_overwritten. O(size). */
void *recycling_take(struct recycling *recycling);
/* The block is not needed once all commands have been executed that are submitted until the end of this instant. Accepts
 * NULL, and a block that is waiting already. O(1), amortised. */
void recycling_give(struct recycling *recycling, const struct outside *outside, const void *memory);
/* The same for a block that nobody needs any more, and which the next recycling_take returns. */
void recycling_give_at_once(struct recycling *recycling, const void *memory);

#endif
