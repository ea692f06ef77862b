/* The names of a factor's levels in figures and tables. A level is known by its number, and its name is only for people.
 *
 * All levels of a key are shortened together, once for each width, and the factor owns these texts. It also remembers which
 * numbered names it has handed out, so that a caption or a note explains just these. */
#ifndef ANALYSIS_LEVEL_NAMES_H
#define ANALYSIS_LEVEL_NAMES_H

#include "frame.h"

#define NAME_WIDTHS 6 /* that callers ask for */

/* Zeroed memory is valid. */
struct level_names {
	struct short_names whole;
	struct {
		size_t width;
		struct short_names names;
	} by_width[NAME_WIDTHS];
	const struct short_names **numbered; /* by level: the names in which it was handed out with a number, or NULL */
	size_t n_before;                     /* as in struct name_room */
	const struct factor *wider; /* the same key with more levels, whose shortened names these take; NULL: none */
	bool is_narrow;             /* all but the shortest names get numbers */
};

void level_names_destroy(struct level_names *names);
/* Gives each key of a filled frame its own range of numbers. Narrow names let a figure be lower. */
void frame_reserve_numbers(const struct frame *frame, bool is_narrow);
/* Lets a frame with some runs of `wider` use its shortened names, so that one name means one value in all panels. */
void frame_share_names(const struct frame *frame, const struct frame *wider);

const char *factor_whole_name(const struct factor *factor, size_t level);
/* Up to the width LEVEL_NAMED, it fits into a label. */
const char *factor_short_name(const struct factor *factor, size_t level, size_t width);
enum name_form factor_name_form(const struct factor *factor, size_t level, size_t width);
/* Appends the level for a sentence, without a number that would need an explanation. */
void factor_describe(const struct factor *factor, size_t level, char *out, size_t size);

/* Returns " (2) is NAME." for each numbered name that was handed out, and forgets these. The caller frees the text. */
char *frame_explain_numbers(const struct frame *frame);
void frame_forget_numbers(const struct frame *frame);

#endif
