/* Result files (HDF5, format 2): journal, writer and reader.
 *
 * 1. Each finished run is appended to a journal beside the result file (`OUT.h5.journal`), in any order.
 *    Reading drops a record that is incomplete because the program was killed.
 * 2. When all runs are finished, one pass writes `OUT.h5.partial` in order of runs, flushes and syncs it.
 * 3. The file is renamed to its final name, and the journal is removed.
 *
 * A file with its final name is therefore complete, and its bytes depend only on the sweep.
 *
 * `error` describes errors of the environment in a sentence with the path and the cause. */
#ifndef RESULTS_RESULTS_H
#define RESULTS_RESULTS_H

#include "results/table.h"

#include <stdbool.h>
#include <stdio.h>

#define RESULTS_FORMAT "synod-results"
#define RESULTS_FORMAT_VERSION 2 /* of written files; version 1 can also be read */

struct results_error {
	char text[512];
	bool other; /* the existing file belongs to another scenario or version: an error of the user, not of the disk */
};

/* The file's description: the attributes of `/`. */
struct results_header {
	const char *scenario; /* the scenario's text, with every --set applied */
	const char *synod_version;
	const char *source;  /* git describe of the build */
	const char *modules; /* loaded modules: "NAME DIGEST, ..."; NULL: none */
	uint64_t seed;
	bool compress; /* the tables are compressed */
	/* The data files and programs that the runs have read: a line "DIGEST  NAME" for each, as `xxh128sum` prints it;
	 * "unknown" is the digest of a pipe. NULL: none, or the file is older than these digests. */
	const char *inputs;
	const char *shard;    /* "1/3": the file contains a part of the sweep's runs, numbered from 0/3; NULL: all runs */
	const char *tables;   /* lines for people about the rows and columns of the data files; NULL: none */
	const char *settings; /* the text of results/settings.h; NULL: the file is from before 0.6 */
	const char *notes;    /* a line for each note on the runs together; NULL: they were not stored */
	const char *note_records; /* a line for each of these notes (base/note_list.h); NULL: the file is from before 0.8 */
	const char *xgboost;      /* the library's version; NULL: no point uses it, or the file is from before 1.1 */
};

/* The first file in `old` that has another digest in `new`, which are `inputs` of two headers. Returns the length of its
 * name in *n, or NULL if none has changed. Files that only one of them lists belong to different scenarios. */
const char *inputs_changed(const char *old, const char *new, int *n);

/* Do both headers store a version of XGBoost, and do these differ? */
bool results_other_xgboost(const struct results_header *a, const struct results_header *b);

#define PROGRAM_WORDS_BYTES 160

/* Says in `words` how the program that wrote `header` differs from that of `own`, as in "another version of synod (0.5.0,
 * COMMIT)". Returns NULL if their versions, commits and modules are equal, and so are their versions of XGBoost if both
 * have one. */
const char *results_other_program(
	const struct results_header *header, const struct results_header *own, char words[PROGRAM_WORDS_BYTES]);

/* The rows of one finished run. The sweep defines their schemas. */
struct run_blocks {
	struct block tables[TABLES_MAX];
};

void run_blocks_finish(struct run_blocks *blocks);

/* The kinds of existing files under the name of a new result. */
enum results_found {
	FOUND_NOTHING,        /* also a file that `force` may replace, or something that is not a file, which
						   * journal_open reports */
	FOUND_FINISHED,       /* the complete result of this sweep or shard, so that no run is left */
	FOUND_PART,           /* a shard of this sweep, while the whole sweep is wanted */
	FOUND_OTHER_SCENARIO, /* written by this version of synod; sets `error` */
	FOUND_OTHER_INPUTS,   /* a file that its runs have read has changed; sets `error` */
	FOUND_OTHER_VERSION,  /* sets `error` */
	FOUND_FOREIGN,        /* not a result of synod, and never replaced; sets `error` */
	FOUND_UNREADABLE,     /* a damaged result; sets `error` */
};
enum results_found results_find(
	const char *path, const struct results_header *header, bool force, struct results_error *error);
/* Does a journal, or another file with its name, exist beside the result? */
bool results_begun(const char *path);
/* Moves this journal, whose lock the caller holds, beside the result. A journal that is there already stays. */
bool results_adopt_journal(const char *path, const char *journal_path, struct results_error *error);

/* The journal. It is not thread-safe: the caller must hold a lock during journal_append. */
struct journal;

/* Opens the journal beside `path` for a sweep of n_runs. It contains `header` and the schemas, and a journal
 * of another scenario, version or schema, or of changed inputs, is refused. With `resume`, an existing journal is read, and its runs
 * count as finished. Otherwise the journal starts empty. Files of other programs are never overwritten, also
 * not through links. NULL on error. */
struct journal *journal_open(const char *path, const struct results_header *header,
	const struct table_schema schemas[TABLES_MAX], uint64_t n_runs, bool resume, struct results_error *error);
/* Opens a journal without a name or a later result file. It keeps the rows of /runs in memory, for a process
 * that replaces this one after a crash. `fd` is the descriptor that such a process has inherited, or -1. NULL
 * on error. */
struct journal *journal_open_nameless(int fd, const struct results_header *header,
	const struct table_schema schemas[TABLES_MAX], uint64_t n_runs, struct results_error *error);
int journal_descriptor(const struct journal *journal);
/* False: the file system does not support locks (some network file systems), so a second synod could write to
 * the same journal. */
bool journal_is_locked(const struct journal *journal);
bool journal_holds(const struct journal *journal, uint64_t run);
uint64_t journal_count(const struct journal *journal);
/* Appends one run and flushes it to the operating system. */
bool journal_append(
	struct journal *journal, uint64_t run, const struct run_blocks *blocks, struct results_error *error);
/* Passes the rows of /runs (one for each stored run) to `visit`, in order of runs. */
typedef void journal_visitor(void *context, const struct table_schema *schema, const struct block *row);
bool journal_visit(struct journal *journal, journal_visitor *visit, void *context, struct results_error *error);
/* Serialises a run's rows, so that another process can append them to its journal. The first `before` bytes
 * are free for the caller, who frees the memory. */
unsigned char *run_pack(const struct table_schema schemas[TABLES_MAX], uint64_t run, const struct run_blocks *rows,
	size_t before, size_t *n_bytes);
/* Appends the output of run_pack for a run that the journal does not contain yet. Refuses damaged data. */
bool journal_append_packed(
	struct journal *journal, const unsigned char *packed, size_t n_bytes, struct results_error *error);
/* Excludes unwanted runs from the result. */
bool journal_keep(struct journal *journal, bool (*wanted)(const void *context, uint64_t run), const void *context,
	struct results_error *error);
/* Sets the header's notes after the last run. They also stay in the journal's file until the sweep is continued. */
bool journal_add_notes(struct journal *journal, const char *notes, const char *records, struct results_error *error);
/* Closes the journal and keeps its file for --resume. */
void journal_close(struct journal *journal);
/* Writes the result file from the journal's runs, renames it to its final name and removes the journal. The
 * journal is closed in any case, and its file remains after an error. */
bool journal_complete(struct journal *journal, struct results_error *error);

/* Opens the journal of an unfinished sweep for journal_save, whichever version from 0.3 on has written it. Its header's `shard`
 * is "(unfinished)". NULL without an error: the file is no such journal. */
struct journal *journal_read(const char *path, struct results_error *error);
const struct results_header *journal_header(const struct journal *journal);
/* Writes the runs of such a journal as a result, and leaves the journal as it is. */
bool journal_save(const struct journal *from, const char *path, struct results_error *error);

/* Reading. A file is opened as a whole and read table by table. */
struct results_file;

struct results_file *results_open(const char *path, struct results_error *error);
void results_close(struct results_file *file);
/* The XXH3-128 of the file's content, as stated in its first lines, in hexadecimal; "" for files without a
 * digest (format 1). */
void results_digest(const char *path, char digest[33]);
const struct results_header *results_header(const struct results_file *file);
/* Returns a table, which is read at its first use and belongs to the file. NULL if the file has no such table
 * (`error` stays empty), or if it cannot be read (`error` states the cause). */
const struct block *results_table(
	struct results_file *file, enum table_id table, const struct table_schema **schema, struct results_error *error);
/* Reading in portions, for tables too large for memory. Returns the table's schema, which belongs to the
 * file, or NULL if the file has no such table. */
const struct table_schema *results_schema(const struct results_file *file, enum table_id table);
/* The table's number in this file, whether the file contains it or not; TABLE_NONE: no table has this name. */
enum table_id results_find_table(const struct results_file *file, const char *name);
uint64_t results_n_rows(const struct results_file *file, enum table_id table);

/* Replaces the block's rows by n_rows rows of the table, beginning with `first`. */
[[nodiscard]] bool results_read(struct results_file *file, enum table_id table, uint64_t first, size_t n_rows,
	struct block *block, struct results_error *error);
/* Index of a column by name, or -1. */
int schema_find(const struct table_schema *schema, const char *name);
/* A column of texts in /runs has this prefix if a KPI of a module or a script has its name. */
#define YIELDED_PREFIX "synod_"
/* The index of the column of texts with this name, with or without that prefix, or -1. */
int schema_find_text(const struct table_schema *schema, const char *name);

#endif
