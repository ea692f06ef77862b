/* The limits that a search has found, for runs that need not be in a file. */
#ifndef ANALYSIS_LIMIT_TABLE_H
#define ANALYSIS_LIMIT_TABLE_H

#include "base/json.h"

struct frame;
struct note_list;

/* Prints the table of `synod stats` to `out` or, unless `json` is NULL, adds the member "limits" there. */
void limit_table_print(const struct frame *frame, struct json *json, FILE *out);
/* Prints the same for LaTeX. The caption begins with `title`. */
void limit_table_print_paper(const struct frame *frame, const char *title, FILE *out);
/* Adds the notes below this table; there are none without a search. */
void limit_notes(const struct frame *frame, struct note_list *notes);

#endif
