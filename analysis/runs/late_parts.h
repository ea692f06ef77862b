/* Tells whether a run has reached the times of its faults and attacks. A part is named as in the scenario: "faults.0". */
#ifndef ANALYSIS_LATE_PARTS_H
#define ANALYSIS_LATE_PARTS_H

#include "frame.h"

/* A setting of the part, such as "kind"; "": the row's point lacks it. */
const char *frame_part_setting(const struct frame *frame, size_t row, const char *part, const char *name);
/* The setting at which the part begins: "5 s". */
const char *frame_part_start(const struct frame *frame, size_t row, const char *part);
/* Has the run ended by this time, which is written as in a scenario? False for 0, and for what is no time. */
bool frame_ends_before(const struct frame *frame, size_t row, const char *time);
bool frame_never_began(const struct frame *frame, size_t row, const char *part);
/* Copies what these functions read of a row, for a frame of several files. */
void frame_copy_part_times(const struct frame *frame, size_t row, struct point_settings *to, size_t to_row);

#endif
