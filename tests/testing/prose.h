/* Compares all the sentences of an output. A test that only forbids a sentence would pass for ever once the sentence is
 * reworded, whereas this comparison fails for any added sentence. */
#ifndef TESTING_PROSE_H
#define TESTING_PROSE_H

#include "test.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* With CALLER_VARIABLE, a message begins with a record: its kind and its code between two marks (base/notice.h). */
#define RECORD_MARK "\u2064"
#define LETTERS_OF_CODE "abcdefghijklmnopqrstuvwxyz-_"

/* The lines of a table, and those that quote a scenario, are no prose. */
static inline bool is_prose(const char *line)
{
	const bool is_quoted = line[strspn(line, " 0123456789")] == '|';
	return !is_quoted && strstr(line + strspn(line, " "), "  ") == nullptr;
}

static inline void write_prose(const char *line, FILE *out)
{
	const char *record = strstr(line, RECORD_MARK);
	if (record != nullptr) {
		const char *kind = record + strlen(RECORD_MARK), *after = kind + strspn(kind, LETTERS_OF_CODE);
		const char *name = *after == ' ' && islower((unsigned char)after[1]) ? after + 1 : kind;
		fprintf(out, "[%.*s]", (int)strspn(name, LETTERS_OF_CODE), name);
		return;
	}
	for (const char *at = line + strspn(line, " "); at[strspn(at, " ")] != '\0'; at++) {
		if (!isdigit((unsigned char)*at) || (at > line && isalnum((unsigned char)at[-1]))) {
			fputc(*at, out);
			continue;
		}
		fputc('#', out);
		while (isdigit((unsigned char)at[1]) || (at[1] == '.' && isdigit((unsigned char)at[2]))) {
			at++;
		}
	}
}

/* The text's prose must equal `wanted`, in which blanks separate the lines and each number is `#`. A message with a record
 * is its code in brackets, or else its kind, as in `[note]`. This function changes and frees the text. */
static inline void assert_prose(char *text, const char *wanted)
{
	assert_non_null(text);
	char *prose;
	size_t n;
	FILE *out = open_memstream(&prose, &n);
	assert_non_null(out);
	for (char *rest = text, *line; (line = strsep(&rest, "\n")) != nullptr;) {
		if (*line != '\0' && is_prose(line)) {
			fputs(ftell(out) > 0 ? " " : "", out);
			write_prose(line, out);
		}
	}
	fclose(out);
	if (strcmp(prose, wanted) != 0) {
		fprintf(stderr, "the sentences are:\n%s\n", prose); /* cmocka prints only 1 KiB */
		fail_msg("but they should be:\n%s", wanted);
	}
	free(prose);
	free(text);
}

#endif
