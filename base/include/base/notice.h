/* Messages to the user, mostly on standard error. Code that has no caller to report to, such as a script in the middle of a run,
 * uses them too. Each line is written whole, also if several threads write.
 *
 * A message begins with a label, such as "synod: note: ". The Python package gets a record in its place: the kind of the message
 * and its code, if it has one, between two invisible marks. */
#ifndef BASE_NOTICE_H
#define BASE_NOTICE_H

enum notice_kind {
	NOTICE_REMARK, /* says what the program is doing, or has done */
	NOTICE_NOTE,
	NOTICE_ERROR,
};

/* The usual label of this kind, or its record. */
const char *notice_label(enum notice_kind kind);

/* The given label, or a record with this code, which may be NULL. The result lasts until the end of the statement. */
#define NOTICE_LABEL(label, kind, code) (notice_own_label(label, kind, code).text)
struct notice_label {
	char text[1024];
};
struct notice_label notice_own_label(const char *label, enum notice_kind kind, const char *code);

/* These write the label, the sentence and a newline. */
void notice_note(const char *format, ...) __attribute__((format(printf, 1, 2)));
void notice_remark(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* Writes a line that a user's script has printed, after the script's name. `line` ends with its newline. */
void notice_relay(const char *name, const char *line);

/* Reports a programming error, and aborts. */
[[noreturn]] void notice_abort(const char *why);

#endif
