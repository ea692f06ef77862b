#include "level_names.h"

#include "attacker_counts.h"
#include "base/memory.h"
#include "base/text.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define NARROW 16                   /* characters */
#define LABEL_ROOM (LABEL_MAX - 10) /* bytes that text_clean leaves whole */

void level_names_destroy(struct level_names *names)
{
	short_names_finish(&names->whole);
	for (size_t i = 0; i < NAME_WIDTHS; i++) {
		short_names_finish(&names->by_width[i].names);
	}
	free(names->numbered);
	free(names);
}

void frame_reserve_numbers(const struct frame *frame, bool is_narrow)
{
	size_t n_taken = 0;
	for (const struct factor *factor = frame->factors; factor < frame->factors + frame->n_factors; factor++) {
		bool has_long = false;
		for (size_t level = 0; level < factor->n_levels; level++) {
			has_long |= strlen(factor->shown[level]) > (is_narrow ? NARROW : TIC_SHOWN);
		}
		factor->names->is_narrow = is_narrow;
		factor->names->n_before = n_taken;
		n_taken += has_long ? factor->n_levels : 0;
	}
}

void frame_share_names(const struct frame *frame, const struct frame *wider)
{
	for (size_t f = 0; f < frame->n_factors; f++) {
		const int same = frame_factor(wider, frame->factors[f].key);
		frame->factors[f].names->wider = same < 0 ? NULL : &wider->factors[same];
	}
}

static const char *const *whole_names(const struct factor *factor)
{
	if (factor->names->whole.texts == NULL) {
		factor->names->whole = levels_in_words(factor_words_key(factor), factor->shown, factor->n_levels);
	}
	return (const char *const *)factor->names->whole.texts;
}

const char *factor_whole_name(const struct factor *factor, size_t level)
{
	return whole_names(factor)[level];
}

void factor_describe(const struct factor *factor, size_t level, char *out, size_t size)
{
	name_describe(whole_names(factor), factor->n_levels, level, out, size);
}

static const struct short_names *names_of_width(const struct factor *factor, size_t width)
{
	struct level_names *all = factor->names;
	if (all->is_narrow || (all->wider != NULL && all->wider->names->is_narrow)) {
		width = NARROW;
	}
	size_t i = 0;
	while (all->by_width[i].width != width && all->by_width[i].width != 0) {
		i++;
		assert(i < NAME_WIDTHS);
	}
	if (all->by_width[i].width == 0) {
		const struct name_room room = {
			width, width <= LEVEL_NAMED ? LABEL_ROOM : 4 * width, all->n_before, width == NARROW};
		all->by_width[i].width = width;
		all->by_width[i].names = levels_shorten(factor_words_key(factor), factor->shown, factor->n_levels, room);
	}
	return &all->by_width[i].names;
}

/* The factor that names a level, whose number in that factor replaces `level`. */
static const struct factor *naming_factor(const struct factor *factor, size_t *level, size_t width)
{
	const struct factor *wider = factor->names->wider;
	if (wider == NULL || names_of_width(factor, width)->forms[*level] == NAME_WHOLE) {
		return factor;
	}
	for (size_t i = 0; i < wider->n_levels; i++) {
		if (strcmp(wider->levels[i], factor->levels[*level]) == 0) {
			*level = i;
			return wider;
		}
	}
	return factor;
}

enum name_form factor_name_form(const struct factor *factor, size_t level, size_t width)
{
	factor = naming_factor(factor, &level, width);
	return names_of_width(factor, width)->forms[level];
}

const char *factor_short_name(const struct factor *factor, size_t level, size_t width)
{
	factor = naming_factor(factor, &level, width);
	const struct short_names *names = names_of_width(factor, width);
	if (names->forms[level] == NAME_NUMBERED) {
		if (factor->names->numbered == NULL) {
			factor->names->numbered = memory_zeroed(factor->n_levels, sizeof(*factor->names->numbered));
		}
		factor->names->numbered[level] = names;
	}
	return names->texts[level];
}

char *frame_explain_numbers(const struct frame *frame)
{
	char *text;
	size_t n_bytes;
	FILE *out = must(open_memstream(&text, &n_bytes));
	for (const struct factor *factor = frame->factors; factor < frame->factors + frame->n_factors; factor++) {
		const struct short_names **numbered = factor->names->numbered;
		for (size_t level = 0; numbered != NULL && level < factor->n_levels; level++) {
			char sentence[CAVEATS_BYTES] = "";
			if (numbered[level] != NULL) {
				name_explain(numbered[level], whole_names(factor), level, sentence, sizeof(sentence));
				fputs(sentence, out);
			}
		}
		free(numbered);
		factor->names->numbered = NULL;
	}
	fclose(out);
	return text;
}

void frame_forget_numbers(const struct frame *frame)
{
	free(frame_explain_numbers(frame));
}
