/* Small cases, which a search tries in full as Twins does (Bano et al., 2020).
 *
 * A case has the fewest validators. In each of its first views, the validators form one or two groups, or all messages are
 * lost, so that the next leader takes over. If the protocol tolerates a liar, further cases run one validator twice, with one
 * twin in each group. The number of views is the largest that gives at most 1,000 cases without twins. */
#ifndef LAB_EXPLORE_SMALL_CASES_H
#define LAB_EXPLORE_SMALL_CASES_H

#include "frame.h"

/* The number of views, 0 if there are no small cases; and the number of cases. */
uint32_t small_case_views(const struct frame *frame);
uint64_t small_case_count(const struct frame *frame);
/* The schedule of a case, which is the same with every seed. */
void small_case_schedule(const struct frame *frame, uint64_t number, struct schedule *schedule);

#endif
