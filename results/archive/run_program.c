#include "run_program.h"

#include "base/child.h"
#include "base/cleanup.h"
#include "base/memory.h"
#include "base/text_split.h"

#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

/* Variables that say where programs find code. */
static const struct search_path {
	const char *name, *separators;
	bool of_libraries; /* an entry without a slash is the name of a library, and not a path */
} search_paths[] = {{"PATH", ":", false}, {"LD_LIBRARY_PATH", ":;", false}, {"LD_PRELOAD", ": ", true},
	{"LD_AUDIT", ":", true}, {"GCONV_PATH", ":", false}, {"HDF5_PLUGIN_PATH", ":", false}};

/* Lets empty and relative entries begin at the current folder. Drops them if the variable cannot hold that folder's name. */
static bool make_absolute(const struct search_path *variable)
{
	const char *old = getenv(variable->name);
	if (old == NULL || *old == '\0') {
		return unsetenv(variable->name) == 0;
	}
	char here[PATH_MAX], *new = NULL;
	size_t n_new;
	bool has_here = getcwd(here, sizeof(here)) != NULL && strpbrk(here, variable->separators) == NULL;
	FILE *out = must(open_memstream(&new, &n_new));
	char *entries = memory_copy_text(old), *rest = entries;
	for (const char *entry; (entry = text_split(&rest, variable->separators)) != NULL;) {
		if (*entry == '/' || (variable->of_libraries && strchr(entry, '/') == NULL)) {
			fprintf(out, ":%s", entry);
		} else if (has_here) {
			fprintf(out, ":%s/%s", here, entry);
		}
	}
	fclose(out);
	bool good = (n_new > 0 ? setenv(variable->name, new + 1, 1) : unsetenv(variable->name)) == 0;
	free(entries);
	free(new);
	return good;
}

static bool set_environment(const void *temporary)
{
	for (size_t i = 0; i < sizeof(search_paths) / sizeof(*search_paths); i++) {
		if (!make_absolute(&search_paths[i])) {
			return false;
		}
	}
	/* scenarios/reader/files/file_path.c reads the second variable, and analysis/figures/gnuplot/script_frame.c the third. */
	return setenv("TMPDIR", temporary, 1) == 0 && setenv("SYNOD_IN_ARCHIVE", "1", 1) == 0 &&
		setenv("SYNOD_TABBED_HEADINGS", "1", 1) == 0;
}

int run_program(const char *folder, const char *temporary, const char *const *arguments, bool quiet, double deadline_s)
{
	pid_t process = child_start(&(struct child_program){arguments, folder, quiet, set_environment, temporary});
	if (process < 0) {
		return -2;
	}
	bool has_ended = child_ends_before(process, deadline_s);
	int status = cleanup_end_group(process);
	if (!has_ended) {
		return PROGRAM_LATE;
	}
	return !WIFEXITED(status) || WEXITSTATUS(status) == CHILD_NOT_STARTED ? -2
		: WEXITSTATUS(status) == CHILD_NOT_FOUND                          ? -1
																		  : WEXITSTATUS(status);
}
