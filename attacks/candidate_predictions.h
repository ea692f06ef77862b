/* Candidate predictions for the attack `adaptive`, beside its own shifts: those of other attacks, and honest ones. */
#ifndef ATTACKS_CANDIDATES_H
#define ATTACKS_CANDIDATES_H

#include "attacks/attack.h"

/* With more honest rows than this, evenly spread ones stand for all. */
#define CANDIDATE_ROWS_MAX 100

/* Calls `take` for each candidate attack (attack.h), with its defaults and every combination of its choices. The
 * colluders' predictions are then in rows[0 .. n_faulty * dims). Draws nothing from the view's stream. */
void candidates_of_attacks(const struct craft_view *view, double *rows, void (*try_rows)(void *context), void *context);

/* The same for the honest rows, the order statistics of each coordinate, and the midpoints between neighbours. All
 * colluders send the same, so only the first row is written. */
void candidates_of_rows(const struct craft_view *view, double *rows, void (*try_rows)(void *context), void *context);

/* The honest numbers (dims is 1) in ascending order, and the midpoints between neighbours. Returns their number, at
 * most 2 * CANDIDATE_ROWS_MAX. */
uint32_t candidates_of_numbers(const struct craft_view *view, double out[2 * CANDIDATE_ROWS_MAX]);

#endif
