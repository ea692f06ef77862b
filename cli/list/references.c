#include "references.h"

#include "base/embed.h"
#include "modules/modules.h"

#include <string.h>

static const unsigned char bibliography[] = {
#embed "../../docs/references.bib" suffix(, 0)
};

const char *reference_entry(size_t i)
{
	for (const char *line = (const char *)bibliography; *line != '\0'; line = embedded_next_line(line)) {
		if (*line == '@' && i-- == 0) {
			return line;
		}
	}
	return NULL;
}

/* Copies the value of a field without braces. False: the entry has no such field. */
static bool field(const char *entry, const char *name, char *out, size_t size)
{
	size_t n = strlen(name), length = 0;
	while (*entry != '}' &&
		(strncmp(entry, "  ", 2) != 0 || strncmp(entry + 2, name, n) != 0 || strncmp(entry + 2 + n, " = ", 3) != 0)) {
		entry = embedded_next_line(entry);
	}
	if (*entry == '}') {
		return false;
	}
	for (const char *c = entry + n + 5; *c != '\n' && !(*c == ',' && c[1] == '\n') && length < size - 1; c++) {
		if (strchr("{}\\", *c) == NULL) {
			out[length++] = *c;
		}
	}
	out[length] = '\0';
	return true;
}

bool reference_any(const char *entry, bool (*about)(const void *context, const char *what), const void *context)
{
	char all[400], *rest = NULL;
	bool found = false;
	field(entry, "synod", all, sizeof(all));
	for (char *what = strtok_r(all, ",", &rest); what != NULL && !found; what = strtok_r(NULL, ",", &rest)) {
		const char *plugin = what + strspn(what, " ");
		found = (module_with(plugin) == NULL || modules_copy(plugin)) && about(context, plugin);
	}
	return found;
}

void reference_print(const char *entry, FILE *out)
{
	for (const char *line = entry; *line != '}'; line = embedded_next_line(line)) {
		if (strncmp(line, "  synod = ", 10) != 0) {
			fprintf(out, "%.*s\n", embedded_line_length(line), line);
		}
	}
	fputs("}\n", out);
}

/* Prints the last names. */
static void print_authors(char *authors, FILE *out)
{
	char *author = authors;
	for (size_t i = 0; author != NULL; i++) {
		char *next = strstr(author, " and ");
		if (i == 1 && next != NULL && strstr(next + 5, " and ") != NULL) {
			fputs(" and others", out);
			return;
		}
		fprintf(out, "%s%.*s", i == 0 ? "" : ", ", (int)strcspn(author, ","), author);
		author = next == NULL ? NULL : next + 5;
	}
}

void reference_print_line(const char *entry, FILE *out)
{
	static const char *const venues[] = {"booktitle", "journal", "howpublished", "school", "publisher"};
	char text[1000];
	field(entry, "author", text, sizeof(text));
	print_authors(text, out);
	field(entry, "title", text, sizeof(text));
	fprintf(out, ": %s", text);
	for (size_t i = 0; i < sizeof(venues) / sizeof(*venues); i++) {
		if (field(entry, venues[i], text, sizeof(text))) {
			/* The short name of a conference stands in parentheses. */
			const char *open = strchr(text, '('), *venue = open == NULL ? text : open + 1;
			fprintf(out, ", %.*s", (int)strcspn(venue, ")"), venue);
		}
	}
	field(entry, "year", text, sizeof(text));
	fprintf(out, " %s", text);
}
