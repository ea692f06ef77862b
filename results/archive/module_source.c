#include "archive/module_source.h"

#include "find_files.h"

#include "base/system.h"

#include <stdio.h>
#include <unistd.h>

bool module_source_find(const char *stem, char source[PATH_MAX])
{
	snprintf(source, PATH_MAX, "%s.c", stem);
	if (access(source, F_OK) == 0) {
		return true;
	}
	glob_t files = find_files(stem, "*.c");
	const bool is_folder = files.gl_pathc > 0;
	globfree(&files);
	if (is_folder) {
		snprintf(source, PATH_MAX, "%s", stem);
	}
	return is_folder;
}

bool module_source_is_newer(const char *source, const char *other)
{
	const int64_t written_ns = system_changed_ns(other);
	glob_t files = find_files(source, "*.[ch]");
	/* The time of a folder does not count, since an editor's temporary files change it. */
	bool is_newer = files.gl_pathc == 0 && system_changed_ns(source) > written_ns;
	for (size_t i = 0; i < files.gl_pathc; i++) {
		is_newer = is_newer || system_changed_ns(files.gl_pathv[i]) > written_ns;
	}
	globfree(&files);
	return is_newer;
}
