/* Collects a user's errors with their positions and prints them in the order of the file.
 *
 * Each error is printed once, even if it occurs at many points of a sweep. The source line is copied with the
 * error, so that the collection can outlive the source. */
#ifndef DIAGNOSTICS_H
#define DIAGNOSTICS_H

#include "base/text.h"
#include "scenarios/scenario.h"

/* The maximum number of errors, and of notes. More would not help the reader. */
#define DIAGNOSTICS_MAX 100

/* A text with positions. */
struct source {
	const char *name; /* the name in messages: a file name or `--set K=V` */
	const char *text;
	size_t n_bytes;
	unsigned rank;  /* sources are printed in this order */
	bool has_lines; /* positions have a line and column; false for --set */
	bool is_passed; /* standard input or --set, whose text a user of Python has never seen */
	bool is_stored; /* the text of a result, whose defaults may name the keys of any release */
	bool has_runs;  /* its runs exist already, so that an ambiguous input file is no reason to refuse it */
};

struct place {
	const struct source *source; /* NULL: the message does not refer to a text */
	uint32_t line, column;       /* from 0, in characters; line UINT32_MAX: the whole source */
};

#define PLACE_WHOLE UINT32_MAX

/* Moves the place over the first character of text[0..n) or over a line break. Returns its bytes. */
size_t place_advance(struct place *place, const char *text, size_t n);

/* Adds an error, unless the same text exists for the same position. */
void diagnostics_error(struct diagnostics *diagnostics, struct place place, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* Adds an error about a value that breaks a rule. `rule` is any text that identifies the key and its requirement. Further
 * errors with the same rule are only counted, since a swept key can have thousands of wrong values. NULL: no rule. */
void diagnostics_wrong_value(struct diagnostics *diagnostics, struct place place, const char *rule, const char *format,
	...) __attribute__((format(printf, 4, 5)));
/* Adds a note to the latest error, or does nothing if that error was a repetition. */
void diagnostics_note(struct diagnostics *diagnostics, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Tells programs the kind of the latest error, which is a literal, and the dotted path of its key. */
void diagnostics_code(struct diagnostics *diagnostics, const char *code, const char *key);
/* Adds a remark, which is not an error and is printed as `note`. */
void diagnostics_warning(struct diagnostics *diagnostics, struct place place, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* Moves all messages of `from` to `to` and leaves `from` empty. With `reason`, they become remarks that begin
 * with this text. */
void diagnostics_move(struct diagnostics *from, struct diagnostics *to, const char *reason);
/* Has the maximum number of errors been reached? */
bool diagnostics_full(const struct diagnostics *diagnostics);
/* The text of the error that was added first; NULL: there is none. */
const char *diagnostics_first_error(const struct diagnostics *diagnostics);

#endif
