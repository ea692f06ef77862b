#include "changed_source.h"

#include "stored_run.h"

#include "base/text.h"

#include <stdlib.h>

#define LINES_SHOWN 6 /* of each source */

/* The text of the input `*.source.txt` that the command names, which the caller frees. NULL: there is none. */
static char *read_source(const struct diff_side *side, const char *result, const char *command)
{
	struct stored_input input = {.rest = side->header->inputs};
	FILE *file = NULL;
	while (file == NULL && stored_input_next(&input, result)) {
		const bool is_wanted = strstr(input.name, ".source.txt") != NULL && strstr(command, input.name) != NULL;
		file = is_wanted && input.is_found ? fopen(input.path, "r") : NULL;
	}
	if (file == NULL) {
		return NULL;
	}
	char *text = NULL;
	if (getdelim(&text, &(size_t){0}, '\0', file) < 0) {
		free(text);
		text = NULL;
	}
	fclose(file);
	return text;
}

/* With its newline. */
static size_t line_length(const char *line)
{
	const size_t n = strcspn(line, "\n");
	return n + (line[n] == '\n');
}

/* Prints the lines of `own` that have no equal line in the rest of `other`, and returns their number. */
static size_t print_own_lines(const char *own, const char *other, char side)
{
	size_t n_own = 0;
	for (size_t n; (n = line_length(own)) > 0; own += n) {
		const char *match = other;
		while (*match != '\0' && (line_length(match) != n || memcmp(match, own, n) != 0)) {
			match += line_length(match);
		}
		if (*match != '\0') {
			other = *own == '\n' ? other : match + n; /* an empty line would match far too much */
		} else if (n_own++ < LINES_SHOWN) {
			printf("  %c: ", side);
			text_print_line(stdout, own, strcspn(own, "\n"));
			putchar('\n');
		}
	}
	if (n_own > LINES_SHOWN) {
		printf("  %c has %zu more lines that the other version does not have.\n", side, n_own - LINES_SHOWN);
	}
	return n_own;
}

bool print_changed_source(const struct diff *diff, const char *const paths[2], const struct diff_setting *setting)
{
	char *a = read_source(&diff->sides[0], paths[0], setting->values[0].all[0]);
	char *b = read_source(&diff->sides[1], paths[1], setting->values[1].all[0]);
	const bool has_both = a != NULL && b != NULL;
	if (has_both) {
		puts("the Python code has changed");
		const size_t n_in_a = print_own_lines(a, b, 'A');
		if (n_in_a + print_own_lines(b, a, 'B') == 0) {
			puts("  Both sources have the same lines, so the change is in the data that the code uses.");
		}
	}
	free(a);
	free(b);
	return has_both;
}
