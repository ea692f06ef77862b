/* The journal of finished runs: a header, the list of input files, a description (journal_description.h), and one record for
 * each run (journal_record.h) in order of completion. The notes of a finished sweep follow.
 *
 * When a journal is resumed, all data after the last complete record is dropped, such as a truncated record
 * or zeros after a power failure. Memory holds one offset for each run and the information that the writer
 * needs in advance (numbers of rows, widths of strings). */
#include "results/diff.h"
#include "results/same_runs.h"
#include "results/show.h"

#include "base/for_python.h"
#include "base/memory.h"
#include "base/sort_order.h"
#include "base/system.h"
#include "h5_errors.h"
#include "atomic_file.h"
#include "schema_copy.h"
#include "journal_description.h"
#include "journal_origin.h"
#include "journal_record.h"
#include "older_files.h"
#include "writer.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <xxhash.h>

#define JOURNAL_MAGIC "synodjnl"
/* Versions 1 and 2 are those of synod 0.1 and 0.2, and have no description. Even versions have a list of input files. */
#define JOURNAL_VERSION 3
#define JOURNAL_WITH_INPUTS 4

#define SAVE_ADVICE \
	"save its runs with `synod merge --partial JOURNAL -o SAVED.h5`, and run with `--reuse SAVED.h5` and another output; or else "

struct journal_head {
	char magic[8];
	uint64_t version;
	uint64_t n_runs;
	uint64_t hash_scenario; /* hash of scenario and seed */
	uint64_t hash_build;    /* hash of synod_version and source */
	uint64_t hash_schemas;
	uint64_t check; /* hash of the fields above */
};

struct journal {
	char *path, *path_partial, *path_journal; /* NULL for a journal without a name */
	int fd;                                   /* locked against other processes while it is open */
	bool locked;                              /* false if the file system does not support locks */
	uint64_t end;
	uint64_t n_runs, n_held;
	uint64_t *offsets; /* by run; 0: not in the journal */
	/* journal_read renumbers the runs that it finds, so that its memory depends only on the file's size. */
	uint64_t *numbers;  /* in the sweep, ascending; NULL: the runs have their own numbers */
	uint64_t n_planned; /* runs of the sweep */
	struct results_header header;
	struct table_schema schemas[TABLES_MAX];
	struct table_extent extents[TABLES_MAX];
};

/* --- The identity of a journal's sweep --- */

/* Includes the length, so that different lists of texts never give the same bytes. */
static void hash_text(XXH3_state_t *state, const char *text)
{
	uint64_t bytes = strlen(text ? text : "");
	XXH3_64bits_update(state, &bytes, sizeof(bytes));
	XXH3_64bits_update(state, text ? text : "", bytes);
}

static void hash_integer(XXH3_state_t *state, uint64_t value)
{
	XXH3_64bits_update(state, &value, sizeof(value));
}

uint64_t journal_hash_build(const char *version, const char *source, const char *modules)
{
	XXH3_state_t *state = must(XXH3_createState());
	XXH3_64bits_reset(state);
	hash_text(state, version);
	hash_text(state, source);
	if (modules) {
		hash_text(state, modules);
	}
	const uint64_t hash = XXH3_64bits_digest(state);
	XXH3_freeState(state);
	return hash;
}

const char *journal_origin(const char *path)
{
	struct journal_head head;
	int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0) {
		return NULL;
	}
	bool is_journal = read_at(fd, &head, sizeof(head), 0) == READ_WHOLE &&
		memcmp(head.magic, JOURNAL_MAGIC, sizeof(head.magic)) == 0;
	close(fd);
	if (!is_journal) {
		return NULL;
	}
	const char *release = older_journal_release(head.hash_build);
	if (release == NULL && head.version >= JOURNAL_VERSION) {
		return "the version of synod that began it; `synod merge --partial` saves the runs of its journal";
	}
	return release ? release : "the version of synod that began it";
}

static struct journal_head head_make(const struct journal *journal, XXH3_state_t *state)
{
	struct journal_head head = {
		.version = journal->header.inputs ? JOURNAL_WITH_INPUTS : JOURNAL_VERSION, .n_runs = journal->n_runs};
	memcpy(head.magic, JOURNAL_MAGIC, sizeof(head.magic));
	XXH3_64bits_reset(state);
	hash_text(state, journal->header.scenario);
	hash_integer(state, journal->header.seed);
	if (journal->header.shard) {
		hash_text(state, journal->header.shard);
	}
	head.hash_scenario = XXH3_64bits_digest(state);

	head.hash_build = journal_hash_build(
		journal->header.synod_version, journal->header.source, journal->header.modules);
	if (journal->header.xgboost) {
		head.hash_build ^= XXH3_64bits(journal->header.xgboost, strlen(journal->header.xgboost));
	}

	XXH3_64bits_reset(state);
	for (int i = 0; i < TABLES_MAX; i++) {
		const struct table_schema *schema = &journal->schemas[i];
		hash_integer(state, schema->n_columns);
		hash_text(state, schema->n_columns > 0 ? schema_name(schema, i) : NULL);
		for (size_t j = 0; j < schema->n_columns; j++) {
			hash_text(state, schema->columns[j].name);
			hash_integer(state, schema->columns[j].type);
			hash_text(state, schema->columns[j].unit);
			hash_text(state, schema->columns[j].help);
			hash_text(state, schema->columns[j].label);
			hash_integer(state, schema->columns[j].sort);
			hash_text(state, schema->columns[j].share_of);
			hash_integer(state, schema->columns[j].more_is_better);
		}
	}
	head.hash_schemas = XXH3_64bits_digest(state);
	head.check = XXH3_64bits(&head, offsetof(struct journal_head, check));
	return head;
}

/* --- Records --- */

/* Updates the numbers and widths that the writer needs in advance. */
static void measure(struct journal *journal, const struct block blocks[TABLES_MAX])
{
	for (int i = 0; i < TABLES_MAX; i++) {
		const struct table_schema *schema = &journal->schemas[i];
		struct table_extent *extent = &journal->extents[i];
		extent->n_rows += blocks[i].n_rows;
		for (size_t j = 0; j < schema->n_columns; j++) {
			if (schema->columns[j].type != COLUMN_STRING) {
				continue;
			}
			uint64_t last = UINT64_MAX; /* consecutive equal strings share their text */
			for (size_t row = 0; row < blocks[i].n_rows; row++) {
				uint64_t at = blocks[i].cells[row * schema->n_columns + j];
				size_t width = at == last ? 0 : strlen(blocks[i].text + at);
				extent->widths[j] = width > extent->widths[j] ? width : extent->widths[j];
				last = at;
			}
		}
	}
}

static void hold(
	struct journal *journal, uint64_t run, uint64_t offset, uint64_t bytes, const struct block blocks[TABLES_MAX])
{
	journal->offsets[run] = offset;
	journal->n_held++;
	journal->end = offset + bytes;
	measure(journal, blocks);
}

static bool cannot(const struct journal *journal, const char *action, struct results_error *error)
{
	return results_fail(error, "cannot %s %s: %s", action,
		journal->path_journal ? journal->path_journal : "the runs in memory", results_cause(errno));
}

static enum read_result read_record(
	const struct journal *journal, uint64_t offset, uint64_t file_bytes, struct record_buffer *buffer)
{
	enum read_result result = record_read(
		journal->fd, journal->schemas, journal->n_planned, offset, file_bytes, buffer);
	if (result != READ_WHOLE || journal->numbers == NULL) {
		return result;
	}
	const uint64_t *number = bsearch(&buffer->run, journal->numbers, journal->n_runs, sizeof(*number), order_integers);
	if (number == NULL) { /* another process has just written the record */
		return READ_SHORT;
	}
	buffer->run = (uint64_t)(number - journal->numbers);
	return READ_WHOLE;
}

/* Finds all runs in the journal, up to the last complete record. */
static bool scan(struct journal *journal, uint64_t file_bytes, struct results_error *error)
{
	struct record_buffer buffer = {0};
	enum read_result result = READ_WHOLE;
	while (journal->end < file_bytes) {
		result = read_record(journal, journal->end, file_bytes, &buffer);
		if (result != READ_WHOLE || journal->offsets[buffer.run] != 0) {
			break;
		}
		struct block blocks[TABLES_MAX];
		for (int i = 0; i < TABLES_MAX; i++) {
			blocks[i] = record_block(journal->schemas, &buffer, i);
		}
		hold(journal, buffer.run, journal->end, buffer.layout.bytes, blocks);
	}
	free(buffer.bytes);
	return result != READ_FAILED || cannot(journal, "read", error);
}

static bool cut_end(struct journal *journal, uint64_t file_bytes, struct results_error *error)
{
	return journal->end >= file_bytes || ftruncate(journal->fd, (off_t)journal->end) == 0 ||
		cannot(journal, "cut the damaged end off", error);
}

/* Writes the description at journal->end, and moves the end behind it. False: see errno. */
static bool write_description(struct journal *journal)
{
	size_t n_bytes = 0; /* a journal without a name ends with its process, and needs none */
	char *bytes = journal->path ? description_write(&journal->header, journal->schemas, &n_bytes)
								: memory_copy_text("");
	bool written = write_part(journal->fd, bytes, n_bytes, &journal->end);
	free(bytes);
	return written;
}

static bool write_head(struct journal *journal, const struct journal_head *head, struct results_error *error)
{
	if (ftruncate(journal->fd, 0) != 0) {
		return cannot(journal, "empty", error);
	}
	struct journal_head copy = *head;
	char *inputs = memory_copy_text(journal->header.inputs ? journal->header.inputs : "");
	struct part_head list = {strlen(inputs), XXH3_64bits(inputs, strlen(inputs))};
	struct iovec parts[] = {{&copy, sizeof(copy)}, {&list, sizeof(list)}, {inputs, list.bytes}};
	bool written = write_at(journal->fd, parts, journal->header.inputs ? 3 : 1, 0);
	journal->end = sizeof(copy) + (journal->header.inputs ? sizeof(list) + list.bytes : 0);
	free(inputs);
	if (!written || !write_description(journal)) {
		cannot(journal, "write", error);
		if (journal->path_journal) {
			unlink(journal->path_journal); /* it contains no runs */
		}
		return false;
	}
	return true;
}

/* --- Opening --- */

static bool damaged(const struct journal *journal, struct results_error *error)
{
	return results_fail(error,
		FOR_CALLER("cannot continue from %s: its header is damaged; start again with [[--force|force=True]]"),
		journal->path_journal);
}

/* Says how the scenario differs from that of the description at `journal->end`, which may be missing or damaged. */
static const char *other_scenario(const struct journal *journal, uint64_t file_bytes, char words[OTHER_SCENARIO_BYTES])
{
	uint64_t end = journal->end;
	char *bytes = read_part(journal->fd, &end, file_bytes);
	struct arena arena = {0};
	struct results_header found = {0};
	struct table_schema schemas[TABLES_MAX] = {0};
	if (!bytes || !description_read(bytes, end - journal->end - sizeof(struct part_head), &arena, &found, schemas)) {
		found.settings = NULL;
	}
	const char *what = diff_other_scenario(&found, &journal->header, words);
	arena_finish(&arena);
	free(bytes);
	return what;
}

/* Refuses the journal of another sweep. */
static bool head_matches(const struct journal *journal, const struct journal_head *found,
	const struct journal_head *wanted, uint64_t file_bytes, struct results_error *error)
{
	const char *what = NULL;
	char words[OTHER_SCENARIO_BYTES];
	if (found->version == 0 || found->version > JOURNAL_WITH_INPUTS) {
		what = "another version of the journal's format";
	} else if (found->check != XXH3_64bits(found, offsetof(struct journal_head, check))) {
		return damaged(journal, error);
	} else if (found->hash_build != wanted->hash_build) {
		const char *release = older_journal_release(found->hash_build);
		if (release) {
			error->other = true;
			return results_fail(error,
				FOR_CALLER(
					"cannot write %s: it would replace unfinished work of %s (%s); continue with that version, name another "
					"file, or discard that work with [[--force|force=True]]"),
				journal->path, release, journal->path_journal);
		}
		what = journal->header.xgboost ? "another version of synod, of its modules or of XGBoost"
									   : "another version of synod or of its modules";
	} else if (found->hash_scenario != wanted->hash_scenario) {
		what = other_scenario(journal, file_bytes, words);
	} else if (found->n_runs != wanted->n_runs) {
		what = "a sweep with another number of runs";
	} else if (found->hash_schemas != wanted->hash_schemas) {
		what = "other tables or columns";
	}
	error->other = what != NULL;
	const char *way = "";
	if (found->version >= JOURNAL_VERSION && found->version <= JOURNAL_WITH_INPUTS) {
		way = found->hash_build != wanted->hash_build ? "save its runs with `synod merge --partial`, " : SAVE_ADVICE;
	}
	return !what ||
		results_fail(error,
			FOR_CALLER("cannot write %s: it would replace unfinished work of %s (%s); %sname another file, or "
					   "discard that work with [[--force|force=True]]"),
			journal->path, what, journal->path_journal, way);
}

/* Reads the list of input files behind a header, and sets *end to its end. Returns NULL if it is damaged. */
static char *read_inputs(int fd, const struct journal_head *found, uint64_t *end, uint64_t file_bytes)
{
	*end = sizeof(*found);
	return found->version % 2 == 0 ? read_part(fd, end, file_bytes) : memory_copy_text("");
}

/* Refuses runs that were made with other input files. */
static bool inputs_match(const struct journal *journal, const char *inputs, struct results_error *error)
{
	int n;
	const char *changed = inputs_differ(inputs, journal->header.inputs, false, &n);
	error->other = changed != NULL;
	return !changed ||
		results_fail(error,
			FOR_CALLER("cannot write %s: %.*s has changed since the unfinished runs in %s were made; " SAVE_ADVICE
					   "name another file, or discard them with [[--force|force=True]]"),
			journal->path, n, changed, journal->path_journal);
}

/* Reads an existing journal or starts a new one. */
static bool begin(struct journal *journal, bool resume, uint64_t file_bytes, struct results_error *error)
{
	XXH3_state_t *state = XXH3_createState();
	struct journal_head wanted = head_make(journal, state), found;
	XXH3_freeState(state);
	/* A journal without records can be replaced. */
	if (!resume || file_bytes <= sizeof(wanted)) {
		return write_head(journal, &wanted, error);
	}
	if (read_at(journal->fd, &found, sizeof(found), 0) != READ_WHOLE) {
		return cannot(journal, "read", error);
	}
	char *inputs = read_inputs(journal->fd, &found, &journal->end, file_bytes);
	uint64_t records = journal->end;
	if (inputs && found.version >= JOURNAL_VERSION) {
		free(read_part(journal->fd, &records, file_bytes));
	}
	if (inputs && file_bytes <= records) {
		free(inputs);
		return write_head(journal, &wanted, error);
	}
	/* The same sweep has the same description. Writing it again mends a damaged one. */
	bool good = head_matches(journal, &found, &wanted, file_bytes, error) && (inputs || damaged(journal, error)) &&
		inputs_match(journal, inputs, error) && (write_description(journal) || cannot(journal, "write", error)) &&
		scan(journal, file_bytes, error) && cut_end(journal, file_bytes, error);
	free(inputs);
	return good;
}

static bool open_file(struct journal *journal, bool resume, struct results_error *error)
{
	struct stat status;
	if (!place_check(journal->path, error)) {
		return false;
	}
	journal->fd = place_lock(journal->path_journal, journal->path, JOURNAL_MAGIC, &journal->locked, error);
	return journal->fd >= 0 && (fstat(journal->fd, &status) == 0 || cannot(journal, "read", error)) &&
		begin(journal, resume, (uint64_t)status.st_size, error);
}

/* Makes a journal struct without opening its file. */
static struct journal *create(const struct results_header *header, const struct table_schema schemas[TABLES_MAX],
	uint64_t n_runs, struct results_error *error)
{
	error->text[0] = '\0';
	error->other = false;
	struct journal *journal = memory_zeroed(1, sizeof(*journal));
	journal->fd = -1;
	journal->n_runs = journal->n_planned = n_runs;
	journal->offsets = memory_zeroed(n_runs, sizeof(*journal->offsets));
	journal->header = header_copy(header);
	for (int i = 0; i < TABLES_MAX; i++) {
		journal->schemas[i] = schema_copy(&schemas[i]);
		journal->extents[i].widths = memory_zeroed(schemas[i].n_columns, sizeof(size_t));
	}
	return journal;
}

struct journal *journal_open(const char *path, const struct results_header *header,
	const struct table_schema schemas[TABLES_MAX], uint64_t n_runs, bool resume, struct results_error *error)
{
	struct journal *journal = create(header, schemas, n_runs, error);
	journal->path = memory_copy_text(path);
	journal->path_partial = place_beside(path, ".partial");
	journal->path_journal = place_beside(path, ".journal");
	if (!open_file(journal, resume, error)) {
		journal_close(journal);
		return NULL;
	}
	return journal;
}

struct journal *journal_open_nameless(int fd, const struct results_header *header,
	const struct table_schema schemas[TABLES_MAX], uint64_t n_runs, struct results_error *error)
{
	struct journal *journal = create(header, schemas, n_runs, error);
	struct stat status = {0};
	journal->fd = fd >= 0 ? fd : system_nameless_file();
	if (fd < 0 && journal->fd >= 0) {
		fcntl(journal->fd, F_SETFD, 0); /* the program keeps the file if it starts again after a crash */
	}
	if (journal->fd < 0 || fstat(journal->fd, &status) != 0 || !begin(journal, true, (uint64_t)status.st_size, error)) {
		journal_close(journal);
		return NULL;
	}
	return journal;
}

int journal_descriptor(const struct journal *journal)
{
	return journal->fd;
}

void journal_close(struct journal *journal)
{
	if (!journal) {
		return;
	}
	if (journal->fd >= 0) {
		close(journal->fd);
	}
	for (int i = 0; i < TABLES_MAX; i++) {
		schema_finish(&journal->schemas[i]);
		free(journal->extents[i].widths);
	}
	header_finish(&journal->header);
	free(journal->offsets);
	free(journal->numbers);
	free(journal->path_journal);
	free(journal->path_partial);
	free(journal->path);
	free(journal);
}

bool journal_is_locked(const struct journal *journal)
{
	return journal->locked;
}

bool journal_holds(const struct journal *journal, uint64_t run)
{
	assert(run < journal->n_runs);
	return journal->offsets[run] != 0;
}

uint64_t journal_count(const struct journal *journal)
{
	return journal->n_held;
}

/* A journal without a name only serves for a summary, which needs the table of runs. */
static bool keeps(const struct journal *journal, enum table_id table)
{
	return journal->path || table == TABLE_RUNS;
}

/* Removes a partially written record. If that fails, the next record overwrites it, or its checksum reveals it. */
static bool cannot_append(struct journal *journal, struct results_error *error)
{
	cannot(journal, "write", error);
	bool cut = ftruncate(journal->fd, (off_t)journal->end) == 0;
	(void)cut;
	return false;
}

bool journal_append(struct journal *journal, uint64_t run, const struct run_blocks *blocks, struct results_error *error)
{
	assert(!journal_holds(journal, run));
	error->text[0] = '\0';
	static const struct block none;
	const struct block *kept[TABLES_MAX];
	for (int i = 0; i < TABLES_MAX; i++) {
		kept[i] = keeps(journal, i) ? &blocks->tables[i] : &none;
	}
	uint64_t bytes = record_write(journal->fd, journal->schemas, run, kept, journal->end);
	if (bytes == 0) {
		return cannot_append(journal, error);
	}
	hold(journal, run, journal->end, bytes, blocks->tables);
	return true;
}

bool journal_append_packed(
	struct journal *journal, const unsigned char *packed, size_t n_bytes, struct results_error *error)
{
	error->text[0] = '\0';
	struct iovec part = {(void *)(uintptr_t)packed, n_bytes};
	if (!write_at(journal->fd, &part, 1, journal->end)) {
		return cannot_append(journal, error);
	}
	struct record_buffer buffer = {0};
	bool whole = read_record(journal, journal->end, journal->end + n_bytes, &buffer) == READ_WHOLE &&
		buffer.layout.bytes == n_bytes && !journal_holds(journal, buffer.run);
	if (whole) {
		struct block blocks[TABLES_MAX];
		for (int i = 0; i < TABLES_MAX; i++) {
			blocks[i] = record_block(journal->schemas, &buffer, i);
		}
		hold(journal, buffer.run, journal->end, n_bytes, blocks);
	}
	free(buffer.bytes);
	return whole || results_fail(error, "another process sent damaged rows of a run");
}

bool journal_visit(struct journal *journal, journal_visitor *visit, void *context, struct results_error *error)
{
	struct record_buffer buffer = {0};
	bool read = true;
	for (uint64_t run = 0; run < journal->n_runs && read; run++) {
		if (journal->offsets[run] == 0) {
			continue;
		}
		read = read_record(journal, journal->offsets[run], journal->end, &buffer) == READ_WHOLE ||
			cannot(journal, "read", error);
		if (read) {
			struct block block = record_block(journal->schemas, &buffer, TABLE_RUNS);
			visit(context, &journal->schemas[TABLE_RUNS], &block);
		}
	}
	free(buffer.bytes);
	return read;
}

/* --- Completing --- */

bool journal_keep(struct journal *journal, bool (*wanted)(const void *context, uint64_t run), const void *context,
	struct results_error *error)
{
	uint64_t n_held = journal->n_held;
	for (uint64_t run = 0; run < journal->n_runs; run++) {
		if (journal->offsets[run] != 0 && !wanted(context, run)) {
			journal->offsets[run] = 0;
			journal->n_held--;
		}
	}
	if (journal->n_held == n_held) {
		return true;
	}
	for (int i = 0; i < TABLES_MAX; i++) {
		journal->extents[i].n_rows = 0;
		memset(journal->extents[i].widths, 0, journal->schemas[i].n_columns * sizeof(size_t));
	}
	struct record_buffer buffer = {0};
	bool read = true;
	for (uint64_t run = 0; run < journal->n_runs && read; run++) {
		if (journal->offsets[run] == 0) {
			continue;
		}
		struct block blocks[TABLES_MAX];
		read = read_record(journal, journal->offsets[run], journal->end, &buffer) == READ_WHOLE ||
			cannot(journal, "read", error);
		for (int i = 0; i < TABLES_MAX && read; i++) {
			blocks[i] = record_block(journal->schemas, &buffer, i);
		}
		if (read) {
			measure(journal, blocks);
		}
	}
	free(buffer.bytes);
	return read;
}

bool journal_add_notes(struct journal *journal, const char *notes, const char *records, struct results_error *error)
{
	assert(journal->header.notes == NULL);
	journal->header.notes = memory_copy_text(notes);
	journal->header.note_records = memory_copy_text(records);
	uint64_t end = journal->end;
	return (write_part(journal->fd, notes, strlen(notes), &end) &&
			   write_part(journal->fd, records, strlen(records), &end)) ||
		cannot_append(journal, error);
}

static bool write_runs(struct journal *journal, struct writer *writer, struct results_error *error)
{
	struct record_buffer buffer = {0};
	bool written = true;
	for (uint64_t run = 0; run < journal->n_runs && written; run++) {
		if (journal->offsets[run] == 0) {
			continue;
		}
		switch (read_record(journal, journal->offsets[run], journal->end, &buffer)) {
		case READ_FAILED:
			written = cannot(journal, "read", error);
			break;
		case READ_SHORT:
			written = results_fail(error, "cannot read run %llu back from %s: another program changed the journal",
				(unsigned long long)run, journal->path_journal);
			break;
		case READ_WHOLE:
			for (int i = 0; i < TABLES_MAX && written; i++) {
				struct block block = record_block(journal->schemas, &buffer, i);
				written = writer_append(writer, i, &block, error);
			}
			break;
		}
	}
	free(buffer.bytes);
	return written;
}

static bool write_partial(struct journal *journal, struct results_error *error)
{
	struct writer *writer = writer_create(
		journal->path_partial, &journal->header, journal->schemas, journal->extents, error);
	if (!writer) {
		return false;
	}
	bool written = write_runs(journal, writer, error);
	return writer_close(writer, written, error);
}

bool journal_complete(struct journal *journal, struct results_error *error)
{
	assert(journal->path);
	error->text[0] = '\0';
	bool complete = write_partial(journal, error) && place_rename(journal->path_partial, journal->path, error);
	/* The journal is removed last, while it is still locked. */
	if (complete) {
		unlink(journal->path_journal);
	}
	journal_close(journal);
	return complete;
}

/* --- Saving the runs of an unfinished sweep --- */

/* A journal with the sweep that the file describes, but without the file. NULL: it is no journal, or has no description. */
static struct journal *create_described(int fd, uint64_t file_bytes, struct results_error *error)
{
	struct journal_head head;
	if (read_at(fd, &head, sizeof(head), 0) != READ_WHOLE ||
		memcmp(head.magic, JOURNAL_MAGIC, sizeof(head.magic)) != 0 || head.version < JOURNAL_VERSION ||
		head.version > JOURNAL_WITH_INPUTS) {
		return NULL;
	}
	uint64_t start;
	char *inputs = read_inputs(fd, &head, &start, file_bytes);
	uint64_t end = start;
	char *bytes = inputs ? read_part(fd, &end, file_bytes) : NULL;
	struct arena arena = {0};
	struct results_header header = {0};
	struct table_schema schemas[TABLES_MAX] = {0};
	struct journal *journal = NULL;
	if (bytes && head.check == XXH3_64bits(&head, offsetof(struct journal_head, check)) &&
		description_read(bytes, end - start - sizeof(struct part_head), &arena, &header, schemas)) {
		header.shard = "(unfinished)";
		header.inputs = head.version == JOURNAL_WITH_INPUTS ? inputs : NULL;
		journal = create(&header, schemas, 0, error);
		journal->n_planned = head.n_runs;
		journal->end = end;
	} else {
		results_fail(error, "its header is damaged");
	}
	arena_finish(&arena);
	free(bytes);
	free(inputs);
	return journal;
}

static void renumber(struct journal *journal, uint64_t file_bytes)
{
	struct record_buffer buffer = {0};
	size_t n = 0, capacity = 0;
	uint64_t *numbers = memory_grow(NULL, sizeof(*numbers), 1, &capacity), at = journal->end;
	for (; at < file_bytes && read_record(journal, at, file_bytes, &buffer) == READ_WHOLE; at += buffer.layout.bytes) {
		numbers = memory_grow(numbers, sizeof(*numbers), n + 1, &capacity);
		numbers[n++] = buffer.run;
	}
	free(buffer.bytes);
	sort_stable(numbers, n, sizeof(*numbers), order_integers);
	journal->numbers = numbers;
	journal->n_runs = n;
	free(journal->offsets);
	journal->offsets = memory_zeroed(n, sizeof(*journal->offsets));
}

struct journal *journal_read(const char *path, struct results_error *error)
{
	struct stat status;
	error->text[0] = '\0';
	int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0) {
		return NULL;
	}
	struct journal *journal = fstat(fd, &status) == 0 ? create_described(fd, (uint64_t)status.st_size, error) : NULL;
	if (journal == NULL) {
		close(fd);
		return NULL;
	}
	journal->fd = fd;
	journal->path_journal = memory_copy_text(path);
	renumber(journal, (uint64_t)status.st_size);
	if (!scan(journal, (uint64_t)status.st_size, error)) {
		journal_close(journal);
		return NULL;
	}
	uint64_t end = journal->end;
	journal->header.notes = read_part(fd, &end, (uint64_t)status.st_size);
	journal->header.note_records = read_part(fd, &end, (uint64_t)status.st_size);
	return journal;
}

const struct results_header *journal_header(const struct journal *journal)
{
	return &journal->header;
}

bool journal_complete_later(struct journal *journal, const char *path, struct results_error *error)
{
	assert(journal->path == NULL);
	if (journal->n_held < journal->n_planned) {
		results_fail(error, "%s lacks runs: continue it with `synod run`", journal->path_journal);
		journal_close(journal);
		return false;
	}
	free((void *)(uintptr_t)journal->header.shard);
	journal->header.shard = NULL;
	journal->path = memory_copy_text(path);
	journal->path_partial = place_beside(path, ".partial");
	return journal_complete(journal, error);
}

bool journal_save(const struct journal *from, const char *path, struct results_error *error)
{
	struct stat own, beside;
	char *path_beside = place_beside(path, ".journal");
	bool is_own = fstat(from->fd, &own) == 0 && stat(path_beside, &beside) == 0 && own.st_dev == beside.st_dev &&
		own.st_ino == beside.st_ino;
	free(path_beside);
	if (is_own) {
		error->other = true;
		return results_fail(
			error, "cannot write %s: it is the result of the unfinished sweep itself; name another file", path);
	}
	struct journal *to = journal_open(path, &from->header, from->schemas, from->n_runs, false, error);
	struct record_buffer buffer = {0};
	bool good = to != NULL;
	for (uint64_t run = 0; run < from->n_runs && good; run++) {
		if (from->offsets[run] == 0) {
			continue;
		}
		good = read_record(from, from->offsets[run], from->end, &buffer) == READ_WHOLE || cannot(from, "read", error);
		struct run_blocks blocks;
		for (int i = 0; i < TABLES_MAX && good; i++) {
			blocks.tables[i] = record_block(from->schemas, &buffer, i);
		}
		good = good && journal_append(to, run, &blocks, error);
	}
	free(buffer.bytes);
	if (!good) {
		journal_close(to);
	}
	return good && journal_complete(to, error);
}
