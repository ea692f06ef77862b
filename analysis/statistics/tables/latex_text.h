/* Plain text and numbers as LaTeX reads them. */
#ifndef ANALYSIS_STATISTICS_LATEX_TEXT_H
#define ANALYSIS_STATISTICS_LATEX_TEXT_H

#include <stddef.h>
#include <stdio.h>

/* Prints n bytes. No character becomes a command, a ligature or an optional argument of the line's end. Greek letters and
 * the usual signs become formulas, since pdfLaTeX lacks them in text. */
void latex_print_text(const char *text, size_t n, FILE *out);
void latex_print_string(const char *text, FILE *out);
/* An upper estimate of the width of these bytes in Computer Modern of 9 pt, which is wider than Times. */
double latex_width_pt(const char *text, size_t n);
/* Prints a paragraph in small letters below a table, unless the text is empty. */
void latex_print_note(const char *text, FILE *out);

#endif
