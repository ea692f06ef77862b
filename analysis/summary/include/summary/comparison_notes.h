/* Notes on settings that decide a comparison between protocols. */
#ifndef CLI_COMPARISON_NOTES_H
#define CLI_COMPARISON_NOTES_H

struct compare_request;
struct note_list;
struct point_settings;
struct results_file;
struct summary;

/* Adds the notes that concern the table of `synod run`. */
void comparison_notes(const struct summary *summary, struct note_list *notes);
/* Adds those that concern the KPI in the selected runs of the request's first result file. */
void comparison_notes_of_result(const struct compare_request *request, struct results_file *results,
	const struct point_settings *settings, struct note_list *notes);

#endif
