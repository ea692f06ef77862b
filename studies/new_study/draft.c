#include "draft.h"

#include "base/memory.h"
#include "base/text.h"
#include "base/unicode.h"
#include "tables/headings.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#define COMMENT_COLUMN 30
#define LINE_WIDTH 120

struct draft_setting *draft_setting(struct scenario_draft *draft, const char *key)
{
	for (size_t i = 0; i < draft->n; i++) {
		if (strcmp(draft->settings[i].key, key) == 0) {
			return &draft->settings[i];
		}
	}
	draft->settings = arena_grow(
		&draft->arena, draft->settings, sizeof(*draft->settings), draft->n, draft->n + 1, &draft->capacity);
	draft->settings[draft->n] = (struct draft_setting){.key = key};
	return &draft->settings[draft->n++];
}

void draft_propose(struct scenario_draft *draft, const char *key, const char *value, const char *comment)
{
	struct draft_setting *setting = draft_setting(draft, key);
	if (!setting->by_user) {
		setting->value = value;
		setting->comment = comment;
	}
}

bool draft_is_set(const struct scenario_draft *draft, const char *key)
{
	bool found = false;
	for (const struct draft_setting *at = draft->settings; at < draft->settings + draft->n; at++) {
		found = found || (at->by_user && strncmp(at->key, key, strlen(key)) == 0);
	}
	return found;
}

const char *draft_format(struct scenario_draft *draft, const char *format, ...)
{
	va_list arguments;
	va_start(arguments, format);
	size_t size = (size_t)vsnprintf(NULL, 0, format, arguments) + 1;
	va_end(arguments);
	char *text = arena_alloc(&draft->arena, size);
	va_start(arguments, format);
	vsnprintf(text, size, format, arguments);
	va_end(arguments);
	return text;
}

const char *draft_name(struct scenario_draft *draft, const char *name)
{
	static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_./()-";
	if (strspn(name, plain) == strlen(name) && *name != '\0' && !cell_is_one_of(name, "-|null|none|auto")) {
		return arena_strdup(&draft->arena, name);
	}
	char *text;
	size_t size;
	FILE *out = must(open_memstream(&text, &size));
	text_print_json(out, name);
	fclose(out);
	const char *quoted = arena_strdup(&draft->arena, text);
	free(text);
	return quoted;
}

const char *draft_names(struct scenario_draft *draft, const char *const *names, size_t n)
{
	char *text;
	size_t size;
	FILE *out = must(open_memstream(&text, &size));
	for (size_t i = 0; i < n; i++) {
		fprintf(out, "%s%s", i == 0 ? "" : ", ", draft_name(draft, names[i]));
	}
	fclose(out);
	const char *list = draft_format(draft, "[%s]", text);
	free(text);
	return list;
}

/* Prints a section as a map in braces, unless a value may need a line of its own. */
static bool print_in_braces(
	const struct scenario_draft *draft, const struct draft_setting *first, size_t n, int width, FILE *out)
{
	const struct draft_setting *const end = draft->settings + draft->n;
	for (const struct draft_setting *at = first; at < end; at++) {
		if (at->value != NULL && strncmp(at->key, first->key, n) == 0 &&
			(strchr(at->key + n, '.') != NULL ||
				strpbrk(at->value, strspn(at->value, "[{\"") > 0 ? "#\n" : "#\n,:?[]{}") != NULL)) {
			return false;
		}
	}
	for (const struct draft_setting *at = first; at < end; at++) {
		if (at->value == NULL || strncmp(at->key, first->key, n) != 0) {
			continue;
		}
		if (at != first && (size_t)width + strlen(at->key + n) + strlen(at->value) + 5 > LINE_WIDTH) {
			width = fprintf(out, ",\n  ") - 2;
		} else {
			width += fprintf(out, at == first ? " {" : ", ");
		}
		width += fprintf(out, "%s: %s", at->key + n, at->value);
	}
	fputs("}\n", out);
	return true;
}

/* Prints the settings whose keys begin with the first n bytes of `section`. A section stands at its first key. */
static void print_section(const struct scenario_draft *draft, const char *section, size_t n, int indent, FILE *out)
{
	for (const struct draft_setting *at = draft->settings; at < draft->settings + draft->n; at++) {
		if (at->value == NULL || strncmp(at->key, section, n) != 0) {
			continue;
		}
		const size_t end = n + strcspn(at->key + n, ".");
		bool printed = false;
		for (const struct draft_setting *earlier = draft->settings; earlier < at; earlier++) {
			printed = printed || (earlier->value != NULL && strncmp(earlier->key, at->key, end + 1) == 0);
		}
		if (printed) {
			continue;
		}
		int width = fprintf(out, "%*s%.*s:", indent, "", (int)(end - n), at->key + n);
		if (at->key[end] == '.' && n == 0 && draft->is_brief && print_in_braces(draft, at, end + 1, width, out)) {
			continue;
		}
		if (at->key[end] == '.') {
			fputc('\n', out);
			print_section(draft, at->key, end + 1, indent + 2, out);
			continue;
		}
		width += fprintf(out, "%s%s", at->value[0] == '\n' ? "" : " ", at->value);
		width -= unicode_field(at->value, 0); /* the bytes that take no column of their own */
		if (at->comment != NULL) {
			fprintf(out, "%*s  # ", width < COMMENT_COLUMN ? COMMENT_COLUMN - width : 0, "");
			text_print_line(out, at->comment, strlen(at->comment));
		}
		fputc('\n', out);
	}
}

void draft_print(const struct scenario_draft *draft, FILE *out)
{
	print_section(draft, "", 0, 0, out);
}
