#include "control_groups.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

/* Lowers the limit to the number in the file. A group without a limit has no such file, or the word "max". */
static void lower(uint64_t *limit, const char *path)
{
	FILE *file = fopen(path, "r");
	uint64_t bytes = 0;
	if (file == NULL) {
		return;
	}
	if (fscanf(file, "%" SCNu64, &bytes) == 1 && bytes > 0 && bytes < *limit) {
		*limit = bytes;
	}
	fclose(file);
}

/* Reads the file `name` of the group and of each group above it. A container may see its own group as the root. */
static void lower_by_group(
	uint64_t *limit, const char *root, const char *hierarchy, const char *group, const char *name)
{
	for (int n = (int)strlen(group); n >= 0; n--) {
		char path[PATH_MAX];
		if ((group[n] == '/' || group[n] == '\0') &&
			snprintf(path, sizeof(path), "%s%s%.*s/%s", root, hierarchy, n, group, name) < PATH_MAX) {
			lower(limit, path);
		}
	}
}

/* A line of the list is NUMBER:CONTROLLERS:GROUP. Version 2 has one line, without controllers. */
uint64_t control_groups_memory(const char *list, const char *root)
{
	uint64_t limit = UINT64_MAX;
	FILE *file = fopen(list, "r");
	if (file == NULL) {
		return limit;
	}
	for (char line[PATH_MAX]; fgets(line, sizeof(line), file) != NULL;) {
		line[strcspn(line, "\n")] = '\0';
		char *controllers = strchr(line, ':');
		char *group = controllers == NULL ? NULL : strchr(++controllers, ':');
		if (group == NULL) {
			continue;
		}
		*group++ = '\0';
		if (controllers[0] == '\0') {
			lower_by_group(&limit, root, "", group, "memory.max");
		} else if (strstr(controllers, "memory") != NULL) {
			lower_by_group(&limit, root, "/memory", group, "memory.limit_in_bytes");
		}
	}
	fclose(file);
	return limit;
}
