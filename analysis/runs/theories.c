#include "theories.h"

#include "base/memory.h"
#include "study_keys.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

void theories_init(
	struct theories *theories, const struct frame *frame, const struct expecting *expecting, const char *kpi)
{
	*theories = (struct theories){.kpi = kpi};
	if (expecting == NULL) {
		return;
	}
	theories->of_row = memory_zeroed(frame->n_rows, sizeof(*theories->of_row));
	for (size_t row = 0; row < frame->n_rows; row++) {
		int64_t point = (int64_t)frame_point_number(frame, row);
		theories->n_points = point >= theories->n_points ? point + 1 : theories->n_points;
	}
	theories->of_point = memory_zeroed((size_t)theories->n_points, sizeof(*theories->of_point));
	for (size_t row = 0; row < frame->n_rows; row++) {
		int64_t point = (int64_t)frame_point_number(frame, row);
		struct expected *expected = &theories->of_point[point];
		theories->of_row[row] = expected;
		if (expected->words != NULL) {
			continue;
		}
		*expected = expecting->of(expecting->context, point, kpi);
		bool known = !isnan(expected->value);
		theories->why = !known && theories->why == NULL ? expected->words : theories->why;
		theories->n_known += known;
		theories->n_unknown += !known;
	}
}

void theories_finish(struct theories *theories)
{
	free(theories->of_row);
	free(theories->of_point);
}

void theories_log(const struct theories *theories, FILE *log)
{
	if (theories->of_row == NULL || log == NULL) {
		return;
	}
	size_t n = theories->n_known + theories->n_unknown;
	fprintf(log, "theoretical value of %s: known at %zu of %zu point%s", theories->kpi, theories->n_known, n,
		n == 1 ? "" : "s");
	if (theories->n_unknown > 0) {
		fprintf(log, "%s: %s", theories->n_known > 0 ? "; at the others" : "", theories->why);
	}
	fputc('\n', log);
}

void theories_describe(const struct theories *theories, char *out, size_t size)
{
	if (theories->n_known > 0) {
		bool liars = strcmp(theories->kpi, "breakdown") == 0;
		text_append(out, size, " Wide pale lines show %s%s.",
			liars ? "the number of attackers that the aggregator tolerates" : "the theory",
			theories->n_unknown > 0 ? ", if it is known" : "");
	}
}
