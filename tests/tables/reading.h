/* Reads a small table in one of the ways that stored_tables.txt explains, and writes down all that came out. */
#ifndef TESTS_TABLES_READING_H
#define TESTS_TABLES_READING_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define TABLE_BYTES 65536

struct sample {
	const char *way, *arguments, *columns, *form; /* "": none */
	char text[TABLE_BYTES];                       /* a form feed begins the file of truths */
};

/* Cuts a line of stored_tables.txt into its fields, and returns the table. */
const char *sample_read_request(char *line, struct sample *sample);

/* The last part has the messages. Only the lines and counts in them enter the one before it. */
enum reading_part { PART_COLUMNS, PART_CELLS, PART_COUNTS, PART_MESSAGES, READING_PARTS };

struct reading {
	bool is_refused;
	size_t n_notes;
	char *parts[READING_PARTS];
};

/* Writes the files into the current folder. */
void reading_init(struct reading *reading, const struct sample *sample);
void reading_finish(struct reading *reading);

/* variations.c. Changes the text in a few places, and sometimes the way. Variation 0 changes nothing. */
void sample_vary(struct sample *sample, uint64_t variation);

#endif
