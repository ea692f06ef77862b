#include "journal_record.h"

#include "base/memory.h"
#include "base/system.h"

#include <assert.h>
#include <errno.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <xxhash.h>

#define RECORD_MAGIC UINT64_C(0x31636572646f6e79) /* "ynodrec1" */

struct record_table {
	uint64_t n_rows, text_bytes;
};

struct record_head {
	uint64_t magic;
	uint64_t run;
	struct record_table tables[TABLES_MAX];
	uint64_t check; /* of the fields above and the rest of the record */
};

enum read_result read_at(int fd, void *into, size_t bytes, uint64_t offset)
{
	char *at = into;
	while (bytes > 0) {
		ssize_t n = pread(fd, at, bytes, (off_t)offset);
		if (n < 0 && errno == EINTR) {
			continue;
		}
		if (n < 0) {
			return READ_FAILED;
		}
		if (n == 0) {
			return READ_SHORT;
		}
		at += n;
		bytes -= (size_t)n;
		offset += (size_t)n;
	}
	return READ_WHOLE;
}

/* Computes the layout of a record. False if the sizes are implausible, so that the header must be invalid. */
static bool lay_out(
	const struct table_schema schemas[TABLES_MAX], const struct record_head *head, struct record_layout *layout)
{
	layout->bytes = sizeof(*head);
	for (int i = 0; i < TABLES_MAX; i++) {
		const struct record_table *table = &head->tables[i];
		uint64_t n_columns = schemas[i].n_columns, cells_bytes;
		if (ckd_mul(&cells_bytes, table->n_rows, n_columns * 8)) {
			return false;
		}
		if (n_columns == 0 && (table->n_rows || table->text_bytes)) {
			return false;
		}
		layout->cells[i] = layout->bytes;
		if (ckd_add(&layout->bytes, layout->bytes, cells_bytes)) {
			return false;
		}
		layout->text[i] = layout->bytes;
		if (ckd_add(&layout->bytes, layout->bytes, table->text_bytes)) {
			return false;
		}
		/* Aligns each table to 8 bytes, since its cells are read in place. */
		if (ckd_add(&layout->bytes, layout->bytes, -layout->bytes % 8)) {
			return false;
		}
	}
	return true;
}

struct block record_block(
	const struct table_schema schemas[TABLES_MAX], const struct record_buffer *buffer, enum table_id table)
{
	struct record_head head;
	memcpy(&head, buffer->bytes, sizeof(head));
	return (struct block){
		.n_rows = head.tables[table].n_rows,
		.n_cells = head.tables[table].n_rows * schemas[table].n_columns,
		.cells = (uint64_t *)(void *)(buffer->bytes + buffer->layout.cells[table]),
		.text_bytes = head.tables[table].text_bytes,
		.text = (char *)buffer->bytes + buffer->layout.text[table],
	};
}

static bool block_is_sound(const struct block *block, const struct table_schema *schema)
{
	if (block->text_bytes > 0 && block->text[block->text_bytes - 1] != '\0') {
		return false;
	}
	for (size_t j = 0; j < schema->n_columns; j++) {
		if (schema->columns[j].type != COLUMN_STRING) {
			continue;
		}
		for (size_t row = 0; row < block->n_rows; row++) {
			if (block->cells[row * schema->n_columns + j] >= block->text_bytes) {
				return false;
			}
		}
	}
	return true;
}

enum read_result record_read(int fd, const struct table_schema schemas[TABLES_MAX], uint64_t n_runs, uint64_t offset,
	uint64_t file_bytes, struct record_buffer *buffer)
{
	struct record_head head;
	enum read_result result = read_at(fd, &head, sizeof(head), offset);
	if (result != READ_WHOLE) {
		return result;
	}
	if (head.magic != RECORD_MAGIC || head.run >= n_runs || !lay_out(schemas, &head, &buffer->layout) ||
		buffer->layout.bytes > file_bytes - offset) {
		return READ_SHORT;
	}
	size_t bytes = buffer->layout.bytes, after = offsetof(struct record_head, check);
	buffer->bytes = memory_grow(buffer->bytes, 1, bytes, &buffer->capacity);
	result = read_at(fd, buffer->bytes, bytes, offset);
	if (result != READ_WHOLE) {
		return result;
	}
	memset(buffer->bytes + after, 0, sizeof(head.check));
	if (XXH3_64bits(buffer->bytes, bytes) != head.check) {
		return READ_SHORT;
	}
	for (int i = 0; i < TABLES_MAX; i++) {
		struct block block = record_block(schemas, buffer, i);
		if (!block_is_sound(&block, &schemas[i])) {
			return READ_SHORT;
		}
	}
	buffer->run = head.run;
	return READ_WHOLE;
}

bool write_at(int fd, struct iovec *parts, int n_parts, uint64_t offset)
{
	while (n_parts > 0) {
		if (parts->iov_len == 0) {
			parts++;
			n_parts--;
			continue;
		}
		ssize_t n = system_write_at(fd, parts, n_parts, (off_t)offset);
		if (n < 0 && errno == EINTR) {
			continue;
		}
		if (n <= 0) {
			errno = n == 0 ? ENOSPC : errno;
			return false;
		}
		offset += (size_t)n;
		while (n_parts > 0 && (size_t)n >= parts->iov_len) {
			n -= (ssize_t)parts->iov_len;
			parts++;
			n_parts--;
		}
		if (n > 0) {
			parts->iov_base = (char *)parts->iov_base + n;
			parts->iov_len -= (size_t)n;
		}
	}
	return true;
}

/* Computes the checksum of the record, with zeros in place of the checksum itself. */
static uint64_t checksum(const struct iovec *parts, int n_parts)
{
	XXH3_state_t *state = XXH3_createState();
	XXH3_64bits_reset(state);
	for (int i = 0; i < n_parts; i++) {
		if (parts[i].iov_len > 0) {
			XXH3_64bits_update(state, parts[i].iov_base, parts[i].iov_len);
		}
	}
	uint64_t check = XXH3_64bits_digest(state);
	XXH3_freeState(state);
	return check;
}

/* Lists the parts of a record in order, and stores the checksum in the header. Returns the record's size in bytes. */
#define PARTS_MAX (1 + 3 * TABLES_MAX)
static uint64_t gather(const struct table_schema schemas[TABLES_MAX], uint64_t run,
	const struct block *const blocks[TABLES_MAX], struct record_head *head, struct iovec parts[PARTS_MAX])
{
	static const char padding[8];
	*head = (struct record_head){.magic = RECORD_MAGIC, .run = run};
	int n_parts = 0;
	parts[n_parts++] = (struct iovec){head, sizeof(*head)};
	for (int i = 0; i < TABLES_MAX; i++) {
		const struct block *block = blocks[i];
		assert(block->n_cells == block->n_rows * schemas[i].n_columns);
		head->tables[i] = (struct record_table){block->n_rows, block->text_bytes};
		parts[n_parts++] = (struct iovec){block->cells, block->n_cells * 8};
		parts[n_parts++] = (struct iovec){block->text, block->text_bytes};
		parts[n_parts++] = (struct iovec){(void *)(uintptr_t)padding, -(uint64_t)block->text_bytes % 8};
	}
	struct record_layout layout;
	bool fits = lay_out(schemas, head, &layout);
	assert(fits);
	(void)fits;
	head->check = checksum(parts, n_parts);
	return layout.bytes;
}

uint64_t record_write(int fd, const struct table_schema schemas[TABLES_MAX], uint64_t run,
	const struct block *const blocks[TABLES_MAX], uint64_t offset)
{
	struct record_head head;
	struct iovec parts[PARTS_MAX];
	uint64_t bytes = gather(schemas, run, blocks, &head, parts);
	return write_at(fd, parts, PARTS_MAX, offset) ? bytes : 0;
}

unsigned char *run_pack(const struct table_schema schemas[TABLES_MAX], uint64_t run, const struct run_blocks *rows,
	size_t before, size_t *n_bytes)
{
	struct record_head head;
	struct iovec parts[PARTS_MAX];
	const struct block *blocks[TABLES_MAX];
	for (int i = 0; i < TABLES_MAX; i++) {
		blocks[i] = &rows->tables[i];
	}
	*n_bytes = before + gather(schemas, run, blocks, &head, parts);
	unsigned char *packed = memory_zeroed(*n_bytes, 1), *at = packed + before;
	for (int i = 0; i < PARTS_MAX; i++) {
		if (parts[i].iov_len > 0) {
			memcpy(at, parts[i].iov_base, parts[i].iov_len);
			at += parts[i].iov_len;
		}
	}
	return packed;
}

char *read_part(int fd, uint64_t *offset, uint64_t file_bytes)
{
	struct part_head head = {0};
	if (read_at(fd, &head, sizeof(head), *offset) != READ_WHOLE || head.bytes > file_bytes) {
		return NULL;
	}
	char *bytes = memory_zeroed(head.bytes + 1, 1);
	if (read_at(fd, bytes, head.bytes, *offset + sizeof(head)) != READ_WHOLE ||
		XXH3_64bits(bytes, head.bytes) != head.check) {
		free(bytes);
		return NULL;
	}
	*offset += sizeof(head) + head.bytes;
	return bytes;
}

bool write_part(int fd, const char *bytes, size_t n_bytes, uint64_t *offset)
{
	struct part_head head = {n_bytes, XXH3_64bits(bytes, n_bytes)};
	struct iovec parts[] = {{&head, sizeof(head)}, {(void *)(uintptr_t)bytes, n_bytes}};
	const bool written = write_at(fd, parts, 2, *offset);
	*offset += sizeof(head) + n_bytes;
	return written;
}
