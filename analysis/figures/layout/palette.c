/* See palette.h.
 *
 * Each protocol has a fixed colour, so that different figures match. A `case` with the name of a protocol gets the
 * same colour. There are more protocols than colours, so a protocol gets an unused colour if another protocol in the
 * figure has taken its own. The values of other keys get their colours in the order of the sweep, and keep them if
 * you select runs with `--where`. To choose the order yourself, use `--colours`. */
#include "palette.h"

#include "base/memory.h"
#include "factor_layout.h"
#include "figures/gnuplot/gnuplot_script.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define STYLES ((size_t)2 * PLOT_COLOURS)
#define SHARING_MAX 3

/* The protocols of each colour of style.gp. Those of one row are rarely compared. */
static const char *const protocols[PLOT_COLOURS][SHARING_MAX] = {
	{"pbft"},
	{"raft"},
	{"none"},
	{"hotstuff", "exchange"},
	{"tendermint", "approximate", "mahi-mahi"},
	{"jolteon", "eventual", "sailfish"},
	{"central", "chained-hotstuff"},
	{"qbft", "tusk", "gasper"},
	{"bullshark", "authority", "sampled"},
	[PALETTE_GREY + 1] = {"mysticeti", "monadbft", "streamlet"},
	{"nakamoto", "simplex"},
};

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

/* The first colour that is free, apart from grey. */
static size_t take_free(bool taken[STYLES], size_t *next)
{
	while (*next == PALETTE_GREY || (*next < STYLES && taken[*next])) {
		++*next;
	}
	if (*next < STYLES) {
		taken[*next] = true;
	}
	return (*next)++;
}

/* Gives a protocol its own colour if it is free, in the order of the table's columns, and otherwise the first free one.
 * `setting` has its name. False: no value is a listed protocol, and nothing has changed. */
static bool place_protocols(const struct frame *frame, struct factor *factor, const char *setting, bool taken[STYLES])
{
	size_t colours[STYLES], next = 0;
	assert(factor->n_places <= STYLES);
	for (size_t place = 0; place < factor->n_places; place++) {
		colours[place] = SIZE_MAX;
	}
	for (size_t i = 0; i < (size_t)SHARING_MAX * PLOT_COLOURS; i++) {
		const size_t colour = i % PLOT_COLOURS;
		const char *owner = protocols[colour][i / PLOT_COLOURS];
		for (size_t place = 0; place < factor->n_places && owner != NULL && !taken[colour]; place++) {
			if (strcasecmp(settings_get(frame->settings, factor->place_points[place], setting), owner) == 0) {
				colours[place] = colour;
				taken[colour] = true;
			}
		}
	}
	if (memchr(taken, true, STYLES) == NULL) {
		return false;
	}
	for (size_t place = 0; place < factor->n_places; place++) {
		colours[place] = colours[place] != SIZE_MAX ? colours[place] : take_free(taken, &next);
	}
	for (size_t level = 0; level < factor->n_levels; level++) {
		factor->places[level] = colours[factor->places[level]];
	}
	return true;
}

/* Gives the key's values the next free colours. */
static void place_next(struct factor *factor, bool taken[STYLES], size_t *next)
{
	size_t *colours = memory_zeroed(factor->n_places, sizeof(*colours));
	for (size_t place = 0; place < factor->n_places; place++) {
		colours[place] = take_free(taken, next);
	}
	for (size_t level = 0; level < factor->n_levels; level++) {
		factor->places[level] = colours[factor->places[level]];
	}
	free(colours);
}

void palette_place(struct frame *frame, const char *first)
{
	struct study_panel *panels = memory_zeroed(STUDY_PANELS_MAX, sizeof(*panels));
	const size_t n = first == NULL ? frame_panels(frame, panels) : 0;
	bool placed[FACTORS_MAX] = {false}, taken[STYLES] = {false};
	frame_place_levels(frame, first);
	static const char *const naming[][2] = {{"protocol", "protocol.kind"}, {"case", "label.case"}};
	for (size_t k = 0; k < 2 && first == NULL; k++) {
		const int f = frame_factor(frame, naming[k][0]);
		bool own[STYLES] = {false};
		if (f < 0 || frame->factors[f].n_places >= STYLES) {
			continue;
		}
		placed[f] = place_protocols(frame, &frame->factors[f], naming[k][1], own);
		for (size_t i = 0; i < n * STYLES; i++) { /* other panels must avoid these colours */
			taken[i % STYLES] |= own[i % STYLES] && palette_key(frame, &panels[i / STYLES]) == f;
		}
	}
	for (size_t next = 0;;) {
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
		place_next(&frame->factors[f], taken, &next);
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
