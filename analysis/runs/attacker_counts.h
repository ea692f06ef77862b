/* What the attackers of a result's runs are, for labels and figures that count them. A file without stored settings has no
 * known attacks. */
#ifndef ANALYSIS_ATTACKER_COUNTS_H
#define ANALYSIS_ATTACKER_COUNTS_H

#include "frame.h"

/* Is the key the `count`, `fraction` or `nodes` of an attack? */
bool factor_counts_attackers(const struct factor *factor);

/* The share of validators or clients that attack in a row, if the key is an attack's `fraction`. NaN: it is another key, the
 * selected rows differ in their number of candidates, or none of them has an attacker. O(rows). */
double frame_actual_share(const struct frame *frame, const struct factor *factor, const bool *selected, size_t row);

/* Sets `whose` of each key of one attack that does not have all the attackers, and adds it to the key's labels. O(rows). */
void frame_name_attackers(struct frame *frame);
/* The key for level_words and levels_shorten, which must not call a level "no attack" beside another attack. */
const char *factor_words_key(const struct factor *factor);

/* Which attacks with attackers does a row have? */
struct attack_sorts {
	bool within_f; /* the protocol's f bounds the attackers that it tolerates */
	bool beyond_f; /* false predictions, which the protocol only orders */
};
struct attack_sorts frame_attack_sorts(const struct frame *frame, size_t row);

/* Marks each level at which the attackers of some selected row are at least half of its validators, or of its clients. */
void frame_find_majorities(const struct frame *frame, const struct factor *factor, const bool *selected, bool *prevail);

/* The number of attackers that the `fraction` of this attack gave; 0 if the attack has no fraction. */
double frame_rounded_attackers(const struct frame *frame, size_t row, size_t attack);

#endif
