#include "palette.h"

#include <stdio.h>
#include <string.h>

void palette_colours(struct palette *palette, const char *key, const char *const *values, size_t n, size_t *colours)
{
	if (palette == NULL || n > PALETTE_MAX) {
		return;
	}
	struct palette grown = *palette;
	size_t found[PALETTE_MAX];
	for (size_t i = 0; i < n; i++) {
		if (values[i] == NULL) {
			found[i] = PALETTE_GREY;
			continue;
		}
		char meaning[2 * LABEL_MAX];
		snprintf(meaning, sizeof(meaning), "%.90s %.90s", key, values[i]);
		size_t at = 0;
		while (at < grown.n && strcmp(grown.meanings[at], meaning) != 0) {
			at++;
		}
		if (at == PALETTE_MAX) {
			return;
		}
		memcpy(grown.meanings[at], meaning, sizeof(meaning));
		grown.n += at == grown.n;
		found[i] = at + (at >= PALETTE_GREY);
	}
	memcpy(colours, found, n * sizeof(*colours));
	*palette = grown;
}

void palette_levels(struct palette *palette, const struct factor *factor, size_t *colours)
{
	char names[PALETTE_MAX][LABEL_MAX];
	const char *values[PALETTE_MAX] = {NULL};
	for (size_t level = 0; level < factor->n_levels && level < PALETTE_MAX; level++) {
		factor_level_label(names[level], factor, level);
		values[level] = names[level];
	}
	palette_colours(palette, factor->bare, values, factor->n_levels, colours);
}
