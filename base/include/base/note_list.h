/* The notes of a run as one line of text, in which " | " separates them. The caller owns the line. */
#ifndef BASE_NOTE_LIST_H
#define BASE_NOTE_LIST_H

#include <stdbool.h>
#include <stddef.h>

#define NOTE_BYTES 512       /* of one note; a longer one is cut */
#define REMARK_BYTES 1024    /* of the notes of an application */
#define NOTE_LIST_BYTES 4096 /* of all notes of a run */

/* Adds the notes in `more` that the list lacks. If they do not fit, a last note says so. */
void note_list_add(char *list, size_t size, const char *more);
/* Copies the next note, and advances `*list`. False: there are no more. */
bool note_list_next(const char **list, char note[NOTE_BYTES]);
bool note_list_has(const char *list, const char *note);

#endif
