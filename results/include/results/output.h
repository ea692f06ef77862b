/* Files that commands write. Every command opens its outputs here, so that the same rules hold for all.
 *
 * - A file that the same command reads is never an output.
 * - An existing file is replaced only if it is empty, or is recognised as an earlier output of the same kind. All others need
 *   --force. Having the same format is not enough, since users write pages, tables and images too.
 * - A known extension of another format gets a note. A result is never called .csv or .json.
 * - A second writer of the same file is refused.
 * - The old file stays whole until the new one is complete. Links keep pointing to it, and devices and pipes are
 *   written directly. */
#ifndef RESULTS_OUTPUT_H
#define RESULTS_OUTPUT_H

#include "results/results.h"

struct output_kind {
	const char *endings; /* the extensions that fit, separated by blanks, the usual one first; NULL: any */
	const char *begins;  /* the first characters of every file of this kind, at most 64; NULL: the caller checks them */
	/* If a user's file may begin in the same way, an earlier output must also contain one of these texts. */
	const char *marks[2];
	/* Files that the command reads. */
	const char *const *inputs;
	size_t n_inputs;
	bool force;      /* replace any existing file */
	bool always_new; /* replace no file of the same kind either, since users edit them */
	bool is_foreign; /* the caller knows that an existing file is no earlier output, whatever it contains */
};

struct output {
	FILE *file;
	char *path, *partial; /* the complete file, and its name until then; NULL: `file` is written directly */
};

/* May the command write to `path`? If not, `error` has the reason, and error->other is true if another name helps.
 * Prints the notes. */
bool output_check(const char *path, const struct output_kind *kind, struct results_error *error);

/* Is the extension that of a well-known format? */
bool output_names_format(const char *path);
/* Returns true if the text is within the first 16 KiB of the file. */
bool output_has_mark(const char *path, const char *mark);

/* Opens output->file. After an error, output_close does nothing. */
bool output_open(struct output *output, const char *path, const struct output_kind *kind, struct results_error *error);
/* Keeps other writers away after output_close, until the caller closes the returned descriptor; -1: there is no lock. */
int output_keep_lock(const struct output *output);
/* With `keep`, the new file gets its name. Without, or if a write has failed, nothing changes. */
bool output_close(struct output *output, bool keep, struct results_error *error);

/* Gives the name `path` to a complete file that another program has written. */
bool output_move(const char *from, const char *path, const struct output_kind *kind, struct results_error *error);

#endif
