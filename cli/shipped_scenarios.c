#include "shipped_scenarios.h"

#include "argument_errors.h"
#include "command.h"

#include "base/for_python.h"
#include "base/memory.h"
#include "base/notice.h"
#include "scenarios/scenario.h"

#include <glob.h>
#include <limits.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define TIMES "seconds.csv"

/* The folders of scenarios, whose names may be omitted. */
static const char *const folders[] = {"", "questions/", "networks/", "systems/"};
#define FOLDERS (sizeof(folders) / sizeof(folders[0]))

/* Adds the files that match a pattern, without the first `n_left_out` characters. */
static size_t add_files(
	const char *pattern, size_t n_left_out, const char *names[SHIPPED_MAX], size_t n, struct arena *arena)
{
	glob_t found = {0};
	glob(pattern, 0, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc && n < SHIPPED_MAX; i++) {
		names[n++] = arena_strdup(arena, found.gl_pathv[i] + n_left_out);
	}
	globfree(&found);
	return n;
}

size_t shipped_scenarios(const char *names[SHIPPED_MAX], struct arena *arena)
{
	char *folder = data_folder("scenarios"), pattern[PATH_MAX];
	size_t n = 0;
	for (size_t i = 0; folder != NULL && i < FOLDERS; i++) {
		snprintf(pattern, sizeof(pattern), "%s/%s*.yaml", folder, folders[i]);
		n = add_files(pattern, strlen(folder) + 1, names, n, arena);
	}
	free(folder);
	return n;
}

char *shipped_path(const char *name)
{
	char *folder = data_folder("scenarios"), *found = NULL;
	for (size_t i = 0; folder != NULL && found == NULL && i < 2 * FOLDERS; i++) {
		if (asprintf(&found, "%s/%s%s%s", folder, folders[i / 2], name, i % 2 == 0 ? ".yaml" : "") < 0) {
			found = NULL;
		} else if (access(found, R_OK) != 0) {
			free(found);
			found = NULL;
		}
	}
	free(folder);
	return found;
}

static char *read_text(const char *path)
{
	char *text = NULL;
	size_t n = 0;
	FILE *file = path == NULL ? NULL : fopen(path, "r");
	if (file == NULL || getdelim(&text, &n, '\0', file) < 0) {
		free(text);
		text = NULL;
	}
	if (file != NULL) {
		fclose(file);
	}
	return text;
}

static char *script_in(const char *folder, const char *name)
{
	const char *ending = strrchr(name, '.');
	char *found = NULL, *file;
	if (ending != NULL && strcmp(ending, ".lua") == 0 && strchr(name, '/') == NULL &&
		asprintf(&file, "%s/%s", folder, name) >= 0) {
		found = shipped_path(file);
		free(file);
	}
	return found;
}

char *shipped_script(const char *name)
{
	return script_in("lua", name);
}

char *shipped_input(const char *name)
{
	char *found = shipped_script(name);
	return found != NULL ? found : script_in("lua/flaws", name);
}

char *shipped_text(const char *name)
{
	char *path = shipped_path(name), *text = read_text(path);
	free(path);
	return text;
}

char *own_text(const char *name)
{
	return has_ending(name, ".yaml") || has_ending(name, ".yml") ? read_text(name) : NULL;
}

double shipped_seconds(const char *name)
{
	char *path = shipped_path(name), *text = shipped_text(TIMES);
	size_t n_path = path == NULL ? 0 : strlen(path), n;
	double seconds = NAN;
	for (const char *line = text; line != NULL && *line != '\0'; line += n + (line[n] == '\n')) {
		size_t n_name = strcspn(line, ",");
		if (n_path > n_name && path[n_path - n_name - 1] == '/' && strncmp(path + n_path - n_name, line, n_name) == 0) {
			seconds = strtod(line + n_name + 1, NULL);
		}
		n = strcspn(line, "\n");
	}
	free(text);
	free(path);
	return seconds;
}

char *shipped_machine(void)
{
	char *text = shipped_text(TIMES), *machine = text == NULL ? NULL : strchr(text, ','); /* the second heading */
	machine = must(machine == NULL ? strdup("an unknown machine") : strndup(machine + 1, strcspn(machine + 1, "\n")));
	free(text);
	return machine;
}

/* The part of a name that users remember: `liars` of questions/04-liars.yaml. */
static const char *stem(const char *name, struct arena *arena)
{
	const char *slash = strrchr(name, '/');
	char *word = arena_strdup(arena, slash == NULL ? name : slash + 1);
	word += strspn(word, "0123456789-");
	char *dot = strrchr(word, '.');
	if (dot != NULL) {
		*dot = '\0';
	}
	return word;
}

void suggest_scenario(const char *name, bool own)
{
	struct arena arena = {0};
	const char *names[SHIPPED_MAX], *stems[SHIPPED_MAX], *wanted = stem(name, &arena);
	size_t n = shipped_scenarios(names, &arena), found = 0;
	n = own ? add_files("*.yaml", 0, names, n, &arena) : n;
	for (size_t i = 0; i < n; i++) {
		stems[i] = stem(names[i], &arena);
	}
	const char *nearest = nearest_name(wanted, stems, n);
	while (found < n &&
		(nearest != NULL ? stems[found] != nearest : strlen(wanted) < 3 || strstr(stems[found], wanted) == NULL)) {
		found++;
	}
	fputs(NOTICE_LABEL("note: ", NOTICE_NOTE, NULL), stderr);
	if (found < n) {
		fprintf(stderr, "did you mean `%s`? ", names[found]);
	}
	fputs(FOR_CALLER("`[[synod list scenarios]]` shows all scenarios that come with synod\n"), stderr);
	arena_finish(&arena);
}
