#include "needed_modules.h"
#include "modules.h"

#include "base/notice.h"
#include "base/text_file.h"
#include "scenarios/scenario.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define READ_BYTES_MAX (4 << 20) /* more than any scenario has */

/* Modules are listed as "NAME DIGEST, ...". Their digests do not count, since each release compiles them again. */
static bool has_module(const char *modules, const char *name, size_t n)
{
	for (const char *at = modules; at != NULL; at = strchr(at, ',')) {
		at += strspn(at, ", ");
		if (strncmp(at, name, n) == 0 && at[n] == ' ') {
			return true;
		}
	}
	return false;
}

const char *module_missing(const char *wanted, const char *present, int *n)
{
	for (const char *at = wanted; at != NULL; at = strchr(at, ',')) {
		at += strspn(at, ", ");
		*n = (int)strcspn(at, " ");
		if (*n > 0 && !has_module(present, at, (size_t)*n)) {
			return at;
		}
	}
	return NULL;
}

void print_loaded_modules(FILE *out)
{
	if (modules_text() != NULL) {
		fprintf(out, MODULES_COMMENT "%s\n", modules_text());
	}
}

/* The scenario of an archive must equal that of its result, so it has no comment. */
static bool is_in_archive_with_modules(const char *path)
{
	const char *slash = strrchr(path, '/'), *name = slash == NULL ? path : slash + 1;
	char modules[PATH_MAX], readme[PATH_MAX];
	snprintf(modules, sizeof(modules), "%.*smodules/", (int)(name - path), path);
	snprintf(readme, sizeof(readme), "%.*sREADME.txt", (int)(name - path), path);
	return strcmp(name, "scenario.yaml") == 0 && access(modules, F_OK) == 0 && access(readme, F_OK) == 0;
}

void note_missing_module(const char *path)
{
	const char *file = scenario_is_input(path) ? TEXT_INPUT : path;
	struct stat status;
	char error[256];
	const bool can_reread = stat(file, &status) == 0 && S_ISREG(status.st_mode);
	char *text = can_reread ? text_read(file, READ_BYTES_MAX, error) : NULL;
	char *modules = text == NULL ? NULL : strstr(text, MODULES_COMMENT);
	if (modules != NULL) {
		modules += strlen(MODULES_COMMENT);
		modules[strcspn(modules, "\r\n")] = '\0';
	}
	int n = 0;
	const char *missing = module_missing(modules, modules_text(), &n);
	if (missing == NULL && modules_text() == NULL && is_in_archive_with_modules(path)) {
		missing = "in the folder `modules`";
		n = (int)strlen(missing);
	}
	if (missing != NULL) {
		notice_note("the scenario ran with the module %.*s; without " MODULE_OPTION
					" FILE.so, built-in plugins of the same names run in its place",
			n, missing);
	}
	free(text);
}
