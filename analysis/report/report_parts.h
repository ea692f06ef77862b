/* The parts of a report: its table, its ranking of points, and the steps that reproduce a result. */
#ifndef ANALYSIS_REPORT_PARTS_H
#define ANALYSIS_REPORT_PARTS_H

#include "analysis/kpi_ranking.h"
#include "analysis/pivot.h"
#include "analysis/report.h"
#include "runs/study_keys.h"

/* Text, prose and figures as HTML. */

/* Writes n bytes of text without markup. Characters that HTML does not allow become question marks. */
void html_text(FILE *out, const char *text, size_t n);
void html_string(FILE *out, const char *text);
/* Writes the text as an element. `tag` may have attributes. */
void html_element(FILE *out, const char *tag, const char *text);
/* Prints a word of a shell command. */
void html_shell(FILE *out, const char *word);

enum html_prose {
	HTML_FLOWING, /* paragraphs end at an empty line */
	HTML_LINES,   /* each line is a paragraph */
};
/* Writes plain text. Lines that begin with at least two spaces keep their columns, and text between backticks is code. */
void html_prose(FILE *out, const char *text, enum html_prose prose);

struct svg_sizes {
	double width_px, least_font_px;
};
/* Measures an SVG file of gnuplot. The width is 0 if there is no such file. */
struct svg_sizes svg_sizes(const char *path);
/* Copies an SVG file of gnuplot into the page. Prefixes its names, so that they are unique, and omits its
 * tooltips. False: see `error`. */
bool html_svg(FILE *out, const char *path, const char *prefix, const char *class, struct results_error *error);

/* `points` has a cell for each point. The table fills it with one KPI after another. O(KPIs * rows). */

/* Writes the swept keys, the verdicts and the KPIs, with caveats and meanings. `file_i` is the index of the result file in the
 * request. */
void report_table(FILE *out, struct pivot *points, const struct kpi_ranking *kpis, size_t file_i);
/* Lists the points from the best to the worst, if the study asks for this (best_points.c). */
void report_best_points(FILE *out, struct pivot *points, const struct kpi_ranking *kpis);

/* Writes the scenario of a result file, and the commands that repeat its runs. */
void report_reproduction(
	FILE *out, const struct report_request *request, size_t file_i, const struct results_header *header);

#endif
