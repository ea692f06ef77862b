#include "user_labels.h"

#include "base/for_python.h"
#include "base/memory.h"
#include "base/text_file.h"
#include "base/text_split.h"

#include <stdlib.h>
#include <string.h>

#define NAME_BYTES_MAX 79
#define FILE_BYTES_MAX (16u << 20)

/* Removes spaces and the line break at the end. */
static void trim(char *text)
{
	size_t n = strlen(text);
	while (n > 0 && strchr(" \t\r\n", text[n - 1]) != NULL) {
		text[--n] = '\0';
	}
}

/* Finds the sign between a text and its name: ` = `, or else the only `=`, or else the only `: `. NULL: there is none. */
static char *find_sign(char *line)
{
	char *equals = strstr(line, " = "), *colon = strstr(line, ": ");
	if (equals != NULL) {
		return equals + 1;
	}
	equals = strchr(line, '=');
	if (equals != NULL) {
		return equals == strrchr(line, '=') && colon == NULL ? equals : NULL;
	}
	return colon == strrchr(line, ':') ? colon : NULL;
}

static bool add_line(struct given_names *names, char *line)
{
	for (char *tab = line; (tab = strchr(tab, '\t')) != NULL;) {
		*tab = ' ';
	}
	trim(line);
	line += strspn(line, " ");
	if (line[0] == '\0' || line[0] == '#') {
		return true;
	}
	char *sign = find_sign(line);
	if (sign == NULL || sign == line) {
		return false;
	}
	char *name = sign + 1 + strspn(sign + 1, " ");
	*sign = '\0';
	trim(line);
	char *quote = name[0] == '"' ? strchr(name + 1, '"') : NULL;
	if (quote != NULL && quote[1] == '\0') {
		*quote = '\0';
		name++;
	}
	names->list = memory_grow(names->list, sizeof(*names->list), names->n + 1, &names->capacity);
	names->list[names->n++] = (struct given_name){.what = memory_copy_text(line), .name = memory_copy_text(name)};
	return name[0] != '\0' && strlen(name) <= NAME_BYTES_MAX;
}

bool given_names_read(struct given_names *names, const char *path, struct results_error *error)
{
	char why[256], *text = text_read(path, FILE_BYTES_MAX, why), *rest = text;
	if (text == NULL) {
		snprintf(error->text, sizeof(error->text), "%.200s %s", path, why);
		return false;
	}
	size_t n_lines = 0;
	bool good = true;
	for (; good && rest != NULL; n_lines++) {
		good = add_line(names, text_split(&rest, "\n"));
	}
	if (!good) {
		snprintf(error->text, sizeof(error->text),
			"%.300s:%zu: a line must be `WHAT = NAME`, such as `pbft = PBFT`, and a name has at most %d bytes", path,
			n_lines, NAME_BYTES_MAX);
	}
	free(text);
	return good;
}

void given_names_finish(struct given_names *names)
{
	for (size_t i = 0; i < names->n; i++) {
		free(names->list[i].what);
		free(names->list[i].name);
	}
	free(names->list);
	*names = (struct given_names){0};
}

const char *given_name(struct given_names *names, const char *what)
{
	for (size_t i = 0; names != NULL && i < names->n; i++) {
		if (strcmp(names->list[i].what, what) == 0) {
			names->list[i].used = true;
			return names->list[i].name;
		}
	}
	return NULL;
}

const char *given_name_of_kind(struct given_names *names, const char *kind)
{
	for (size_t i = 0; names != NULL && i < names->n; i++) {
		if (names->list[i].is_of_one_value && strcmp(names->list[i].what, kind) == 0) {
			return NULL;
		}
	}
	return given_name(names, kind);
}

bool given_names_print_unused(const struct given_names *names, const char *subject, FILE *out)
{
	size_t n = 0;
	for (size_t i = 0; i < names->n; i++) {
		if (!names->list[i].used) {
			fprintf(out, n++ == 0 ? "%s not contain " : "%.0s, ", subject);
			fprintf(out, "`%s`", names->list[i].what);
		}
	}
	fputs(n > 0 ? FOR_CALLER(", which [[--names]] renames.\n") : "", out);
	return n > 0;
}
