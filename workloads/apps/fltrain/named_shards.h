/* Shards that follow a column of client names (`shards_by`). The reader has made this column the table's `row_names`. */
#ifndef FLTRAIN_NAMED_SHARDS_H
#define FLTRAIN_NAMED_SHARDS_H

#include "session_state.h"

/* Is there a name for each trainer, or no such column? False, with a key and a sentence. */
bool named_shards_check(const struct fltrain *settings, uint32_t n_validators, const char **param, char error[256]);
/* Returns the trainer of each row that may train, in the arena. If the test rows are drawn, they are the last of the shuffled
 * `rows`, and one row of each trainer moves to the front. O(n log n). */
const uint32_t *named_shards_owners(const struct data_settings *settings, uint32_t *rows, struct arena *arena);

#endif
