#include "build_module.h"

#include "archives.h"
#include "find_files.h"
#include "run_program.h"

#include "base/memory.h"

#include <limits.h>
#include <math.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ARGUMENTS_MAX 300

/* The folders of the public headers below that of an installation, or of the source tree. */
static const char *const installed[] = {"", "protocols", "workloads", "attacks", NULL};
static const char *const in_tree[] = {"cli", "sim/include", "base/include", "tables/include", "results/plain",
	"protocols/include", "protocols", "workloads/include", "workloads/apps/common", "workloads/aggregators",
	"workloads", "attacks/include", "attacks", NULL};

/* Adds an option "-IFOLDER" for each, to be freed by the caller. Returns their number; 0: there are no headers. */
static size_t add_headers(const struct archive_program *program, const char **arguments)
{
	char *root = program->data_folder("../../include/synod"); /* from PREFIX/share/synod */
	char *module = root == NULL ? program->data_folder("cli/synod") : NULL;
	const char *const *folders = root != NULL ? installed : in_tree;
	size_t n = 0;
	for (; (root != NULL || module != NULL) && folders[n] != NULL; n++) {
		char option[PATH_MAX + 64];
		snprintf(option, sizeof(option), "-I%s/%s%s", root != NULL ? root : module, root != NULL ? "" : "../../",
			folders[n]);
		arguments[n] = memory_copy_text(option);
	}
	free(root);
	free(module);
	return n;
}

bool build_module(const struct archive_program *program, const char *folder, const char *output, const char *temporary)
{
	static const char *const start[] = {"cc", "-O2", "-shared", "-fPIC", MODULE_FLAGS, "-o"};
	const char *arguments[ARGUMENTS_MAX];
	size_t n = sizeof(start) / sizeof(*start);
	memcpy(arguments, start, sizeof(start));
	arguments[n++] = output;
	size_t first_header = n;
	n += add_headers(program, arguments + n);
	size_t end_headers = n;
	if (end_headers == first_header) {
		program->complain("modules need the headers of synod, which are not installed: install synod with its headers");
		return false;
	}
	glob_t files = find_files(folder, "*.c");
	for (size_t i = 0; i < files.gl_pathc && n < ARGUMENTS_MAX - 1; i++) {
		arguments[n++] = files.gl_pathv[i];
	}
	arguments[n] = NULL;
	int status = files.gl_pathc == 0 ? 1 : run_program(folder, temporary, arguments, false, INFINITY);
	if (status == -1) {
		program->complain("modules need the C compiler `cc`, which was not found (GCC 16 or clang 22)");
	} else if (status != 0) {
		program->complain("the module in %s cannot be compiled", strrchr(folder, '/') + 1);
	}
	globfree(&files);
	for (size_t i = first_header; i < end_headers; i++) {
		free((void *)(uintptr_t)arguments[i]);
	}
	return status == 0;
}
