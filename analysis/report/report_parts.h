/* The parts of a report: its page and its tables. */
#ifndef ANALYSIS_REPORT_PARTS_H
#define ANALYSIS_REPORT_PARTS_H

#include "analysis/report.h"
#include "runs/frame.h"

/* Text, prose and figures as HTML. */

/* Writes n bytes of text without markup. Characters that HTML does not allow become question marks. */
void html_text(FILE *out, const char *text, size_t n);
void html_string(FILE *out, const char *text);
/* Like html_text, but no line breaks before a percent sign. */
void html_words(FILE *out, const char *text, size_t n);
/* Prints a word of a shell command. */
void html_shell(FILE *out, const char *word);

enum html_prose {
	HTML_FLOWING, /* paragraphs end at an empty line */
	HTML_LINES,   /* each line is a paragraph */
};
/* Writes plain text. Lines that begin with at least two spaces keep their columns, and text between backticks is code. */
void html_prose(FILE *out, const char *text, enum html_prose prose);

/* Copies an SVG file of gnuplot into the page. Prefixes its names, so that they are unique. False: see `error`. */
bool html_svg(FILE *out, const char *path, const char *prefix, const char *class, struct results_error *error);

/* The tables of a report, with a row for each point. */

/* Writes the swept keys, the verdicts, and the KPIs that `synod run` shows with their 95 % intervals. O(kpis * rows). */
void report_table(FILE *out, const struct frame *frame, const struct kpi *const *kpis, size_t n_kpis);

#endif
