#include "reader.h"

#include "base/memory.h"
#include "format_1.h"
#include "h5_errors.h"
#include "journal_origin.h"
#include "older_files.h"
#include "schema_copy.h"
#include "seal.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* The approximate size of the buffer for rows from the file. */
#define BUFFER_BYTES ((size_t)4 << 20)

/* The representation of a string in a row. */
enum string_form {
	STRING_NONE,  /* a number */
	STRING_NUL,   /* a field of fixed width, ended by NUL or by its width */
	STRING_SPACE, /* a field of fixed width, padded with spaces */
	STRING_POINTER,
};

struct field {
	size_t offset, bytes;
	enum string_form form;
};

struct table_reader {
	bool present;
	hid_t dataset, type; /* the type of a row in memory */
	size_t row_bytes, field_bytes_max;
	bool has_pointers;
	struct table_schema schema;
	struct field *fields;
	uint64_t n_rows;
	bool loaded;
	struct block block; /* the whole table, after its first use */
	/* The table with the columns that its release did not store. It has no columns if the stored table has them all. */
	struct table_schema repaired_schema;
	struct block repaired;
};

struct results_file {
	char *path;
	hid_t file;
	int version; /* of the format */
	struct results_header header;
	struct point_settings *settings; /* after their first use */
	struct table_reader tables[TABLES_MAX];
	struct file_repairs repairs;
};

/* --- Texts and numbers --- */

static enum string_form fixed_form(hid_t type)
{
	return H5Tget_strpad(type) == H5T_STR_SPACEPAD ? STRING_SPACE : STRING_NUL;
}

/* The length of a string in a field of fixed width. */
static size_t fixed_length(const struct field *field, const char *at)
{
	size_t length = strnlen(at, field->bytes);
	while (field->form == STRING_SPACE && length > 0 && at[length - 1] == ' ') {
		length--;
	}
	return length;
}

typedef herr_t read_value(hid_t object, hid_t type, void *value);

static herr_t read_attribute(hid_t attribute, hid_t type, void *value)
{
	return H5Aread(attribute, type, value);
}

static herr_t read_dataset(hid_t dataset, hid_t type, void *value)
{
	return H5Dread(dataset, type, H5S_ALL, H5S_ALL, H5P_DEFAULT, value);
}

/* Returns the text of one string of type `type`, or NULL. The caller frees it. */
static char *read_string(hid_t object, hid_t type, hid_t space, read_value *read)
{
	if (H5Tget_class(type) != H5T_STRING || H5Sget_simple_extent_npoints(space) != 1) {
		return NULL;
	}
	/* Reading with the stored type spares HDF5 a conversion, which would take longer than the rest. */
	char *text = NULL;
	if (H5Tis_variable_str(type) > 0) {
		char *pointer = NULL;
		if (read(object, type, &pointer) >= 0) {
			text = memory_copy_text(pointer ? pointer : "");
			H5free_memory(pointer);
		}
		return text;
	}
	const struct field field = {.bytes = H5Tget_size(type), .form = fixed_form(type)};
	text = memory_zeroed(field.bytes + 1, 1);
	if (read(object, type, text) < 0) {
		free(text);
		return NULL;
	}
	text[fixed_length(&field, text)] = '\0';
	return text;
}

/* Returns the text of an attribute that exists, or NULL if it is no scalar string. The caller frees it. */
static char *read_existing_text(hid_t object, const char *name)
{
	hid_t attribute = H5Aopen(object, name, H5P_DEFAULT);
	hid_t type = H5Aget_type(attribute), space = H5Aget_space(attribute);
	char *text = read_string(attribute, type, space, read_attribute);
	H5Sclose(space);
	H5Tclose(type);
	H5Aclose(attribute);
	return text;
}

static char *read_text(hid_t object, const char *name)
{
	return H5Aexists(object, name) > 0 ? read_existing_text(object, name) : NULL;
}

/* Joins the parts that write_long_text has made. NULL: the file has none. */
static char *read_long_text(hid_t file, const char *attribute)
{
	char *text = NULL, *part, name[PART_NAME];
	size_t n = 0;
	for (unsigned i = 0; (part = read_text(file, part_name(name, attribute, i))) != NULL; i++) {
		text = memory_resize(text, n + strlen(part) + 1);
		memcpy(text + n, part, strlen(part) + 1);
		n += strlen(part);
		free(part);
	}
	return text;
}

/* Reads the scenario from its dataset or, in format 1, from an attribute. */
static char *read_scenario(const struct results_file *file)
{
	if (file->version == 1) {
		return read_text(file->file, SCENARIO_DATASET);
	}
	if (H5Lexists(file->file, SCENARIO_DATASET, H5P_DEFAULT) <= 0) {
		return NULL;
	}
	hid_t dataset = H5Dopen2(file->file, SCENARIO_DATASET, H5P_DEFAULT);
	hid_t type = H5Dget_type(dataset), space = H5Dget_space(dataset);
	char *text = read_string(dataset, type, space, read_dataset);
	H5Sclose(space);
	H5Tclose(type);
	H5Dclose(dataset);
	return text;
}

/* Reads a scalar integer attribute as `type`. */
static bool read_integer(hid_t object, const char *name, hid_t type, void *value)
{
	if (H5Aexists(object, name) <= 0) {
		return false;
	}
	hid_t attribute = H5Aopen(object, name, H5P_DEFAULT);
	hid_t stored = H5Aget_type(attribute);
	hid_t space = H5Aget_space(attribute);
	bool found = H5Tget_class(stored) == H5T_INTEGER && H5Sget_simple_extent_npoints(space) == 1 &&
		H5Aread(attribute, type, value) >= 0;
	H5Sclose(space);
	H5Tclose(stored);
	H5Aclose(attribute);
	return found;
}

static bool lacks(const struct results_file *file, const char *attribute, struct results_error *error)
{
	return results_fail(error, "cannot read %s: it is not a synod result: it has no `%s`", file->path, attribute);
}

static bool read_header(struct results_file *file, struct results_error *error)
{
	char *format = read_text(file->file, "format");
	if (!format) {
		return lacks(file, "format", error);
	}
	bool known = strcmp(format, RESULTS_FORMAT) == 0;
	if (!known) {
		results_fail(error, "cannot read %s: its format is \"%.80s\", not \"%s\"", file->path, format, RESULTS_FORMAT);
	}
	free(format);
	if (!known) {
		return false;
	}
	int64_t format_version;
	if (!read_integer(file->file, "format_version", H5T_NATIVE_INT64, &format_version)) {
		return lacks(file, "format_version", error);
	}
	if (format_version != file->version) {
		return results_fail(error, "cannot read %s: it has version %" PRId64 " of the format%s", file->path,
			format_version,
			format_version == RESULTS_FORMAT_VERSION
				? ", but lacks the digest of that version: a program other than synod has written the file"
				: "; this synod reads versions 1 and 2");
	}
	struct results_header *header = &file->header;
	if (!(header->scenario = read_scenario(file))) {
		return lacks(file, "scenario", error);
	}
	if (!(header->synod_version = read_text(file->file, "synod_version"))) {
		return lacks(file, "synod_version", error);
	}
	if (!(header->source = read_text(file->file, "source"))) {
		return lacks(file, "source", error);
	}
	header->modules = read_text(file->file, "modules");
	header->xgboost = read_text(file->file, "xgboost");
	header->inputs = read_long_text(file->file, "inputs");
	header->settings = read_long_text(file->file, "settings");
	header->notes = read_long_text(file->file, "notes");
	header->note_records = read_long_text(file->file, "note_records");
	header->tables = read_text(file->file, "data_tables");
	header->shard = read_text(file->file, "shard");
	return read_integer(file->file, "seed", H5T_NATIVE_UINT64, &header->seed) || lacks(file, "seed", error);
}

/* --- Schemas --- */

static herr_t collect_text(hid_t dataset, const char *name, const H5A_info_t *info, void *texts)
{
	char *text = read_existing_text(dataset, name);
	if (text != NULL) {
		settings_put(texts, ALL_POINTS, name, text);
	}
	free(text);
	return 0;
}

/* Reads all texts of a table by their names. HDF5 would scan all attributes for each one that a column does not have. */
static struct point_settings *read_all_texts(hid_t dataset)
{
	struct point_settings *texts = settings_create();
	H5Aiterate2(dataset, H5_INDEX_NAME, H5_ITER_NATIVE, NULL, collect_text, texts);
	return texts;
}

static char *column_attribute(const struct point_settings *texts, const char *kind, const char *column)
{
	char *name = memory_resize(NULL, strlen(kind) + strlen(column) + 2);
	stpcpy(stpcpy(stpcpy(name, kind), "."), column);
	char *text = memory_copy_text(settings_get(texts, 0, name));
	free(name);
	return text;
}

/* Reads the description of a column. Older files have no label and sort. */
static void read_column_texts(const struct point_settings *texts, const char *name, struct column *column)
{
	column->name = memory_copy_text(name);
	column->unit = column_attribute(texts, "unit", name);
	column->help = column_attribute(texts, "help", name);
	column->label = column_attribute(texts, "label", name);
	column->share_of = column_attribute(texts, "share_of", name);
	char *sort = column_attribute(texts, "sort", name), *better = column_attribute(texts, "better", name);
	for (unsigned i = 0; i < SORT_N; i++) {
		column->sort = strcmp(sort, column_sorts[i]) == 0 ? i : column->sort;
	}
	column->more_is_better = strcmp(better, "more") == 0;
	free(sort);
	free(better);
}

/* Determines how to read a member of the file's row type. Returns its type in memory, or -1 if the format has
 * no such column. */
static hid_t member_type(hid_t stored, struct column *column, struct field *field)
{
	switch (H5Tget_class(stored)) {
	case H5T_FLOAT:
		column->type = COLUMN_REAL;
		return H5Tcopy(H5T_IEEE_F64LE);
	case H5T_INTEGER:
		column->type = COLUMN_INT;
		return H5Tcopy(H5T_STD_I64LE);
	case H5T_STRING:
		column->type = COLUMN_STRING;
		if (H5Tis_variable_str(stored) > 0) {
			field->form = STRING_POINTER;
		} else {
			field->form = fixed_form(stored);
		}
		return H5Tcopy(stored);
	default:
		return -1;
	}
}

static bool read_columns(struct results_file *file, enum table_id table, hid_t stored, struct results_error *error)
{
	struct table_reader *it = &file->tables[table];
	int n = H5Tget_nmembers(stored);
	struct column *columns = memory_zeroed((size_t)n, sizeof(*columns));
	it->schema.columns = columns;
	it->fields = memory_zeroed((size_t)n, sizeof(*it->fields));
	hid_t *types = memory_zeroed((size_t)n, sizeof(*types));
	struct point_settings *texts = read_all_texts(it->dataset);
	bool known = true;
	for (int i = 0; i < n && known; i++) {
		char *name = H5Tget_member_name(stored, (unsigned)i);
		hid_t member = H5Tget_member_type(stored, (unsigned)i);
		types[i] = member_type(member, &columns[i], &it->fields[i]);
		known = types[i] >= 0;
		if (known) {
			read_column_texts(texts, name, &columns[i]);
			it->schema.n_columns++;
			it->fields[i].offset = it->row_bytes;
			it->fields[i].bytes = H5Tget_size(types[i]);
			it->row_bytes += it->fields[i].bytes;
			it->has_pointers |= it->fields[i].form == STRING_POINTER;
			if (it->fields[i].bytes > it->field_bytes_max) {
				it->field_bytes_max = it->fields[i].bytes;
			}
		} else {
			results_fail(error, "cannot read %s: column `%s` of /%s is neither a number nor a string", file->path, name,
				schema_name(&it->schema, table));
		}
		H5Tclose(member);
		H5free_memory(name);
	}
	if (known) {
		it->type = H5Tcreate(H5T_COMPOUND, it->row_bytes);
	}
	for (size_t i = 0; i < it->schema.n_columns; i++) {
		if (known) {
			H5Tinsert(it->type, columns[i].name, it->fields[i].offset, types[i]);
		}
		H5Tclose(types[i]);
	}
	free(types);
	settings_destroy(texts);
	return known;
}

static bool open_table(struct results_file *file, enum table_id table, struct results_error *error)
{
	struct table_reader *it = &file->tables[table];
	const char *name = schema_name(&it->schema, table);
	if (name == NULL || H5Lexists(file->file, name, H5P_DEFAULT) <= 0) {
		return true;
	}
	it->dataset = H5Dopen2(file->file, name, H5P_DEFAULT);
	if (it->dataset < 0) {
		return h5_fail(error, "read", file->path);
	}
	it->present = true;
	file->header.compress |= h5_is_packed(it->dataset);
	hid_t stored = H5Dget_type(it->dataset);
	hid_t space = H5Dget_space(it->dataset);
	bool opened;
	if (H5Tget_class(stored) != H5T_COMPOUND || H5Sget_simple_extent_ndims(space) != 1) {
		opened = results_fail(error, "cannot read %s: /%s is not a table (one dimension of rows)", file->path, name);
	} else {
		it->n_rows = (uint64_t)H5Sget_simple_extent_npoints(space);
		opened = read_columns(file, table, stored, error);
	}
	H5Sclose(space);
	H5Tclose(stored);
	return opened;
}

/* Gives the next free number to a table of an application. */
static herr_t find_brought(hid_t root, const char *name, const H5L_info_t *info, void *context)
{
	struct results_file *file = context;
	if (table_find(name) == TABLE_N && strcmp(name, SCENARIO_DATASET) != 0) {
		enum table_id table = TABLE_N;
		while (table < TABLES_MAX && file->tables[table].schema.name != NULL) {
			table++;
		}
		if (table < TABLES_MAX) {
			file->tables[table].schema.name = memory_copy_text(name);
		}
	}
	return 0;
}

/* --- Opening --- */

#define UNFINISHED "the sweep is unfinished: to continue it, repeat the same `synod run` command with "

/* Checks for system errors, whose messages are clearer than those of HDF5, and then the seal, before HDF5
 * reads the file. */
static enum seal_found check_file(const char *path, struct results_error *error)
{
	struct stat status;
	const char *origin;
	/* O_NONBLOCK avoids waiting for the writer of a pipe, which is refused anyway. */
	int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0) {
		int cause = errno;
		char journal[4096];
		int n = snprintf(journal, sizeof(journal), "%s.journal", path);
		origin = cause == ENOENT && n > 0 && (size_t)n < sizeof(journal) ? journal_origin(journal) : NULL;
		if (origin == NULL) {
			results_fail(error, "cannot read %s: %s", path, results_cause(cause));
		} else {
			results_fail(error, "cannot read %s: %s; " UNFINISHED "%s", path, results_cause(cause), origin);
		}
		return SEAL_BAD;
	}
	enum seal_found found = SEAL_BAD;
	if (fstat(fd, &status) != 0 || !S_ISREG(status.st_mode)) {
		results_fail(
			error, "cannot read %s: it is %s", path, S_ISDIR(status.st_mode) ? "a folder" : "not a plain file");
	} else if ((origin = journal_origin(path)) != NULL) {
		results_fail(error, "cannot read %s: it is a journal, and " UNFINISHED "%s", path, origin);
	} else {
		found = seal_check(fd, path, error);
	}
	close(fd);
	return found;
}

/* Returns 1, which ends the iteration, for a link or for a dataset whose data are in other files. */
static herr_t find_outside(hid_t root, const char *name, const H5L_info_t *info, void *context)
{
	if (info->type != H5L_TYPE_HARD || strchr(name, '/') != NULL) {
		return 1;
	}
	hid_t dataset = H5Dopen2(root, name, H5P_DEFAULT);
	if (dataset < 0) {
		return 0; /* reported if it is needed */
	}
	hid_t creation = H5Dget_create_plist(dataset);
	bool outside = H5Pget_layout(creation) == H5D_VIRTUAL || H5Pget_external_count(creation) > 0;
	H5Pclose(creation);
	H5Dclose(dataset);
	return outside;
}

/* HDF5 lets a file take its data from any other file, which a stranger's result must not do. */
static bool check_self_contained(const struct results_file *file, struct results_error *error)
{
	herr_t found = H5Literate(file->file, H5_INDEX_NAME, H5_ITER_INC, NULL, find_outside, NULL);
	if (found < 0) {
		return h5_fail(error, "read", file->path);
	}
	return found == 0 ||
		results_fail(
			error, "cannot read %s: it is not a synod result: it has links, or data in other files", file->path);
}

static bool open_file(struct results_file *file, const char *path, struct results_error *error)
{
	hid_t access = H5Pcreate(H5P_FILE_ACCESS);
	H5Pset_fclose_degree(access, H5F_CLOSE_STRONG);
	/* Results never change after they get their final names, so reading needs no locks, which some file
	 * systems do not support. */
	H5Pset_file_locking(access, false, true);
	file->file = H5Fopen(path, H5F_ACC_RDONLY, access);
	if (file->file < 0) {
		h5_fail(error, "read", file->path);
		H5Pclose(access);
		return false;
	}
	H5Pclose(access);
	bool opened = check_self_contained(file, error) && read_header(file, error);
	if (opened && file->version > 1) {
		H5Literate(file->file, H5_INDEX_NAME, H5_ITER_INC, NULL, find_brought, file);
	}
	for (int i = 0; i < TABLES_MAX && opened; i++) {
		opened = open_table(file, i, error);
	}
	return opened;
}

struct results_file *reader_open(const char *path, const char *name, int version, struct results_error *error)
{
	h5_quiet();
	struct results_file *file = memory_zeroed(1, sizeof(*file));
	file->path = memory_copy_text(name);
	file->version = version;
	file->file = -1;
	for (int i = 0; i < TABLES_MAX; i++) {
		file->tables[i].dataset = file->tables[i].type = -1;
	}
	if (!open_file(file, path, error)) {
		results_close(file);
		return NULL;
	}
	return file;
}

struct results_file *results_open(const char *path, struct results_error *error)
{
	error->text[0] = '\0';
	const enum seal_found seal = check_file(path, error);
	if (seal == SEAL_BAD) {
		return NULL;
	}
	struct results_file *file = seal == SEAL_ABSENT ? format_1_open(path, error)
													: reader_open(path, path, RESULTS_FORMAT_VERSION, error);
	if (file != NULL) { /* the rows and the settings are repaired when they are first read */
		file->repairs = older_header_repair(file, &file->header);
	}
	return file;
}

void results_close(struct results_file *file)
{
	if (!file) {
		return;
	}
	for (int i = 0; i < TABLES_MAX; i++) {
		struct table_reader *it = &file->tables[i];
		if (it->dataset >= 0) {
			H5Dclose(it->dataset);
		}
		if (it->type >= 0) {
			H5Tclose(it->type);
		}
		block_finish(&it->block);
		schema_finish(&it->schema);
		block_finish(&it->repaired);
		schema_finish(&it->repaired_schema);
		free(it->fields);
	}
	if (file->file >= 0) {
		H5Fclose(file->file);
	}
	free((void *)(uintptr_t)file->repairs.stored_scenario);
	settings_destroy(file->settings);
	header_finish(&file->header);
	free(file->path);
	free(file);
}

const struct results_header *results_header(const struct results_file *file)
{
	return &file->header;
}

const struct point_settings *results_settings(struct results_file *file)
{
	if (file->settings == NULL) {
		file->settings = older_settings_repair(file);
	}
	return file->settings;
}

const struct file_repairs *results_repairs(const struct results_file *file)
{
	return &file->repairs;
}

void reader_set_version(struct results_file *file, int version)
{
	file->version = version;
}

int results_version(const struct results_file *file)
{
	return file->version;
}

const char *results_path(const struct results_file *file)
{
	return file->path;
}

const struct table_schema *results_schema(const struct results_file *file, enum table_id table)
{
	return file->tables[table].present ? &file->tables[table].schema : NULL;
}

enum table_id results_find_table(const struct results_file *file, const char *name)
{
	enum table_id table = table_find(name);
	if (table == TABLE_N) {
		while (table < TABLES_MAX &&
			(!file->tables[table].present || strcmp(file->tables[table].schema.name, name) != 0)) {
			table++;
		}
	}
	return table;
}

uint64_t results_n_rows(const struct results_file *file, enum table_id table)
{
	return file->tables[table].n_rows;
}

/* --- Rows --- */

/* Reports an integer outside the range of int64 as an error, instead of clamping it. */
static H5T_conv_ret_t refuse_overflow(
	H5T_conv_except_t what, hid_t from, hid_t to, void *from_value, void *to_value, void *nothing)
{
	bool overflow = what == H5T_CONV_EXCEPT_RANGE_HI || what == H5T_CONV_EXCEPT_RANGE_LOW;
	return overflow ? H5T_CONV_ABORT : H5T_CONV_UNHANDLED;
}

static const char *unpack_string(const struct field *field, const unsigned char *at, char *buffer)
{
	if (field->form == STRING_POINTER) {
		const char *pointer;
		memcpy(&pointer, at, sizeof(pointer));
		return pointer;
	}
	const size_t length = fixed_length(field, (const char *)at);
	memcpy(buffer, at, length);
	buffer[length] = '\0';
	return buffer;
}

static void unpack_rows(const struct table_reader *it, const unsigned char *rows, size_t n_rows, struct block *block)
{
	size_t n = it->schema.n_columns;
	union cell *cells = memory_zeroed(n, sizeof(*cells));
	size_t bytes = it->field_bytes_max + 1;
	char *texts = memory_zeroed(n, bytes);
	for (size_t row = 0; row < n_rows; row++, rows += it->row_bytes) {
		for (size_t i = 0; i < n; i++) {
			const unsigned char *at = rows + it->fields[i].offset;
			if (it->fields[i].form == STRING_NONE) {
				memcpy(&cells[i], at, 8);
			} else {
				cells[i].string = unpack_string(&it->fields[i], at, texts + i * bytes);
			}
		}
		block_append(block, &it->schema, cells);
	}
	free(texts);
	free(cells);
}

static bool read_rows(struct results_file *file, struct table_reader *it, uint64_t first, size_t n_rows,
	unsigned char *rows, struct block *block, struct results_error *error)
{
	hsize_t start = first, count = n_rows;
	hid_t memory = H5Screate_simple(1, &count, NULL);
	hid_t place = H5Dget_space(it->dataset);
	H5Sselect_hyperslab(place, H5S_SELECT_SET, &start, NULL, &count, NULL);
	hid_t transfer = H5Pcreate(H5P_DATASET_XFER);
	H5Pset_type_conv_cb(transfer, refuse_overflow, NULL);
	bool read = H5Dread(it->dataset, it->type, memory, place, transfer, rows) >= 0;
	if (read) {
		unpack_rows(it, rows, n_rows, block);
		if (it->has_pointers) {
			H5Dvlen_reclaim(it->type, memory, H5P_DEFAULT, rows);
		}
	} else {
		h5_fail(error, "read", file->path);
	}
	H5Pclose(transfer);
	H5Sclose(place);
	H5Sclose(memory);
	return read;
}

bool results_read(struct results_file *file, enum table_id table, uint64_t first, size_t n_rows, struct block *block,
	struct results_error *error)
{
	struct table_reader *it = &file->tables[table];
	assert(it->present);
	assert(first <= it->n_rows && n_rows <= it->n_rows - first);
	block->n_rows = block->n_cells = block->text_bytes = 0;
	size_t portion = BUFFER_BYTES / it->row_bytes;
	portion = portion < 1 ? 1 : portion > n_rows ? n_rows : portion;
	unsigned char *rows = memory_zeroed(portion, it->row_bytes);
	bool read = true;
	while (n_rows > 0 && read) {
		size_t n = n_rows < portion ? n_rows : portion;
		read = read_rows(file, it, first, n, rows, block, error);
		first += n;
		n_rows -= n;
	}
	free(rows);
	if (table == TABLE_RUNS) {
		older_rows_repair(&file->repairs, &it->schema, block);
	}
	return read;
}

static const struct block *stored_table(
	struct results_file *file, enum table_id table, const struct table_schema **schema, struct results_error *error)
{
	struct table_reader *it = &file->tables[table];
	error->text[0] = '\0';
	if (schema) {
		*schema = results_schema(file, table);
	}
	if (!it->present) {
		return NULL;
	}
	if (!it->loaded) {
		it->loaded = results_read(file, table, 0, it->n_rows, &it->block, error);
	}
	return it->loaded ? &it->block : NULL;
}

const struct block *results_stored_runs(
	struct results_file *file, const struct table_schema **schema, struct results_error *error)
{
	return stored_table(file, TABLE_RUNS, schema, error);
}

const struct block *results_table(
	struct results_file *file, enum table_id table, const struct table_schema **schema, struct results_error *error)
{
	const struct block *stored = stored_table(file, table, schema, error);
	if (stored == NULL) {
		return NULL;
	}
	struct table_reader *it = &file->tables[table];
	const bool is_repaired = it->repaired_schema.n_columns > 0 ||
		(table == TABLE_RUNS
				? older_runs_repair(&file->header, &it->schema, stored, &it->repaired_schema, &it->repaired)
				: older_codes_add(table, &it->schema, stored, &it->repaired_schema, &it->repaired));
	if (!is_repaired) {
		return stored;
	}
	if (schema) {
		*schema = &it->repaired_schema;
	}
	return it->repaired.n_rows > 0 ? &it->repaired : stored;
}
