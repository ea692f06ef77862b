/* See swept_sizes.h. A result file stores the type of a swept key as the unit of its column, so old files work too. */
#include "analysis/swept_sizes.h"

#include "frame.h"
#include "results/where.h"
#include "study_keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SEPARATORS "{}[],:"

/* Moves `*text` past the next size in the text of a map, and returns that size. Returns -1 if none is left. A scenario must
 * write every size but 0 with its unit, so the unit identifies the type. */
static double next_size(const char **text)
{
	while (**text != '\0') {
		*text += strspn(*text, SEPARATORS " ");
		const size_t length = strcspn(*text, SEPARATORS);
		char value[64];
		snprintf(value, sizeof(value), "%.*s", (int)length, *text);
		*text += length;
		char *unit;
		const double number = strtod(value, &unit);
		const double bytes = number * unit_ratio(unit + strspn(unit, " "), "bytes");
		if (bytes > 0) {
			return bytes;
		}
	}
	return -1;
}

static bool have_equal_sizes(const char *a, const char *b)
{
	double size = 0;
	while (size >= 0) {
		size = next_size(&a);
		if (size != next_size(&b)) {
			return false;
		}
	}
	return true;
}

static bool varies_size(const struct factor *factor)
{
	if (factor->unit != NULL && strcmp(factor->unit, "bytes") == 0) {
		return factor->n_levels > 1;
	}
	for (size_t level = 1; level < factor->n_levels; level++) {
		if (!have_equal_sizes(factor->levels[0], factor->levels[level])) {
			return true;
		}
	}
	return false;
}

static const char *traffic_kpi(const struct frame *frame)
{
	/* The first two also count traffic that `bytes_per_item` omits: the blob store, and the reports to the voters. */
	static const char *const kpis[] = {"training_bytes", "all_bytes_per_item", "bytes_per_item"};
	for (size_t i = 0; i < sizeof(kpis) / sizeof(*kpis); i++) {
		if (frame_highest(frame, kpis[i]) > 0) {
			return kpis[i];
		}
	}
	return NULL;
}

const char *traffic_kpi_of_swept_sizes(const struct frame *frame)
{
	for (size_t i = 0; i < frame->n_factors; i++) {
		if (varies_size(&frame->factors[i])) {
			return traffic_kpi(frame);
		}
	}
	return NULL;
}

bool frame_compresses_uploads(const struct frame *frame)
{
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (frame_setting(frame, row, "summary.compresses")[0] != '\0') {
			return true;
		}
	}
	return false;
}
