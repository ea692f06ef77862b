/* Lines on standard error from code that has no caller to report to, such as a script in the middle of a run. Each line is
 * written whole, also if several threads write. */
#ifndef BASE_NOTICE_H
#define BASE_NOTICE_H

/* Writes "synod: note: ", the sentence and a newline. */
void notice_note(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* Writes a line that a user's script has printed, after the script's name. `line` ends with its newline. */
void notice_relay(const char *name, const char *line);

/* Reports a programming error, and aborts. */
[[noreturn]] void notice_abort(const char *why);

#endif
