/* Finds the validators that can never catch up, so that they need not keep later rounds in memory (held_numbers.h).
 *
 * Without consensus, nobody repeats the commands that a validator has missed. A validator in round r holds no command beyond
 * round r + `lookahead`. Suppose that at most f validators can still attest the FRUITLESS_MAX rounds after that one, and that the
 * attestations of all others have arrived or are lost. No gradient then becomes available in these rounds, so the validator
 * waits for ever or its session fails. */
#ifndef FLTRAIN_STRANDED_VALIDATORS_H
#define FLTRAIN_STRANDED_VALIDATORS_H

#include "nodes.h"

/* The node's validator has executed this command. */
void stranded_see_command(
	struct fl_nodes *training, uint32_t node, const struct command *command, const struct effect *effect);
/* Has a validator reached a round of which it had discarded a command, because of `lookahead`? */
bool stranded_lacked_lookahead(const struct fl_nodes *training);
/* Updates each node's `lag`. Call it in an event of the workload, and not while a message is handled. O(validators), and as
 * much again for each validator that lags far and is not stranded. */
void stranded_find(struct outside *outside, struct fl_nodes *training);
/* Can a stranded validator be in one of the rounds from `first` to `last`? O(validators). */
bool stranded_may_reach(const struct fl_nodes *training, uint64_t first, uint64_t last);

#endif
