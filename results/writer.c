#include "writer.h"

#include "base/memory.h"
#include "h5_errors.h"
#include "atomic_file.h"
#include "seal.h"
#include "h5_driver.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define BUFFER_BYTES ((size_t)1 << 20)
#define CHUNK_BYTES ((size_t)1 << 18) /* chunk size of compressed tables; readers cache 1 MB of chunks */
#define DEFLATE_LEVEL 6

struct table_writer {
	hid_t type;    /* without padding; the same in memory and in the file, so that HDF5 needs no conversion */
	hid_t dataset; /* -1 if the table is not recorded */
	size_t row_bytes;
	unsigned char *rows; /* the buffer */
	size_t n_rows, n_rows_max;
	uint64_t n_written;
};

struct writer {
	char *path;
	const struct table_schema *schemas;
	const struct table_extent *extents;
	struct sink sink;
	bool packs;
	hid_t file;
	struct table_writer tables[TABLES_MAX];
};

static size_t column_bytes(const struct column *column, size_t width)
{
	if (column->type == COLUMN_STRING) {
		return width ? width : 1;
	}
	return 8;
}

/* On failure, no object is closed, since that would clear HDF5's error stack. Closing the file later closes
 * all its objects. */
static bool write_shaped(hid_t object, const char *name, hid_t type, hid_t space, const void *value)
{
	hid_t attribute = H5Acreate2(object, name, type, space, H5P_DEFAULT, H5P_DEFAULT);
	return attribute >= 0 && H5Awrite(attribute, type, value) >= 0 && H5Aclose(attribute) >= 0;
}

static bool write_attribute(hid_t object, const char *name, hid_t type, const void *value)
{
	hid_t space = H5Screate(H5S_SCALAR);
	return write_shaped(object, name, type, space, value) && H5Sclose(space) >= 0;
}

/* All texts have a fixed length. HDF5 1.10 stores texts of variable length in its global heap and crashes if
 * that heap is damaged. */
static hid_t text_type(size_t bytes)
{
	hid_t type = H5Tcopy(H5T_C_S1);
	H5Tset_size(type, bytes ? bytes : 1);
	H5Tset_strpad(type, H5T_STR_NULLPAD);
	H5Tset_cset(type, H5T_CSET_UTF8);
	return type;
}

/* Writes a text below 64 KB, the maximum size of an attribute. */
static bool write_text(hid_t object, const char *name, const char *text)
{
	hid_t type = text_type(strlen(text));
	if (!write_attribute(object, name, type, text)) {
		return false;
	}
	H5Tclose(type);
	return true;
}

/* Writes a text to the attributes NAME, NAME.1, ..., since one attribute has less than 64 KB. */
static bool write_long_text(hid_t file, const char *attribute, const char *text)
{
	bool written = true;
	for (unsigned i = 0; (i == 0 || *text != '\0') && written; i++) {
		char name[PART_NAME], part[60000];
		size_t n = strnlen(text, sizeof(part) - 1);
		for (int k = 0; k < 3 && ((unsigned char)text[n] & 0xc0) == 0x80; k++) {
			n--; /* each part must be valid UTF-8, so it ends before a character that does not fit */
		}
		snprintf(part, sizeof(part), "%.*s", (int)n, text);
		written = write_text(file, part_name(name, attribute, i), part);
		text += strlen(part);
	}
	return written;
}

/* Writes as many whole lines of the account as an attribute holds. */
static bool write_tables(hid_t file, const char *text)
{
	char part[60000];
	snprintf(part, sizeof(part), "%s", text);
	char *end = strrchr(part, '\n');
	*(end != NULL ? end + 1 : part) = '\0';
	return write_text(file, "data_tables", part);
}

/* Writes the scenario as a dataset with one string, since it may be too long for an attribute. */
static bool write_scenario(hid_t file, const char *text)
{
	hid_t properties = H5Pcreate(H5P_DATASET_CREATE);
	H5Pset_obj_track_times(properties, false);
	H5Pset_alloc_time(properties, H5D_ALLOC_TIME_EARLY);
	H5Pset_fill_time(properties, H5D_FILL_TIME_NEVER);
	hid_t space = H5Screate(H5S_SCALAR), type = text_type(strlen(text));
	hid_t dataset = H5Dcreate2(file, SCENARIO_DATASET, type, space, H5P_DEFAULT, properties, H5P_DEFAULT);
	if (dataset < 0 || H5Dwrite(dataset, type, H5S_ALL, H5S_ALL, H5P_DEFAULT, text) < 0) {
		return false;
	}
	H5Dclose(dataset);
	H5Sclose(space);
	H5Tclose(type);
	H5Pclose(properties);
	return true;
}

static bool write_header(struct writer *writer, const struct results_header *header)
{
	int32_t format_version = RESULTS_FORMAT_VERSION;
	return write_text(writer->file, "format", RESULTS_FORMAT) &&
		write_attribute(writer->file, "format_version", H5T_STD_I32LE, &format_version) &&
		write_text(writer->file, "synod_version", header->synod_version) &&
		write_text(writer->file, "source", header->source) &&
		write_attribute(writer->file, "seed", H5T_STD_U64LE, &header->seed) &&
		(!header->modules || write_text(writer->file, "modules", header->modules)) &&
		(!header->xgboost || write_text(writer->file, "xgboost", header->xgboost)) &&
		(!header->inputs || write_long_text(writer->file, "inputs", header->inputs)) &&
		(!header->settings || write_long_text(writer->file, "settings", header->settings)) &&
		(!header->notes || write_long_text(writer->file, "notes", header->notes)) &&
		(!header->note_records || write_long_text(writer->file, "note_records", header->note_records)) &&
		(!header->tables || write_tables(writer->file, header->tables)) &&
		(!header->shard || write_text(writer->file, "shard", header->shard)) &&
		write_scenario(writer->file, header->scenario);
}

static hid_t row_type(const struct table_schema *schema, const size_t *widths, size_t row_bytes)
{
	hid_t row = H5Tcreate(H5T_COMPOUND, row_bytes);
	size_t offset = 0;
	for (size_t i = 0; i < schema->n_columns; i++) {
		const struct column *column = &schema->columns[i];
		size_t bytes = column_bytes(column, widths[i]);
		hid_t type;
		if (column->type == COLUMN_STRING) {
			type = text_type(bytes);
		} else {
			type = H5Tcopy(column->type == COLUMN_REAL ? H5T_IEEE_F64LE : H5T_STD_I64LE);
		}
		H5Tinsert(row, column->name, offset, type);
		H5Tclose(type);
		offset += bytes;
	}
	assert(offset == row_bytes);
	return row;
}

/* Shuffling groups the bytes of numbers that change little between rows, but it tears apart the texts that rows repeat.
 * Texts fill 80 % of a row of `violations`, and shuffling makes that table 2.5 times as large and three times as slow to
 * compress. With 60 % of texts, as in some tables `runs`, it makes little difference, so we chose two thirds as the limit. */
static bool gains_from_shuffling(const struct writer *writer, enum table_id table)
{
	const struct table_schema *schema = &writer->schemas[table];
	size_t text_bytes = 0;
	for (size_t i = 0; i < schema->n_columns; i++) {
		if (schema->columns[i].type == COLUMN_STRING) {
			text_bytes += writer->extents[table].widths[i];
		}
	}
	return 3 * text_bytes < 2 * writer->tables[table].row_bytes;
}

/* Creates a table's dataset.
 *
 * Uncompressed datasets are contiguous, and their space is allocated at once, so that the layout does not
 * depend on the order in which buffers fill up. They have no fill values and no creation time.
 *
 * Compressed datasets consist of chunks with as many rows as the buffer. Rows and chunks are in order
 * of runs. */
static hid_t dataset_create(struct writer *writer, enum table_id table)
{
	hsize_t n_rows = writer->extents[table].n_rows;
	hid_t properties = H5Pcreate(H5P_DATASET_CREATE);
	H5Pset_obj_track_times(properties, false);
	if (writer->packs && n_rows > 0) {
		hsize_t n_chunk = writer->tables[table].n_rows_max;
		H5Pset_chunk(properties, 1, &n_chunk);
		if (gains_from_shuffling(writer, table)) {
			H5Pset_shuffle(properties);
		}
		H5Pset_deflate(properties, DEFLATE_LEVEL);
	} else {
		H5Pset_layout(properties, H5D_CONTIGUOUS);
		H5Pset_alloc_time(properties, H5D_ALLOC_TIME_EARLY);
		H5Pset_fill_time(properties, H5D_FILL_TIME_NEVER);
	}
	hid_t space = H5Screate_simple(1, &n_rows, NULL);
	hid_t dataset = H5Dcreate2(writer->file, schema_name(&writer->schemas[table], table), writer->tables[table].type,
		space, H5P_DEFAULT, properties, H5P_DEFAULT);
	if (dataset < 0) {
		return -1;
	}
	H5Sclose(space);
	H5Pclose(properties);
	return dataset;
}

/* Writes the descriptions of columns: always the unit and help, and other attributes if they are set. */
static bool write_column_texts(hid_t dataset, const struct table_schema *schema)
{
	hid_t type = text_type(1), space = H5Screate(H5S_SCALAR);
	bool written = true;
	for (size_t i = 0; i < schema->n_columns && written; i++) {
		const struct column *column = &schema->columns[i];
		const struct {
			const char *what, *text;
			bool always;
		} texts[] = {
			{"unit", column->unit, true},
			{"help", column->help, true},
			{"label", column->label, false},
			{"sort", column_sorts[column->sort], false},
			{"share_of", column->share_of, false},
			{"better", column->more_is_better ? "more" : "", false},
		};
		for (size_t k = 0; k < sizeof(texts) / sizeof(texts[0]) && written; k++) {
			const char *text = texts[k].text ? texts[k].text : "";
			if (texts[k].always || text[0] != '\0') {
				char *name = memory_resize(NULL, strlen(texts[k].what) + strlen(column->name) + 2);
				stpcpy(stpcpy(stpcpy(name, texts[k].what), "."), column->name);
				H5Tset_size(type, text[0] != '\0' ? strlen(text) : 1);
				written = write_shaped(dataset, name, type, space, text);
				free(name);
			}
		}
	}
	return written && H5Sclose(space) >= 0 && H5Tclose(type) >= 0;
}

static bool table_create(struct writer *writer, enum table_id table)
{
	const struct table_schema *schema = &writer->schemas[table];
	const size_t *widths = writer->extents[table].widths;
	struct table_writer *it = &writer->tables[table];
	for (size_t i = 0; i < schema->n_columns; i++) {
		it->row_bytes += column_bytes(&schema->columns[i], widths[i]);
	}
	it->type = row_type(schema, widths, it->row_bytes);
	size_t buffer_bytes = writer->packs ? CHUNK_BYTES : BUFFER_BYTES;
	it->n_rows_max = it->row_bytes < buffer_bytes ? buffer_bytes / it->row_bytes : 1;
	if (it->n_rows_max > writer->extents[table].n_rows) {
		it->n_rows_max = writer->extents[table].n_rows;
	}
	it->dataset = dataset_create(writer, table);
	if (it->dataset < 0) {
		return false;
	}
	it->rows = memory_resize(NULL, it->n_rows_max * it->row_bytes);
	return write_column_texts(it->dataset, schema);
}

static bool file_create(struct writer *writer, struct results_error *error)
{
	writer->sink.fd = place_create(writer->path, SEAL_MAGIC, SEAL_MAGIC_BYTES, error);
	if (writer->sink.fd < 0) {
		return false;
	}
	int failed = seal_begin(writer->sink.fd);
	if (failed) {
		return results_fail(error, "cannot write %s: %s", writer->path, results_cause(failed));
	}
	hid_t creation = H5Pcreate(H5P_FILE_CREATE);
	H5Pset_obj_track_times(creation, false);
	H5Pset_userblock(creation, SEAL_BYTES);
	writer->file = sink_create_file(&writer->sink, writer->path, creation);
	H5Pclose(creation);
	return writer->file >= 0 || h5_fail(error, "create", writer->path);
}

struct writer *writer_create(const char *path, const struct results_header *header,
	const struct table_schema schemas[TABLES_MAX], const struct table_extent extents[TABLES_MAX],
	struct results_error *error)
{
	h5_quiet();
	struct writer *writer = memory_zeroed(1, sizeof(*writer));
	writer->path = memory_copy_text(path);
	writer->schemas = schemas;
	writer->extents = extents;
	writer->packs = header->compress;
	writer->file = -1;
	writer->sink.fd = -1;
	for (int i = 0; i < TABLES_MAX; i++) {
		writer->tables[i].type = writer->tables[i].dataset = -1;
	}
	bool created = file_create(writer, error);
	if (created && !write_header(writer, header)) {
		created = h5_fail(error, "write", path);
	}
	for (int i = 0; i < TABLES_MAX && created; i++) {
		if (schemas[i].n_columns > 0 && !table_create(writer, i)) {
			created = h5_fail(error, "write", path);
		}
	}
	if (!created) {
		writer_close(writer, false, error);
		return NULL;
	}
	return writer;
}

/* Reports write errors, which the sink has hidden from HDF5. */
static bool sink_is_sound(const struct writer *writer, struct results_error *error)
{
	return !writer->sink.error ||
		results_fail(error, "cannot write %s: %s", writer->path, results_cause(writer->sink.error));
}

static bool table_flush(struct writer *writer, enum table_id table, struct results_error *error)
{
	struct table_writer *it = &writer->tables[table];
	if (it->n_rows == 0) {
		return true;
	}
	hsize_t start = it->n_written, count = it->n_rows;
	hid_t memory = H5Screate_simple(1, &count, NULL);
	hid_t place = H5Dget_space(it->dataset);
	H5Sselect_hyperslab(place, H5S_SELECT_SET, &start, NULL, &count, NULL);
	bool written = H5Dwrite(it->dataset, it->type, memory, place, H5P_DEFAULT, it->rows) >= 0;
	if (!written) {
		h5_fail(error, "write", writer->path);
	}
	H5Sclose(place);
	H5Sclose(memory);
	it->n_written += it->n_rows;
	it->n_rows = 0;
	return written && sink_is_sound(writer, error);
}

static void row_pack(
	unsigned char *out, const struct table_schema *schema, const size_t *widths, const struct block *block, size_t row)
{
	const uint64_t *cells = block->cells + row * schema->n_columns;
	for (size_t i = 0; i < schema->n_columns; i++) {
		if (schema->columns[i].type != COLUMN_STRING) {
			memcpy(out, &cells[i], 8);
			out += 8;
			continue;
		}
		const char *text = block->text + cells[i];
		size_t bytes = column_bytes(&schema->columns[i], widths[i]), length = strlen(text);
		assert(length <= bytes);
		memcpy(out, text, length);
		memset(out + length, 0, bytes - length);
		out += bytes;
	}
}

bool writer_append(struct writer *writer, enum table_id table, const struct block *block, struct results_error *error)
{
	struct table_writer *it = &writer->tables[table];
	const struct table_schema *schema = &writer->schemas[table];
	for (size_t row = 0; row < block->n_rows; row++) {
		assert(it->n_written + it->n_rows < writer->extents[table].n_rows);
		row_pack(it->rows + it->n_rows * it->row_bytes, schema, writer->extents[table].widths, block, row);
		it->n_rows++;
		if (it->n_rows == it->n_rows_max && !table_flush(writer, table, error)) {
			return false;
		}
	}
	return true;
}

bool writer_close(struct writer *writer, bool whole, struct results_error *error)
{
	bool written = whole;
	for (int i = 0; i < TABLES_MAX; i++) {
		struct table_writer *it = &writer->tables[i];
		if (written && it->dataset >= 0) {
			written = table_flush(writer, i, error);
			assert(it->n_written == writer->extents[i].n_rows);
		}
		if (it->dataset >= 0) {
			H5Dclose(it->dataset);
		}
		if (it->type >= 0) {
			H5Tclose(it->type);
		}
		free(it->rows);
	}
	if (writer->sink.fd >= 0 && sink_close_file(&writer->sink, writer->file) < 0 && written) {
		written = h5_fail(error, "write", writer->path);
	}
	written = written && sink_is_sound(writer, error);
	int failed = written ? seal_finish(writer->sink.fd) : 0;
	if (written && !failed && fsync(writer->sink.fd) != 0) {
		failed = errno;
	}
	if (failed) {
		written = results_fail(error, "cannot write %s: %s", writer->path, results_cause(failed));
	}
	if (writer->sink.fd >= 0) {
		close(writer->sink.fd);
		if (!written) {
			unlink(writer->path); /* an incomplete file is useless */
		}
	}
	free(writer->path);
	free(writer);
	return written;
}
