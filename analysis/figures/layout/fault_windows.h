/* The times during which faults lasted, from the table of faults, to be drawn behind curves over time. */
#ifndef ANALYSIS_FAULT_WINDOWS_H
#define ANALYSIS_FAULT_WINDOWS_H

#include "base/fault_event.h"
#include "factor_layout.h"

/* A window of a fault in one run, or in most runs of a panel (fault_windows_common). */
struct fault_window {
	char what[40];          /* "crash", "partition" */
	double from_s, until_s; /* until_s: INFINITY: it never ended; equal times: a single moment (a step) */
	char who[128];          /* the names of the sources that it hits; "": unknown, or not the same in all runs */
	size_t row;             /* of the frame */
	int64_t node;
};

struct fault_windows {
	struct fault_window *windows;
	size_t n;
};

/* Takes one event of row `row`: a window begins, or the latest of its kind and node ends. `windows` must have
 * room for another one. Node -1: no single one. */
void fault_windows_add(
	struct fault_windows *windows, size_t row, double time_s, int64_t node, const char *name, enum fault_phase phase);

/* Reads the table; nothing where the file has none. False: error says why. O(rows of the table). */
[[nodiscard]] bool fault_windows_read(
	struct fault_windows *windows, const struct frame *frame, struct results_error *error);
void fault_windows_finish(struct fault_windows *windows);

/* The windows that at least half of the runs in this panel have at the same times, in order. The caller frees them. */
struct fault_windows fault_windows_common(
	const struct fault_windows *windows, const struct layout *layout, size_t panel);

/* Writes the rectangles of the windows between two times, in the background. */
void fault_windows_draw(const struct fault_windows *shared, FILE *script, double begin_s, double end_s);
/* Appends " Grey marks the crash from 5 to 15 s." to a caption if there are windows. */
void fault_windows_describe(const struct fault_windows *shared, char *out, size_t size);
/* The same for the windows of all panels; only " Grey marks the faults." if they differ. */
void fault_windows_caption(const struct fault_windows *windows, const struct layout *layout, char *out, size_t size);
/* Names the shaded windows of all panels for a legend: "crash", or "faults" if they differ. NULL: there are none. */
const char *fault_windows_name(const struct fault_windows *windows, const struct layout *layout, char out[LABEL_MAX]);

#endif
