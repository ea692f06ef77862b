/* Characters that no installed font has. In PNG and PDF, gnuplot draws each as a box that covers much of the page. An SVG
 * file keeps its text, for which the viewer chooses a font. */
#ifndef ANALYSIS_MISSING_GLYPHS_H
#define ANALYSIS_MISSING_GLYPHS_H

#include <stdbool.h>
#include <stdio.h>

/* Copies commands of gnuplot in valid UTF-8, which have other characters than ASCII only within single quotes. Where the
 * format is not SVG, the copy draws a question mark for a missing character. Returns whether there is one. Asks `fc-list` if
 * the commands have a character that common fonts lack, and assumes that nothing is missing if this fails. */
bool write_without_missing_glyphs(const char *commands, FILE *out);
/* Notes a family that is not installed. `font` may be NULL. */
void say_missing_font(const char *font, FILE *log);

#endif
