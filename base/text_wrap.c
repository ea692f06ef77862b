#include "base/format_into.h"
#include "base/text_wrap.h"

#include "base/memory.h"
#include "base/system.h"
#include "base/unicode.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

size_t text_screen_width(size_t otherwise)
{
	const char *columns = getenv("COLUMNS");
	long chosen = columns == NULL ? 0 : strtol(columns, NULL, 10);
	if (chosen > 0 && chosen < 10000) {
		return (size_t)chosen;
	}
	size_t width = system_terminal_width(STDOUT_FILENO);
	return width > 0 ? width : otherwise;
}

void text_append(char *out, size_t size, const char *format, ...)
{
	size_t length = strlen(out);
	FORMAT_INTO(out + length, size - length, format);
}

size_t text_columns(const char *text)
{
	return unicode_columns(text, strlen(text));
}

/* The indentation of the rest of a line. */
static size_t hanging(const char *line, size_t n_bytes, size_t width)
{
	const size_t own = strspn(line, " ");
	const char *gap = memmem(line + own, n_bytes - own, "  ", 2);
	if (gap == NULL) {
		return strncmp(line + own, "- ", 2) == 0 ? own + 2 : own;
	}
	const size_t at = (size_t)(gap - line) + strspn(gap, " "), column = unicode_columns(line, at);
	return at < n_bytes && column < width / 2 ? column : own;
}

static void print_line(FILE *out, const char *line, size_t n_bytes, size_t width)
{
	size_t indent = hanging(line, n_bytes, width), room = width;
	for (;;) {
		size_t n = 0, end = 0, blank = 0; /* `blank`: the last place for a break */
		while (end < n_bytes && n < room + 1) {
			blank = line[end] == ' ' && end > strspn(line, " ") ? end : blank;
			const struct character character = unicode_character(line + end, n_bytes - end);
			n += character.n_columns;
			end += character.n_bytes;
		}
		if (n <= room || blank == 0) {
			/* a word that is longer than the line remains whole */
			end = n <= room ? n_bytes : end + strcspn(line + end, " \n");
			blank = end < n_bytes ? end : n_bytes;
		}
		fwrite(line, 1, blank, out);
		fputc('\n', out);
		blank += strspn(line + blank, " ");
		if (blank >= n_bytes) {
			return;
		}
		line += blank;
		n_bytes -= blank;
		fprintf(out, "%*s", (int)indent, "");
		room = width - indent;
	}
}

void text_print_wrapped(FILE *out, const char *text, size_t width)
{
	while (width > 0 && *text != '\0') {
		size_t n_bytes = strcspn(text, "\n");
		print_line(out, text, n_bytes, width);
		text += n_bytes + (text[n_bytes] == '\n');
	}
	fputs(text, out);
}

FILE *text_wrap_begin(struct text_wrapping *wrapping, FILE *out)
{
	*wrapping = (struct text_wrapping){.out = out};
	wrapping->inner = must(open_memstream(&wrapping->text, &wrapping->n_bytes));
	return wrapping->inner;
}

FILE *text_wrap_end(struct text_wrapping *wrapping, size_t width)
{
	fclose(wrapping->inner);
	text_print_wrapped(wrapping->out, wrapping->text, width > 0 ? width : text_screen_width(0));
	free(wrapping->text);
	return wrapping->out;
}

/* The bytes of the first words of a line, which leave room for " ..." within the width. The first word is always kept. */
static size_t fitting_bytes(const char *line, size_t width)
{
	size_t end = strspn(line, " "), n_columns = 0;
	end += strcspn(line + end, " ");
	for (size_t at = 0, n = strlen(line); at < n && n_columns + strlen(" ...") <= width;) {
		if (at > end && line[at] == ' ' && line[at - 1] != ' ') {
			end = at;
		}
		const struct character character = unicode_character(line + at, n - at);
		n_columns += character.n_columns;
		at += character.n_bytes;
	}
	return end;
}

FILE *text_cut_end(struct text_wrapping *wrapping, const char *start)
{
	const size_t width = text_screen_width(TEXT_WIDTH);
	fclose(wrapping->inner);
	for (char *line = wrapping->text, *next; *line != '\0'; line = next) {
		next = line + strcspn(line, "\n");
		if (*next == '\n') {
			*next++ = '\0';
		}
		if (strncmp(line, start, strlen(start)) == 0 && text_columns(line) > width) {
			fprintf(wrapping->out, "%.*s ...\n", (int)fitting_bytes(line, width), line);
		} else {
			fprintf(wrapping->out, "%s\n", line);
		}
	}
	free(wrapping->text);
	return wrapping->out;
}
