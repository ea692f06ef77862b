/* The only way by which text from files and users gets into a gnuplot script.
 *
 * gnuplot runs shell commands that stand between backquotes, and those in file names that begin with `<` or `|`. It
 * joins a line that ends with a backslash to the next one, also in a comment. Version 6.0.5 does so even if blanks
 * follow the backslash. */
#ifndef ANALYSIS_GNUPLOT_TEXT_H
#define ANALYSIS_GNUPLOT_TEXT_H

#include <stdio.h>

enum gnuplot_use {
	GNUPLOT_LABEL,   /* a string to draw, on one line; its quotes become typographic ones */
	GNUPLOT_FORMAT,  /* the same, where gnuplot expects the format of a number */
	GNUPLOT_FILE,    /* a string that names a file in the script's folder, byte for byte */
	GNUPLOT_COMMENT, /* the rest of a comment's line; gets a final # if only blanks and # follow its last backslash */
};

/* Writes any text in a form that gnuplot never executes. */
void gnuplot_text(FILE *out, const char *text, enum gnuplot_use use);

#endif
