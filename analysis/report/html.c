#include "report_parts.h"

#include "base/memory.h"
#include "base/text.h"
#include "base/text_file.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

void html_text(FILE *out, const char *text, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		switch (text[i]) {
		case '&':
			fputs("&amp;", out);
			break;
		case '<':
			fputs("&lt;", out);
			break;
		case '>':
			fputs("&gt;", out);
			break;
		case '"':
			fputs("&quot;", out);
			break;
		default:
			fputc((unsigned char)text[i] >= ' ' || text[i] == '\n' || text[i] == '\t' ? text[i] : '?', out);
		}
	}
}

void html_string(FILE *out, const char *text)
{
	html_text(out, text, strlen(text));
}

void html_element(FILE *out, const char *tag, const char *text)
{
	fprintf(out, "<%s>", tag);
	html_string(out, text);
	fprintf(out, "</%.*s>", (int)strcspn(tag, " "), tag);
}

/* Like html_text, but no line breaks before a percent sign. */
static void html_words(FILE *out, const char *text, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		if (text[i] == ' ' && i + 1 < n && text[i + 1] == '%') {
			fputs("&nbsp;", out);
		} else {
			html_text(out, text + i, 1);
		}
	}
}

void html_shell(FILE *out, const char *word)
{
	char *quoted = NULL;
	size_t n;
	FILE *stream = must(open_memstream(&quoted, &n));
	text_print_shell(stream, word);
	fclose(stream);
	html_text(out, must(quoted), n);
	free(quoted);
}

/* Writes a line, with text between backticks as code. */
static void prose_line(FILE *out, const char *text, size_t n)
{
	for (const char *end = text + n; text < end;) {
		const char *open = memchr(text, '`', (size_t)(end - text));
		const char *close = open == NULL ? NULL : memchr(open + 1, '`', (size_t)(end - open - 1));
		if (close == NULL) {
			html_words(out, text, (size_t)(end - text));
			return;
		}
		html_words(out, text, (size_t)(open - text));
		fputs("<code>", out);
		html_text(out, open + 1, (size_t)(close - open - 1));
		fputs("</code>", out);
		text = close + 1;
	}
}

void html_prose(FILE *out, const char *text, enum html_prose prose)
{
	const char *open = NULL; /* the element that is open */
	while (*text != '\0') {
		size_t n = strcspn(text, "\n");
		bool empty = strspn(text, " ") >= n, columns = !empty && strncmp(text, "  ", 2) == 0;
		const char *element = empty ? NULL : columns ? "pre" : "p";
		if (open != NULL && (element == NULL || strcmp(open, element) != 0 || (prose == HTML_LINES && !columns))) {
			fprintf(out, "</%s>\n", open);
			open = NULL;
		}
		if (element != NULL) {
			fprintf(out, open == NULL ? "<%s>" : "\n", element);
			if (columns) {
				html_text(out, text, n);
			} else {
				prose_line(out, text, n);
			}
			open = element;
		}
		text += n + (text[n] == '\n');
	}
	if (open != NULL) {
		fprintf(out, "</%s>\n", open);
	}
}

/* The number of bytes before a name that must become unique; 0: there is none here. */
static size_t before_name(const char *at)
{
	static const char *const starts[] = {" id='", " id=\"", "href='#", "href=\"#", "url(#"};
	for (size_t i = 0; i < sizeof(starts) / sizeof(starts[0]); i++) {
		if (strncmp(at, starts[i], strlen(starts[i])) == 0) {
			return strlen(starts[i]);
		}
	}
	return 0;
}

/* The length of the element `title` that begins here; 0: there is none. gnuplot fills these with parts of its script. */
static size_t tooltip_bytes(const char *at)
{
	static const char start[] = "<title>", end[] = "</title>";
	const char *found = strncmp(at, start, strlen(start)) == 0 ? strstr(at, end) : NULL;
	return found == NULL ? 0 : (size_t)(found - at) + strlen(end);
}

struct svg_sizes svg_sizes(const char *path)
{
	static const char box[] = "viewBox=\"0 0 ", font[] = "font-size=\"";
	size_t n_bytes;
	char why[256], *text = text_file_bytes(path, INT32_MAX, &n_bytes, NULL, why);
	const char *at = text == NULL ? NULL : strstr(text, box);
	struct svg_sizes sizes = {.width_px = at == NULL ? 0 : strtod(at + strlen(box), NULL), .least_font_px = INFINITY};
	while (at != NULL && (at = strstr(at + 1, font)) != NULL) {
		sizes.least_font_px = fmin(sizes.least_font_px, strtod(at + strlen(font), NULL));
	}
	free(text);
	return sizes;
}

bool html_svg(FILE *out, const char *path, const char *prefix, const char *class, struct results_error *error)
{
	size_t n_bytes;
	char why[256], *text = text_file_bytes(path, INT32_MAX, &n_bytes, NULL, why);
	if (text == NULL) {
		snprintf(error->text, sizeof(error->text), "%.200s %s", path, why);
		return false;
	}
	/* Leaves out gnuplot's own title and description, which do not describe the figure. */
	const char *box = strstr(text, "viewBox=\"0 0 "), *body = strstr(text, "</desc>");
	if (box == NULL || body == NULL) {
		snprintf(error->text, sizeof(error->text), "%.300s: this figure was not drawn by gnuplot", path);
		free(text);
		return false;
	}
	box += strlen("viewBox=\"");
	int width = atoi(box + strlen("0 0 "));
	fprintf(out,
		"<svg xmlns=\"http://www.w3.org/2000/svg\" xmlns:xlink=\"http://www.w3.org/1999/xlink\" class=\"%s\" "
		"style=\"--width:%dpx\" viewBox=\"%.*s\">",
		class, width, (int)strcspn(box, "\""), box);
	for (const char *at = body + strlen("</desc>"); *at != '\0';) {
		size_t n = before_name(at);
		if (tooltip_bytes(at) > 0) {
			at += tooltip_bytes(at);
		} else if (n > 0) {
			fprintf(out, "%.*s%s", (int)n, at, prefix);
			at += n;
		} else {
			fputc(*at++, out);
		}
	}
	free(text);
	return true;
}
