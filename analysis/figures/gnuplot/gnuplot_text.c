#include "gnuplot_text.h"

#include "runs/labels.h"

#include <assert.h>
#include <string.h>

/* gnuplot interprets nothing within single quotes, and enhanced text is off. */
static void write_label(FILE *out, const char *text, bool is_format)
{
	char clean[2048];
	text_clean(clean, sizeof(clean), text, 500);
	fputc('\'', out);
	for (const char *c = clean; *c != '\0'; c++) {
		/* Doubled quotes are not safe: gnuplot 5.4 reads two at the start as an empty string, and executes the rest. */
		if (*c == '\'') {
			fputs("’", out);
		} else if (c >= clean + 2 && strncmp(c - 2, "]]>", 3) == 0) {
			fputs("\u200b>", out); /* XML forbids "]]>", and gnuplot does not escape it; this space has no width */
		} else {
			fputs(is_format && *c == '%' ? "%" : "", out);
			fputc(*c, out);
		}
	}
	fputc('\'', out);
}

static bool is_letter_or_digit(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

/* gnuplot decodes octal escapes after it has looked for commands. Up to version 6.0.2 at least, it takes a fourth
 * digit into an escape that begins with 0. A digit after an escape is therefore escaped too. */
static void write_file(FILE *out, const char *name)
{
	assert(strchr(name, '/') == NULL);
	fputs(is_letter_or_digit(name[0]) ? "\"" : "\"./", out);
	bool is_escaped = false;
	for (const char *c = name; *c != '\0'; c++) {
		if (*c < '0' || *c > '9') {
			is_escaped = !is_letter_or_digit(*c) && strchr("._- ", *c) == NULL;
		}
		if (is_escaped) {
			fprintf(out, "\\%03o", (unsigned char)*c);
		} else {
			fputc(*c, out);
		}
	}
	fputc('"', out);
}

static void write_comment(FILE *out, const char *text)
{
	bool after_backslash = false;
	for (const char *c = text; *c != '\0'; c++) {
		fputc((unsigned char)*c < ' ' ? ' ' : *c, out);
		if ((unsigned char)*c > ' ' && *c != '#') {
			after_backslash = *c == '\\';
		}
	}
	fputs(after_backslash ? "#" : "", out);
}

void gnuplot_text(FILE *out, const char *text, enum gnuplot_use use)
{
	switch (use) {
	case GNUPLOT_LABEL:
	case GNUPLOT_FORMAT:
		write_label(out, text, use == GNUPLOT_FORMAT);
		break;
	case GNUPLOT_FILE:
		write_file(out, text);
		break;
	case GNUPLOT_COMMENT:
		write_comment(out, text);
		break;
	}
}
