/* Replaces the fault `chaos` in a schedule by rules that do the same, so that a finding names its messages. */
#ifndef LAB_EXPLORE_UNFOLD_H
#define LAB_EXPLORE_UNFOLD_H

#include "frame.h"

/* Runs the schedule, and writes a rule for each step that chaos has disturbed until an invariant broke. A rule names the
 * instance if `by_instance` is set, and has a window only if other copies of the same messages had another fate. The caller
 * must check that the result breaks the same invariant. False: there is no chaos, or it needs too many rules. */
bool unfold_chaos(
	const struct frame *frame, const struct schedule *schedule, bool by_instance, struct schedule *unfolded);

#endif
