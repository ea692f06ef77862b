/* The causes of a stall: the sorts of faults and lies in its schedule, a bit each.
 *
 * Most schedules of a protocol with one weakness stall for that reason. A shrunk stall therefore stands only for the schedules
 * that have all its causes. A stall without one of them has another reason, and becomes a finding of its own. */
#ifndef LAB_EXPLORE_STALL_CAUSES_H
#define LAB_EXPLORE_STALL_CAUSES_H

#include "schedule.h"

unsigned stall_causes(const struct schedule *schedule);
/* Writes "a liar and a restart", or "" for no causes. */
void stall_causes_describe(unsigned causes, char *out, size_t size);

#endif
