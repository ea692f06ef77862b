/* Notes about a run or a sweep.
 *
 * base/vocabulary/declared_notes.c declares each note once. NOTE fills in its text, and a struct note_list collects the notes of a run
 * or a sweep. A result file stores a list as two strings: the texts, and their records in the same order. A record consists
 * of words: the note's code, the KPIs that it concerns, and `variant=DIGEST` if the declaration has variants. */
#ifndef BASE_NOTE_LIST_H
#define BASE_NOTE_LIST_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#define NOTE_BYTES 1024      /* of one note; a longer one is cut */
#define NOTE_LIST_BYTES 4096 /* of all stored notes of a run */

enum note_priority {
	NOTE_LOW,    /* it explains a result */
	NOTE_NORMAL, /* a setting may distort a result */
	NOTE_HIGH,   /* a result is unchecked, or does not mean what its name says */
};

struct note_declaration {
	const char *code;
	enum note_priority priority;
	const char *kpis;    /* separated by blanks; NULL: each use names them with NOTE_ON */
	const char *text;    /* with placeholders such as {validators} */
	const char *variant; /* the placeholders that change the meaning, and not only a detail; NULL: none */
	bool is_on_sweep;    /* it is derived from all runs together, so no run stores it */
};

/* Ends with a NULL code. */
extern const struct note_declaration declared_notes[];
/* The declaration of a record's code; NULL: a module has chosen the code. */
const struct note_declaration *note_declared(const char *record);
enum note_priority note_priority_of(const char *record);
const char *note_priority_name(enum note_priority priority);

struct note_record {
	char text[NOTE_BYTES];
	char words[NOTE_BYTES];
};

/* NOTE("code", ...) takes a string for each placeholder, in the order of the text. tests/tree checks each use. */
#define NOTE(...) note_make(NULL, (const char *const[]){__VA_ARGS__, NULL})
#define NOTE_ON(kpis, ...) note_make(kpis, (const char *const[]){__VA_ARGS__, NULL})
struct note_record note_make(const char *kpis, const char *const *code_and_phrases);

/* Formats a string for a placeholder, which lasts until the end of the statement. */
#define PHRASE(...) (note_phrase(__VA_ARGS__).text)
struct note_phrase {
	char text[NOTE_BYTES];
};
struct note_phrase note_phrase(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* The list owns its strings. A zeroed list is empty. */
struct note_list {
	struct listed_note {
		char *record, *text;
	} * all;
	size_t n, capacity, n_foreign;
};

/* Adds a note, unless the list has its text. Without a record, it gets the code `remark` and concerns the names that its
 * text has in backticks. Only the first few notes of modules and programs are taken, and a further note says so. */
void note_list_add(struct note_list *list, const char *record, const char *text);
void note_list_put(struct note_list *list, struct note_record note);
void note_list_remove(struct note_list *list, size_t at);
/* Removes the last note of the lowest priority. */
void note_list_drop(struct note_list *list);
void note_list_finish(struct note_list *list);

/* Writes the columns `notes` and `note_records`, in which " | " separates the notes. Drops the notes that do not fit. */
void note_list_store(struct note_list *list, char texts[NOTE_LIST_BYTES], char records[NOTE_LIST_BYTES / 2]);
/* Copies the next note of these columns, and advances both. Older files have no records. False: there are no more. */
bool note_record_next(const char **texts, const char **records, struct note_record *note);

/* The texts or the records of a sweep's notes as a result file stores them: a line for each. The caller frees them. */
char *note_list_lines(const struct note_list *list, bool of_records);
/* Adds the notes of such lines. Older files have no records: NULL. */
void note_list_read_lines(struct note_list *list, const char *texts, const char *records);

/* Prints each note as a paragraph, and empties the list. For the Python package, marks enclose a record before each text. */
void note_list_print(struct note_list *list, FILE *out);

bool note_concerns(const struct note_record *note, const char *kpi);
/* Is `word` among the words, which blanks separate? `=` and a value may follow a word. */
bool words_have(const char *words, const char *word);

#endif
