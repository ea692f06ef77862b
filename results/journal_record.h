/* A run's record in a journal. The header contains the run, the number of rows and text bytes of each table,
 * and an XXH3 checksum of the whole record. The cells and the text of each table follow, with their layout in
 * memory. */
#ifndef RESULTS_JOURNAL_RECORD_H
#define RESULTS_JOURNAL_RECORD_H

#include "results/results.h"

#include <sys/uio.h>

/* The positions of each table's cells and text in a record. */
struct record_layout {
	uint64_t cells[TABLES_MAX], text[TABLES_MAX]; /* offsets from the record's start */
	uint64_t bytes;                               /* of the whole record */
};

/* A complete record, in memory that is reused for the next one. */
struct record_buffer {
	unsigned char *bytes;
	size_t capacity;
	struct record_layout layout;
	uint64_t run;
};

enum read_result { READ_WHOLE, READ_SHORT, READ_FAILED };

/* Reads the given number of bytes. READ_SHORT: the file ends before; READ_FAILED: see errno. */
enum read_result read_at(int fd, void *into, size_t bytes, uint64_t offset);
/* Writes all parts and modifies `parts`. False: see errno. */
bool write_at(int fd, struct iovec *parts, int n_parts, uint64_t offset);

/* Precedes the text of results_header.inputs, the description, the notes, and their records. */
struct part_head {
	uint64_t bytes;
	uint64_t check; /* hash of the text */
};

/* Reads the part at *offset, and moves the offset behind it. Returns NULL if it is damaged. The caller frees it. */
char *read_part(int fd, uint64_t *offset, uint64_t file_bytes);
/* Writes a part at *offset, and moves the offset behind it. False: see errno. */
bool write_part(int fd, const char *bytes, size_t n_bytes, uint64_t *offset);

/* Reads and checks the record at `offset` in a file of `file_bytes`. READ_SHORT: there is no complete record. */
enum read_result record_read(int fd, const struct table_schema schemas[TABLES_MAX], uint64_t n_runs, uint64_t offset,
	uint64_t file_bytes, struct record_buffer *buffer);
/* The rows of one table in the buffer's record. They belong to the buffer: do not append to them or finish
 * the block. */
struct block record_block(
	const struct table_schema schemas[TABLES_MAX], const struct record_buffer *buffer, enum table_id table);
/* Writes a record at `offset`. Returns its size in bytes, or 0 with errno set. */
uint64_t record_write(int fd, const struct table_schema schemas[TABLES_MAX], uint64_t run,
	const struct block *const blocks[TABLES_MAX], uint64_t offset);

#endif
