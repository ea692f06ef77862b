/* Result files in readable form: a summary, and tables as CSV. */
#ifndef RESULTS_SHOW_H
#define RESULTS_SHOW_H

#include "base/json.h"
#include "results/kpi.h"
#include "results/results.h"
#include "results/verdict.h"

/* Prints a summary of a file: its description, tables and columns, its runs with the columns of `kpis` that
 * `synod run` shows (at most 40 runs), and the verdicts. Violated invariants are counted,
 * with a sentence for the first of each and a command that reproduces it. Conditions (results/where.h) select
 * runs. Returns 0, or -1 with `error` set. */
int results_show(struct results_file *file, const char *const *where, size_t n_where, const struct kpi *const *kpis,
	size_t n_kpis, FILE *out, struct results_error *error);

/* Prints the first run of each verdict but `completed`, and the violations. Returns 0, or -1 with `error` set. */
int results_show_endings(struct results_file *file, FILE *out, struct results_error *error);

/* Prints a table as CSV: a line of column names, then one line for each row. Numbers have 17 significant
 * digits, which preserve all bits, and undefined ones are NaN. Quoting follows RFC 4180, and lines end in a
 * line feed. With `as_json`, prints {"table": its name, "rows": [an object for each row]} instead, in which undefined
 * numbers are null. Conditions select the rows of matching runs. Memory does not grow with the table. Returns 0, or
 * -1 with `error` set, also if the file has no such table. */
int results_show_table(struct results_file *file, const char *table, const char *const *where, size_t n_where,
	bool as_json, FILE *out, struct results_error *error);

/* Prints any rows in the same two forms. The schema must outlive the printer. */
struct table_printer {
	const struct table_schema *schema;
	bool as_json;
	struct json json;
};
struct table_printer table_printer_begin(const char *name, const struct table_schema *schema, bool as_json, FILE *out);
void table_printer_row(struct table_printer *printer, const struct block *block, size_t row);
void table_printer_end(struct table_printer *printer);

/* Writes a table as python/synod/result.py reads it. A line of JSON names the file's `tables` and describes the
 * `columns`. Then come parts: the numbers of their rows and of their bytes of text, the cells, and the text. Numbers and
 * cells have 8 bytes, as in struct block. Returns 0, or -1 with `error` set. */
int results_show_binary(struct results_file *file, const char *table, FILE *out, struct results_error *error);

/* The same for the runs in a journal, whose schema is `runs`. */
bool journal_show_binary(
	struct journal *journal, const struct table_schema *runs, FILE *out, struct results_error *error);
/* Turns a journal from journal_read, which has all runs of its sweep, into the result `path`, and closes it. */
bool journal_complete_later(struct journal *journal, const char *path, struct results_error *error);

/* Properties of a command that result files do not contain. */
struct show_command {
	bool by_client; /* submitted by a client with a node of its own, not by a validator's gateway */
	bool reads;
};

/* Information from the registries, by the names in a file. */
struct show_words {
	const char *(*view)(const char *protocol);        /* the protocol's word for a view; NULL: none, or an unknown
													   * protocol */
	struct show_command (*command)(const char *kind); /* zeroed for an unknown kind */
};

/* Describes the life of one transaction in sentences, from its submission to its answer, with the outcome of
 * its item if recorded. Returns 0. Returns 1 with `error` set if transactions are not recorded (the error
 * names the setting) or if the run has no such transaction. Returns -1 with `error` set if the file cannot be
 * read. Memory does not grow with the table. */
int results_show_transaction(struct results_file *file, int64_t run, int64_t transaction,
	const struct show_words *words, FILE *out, struct results_error *error);

/* Output formats for a history. */
enum show_history {
	HISTORY_EDN,       /* for Jepsen's checkers Elle and Knossos: one map for each line */
	HISTORY_JSON,      /* the same as a list of JSON objects */
	HISTORY_PORCUPINE, /* the format of key-value logs in Porcupine's tests */
};

/* Prints the requests of a run's clients and their answers, in order.
 *
 * With a `key`, the history contains reads and writes of this key as a register. It begins with a write of
 * -1, which reads return before the first real write. With -1, the history contains all keys, and each
 * command of `kv` is a transaction with one operation.
 *
 * Returns 0. Returns 1 with `error` set if the file has no such history or the format cannot express it, and
 * -1 if the file cannot be read. */
int results_show_history(
	struct results_file *file, int64_t run, enum show_history how, int64_t key, FILE *out, struct results_error *error);

/* The words that follow "run 3" in a sentence, such as "is stalled" or "hit a limit". */
const char *verdict_predicate(enum verdict verdict);

#endif
