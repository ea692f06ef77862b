/* Tells by their codes which notes a command prints. Each command must succeed, and must not redirect its output. */
#ifndef TEST_PRINTED_NOTES_H
#define TEST_PRINTED_NOTES_H

#include "note_codes.h"
#include "program.h"

#include "base/for_python.h"

/* With CALLER_VARIABLE, a note begins with this text and its code (base/notice.h). */
#define RECORD_OF_NOTE "\u2064note"

static inline bool has_record(const char *text, const char *code)
{
	assert_declared(code);
	for (const char *at = text; (at = strstr(at, RECORD_OF_NOTE)) != nullptr;) {
		at += strlen(RECORD_OF_NOTE);
		at += strspn(at, " \n"); /* the line may be wrapped here */
		const size_t n = strspn(at, "abcdefghijklmnopqrstuvwxyz-");
		if (n == strlen(code) && strncmp(at, code, n) == 0) {
			return true;
		}
	}
	return false;
}

/* `codes` ends with nullptr. */
static inline void expect_codes(const char *command, bool are_wanted, const char *const *codes)
{
	setenv(CALLER_VARIABLE, "test", 1);
	const pid_t pid = start(command);
	unsetenv(CALLER_VARIABLE);
	struct output output = finish(pid);
	for (; *codes != nullptr; codes++) {
		const bool is_printed = has_record(output.out, *codes) || has_record(output.err, *codes);
		if (output.status != 0 || is_printed != are_wanted) {
			fail_msg("`%s` gave %d, and %s the note `%s`:\n%s\n%s", command, output.status,
				is_printed ? "printed" : "did not print", *codes, output.out, output.err);
		}
	}
	output_free(&output);
}

/* The command prints a note with each of the codes, or with none of them. */
#define expect_noted(command, ...) expect_codes(command, true, (const char *const[]){__VA_ARGS__, nullptr})
#define expect_not_noted(command, ...) expect_codes(command, false, (const char *const[]){__VA_ARGS__, nullptr})

#endif
