#include "palette.h"

#include "base/memory.h"
#include "factor_layout.h"
#include "gnuplot_script.h"

#include <stdlib.h>

int palette_key(const struct frame *frame, const struct study_panel *panel)
{
	int key = -1;
	for (size_t i = 0; i < panel->by.n; i++) {
		const int f = frame_factor(frame, panel->by.texts[i]);
		if (f >= 0 && (key < 0 || (frame->factors[key].ascends && !frame->factors[f].ascends))) {
			key = f;
		}
	}
	return key;
}

void palette_place(struct frame *frame, const char *first)
{
	struct study_panel *panels = memory_zeroed(STUDY_PANELS_MAX, sizeof(*panels));
	const size_t n = first == NULL ? frame_panels(frame, panels) : 0;
	bool placed[FACTORS_MAX] = {false};
	frame_place_levels(frame, first);
	for (size_t n_taken = 0;;) {
		int f = -1; /* short lists get the first colours, which differ most */
		for (size_t i = 0; i < n; i++) {
			const int key = palette_key(frame, &panels[i]);
			if (key >= 0 && !placed[key] && (f < 0 || frame->factors[key].n_places < frame->factors[f].n_places)) {
				f = key;
			}
		}
		if (f < 0) {
			break;
		}
		struct factor *factor = &frame->factors[f];
		for (size_t level = 0; level < factor->n_levels; level++) {
			factor->places[level] += n_taken;
			if (factor->places[level] >= PALETTE_GREY) {
				factor->places[level]++;
			}
		}
		n_taken += factor->n_places;
		placed[f] = true;
	}
	free(panels);
}

size_t plot_style(size_t i)
{
	return i % PLOT_COLOURS + 1 + 100 * (i / PLOT_COLOURS % (2 + PLOT_DASHES));
}

bool plot_hatching(size_t i, bool pale, char fill[120])
{
	static const int patterns[] = {0, 4, 5, 1, 6, 7, 2}; /* of gnuplot; 0: no lines */
	char colour[32];
	snprintf(colour, sizeof(colour), pale ? "colour(%zu)" : "'#ffffff'", plot_style(i));
	int pattern = patterns[(i < 2 * PLOT_COLOURS ? i : i / PLOT_COLOURS - 2) % 7];
	snprintf(fill, 120, "fc rgb %s fs transparent pattern %d noborder", colour, pattern);
	return pattern > 0;
}
