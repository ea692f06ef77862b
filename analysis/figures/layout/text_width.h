/* Widths of texts in figures, and line breaks. gnuplot cannot measure text, so the widths are those of DejaVu Sans, the widest
 * common sans font. */
#ifndef ANALYSIS_TEXT_WIDTH_H
#define ANALYSIS_TEXT_WIDTH_H

#include <stddef.h>

/* The width of the longest line of a UTF-8 text in a font of `size_pt`. */
double text_pt(const char *text, double size_pt);

/* Replaces spaces by line breaks, so that lines are at most `room_pt` wide if their words are. A number stays with its unit.
 * Returns the number of lines. */
size_t text_break(char *text, double size_pt, double room_pt);

/* The same for a name on an axis, which may also be broken after hyphens, commas, underscores and slashes. */
size_t text_break_name(char *out, size_t size, const char *name, double size_pt, double room_pt);

#endif
