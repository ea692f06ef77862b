#include "glossary.h"

#include "base/embed.h"

#include <stdio.h>
#include <string.h>

static const unsigned char page[] = {
#embed "../../docs/topics/glossary.md" suffix(, 0)
};

/* The page marks words with asterisks. */
static size_t skip_stress(const char *text)
{
	return strspn(text, "*");
}

/* Prints one of the page's lines, of which several make a paragraph. */
static void print_part(const char *text, bool first)
{
	printf("%s", first ? "" : " ");
	const char *end = text + embedded_line_length(text);
	for (text += strspn(text, " "); text < end; text++) {
		if (*text != '*') {
			putchar(*text);
		}
	}
}

static bool begins_entry(const char *line)
{
	return strncmp(line, "- ", 2) == 0;
}

/* Prints an entry, which includes the following indented lines. */
static const char *entry_print(const char *line)
{
	printf("  ");
	print_part(line + 2, true);
	for (line = embedded_next_line(line); strncmp(line, "  ", 2) == 0; line = embedded_next_line(line)) {
		print_part(line, false);
	}
	printf("\n");
	return line;
}

void glossary_print(void)
{
	printf("glossary\n\n");
	for (const char *line = (const char *)page; *line != '\0';) {
		if (begins_entry(line)) {
			line = entry_print(line);
			continue;
		}
		if (strncmp(line, "## ", 3) == 0) {
			printf("\n%.*s\n\n", embedded_line_length(line + 3), line + 3);
			line = embedded_next_line(line);
		} else if (*line == '#' || *line == '\n') {
			line = embedded_next_line(line);
		} else {
			for (bool first = true; embedded_line_length(line) > 0; line = embedded_next_line(line), first = false) {
				print_part(line, first);
			}
			printf("\n");
		}
	}
	printf("\n");
}

/* The next marked word from `*at` on: "view" and "term" in "**view, term**". Advances `*at`. NULL: no more words. */
static const char *next_word(const char **at, bool *within, size_t *n)
{
	const char *text = *at;
	for (;;) {
		if (!*within) {
			text += strcspn(text, "*\n");
			if (*text != '*') {
				return NULL;
			}
			text += skip_stress(text);
			*within = true;
		}
		text += strspn(text, ", ");
		*n = strcspn(text, ",*\n");
		*at = text + *n;
		if (**at != ',') {
			*at += skip_stress(*at);
			*within = false;
		}
		if (*n > 0) {
			return text;
		}
		text = *at;
	}
}

static bool line_has(const char *line, const char *word)
{
	bool within = false;
	size_t n;
	for (const char *found; (found = next_word(&line, &within, &n)) != NULL;) {
		if (strlen(word) == n && strncasecmp(found, word, n) == 0) {
			return true;
		}
	}
	return false;
}

bool glossary_print_word(const char *word)
{
	bool any = false;
	for (const char *line = (const char *)page; *line != '\0';) {
		if (!begins_entry(line)) {
			line = embedded_next_line(line);
			continue;
		}
		const char *end = embedded_next_line(line);
		bool has = line_has(line, word);
		for (; strncmp(end, "  ", 2) == 0; end = embedded_next_line(end)) {
			has = has || line_has(end, word);
		}
		if (has) {
			printf("%s", any ? "" : "glossary\n\n");
			entry_print(line);
			any = true;
		}
		line = end;
	}
	printf("%s", any ? "\n" : "");
	return any;
}

size_t glossary_words(struct arena *arena, const char **words, size_t max)
{
	size_t n_words = 0, n;
	for (const char *line = (const char *)page; *line != '\0'; line = embedded_next_line(line)) {
		const char *at = line;
		bool within = false;
		for (const char *found; (found = next_word(&at, &within, &n)) != NULL && n_words < max;) {
			char *word = arena_alloc(arena, n + 1);
			memcpy(word, found, n);
			words[n_words++] = word;
		}
	}
	return n_words;
}
