/* The notes of a run as one line of text, in which " | " separates them. The caller owns the line.
 *
 * A second line has a record for each note, in the same order. A record consists of words: the note's code, the KPIs that
 * it concerns, and `example=N` if the text is only an example after N bytes. */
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

struct note_record {
	char text[NOTE_BYTES];
	char words[2 * NOTE_BYTES];
};

/* Copies the next note with its record, and advances both lines. A note without a record, as of a module or an older file,
 * gets the code `remark` and concerns the names that its text has in backticks. False: there are no more. */
bool note_record_next(const char **list, const char **records, struct note_record *note);
/* Appends a record. */
void note_records_add(char *records, size_t size, const char *words);
bool note_concerns(const struct note_record *note, const char *kpi);
/* Are the texts equal, except for their examples? */
bool notes_are_alike(const struct note_record *a, const struct note_record *b);

/* Is `word` among the words, which blanks separate? `=` and a value may follow a word. */
bool words_have(const char *words, const char *word);

#endif
