/* Notes on settings that decide a comparison between protocols. */
#ifndef CLI_COMPARISON_NOTES_H
#define CLI_COMPARISON_NOTES_H

#include <stdio.h>

struct compare_request;
struct point_settings;
struct results_file;
struct summary;

/* Prints the notes that concern the table of `synod run`. */
void comparison_notes(const struct summary *summary, FILE *out);
/* Prints those that concern the KPI in the selected runs of the request's first result file. */
void comparison_notes_of_result(const struct compare_request *request, struct results_file *results,
	const struct point_settings *settings, FILE *out);

#endif
