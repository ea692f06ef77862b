#include "late_parts.h"

#include "base/note_list.h"
#include "results/where.h"
#include "study_keys.h"

#include <stdlib.h>
#include <string.h>

#define KEY_END "simulated_s"

const char *frame_part_setting(const struct frame *frame, size_t row, const char *part, const char *name)
{
	char key[SETTING_KEY_BYTES];
	snprintf(key, sizeof(key), "%.100s.%.100s", part, name);
	return frame_setting(frame, row, key);
}

const char *frame_part_start(const struct frame *frame, size_t row, const char *part)
{
	return frame_part_setting(frame, row, "traits.start", part);
}

static double end_s(const struct frame *frame, size_t row)
{
	const char *joined = frame_setting(frame, row, KEY_END);
	const int column = schema_find(frame->schema, KEY_END);
	if (joined[0] != '\0' || column < 0) {
		return joined[0] != '\0' ? strtod(joined, NULL) : (double)NAN;
	}
	return block_number(frame->runs, frame->schema, frame->row_at[row], (size_t)column);
}

bool frame_ends_before(const struct frame *frame, size_t row, const char *time)
{
	char *unit;
	const double number = strtod(time, &unit), time_s = number * unit_ratio(unit + strspn(unit, " "), "s");
	if (!(time_s > 0)) {
		return false;
	}
	const double after_s = time_s - end_s(frame, row);
	if (fabs(after_s) < 1e-9) { /* a fault that stalls a run for good ends it at once */
		return frame->outcomes[row].verdict == VERDICT_COMPLETED;
	}
	return after_s > 0;
}

bool frame_never_began(const struct frame *frame, size_t row, const char *part)
{
	return frame_ends_before(frame, row, frame_part_start(frame, row, part));
}

void frame_copy_part_times(const struct frame *frame, size_t row, struct point_settings *to, size_t to_row)
{
	static const char *const lists[] = {"attacks", "faults"};
	for (size_t list = 0; list < 2; list++) {
		for (size_t i = 0;; i++) {
			const struct note_phrase part = note_phrase("%s.%zu", lists[list], i);
			const char *kind = frame_part_setting(frame, row, part.text, "kind");
			if (kind[0] == '\0') {
				break;
			}
			settings_put(to, to_row, PHRASE("%s.kind", part.text), kind);
			settings_put(to, to_row, PHRASE("traits.start.%s", part.text), frame_part_start(frame, row, part.text));
			settings_put(to, to_row, KEY_END, PHRASE("%.17g", end_s(frame, row)));
		}
	}
}
