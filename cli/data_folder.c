/* Finds the program's data files, starting from the location of the program. */
#include "command.h"
#include "source_root.h"

#include "base/system.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Returns root/folder if it is readable, otherwise NULL. The caller frees it. */
static char *readable(const char *root, const char *folder)
{
	char *path;
	if (asprintf(&path, "%s/%s", root, folder) < 0) {
		return NULL;
	}
	if (access(path, R_OK) == 0) {
		return path;
	}
	free(path);
	return NULL;
}

/* An installed program uses PROGRAM/../share/synod/NAME. Otherwise the folder is in the source tree, beside
 * the build folder or at the place of compilation. */
char *data_folder(const char *name)
{
	char program[PATH_MAX];
	system_program_folder(program);
	const char *source = strcmp(name, "gnuplot") == 0 ? "analysis/figures/gnuplot" : name;
	char *installed;
	char *beside;
	if (asprintf(&installed, "../share/synod/%s", name) < 0) {
		return NULL;
	}
	if (asprintf(&beside, "../%s", source) < 0) {
		free(installed);
		return NULL;
	}
	char *path = readable(program, installed);
	path = path != NULL ? path : readable(program, beside);
	path = path != NULL ? path : readable(SYNOD_SOURCE_ROOT, source);
	free(installed);
	free(beside);
	return path;
}
