/* The views or terms that had a leader or a candidate, by instance where views begin at 0 in each instance (else
 * instance 0).
 *
 * The latest are kept, ascending. Older ones are only counted, so that two leaders of one term are noticed only among
 * the latest. Terms may have any numbers, since a liar can skip some. */
#ifndef LAB_WATCH_TERMS_H
#define LAB_WATCH_TERMS_H

#include "sim/node.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define TERMS_KEPT 16384 /* more than the default of `stop.views` */

struct term {
	uint64_t instance, view;
	uint32_t leader; /* NODE_NONE */
	bool candidate;
	bool called; /* it counts for `stop.views` */
};

struct terms {
	struct term *latest;
	size_t n, capacity;
	uint64_t n_discarded; /* older than those */
	uint64_t n_called;
	uint64_t n_led, n_changes; /* changes: terms that replaced a failed leader */
	sim_time led_since;        /* when the latest leader began */
	uint32_t earlier_leader;   /* the last leader before the present one under which a client got an answer */
	uint64_t n_elections;
	uint64_t n_split; /* of those that are not kept */
	/* The first leader that was elected during the lease of another server (leases.c). elected_at 0: none. */
	sim_time elected_at;
	uint32_t lease_holder, elected;
};

/* The term, a new one if it is not there; NULL: older than all that are kept. O(1) for the latest; else the
 * logarithm of TERMS_KEPT, and a move of what is later than a new one. */
struct term *terms_at(struct terms *terms, uint64_t instance, uint64_t view);
void terms_count_call(struct terms *terms, struct term *term);
void terms_finish(struct terms *terms);

static inline bool term_is_split(const struct term *term)
{
	return term->candidate && term->leader == NODE_NONE;
}

/* Terms with candidates and no leader. The latest term does not count, since its election may be under way. */
static inline uint64_t terms_split(const struct terms *terms)
{
	uint64_t n = terms->n_split;
	for (size_t i = 0; i + 1 < terms->n; i++) {
		n += term_is_split(&terms->latest[i]);
	}
	return n;
}

#endif
