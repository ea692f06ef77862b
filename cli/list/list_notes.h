/* Notes as data: their declarations for `synod list notes`, and those of a result for `synod show --notes --json`. */
#ifndef CLI_LIST_NOTES_H
#define CLI_LIST_NOTES_H

#include "base/json.h"
#include "base/note_list.h"

void list_notes(void);
/* Prints the declaration with this code. False: there is none. */
bool list_note(const char *code);
/* Adds the members `priority` and `kpis` of a code with these words after it. */
void note_json_members(struct json *json, const char *code, const char *words);
/* Prints an array with an object for each note. */
void notes_print_json(const struct note_list *notes);

#endif
