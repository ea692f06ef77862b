/* Tells which notes and other sentences a command prints. Each command must succeed, and must not redirect its output. */
#ifndef TEST_PRINTED_NOTES_H
#define TEST_PRINTED_NOTES_H

#include "note_codes.h"
#include "program.h"
#include "prose.h"

#include "base/for_python.h"

#define RECORD_OF_NOTE RECORD_MARK "note"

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

/* Compares all sentences on both streams, as assert_prose does. The notes have their words. */
static inline void expect_words(const char *command, const char *wanted)
{
	char *wide, *text;
	assert_true(asprintf(&wide, "export COLUMNS=9999; %s", command) > 0);
	struct output output = finish(start(wide));
	if (output.status != 0) {
		fail_msg("`%s` gave %d:\n%s\n%s", command, output.status, output.out, output.err);
	}
	assert_true(asprintf(&text, "%s%s", output.out, output.err) >= 0);
	output_free(&output);
	free(wide);
	assert_prose(text, wanted);
}

/* The same, but each note is only its code. */
static inline void expect_prose(const char *command, const char *wanted)
{
	char *called;
	assert_true(asprintf(&called, "export " CALLER_VARIABLE "=test; %s", command) > 0);
	expect_words(called, wanted);
	free(called);
}

/* Removes the sentences on the setup from a caption. */
#define WITHOUT_SETUP " | sed -E 's/ ?(System|Workload|Trouble|Defence): ([^.]|[.][^ ])*[.]//g'"
/* Prints the other sentences of the caption in a figure's script. */
#define CAPTION_OF(script) "grep 'left tc rgb grey_note' " script " | cut -d \"'\" -f 2 | paste -s -d ' '" WITHOUT_SETUP

#endif
