/* What the timers of a run did, added up by their kinds. The accounts are in the world's arena. A run has few
 * kinds of timers, so they are a list. */
#ifndef ENGINE_KEY_ACCOUNTS_H
#define ENGINE_KEY_ACCOUNTS_H

#include "sim/timer_kind.h"

#include <stddef.h>
#include <stdint.h>

enum wait_kind { WAIT_OF_ITEM, WAIT_OF_COMMIT, WAIT_KINDS };

struct wait_sums {
	uint64_t n;
	double lengths_ns;
	double overlaps_ns; /* the parts in which the timer ran */
};

struct key_account {
	struct key_account *next;
	const struct timer_kind *timer;
	sim_time expired_at, waited_ns;      /* of the latest expiry */
	uint64_t n_messages, n_transactions; /* that the handlers have sent and submitted */
	uint64_t n_counted;                  /* the messages without a final wait in vain; the host sets it */
	struct wait_sums waits[WAIT_KINDS];  /* those during which such a timer expired; the host adds them */
};

struct key_accounts {
	struct key_account *first;
	struct key_account *open;           /* its handler is running; NULL: none */
	sim_time open_waited_ns;            /* the time for which its timer has run */
	uint64_t n_messages_before;         /* the world's count before this handler */
	sim_time expired_at;                /* the latest expiry of all; 0: there was none */
	struct wait_sums waits[WAIT_KINDS]; /* all, including those of the warm-up */
	const size_t *n_transactions;       /* the host's count; NULL: it has none */
};

struct world;
/* Ends the handler of the open account. */
void key_accounts_close(struct world *world);

#endif
